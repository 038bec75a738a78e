// Package mutate finds out whether the claims of a schedule are any good. It makes small changes to the text, runs what comes out, and
// looks which changes alter what happens without a claim that notices. It words nothing and reads no file.
package mutate

import (
	"cmp"
	"context"
	"errors"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"dlock/dsl"
	"dlock/engine"
	"dlock/internal/sim/rerun"
	"dlock/internal/source/edit"
	"dlock/internal/source/numbers"
	"dlock/internal/study"
)

// The limits. Together they keep a file to about a minute.
const (
	MaxChanges = 2_000       // changes that are tried; of more, as many are taken evenly from the whole file
	MaxStates  = 1_000_000   // states of a slice of a family, or members that are walked
	MaxWork    = 300_000_000 // events of runs and cells, with lines and states as so many events, over all changes: of larger files fewer are tried
	// sampleWork replaces MaxWork where not every change can be tried. The result is an estimate then, and not worth the full wait.
	sampleWork = MaxWork / 10
	// maxHeld bounds the size of the runs that all workers hold at once, in entries of a record: a few hundred megabytes.
	maxHeld = 2_000_000
)

// Fate says what came of a change.
type Fate uint8

// The fates of changes. A claim that notices is one that holds in the schedule as it is, and fails or cannot fail in the changed one.
const (
	Illegal   Fate = iota // the changed schedule has an error
	Harmless              // every final value is the same, and every count of a law
	Noticed               // it alters one of them, and a claim notices
	Unnoticed             // it alters one of them, and no claim notices
	Undecided             // a limit was reached
)

// String gives the word that JSON has.
func (f Fate) String() string {
	return [...]string{"illegal", "harmless", "noticed", "unnoticed", "undecided"}[f]
}

// Mutant is a change with what came of it.
type Mutant struct {
	Change
	Fate    Fate
	Differs []Difference // for each block in which it alters something
}

// File is what was found out about the claims of a file.
type File struct {
	Script *dsl.Script
	// Diagnostics is what is wrong with a script that cannot be run, for the formats that programs read. Then there is nothing else.
	Diagnostics dsl.Diagnostics

	Blocks  []Block
	Failing int      // claims that fail in the schedule as it is, and so notice nothing
	Changes int      // that there are; more than Mutants if a limit was reached
	Mutants []Mutant // in the order of the file
	// Missing holds the claims that would notice most of what goes unnoticed, the best one first. It is empty if a claim fails: what is
	// true of the schedule as it is may be the fault that this claim found.
	Missing []Proposal
	// Interrupted reports that the context ended. Mutants then has the changes that were finished, and no claim is proposed.
	Interrupted bool
}

// Count gives how many changes have a fate.
func (f *File) Count(is Fate) int {
	n := 0
	for i := range f.Mutants {
		if f.Mutants[i].Fate == is {
			n++
		}
	}
	return n
}

// Score gives how many of the changes that alter something a claim notices, and how many there are.
func (f *File) Score() (noticed, of int) {
	noticed = f.Count(Noticed)
	return noticed, noticed + f.Count(Unnoticed)
}

// Short tells whether a limit or an interrupt left something out: changes, or a block that was not looked at.
func (f *File) Short() bool {
	return f.Interrupted || f.Changes > len(f.Mutants) || f.Count(Undecided) > 0 || slices.ContainsFunc(f.Blocks, func(b Block) bool { return b.Limited })
}

// Options says how it is done. It changes no result.
type Options struct {
	Jobs     int // changes that are tried at the same time; less than 1 means 1
	Progress func(done, total int64)
}

// tester runs changed texts.
type tester struct {
	name  string
	doc   *edit.Doc
	base  []outcome
	sound [][]bool // by block and claim: it holds as it is
	out   *File
	o     Options
}

