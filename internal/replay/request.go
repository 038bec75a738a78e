package replay

import (
	"slices"
	"time"

	"dlock/engine"
	"dlock/internal/replay/adapter"
)

// request is a call into the library.
type request struct {
	name      string // such as "A's acquire"
	word      string
	op        engine.Op // as it was sent
	step      *engine.Step
	ttl       time.Duration
	tick      engine.Tick // at which it left
	sent      time.Time
	prompt    bool // it has no reason to block
	hindered  bool // it has a reason now, and not just an earlier fault
	overtaken bool // a later request of its tick was sent before its answer came
	answer    *adapter.Message
}

// Send implements engine.Remote.
func (d *driver) Send(op int32) { d.unsent = append(d.unsent, op) }

// Valid implements engine.Remote.
func (d *driver) Valid(client, lock int32) bool {
	for _, b := range slices.Backward(d.rec.Beliefs) {
		if b.Client == client && b.Lock == lock {
			if b.Ended == engine.ByNotice || b.Ended == engine.ByRefusal { // the application knows more than its library
				return false
			}
			break
		}
	}
	pr := d.clients[client]
	r := &request{op: engine.Op{ID: engine.None, Lock: lock}, step: d.current, prompt: true}
	d.call(pr, r, adapter.Request{Op: "valid", Lock: lockName(d.p, lock)})
	return r.answer != nil && r.answer.Outcome == "yes"
}

// sendRequests sends what the engine has asked for. A request stays behind its client's connect, since it needs the session.
func (d *driver) sendRequests() {
	var held []int32
	for _, id := range d.unsent {
		o := &d.world.Ops[id]
		switch pr := d.clients[o.Client]; {
		case d.err != nil, pr.dead, o.Life != d.world.Clients[o.Client].Life:
		case pr.connecting:
			held = append(held, id)
		default:
			pr.connecting = o.Verb == engine.Connect
			d.send(o)
		}
	}
	d.unsent = held
}

func (d *driver) send(o *engine.Op) {
	pr, s := d.clients[o.Client], &d.p.Steps[o.Step]
	r := &request{op: *o, step: s, tick: d.now}
	if !o.Background {
		if !persists(s) {
			d.awaitServers()
		}
		d.armFaults(pr, r)
	} else if o.Verb == engine.Renew {
		d.note(s, "dlock sends the renewals, because the adapter has no watchdog")
	}
	d.awaitExpiries()
	d.letGo(pr, o)
	r.hindered = len(pr.pending) > 0 || d.mayQueue(r) || s.Messages.Len() > 0 || d.cutOff(o.Client)
	r.prompt = !pr.disturbed && !r.hindered
	for _, other := range d.clients {
		for _, earlier := range other.pending {
			earlier.overtaken = earlier.overtaken || earlier.tick == d.now && other != pr
		}
	}
	switch {
	case d.mayQueue(r) && d.lock.libraryPersists(s):
		r.ttl = d.clock.queuedTTL(ttlOf(d.p, s), s.Wait)
	case o.Verb != engine.Release:
		r.ttl = d.clock.ttl(ttlOf(d.p, s))
	}
	d.call(pr, r, d.encode(o, s, r.ttl))
	if r.answer == nil && s.Messages.Len() > 0 { // the lease may be running while its reply is delayed
		d.startLease(pr, r, time.Now())
	}
}

// mayQueue reports whether an acquire is allowed to wait, and has somebody to wait for.
func (d *driver) mayQueue(r *request) bool {
	o := &r.op
	return o.Verb == engine.Acquire && (d.lock.libraryPersists(r.step) || r.step.GiveUp > 0) &&
		slices.ContainsFunc(d.rec.Attempts[:o.Attempt], func(a engine.Attempt) bool { return a.Lock == o.Lock })
}

// letGo forgets what a release or a disconnect gives up, so that the library's news of its loss is ignored.
func (d *driver) letGo(pr *process, o *engine.Op) {
	switch {
	case o.Verb == engine.Release && !d.rec.Asks[o.Index].Nested:
		pr.grants[o.Lock] = engine.None
	case o.Verb == engine.Disconnect:
		d.forgetSession(pr)
	}
}

func (d *driver) forgetSession(pr *process) {
	pr.connect = engine.None
	for lock, step := range pr.grants {
		if step != engine.None && d.p.Steps[step].InSession {
			pr.grants[lock] = engine.None
		}
	}
}

// call sends a request and waits for its answer, so that the steps of a tick take effect in order.
func (d *driver) call(pr *process, r *request, wire adapter.Request) {
	r.word, r.name, r.sent = wire.Op, d.p.Clients[pr.client]+"'s "+wire.Op, time.Now()
	pr.pending[pr.Send(wire)] = r
	if !r.prompt {
		if d.await(r, d.grace()); !r.hindered {
			d.await(r, d.grace()) // the answer is likely to come, so it gets most of the time
		}
		return
	}
	d.await(r, d.deadline.Add(d.lock.hang))
	switch {
	case d.err != nil:
	case r.answer == nil:
		d.fail(pr.Errorf("did not answer `%s` (line %d) within %v", wire.Op, d.p.Source(r.step.Line).Line, d.lock.hang))
	case r.answer.At.After(d.deadline):
		d.overrun("%s took %v and ended more than %v late", r.name, r.answer.At.Sub(r.sent).Round(time.Millisecond), d.clock.tolerance())
	}
}

func (d *driver) encode(o *engine.Op, s *engine.Step, ttl time.Duration) adapter.Request {
	ms := func(n engine.Tick) int64 { return d.clock.length(n).Milliseconds() }
	r := adapter.Request{Op: o.Verb.String(), TTLMS: ttl.Milliseconds()}
	if !o.Verb.OfSession() {
		r.Lock = lockName(d.p, o.Lock)
	}
	switch o.Verb {
	case engine.Connect:
		r.KeepaliveMS = ms(s.Watchdog)
	case engine.Acquire:
		r.Shared, r.TimeoutMS, r.Owner = s.Shared, ms(s.GiveUp), ownerID(d.p, s)
		if d.lock.libraryRenews(s) {
			r.WatchdogMS = ms(s.Watchdog)
		}
		if !d.lock.libraryPersists(s) {
			break
		}
		r.Wait, r.RetryMS, r.Tries = s.Wait, ms(s.Retry), int(s.Tries)
		if until := min(d.world.Trials[o.Trial].Until, d.world.Horizon); until < engine.MaxTick {
			// The last tick counts, so the timeout reaches a little into it.
			timeout := ms(max(until-d.now, 0)) + max((d.clock.tick/5).Milliseconds(), 1)
			if r.TimeoutMS == 0 || timeout < r.TimeoutMS {
				r.TimeoutMS = timeout
			}
		}
	}
	return r
}
