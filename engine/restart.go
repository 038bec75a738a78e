package engine

import "slices"

// crashClient ends all that a client does: its pause, its belief, its asking.
func (w *World) crashClient(client, line int32) {
	c := &w.Clients[client]
	if n := len(w.rec.Pauses); c.PausedUntil > w.Now.Tick {
		for p := n - 1; p >= 0; p-- {
			if pause := &w.rec.Pauses[p]; pause.Client == client {
				pause.End = w.Now.Tick
				break
			}
		}
	}
	for lock := range int32(w.p.LockCount()) {
		w.disbelieve(client, lock, ByCrash)
		w.Standing(client, lock).Watchdog = 0
	}
	if w.p.Settings.CrashCloses {
		w.closeConnections(client)
	}
	w.forgetLinks(client)
	c.Crashed = true
	for t := c.First; t < int32(len(w.rec.Trials)); t++ {
		if tr := &w.rec.Trials[t]; tr.Client == client && tr.End == TrialOpen {
			tr.End, tr.Ended = TrialCrash, w.Now
		}
	}
	c.Down = w.fault(Fault{Kind: FaultClientCrash, Client: client, Server: None, End: Never(), Line: line})
}

// restartClient starts a client anew, with an empty memory; one that is not down crashes first. What belongs to the life before
// is gone: answers, polls, blocks, and what a pause had put off. The lines of the schedule go on, and so does its clock.
func (w *World) restartClient(client, line int32) int32 {
	c := &w.Clients[client]
	if !c.Crashed {
		w.crashClient(client, line)
	}
	w.rec.Faults[c.Down].End = w.Now
	for lock := range int32(w.p.LockCount()) {
		w.forget(client, lock)
	}
	*c = Client{Clock: c.Clock, Life: c.Life + 1, Down: c.Down, First: int32(len(w.rec.Trials))}
	for lock := range int32(w.p.LockCount()) {
		s := w.Standing(client, lock)
		*s = Standing{Owner: client, ValidUntil: NoLease, Belief: None, Wishes: s.Wishes, Dogs: s.Dogs}
	}
	for r, value := range w.initials {
		*w.CopyOf(client, int32(r)) = Copy{Value: value}
	}
	return c.Down
}

// Restarts tells whether an item is a client's restart.
func (w *World) Restarts(it *Item) bool {
	return (it.Kind == ItemStep || it.Kind == ItemEvery) && w.p.Steps[it.Of].Verb == ClientRestart
}

// someRestart tells whether the schedule has a client's restart.
func (w *World) someRestart() bool {
	if w.restarts == 0 {
		w.restarts = -1
		if slices.ContainsFunc(w.p.Steps, func(s Step) bool { return s.Verb == ClientRestart }) {
			w.restarts = 1
		}
	}
	return w.restarts > 0
}

// forgotten tells whether nobody waits for an operation's answer any more: its client is down, has restarted since or gave up.
func (w *World) forgotten(o *Op) bool {
	c := &w.Clients[o.Client]
	return c.Crashed || c.Life != o.Life || o.GaveUp
}

// ofOldLife tells whether an item belongs to its client's life before a restart.
func (w *World) ofOldLife(it *Item) bool {
	life := w.Clients[it.Client].Life
	switch it.Kind {
	case ItemStep:
		return it.Arg != None && it.Arg != life
	case ItemEvery:
		return w.p.Steps[it.Of].Repeat == AfterOutcome && it.Arg != life
	case ItemPoll, ItemLook, ItemLeave:
		return w.Trials[it.Of].Life != life
	case ItemReply, ItemSilent, ItemGiveUp:
		return w.Ops[it.Of].Life != life
	}
	return false
}
