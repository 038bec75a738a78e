package engine

// Retrying is an acquire with its retries.
type Retrying struct {
	Step   int32
	Until  Tick  // the last tick at which it may ask again
	Record int32 // in the record: Trials
	Life   int32 // its client's
	Op     int32 // the last attempt of an acquire that waits
	Had    int32 // of the locks that it takes one after the other, so many are had
	// Kept says of these locks, from the lowest bits on, which its client held and believed to hold before (1), and where a watchdog
	// renewed the leases then (2).
	Kept uint32

	Session int32 // that it asks in
}

// The two bits of Retrying.Kept for a lock.
const (
	heldBefore    = 1
	renewedBefore = 2
	keptBits      = 2
)

// lockOf gives the lock that an acquire asks for when it has so many of its locks.
func (w *World) lockOf(s *Step, had int32) int32 {
	if had == 0 {
		return s.Lock
	}
	return w.p.LockIDs[s.Also.Lo+had-1]
}

// acquire begins a trial: the first attempt of an acquire.
func (w *World) acquire(i int32) {
	s := &w.p.Steps[i]
	until := s.RetryUntil
	if s.RetryPlus {
		until = until.Plus(w.Now.Tick)
	}
	w.rec.Trials = append(w.rec.Trials, Trial{
		Client: s.Client, Step: i, Line: s.Line, First: w.Now.Tick, Ended: Never(), Retry: s.Retry > 0 || s.Wait,
	})
	tr := Retrying{Step: i, Until: until, Record: int32(len(w.rec.Trials) - 1), Life: w.Clients[s.Client].Life}
	owner := s.Owner
	if s.InSession {
		if tr.Session = w.sessionOf(s); tr.Session > 0 {
			owner = w.p.Sessions[tr.Session-1]
		}
	}
	w.Trials = append(w.Trials, tr)
	for k := range int32(s.Also.Len()) + 1 {
		c := w.Standing(s.Client, w.lockOf(s, k))
		c.Owner, c.Leased, c.Session = owner, !s.InSession, max(tr.Session, 0)
		if s.Afresh {
			w.forget(s.Client, w.lockOf(s, k))
		}
	}
	t := int32(len(w.Trials) - 1)
	if s.Wait && tr.Session > 0 {
		link := w.link(s.Client, tr.Session)
		link.Waits = append(link.Waits, t)
	}
	w.poll(t)
	if s.Wait {
		w.standBy(t)
	}
}

// poll begins one round of a trial: an attempt, or one for each of its locks.
func (w *World) poll(t int32) {
	tr := &w.Trials[t]
	rt := &w.rec.Trials[tr.Record]
	// A pause can carry a poll past the end of the retrying.
	if ended := w.retryEnd(tr, w.Now.Tick); ended != TrialOpen && rt.Polls > 0 {
		w.asksNoMore(t, ended)
		return
	}
	rt.Polls++
	rt.Last = w.Now.Tick
	w.attempt(t)
}

// asksNoMore ends a trial between two of its attempts.
func (w *World) asksNoMore(t int32, ended TrialEnd) {
	tr := &w.Trials[t]
	s, rt := &w.p.Steps[tr.Step], &w.rec.Trials[tr.Record]
	rt.End, rt.Ended = ended, w.Now
	w.event(Event{Verb: Acquire, Outcome: Denied, Client: s.Client, Step: tr.Step, Line: s.Line,
		Sent: w.Now.Tick, Heard: w.Now.Tick, Index: None})
	w.outcome(tr.Step, Denied)
}

