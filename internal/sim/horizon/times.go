package horizon

import "dlock/engine"

// ceiling is where sums and products saturate, so that a few of them together stay below engine.MaxTick.
const ceiling = engine.MaxTick / 16

// times summarises the numbers of a program. Each is proportional to the program's times, so a horizon scales with its schedule.
type times struct {
	last     engine.Tick // the last scheduled tick
	delivery engine.Tick // the last tick that a message names
	unit     engine.Tick // the largest power of 1,000 that divides ticks, ttls and periods: 1,000 for whole seconds in milliseconds
	period   engine.Tick // the longest round of a retry or a renewal, with its messages
	ttl      engine.Tick // the longest finite one
	closed   engine.Tick // the longest sum of lock-delay, queue-grace, renew-deadline and deadlock-check
	skew     engine.Tick // how far clock faults can postpone an expiry
	stretch  engine.Tick // the factor by which a slow clock can lengthen a lease

	repeats   bool // something stops at the horizon
	renews    bool // a watchdog or a keepalive does
	pauses    bool
	callerTTL bool // a lease is judged by the ttl of whoever asks
}

func measure(p *engine.Program) times {
	t := times{unit: 1_000_000, stretch: 1}
	for _, i := range p.Roots {
		t.last = max(t.last, lastFiring(p, &p.Steps[i]))
	}
	for i := range p.Steps {
		t.addStep(p, &p.Steps[i])
	}
	for i := range p.Messages {
		if m := &p.Messages[i]; !m.Plus && !m.Lost {
			t.delivery = max(t.delivery, m.At)
		}
	}
	for lock := range int32(p.LockCount()) {
		set := p.SettingsOf(lock)
		t.closed = max(t.closed, set.LockDelay+set.QueueGrace+set.DeadlineAfter+set.DeadlockAfter)
		t.callerTTL = t.callerTTL || set.Judge == engine.JudgeCallerTTL
	}
	return t
}

func (t *times) addStep(p *engine.Program, s *engine.Step) {
	every, ttl := periodOf(s), ttlOf(p, s)
	for t.unit > 1 && (s.At%t.unit != 0 || every%t.unit != 0 || ttl%t.unit != 0) {
		t.unit /= 1000
	}
	if every > 0 || s.Wait {
		t.repeats, t.renews = true, t.renews || s.Watchdog > 0
	}
	t.period, t.ttl = max(t.period, every+delayOf(p, s)), max(t.ttl, ttl)
	t.pauses = t.pauses || s.Verb == engine.Pause
	if s.ClockBy != 0 {
		t.skew = min(t.skew+product(max(s.ClockBy, -s.ClockBy), firings(s)), ceiling)
	}
	if ticks, per := engine.Tick(s.ClockRate.Ticks), engine.Tick(max(s.ClockRate.Per, 1)); ticks > 0 {
		factor := (max(ticks, per) + min(ticks, per) - 1) / min(ticks, per)
		t.stretch = max(t.stretch, factor)
		t.skew = min(t.skew+product(t.last, factor-1), ceiling)
	}
}

// quiet returns for how long a world can only repeat itself and then still change: a lease runs out, the lock stays closed for a while,
// and somebody has to notice. A client that judges leases by observation needs a second lease time and two rounds.
func (t *times) quiet() engine.Tick {
	return min(2*(product(t.ttl+t.closed, t.stretch)+t.period)+t.skew, ceiling)
}

// estimate returns the end of the story if all waiting clients take turns, after everything else has ended.
func (t *times) estimate(p *engine.Program) engine.Tick {
	start, longest, turns := max(t.last, t.delivery), engine.Tick(0), engine.Tick(0)
	for i := range p.Steps {
		s := &p.Steps[i]
		if s.Verb == engine.Pause && s.PauseFor < 0 && !s.UntilPlus {
			start = max(start, s.PauseUntil)
		}
		if waits(s) && !s.RetryPlus && s.RetryUntil != engine.Forever {
			start = max(start, s.RetryUntil)
		}
	}
	var paused engine.Tick
	for _, i := range p.Roots {
		s := &p.Steps[i]
		switch length, waiting := t.length(p, s); {
		case waiting, t.pauses && s.Blocks.Len() > 0: // a pause can put one block of a client behind another
			turns = min(turns+product(length, firings(s)), ceiling)
		case s.Verb == engine.Pause:
			paused = max(paused, length)
		default:
			longest = max(longest, length)
		}
	}
	return min(start+paused+longest+turns+t.skew+t.period, ceiling)
}

