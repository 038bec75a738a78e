// Package margin finds how close each verdict of a run is to its opposite: the smallest shift of one number of the
// schedule that flips it. It moves one number at a time and words nothing; internal/report does that.
package margin

import (
	"cmp"
	"context"
	"slices"

	"dlock/audit"
	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/sim/horizon"
	"dlock/internal/sim/rerun"
	"dlock/internal/source/duration"
	"dlock/internal/source/numbers"
	"dlock/internal/source/stepfield"
	"dlock/internal/study"
)

const (
	// MaxShift is the distance up to which every shift of every number is tried. Longer shifts are sampled.
	MaxShift = numbers.Small
	// MaxWrites is how many writes of a run get a verdict of their own; nobody reads more of them.
	MaxWrites = 50
	// MaxWork bounds the reruns of one run, in the units of rerun.Cost: about twenty seconds.
	MaxWork = 60_000_000
	// maxFileWork is the work after which no further run of a file is begun.
	maxFileWork = 20 * MaxWork
	// workOfRun and workOfLine are the cost of compiling a shifted schedule: once, and for each let and step.
	workOfRun, workOfLine = 300, 10
)

// Subject says what a verdict is about.
type Subject uint8

// The subjects.
const (
	OfLaw   Subject = iota // whether a law is broken
	OfFinal                // the final value
	OfWrite                // what became of a write
)

// Fate is what became of a write.
type Fate uint8

// The fates.
const (
	Absent   Fate = iota // its line was not reached
	Accepted             // by the resource
	Refused              // by the resource
	Skipped              // held back by its client
	Adrift               // it never arrived
)

// String gives the word used in JSON.
func (f Fate) String() string {
	return [...]string{"not made", "accepted", "rejected", "skipped", "never arrived"}[f]
}

// State is one side of a verdict: how it is, or how it would be.
type State struct {
	Count  int64    // OfLaw: how often the law is broken
	First  *Finding // OfLaw: the first breach; nil if the law is not broken
	Final  string   // OfFinal
	Fate   Fate     // OfWrite
	Reason engine.Reason
	T      engine.Tick // OfWrite: when the resource decided, or its client did; Forever if it never arrived
}

// Finding is a breach of a law, with names instead of indices.
type Finding struct {
	Client, Other string // "" for nobody; which is which goes by audit.Finding
	Server        string // overlap
	Does          string // unlocked-write, done-twice, refused-holder: the name of the effect if it is one
	T, End        engine.Tick
}

// Verdict is one verdict of a run with all that flips it.
type Verdict struct {
	Subject Subject
	Law     audit.Law // OfLaw
	Client  string    // OfWrite
	Does    string    // OfWrite: the name of the effect if it is one
	Line    int32     // OfWrite: where its line was read
	Use     int32     // OfWrite: the line of the use that put it there, 0 for none
	Nth     int       // OfWrite: which firing of its line, from 0
	Now     State
	Flips   []Flip // at most one for each number: the smallest shift first, then in the order of the file

	row int32 // OfWrite: its line in the program
}

// Flip is a shift that turns a verdict round.
type Flip struct {
	Knob  *Knob
	To    engine.Tick // what the number would be
	Shift engine.Tick // To less the number's value; never 0
	Then  State
}

// Knob is a number of the schedule that is moved by itself. A let is one number wherever it is used, and so is a setting.
type Knob struct {
	Name    string        // the let or the setting; "" for a number that stands in a line
	Setting bool          // Name is a setting's
	Lock    string        // the lock whose own setting it is; "" for any other number
	Place   numbers.Place // where Name is ""
	Also    []*dsl.Step   // other steps that have the same number, by steps that several use
	Line    int           // of the number; for a let, of the let
	Value   engine.Tick   // what it is
	exprs   []*dsl.Expr   // what is moved: none for a name that is overridden
}