// attempt asks for the next lock of a trial.
func (w *World) attempt(t int32) {
	tr := &w.Trials[t]
	s := &w.p.Steps[tr.Step]
	lock := w.lockOf(s, tr.Had)
	w.rec.Attempts = append(w.rec.Attempts, Attempt{
		Client: s.Client, Lock: lock, Step: tr.Step, Trial: tr.Record, Line: s.Line, Sent: w.Now, Decided: Never(), Cast: Never(),
		Need: int32(max(s.Quorum, 0)), Session: tr.Session,
	})
	tr.Op = int32(len(w.Ops))
	w.Standing(s.Client, lock).Shared = s.Shared
	w.want(s.Client, lock)
	w.ask(Op{Verb: Acquire, Wait: s.Wait, Lock: lock, Step: tr.Step, Trial: t, Attempt: int32(len(w.rec.Attempts) - 1), TTL: s.TTL, on: s.Servers,
		Need: int32(max(s.Quorum, 0)), Session: tr.Session})
}

// retryEnd says what keeps a trial from asking again at a tick; TrialOpen if nothing does.
func (w *World) retryEnd(tr *Retrying, at Tick) TrialEnd {
	switch tries := w.p.Steps[tr.Step].Tries; {
	case at > tr.Until, tries > 0 && Tick(w.rec.Trials[tr.Record].Polls) >= tries:
		return TrialUntil
	case at > w.Horizon:
		return TrialHorizon
	}
	return TrialOpen
}

// stopWaiting lets a client give up an attempt that is not decided. What is under way goes on: votes that it wins from here on have
// nobody who hears of them or gives them back.
func (w *World) stopWaiting(id int32) {
	o := &w.Ops[id]
	if o.Decided {
		return
	}
	o.Decided = true
	if o.Verb == Renew { // a timeout says nothing about the lease
		o.GaveUp = true
		w.answered(o, false, false)
		return
	}
	w.rec.Attempts[o.Attempt].GaveUp = true
	w.denied(o)
	w.Ops[id].GaveUp = true
}

// denied ends an attempt, and goes on with the trial or ends it.
func (w *World) denied(o *Op) {
	a := &w.rec.Attempts[o.Attempt]
	a.Decided, o.Outcome = w.Now, Denied
	a.Abandoned = w.abandoned(o)
	w.refusedAgain(o)
	tr := &w.Trials[o.Trial]
	rt := &w.rec.Trials[tr.Record]
	s := &w.p.Steps[o.Step]
	if !s.Wait || w.waitEnd(tr) != TrialHorizon { // whoever sleeps at the horizon would sleep on
		w.handBack(o)
	}
	next, over := w.Now.Tick+s.Retry, w.gone(o) || a.Abandoned
	switch {
	case s.Wait:
		rt.End = w.waitEnd(tr)
		if over || a.Victim || rt.End == TrialOpen && s.Look == 0 {
			rt.End = TrialDenied
		}
	case s.Retry == 0, over: // no later poll could be granted without its session
		rt.End = TrialDenied
	default:
		rt.End = w.retryEnd(tr, next)
	}
	if over {
		w.sessionLost(o)
	}
	if rt.End == TrialOpen {
		o.Outcome = Waiting
		if !s.Wait {
			w.Push(Item{Tick: next, Line: s.Line, Server: None, Client: o.Client, Kind: ItemPoll, Of: o.Trial})
		}
	}
	a.Outcome = o.Outcome
	w.settled(o)
	step, outcome := o.Step, o.Outcome
	if over && o.Session != stray {
		w.stopWaits(o.Client, o.Session, o.Sent)
	}
	if tr.Had > 0 {
		w.giveUp(tr)
	}
	if outcome == Denied {
		rt.Ended = w.Now
		w.outcome(step, Denied)
	}
}

// giveUp gives back the locks that a round has won, since it does not get all of them. A lock that its client held before stays. Like
// every hand-back it takes no time, and a server that is down or cut off does not hear of it.
func (w *World) giveUp(tr *Retrying) {
	s := &w.p.Steps[tr.Step]
	for k := tr.Had - 1; k >= 0; k-- {
		lock, kept := w.lockOf(s, k), tr.Kept>>(keptBits*k)
		if set := w.p.SettingsOf(lock); (kept&heldBefore == 0 || set.Counted) && set.Handback != HandbackOff {
			w.release(tr.Step, lock, true)
		}
		if kept&(heldBefore|renewedBefore) == heldBefore && s.Watchdog > 0 {
			w.Standing(s.Client, lock).Watchdog = 0 // it was this acquire's
		}
	}
	tr.Had, tr.Kept = 0, 0
}

