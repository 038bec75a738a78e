package replay

import (
	"cmp"
	"slices"
	"time"

	"dlock/engine"
	"dlock/internal/source/duration"
)

const (
	defaultTick = 100 * time.Millisecond
	minTick     = 2 * time.Millisecond
	maxLength   = time.Hour
	// longest caps durations at what the 32-bit millisecond timers of Node and Java accept.
	longest = 24 * 24 * time.Hour
)

// clock converts between a schedule's time and real time. A file with units runs in real time, and tick only sets its tolerances.
type clock struct {
	tick, minTTL, ttlStep time.Duration
	millis                bool

	first engine.Tick // of the first step
	start time.Time   // when that is due
}

// clockFor returns the clock of a first try. Unless a tick is given, it takes the shortest at which the lock can express every ttl.
func (l *Lock) clockFor(p *engine.Program, tick time.Duration) clock {
	a := l.adapter
	c := clock{tick: cmp.Or(tick, a.Tick, defaultTick), minTTL: a.MinTTL, ttlStep: max(a.TTLStep, time.Millisecond), millis: p.Millis}
	if tick != 0 || p.Millis {
		return c
	}
	misfit := func(s engine.Step) bool { return ttlOf(p, &s) > 0 && !c.fits(ttlOf(p, &s)) }
	for c.tick < maxLength && slices.ContainsFunc(p.Steps, misfit) {
		c.tick += 10 * time.Millisecond
	}
	return c
}

// hasTTL reports whether a step asks for a lease or a session of its own.
func hasTTL(s *engine.Step) bool {
	return s.Verb == engine.Acquire && !s.InSession || s.Verb == engine.Renew || s.Verb == engine.Connect
}

// ttlOf returns the finite ttl that a step asks for, or 0.
func ttlOf(p *engine.Program, s *engine.Step) engine.Tick {
	if !hasTTL(s) || s.TTL == engine.Forever || !p.Settings.Leases {
		return 0
	}
	return s.TTL
}

func (c *clock) unit() time.Duration {
	if c.millis {
		return time.Millisecond
	}
	return c.tick
}

func (c *clock) length(n engine.Tick) time.Duration {
	return time.Duration(min(n, c.ticks(longest))) * c.unit()
}

// ticks rounds up.
func (c *clock) ticks(d time.Duration) engine.Tick { return engine.Tick((d + c.unit() - 1) / c.unit()) }

func (c *clock) timeOf(t engine.Tick) time.Time { return c.start.Add(c.length(t - c.first)) }

// tickOf returns the tick that an unscheduled event counts for. Leases expire in the middle of a tick, so the boundary lies before that.
func (c *clock) tickOf(t time.Time) engine.Tick {
	return c.first + c.ticks(t.Sub(c.start)-c.unit()*2/5)
}

// tolerance is how late a step may finish.
func (c *clock) tolerance() time.Duration { return c.tick / 2 }

// ttl returns the ttl to ask for. It is half a tick short, so that the expiry falls between two ticks.
func (c *clock) ttl(n engine.Tick) time.Duration {
	if n == 0 {
		return 0
	}
	d := c.length(n)
	if !c.millis {
		d -= c.tick / 2
	}
	return c.roundTTL(d)
}

// queuedTTL is ttl for an acquire that may be granted between two ticks. Such a grant counts for the later one, so its lease must be longer.
func (c *clock) queuedTTL(n engine.Tick, wait bool) time.Duration {
	d := c.length(n)
	if !wait && !c.millis { // a library's retries stay close to the ticks
		d -= c.tick / 4
	}
	return max(c.ttl(n), d.Truncate(c.ttlStep))
}

func (c *clock) roundTTL(d time.Duration) time.Duration {
	return (max(d, c.minTTL) + c.ttlStep - 1).Truncate(c.ttlStep)
}

func (c *clock) fits(ttl engine.Tick) bool { return c.ttl(ttl) <= c.length(ttl) }

func (c *clock) format(t engine.Tick) string { return duration.Format(int64(t), c.millis) }
