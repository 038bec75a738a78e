package why

import (
	"cmp"
	"context"
	"slices"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/sim/rerun"
	"dlock/internal/study"
)

// Robustness is how a repair fared in the nearby schedules.
type Robustness struct {
	Held           []Harm          // of the harms that it undoes, those that came back in none
	Counterexample *Counterexample // nil if the repair is robust
}

// Counterexample is a nearby schedule in which a repair fails.
type Counterexample struct {
	Variation Variation
	Harm      Harm
	Source    string // with the repair made, and with claims that pin the harm
}

// Robust reports whether the change was tested in every nearby schedule, and held.
func (r *Rerun) Robust() bool { return r.Nearby != nil && r.Nearby.Counterexample == nil }

// maxStressWork bounds the nearby schedules of one run. Their cost can be quadratic: after a crash, every later client may poll to the end.
const maxStressWork = 10_000_000

// stress tests the repairs of one run.
type stress struct {
	trials
	unrepaired []Counts // by nearby schedule; the first one is the run itself
}

// Stress tests each change of a result that helps against the schedules near the run, within the search's work limit.
func (s *Search) Stress(ctx context.Context, run *study.Run, result *Result) {
	w := Together(result.Answers)
	w.Changes = slices.DeleteFunc(w.Changes, func(c Tried) bool { return len(c.Undoes) == 0 })
	if len(w.Changes) == 0 {
		return
	}
	t := stress{trials: trials{Search: s, run: run, out: result, reserved: max(MaxWork-s.work-maxStressWork, 0)}}
	for _, v := range variations(run, &w) {
		if t.stopped(ctx) {
			result.Nearby = nil
			return
		}
		p, again := v.apply(run.Record, run.Record.Program), run
		if v.Kind != Unvaried {
			if !t.legal(ctx, p) {
				continue
			}
			again = t.execute(ctx, p)
		}
		if again != nil {
			result.Nearby, t.unrepaired = append(result.Nearby, v), append(t.unrepaired, t.count(again))
		}
	}
	tested := map[Change]*Robustness{}
	for i := range w.Changes {
		tested[w.Changes[i].Change] = t.test(ctx, &w.Changes[i])
	}
	for i := range result.Answers {
		for j := range result.Answers[i].Reruns {
			r := &result.Answers[i].Reruns[j]
			r.Nearby = tested[r.Change]
		}
	}
}

// test returns nil if it found no counterexample but could not decide every nearby schedule.
func (t *stress) test(ctx context.Context, c *Tried) *Robustness {
	repaired, complete := c.Change.program(t.run), len(t.out.Nearby) > 1
	out := Robustness{Held: slices.Clone(c.Undoes)}
	for i, v := range t.out.Nearby {
		if out.Counterexample != nil && len(out.Held) == 0 {
			break
		}
		again := t.execute(ctx, v.apply(t.run.Record, repaired))
		if again == nil {
			complete, out.Held = false, nil
			if t.out.Short {
				break
			}
			continue
		}
		counts := t.count(again)
		out.Held = slices.DeleteFunc(out.Held, func(h Harm) bool { return counts[h] > 0 })
		if harms := t.failures(c, &counts, &t.unrepaired[i]); len(harms) > 0 && out.Counterexample == nil {
			complete = false
			if source := t.reproduce(ctx, again, harms[0]); source != "" {
				out.Counterexample = &Counterexample{v, harms[0], source}
			}
		}
	}
	if out.Counterexample == nil && !complete {
		return nil
	}
	return &out
}

// failures lists, the most severe first, what refutes a repair in a nearby schedule: a harm of its most severe class is back, or the
// repair causes one that is as severe or that locks clients out.
func (t *stress) failures(c *Tried, with, without *Counts) []Harm {
	byClass := func(a, b Harm) int { return cmp.Compare(a.class(), b.class()) }
	class := slices.MinFunc(c.Undoes, byClass).class()
	var out []Harm
	for h := range numHarms {
		back := h.class() == class && slices.Contains(c.Undoes, h)
		caused := without[h] == 0 && t.unrepaired[0][h] == 0 && (h.class() <= class || h.is(audit.Deadlock, audit.RefusedHolder))
		if with[h] > 0 && (back || caused) {
			out = append(out, h)
		}
	}
	slices.SortStableFunc(out, byClass)
	return out
}

// parseCost is the work of printing and compiling one step, in the units of rerun.Cost.
const parseCost = 200

// legal reports whether a file could have a program. An edit may put a step into a pause, or before tick 0.
func (t *trials) legal(ctx context.Context, p *engine.Program) bool {
	t.work += parseCost * int64(len(p.Steps))
	ok, _ := rerun.Await(ctx, func() bool { return load(source(p, true)) != nil }) // the next rerun reports an interrupt
	return ok
}

// reproduce returns a run as a file, or "" if that file does not show the harm.
func (t *stress) reproduce(ctx context.Context, run *study.Run, h Harm) string {
	t.work += parseCost*int64(len(run.Record.Program.Steps)) + rerun.Cost(run.Record, run.Audit)
	text, _ := rerun.Await(ctx, func() string { return pinned(ctx, run, h) }) // the next rerun reports an interrupt
	return text
}