// length returns how long a step with its blocks can keep others waiting, and whether it waits for a lock itself.
func (t *times) length(p *engine.Program, s *engine.Step) (length engine.Tick, waiting bool) {
	length, waiting = 2*periodOf(s)+delayOf(p, s), waits(s)
	switch {
	case s.Verb == engine.Pause && s.PauseFor >= 0:
		length += s.PauseFor
	case s.Verb == engine.Pause && s.UntilPlus:
		length += s.PauseUntil
	case s.Verb == engine.Acquire, s.Verb == engine.Renew, s.Verb == engine.Connect, s.Verb == engine.Keepalive:
		ttl := ttlOf(p, s)
		if t.callerTTL || s.InSession || s.Verb == engine.Keepalive {
			ttl = t.ttl
		}
		length += product(ttl+t.closed, t.stretch)
	}
	if s.RetryUntil == engine.Forever {
		length += product(s.Retry+delayOf(p, s), s.Tries)
	}
	if waiting && s.RetryPlus && s.RetryUntil != engine.Forever {
		length += s.RetryUntil
	}
	for _, b := range p.Blocks[s.Blocks.Lo:s.Blocks.Hi] {
		var offset engine.Tick
		for i := b.Steps.Lo; i < b.Steps.Hi; i++ {
			inner, innerWaits := t.length(p, &p.Steps[i])
			if innerWaits || t.pauses {
				inner = product(inner, firings(&p.Steps[i]))
			}
			offset = max(offset, lastFiring(p, &p.Steps[i]))
			length, waiting = min(length+inner, ceiling), waiting || innerWaits
		}
		length += offset
	}
	return min(length, ceiling), waiting
}

func waits(s *engine.Step) bool { return s.Retry > 0 || s.Wait }

func periodOf(s *engine.Step) engine.Tick { return max(s.Retry, s.Look, s.Watchdog) }

// ttlOf returns for how long servers or client can count on a step's lease, or 0 if it never runs out.
func ttlOf(p *engine.Program, s *engine.Step) engine.Tick {
	if s.TTL == engine.Forever || len(p.Locks) == 0 && !p.Settings.Leases {
		return 0
	}
	factor := max(p.Settings.TTLFactor, 1)
	if p.Settings.Deadline == engine.DeadlineLate {
		factor = max(factor, 2)
	}
	return product(s.TTL, engine.Tick(factor))
}

// delayOf returns how long one round of a step's requests can take.
func delayOf(p *engine.Program, s *engine.Step) engine.Tick {
	delay := s.GiveUp
	for _, m := range p.Messages[s.Messages.Lo:s.Messages.Hi] {
		if m.Plus && !m.Lost {
			delay = max(delay, m.At)
		}
	}
	return delay * engine.Tick(1+s.Also.Len())
}

func firings(s *engine.Step) engine.Tick {
	if !s.Repeats() || s.Last < s.At {
		return 1
	}
	return (s.Last-s.At)/s.K + 1
}

// lastFiring returns the latest tick of a root step, or the latest offset of a step in a block.
func lastFiring(p *engine.Program, s *engine.Step) engine.Tick {
	at := s.At + (firings(s)-1)*s.K
	if s.Hole > 0 && int(s.Hole) <= len(p.Holes) {
		h := p.Holes[s.Hole-1]
		at += engine.Tick(h.N-1) * h.By
	}
	return at
}

func product(a, b engine.Tick) engine.Tick {
	if b > 1 && a > ceiling/b {
		return ceiling
	}
	return a * b
}
