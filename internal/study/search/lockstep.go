package search

import (
	"slices"

	"dlock/engine"
)

// lockstep replaces servers that nothing tells apart by one of them: they give the same answers for ever.
func lockstep(p *engine.Program) *engine.Program {
	if len(p.ServerIDs) > 0 || splitsMessages(p) {
		return p
	}
	q := *p
	q.Settings.Servers, q.Settings.Quorum = 1, 1
	q.Locks = slices.Clone(p.Locks)
	for i := range q.Locks {
		q.Locks[i].Settings.Servers, q.Locks[i].Settings.Quorum = 1, 1
	}
	return &q
}

// splitsMessages reports whether the messages of one request may be separate pieces of work, so that the number of servers changes the
// number of orders. That happens if two requests of one line overlap, and to the answers for a client that has restarted. A queue's
// answers can come after a restart without any delay.
func splitsMessages(p *engine.Program) bool {
	var delayed, waits, restarts bool
	split := p.Settings.TimeoutPercent > 0 || p.Settings.Deadline != engine.DeadlineOff
	for i := range p.Steps {
		s := &p.Steps[i]
		delayed = delayed || s.Messages.Len() > 0 && !s.Verb.AtResource()
		waits = waits || s.Wait
		restarts = restarts || s.Verb == engine.ClientRestart
		split = split || s.Repeats() || s.GiveUp > 0 || s.InSession
	}
	return delayed && (split || waits || restarts) || waits && restarts
}