// Of tries the changes of a file. Without a File there are diagnostics with errors, or an error: the context's, or a *study.FaultError.
func Of(ctx context.Context, name string, text []byte, o Options) (*File, dsl.Diagnostics, error) {
	find := newFinder(string(text))
	t := &tester{name: name, doc: find.doc, o: o}
	file, ds, err := t.run(ctx, t.doc.Text, nil)
	if file == nil {
		return nil, ds, err
	}
	t.out = &File{Script: file.Script}
	const line = 100 // to read a line takes as long as so many events
	work := line * int64(1+strings.Count(t.doc.Text, "\n"))
	held, unit := work, engine.Tick(1)
	for i := range file.Items {
		it := &file.Items[i]
		o, sound := outcomeOf(it), []bool{}
		for _, c := range claims(it) {
			holds := !c.Failed() && !c.Inconclusive
			sound = append(sound, holds)
			if c.Failed() {
				t.out.Failing++
			}
		}
		t.base, t.sound = append(t.base, o), append(t.sound, sound)
		t.out.Blocks = append(t.out.Blocks, blockOf(it, o.limited))
		events := int64(1)
		for k, r := range played(it) {
			const entriesPerEvent = 16 // more than that are the votes of many servers
			size := rerun.Cost(r.Record, r.Audit) + rerun.HorizonCost(r.Record, r.Audit)
			events = max(events, int64(len(r.Record.Events)), size/entriesPerEvent, int64(len(r.Record.FinalText())))
			held += size
			if k == 0 { // later cells of a sweep often hold a huge value that stands for "never"
				unit = max(unit, numbers.Unit(r.Record.Program))
			}
			find.ticks = append(find.ticks, ticksOf(r.Record.Program))
		}
		work += workOf(it, events)
	}
	find.scale(file.Script, unit)
	t.o.Jobs = min(o.Jobs, int(maxHeld/held))
	find.lines(t.doc.Top)
	t.out.Changes = len(find.all)
	for _, c := range evenly(find.all, work) {
		t.out.Mutants = append(t.out.Mutants, Mutant{Change: c})
	}
	err = t.tryAll(ctx)
	if err == nil && t.out.Failing == 0 {
		err = t.propose(ctx, file)
	}
	if err != nil && !errors.Is(err, ctx.Err()) && !errors.Is(err, context.Cause(ctx)) {
		return nil, ds, err
	}
	t.out.Interrupted = err != nil
	return t.out, ds, nil
}

// tryAll finds the fate of every mutant. After an error, only the finished ones are left.
func (t *tester) tryAll(ctx context.Context) error {
	all := t.out.Mutants
	finished := make([]bool, len(all))
	err := t.each(ctx, len(all), func(ctx context.Context, i int) error {
		err := t.try(ctx, i)
		finished[i] = err == nil
		return err
	})
	t.out.Mutants = all[:0]
	for i := range all {
		if finished[i] {
			t.out.Mutants = append(t.out.Mutants, all[i])
		}
	}
	return err
}

// evenly takes as many changes as the limits allow, from the whole file, where each costs so much work.
func evenly(all []Change, work int64) []Change {
	n := min(len(all), MaxChanges, int(max(1, MaxWork/work)))
	if n == len(all) {
		return all
	}
	n = min(n, int(max(1, sampleWork/work)))
	some := make([]Change, n)
	for i := range some {
		some[i] = all[i*len(all)/n]
	}
	return some
}

func blockOf(it *study.Item, limited bool) Block {
	switch {
	case it.Sweep != nil:
		return Block{dsl.SweepBlock, it.Sweep.Name, limited}
	case it.Explore != nil:
		return Block{dsl.ExploreBlock, it.Explore.Name, limited}
	}
	return Block{dsl.RunBlock, it.Run.Name, limited}
}

func claims(it *study.Item) []study.Claim {
	switch {
	case it.Sweep != nil:
		return it.Sweep.Claims
	case it.Explore != nil:
		return it.Explore.Claims
	}
	return it.Run.Claims
}

// played gives the runs of a block whose records are there: of a sweep and a family a few that differ.
func played(it *study.Item) []*study.Run {
	var all []*study.Run
	switch {
	case it.Run != nil:
		all = append(all, it.Run)
	case it.Sweep != nil:
		for i := range it.Sweep.Samples {
			all = append(all, it.Sweep.Samples[i].Run)
		}
	default:
		for i := range it.Explore.Classes {
			if w := it.Explore.Classes[i].Witness; w != nil {
				all = append(all, w.Run)
			}
		}
	}
	return all
}

