package walk

import "dlock/engine"

// floating counts background work that was done first in its tick, although it could have stood anywhere in it. How many orders that
// stands for is known only when the tick ends, because the other work may bring more.
type floating struct {
	tick           engine.Tick
	pieces, others int32
}

func (f *floating) count(tick engine.Tick, floats bool) {
	if floats {
		f.tick = tick
		f.pieces++
	} else if f.pieces > 0 {
		f.others++
	}
}

// placeFloating adds the orders of a tick that has ended to the slack: (others + pieces)! / others!.
func (w *Walk) placeFloating() {
	f := &w.floating
	if f.pieces == 0 || len(w.world.Queue) > 0 && w.world.Queue[0].Tick == f.tick {
		return
	}
	for n := range f.pieces {
		w.slack = append(w.slack, f.others+n+1)
	}
	*f = floating{}
}

// floats looks for ready background work that is and stays its client's only work in this tick, and moves it to the front. It commutes
// with whatever other clients do, but not with a fault.
func (w *Walk) floats(now engine.Tick) bool {
	if w.floating.others > 0 || !w.uses.renewals && !w.uses.queues && !w.uses.sessions {
		return false
	}
	var once, twice uint64
	for i := range w.world.Queue {
		if it := &w.world.Queue[i]; it.Tick == now {
			actor := w.world.Actor(it)
			if int(actor) >= len(w.world.Clients) {
				return false
			}
			twice |= once & (1 << actor)
			once |= 1 << actor
		}
	}
	for i := range w.movable() {
		if it := &w.world.Queue[w.ready[i]]; w.background(it) && twice&(1<<it.Client) == 0 && !w.standing(it.Client, true) {
			w.ready[0], w.ready[i] = w.ready[i], w.ready[0]
			return true
		}
	}
	return false
}

// standing reports whether a client is in a queue; with eager, in such a way that a grant may give it work in the same tick.
func (w *Walk) standing(client int32, eager bool) bool {
	for _, queue := range w.world.Waiters {
		for _, id := range queue {
			if o := &w.world.Ops[id]; o.Client == client && !(eager && w.about[o.Step].prompt) {
				return true
			}
		}
	}
	return false
}

// background reports whether no other client can tell when in its tick an item is done: it does nothing, opens a first session, or
// prolongs a session or a lease that is its client's own and lasts beyond the tick anyway.
func (w *Walk) background(it *engine.Item) bool {
	if !w.uses.ownLease {
		return false
	}
	switch it.Kind {
	case engine.ItemStep:
		s := &w.p.Steps[it.Of]
		return s.Verb == engine.Connect && w.about[it.Of].prompt && w.outlasts(s.TTL) && w.unconnected(s.Client, it.Tick)
	case engine.ItemLeave, engine.ItemLook:
		return !w.open(it.Of)
	case engine.ItemKeep:
		link := w.link(it.Client, w.p.SessionOf(it.Client))
		return link.Beat != it.Arg || w.outlasts(link.TTL) && link.ValidUntil != engine.NoLease && w.sessionLives(&w.p.Steps[it.Of], it.Tick)
	case engine.ItemRenew:
		return w.outlasts(w.p.Steps[it.Of].TTL) && !w.standing(it.Client, false) && w.leaseLives(it.Client, int32(it.Lock), it.Tick)
	}
	return false
}

// unconnected reports whether neither a client nor a server knows of its session.
func (w *Walk) unconnected(client int32, now engine.Tick) bool {
	for sv := range int32(w.p.Settings.Servers) {
		if x := w.sessionAt(w.p.SessionOf(client), sv); x.Live && x.Due > now {
			return false
		}
	}
	return w.world.Clients[client].Session == 0 && !w.standing(client, false)
}

// outlasts reports whether a renewal for a ttl cannot make its client give up in the same tick.
func (w *Walk) outlasts(ttl engine.Tick) bool {
	set := &w.p.Settings
	return ttl > 1 && !w.uses.validity && (set.Deadline != engine.DeadlineFixed || set.DeadlineAfter > 0)
}

// sessionLives reports whether the session of a step's client lives beyond a tick, at every server that the client reaches.
func (w *Walk) sessionLives(s *engine.Step, now engine.Tick) bool {
	session := w.world.Clients[s.Client].Session
	if session == 0 || w.uses.aliases {
		return false
	}
	for sv := range int32(w.p.Settings.Servers) {
		if x := w.sessionAt(session, sv); w.reaches(s.Client, sv) && (!x.Live || min(x.Due, x.Until) <= now) {
			return false
		}
	}
	_, _, abandoned := w.private.Link(w.link(s.Client, session))
	return !*abandoned
}

// leaseLives reports whether a client believes in a lease that lives and is promised beyond a tick, at every server that it reaches.
func (w *Walk) leaseLives(client, lock int32, now engine.Tick) bool {
	for sv, end := w.parts(lock); sv < end; sv++ {
		lives := !w.reaches(client, sv)
		for part := sv; part != engine.None && !lives; part = w.nextPlace(part) {
			s, p := &w.world.Servers[part], w.world.LastPromise(client, part)
			lives = s.Live && s.Owner == client && s.Session == 0 && s.Due > now && p != engine.None && w.rec.Promises[p].End.Tick > now
		}
		if !lives {
			return false
		}
	}
	return w.world.Standing(client, lock).Belief != engine.None
}
