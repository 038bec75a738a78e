package walk

import "dlock/engine"

// Under judge observed only a server's current edition can be waited out, and a replaced edition never returns. A snapshot therefore
// needs no edition numbers: a sight of an old edition is as good as none.

// observed reports whether a server holds a lease that clients judge by observation.
func (w *Walk) observed(sv int32) bool {
	s := &w.world.Servers[sv]
	return s.Held && w.p.SettingsOf(s.Lock).Judge == engine.JudgeObserved
}

// current reports whether an edition is still its server's.
func (w *Walk) current(edition int32) bool {
	if edition == engine.None {
		return false
	}
	sv := w.rec.Editions[edition].Server
	return w.observed(sv) && w.world.Servers[sv].Edition == edition
}

// pair indexes the lists by client and server.
func (w *Walk) pair(client, sv int32) int { return int(client)*len(w.world.Servers) + int(sv) }

// sight returns the expiry of a sight on its client's clock, and whether it is of the current edition.
func (w *Walk) sight(i int32) (engine.Tick, bool) {
	if i == engine.None || !w.current(w.rec.Sights[i].Edition) {
		return 0, false
	}
	return w.rec.Sights[i].Over, true
}

// lastSight is sight for a client's newest sight of a server.
func (w *Walk) lastSight(client, sv int32) (engine.Tick, bool) {
	if len(w.world.Seen) == 0 {
		return 0, false
	}
	over, ok := w.sight(w.world.Seen[w.pair(client, sv)])
	return w.clampExpiry(over, sv), ok
}

// clampExpiry maps all expiries whose lock-delay has passed to one, unless a clock may be set back.
func (w *Walk) clampExpiry(over engine.Tick, sv int32) engine.Tick {
	if w.uses.clocks {
		return over
	}
	return max(over, min(w.world.Now.Tick, w.world.Horizon)-w.p.SettingsOf(w.world.Servers[sv].Lock).LockDelay)
}

// noteEditions updates unseenExpiry for the editions that the last piece of work made.
func (w *Walk) noteEditions(from int) {
	for _, e := range w.rec.Editions[from:] {
		for c := range w.world.Clients {
			w.unseenExpiry[w.pair(int32(c), e.Server)] = w.world.Clients[c].Clock.At(e.At.Tick).Plus(e.TTL)
		}
	}
}

// sights encodes the current editions and who has seen them. Only the deadlock law reads unseenExpiry, and it needs a horizon.
func (c *codec) sights() {
	if c.load {
		for range c.unseenExpiry {
			c.world.Seen = append(c.world.Seen, engine.None)
		}
	}
	for sv := range int32(len(c.world.Servers)) {
		if !c.observed(sv) {
			continue
		}
		if c.load {
			c.world.Servers[sv].Edition = c.addEdition(sv, 0)
		}
		c.duration(&c.rec.Editions[c.world.Servers[sv].Edition].TTL)
		for n := range int32(len(c.world.Clients)) {
			if client := c.alike.inClient(n); c.is(c.live.clients[client].asks) {
				c.sightOf(client, sv)
			}
		}
	}
}

func (c *codec) sightOf(client, sv int32) {
	pair := c.pair(client, sv)
	if over, seen := c.lastSight(client, sv); c.is(seen) {
		if c.tick(&over); c.load {
			c.world.Seen[pair], c.world.Clients[client].Saw = c.addSight(client, sv, over), true
		}
	}
	if c.horizon {
		c.unseenExpiry[pair] = c.clampExpiry(c.unseenExpiry[pair], sv)
		c.tick(&c.unseenExpiry[pair])
	}
}

func (w *Walk) addEdition(sv int32, ttl engine.Tick) int32 {
	w.rec.Editions = append(w.rec.Editions, engine.Edition{Server: sv, Lease: w.world.Servers[sv].Lease, At: w.world.Now, TTL: ttl})
	return int32(len(w.rec.Editions) - 1)
}

func (w *Walk) addSight(client, sv int32, over engine.Tick) int32 {
	w.rec.Sights = append(w.rec.Sights, engine.Sight{Client: client, Server: sv, Edition: w.world.Servers[sv].Edition, At: w.world.Now, Over: over})
	return int32(len(w.rec.Sights) - 1)
}

// carried encodes the sight that a request carries.
func (c *codec) carried(it *engine.Item) {
	if over, seen := c.sight(it.Arg - 1); c.is(seen) {
		o := &c.world.Ops[it.Of]
		over = max(over, o.SentClock-c.p.SettingsOf(o.Lock).LockDelay)
		if c.tick(&over); c.load {
			it.Arg = 1 + c.addSight(o.Client, it.Server, over)
		}
	}
}

// shown encodes the edition that an answer shows. An old one still matters, because it replaces a newer sight.
func (c *codec) shown(a *engine.Answer) {
	if !c.is(a.Shows > 0) {
		return
	}
	var sv int32
	if !c.load {
		sv = c.rec.Editions[a.Shows-1].Server
	}
	c.int32(&sv)
	if c.is(c.current(a.Shows - 1)) {
		a.Shows = 1 + c.world.Servers[sv].Edition
	} else if c.load {
		a.Shows = 1 + c.addEdition(sv, 0)
	}
}

// mixSights adds a client's sights to its signature.
func (w *Walk) mixSights(h uint64, client int32) uint64 {
	for sv := range int32(len(w.world.Servers)) {
		if over, seen := w.lastSight(client, sv); seen {
			h = mix(mix(h, int64(sv)), w.distance(over))
		}
	}
	return h
}
