package mutate

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"dlock/audit"
	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/sim/rerun"
	"dlock/internal/source/duration"
	"dlock/internal/source/edit"
	"dlock/internal/study"
)

// maxCandidates bounds the claims of a block that are tried; the first ones say most.
const maxCandidates = 60

// Proposal is a claim that the file does not have. It is true of the schedule as it is, and could fail.
type Proposal struct {
	Block   int    // into File.Blocks: where it belongs
	Text    string // a line of the language
	Notices []int  // into File.Mutants: those that go unnoticed so far, and that no proposal before it notices
}

// candidates lists what could be claimed of a block, in the order of preference.
func candidates(it *study.Item) []string {
	var all []string
	add := func(format string, args ...any) {
		if c := "expect " + fmt.Sprintf(format, args...); len(all) < maxCandidates && !slices.Contains(all, c) {
			all = append(all, c)
		}
	}
	switch {
	case it.Run != nil:
		ofRun(it.Run, add)
	case it.Sweep != nil:
		ofSweep(it.Sweep, add)
	default:
		ofFamily(it.Explore, add)
	}
	return all
}

type adder func(format string, args ...any)

// final claims a value; one of several resources is claimed by name.
func final(value, condition string, add adder) {
	named := engine.NamedValues(value)
	if len(named) == 0 {
		named = []engine.NamedValue{{Value: value}}
	}
	for _, v := range named {
		if len(v.Value) > dsl.MaxTextLength/2 { // with its escapes it may be too long
			continue
		}
		of := ""
		if v.Name != "" {
			of = " of " + dsl.QuoteName(v.Name)
		}
		add("final %s%s%s", compile.Quote(v.Value), of, condition)
	}
}

func ofRun(r *study.Run, add adder) {
	final(r.Record.FinalText(), "", add)
	beside := audit.Beside(r.Record.Program) // to claim something of such a law can change how a file is looked at
	for l := range audit.NumLaws {
		if n := r.Audit.Counts[l]; n > 0 {
			add("%s %d", l, n)
		}
	}
	if r.Audit.Clean() {
		add("clean")
	}
	for l := range audit.NumLaws {
		if r.Audit.Counts[l] == 0 && !slices.Contains(beside, l) {
			add("no %s", l)
		}
	}
	add("grants %d", r.Audit.Grants)
	add("writes %d", r.Audit.Writes)
	add("effects %d", r.Audit.Effects)
	for i, c := range r.Record.Program.Clients {
		if n := r.Audit.Blocked[i]; n >= 0 {
			add("%s blocked %s", c, duration.Format(n, r.Record.Program.Millis))
		} else {
			add("%s never granted", c)
		}
	}
	for i := range r.Record.Events {
		e := &r.Record.Events[i]
		switch e.Outcome {
		case engine.Accepted, engine.Rejected, engine.Performed, engine.Skipped, engine.Denied:
			add("at %s %s %s", duration.Format(e.At.Tick, r.Record.Program.Millis), r.Record.Program.Clients[e.Client], e.Outcome)
		}
	}
}

// nowhere is a condition that is false in every cell. A claim that has it fails, and study finds the condition that is true.
const nowhere = " iff servers == 0"

func ofSweep(s *study.Sweep, add adder) {
	finals, counts := []string{}, [audit.NumLaws][]int64{}
	for i := range s.Kept {
		c := &s.Kept[i]
		if !slices.Contains(finals, c.Final) && len(finals) < maxCandidates {
			finals = append(finals, c.Final)
		}
		for l, n := range c.Counts {
			if !slices.Contains(counts[l], n) && len(counts[l]) < maxCandidates {
				counts[l] = append(counts[l], n)
			}
		}
	}
	if len(finals) == 1 {
		final(finals[0], "", add)
	}
	if s.Clean == s.Cells {
		add("clean")
	}
	for l := range audit.NumLaws {
		switch {
		case slices.Contains(s.Beside, l):
		case s.Broken[l] == 0:
			add("no %s", l)
		case len(counts[l]) == 1:
			add("%s %d", l, counts[l][0])
		case s.Broken[l] < s.Cells:
			add("%s%s", l, nowhere)
		}
	}
	if len(finals) > 1 {
		for _, f := range finals {
			final(f, nowhere, add)
		}
	}
	for l := range audit.NumLaws {
		for _, n := range counts[l] {
			if n > 0 && len(counts[l]) > 1 {
				add("%s %d%s", l, n, nowhere)
			}
		}
	}
}

func ofFamily(e *study.Explore, add adder) {
	by := finals(e)
	if len(by) == 1 {
		final(e.Classes[0].Final, "", add)
	}
	counted := e.Name != "" // what is outside of an explore block cannot count members
	for l := range audit.NumLaws {
		switch n := e.Broken[l]; {
		case n.Cmp(e.Members) == 0:
			add("%s", l)
		case n.Sign() > 0 && counted:
			add("%s in %s", l, n)
		}
	}
	for l := range audit.NumLaws {
		if e.Broken[l].Sign() == 0 && !slices.Contains(e.Beside, l) {
			add("no %s", l)
		}
	}
	for i := range e.Classes {
		if f := e.Classes[i].Final; len(by) > 1 && counted && len(engine.NamedValues(f)) == 0 {
			final(f, " in "+by[f].String(), add)
		}
	}
}

// probes are claims of one block.
type probes []string

