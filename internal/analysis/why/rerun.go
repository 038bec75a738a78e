package why

import (
	"context"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/sim/rerun"
	"dlock/internal/study"
)

// trials reruns one run with changes. It holds one record besides the original at a time, and runs a change once for all laws.
type trials struct {
	*Search
	run    *study.Run
	out    *Result
	reruns map[Change][]Rerun // by answer; nil if the rerun reached a limit
	counts map[Change]*[audit.NumLaws]int64
}

// play runs the schedule with a change. It returns nil if that run reaches a limit of the engine, or if the search has to stop.
func (t *trials) play(ctx context.Context, c Change) *study.Run {
	if counts, known := t.counts[c]; known && counts == nil {
		return nil
	}
	if t.work > MaxWork || ctx.Err() != nil {
		t.out.Short = true
		return nil
	}
	if t.Progress != nil {
		t.Progress(t.work, MaxWork)
	}
	var cost int64
	again, err := rerun.Await(ctx, func() (again *study.Run) {
		again, cost = t.run.Rerun(c.apply(t.run.Record.Program))
		return again
	})
	if err != nil {
		t.out.Short = true
		return nil
	}
	t.work += cost
	if again == nil {
		t.counts[c] = nil
		t.out.Undecided++
		return nil
	}
	counts := again.Audit.Counts // a copy, so that the report can be freed
	t.counts[c] = &counts
	return again
}

// helps reports whether a law is kept with a change, and whether that is known. It is cheaper than add, since it compares no events.
func (t *trials) helps(ctx context.Context, law audit.Law, c Change) (helps, known bool) {
	if t.counts[c] == nil && t.play(ctx, c) == nil {
		return false, false
	}
	return t.counts[c][law] == 0, true
}

// add appends the rerun with a change to an answer, unless its result is not known.
func (t *trials) add(ctx context.Context, answer int, c Change) {
	if t.reruns[c] == nil {
		again := t.play(ctx, c)
		if again == nil {
			return
		}
		t.reruns[c] = t.compare(c, again)
		if t.Observe != nil {
			t.Observe(again, t.reruns[c])
		}
	}
	a := &t.out.Answers[answer]
	a.Reruns = append(a.Reruns, t.reruns[c][answer])
}

// compare returns what a rerun means for each answer.
func (t *trials) compare(c Change, again *study.Run) []Rerun {
	diff, final := study.Diff(t.run, again), again.Record.FinalText()
	t.work += int64(len(final))
	all := make([]Rerun, len(t.out.Answers))
	for i := range all {
		f := &t.out.Answers[i].Finding
		r := Rerun{Change: c, Count: again.Audit.Counts[f.Law], Counts: again.Audit.Counts, Effects: again.Audit.Effects, Final: final,
			Shown: shown(t.run, again, &diff, f)}
		for l := range audit.NumLaws {
			before, after := t.run.Audit.Counts[l] > 0, again.Audit.Counts[l] > 0
			switch {
			case l == f.Law:
			case before && !after:
				r.Gone = append(r.Gone, l)
			case after && !before:
				r.New = append(r.New, l)
			}
		}
		all[i] = r
	}
	return all
}

// shown picks the difference that says most: what became of the step that completed the finding, or else the first one.
func shown(a, b *study.Run, d *study.Difference, f *audit.Finding) study.EventPair {
	if len(d.Events) == 0 {
		return study.EventPair{A: engine.None, B: engine.None}
	}
	for _, p := range d.Events {
		if p.A == engine.None || p.B == engine.None {
			continue
		}
		x, y := &a.Record.Events[p.A], &b.Record.Events[p.B]
		if x.Line == f.Line && x.At.Tick == f.T && x.Outcome != y.Outcome {
			return p
		}
	}
	for _, p := range d.Events {
		if p.A == engine.None || p.B == engine.None || a.Record.Events[p.A].Outcome != b.Record.Events[p.B].Outcome {
			return moved(a.Record, b.Record, p)
		}
	}
	return d.Events[0]
}

// moved completes a pair of which only the original run has an event: the same request may have come to its end at another
// tick.
func moved(a, b *engine.Record, p study.EventPair) study.EventPair {
	if p.A == engine.None || p.B != engine.None {
		return p
	}
	x := &a.Events[p.A]
	for i := range b.Events {
		y := &b.Events[i]
		if y.Step == x.Step && y.Client == x.Client && y.Verb == x.Verb && y.Sent == x.Sent && y.At.Tick != x.At.Tick && y.Outcome != engine.Sent {
			p.B = int32(i)
			return p
		}
	}
	return p
}
