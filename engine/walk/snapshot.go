package walk

import (
	"encoding/binary"

	"dlock/engine"
)

// A snapshot is a state between two pieces of work, written so that equal bytes mean equal futures: ticks count from the
// present, only what can still matter is there, and what can be renumbered is. It is the search's key and its fork: a
// walk goes on from it by Restore. Its layout is the tick or the horizon where they matter, the ranks, and the fields.

// Snapshot appends the state at a tick, at which the next piece of work is due, to dst. With the horizon's distance, states
// are told apart by how long retries may go on.
func (w *Walk) Snapshot(dst []byte, now engine.Tick, horizon bool) []byte {
	w.prepare(now)
	return w.save(dst, horizon)
}

// Canonical is Snapshot with clients that are alike in places that the state gives them: Moved tells in which, and by it
// Rebase finds whose texts are meant. Without such clients it is Snapshot.
func (w *Walk) Canonical(dst []byte, now engine.Tick, horizon bool) []byte {
	w.prepare(now)
	w.placeAlike()
	return w.save(dst, horizon)
}

// prepare brings the world up to a tick, and finds what a snapshot has to hold.
func (w *Walk) prepare(now engine.Tick) {
	w.world.Now.Tick, w.alike.moved = max(w.world.Now.Tick, now), false
	for sv := range w.world.Servers {
		w.world.Settle(int32(sv))
	}
	w.addPasts()
	w.reviewSuspects()
	w.collect()
}

func (w *Walk) save(dst []byte, horizon bool) []byte {
	w.arrange()
	w.live.values = w.live.values[:0]
	c := w.startCodec(w.codec.scratch[:0], false, horizon)
	c.state()
	c.scratch = c.b
	if w.uses.time {
		dst = binary.AppendVarint(dst, int64(c.now))
	}
	if horizon {
		dst = binary.AppendVarint(dst, int64(w.world.Horizon-c.now))
	}
	return append(c.ranks.appendTo(dst), c.b...)
}

// Restore makes the walk go on from a snapshot as if the present were the given tick. The horizon is for the caller to
// set. The record begins anew: it holds what is still open (leases, promises, beliefs, faults, what is under way), and what
// happens from here on. It gives what of snap lies behind the state.
func (w *Walk) Restore(snap []byte, now engine.Tick, horizon bool) []byte {
	w.world.Clear(now)
	w.forget()
	w.live.reset(len(w.world.Clients))
	moved := w.alike.moved // Moved and the like answer about the last snapshot
	w.alike.moved = false
	c := w.startCodec(snap, true, horizon)
	if w.uses.time {
		c.num(0)
	}
	if horizon {
		w.world.Horizon = now + engine.Tick(c.num(0))
	}
	for range c.num(0) {
		c.ranks.values = append(c.ranks.values, c.num(0))
	}
	c.state()
	w.alike.moved = moved
	w.liveness.events, w.fairness.votes, w.fairness.casts = len(w.rec.Events), len(w.rec.Votes), w.casts
	w.private.Resume(&w.world)
	return snap[c.at:]
}

// SavedTick is the tick that a snapshot is of, or where that makes no difference, any.
func (w *Walk) SavedTick(snap []byte, horizon bool) engine.Tick {
	switch n, _ := binary.Varint(snap); {
	case w.uses.time:
		return engine.Tick(n)
	case horizon:
		return w.p.Settings.Horizon - engine.Tick(n)
	}
	return 0
}

// state encodes everything. An entity comes before those that read it while they are restored.
func (c *codec) state() {
	c.choices()
	c.flag(&c.beliefsAside)
	c.timelines()
	for n := range int32(len(c.world.Clients)) {
		c.clientState(c.alike.inClient(n))
	}
	c.servers()
	c.sessions()
	if c.uses.observed {
		c.sights()
	}
	c.promises()
	c.resourceStates()
	c.effects()
	c.trials()
	c.ops()
	c.orphans()
	if c.horizon && c.uses.retries {
		c.waiters()
	}
	c.items()
}

func (c *codec) choices() {
	for n := range int32(len(c.holes)) {
		i := c.alike.inHole(n)
		h := &c.holes[i]
		if c.flag(&h.decided); !h.decided || c.is(c.live.holes&(1<<i) != 0) {
			c.int32(&h.first)
		}
	}
	if f := &c.floating; c.is(f.pieces > 0) {
		f.tick = c.now
		c.int32(&f.pieces)
		c.int32(&f.others)
	}
}

func (c *codec) resourceStates() {
	writes := c.is(c.live.writes)
	for i := range c.resources {
		r, lock := &c.world.Resources[i], c.p.GuardOf(i)
		if c.load {
			*r = engine.Resource{Accepted: -1}
		}
		if c.value(&r.Value); !writes {
			continue
		}
		c.version(i, &r.Version)
		c.token(lock, &c.Accepted[i])
		set := c.p.SettingsOf(lock)
		if set.Fencing != engine.FencingOff {
			c.token(lock, &r.Highest)
		}
		if set.Fencing == engine.FencingStrict {
			c.token(lock, &r.Accepted)
		}
		if set.Permits > 1 {
			for k := range list(c, &c.newest[i]) {
				c.token(lock, &c.newest[i][k])
			}
		}
	}
}