// with gives the edits that put claims into the blocks of the text.
func (t *tester) with(all []probes) []edit.Edit {
	var out []edit.Edit
	block := 0
	for _, s := range t.doc.Top {
		if !edit.IsBlock(s) {
			continue
		}
		if len(all[block]) > 0 {
			out = append(out, edit.Insert(s.Last, strings.Join(all[block], "\n")+"\n"))
		}
		block++
	}
	if block == 0 && len(all[0]) > 0 { // a file without blocks
		out = append(out, edit.Insert(len(t.doc.Text), strings.Join(all[0], "\n")+"\n"))
	}
	return out
}

// propose looks for the claims that are missing.
func (t *tester) propose(ctx context.Context, file *study.File) error {
	var open []int // mutants
	altered := make([]bool, len(t.base))
	for i := range t.out.Mutants {
		if m := &t.out.Mutants[i]; m.Fate == Unnoticed {
			open = append(open, i)
			for _, d := range m.Differs {
				altered[d.Block] = true
			}
		}
	}
	if len(open) == 0 {
		return nil
	}
	all := make([]probes, len(t.base))
	for k := range file.Items {
		if altered[k] {
			all[k] = candidates(&file.Items[k])
		}
	}
	for range 2 { // what study proposes is looked at as well
		if err := t.keepTrue(ctx, all); err != nil {
			return err
		}
	}
	fails := make([][]probes, len(open)) // by mutant and block: the claims that notice it
	err := t.each(ctx, len(open), func(ctx context.Context, i int) error {
		var err error
		fails[i], err = t.noticing(ctx, &t.out.Mutants[open[i]], all)
		return err
	})
	if err != nil {
		return err
	}
	t.cover(open, all, fails)
	return nil
}

// keepTrue keeps the claims that hold in the schedule as it is, and puts those that study proposes in the place of others.
func (t *tester) keepTrue(ctx context.Context, all []probes) error {
	for k := range all {
		if len(all[k]) == 0 {
			continue
		}
		some, judged, err := t.judgeSayable(ctx, nil, k, all[k])
		if err != nil {
			return err
		}
		var kept probes
		for i, c := range judged {
			text := some[i]
			if c.Proposed != "" {
				text = "expect " + c.Proposed
			}
			if (!c.Failed() && !c.Inconclusive || c.Proposed != "") && !slices.Contains(kept, text) {
				kept = append(kept, text)
			}
		}
		all[k] = kept
	}
	return nil
}

// judgeSayable is judged without the claims that are errors, such as one about a client who is gone. It returns the others too.
func (t *tester) judgeSayable(ctx context.Context, edits []edit.Edit, k int, some probes) (probes, []study.Claim, error) {
	judged, err := t.judged(ctx, edits, k, some)
	if judged == nil && err == nil {
		if some, err = t.sayable(ctx, edits, k, some); err == nil {
			judged, err = t.judged(ctx, edits, k, some)
		}
	}
	return some, judged, err
}

// judged gives the verdicts about some claims of a block of a text with some edits; none if one of them is an error.
func (t *tester) judged(ctx context.Context, edits []edit.Edit, k int, some probes) ([]study.Claim, error) {
	alone := make([]probes, len(t.base))
	alone[k] = some
	items, err := t.some(ctx, edit.Apply(t.doc.Text, slices.Concat(edits, t.with(alone))...), func(block int) bool { return block == k })
	if items == nil {
		return nil, err
	}
	list := claims(items[k])
	return list[len(list)-len(some):], nil
}

// sayable leaves out the claims of a block that are errors in a text with some edits.
func (t *tester) sayable(ctx context.Context, edits []edit.Edit, k int, all probes) (probes, error) {
	kept := make([]probes, len(t.base))
	kept[k] = slices.Clone(all)
	for { // the parser may stop before it has reported every error
		text := edit.Apply(t.doc.Text, slices.Concat(edits, t.with(kept))...)
		ds, err := rerun.Await(ctx, func() dsl.Diagnostics {
			_, ds := dsl.Parse(t.name, []byte(text))
			return ds
		})
		if err != nil || !ds.HasErrors() {
			return kept[k], err
		}
		lines, before := strings.Split(text, "\n"), len(kept[k])
		for i := range ds {
			if line := ds[i].Span.Start.Line; ds[i:i+1].HasErrors() && line >= 1 && line <= len(lines) {
				kept[k] = slices.DeleteFunc(kept[k], func(claim string) bool { return claim == lines[line-1] })
			}
		}
		if len(kept[k]) == before {
			return nil, nil
		}
	}
}

// noticing tells which claims fail under a change, of the blocks in which it alters something.
func (t *tester) noticing(ctx context.Context, m *Mutant, all []probes) ([]probes, error) {
	fail := make([]probes, len(all))
	for _, d := range m.Differs {
		k := d.Block
		some, judged, err := t.judgeSayable(ctx, m.edits, k, all[k])
		if err != nil {
			return nil, err
		}
		for i, c := range judged {
			if c.Failed() {
				fail[k] = append(fail[k], some[i])
			}
		}
	}
	return fail, nil
}

// cover takes the claim that notices most, then the one that notices most of the rest, and so on.
func (t *tester) cover(open []int, all []probes, fails [][]probes) {
	left := slices.Repeat([]bool{true}, len(open))
	for {
		var best Proposal
		var which []int
		for k := range all {
			for _, text := range all[k] {
				var notices, at []int
				for i := range open {
					if left[i] && slices.Contains(fails[i][k], text) {
						notices, at = append(notices, open[i]), append(at, i)
					}
				}
				if len(notices) > len(best.Notices) {
					best, which = Proposal{k, text, notices}, at
				}
			}
		}
		if len(which) == 0 {
			return
		}
		t.out.Missing = append(t.out.Missing, best)
		for _, i := range which {
			left[i] = false
		}
	}
}
