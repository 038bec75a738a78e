package engine

// pause lets a client execute nothing until a tick.
func (w *World) pause(i int32) {
	s := &w.p.Steps[i]
	end := s.PauseUntil
	switch {
	case s.PauseFor >= 0:
		end = w.Now.Tick + s.PauseFor
	case s.UntilPlus:
		end += w.Now.Tick
	}
	w.rec.Pauses = append(w.rec.Pauses, PauseOp{Client: s.Client, Start: w.Now, End: max(end, w.Now.Tick), Line: s.Line})
	w.Clients[s.Client].PausedUntil = end
	w.simple(i, int32(len(w.rec.Pauses)-1))
}

// absent tells whether a client does not execute now.
func (w *World) absent(client int32) bool {
	c := &w.Clients[client]
	return c.Crashed || c.PausedUntil > w.Now.Tick
}

// heldUp deals with a client's work when the client is gone or paused, and tells whether it did.
func (w *World) heldUp(it *Item) bool {
	c := &w.Clients[it.Client]
	switch {
	case c.Crashed && w.Restarts(it):
		return false
	case c.Crashed:
		if it.Kind == ItemEvery && w.someRestart() {
			w.again(it)
		}
		return true
	case c.Life > 0 && w.ofOldLife(it):
		return true
	case c.PausedUntil <= w.Now.Tick, w.Restarts(it):
		return false
	}
	switch {
	case it.Kind == ItemStep && w.p.Steps[it.Of].Verb == Crash:
		return false
	case it.Kind == ItemEvery:
		w.again(it)
		return true
	case it.Kind == ItemRenew && !w.Watching(it): // a stopped watchdog must not affect the order of what is put off
		return true
	case w.p.Settings.Overdue == OverdueSend && c.PausedUntil <= w.Horizon: // renewals are put off like all other work
	case it.Kind == ItemRenew:
		w.rewatch(it)
		return true
	case it.Kind == ItemKeep:
		w.beat(it, false)
		return true
	}
	// What a pause holds up is taken at its end in the order in which it came due: a later piece never stands before an
	// earlier one, whatever their lines.
	if c.DeferTo != c.PausedUntil {
		c.DeferTo, c.DeferLine = c.PausedUntil, 0
	}
	c.DeferLine = max(c.DeferLine, w.LineOf(it))
	put := *it
	put.Tick, put.Line, put.Server = c.PausedUntil, c.DeferLine, None
	if it.Kind == ItemStep {
		put.Arg = c.Life
	}
	w.Push(put)
	return true
}