// granted ends an attempt well: its client takes the highest token heard and believes from here on.
func (w *World) granted(o *Op) {
	a := &w.rec.Attempts[o.Attempt]
	s := &w.p.Steps[o.Step]
	c := w.Standing(o.Client, o.Lock)
	o.Outcome = Granted
	a.Decided, a.Outcome, a.Token = w.Now, Granted, o.Token
	tr := &w.Trials[o.Trial]
	more := int(tr.Had) < s.Also.Len()
	if more && (o.Again || a.Upgrade) && c.Belief != None {
		tr.Kept |= heldBefore << (keptBits * tr.Had)
		if c.Watchdog != 0 {
			tr.Kept |= renewedBefore << (keptBits * tr.Had)
		}
	}
	if !more {
		rt := &w.rec.Trials[tr.Record]
		rt.End, rt.Ended = TrialGranted, w.Now
	}
	w.rec.Grants = append(w.rec.Grants, Grant{
		Client: o.Client, Attempt: o.Attempt, Token: o.Token, Cast: a.Cast, Heard: w.Now, Again: a.Again, Line: o.Line,
	})
	o.Grant = int32(len(w.rec.Grants) - 1)
	c.Token, c.Shared, c.TTL = o.Token, o.Shared, o.TTL
	w.fenceGrant(o.Lock, o.Token)
	c.ValidUntil = w.validUntil(o)
	w.trackGrant(o, c, a)
	if !a.Again {
		w.exchange(o.Client, o.Lock)
	}
	w.believe(o.Client, o.Lock, o.Line, Acquire)
	if s.Watchdog > 0 {
		c.Dogs++
		c.Watchdog, c.LossTold = c.Dogs, false
		w.pushRenewal(o.Step, o.Lock, o.Client, c.Watchdog, w.Now.Tick+s.Watchdog)
	}
	w.settled(o)
	if more {
		tr.Had++
		w.attempt(o.Trial)
		return
	}
	w.outcome(o.Step, Granted)
}

// trackGrant updates a client's re-entry count and its deadline.
func (w *World) trackGrant(o *Op, c *Standing, a *Attempt) {
	if w.p.SettingsOf(o.Lock).Counted {
		w.countGrant(c, a)
	}
	if c.granted == 0 || !a.Again || w.p.Steps[o.Step].Watchdog > 0 {
		c.granted = o.Step + 1
	}
	if o.Session > 0 {
		w.disarm(o.Client, o.Lock) // the session has the deadline
	} else {
		w.resetDeadline(o, c.granted-1, o.TTL)
	}
}

// validUntil is what the client's clock shows when a grant is over, as far as the client can know: its ttl after the send, or when its
// session is.
func (w *World) validUntil(o *Op) Tick {
	if o.Session > 0 {
		return w.link(o.Client, o.Session).ValidUntil
	}
	return o.SentClock.Plus(w.p.SettingsOf(o.Lock).trusted(o.TTL))
}

// tooOld is Redlock's validity rule: the ttl, less the margin, has passed since the send on the client's clock.
func (w *World) tooOld(o *Op) bool {
	set := w.p.SettingsOf(o.Lock)
	if !set.Validity && set.DriftPercent == 0 {
		return false
	}
	end := w.validUntil(o)
	if o.Session > 0 && end <= o.SentClock && !o.Sent.Before(w.link(o.Client, o.Session).ended) {
		// The grant shows that the session lives, but the client has no current deadline for it: another client opened it or keeps
		// it alive, or the answer to the connect is missing.
		end = o.SentClock.Plus(w.sessionTTL(o.Session))
	}
	return end != Forever && w.Clients[o.Client].Clock.At(w.Now.Tick) >= end-set.Margin
}