// Run is the margins of one run.
type Run struct {
	Name     string
	Line     int
	Lets     []compile.Value
	Settings []compile.Value
	// Verdicts has the closest first, by the shift and then by the line of its number; where nothing flips, and among
	// equals, the laws come before the final value and that before the writes, in the order of time.
	Verdicts []Verdict
	Unlisted int // writes beyond MaxWrites
	Knobs    int // numbers that can be moved
	Moved    int // those that were; fewer only if the search stopped early
	// Reach is the distance up to which every shift of every number was tried: MaxShift, unless the search stopped early.
	Reach engine.Tick
	// Range is the distance up to which shifts are sampled. It follows the times of the run, and is at least MaxShift.
	Range     engine.Tick
	Undecided int              // shifts whose run reached a limit of the engine
	Limit     engine.LimitKind // the run itself stopped early; then it has no verdicts
	// Cutoff is set if the horizon decided a result of the run itself.
	Cutoff *rerun.Cutoff
}

// Short tells whether the search ended before MaxShift, or could not begin.
func (r *Run) Short() bool { return r.Limit != engine.NoLimit || r.Reach < MaxShift }

// Exhaustive reports whether the result of every shift up to Range is known.
func (r *Run) Exhaustive() bool { return r.Reach == r.Range && r.Undecided == 0 }

// File is the margins of a file's runs.
type File struct {
	Script  *dsl.Script
	Runs    []*Run // in file order; one without a name for a file without runs
	Skipped int    // later runs that were not begun, after an interrupt or at the work limit
}

// Options says which margins are wanted.
type Options struct {
	Run      string                  // the run; "" for all of them
	Over     []compile.Override      // what goes before the file's lets and settings
	Progress func(done, total int64) // if set, is called now and then with the work done on a run, and its limit

	maxWork int64 // 0 is MaxWork
}

// Of finds the margins of the named run of a file, or with the name "" of all of its runs; an explore block counts as one
// where its holes are closed by overrides and there are no runs, or it is named. The text must be one that
// dsl.Parse and compile.Compile let pass with these overrides; otherwise there are errors among the diagnostics and no
// file. A context that ends leaves what is known so far, which Run.Reach shows.
func Of(ctx context.Context, name string, text []byte, o Options) (*File, dsl.Diagnostics) {
	script, ds := dsl.Parse(name, text) // a tree of our own: its formulas are moved
	if ds.HasErrors() {
		return nil, ds
	}
	f := &File{Script: script}
	var work int64
	for _, b := range numbers.Blocks(script, o.Run) {
		if len(f.Runs) > 0 && (ctx.Err() != nil || work > maxFileWork) {
			f.Skipped++
			continue
		}
		s := newScan(script, b, o)
		r, ds := s.run(ctx)
		if r == nil {
			return nil, ds
		}
		f.Runs = append(f.Runs, r)
		work += s.work
	}
	return f, nil
}

// scan moves the numbers of one run.
type scan struct {
	script   *dsl.Script // with this run alone, and without claims, which would only stand in the way
	over     []compile.Override
	out      *Run
	knobs    []*Knob
	byOrigin map[origin]*Knob
	lets     map[string]*dsl.Let // those of the block hide those of the top level
	runner   rerun.Runner
	work     int64
	maxWork  int64
	lines    int64 // lets and steps, which are computed anew for every shift
	endless  bool  // no horizon covers the story, so all shifts are cut at the same tick

	progress func(done, total int64)
}

func newScan(script *dsl.Script, b *dsl.Block, o Options) *scan {
	s := &scan{out: &Run{}, progress: o.Progress, maxWork: cmp.Or(o.maxWork, MaxWork), byOrigin: map[origin]*Knob{}, lets: map[string]*dsl.Let{}}
	s.script, s.over = numbers.Alone(script, b, o.Over)
	if b != nil {
		s.out.Name, s.out.Line = b.Name, b.Span.Start.Line
	}
	for _, body := range s.script.Bodies() {
		for _, l := range body.Lets {
			s.lets[l.Name] = l
		}
	}
	return s
}

