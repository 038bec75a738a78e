package replay

import (
	"cmp"
	"time"

	"dlock/engine"
	"dlock/internal/replay/adapter"
)

// message is an answer or an event of a process.
type message struct {
	adapter.Message
	from    *process
	request *request    // nil for an event
	tick    engine.Tick // that it counts for
}

func outcomes() map[string]engine.Outcome {
	return map[string]engine.Outcome{
		"granted": engine.Granted, "denied": engine.Denied, "renewed": engine.Renewed, "lost": engine.Lost, "released": engine.Released,
		"expired": engine.Expired, "yes": engine.Yes, "no": engine.No, "connected": engine.Connected, "unknown": engine.Unheard,
	}
}

// slowFailure separates a library's timeout from an error that it returns at once.
const slowFailure = 5 * time.Millisecond

// accept dates a message and puts it in the inbox. It does not call the engine, which may be in the middle of a step.
func (d *driver) accept(m *message) {
	r := m.from.pending[m.ID]
	switch {
	case m.from.dead:
		return
	case m.Err != nil:
		d.fail(m.Err)
		return
	case r == nil && (m.Event != "lost" || m.At.Before(d.clock.start)):
		return
	}
	m.request = r
	m.tick = d.date(m)
	if r != nil {
		delete(m.from.pending, m.ID)
		r.answer = &m.Message
		if d.examine(m); r.op.ID == engine.None {
			return
		}
	}
	for i := range d.inbox { // the messages of one process keep their order
		if earlier := &d.inbox[i]; earlier.from == m.from {
			earlier.tick = min(earlier.tick, m.tick)
		}
	}
	d.inbox = append(d.inbox, *m)
}

// date returns the tick that a message counts for.
func (d *driver) date(m *message) engine.Tick {
	switch {
	case d.clock.millis:
		return d.dateInRealTime(m)
	case m.request != nil && m.request.prompt:
		return d.now
	case m.request != nil && !d.mayQueue(m.request) && m.At.Sub(m.request.sent) < d.clock.tick/3: // it did not block, but was sent late
		return d.now
	}
	tick := d.clock.tickOf(m.At)
	if d.drifted(m, tick) {
		tick--
	}
	return max(d.now, tick)
}

// examine handles the answers that are more than an outcome.
func (d *driver) examine(m *message) {
	r := m.request
	switch {
	case m.Outcome == "unsupported":
		d.fail(&RefusedError{[]Refusal{{r.word, int(d.p.Source(r.step.Line).Line), cmp.Or(m.Detail, "the adapter does not support it")}}})
	case m.Outcome == "unknown":
		detail := cmp.Or(m.Detail, "no reason given")
		d.note(r.step, "%s failed: %s", r.name, detail)
		if r.prompt && m.At.Sub(r.sent) > slowFailure {
			d.doubt("%s failed without a fault: %s", r.name, detail)
		}
	case m.Outcome == "granted" && d.lock.Tokens && m.Token == 0:
		d.fail(m.from.Errorf("has the capability `tokens`, but granted a lock without a token"))
	case d.slowedDown(m):
		d.doubt("the retries of %s fell behind on a busy machine", r.name)
	case r.prompt:
		d.slowest = max(d.slowest, m.At.Sub(r.sent))
	case r.hindered:
	case m.tick > r.tick && m.At.Sub(r.sent) < d.clock.tick:
		d.doubt("%s took %v", r.name, m.At.Sub(r.sent).Round(time.Millisecond))
	case r.overtaken && m.tick == r.tick:
		d.doubt("%s was overtaken by a later step", r.name)
	}
}

// deliver gives a message to the engine.
func (d *driver) deliver(m *message) {
	pr, r := m.from, m.request
	if pr.dead {
		return
	}
	if r == nil || !r.prompt {
		d.extendDeadline(m.At)
	}
	if r == nil {
		d.lose(pr, m.Lock)
		return
	}
	o, outcome := &r.op, outcomes()[m.Outcome]
	if !d.lock.Tokens {
		m.Token = 0
	}
	d.world.Complete(d.now, o.ID, outcome, m.Token)
	pr.connecting = pr.connecting && o.Verb != engine.Connect
	d.trackLease(m, outcome)
	d.disarmAfter(r)
	if !o.Background && d.world.Ops[o.ID].Outcome != engine.Waiting {
		d.news = d.now
		if persists(r.step) && outcome != engine.Granted {
			d.requireServers()
		}
	}
	switch outcome {
	case engine.Granted:
		if pr.grants[o.Lock] == engine.None || !d.rec.Attempts[o.Attempt].Again || r.step.Watchdog > 0 {
			pr.grants[o.Lock] = o.Step
		}
	case engine.Connected:
		pr.connect = o.Step
	}
}

// lose handles the library's report that a lock is lost, or without a name the session.
func (d *driver) lose(pr *process, name string) {
	if name == "" && pr.connect != engine.None {
		d.world.Lose(d.now, pr.connect, engine.None)
		d.forgetSession(pr)
	}
	for lock := range int32(len(pr.grants)) {
		step := pr.grants[lock]
		if step == engine.None || name != "" && name != lockName(d.p, lock) {
			continue
		}
		s := &d.p.Steps[step]
		if s.InSession && pr.connect != engine.None && d.p.Steps[pr.connect].Line == s.Line {
			d.world.Lose(d.now, pr.connect, engine.None) // a profile has moved the `when lost` block to the connect
		}
		pr.grants[lock] = engine.None
		if d.world.Standing(pr.client, lock).Belief != engine.None || d.lock.libraryRenews(s) {
			d.world.Lose(d.now, step, lock)
		}
	}
}
