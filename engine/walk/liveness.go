package walk

import (
	"cmp"
	"slices"

	"dlock/engine"
)

// liveness is what the laws starvation and deadlock need of the past. It is kept only where there is a horizon.
type liveness struct {
	events, sessions int // of the record, that were read

	granted  []uint64 // by lock: the clients that ever got it, as bits
	waiters  []waiter
	renewers []renewer // see Walk.renewer
	expired  []uint64  // by lock: the clients whose lease in a session ran out after the horizon
	// disturbed says that something other than time has changed a lease, or could have stopped a renewal, after the horizon.
	disturbed bool
	// renamed says that a waiter has asked under another owner id since the horizon. The audit judges all of its wait by the last one.
	renamed bool
}

// waiter is an acquire of a living client that the horizon ended.
type waiter struct {
	step, session int32
	blocked       int32 // the locks that have not been free for it since, as bits
	doubtful      int32 // those that were not free at the horizon itself, and so perhaps only because renewals stop there
}

func (l *liveness) reset(p *engine.Program) {
	l.events, l.sessions, l.waiters, l.disturbed, l.renamed = 0, 0, l.waiters[:0], false, false
	l.granted, l.expired = resize(l.granted, p.LockCount()), resize(l.expired, p.LockCount())
	l.renewers = resize(l.renewers, len(p.Clients)*(p.LockCount()+len(p.Sessions)))
	for lock := range l.granted {
		l.granted[lock], l.expired[lock] = 0, 0
	}
}

// observe reads the new events, and notes which waiters could have their locks by a tick before which nothing else happens.
func (w *Walk) observe(until engine.Tick) {
	if w.world.Horizon == engine.MaxTick || !w.uses.retries {
		return
	}
	l := &w.liveness
	for ; l.sessions < len(w.rec.Sessions); l.sessions++ {
		for client := range w.world.Clients {
			w.renewer(int32(client), engine.None, w.rec.Sessions[l.sessions].Session).reopened = true
		}
	}
	for ; l.events < len(w.rec.Events); l.events++ {
		w.noteEvent(&w.rec.Events[l.events])
	}
	if until < w.world.Horizon {
		return // a chance between the last poll and the horizon was missed
	}
	if until != engine.Forever {
		w.world.Now.Tick = max(w.world.Now.Tick, until)
	}
	w.noteExpired(until)
	for i := range l.waiters {
		x := &l.waiters[i]
		if x.blocked = w.blocked(x, x.blocked, until, nil); until == w.world.Horizon {
			x.doubtful = x.blocked
		}
	}
}

func (w *Walk) noteEvent(e *engine.Event) {
	l := &w.liveness
	if w.uses.renewals {
		w.noteRenewal(e)
	}
	if e.Verb == engine.Acquire && w.uses.aliases && e.At.Tick >= w.world.Horizon {
		l.renamed = l.renamed || slices.ContainsFunc(l.waiters, func(x waiter) bool {
			old, s := &w.p.Steps[x.step], &w.p.Steps[e.Step]
			return old.Client == s.Client && !old.Wait && (old.Owner != s.Owner || old.InSession || s.InSession)
		})
	}
	switch {
	case e.Outcome == engine.Granted && w.rec.Trials[w.rec.Attempts[e.Index].Trial].End == engine.TrialGranted:
		for lock := range w.p.LocksOf(&w.p.Steps[e.Step]) {
			l.granted[lock] |= 1 << e.Client
		}
	case e.Outcome == engine.Denied:
		for i := range w.world.Trials {
			t := &w.world.Trials[i]
			if entry := &w.rec.Trials[t.Record]; t.Step == e.Step && entry.End == engine.TrialHorizon && entry.Ended == e.At {
				w.addWaiter(t)
			}
		}
	case e.Verb == engine.Crash, e.Verb == engine.ClientRestart:
		l.waiters = slices.DeleteFunc(l.waiters, func(x waiter) bool { return w.p.Steps[x.step].Client == e.Client })
	}
}

// addWaiter adds a trial. Of those of one line, the last to end counts.
func (w *Walk) addWaiter(t *engine.Retrying) {
	l, locks := &w.liveness, int32(0)
	for lock := range w.p.LocksOf(&w.p.Steps[t.Step]) {
		locks |= 1 << lock
	}
	l.waiters = append(slices.DeleteFunc(l.waiters, func(x waiter) bool { return x.step == t.Step }), waiter{t.Step, t.Session, locks, locks})
}

