package why

import "dlock/engine"

// RightClock is the change that takes away what a line does to clocks: they run with the world.
const RightClock ChangeKind = "clocks that run right"

// clockLines adds that change for each line of the chain that changes a clock, and for all such lines if there are several.
func clockLines(rec *engine.Record, chain []Link, out []Change) []Change {
	c := Change{Kind: RightClock, Lock: engine.None, Settings: rec.Program.Settings, step: engine.None}
	each, several := c.perLine(rec, chain, func(s *engine.Step) bool { return s.Verb == engine.ClientClock || s.Verb == engine.ServerClock })
	if len(each) > 0 && several {
		each = append(each, c)
	}
	return append(out, each...)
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
