package study

import (
	"fmt"
	"slices"
	"strings"

	"dlock/audit"
	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/source/duration"
	"dlock/internal/source/steptext"
)

// flatForm says what of the waiting a flat schedule tells.
type flatForm struct {
	polls   bool // polls that were refused have lines, and so have the renewals after the last step
	endless bool // who still asks at the horizon keeps its retry; otherwise the laws of liveness are none of its business
}

// flatText writes one run as a schedule of absolute lines, in the order in which they were done: what went first within a
// tick stands first, also where a line's message lands or is heard in that tick. Retries and watchdogs become the single
// requests that they made. Claims pin what happened.
func flatText(r *Run, title, about string, form flatForm) string {
	f := flattener{rec: r.Record, p: r.Record.Program, form: form, asked: map[int32]int{}, lineOf: map[request]int{}}
	fmt.Fprintf(&f.b, "%sscenario %s\n\n", about, compile.Quote(title))
	f.settings(r.Settings)
	f.locks()
	end := len(f.rec.Events)
	for !form.polls && end > 0 && f.rec.Events[end-1].Background && f.rec.Events[end-1].Outcome == engine.Renewed {
		end--
	}
	for i := range end {
		f.event(&f.rec.Events[i])
	}
	for _, i := range inOrder(f.after) {
		f.b.WriteString(f.lines[i])
	}
	f.b.WriteString(pins(r, form.endless))
	return f.b.String()
}

// pins is the claims that say what happened in a run: the final value, how many effects there were, each write, each
// broken law.
func pins(r *Run, liveness bool) string {
	var b strings.Builder
	rec := r.Record
	b.WriteString("\n")
	for i, of := range rec.Program.Resources {
		fmt.Fprintf(&b, "expect final %s of %s\n", compile.Quote(rec.Value(rec.ValueOf(int32(i)))), dsl.QuoteName(of.Name))
	}
	if len(rec.Program.Resources) == 0 && !rec.Program.OnlyEffects() {
		fmt.Fprintf(&b, "expect final %s\n", compile.Quote(rec.Value(rec.Final)))
	}
	if len(rec.Program.Effects) > 0 {
		fmt.Fprintf(&b, "expect effects %d\n", r.Audit.Effects)
	}
	for i := range rec.Writes {
		w := &rec.Writes[i]
		if w.Applied == engine.Never() {
			continue
		}
		fmt.Fprintf(&b, "expect at %s %s %s\n", duration.Format(w.Applied.Tick, rec.Program.Millis), rec.Program.Clients[w.Client], w.Outcome())
	}
	for l := range audit.NumLaws {
		if n := r.Audit.Counts[l]; n > 0 && (liveness || l.Kind() != audit.Liveness) {
			fmt.Fprintf(&b, "expect %s %d\n", l, n)
		}
	}
	return b.String()
}

type flattener struct {
	b     strings.Builder
	rec   *engine.Record
	p     *engine.Program
	form  flatForm
	asked map[int32]int // the lines of the trials that ask to the horizon

	lines  []string
	after  [][]int // by line: the lines that were at work just after it in some tick
	lineOf map[request]int
	tick   engine.Tick // of the event before this one
	last   int         // its line
}

// request is what all events of one request have in common.
type request struct {
	verb  engine.Verb
	step  int32
	index int32
	sent  engine.Tick
}

// inOrder puts lines behind those that were at work before them, and leaves them as they are where that says nothing. Where
// no order can do so, the answer is one that does not: whoever asks runs the text.
func inOrder(after [][]int) []int {
	out := make([]int, 0, len(after)) // from the last to the first
	seen := make([]bool, len(after))
	var visit func(i int)
	visit = func(i int) {
		if seen[i] {
			return
		}
		seen[i] = true
		for _, j := range slices.Backward(after[i]) {
			visit(j)
		}
		out = append(out, i)
	}
	for i := range slices.Backward(after) {
		visit(i)
	}
	slices.Reverse(out)
	return out
}

// settings writes the settings that are not the language's defaults.
func (f *flattener) settings(values []Value) {
	n := f.b.Len()
	servers := int64(f.p.Settings.Servers)
	asks := f.form.endless && slices.ContainsFunc(f.rec.Trials, func(t engine.Trial) bool { return t.End == engine.TrialHorizon })
	for _, v := range values {
		if v.Name == "horizon" && !asks || v.Name == "profile" || v.AtDefault(servers) { // the steps have the profile applied
			continue
		}
		fmt.Fprintf(&f.b, "%s %s\n", v.Name, v.Text())
	}
	if f.b.Len() > n {
		f.b.WriteString("\n")
	}
}