func (s *scan) run(ctx context.Context) (*Run, dsl.Diagnostics) {
	u, ds := compile.Compile(s.script, s.over)
	if u == nil {
		return nil, ds
	}
	b := u.Plans[0].Binder()
	prog, ds := b.BindShort(nil)
	if prog == nil {
		return nil, ds
	}
	covered := b.ExtendHorizon()
	s.out.Lets, s.out.Settings = b.Lets(), b.Settings()
	base := s.play(prog)
	if s.out.Limit = base.rec.Limit; s.out.Limit != engine.NoLimit {
		return s.out, nil
	}
	s.lines = int64(len(prog.Steps) + len(s.lets))
	s.out.Cutoff, s.endless = study.CutoffOf(b, covered, base.rec, base.aud), !covered
	s.findKnobs(prog)
	s.out.Knobs = len(s.knobs)
	s.verdicts(base)
	s.search(ctx, base)
	for i := range s.out.Verdicts {
		slices.SortStableFunc(s.out.Verdicts[i].Flips, func(a, b Flip) int {
			return cmp.Or(cmp.Compare(abs(a.Shift), abs(b.Shift)), cmp.Compare(a.Knob.Line, b.Knob.Line))
		})
	}
	slices.SortStableFunc(s.out.Verdicts, func(a, b Verdict) int {
		if len(a.Flips) == 0 || len(b.Flips) == 0 {
			return cmp.Compare(len(b.Flips), len(a.Flips))
		}
		f, g := &a.Flips[0], &b.Flips[0]
		return cmp.Or(cmp.Compare(abs(f.Shift), abs(g.Shift)), cmp.Compare(f.Knob.Line, g.Knob.Line))
	})
	return s.out, nil
}

// play runs a program and counts the work. The result is valid until the next call.
func (s *scan) play(prog *engine.Program) *world {
	w := newWorld(s.runner.Run(prog))
	s.work += rerun.Cost(w.rec, w.aud) + int64(len(w.final))
	return w
}

// moved runs the schedule with one number moved; nil if it cannot be moved there.
func (s *scan) moved(k *Knob, by engine.Tick) *world {
	over := s.over
	if len(k.exprs) == 0 {
		over = slices.DeleteFunc(slices.Clone(over), func(o compile.Override) bool { return o.Name == k.Name })
		over = append(over, compile.Override{Name: k.Name, Value: duration.Format(k.Value+by, s.script.Millis)})
	} else if k.Value+by < 0 && k.Place.Kind != stepfield.Jump {
		return nil
	}
	s.work += workOfRun + workOfLine*s.lines
	for _, e := range k.exprs {
		at := (*e).Span()
		old := *e
		*e = &dsl.Binary{Op: "+", X: old, Y: &dsl.Num{Value: int64(by), At: at}, At: at}
		defer func() { *e = old }()
	}
	u, _ := compile.Compile(s.script, over)
	if u == nil {
		return nil
	}
	b := u.Plans[0].Binder()
	prog, _ := b.BindShort(nil)
	if prog == nil {
		return nil
	}
	if s.endless {
		return s.play(horizon.With(prog, s.out.Cutoff.At))
	}
	var w *world
	rec, _, cost := rerun.Cover(prog, b.SetsHorizon(), func(p *engine.Program) (*engine.Record, *audit.Report) {
		if w == nil || p.Settings.Horizon != prog.Settings.Horizon { // otherwise the runner still has the record
			w = s.play(p)
		}
		return w.rec, w.aud
	})
	s.work += cost
	w.undecided = rec == nil
	return w
}

func (v *Verdict) flipped(then *State) bool {
	switch v.Subject {
	case OfLaw:
		return (v.Now.Count == 0) != (then.Count == 0)
	case OfFinal:
		return v.Now.Final != then.Final
	}
	return v.Now.Fate != then.Fate
}

func abs(t engine.Tick) engine.Tick { return max(t, -t) }
