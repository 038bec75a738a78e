package walk

import "dlock/engine"

// A snapshot is a state between two pieces of work, written so that equal bytes mean equal futures: ticks count from the
// present, only what can still matter is there, and what can be renumbered is. It is the search's key and its fork: a
// walk goes on from it by Restore. Ticks of the past (when a lease began, when a message was sent) appear only where a
// rule still looks at them.

// liveSet is the scratch of one snapshot: what is still referred to, in the order in which it was met.
type liveSet struct {
	order   []int32 // queue places in the law's order
	ops     []int32
	trials  []int32
	active  []bool // by client: something of its is still to come
	opRank  []int32
	trialNo []int32
	proms   []int32
	values  []int32 // the values that can still be read or written, by slot
	rank    ranks
}

// Snapshot appends the state at a tick, at which the next piece of work is due, to dst. With the horizon's distance, states
// are told apart by how long retries may go on.
func (w *Walk) Snapshot(dst []byte, now engine.Tick, horizon bool) []byte {
	w.prepare(now)
	w.alike.moved = false
	return w.save(dst, horizon)
}

// Canonical is Snapshot with clients that are alike in places that the state gives them: Moved tells in which, and by it
// Rebase finds whose texts are meant. Without such clients it is Snapshot.
func (w *Walk) Canonical(dst []byte, now engine.Tick, horizon bool) []byte {
	w.prepare(now)
	if w.placeAlike(w.mask()); w.alike.moved {
		w.arrange(&w.live)
	}
	return w.save(dst, horizon)
}

// prepare finds what a snapshot has to tell.
func (w *Walk) prepare(now engine.Tick) {
	if now > w.world.Now.Tick {
		w.world.Now.Tick = now
	}
	w.alike.moved = false
	w.addPasts()
	w.expectReleases()
	for i := range w.rec.Trials {
		if t := &w.rec.Trials[i]; t.End == engine.TrialHorizon {
			w.waits[t.Client] = true
		}
	}
	l := &w.live
	w.collect(l)
	w.arrange(l)
	w.saveRanks(l)
}

// mask gives the decided holes that somebody still looks at, as bits: those of the steps that are to come.
func (w *Walk) mask() uint64 {
	l := &w.live
	mask := uint64(0)
	for _, q := range l.order {
		it := &w.world.Queue[q]
		if it.Kind == engine.ItemStep || it.Kind == engine.ItemEvery || it.Kind == engine.ItemRenew {
			mask |= w.masks[it.Of]
		}
	}
	for _, o := range l.ops {
		mask |= w.masks[w.world.Ops[o].Step]
	}
	for _, t := range l.trials {
		mask |= w.masks[w.world.Trials[t].Step]
	}
	if w.uses.deadlines {
		mask |= w.timerMask()
	}
	return mask
}

// save writes the state.
func (w *Walk) save(dst []byte, horizon bool) []byte {
	l, a := &w.live, &w.alike
	out := writer{dst, w.world.Now.Tick}
	if w.uses.time {
		out.num(int64(w.world.Now.Tick))
	}
	if horizon {
		out.tick(w.world.Horizon)
	}
	mask := w.mask()
	for n := range int32(len(w.holes)) {
		h := a.inHole(n)
		switch hole := &w.holes[h]; {
		case hole.decided && mask&(1<<h) == 0:
			out.byte(0)
		case hole.decided:
			out.num(int64(2*hole.first + 2))
		default:
			out.num(int64(2*hole.first + 1))
		}
	}
	out.flag(w.beliefsAside)
	for lock, t := range w.Granted {
		out.num(l.rank.token(int32(lock), t))
	}
	for r, t := range w.Accepted {
		out.num(l.rank.token(w.p.GuardOf(int32(r)), t))
	}
	for n := range int32(len(w.world.Clients)) {
		w.saveClient(&out, a.inClient(n))
	}
	for sv := range w.world.Servers {
		w.saveServer(&out, int32(sv))
	}
	if w.uses.observed {
		w.saveSights(&out, horizon)
	}
	if w.uses.deadlines {
		w.saveTimers(&out)
	}
	w.savePromises(&out)
	w.saveCuts(&out)
	for i := range w.world.Resources {
		r, guard := &w.world.Resources[i], w.p.GuardOf(int32(i))
		out.num(l.slot(r.Value))
		out.num(l.rank.version(int32(i), r.Version))
		out.num(l.rank.token(guard, r.Highest))
		out.num(l.rank.token(guard, r.Accepted) + 1)
	}
	w.saveEffects(&out)
	for lock, n := range w.world.Ordered {
		out.num(l.rank.token(int32(lock), n))
	}
	out.num(int64(len(l.trials)))
	for _, t := range l.trials {
		tr := &w.world.Trials[t]
		out.num(int64(a.step(w.p, tr.Step)))
		out.tick(tr.Until)
		out.flag(w.rec.Trials[tr.Record].Polls > 0)
		if w.p.Steps[tr.Step].Tries > 0 {
			out.num(int64(w.rec.Trials[tr.Record].Polls))
		}
		if w.p.Steps[tr.Step].Also.Len() > 0 {
			out.num(int64(tr.Had))
			out.num(int64(tr.Kept))
		}
	}
	out.num(int64(len(l.ops)))
	for _, o := range l.ops {
		w.saveOp(&out, &w.world.Ops[o])
	}
	if w.uses.restarts {
		w.saveLives(&out)
	}
	w.saveOrphans(&out)
	out.num(int64(len(l.order)))
	for _, q := range l.order {
		w.saveItem(&out, &w.world.Queue[q])
		if w.uses.observed {
			w.saveCarried(&out, &w.world.Queue[q])
		}
	}
	return out.b
}

