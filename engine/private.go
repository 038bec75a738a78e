package engine

import "dlock/internal/sim/walkhook"

//nolint:gochecknoinits // package walk needs these fields, and users do not
func init() { walkhook.Private = private{} }

// private gives snapshots the unexported state of the world.
type private struct{}

// Standing returns the unexported fields of a standing.
func (private) Standing(c *Standing) (granted, depth, upgraded *int32) {
	return &c.granted, &c.nesting.depth, &c.nesting.upgraded
}

// Server returns the unexported fields of a server.
func (private) Server(s *Server) (ttl *Tick, life, depth, upgraded *int32) {
	return &s.ttl, &s.life, &s.nesting.depth, &s.nesting.upgraded
}

// Link returns the unexported fields of a link.
func (private) Link(l *Link) (ended *Moment, step *int32, abandoned *bool) {
	return &l.ended, &l.step, &l.abandoned
}

// Nested returns the field that marks a release of a counted re-entry.
func (private) Nested(o *Op) *bool { return &o.nested }

// Timer returns a client's deadline for a session, or with session 0 for a lock. The program must have a renew-deadline.
func (private) Timer(w *World, client, lock, session int32) walkhook.Timer {
	t := &w.timers[w.timerOf(client, lock, session)]
	if !t.armed || session > 0 && w.link(client, session).ValidUntil == NoLease {
		return walkhook.Timer{}
	}
	return walkhook.Timer{Step: t.step, Reading: int64(t.reading), Armed: true, Trying: t.trying, Queued: t.pending && w.firesAt(t) <= MaxTick}
}

// SetTimer restores a deadline, once the client's clock and pause have been restored.
func (private) SetTimer(w *World, client, lock, session int32, t walkhook.Timer) {
	id := w.timerOf(client, lock, session)
	w.timers[id] = timer{client: client, lock: lock, session: session, step: t.Step, reading: Tick(t.Reading), armed: t.Armed, trying: t.Trying}
	if t.Queued {
		w.queueTimer(id)
	}
}

// Resume queues the checks of sessions, queues and watches that a restored state implies. Snapshots leave them out, because an early
// check changes nothing and would only tell equal states apart.
func (private) Resume(w *World) {
	for session := range w.Queued {
		w.watchSession(int32(session) + 1)
	}
	for lock := range w.Waiters {
		w.pass(int32(lock))
	}
	if w.p.Settings.LossNotice == LossByWatch {
		w.fireWatches()
	}
}
