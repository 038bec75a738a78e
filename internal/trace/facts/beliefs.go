package facts

import (
	"slices"

	"dlock/audit"
	"dlock/engine"
)

// Begun gives the belief that an event began, nil if it began none.
func (t *Trace) Begun(e *engine.Event) *engine.Belief {
	return t.FindBelief(e.Client, func(b *engine.Belief) bool { return b.Start == e.At && b.By == e.Verb })
}

// MovedOthers tells whether a renewal moved leases of other clients, so that its own client has no quorum: servers that do not
// check the owner let it.
func (t *Trace) MovedOthers(e *engine.Event) bool {
	own, others := 0, 0
	for _, i := range Places(t.Replies, e.Index) {
		r := &t.Record.Replies[i]
		l := t.LivingAt(r.Server, e.Client, r.Applied)
		switch {
		case l == nil || r.Outcome != engine.Renewed:
		case l.Client == e.Client || t.Record.Program.AsksAs(e.Client, l.Owner):
			own++
		default:
			others++
		}
	}
	return others > 0 && own < t.Settings().Quorum
}

// Believes tells whether a client believes at a moment that it holds the lock.
func (t *Trace) Believes(client int32, m engine.Moment) bool {
	return Find(t.Record.Beliefs, func(b *engine.Belief) bool { return b.Client == client && b.Start.Before(m) && m.Before(b.End) }) != nil
}

// Assumed gives the belief without a reason in which a client is at a moment, nil if it has none.
func (t *Trace) Assumed(client int32, m engine.Moment) *engine.Belief {
	return t.FindBelief(client, func(b *engine.Belief) bool { return b.By == engine.Assume && b.Start.Before(m) && m.Before(b.End) })
}

// ToldBy tells whether a check or a renewal told a client by a tick that it has the lock.
func (t *Trace) ToldBy(client int32, when engine.Tick) bool {
	return t.FindBelief(client, func(b *engine.Belief) bool { return b.Learned() && b.Start.Tick <= when }) != nil
}

// OthersTold tells whether another client learned without a grant, before a write landed, that it holds the lock.
func (t *Trace) OthersTold(w *engine.WriteOp) bool {
	return Find(t.Record.Beliefs, func(b *engine.Belief) bool { return b.Client != w.Client && b.Learned() && b.Start.Before(w.Applied) }) != nil
}

// Learns gives the belief by which the client of an attempt, whose answers never told it, learned that it holds the lock after all.
func (t *Trace) Learns(f *audit.Finding) *engine.Belief {
	a := At(t.Record.Attempts, f.Index)
	if a == nil {
		return nil
	}
	for _, i := range Places(t.Beliefs, a.Client) {
		b := &t.Record.Beliefs[i]
		if !a.Cast.Before(b.Start) || !b.Learned() && !t.grantedAgain(b) {
			continue
		}
		for j := range t.Record.Leases {
			if l := &t.Record.Leases[j]; l.Attempt == f.Index && l.Start.Before(b.Start) && b.Start.Before(l.End) {
				return b
			}
		}
	}
	return nil
}

// grantedAgain tells whether a belief began with a reentrant grant.
func (t *Trace) grantedAgain(b *engine.Belief) bool {
	for i := range t.Record.Grants {
		if g := &t.Record.Grants[i]; g.Client == b.Client && g.Heard == b.Start {
			return g.Again
		}
	}
	return false
}

// Knew gives the belief whose end told a client, before it sent a write, that it does not hold the lock; nil if it was not told,
// or has come to believe again.
func (t *Trace) Knew(w *engine.WriteOp) *engine.Belief {
	last := t.beliefBefore(w.Client, w.Sent)
	if last == nil || !last.End.Before(w.Sent) {
		return nil
	}
	switch last.Ended {
	case engine.ByRelease, engine.ByLost, engine.ByNo, engine.ByRefusal, engine.ByNotice, engine.BySession, engine.ByDeadline, engine.ByWatch:
		return last
	}
	return nil
}

// Checked tells whether a client had heard an answer to a check before an event of its own.
func (t *Trace) Checked(e *engine.Event) bool {
	return slices.ContainsFunc(t.Record.Asks, func(a engine.Ask) bool {
		return a.Client == e.Client && a.Verb == engine.Check && a.Decided.Before(e.At) && (a.Outcome == engine.Yes || a.Outcome == engine.No)
	})
}

// Paused tells whether a client is paused at a tick.
func (t *Trace) Paused(client int32, at engine.Tick) bool {
	i, ok := Cover(Places(t.Pauses, client), at, func(i int32) engine.Tick { return t.Record.Pauses[i].End })
	return ok && t.Record.Pauses[i].Start.Tick <= at
}

// FindBelief returns the first belief of a client that matches, or nil.
func (t *Trace) FindBelief(client int32, match func(*engine.Belief) bool) *engine.Belief {
	for _, i := range Places(t.Beliefs, client) {
		if b := &t.Record.Beliefs[i]; match(b) {
			return b
		}
	}
	return nil
}

// beliefBefore returns the last belief of a client that began before m, or nil.
func (t *Trace) beliefBefore(client int32, m engine.Moment) *engine.Belief {
	for _, i := range slices.Backward(Places(t.Beliefs, client)) {
		if b := &t.Record.Beliefs[i]; b.Start.Before(m) {
			return b
		}
	}
	return nil
}
