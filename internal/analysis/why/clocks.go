package why

import (
	"slices"

	"dlock/engine"
)

// RightClock is the change that takes away what a line does to clocks: they run with the world.
const RightClock ChangeKind = "clocks that run right"

// clockLines adds that change for each line of the chain that changes a clock, and for all such lines if there are several.
func clockLines(rec *engine.Record, chain []Link, out []Change) []Change {
	p := rec.Program
	of := func(s *engine.Step) bool { return s.Verb == engine.ClientClock || s.Verb == engine.ServerClock }
	lines := map[int32]bool{}
	for i := range p.Steps {
		if of(&p.Steps[i]) {
			lines[p.Steps[i].Line] = true
		}
	}
	var tried []int32
	for _, l := range chain {
		if l.Kind == LinkEvent && lines[l.Line] && !slices.Contains(tried, l.Line) {
			tried = append(tried, l.Line)
			out = append(out, Change{Kind: RightClock, Lock: engine.None, Settings: p.Settings, Line: l.Line, step: rec.Events[l.Index].Step})
		}
	}
	if len(tried) > 0 && len(lines) > 1 {
		out = append(out, Change{Kind: RightClock, Lock: engine.None, Settings: p.Settings, step: engine.None})
	}
	return out
}

// setClocks makes the lines that the change is about do nothing to a clock.
func (c *Change) setClocks(steps []engine.Step) {
	for i := range steps {
		s := &steps[i]
		if (s.Verb == engine.ClientClock || s.Verb == engine.ServerClock) && (c.Line == 0 || s.Line == c.Line) {
			s.ClockBy, s.ClockStop, s.ClockRate = 0, false, engine.Rate{Ticks: 1, Per: 1}
		}
	}
}
