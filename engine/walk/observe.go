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
	return max(over, w.world.Now.Tick-w.p.SettingsOf(w.world.Servers[sv].Lock).LockDelay)
}

// noteEditions updates unseenExpiry for the editions that the last piece of work made.
func (w *Walk) noteEditions(from int) {
	for _, e := range w.rec.Editions[from:] {
		for c := range w.world.Clients {
			w.unseenExpiry[w.pair(int32(c), e.Server)] = w.world.Clients[c].Clock.At(e.At.Tick).Plus(e.TTL)
		}
	}
}

// saveSights writes the current editions and who has seen them. Only the deadlock law reads unseenExpiry, and it needs a horizon.
func (w *Walk) saveSights(out *writer, horizon bool) {
	for sv := range int32(len(w.world.Servers)) {
		if !w.observed(sv) {
			continue
		}
		out.num(int64(w.rec.Editions[w.world.Servers[sv].Edition].TTL))
		for n := range int32(len(w.world.Clients)) {
			c := w.alike.inClient(n)
			asks := (w.live.active[c] || w.waits[c]) && (w.uses.restarts || !w.world.Clients[c].Crashed)
			over, seen := w.lastSight(c, sv)
			out.optionalTick(over, asks && seen)
			if horizon {
				out.optionalTick(w.clampExpiry(w.unseenExpiry[w.pair(c, sv)], sv), asks)
			}
		}
	}
}

func (w *Walk) loadSights(r *reader, horizon bool) {
	for range w.unseenExpiry {
		w.world.Seen = append(w.world.Seen, engine.None)
	}
	for sv := range int32(len(w.world.Servers)) {
		if !w.observed(sv) {
			continue
		}
		w.world.Servers[sv].Edition = w.addEdition(sv, engine.Tick(r.num()))
		for c := range int32(len(w.world.Clients)) {
			if r.flag() {
				w.world.Seen[w.pair(c, sv)], w.world.Clients[c].Saw = w.addSight(c, sv, r.tick()), true
			}
			if horizon && r.flag() {
				w.unseenExpiry[w.pair(c, sv)] = r.tick()
			}
		}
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

// saveCarried writes the sight that a request carries, or the edition that an answer shows. An answer with an old edition still
// matters, because it replaces a newer sight.
func (w *Walk) saveCarried(out *writer, it *engine.Item) {
	switch {
	case it.Kind == engine.ItemLand && w.world.Ops[it.Of].Verb == engine.Acquire:
		out.optionalTick(w.sight(it.Arg - 1))
	case it.Kind == engine.ItemReply && it.Arg >= 0:
		edition := w.world.Answers[it.Arg].Shows - 1
		if out.flag(edition != engine.None); edition != engine.None {
			out.num(int64(w.rec.Editions[edition].Server))
			out.flag(w.current(edition))
		}
	}
}

func (w *Walk) loadCarried(r *reader, it *engine.Item) {
	switch {
	case it.Kind == engine.ItemLand && w.world.Ops[it.Of].Verb == engine.Acquire && r.flag():
		it.Arg = 1 + w.addSight(w.world.Ops[it.Of].Client, it.Server, r.tick())
	case it.Kind == engine.ItemReply && it.Arg >= 0 && r.flag():
		sv := int32(r.num())
		edition := w.world.Servers[sv].Edition
		if !r.flag() {
			edition = w.addEdition(sv, 0)
		}
		w.world.Answers[it.Arg].Shows = 1 + edition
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
