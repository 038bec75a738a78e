package engine

// Repeats reports whether the step is an `every` line, at the top level or in a block.
func (s *Step) Repeats() bool { return s.Repeat == Every || s.Repeat == AfterOutcome && s.K > 0 }

// pushSeries queues all firings of an `every` in a block at once, because an item has no room for the tick of the outcome.
func (w *World) pushSeries(it Item, s *Step) {
	it.Kind = ItemEvery
	for ; it.Tick <= w.Now.Tick+s.Last && w.rec.Limit == NoLimit; it.Tick += s.K {
		if len(w.Queue) > MaxWork { // more than a run may execute
			w.rec.Limit = LimitEvents
			return
		}
		w.Push(it)
	}
}
