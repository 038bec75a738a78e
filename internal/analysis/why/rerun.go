package why

import (
	"context"
	"slices"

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
	counts map[Change]*measured

	reserved int64 // the part of MaxWork that these trials may not use
}

// measured is what is kept of a rerun whose events are not compared.
type measured struct {
	counts  Counts
	lockout bool
}

func (t *trials) count(run *study.Run) Counts { return count(t.run, t.out.Answers, run) }

// stopped reports, and notes in the result, that the work limit is reached or the search is interrupted.
func (t *trials) stopped(ctx context.Context) bool {
	t.out.Short = t.out.Short || t.work > MaxWork-t.reserved || ctx.Err() != nil
	return t.out.Short
}

// execute runs a program. It returns nil if that run reaches a limit of the engine, or if the search has to stop.
func (t *trials) execute(ctx context.Context, p *engine.Program) *study.Run {
	if t.stopped(ctx) {
		return nil
	}
	if t.Progress != nil {
		t.Progress(t.work, MaxWork)
	}
	var cost int64
	again, err := rerun.Await(ctx, func() (again *study.Run) {
		again, cost = t.run.Rerun(p)
		return again
	})
	if err != nil {
		t.out.Short = true
		return nil
	}
	t.work += cost
	return again
}

// play executes the schedule with a change, and keeps its counts.
func (t *trials) play(ctx context.Context, c Change) *study.Run {
	if counts, known := t.counts[c]; known && counts == nil || t.stopped(ctx) {
		return nil
	}
	again := t.execute(ctx, c.program(t.run))
	switch {
	case again != nil:
		t.counts[c] = &measured{t.count(again), locksOut(t.run, again)}
		for i := range t.out.Answers { // a wait is cured only by a grant
			a := &t.out.Answers[i]
			if a.Harm == LongWait && !slices.ContainsFunc(again.Record.Grants, func(g engine.Grant) bool { return g.Client == a.Finding.Client }) {
				t.counts[c].counts[LongWait] = 1
			}
		}
	case !t.out.Short:
		t.counts[c] = nil
		t.out.Undecided++
	}
	return again
}

// locksOut reports whether a change keeps everybody from getting the lock: from the start, or from some tick on.
func locksOut(before, after *study.Run) bool {
	hadQuorum := func(r *study.Run) bool {
		return slices.ContainsFunc(r.Record.Attempts, func(a engine.Attempt) bool { return a.Cast != engine.Never() })
	}
	return after.Audit.Grants == 0 && (before.Audit.Grants > 0 || hadQuorum(before) && !hadQuorum(after)) ||
		after.Audit.Counts[audit.Deadlock] > before.Audit.Counts[audit.Deadlock]
}

// helps reports whether a harm is gone with a change, and whether that is known. It is cheaper than add, since it compares no events.
func (t *trials) helps(ctx context.Context, h Harm, c Change) (helps, known bool) {
	if t.counts[c] == nil && t.play(ctx, c) == nil {
		return false, false
	}
	return t.counts[c].counts[h] == 0, true
}

// try adds a change to an answer. A rare setting is added only if it helps. A repair that keeps a rival out is useless if the rival works
// at fixed ticks whatever it is told, so it gets a second try in which that work depends on the grant.
func (t *trials) try(ctx context.Context, answer int, c Change) {
	if edits[c.Kind] == nil && !c.rare() {
		t.add(ctx, answer, c)
		return
	}
	h := t.out.Answers[answer].Harm
	helps, _ := t.helps(ctx, h, c)
	if !helps && slices.Contains([]ChangeKind{Watchdog, Keepalive, LongerTTL, OwnID, OwnSession, LateRelease, Drop}, c.Kind) {
		c.Gated = true
		helps, _ = t.helps(ctx, h, c)
		c.Gated = helps
	}
	if !helps && !c.rare() || helps && (t.reruns[c] != nil || t.legal(ctx, c.program(t.run))) {
		t.add(ctx, answer, c)
	}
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
		f, h, m := &t.out.Answers[i].Finding, t.out.Answers[i].Harm, t.counts[c]
		r := Rerun{Change: c, Count: m.counts[h], Counts: m.counts, Lockout: m.lockout, Effects: again.Audit.Effects, Final: final,
			Shown: shown(t.run, again, &diff, f)}
		for l := range audit.NumLaws {
			before, after := t.run.Audit.Counts[l] > 0, again.Audit.Counts[l] > 0
			switch {
			case h.is(l):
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

// shown picks the difference that says most: what became of the step that completed the finding, a new notice, or else the first one.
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
		if p.B == engine.None {
			continue
		}
		if y := &b.Record.Events[p.B]; p.A == engine.None && (y.Verb == engine.Notice || y.Outcome == engine.Granted && y.Line == f.Line) {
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
		if y.Line == x.Line && y.Client == x.Client && y.Verb == x.Verb && y.Sent == x.Sent && y.At.Tick != x.At.Tick && y.Outcome != engine.Sent {
			p.B = int32(i)
			return p
		}
	}
	return p
}
