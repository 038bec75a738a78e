package walk

import (
	"dlock/engine"
	"dlock/internal/sim/walkhook"
)

// ForkKind is what stands open before the next piece of work.
type ForkKind uint8

// The kinds of forks.
const (
	ForkDone  ForkKind = iota // nothing is left to do
	ForkStep                  // one piece of work, no choice
	ForkHole                  // 0: the hole's first open value is it, 1: it is a later one
	ForkOrder                 // who of several actors goes first in this tick; 0 is the one whose line comes first
)

// Fork is what stands open, with the number of its branches and what it is about.
type Fork struct {
	Kind   ForkKind
	N      int
	Hole   int32 // ForkHole: which
	First  int32 // ForkHole: the index of the hole's first open value
	Tick   engine.Tick
	Orders int32 // ForkStep: how many orders of its tick this one stands for, beyond others' choices; 0 or 1 for one
}

// Look says what stands open now. It does the work that is no choice of anybody's: what a pause holds up, what a crashed
// client would have done.
func (w *Walk) Look() Fork {
	f := w.next()
	if w.whole || f.Kind == ForkDone {
		return f
	}
	if w.observe(f.Tick); len(w.suspects) > 0 { // so that Settled sees the leases that end meanwhile
		w.world.Now.Tick = f.Tick
	}
	return f
}

func (w *Walk) next() Fork {
	if w.rec.Limit != engine.NoLimit {
		return Fork{}
	}
again:
	for {
		w.placeFloating()
		if len(w.world.Queue) == 0 {
			return Fork{}
		}
		if w.world.Queue[0].OfQueue() {
			if !w.whole {
				w.observe(w.world.Queue[0].Tick)
			}
			w.world.Do(w.world.Remove(0))
			continue
		}
		now := w.world.Queue[0].Tick
		held, due := -1, -1
		for i := range w.world.Queue {
			it := &w.world.Queue[i]
			if it.Tick != now {
				continue
			}
			gone := w.gone(it)
			if gone && !w.whole && w.dropped(it) {
				// A snapshot leaves it out, and with it or without it the walk has to say the same.
				w.world.Remove(i)
				continue again
			}
			if it.Hole != 0 {
				if due < 0 || it.Before(&w.world.Queue[due]) {
					due = i
				}
				continue
			}
			if (gone || w.heldUp(it)) && (held < 0 || it.Before(&w.world.Queue[held])) && w.firstOfActor(it) {
				held = i
			}
		}
		if due >= 0 {
			it := &w.world.Queue[due]
			h := w.holes[it.Hole-1]
			n := 2
			if h.first == w.p.Holes[it.Hole-1].N-1 {
				n = 1
			}
			return Fork{Kind: ForkHole, N: n, Hole: it.Hole - 1, First: h.first, Tick: now}
		}
		if held < 0 {
			break
		}
		w.world.Do(w.world.Remove(held))
	}
	w.gather()
	first := &w.world.Queue[w.ready[0]]
	if n := int32(len(w.ready)); n > 1 {
		switch {
		case w.whole, w.reduction == walkhook.ReduceNone:
		case w.standsAlone(first.Tick):
			return Fork{Kind: ForkStep, N: 1, Tick: first.Tick, Orders: n}
		case w.floats(first.Tick):
			return Fork{Kind: ForkStep, N: 1, Tick: first.Tick}
		}
		return Fork{Kind: ForkOrder, N: len(w.ready), Tick: first.Tick}
	}
	return Fork{Kind: ForkStep, N: 1, Tick: first.Tick}
}

// firstOfActor tells whether an item is the first of its tick: of its actor's, if ties are open, since one actor's own order
// stays; else of all.
func (w *Walk) firstOfActor(it *engine.Item) bool {
	if !w.p.Ties {
		return !w.world.Queue[0].Before(it)
	}
	actor := w.world.Actor(it)
	for i := range w.world.Queue {
		o := &w.world.Queue[i]
		if o.Tick == it.Tick && o.Before(it) && w.world.Actor(o) == actor {
			return false
		}
	}
	return true
}

// gone tells whether an item is no work any more: its client is gone, or its watchdog was replaced or stopped.
func (w *Walk) gone(it *engine.Item) bool {
	return it.Client != engine.None && (w.world.Clients[it.Client].Crashed && !w.world.Restarts(it) || it.Kind == engine.ItemRenew && !w.world.Watching(it))
}

// dropped reports whether snapshots leave an item out. The work of a crashed client stays if a restart may come first.
func (w *Walk) dropped(it *engine.Item) bool {
	return w.gone(it) && (!w.uses.restarts || it.Kind == engine.ItemRenew)
}

// heldUp tells whether an item is no work yet, since its client is paused.
func (w *Walk) heldUp(it *engine.Item) bool {
	return it.Client != engine.None && w.world.Clients[it.Client].PausedUntil > it.Tick && !w.world.Restarts(it) &&
		!(it.Kind == engine.ItemStep && w.p.Steps[it.Of].Verb == engine.Crash)
}

// gather finds, for each actor that has work at the first tick, its first piece; in the order of the law.
func (w *Walk) gather() {
	if !w.p.Ties {
		w.ready = append(w.ready[:0], 0)
		return
	}
	ready, q := w.ready[:0], w.world.Queue
	now := q[0].Tick
queue:
	for i := range q {
		it := &q[i]
		if it.Tick != now {
			continue
		}
		actor := w.world.Actor(it)
		for k, r := range ready {
			if w.world.Actor(&q[r]) == actor {
				if it.Before(&q[r]) {
					ready[k] = int32(i)
				}
				continue queue
			}
		}
		ready = append(ready, int32(i))
	}
	for i := 1; i < len(ready); i++ {
		for k := i; k > 0 && q[ready[k]].Before(&q[ready[k-1]]); k-- {
			ready[k], ready[k-1] = ready[k-1], ready[k]
		}
	}
	w.ready = ready
}

// Take goes on with a branch of what Look just said.
func (w *Walk) Take(o Fork, branch int) {
	if o.Kind == ForkHole {
		w.takeHole(o.Hole, branch)
		return
	}
	if o.Kind != ForkOrder {
		branch = 0
	}
	if o.Orders > 1 {
		w.slack = append(w.slack, o.Orders)
	}
	it, editions := w.world.Remove(int(w.ready[branch])), len(w.rec.Editions)
	w.floating.count(o.Tick, o.Kind == ForkStep && o.Orders == 0 && len(w.ready) > 1)
	if it.Tick > w.world.Horizon && !w.whole && w.disturbs(&it) {
		w.liveness.disturbed = true
	}
	w.world.Work++
	w.world.Do(it)
	if w.uses.observed && !w.whole {
		w.noteEditions(editions)
	}
	if w.world.Work > engine.MaxWork {
		w.rec.Limit = engine.LimitEvents
	}
}

// Slack gives, by factors, how many members the walk since the last call stands for beyond one: orders of a tick that come
// to the same. At the end of a schedule the open values of the holes that were never decided are among them.
func (w *Walk) Slack(factors []int32, done bool) []int32 {
	factors = append(factors, w.slack...)
	w.slack = w.slack[:0]
	if done {
		for i, h := range w.holes {
			if !h.decided {
				factors = append(factors, w.p.Holes[i].N-h.first)
			}
		}
	}
	return factors
}

// NextLine is the source line of the piece that branch 0 of a ForkStep, or the given branch of a ForkOrder, would do.
func (w *Walk) NextLine(branch int) int32 {
	return w.world.LineOf(&w.world.Queue[w.ready[branch]])
}
