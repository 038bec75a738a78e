package facts

import (
	"slices"

	"dlock/engine"
)

// Servers lists those that a step names; none named means all.
func (t *Trace) Servers(s *engine.Step) []int32 {
	ids := t.Record.Program.ServerIDs
	if s.Servers.Len() == 0 || int(s.Servers.Hi) > len(ids) {
		all := make([]int32, t.Settings().Servers)
		for i := range all {
			all[i] = int32(i)
		}
		return all
	}
	named := slices.Clone(ids[s.Servers.Lo:s.Servers.Hi])
	slices.Sort(named)
	return named
}

// Asked says how a round of renew, release or check stood for its client when it was decided: how many servers were asked, how
// many had done as asked, of how many it had heard that, and which never let it hear anything.
func (t *Trace) Asked(index int32) (all, done, heard int32, silent []int32) {
	a := &t.Record.Asks[index]
	for _, i := range t.Replies[index] {
		r := &t.Record.Replies[i]
		all++
		if r.Heard == engine.Forever {
			silent = append(silent, r.Server)
		}
		if r.Yes() && r.Applied.Tick <= a.Decided.Tick {
			done++
			if r.Heard <= a.Decided.Tick {
				heard++
			}
		}
	}
	return all, done, heard, silent
}

// Skewed tells whether one of some kinds of faults has befallen the clock of a client or a server before a moment.
func (t *Trace) Skewed(client, server int32, m engine.Moment, kinds ...engine.FaultKind) bool {
	return slices.ContainsFunc(t.Record.Faults, func(f engine.Fault) bool {
		goesOn := f.Kind == engine.FaultClockStop && f.Start.Before(f.End) && f.End.Before(m)
		return f.Client == client && f.Server == server && f.Start.Before(m) && !goesOn && slices.Contains(kinds, f.Kind)
	})
}

// Rated tells whether a server's clock runs faster or slower than the world at a moment.
func (t *Trace) Rated(server int32, m engine.Moment) bool {
	var rate engine.Rate
	for i := range t.Record.Faults {
		if f := &t.Record.Faults[i]; f.Server == server && f.Start.Before(m) && f.Rate != (engine.Rate{}) {
			rate = f.Rate
		}
	}
	return rate.Ticks != rate.Per
}
