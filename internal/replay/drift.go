package replay

import "dlock/engine"

// A library sleeps between its tries, which puts each a round trip further behind the schedule.

// grantedOnRetry reports whether a message ends the library's own retries with a grant.
func (d *driver) grantedOnRetry(m *message) bool {
	return m.Outcome == "granted" && m.request.step.Retry > 0 && d.lock.libraryPersists(m.request.step) && !m.request.prompt
}

// freed returns when a lock was last released or known to expire, up to a tick; NoLease if it never was.
func (d *driver) freed(lock int32, by engine.Tick) (at engine.Tick, expired bool) {
	at = engine.NoLease
	for i := range d.rec.Asks {
		if a := &d.rec.Asks[i]; a.Verb == engine.Release && a.Lock == lock {
			at = a.Sent.Tick
		}
	}
	for key, l := range d.leases {
		if key.lock == lock && at <= l.end && l.end <= by {
			at, expired = l.end, true
		}
	}
	return at, expired
}

// drifted reports whether a grant shortly before a tick is the first retry after the lock became free, and was due in the tick before.
func (d *driver) drifted(m *message, tick engine.Tick) bool {
	if !d.grantedOnRetry(m) || !m.At.Before(d.clock.timeOf(tick)) {
		return false
	}
	r := m.request
	free, _ := d.freed(r.op.Lock, tick)
	return free < tick && tick <= free+r.step.Retry && (tick-1-r.op.Sent.Tick)%r.step.Retry == 0
}

// slowedDown reports whether a busy machine may be why a retry was granted later than it was due.
func (d *driver) slowedDown(m *message) bool {
	if !d.grantedOnRetry(m) || m.from.disturbed || d.slowest < d.clock.tick/10 {
		return false
	}
	r := m.request
	free, expired := d.freed(r.op.Lock, m.tick)
	every, sent := r.step.Retry, r.op.Sent.Tick
	return expired && free > sent && m.tick > sent+(free-sent+every-1)/every*every
}
