package replay

import (
	"time"

	"dlock/engine"
)

// A ttl that is not shortened, as in a file with units, ends a little after its scheduled time, because its request took a while.
// The code here keeps steps and answers on the side of an expiry where the schedule has them.

// holding identifies a process's lease, or with lock None its session.
type holding struct {
	by   *process
	lock int32
}

type lease struct {
	end  engine.Tick // by the schedule
	over time.Time   // by when a punctual server has ended it
}

// expiryMargin covers servers that count in whole milliseconds.
const expiryMargin = 2 * time.Millisecond

func holdingOf(pr *process, o *engine.Op) holding {
	if o.Verb.OfSession() {
		return holding{pr, engine.None}
	}
	return holding{pr, o.Lock}
}

func (d *driver) trackLease(m *message, outcome engine.Outcome) {
	switch outcome {
	case engine.Released:
		delete(d.leases, holdingOf(m.from, &m.request.op))
	case engine.Granted, engine.Renewed, engine.Connected:
		d.startLease(m.from, m.request, m.At)
	}
}

// startLease notes the lease that a request had got by some time.
func (d *driver) startLease(pr *process, r *request, by time.Time) {
	key := holdingOf(pr, &r.op)
	delete(d.leases, key)
	if ttl := ttlOf(d.p, r.step); ttl > 0 && (d.clock.millis || !d.lock.libraryRenews(r.step)) {
		d.leases[key] = lease{d.now + ttl, by.Add(r.ttl + expiryMargin)}
	}
}

// awaitExpiries delays a request until the leases that are over by the schedule are over in fact.
func (d *driver) awaitExpiries() {
	for _, l := range d.leases {
		if l.end <= d.now && time.Now().Before(l.over) {
			d.await(nil, l.over)
		}
	}
}

// dateInRealTime returns the latest scheduled time within the tolerance before a message, or else its measured time.
func (d *driver) dateInRealTime(m *message) engine.Tick {
	r, measured, cause := m.request, d.clock.tickOf(m.At), d.now
	for key, l := range d.leases {
		if d.now < l.end && l.end <= measured && (r == nil || key.lock == r.op.Lock || key.lock == engine.None) {
			cause = max(cause, l.end)
		}
	}
	switch {
	case r == nil:
	case r.prompt && persists(r.step) && m.Outcome == "granted":
		return cause
	case r.prompt:
		if cause > d.now && suggestsExpiry(outcomes()[m.Outcome]) {
			d.overrun("%s is too close to the end of a lease at %s to tell which came first", r.name, d.clock.format(cause))
		}
		return d.now
	case r.op.Verb == engine.Acquire && d.lock.libraryPersists(r.step):
		if every := r.step.Retry; every > 0 {
			cause = max(cause, measured-(measured-r.op.Sent.Tick)%every)
		}
		if until := d.world.Trials[r.op.Trial].Until; until <= measured {
			cause = max(cause, until)
		}
	}
	if d.clock.length(measured-cause) <= d.clock.tolerance() {
		return cause
	}
	return measured
}

func suggestsExpiry(o engine.Outcome) bool {
	return o == engine.Granted || o == engine.Lost || o == engine.Expired || o == engine.No
}