// saveCuts writes who is cut off from what: never clients that are like others. A cut is one for all parts of a server.
func (w *Walk) saveCuts(out *writer) {
	parts, servers := len(w.world.Servers), w.p.Settings.Servers
	if !w.uses.cuts {
		out.b = append(out.b, make([]byte, len(w.world.Clients)*(servers+1))...)
		return
	}
	for cuts := w.world.Cuts; len(cuts) > 0; cuts = cuts[parts+1:] {
		for _, c := range cuts[:servers] {
			out.flag(c != 0)
		}
		out.flag(cuts[parts] != 0)
	}
}

// collect finds the queue in order.
func (w *Walk) collect(l *liveSet) {
	l.order = l.order[:0]
	for i := range w.world.Queue {
		it := &w.world.Queue[i]
		if w.dropped(it) || it.Kind == engine.ItemDeadline {
			continue
		}
		l.order = append(l.order, int32(i))
	}
}

// arrange puts the queue into the order of the law, with clients in their places, and numbers what its items name.
func (w *Walk) arrange(l *liveSet) {
	for i := 1; i < len(l.order); i++ {
		for k := i; k > 0 && w.placedBefore(&w.world.Queue[l.order[k]], &w.world.Queue[l.order[k-1]]); k-- {
			l.order[k], l.order[k-1] = l.order[k-1], l.order[k]
		}
	}
	l.ops, l.trials = l.ops[:0], l.trials[:0]
	l.active = resize(l.active, len(w.world.Clients))
	clear(l.active)
	if w.uses.deadlines {
		w.keepTimed(l)
	}
	l.opRank = resize(l.opRank, len(w.world.Ops))
	l.trialNo = resize(l.trialNo, len(w.world.Trials))
	for i := range l.opRank {
		l.opRank[i] = engine.None
	}
	for i := range l.trialNo {
		l.trialNo[i] = engine.None
	}
	for _, q := range l.order {
		it := &w.world.Queue[q]
		switch it.Kind {
		case engine.ItemLand, engine.ItemReply, engine.ItemSilent, engine.ItemGiveUp:
			if l.opRank[it.Of] == engine.None {
				l.opRank[it.Of] = int32(len(l.ops))
				l.ops = append(l.ops, it.Of)
			}
			l.active[w.world.Ops[it.Of].Client] = true
			if o := &w.world.Ops[it.Of]; o.Verb == engine.Acquire {
				l.keepTrial(o.Trial)
			}
		case engine.ItemPoll:
			l.keepTrial(it.Of)
			l.active[it.Client] = true
		default:
			if c := w.p.Steps[it.Of].Client; c != engine.None {
				l.active[c] = true
			}
		}
	}
}

func (l *liveSet) keepTrial(t int32) {
	if l.trialNo[t] == engine.None {
		l.trialNo[t] = int32(len(l.trials))
		l.trials = append(l.trials, t)
	}
}

// placedBefore is the order of items with clients in their places.
func (w *Walk) placedBefore(x, y *engine.Item) bool {
	if !w.alike.moved || x.Tick != y.Tick {
		return x.Before(y)
	}
	placed := *x
	placed.Line = w.alike.line(w.p, w.whose(x), x.Line)
	other := *y
	other.Line = w.alike.line(w.p, w.whose(y), y.Line)
	return placed.Before(&other)
}

// whose gives the client whose line an item stands at; None if it is nobody's.
func (w *Walk) whose(it *engine.Item) int32 {
	if it.Kind == engine.ItemLand {
		return w.world.Ops[it.Of].Client
	}
	return it.Client
}
