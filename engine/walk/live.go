package walk

import (
	"slices"

	"dlock/engine"
)

// liveSet is what of the world can still matter, found as a garbage collector would: from the queues. It is empty during a restore.
type liveSet struct {
	order    []queued // the queue, in the order of execution
	ops      []int32  // in the order in which they are reached
	trials   []int32
	clients  []needs
	holes    uint64 // that somebody needs
	writes   bool   // a write may still land
	promises []promise
	values   []int32 // the values that can still be read or written, by slot
}

// queued is an item of the queue, with its line once symmetric clients are in their places.
type queued struct{ index, line int32 }

func (l *liveSet) reset(clients int) {
	l.order, l.ops, l.trials, l.promises = l.order[:0], l.ops[:0], l.trials[:0], l.promises[:0]
	l.clients, l.holes, l.writes = resize(l.clients, clients), 0, false
	clear(l.clients)
}

func ofOp(it *engine.Item) bool {
	const kinds = 1<<engine.ItemLand | 1<<engine.ItemReply | 1<<engine.ItemSilent | 1<<engine.ItemGiveUp | 1<<engine.ItemDetect
	return kinds>>it.Kind&1 != 0
}

func ofTrial(it *engine.Item) bool {
	return it.Kind == engine.ItemPoll || it.Kind == engine.ItemLook || it.Kind == engine.ItemLeave
}

func (w *Walk) stepOf(it *engine.Item) int32 {
	switch {
	case ofOp(it):
		return w.world.Ops[it.Of].Step
	case ofTrial(it):
		return w.world.Trials[it.Of].Step
	}
	return it.Of
}

func (w *Walk) open(trial int32) bool {
	return w.rec.Trials[w.world.Trials[trial].Record].End == engine.TrialOpen
}

// stands reports whether an operation is in a lock's queue.
func (w *Walk) stands(o *engine.Op) bool {
	return o.Place != engine.None && w.rec.Places[o.Place].Ended == engine.PlaceOpen
}

// collect finds the items that a snapshot holds, and what each client needs for them.
func (w *Walk) collect() {
	l := &w.live
	l.reset(len(w.world.Clients))
	for i := range w.world.Queue {
		it := &w.world.Queue[i]
		if it.OfQueue() && (it.Kind != engine.ItemDetect || !w.stands(&w.world.Ops[it.Of])) || w.dropped(it) {
			continue
		}
		l.order = append(l.order, queued{int32(i), it.Line})
		step := w.stepOf(it)
		if client := w.p.Steps[step].Client; client != engine.None {
			w.addNeeds(&l.clients[client], it, &w.reach[step])
		}
	}
	for _, waiter := range w.liveness.waiters {
		l.clients[w.p.Steps[waiter.step].Client].add(&needs{asks: true})
	}
	for c := range l.clients {
		n := &l.clients[c]
		if w.uses.grants() {
			w.addLosses(n, int32(c))
		}
		if w.uses.renewals && !w.uses.ownLease { // its watchdog may keep the lease that another client waits for
			for lock := range w.locks {
				n.present = n.present || w.world.Standing(int32(c), lock).Watchdog != 0
			}
		}
		l.holes, l.writes = l.holes|n.holes, l.writes || n.copies
		if w.world.Clients[c].Crashed {
			*n = needs{asks: n.asks} // a restart begins with an empty memory
		}
	}
}

func (w *Walk) addNeeds(n *needs, it *engine.Item, r *reach) {
	switch {
	case ofOp(it):
		o := &w.world.Ops[it.Of]
		n.add(&r.blocks)
		n.asks = n.asks || o.Verb == engine.Acquire
		w.live.writes = w.live.writes || o.Verb.Writes()
	case it.Kind == engine.ItemRenew, it.Kind == engine.ItemKeep, ofTrial(it) && !w.open(it.Of):
		n.add(&r.lost)
	default:
		n.add(&r.all)
	}
}

// addLosses adds the "when lost" blocks that a deadline, a watch or the end of a session may still run.
func (w *Walk) addLosses(n *needs, client int32) {
	n.present = n.present || w.uses.sessions
	for lock := range w.locks {
		if granted, _, _ := w.private.Standing(w.world.Standing(client, lock)); *granted != 0 {
			n.add(&w.reach[*granted-1].lost)
		}
		if !w.uses.deadlines {
			continue
		}
		if t := w.private.Timer(&w.world, client, lock, 0); t.Armed {
			n.add(&w.reach[t.Step].lost)
		}
	}
	if !w.uses.deadlines {
		return
	}
	for session := int32(1); int(session) <= len(w.p.Sessions); session++ {
		if t := w.private.Timer(&w.world, client, engine.None, session); t.Armed {
			n.add(&w.reach[t.Step].lost)
		}
		if link := w.link(client, session); link.TTL != 0 {
			_, step, _ := w.private.Link(link)
			n.add(&w.reach[*step].lost)
		}
	}
}

// arrange sorts the queue, with symmetric clients in their places, and numbers the operations and trials that it leads to.
func (w *Walk) arrange() {
	l := &w.live
	for i := range l.order {
		if w.alike.moved {
			l.order[i].line = w.placedLine(&w.world.Queue[l.order[i].index])
		}
		for k := i; k > 0 && w.before(l.order[k], l.order[k-1]); k-- {
			l.order[k], l.order[k-1] = l.order[k-1], l.order[k]
		}
	}
	for _, queue := range w.world.Waiters { // first, so that their numbers are in the order of the queue
		l.ops = append(l.ops, queue...)
	}
	for _, id := range l.ops {
		w.keepTrial(w.world.Ops[id].Trial)
	}
	for _, q := range l.order {
		if it := &w.world.Queue[q.index]; ofOp(it) {
			w.keepOp(it.Of)
		} else if ofTrial(it) {
			w.keepTrial(it.Of)
		}
	}
}

func (w *Walk) placedLine(it *engine.Item) int32 {
	step := w.stepOf(it)
	if s := &w.p.Steps[step]; s.Line != it.Line {
		return w.alike.line(w.p, s.Client, it.Line)
	}
	return w.p.Steps[w.alike.step(w.p, step)].Line
}

func (w *Walk) before(a, b queued) bool {
	x, y := &w.world.Queue[a.index], &w.world.Queue[b.index]
	if x.Tick == y.Tick && a.line != b.line {
		return a.line < b.line
	}
	return x.Before(y)
}

func (w *Walk) keepOp(id int32) {
	if slices.Contains(w.live.ops, id) {
		return
	}
	w.live.ops = append(w.live.ops, id)
	if o := &w.world.Ops[id]; o.Verb == engine.Acquire {
		w.keepTrial(o.Trial)
	}
}

func (w *Walk) keepTrial(id int32) {
	if slices.Contains(w.live.trials, id) {
		return
	}
	w.live.trials = append(w.live.trials, id)
	if t := &w.world.Trials[id]; w.p.Steps[t.Step].Wait && w.open(id) {
		w.keepOp(t.Op)
	}
}
