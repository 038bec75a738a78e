package engine

import "slices"

// noteLoss records that a client stops counting on a lock, or for None a session, without having asked.
func (w *World) noteLoss(client, lock, step int32, why Ending) {
	w.rec.Last = w.Now.Tick
	w.event(Event{Verb: Notice, Outcome: Lost, Client: client, Step: step, Line: w.p.Steps[step].Line, Sent: w.Now.Tick, Heard: w.Now.Tick,
		Index: None, Background: true, Cause: why, lock: int8(lock)})
}

// abandonLock ends a client's belief and its renewals. The servers are not told.
func (w *World) abandonLock(client, lock, step int32, why Ending) {
	w.disbelieve(client, lock, why)
	c := w.Standing(client, lock)
	c.Watchdog, c.LossTold = 0, true
	w.noteLoss(client, lock, step, why)
	w.outcome(step, Lost)
}

// abandonSession ends a session at its client, with its locks and waits. The servers are not told.
func (w *World) abandonSession(client, session, step int32, why Ending) {
	link := w.link(client, session)
	link.ValidUntil, link.Beat, link.ended, link.LossTold, link.abandoned = NoLease, 0, w.Now, true, true
	w.loseLocks(client, session, w.Now, why)
	w.noteLoss(client, None, step, why)
	w.stopWaits(client, session, w.Now)
	w.outcome(step, Lost)
}

// loseLocks ends the beliefs that began in a session before a moment, and runs the "when lost" block of each acquire once.
func (w *World) loseLocks(client, session int32, before Moment, why Ending) {
	told := make([]int32, 0, 4)
	for lock := range int32(w.p.LockCount()) {
		c := w.Standing(client, lock)
		if c.Session != session || c.Belief == None || !w.rec.Beliefs[c.Belief].Start.Before(before) {
			continue
		}
		step := c.grantStep(None)
		w.disbelieve(client, lock, why)
		if step != None && w.p.Steps[step].InSession && !slices.Contains(told, step) {
			told = append(told, step)
			w.outcome(step, Lost)
		}
	}
}

// abandoned reports whether an operation is an acquire in a session that its client has given up.
func (w *World) abandoned(o *Op) bool {
	return o.Session > 0 && o.Verb == Acquire && w.link(o.Client, o.Session).abandoned
}

// ignoresRefusal handles a refused renewal or keepalive, and reports whether the holder goes on believing.
func (w *World) ignoresRefusal(o *Op) bool {
	mode := w.p.Settings.LossNotice
	if !o.Background || mode != LossByDeadline && mode != LossSilent {
		return false
	}
	w.rec.Asks[o.Index].Ignored = true
	switch {
	case mode != LossSilent:
	case o.Session > 0:
		w.link(o.Client, o.Session).Beat = 0
	default:
		w.Standing(o.Client, o.Lock).Watchdog = 0
	}
	return true
}

// retrySooner brings the next background renewal forward after one that got no answer.
func (w *World) retrySooner(o *Op) {
	after := w.p.Settings.RenewRetry
	if after == 0 || after >= w.p.Steps[o.Step].Watchdog || !w.renewing(o.Client, o.Lock, o.Session) {
		return
	}
	if o.Session > 0 {
		link := w.link(o.Client, o.Session)
		link.Beats++
		link.Beat = link.Beats
		w.pushKeepalive(o.Step, o.Client, link.Beat, w.Now.Tick+after)
		return
	}
	c := w.Standing(o.Client, o.Lock)
	c.Dogs++
	c.Watchdog = c.Dogs
	w.pushRenewal(o.Step, o.Lock, o.Client, c.Watchdog, w.Now.Tick+after)
}

// fireWatches tells every holder that can hear it that its lock is gone, and queues the next look.
func (w *World) fireWatches() {
	next := Forever
	for i := range w.Standings {
		c := &w.Standings[i]
		if c.granted == 0 {
			continue
		}
		client, lock := int32(i%len(w.Clients)), int32(i/len(w.Clients))
		if w.Now.Tick > w.Horizon && w.renewing(client, lock, c.Session) {
			continue // the horizon stopped the renewals, not a failure
		}
		switch lost, expiry := w.seesLoss(client, lock); {
		case w.absent(client):
			next = min(next, w.Clients[client].PausedUntil)
		case lost:
			w.abandonLock(client, lock, c.grantStep(None), ByWatch)
		default:
			next = min(next, expiry)
		}
	}
	if next <= MaxTick && (w.nextWatch <= w.Now.Tick || next < w.nextWatch) {
		w.nextWatch = next
		w.Push(Item{Tick: next, Server: None, Client: None, Kind: ItemWatch})
	}
}

// seesLoss reports whether so many reachable servers lack a client's lease that no quorum has it, and when the next lease expires.
func (w *World) seesLoss(client, lock int32) (lost bool, expiry Tick) {
	c := w.Standing(client, lock)
	may, expiry := 0, Forever
	for sv, end := w.parts(lock); sv < end; sv++ {
		has := w.Servers[sv].Crash != None || w.isCut(client, sv)
		for part := sv; part != None && !has; part = w.next(part) {
			w.Settle(part)
			if s := &w.Servers[part]; s.Live && (s.Owner == c.Owner || w.rec.Leases[s.Lease].Client == client) {
				has, expiry = true, min(expiry, s.Due)
			}
		}
		if has {
			may++
		}
	}
	return may < w.p.Settings.Quorum, expiry
}