func (w *Walk) starved() bool {
	for _, x := range w.liveness.waiters {
		s := &w.p.Steps[x.step]
		for lock := range w.p.LocksOf(s) {
			if w.liveness.granted[lock]&(1<<s.Client) == 0 {
				return true
			}
		}
	}
	return false
}

// blocked returns those of some locks for which a waiter would not find a free quorum at a tick. For kept, see admits.
func (w *Walk) blocked(x *waiter, locks int32, at engine.Tick, kept []engine.Tick) int32 {
	s := &w.p.Steps[x.step]
	asked := w.p.ServerIDs[s.Servers.Lo:s.Servers.Hi]
	for lock := range w.locks {
		if locks&(1<<lock) == 0 {
			continue
		}
		owner, session, free := s.Owner, x.session, 0
		if st := w.world.Standing(s.Client, lock); !s.Wait {
			owner, session = st.Owner, st.Session
		}
		if session > 0 {
			owner = w.p.Sessions[session-1]
		}
		first, end := w.parts(lock)
		for sv := first; sv < end; sv++ {
			if (len(asked) == 0 || slices.Contains(asked, sv-first)) && w.admits(s, owner, sv, at, kept) {
				free++
			}
		}
		if free >= w.p.SettingsOf(lock).Quorum {
			locks &^= 1 << lock
		}
	}
	return locks
}

// admits reports whether a server would not refuse an acquire. kept is nil, or has by place the next renewal of a lease that is renewed
// for ever, and else 0.
func (w *Walk) admits(s *engine.Step, owner, sv int32, at engine.Tick, kept []engine.Tick) bool {
	set, refusals := w.p.SettingsOf(w.world.Servers[sv].Lock), 0
	if w.world.Servers[sv].Crash != engine.None {
		return false
	}
	for part := sv; part != engine.None && !s.Steal; part = w.nextPlace(part) {
		w.world.Settle(part)
		l := &w.world.Servers[part]
		if !l.Held {
			continue
		}
		own, together := l.Owner == owner, l.Shared && s.Shared
		if own {
			together = set.Reentrant && (s.Shared || !l.Shared)
		}
		over, reopened := w.over(s, part, at)
		if kept != nil && kept[part] != 0 {
			over, reopened = w.over(s, part, kept[part])
			over = over && set.Judge != engine.JudgeServer && !(together && set.TTL(s.TTL) > 0)
		}
		switch {
		case over && (reopened || l.Shared && s.Shared):
		case !over && own && set.Upgrade && l.Shared && !s.Shared:
		case !over && own:
			return together
		case over || !together:
			refusals++
		}
	}
	return refusals < max(set.Permits, 1)
}

// over reports whether an acquire at a tick would count a lease as over, and its lock-delay too.
func (w *Walk) over(asker *engine.Step, part int32, at engine.Tick) (over, reopened bool) {
	s, own := &w.world.Servers[part], &w.world.Clients[asker.Client].Clock
	set, clock, end := w.p.SettingsOf(s.Lock), s.Clock.At(at), s.Stamp
	switch {
	case set.Judge == engine.JudgeCaller:
		clock = own.At(at)
	case set.Judge == engine.JudgeCallerTTL:
		end = s.LastVote.Plus(set.TTL(asker.TTL))
	case set.Judge == engine.JudgeObserved:
		clock, end = own.At(at), w.unseenExpiry[w.pair(asker.Client, part)]
		if expiry, seen := w.lastSight(asker.Client, part); seen {
			end = expiry
		}
	case !s.Live:
		return true, set.LockDelay == 0 || clock >= s.Ended+set.LockDelay
	case s.Due == engine.Forever:
		return false, false
	}
	return end != engine.Forever && clock >= end, clock >= end.Plus(set.LockDelay)
}

func (c *codec) waiters() {
	l := &c.liveness
	for lock := range l.granted {
		c.clientSet(&l.granted[lock])
		c.clientSet(&l.expired[lock])
	}
	if len(l.waiters) > 1 {
		slices.SortFunc(l.waiters, func(a, b waiter) int { return cmp.Compare(c.alike.step(c.p, a.step), c.alike.step(c.p, b.step)) })
	}
	if c.flag(&l.renamed); c.uses.renewals {
		c.flag(&l.disturbed)
	}
	for i := range list(c, &l.waiters) {
		x := &l.waiters[i]
		c.step(&x.step)
		c.session(&x.session)
		if c.int32(&x.blocked); c.uses.renewals {
			c.int32(&x.doubtful)
		}
	}
}