// workOf estimates what a block costs each time.
func workOf(it *study.Item, events int64) int64 {
	switch {
	case it.Sweep != nil:
		return it.Sweep.Cells * events
	case it.Explore != nil && it.Explore.Walked && it.Explore.Members.IsInt64():
		return 10*it.Explore.States + min(it.Explore.Members.Int64(), MaxStates)*events
	case it.Explore != nil:
		return 10 * it.Explore.States
	}
	return events
}

// run runs a text, or only some of its blocks. There is no file if the text has errors.
func (t *tester) run(ctx context.Context, text string, only []string) (*study.File, dsl.Diagnostics, error) {
	type result struct {
		file *study.File
		ds   dsl.Diagnostics
		err  error
	}
	r, err := rerun.Await(ctx, func() result {
		file, ds, err := runText(ctx, t.name, text, only)
		return result{file, ds, err}
	})
	if err := cmp.Or(err, ctx.Err()); err != nil { // an interrupted family would look like one that reached a limit
		return nil, nil, err
	}
	return r.file, r.ds, r.err
}

func runText(ctx context.Context, name, text string, only []string) (*study.File, dsl.Diagnostics, error) {
	script, ds := dsl.Parse(name, []byte(text))
	if ds.HasErrors() {
		return nil, ds, nil
	}
	st, found := study.Open(script, nil)
	if ds = slices.Concat(ds, found); ds.HasErrors() {
		return nil, ds, nil
	}
	file, err := st.Do(ctx, study.Options{Runs: only, Samples: true, Bare: true, Limit: MaxStates})
	var wrong *study.ScriptError
	if errors.As(err, &wrong) {
		return nil, wrong.Diagnostics, nil
	}
	return file, ds, err
}

// some runs the blocks of a text for which want says yes, and gives those, by place; none if the text has errors.
func (t *tester) some(ctx context.Context, text string, want func(block int) bool) (map[int]*study.Item, error) {
	var places []int
	var names []string
	for k := range t.base {
		if want(k) {
			places, names = append(places, k), append(names, t.out.Blocks[k].Name)
		}
	}
	if len(places) == 0 {
		return nil, nil
	}
	if names[0] == "" { // a file without blocks
		names = nil
	}
	file, _, err := t.run(ctx, text, names)
	if file == nil || len(file.Items) != len(places) {
		return nil, err
	}
	items := make(map[int]*study.Item, len(places))
	for i, k := range places {
		items[k] = &file.Items[i]
	}
	return items, err
}

// try finds the fate of a change.
func (t *tester) try(ctx context.Context, i int) error {
	m := &t.out.Mutants[i]
	items, err := t.some(ctx, edit.Apply(t.doc.Text, m.edits...), func(k int) bool { return (m.block < 0 || m.block == k) && !t.base[k].limited })
	if items == nil {
		return err
	}
	noticed, limited := false, false
	for k := range t.base {
		if items[k] == nil {
			continue
		}
		is := outcomeOf(items[k])
		if is.limited {
			limited = true
		} else if d := t.base[k].differs(&is); d != nil {
			d.Block = k
			m.Differs = append(m.Differs, *d)
		}
		for c, claim := range claims(items[k]) {
			noticed = noticed || t.sound[k][c] && claim.Failed()
		}
	}
	switch {
	case len(m.Differs) > 0 && noticed:
		m.Fate = Noticed
	case limited:
		m.Fate = Undecided
	case len(m.Differs) > 0:
		m.Fate = Unnoticed
	default:
		m.Fate = Harmless
	}
	return nil
}

// each calls f for 0 to n-1 on several goroutines. It ends early with an error, or with the fault of a worker.
func (t *tester) each(ctx context.Context, n int, f func(context.Context, int) error) error {
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	var next, done atomic.Int64
	var wg sync.WaitGroup
	for range min(max(t.o.Jobs, 1), n) {
		wg.Go(func() {
			defer func() {
				if v := recover(); v != nil {
					stop(&study.FaultError{Value: v, Stack: debug.Stack()})
				}
			}()
			for i := int(next.Add(1)) - 1; i < n && ctx.Err() == nil; i = int(next.Add(1)) - 1 {
				if err := f(ctx, i); err != nil {
					stop(err)
				}
				if at := done.Add(1); t.o.Progress != nil {
					t.o.Progress(at, int64(n))
				}
			}
		})
	}
	wg.Wait()
	return context.Cause(ctx)
}
