package walk

import "dlock/engine"

// Where clients restart, a snapshot says of each trial, operation and step whether it belongs to its client's present life. A restored
// client is in life 1, and all that is older in life 0.

// saveLives writes that for trials and operations, and the clocks of crashed clients, which a restart keeps.
func (w *Walk) saveLives(out *writer) {
	for n := range int32(len(w.world.Clients)) {
		if c := &w.world.Clients[w.alike.inClient(n)]; c.Crashed {
			out.clock(&c.Clock)
		}
	}
	for _, i := range w.live.trials {
		t := &w.world.Trials[i]
		out.flag(t.Life == w.world.Clients[w.p.Steps[t.Step].Client].Life)
	}
	for _, i := range w.live.ops {
		o := &w.world.Ops[i]
		out.flag(o.Life == w.world.Clients[o.Client].Life)
	}
}

func (w *Walk) loadLives(r *reader) {
	for i := range w.world.Clients {
		c := &w.world.Clients[i]
		if c.Life = 1; c.Crashed {
			c.Clock, c.Down = r.clock(), w.loadFault(engine.FaultClientCrash, int32(i), engine.None)
		}
	}
	for i := range w.world.Trials {
		w.world.Trials[i].Life = int32(r.byte())
	}
	for i := range w.world.Ops {
		w.world.Ops[i].Life = int32(r.byte())
	}
}

// lifeOf returns the life that a queued step has after a restore.
func (w *Walk) lifeOf(it *engine.Item) int64 {
	if it.Arg == engine.None {
		return int64(engine.None)
	}
	return flag(it.Arg == w.world.Clients[it.Client].Life, 1)
}

// dropped reports whether snapshots leave an item out. The work of a crashed client stays if a restart may come first.
func (w *Walk) dropped(it *engine.Item) bool {
	return w.gone(it) && (!w.uses.restarts || it.Kind == engine.ItemRenew)
}
