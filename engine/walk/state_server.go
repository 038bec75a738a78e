package walk

import (
	"cmp"
	"slices"

	"dlock/engine"
)

func (c *codec) servers() {
	if c.load {
		c.rec.Leases = resize(c.rec.Leases, len(c.world.Servers))
		clear(c.rec.Leases)
	}
	for lock := range c.locks {
		if c.token(lock, &c.Granted[lock]); c.p.SettingsOf(lock).Tokens == engine.TokensOrdered {
			c.token(lock, &c.world.Ordered[lock])
		}
	}
	for part := range int32(len(c.world.Servers)) {
		s := &c.world.Servers[part]
		if c.load {
			*s = engine.Server{Lock: s.Lock, Place: s.Place, Next: s.Next, Crash: engine.None, Still: engine.None, Op: engine.None,
				Owner: engine.None, Lease: engine.None}
		}
		if servers := int32(c.p.Settings.Servers); part >= servers { // a server's faults are one for all of its parts
			first := &c.world.Servers[part-servers]
			s.Clock, s.Crash, s.Still = first.Clock, first.Crash, first.Still
		} else if c.clock(&s.Clock); c.uses.faults {
			c.fault(&s.Crash, engine.FaultServerCrash, engine.None, part)
			c.fault(&s.Still, engine.FaultClockStop, engine.None, part)
		}
		if s.Place == 0 {
			c.token(s.Lock, &s.Token)
		}
		if c.is(c.matters(s)) {
			c.lease(part)
		}
	}
}

// matters reports whether anybody still looks at a server's lease. Among several places, an ended one decides where the next goes.
func (w *Walk) matters(s *engine.Server) bool {
	return s.Held && (w.contested(s) || w.uses.places || w.closed(s) || w.cutOff(s))
}

// contested reports whether some asker may count a lease as living.
func (w *Walk) contested(s *engine.Server) bool {
	return s.Live || w.p.SettingsOf(s.Lock).Judge != engine.JudgeServer
}

// closed reports whether the lock-delay after a lease may still run.
func (w *Walk) closed(s *engine.Server) bool {
	delay := w.p.SettingsOf(s.Lock).LockDelay
	return delay > 0 && (w.uses.clocks || w.world.Now.Tick < s.Ended+delay)
}

func (c *codec) lease(part int32) {
	s := &c.world.Servers[part]
	if c.uses.places {
		c.as(&s.Lease, c.leaseByAge(part))
	} else if c.load {
		s.Lease = part
	}
	l := &c.rec.Leases[s.Lease]
	c.flag(&s.Live)
	c.flag(&s.Shared)
	c.client(&s.Owner)
	c.session(&s.Session)
	if c.load {
		s.Held = true
		*l = engine.Lease{Server: c.firstPlace(part), Place: s.Place, Shared: s.Shared, Client: s.Owner, Owner: s.Owner, Session: s.Session,
			Attempt: engine.None, Promise: engine.None, Start: c.world.Now, End: engine.Never(), Gone: engine.Never(), Outlived: engine.Never()}
	}
	if c.uses.aliases {
		c.client(&l.Client)
	}
	if !s.Live {
		c.leaseEnd(s, l)
	}
	if c.contested(s) {
		c.livingLease(s, l)
	}
}

// leaseByAge returns the index that a lease gets in a restored record, where those of one server and lock keep their order.
func (w *Walk) leaseByAge(part int32) int32 {
	first, older := w.firstPlace(part), int32(0)
	for other := first; other != engine.None; other = w.nextPlace(other) {
		if s := &w.world.Servers[other]; s.Held && s.Lease < w.world.Servers[part].Lease {
			older++
		}
	}
	return w.nthPlace(first, older)
}

func (c *codec) leaseEnd(s *engine.Server, l *engine.Lease) {
	if c.load {
		l.End, l.Ended = engine.Moment{Tick: min(c.now, c.world.Horizon)}, engine.RanOut
		s.Ended = c.now - c.p.SettingsOf(s.Lock).LockDelay
	}
	if c.is(c.closed(s)) {
		c.tick(&s.Ended)
	}
	if c.is(c.cutOff(s)) {
		c.tick(&l.End.Tick)
	}
}