// locks writes the locks and resources that have names.
func (f *flattener) locks() {
	all := compile.SettingsOf(&f.p.Settings)
	for i := range f.p.Locks {
		var own []string
		for s, v := range compile.SettingsOf(&f.p.Locks[i].Settings) {
			if v != all[s] {
				own = append(own, v.Name+" "+v.InUnits(f.p.Millis).Text())
			}
		}
		fmt.Fprintf(&f.b, "lock %s", dsl.QuoteName(f.p.Locks[i].Name))
		if len(own) > 0 {
			fmt.Fprintf(&f.b, " { %s }", strings.Join(own, " "))
		}
		f.b.WriteString("\n")
	}
	for _, r := range f.p.Resources {
		if lock := f.p.Locks[r.Lock].Name; lock != r.Name {
			fmt.Fprintf(&f.b, "resource %s guarded by %s\n", dsl.QuoteName(r.Name), dsl.QuoteName(lock))
		}
	}
	if len(f.p.Locks) > 0 {
		f.b.WriteString("\n")
	}
}

// event writes the line of a request, or of what befell the world. Later events of the same request write nothing, but tell
// which lines must stand before its own.
func (f *flattener) event(e *engine.Event) {
	key := request{e.Verb, e.Step, e.Index, e.Sent}
	n, known := f.lineOf[key]
	if !known {
		n = f.line(e)
		if n < 0 {
			return
		}
		f.lineOf[key] = n
	}
	if e.At.Tick == f.tick && f.last != n && len(f.lines) > 1 {
		f.after[f.last] = append(f.after[f.last], n)
	}
	f.tick, f.last = e.At.Tick, n
}

// line gives the number of the line that an event's request has, which is new or, of a trial that asks to the horizon, that
// of its first request; -1 if it has none.
func (f *flattener) line(e *engine.Event) int {
	s := &f.p.Steps[e.Step]
	first := e.Outcome == engine.Sent || e.At.Tick == e.Sent && !f.sentBefore(e)
	step := steptext.Request(s, e)
	t := f.endless(e)
	switch {
	case t != engine.None:
		if n, known := f.asked[t]; known {
			return n
		}
		f.asked[t] = len(f.lines)
		step.Retry = s.Retry
	case e.Verb == engine.Acquire && !f.form.polls && e.Outcome == engine.Waiting,
		e.Verb == engine.WatchdogStop, e.Verb == engine.KeepaliveStop,
		e.Verb == engine.Acquire && e.Index == engine.None,
		!first:
		return -1
	}
	step.Repeat, step.At = engine.Once, e.Sent
	step.Owner, step.As = f.owner(s, e)
	f.lines = append(f.lines, steptext.Printer{Program: f.p, Quote: compile.Quote}.Line(&step, dsl.QuoteName(f.rec.NameOf(e)))+"\n")
	f.after = append(f.after, nil)
	return len(f.lines) - 1
}

// endless gives the trial that an event is of if it asks to the horizon, engine.None else.
func (f *flattener) endless(e *engine.Event) int32 {
	if !f.form.endless || e.Verb != engine.Acquire || e.Index == engine.None {
		return engine.None
	}
	t := f.rec.Attempts[e.Index].Trial
	if t == engine.None || f.rec.Trials[t].End != engine.TrialHorizon {
		return engine.None
	}
	return t
}

// sentBefore tells whether an earlier event already stands for the request that this one tells the end of.
func (f *flattener) sentBefore(e *engine.Event) bool {
	switch e.Verb {
	case engine.Append, engine.Write, engine.Do:
		// Heard or unheard is told after accepted or rejected.
		return e.Outcome == engine.Unheard && e.Index != engine.None && f.rec.Writes[e.Index].Applied != engine.Never()
	default:
		return false
	}
}

// owner returns the owner id of a request, and whether its line has to name it. A request in or about a session names the id that it
// was sent with: in the flat text another session may be the newest.
func (f *flattener) owner(s *engine.Step, e *engine.Event) (int32, bool) {
	owner, session := s.Owner, int32(0)
	switch {
	case e.Index == engine.None:
	case e.Verb == engine.Acquire:
		session = f.rec.Attempts[e.Index].Session
	case e.Verb.OfSession():
		session = f.rec.Asks[e.Index].Session
	}
	if session > 0 {
		owner = f.p.Sessions[session-1]
	}
	own := e.Verb == engine.Acquire && !s.InSession || e.Verb == engine.Connect // these have the client's name without it
	return owner, s.As && !e.Background || session > 0 && !own
}
