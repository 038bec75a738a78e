package walk

import "dlock/engine"

// hole is a number that the adversary decides late: the values before first are ruled out; once decided, first is it.
type hole struct {
	first   int32
	decided bool
}

// Late says by how much the steps that wait for a hole come later than by its first value, and whether that is still open.
func (w *Walk) Late(h int32) (by engine.Tick, open bool) {
	return engine.Tick(w.holes[h].first) * w.p.Holes[h].By, !w.holes[h].decided
}

// takeHole decides a hole, or rules its first open value out and moves what waits for it to the next one.
func (w *Walk) takeHole(h int32, branch int) {
	hole := &w.holes[h]
	if branch == 0 {
		hole.decided = true
		for i := range w.world.Queue {
			if w.world.Queue[i].Hole == h+1 {
				w.world.Queue[i].Hole = 0
			}
		}
		return
	}
	hole.first++
	by := w.p.Holes[h].By
	for i := range w.world.Queue {
		if w.world.Queue[i].Hole == h+1 {
			w.world.Queue[i].Tick += by
		}
	}
	w.heapify()
}

func (w *Walk) heapify() {
	q := w.world.Queue
	for n := 1; n < len(q); n++ {
		for i := n; i > 0 && q[i].Before(&q[(i-1)/2]); i = (i - 1) / 2 {
			q[i], q[(i-1)/2] = q[(i-1)/2], q[i]
		}
	}
}