func (c *codec) livingLease(s *engine.Server, l *engine.Lease) {
	c.token(s.Lock, &l.Token)
	if c.tick(&s.Stamp); c.load {
		s.Due, s.Voters = s.Clock.Reaches(s.Stamp, c.now), 1<<l.Client
	}
	if c.uses.callerTTL {
		c.tick(&s.LastVote)
	}
	if c.uses.aliases {
		c.clientSet(&s.Voters)
	}
	if len(c.sends) > 0 {
		c.ref(c.live.ops, &s.Op)
	}
	c.outlived(l)
	ttl, life, depth, upgraded := c.private.Server(s)
	if c.p.Settings.RestartLeases == engine.LeasesRenewed {
		c.duration(ttl)
	}
	if c.p.Settings.CrashCloses {
		c.life(l.Client, life)
	}
	if c.uses.nesting {
		c.int32(depth)
		c.int32(upgraded)
	}
}

func (c *codec) outlived(l *engine.Lease) {
	if c.uses.outlived && c.is(l.Outlived != engine.Never()) && c.load {
		l.Outlived = c.world.Now
	}
}

func (w *Walk) sessionAt(session, server int32) *engine.Session {
	return &w.world.Sessions[(session-1)*int32(w.p.Settings.Servers)+server]
}

func (c *codec) sessions() {
	if c.load {
		clear(c.world.Sessions)
	}
	for n := range int32(len(c.p.Sessions)) {
		session := c.alike.moveSession(c.p, n+1, c.alike.from)
		for sv := range int32(c.p.Settings.Servers) {
			x := c.sessionAt(session, sv)
			lives := c.is(x.Live && x.Due > c.now)
			if lives || c.uses.validity {
				c.duration(&x.TTL)
			}
			if !lives {
				continue
			}
			c.tick(&x.Stamp)
			if c.expiry(&x.Until); c.load {
				x.Live, x.Due = true, c.world.Servers[sv].Clock.Reaches(x.Stamp, c.now)
				x.Entry = push(&c.rec.Sessions, engine.SessionSpan{Session: session, Server: sv, Start: c.world.Now, End: engine.Never()})
				c.liveness.sessions++
			}
		}
	}
}

// promise is a promise of the record, and the place that it is for; None if it has ended.
type promise struct{ index, part int32 }

// findPromises lists the promises that run, by client, server and age.
func (w *Walk) findPromises() {
	l, parts := &w.live, w.locks*int32(w.p.Settings.Servers)
	for n := range int32(len(w.world.Clients)) {
		client := w.alike.inClient(n)
		for sv := range parts {
			from := len(l.promises)
			for part := sv; part != engine.None; part = w.nextPlace(part) {
				for p := w.world.Held[w.pair(client, part)]; p != engine.None; p = w.world.Chain[p] {
					if w.rec.Promises[p].End.Tick > w.world.Now.Tick {
						l.promises = append(l.promises, promise{p, part})
					}
				}
			}
			if w.uses.sessions {
				w.findRenewable(client, sv)
			}
			if len(l.promises) > from+1 {
				slices.SortFunc(l.promises[from:], func(a, b promise) int { return cmp.Compare(a.index, b.index) })
			}
		}
	}
}

// findRenewable adds a client's last promise at a server if it has ended while a lease lives on: a keepalive may renew it.
func (w *Walk) findRenewable(client, sv int32) {
	for part := sv; part != engine.None; part = w.nextPlace(part) {
		if s := &w.world.Servers[part]; !s.Live || w.rec.Leases[s.Lease].Client != client {
			continue
		}
		for i := len(w.rec.Promises) - 1; i >= 0; i-- {
			if p := &w.rec.Promises[i]; p.Client == client && p.Server == sv {
				if p.End.Tick <= w.world.Now.Tick {
					w.live.promises = append(w.live.promises, promise{int32(i), engine.None})
				}
				return
			}
		}
	}
}

func (c *codec) promises() {
	if !c.load {
		c.findPromises()
	}
	for i := range list(c, &c.live.promises) {
		at := &c.live.promises[i]
		if c.load {
			at.index = c.addPromise()
		}
		p := &c.rec.Promises[at.index]
		c.client(&p.Client)
		c.flag(&p.Shared)
		c.session(&p.Session)
		if c.int32(&at.part); at.part == engine.None {
			c.int32(&p.Server)
			p.Ended = engine.Ending(c.num(int64(p.Ended)))
			continue
		}
		if c.tick(&p.End.Tick); !c.load {
			continue
		}
		if p.Server = c.firstPlace(at.part); p.End == engine.Never() {
			p.Ended = engine.Open
		}
		newest := &c.world.Held[c.pair(p.Client, at.part)]
		c.world.Chain[at.index], *newest = *newest, at.index
	}
}

// addPromise adds a promise to nobody that has just run out.
func (w *Walk) addPromise() int32 {
	w.world.Chain = append(w.world.Chain, engine.None)
	return push(&w.rec.Promises, engine.Promise{Client: engine.None, Start: w.world.Now, End: w.world.Now, Ended: engine.RanOut})
}
