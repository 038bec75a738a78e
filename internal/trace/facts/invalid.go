package facts

import (
	"slices"

	"dlock/engine"
)

// Invalidity says why a client has no valid lease by its own reckoning, so that it does not send a write `if valid`.
type Invalidity uint8

// The reasons.
const (
	OverByClock  Invalidity = iota // by its own clock the lease is over
	NoEnd                          // a check told it of the lock, but not how long its lease lasts
	Unfounded                      // it assumes that it holds the lock
	NoGrant                        // it has heard of no grant
	KnownLost                      // it let go of the lock, or was told that it had lost it
	NoSessionEnd                   // its lock is in a session, and it has heard no answer to a connect of its own
)

// Invalid gives the reason at an event of the client, and for KnownLost the belief that ended.
func (t *Trace) Invalid(e *engine.Event) (Invalidity, *engine.Belief) {
	last := t.beliefBefore(e.Client, e.At)
	switch {
	case last == nil:
		return NoGrant, nil
	case last.End.Before(e.At):
		return KnownLost, last
	case t.inUnknownSession(e, last):
		return NoSessionEnd, nil
	case t.heardOfLease(e, last.Start):
		return OverByClock, nil
	case last.By == engine.Assume:
		return Unfounded, nil
	}
	return NoEnd, nil
}

// heardOfLease tells whether the client of an event heard, from a moment on and before the event, of a grant or of a renewal: both
// tell it how long its lease lasts.
func (t *Trace) heardOfLease(e *engine.Event, from engine.Moment) bool {
	within := func(m engine.Moment) bool { return !m.Before(from) && m.Before(e.At) }
	return slices.ContainsFunc(t.Record.Grants, func(g engine.Grant) bool { return g.Client == e.Client && within(g.Heard) }) ||
		slices.ContainsFunc(t.Record.Asks, func(a engine.Ask) bool {
			return a.Client == e.Client && a.Verb == engine.Renew && a.Outcome == engine.Renewed && within(a.Decided)
		})
}

// inUnknownSession tells whether a belief began with a grant in a session that its client had not connected to by an event.
func (t *Trace) inUnknownSession(e *engine.Event, b *engine.Belief) bool {
	return slices.ContainsFunc(t.Record.Attempts, func(a engine.Attempt) bool {
		return a.Client == b.Client && a.Decided == b.Start && a.Session > 0 && !slices.ContainsFunc(t.Record.Asks, func(c engine.Ask) bool {
			return c.Client == b.Client && c.Session == a.Session && c.Outcome == engine.Connected && c.Decided.Before(e.At)
		})
	})
}
