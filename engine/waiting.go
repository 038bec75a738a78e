package engine

import (
	"cmp"
	"slices"
)

// Place is a place in a lock's queue. It is taken when a quorum of servers has the request, and the one ordered log, or the only
// server, keeps it.
type Place struct {
	Client  int32
	Lock    int32
	Attempt int32
	Line    int32
	Joined  Moment
	Turn    Moment // since when the lock is free for a waiter that cannot take it, since it is dead or cut off; else Never()
	Idle    Tick   // for how many ticks the lock was free for it in turns that were interrupted
	End     Moment // Never() if it is still there when the run ends
	Ended   PlaceEnd
}

// PlaceEnd says why a place in a queue ended.
type PlaceEnd uint8

// The ends of a place.
const (
	PlaceOpen     PlaceEnd = iota
	PlacePassed            // the lock passed to the waiter
	PlaceLeft              // the waiter stopped waiting
	PlaceLost              // its turn came, and queue-grace ticks later it had still not taken it
	PlaceOver              // the session that it belonged to is over
	PlaceDeadlock          // the deadlock check failed the request
)

// String gives the word used in JSON.
func (e PlaceEnd) String() string {
	return [...]string{"", "passed", "left", "lost", "session", "deadlock"}[e]
}

// InFront gives the place of a waiter that stood before an attempt and did not take its turn when the attempt was decided, nil if there was
// none.
func (r *Record) InFront(attempt int32) *Place {
	a := &r.Attempts[attempt]
	for i := range r.Places {
		o := &r.Places[i]
		if o.Attempt == attempt {
			return nil // those that follow came later
		}
		if o.Lock == a.Lock && o.Turn.Before(a.Decided) && a.Decided.Before(o.End) {
			return o
		}
	}
	return nil
}

// someoneWaits tells whether somebody stands in a lock's queue, alive or not.
func (w *World) someoneWaits(lock int32) bool { return len(w.Waiters) > 0 && len(w.Waiters[lock]) > 0 }

// stand lets a server take note of a request for a place. A holder that may acquire again waits for nobody.
func (w *World) stand(id, sv int32) {
	o := &w.Ops[id]
	o.Out--
	if o.Decided && !w.forgotten(o) && !w.isCut(o.Client, sv) {
		return // its client has stopped waiting, and says so
	}
	if o.Session != 0 && !w.alive(o.Session, sv) {
		w.AddVote(o, Vote{Server: sv, Kind: VoteNo, Holder: None, Lease: None, Applied: w.Now, Heard: w.Now.Tick, Stray: true})
		if !w.isCut(o.Client, sv) {
			o.Gone++
		}
		return
	}
	if o.Landed++; o.Landed != w.quorum(o) {
		return
	}
	o.Place = int32(len(w.rec.Places))
	w.rec.Places = append(w.rec.Places, Place{Client: o.Client, Lock: o.Lock, Attempt: o.Attempt, Line: o.Line, Joined: w.Now,
		Turn: Never(), End: Never()})
	w.Waiters[o.Lock] = append(w.Waiters[o.Lock], id)
	if o.Session != 0 {
		w.Queued[o.Session-1].Places++
		w.watchSession(o.Session)
	}
	if set := &w.p.Settings; set.DeadlockCheck && w.Now.Tick+set.DeadlockAfter <= MaxTick {
		// Server 0 puts it after the expiries of its tick.
		w.Push(Item{Tick: w.Now.Tick + set.DeadlockAfter, Server: 0, Client: None, Kind: ItemDetect, Of: id})
	}
	if set := w.p.SettingsOf(o.Lock); set.Reentrant {
		if n, _ := w.hadBefore(id); n >= set.Quorum {
			w.takeTurn(id)
		}
	}
}

// leave takes a waiter out of its lock's queue, if it stands there.
func (w *World) leave(id int32, why PlaceEnd) {
	if !w.stands(id) {
		return
	}
	o := &w.Ops[id]
	place := &w.rec.Places[o.Place]
	place.End, place.Ended, w.rec.Last = w.Now, why, w.Now.Tick
	if o.Session != 0 {
		w.Queued[o.Session-1].Places--
	}
	queue := w.Waiters[o.Lock]
	at, _ := slices.BinarySearchFunc(queue, o.Place, func(id, place int32) int { return cmp.Compare(w.Ops[id].Place, place) })
	if at == 0 {
		w.Waiters[o.Lock] = queue[1:]
		return
	}
	w.Waiters[o.Lock] = slices.Delete(queue, at, at+1)
}

// stands tells whether an operation has a place in a queue now.
func (w *World) stands(id int32) bool {
	place := w.Ops[id].Place
	return place != None && w.rec.Places[place].End == Never()
}

// stirs tells whether a piece of work can free a lock, or bring somebody to its queue.
func (w *World) stirs(it *Item) bool {
	switch it.Kind {
	case ItemStep, ItemEvery:
		switch v := w.p.Steps[it.Of].Verb; v {
		case Notice, Pause, WatchdogStop:
			return false
		default:
			return !v.AtResource()
		}
	case ItemLand, ItemReply, ItemSilent:
		return !w.Ops[it.Of].Verb.AtResource()
	}
	return true
}

// pass lets a lock pass to those who wait for it, in the order in which they came, as far as it is free at this moment. If it is
// not, pass says itself when to look again.
func (w *World) pass(lock int32) {
	if w.someoneWaits(lock) && w.p.SettingsOf(lock).Upgrade {
		w.passToUpgrader(lock)
	}
	for w.someoneWaits(lock) {
		id := w.Waiters[lock][0]
		next := w.freeFor(&w.Ops[id])
		if next <= w.Now.Tick && w.takeTurn(id) {
			continue
		}
		place := &w.rec.Places[w.Ops[id].Place]
		switch free := next <= w.Now.Tick; {
		case free:
			next = w.ownExpiry(&w.Ops[id]) // what it waits for now is its client
			if place.Turn == Never() {
				place.Turn = w.Now
			}
		case place.Turn != Never(): // somebody stole the lock, or servers crashed: the turn begins anew when it is free again
			place.Idle += w.Now.Tick - place.Turn.Tick
			place.Turn = Never()
		}
		if place.Turn != Never() && w.Ops[id].Session == 0 {
			last := place.Turn.Tick + w.p.SettingsOf(lock).QueueGrace
			if last <= w.Now.Tick {
				w.nextMoment() // after what freed the lock
				w.leave(id, PlaceLost)
				continue
			}
			next = min(next, last)
		}
		w.wake(lock, next)
		return
	}
}

// ownExpiry returns the next tick at which a lease of a waiter's owner ends, or Forever. A lock that was free for the waiter only by
// re-entry can close then, for its lock-delay.
func (w *World) ownExpiry(o *Op) Tick {
	set, next := w.p.SettingsOf(o.Lock), Forever
	for sv, end := w.parts(o.Lock); sv < end; sv++ {
		for part := sv; part != None; part = w.next(part) {
			w.Settle(part)
			switch s := &w.Servers[part]; {
			case !w.owns(s, o):
			case set.Judge == JudgeCallerTTL:
				next = min(next, s.Clock.Reaches(s.LastVote.Plus(set.TTL(o.TTL)), w.Now.Tick))
			default:
				next = min(next, s.Due)
			}
		}
	}
	return next
}

// wake sees to it that a queue is looked at when a tick begins.
func (w *World) wake(lock int32, at Tick) {
	if at > MaxTick || w.Now.Tick < w.Wakes[lock] && w.Wakes[lock] <= at { // nothing happens after MaxTick
		return
	}
	w.Wakes[lock] = at
	w.Push(Item{Tick: at, Server: None, Client: None, Kind: ItemTurn, Of: lock})
}

// freeFor gives this tick if a quorum of servers is free for a waiter, or else the next one at which a server gets free by itself;
// Forever if none does.
func (w *World) freeFor(o *Op) Tick {
	free, next := int32(0), Forever
	for sv, end := w.parts(o.Lock); sv < end; sv++ {
		if at := w.freeAt(sv, o); at > w.Now.Tick {
			next = min(next, at)
		} else if free++; free == w.quorum(o) {
			return at
		}
	}
	return next
}

// freeAt gives the tick at which a server is free for a waiter, as far as it can know now.
func (w *World) freeAt(sv int32, o *Op) Tick {
	switch s := &w.Servers[sv]; {
	case s.Crash != None, o.Session != 0 && !w.alive(o.Session, sv):
		return Forever
	case s.Next == 0:
		return w.placeFreeAt(sv, o, w.p.SettingsOf(o.Lock).delay(s, o))
	}
	first, last := Forever, Tick(0)
	for part := sv; part != None; part = w.next(part) {
		w.Settle(part)
		s := &w.Servers[part]
		if s.Held && s.Owner == o.Owner && !w.over(s, o.SentClock, o.TTL, 0) && !w.upgrades(s, o) {
			return w.placeFreeAt(part, o, 0) // when it is over, another place may be free at once
		}
		if s.Place%placesPerRequest == placesPerRequest-1 {
			w.requests++
		}
		at := w.placeFreeAt(part, o, w.p.SettingsOf(o.Lock).delay(s, o))
		first, last = min(first, at), max(last, at)
	}
	if w.p.SettingsOf(o.Lock).Permits > 1 {
		return first
	}
	return last
}

// placeFreeAt gives the tick at which a place of a server is free for a waiter, some ticks after its lease is over. The queue is the judge,
// so it goes by the server's clock.
func (w *World) placeFreeAt(part int32, o *Op, delay Tick) Tick {
	w.Settle(part)
	s, set, now := &w.Servers[part], w.p.SettingsOf(o.Lock), w.Now.Tick
	switch {
	case !s.Held, set.Reentrant && w.covers(s, o), s.Shared && o.Shared && s.Owner != o.Owner, w.upgrades(s, o):
		return now
	case set.Judge == JudgeCallerTTL:
		return s.Clock.Reaches(s.LastVote.Plus(set.TTL(o.TTL)).Plus(delay), now)
	case s.Live:
		return s.Clock.Reaches(s.Stamp.Plus(delay), now)
	case delay == 0:
		return now
	}
	return s.Clock.Reaches(s.Ended+delay, now)
}

// takeTurn lets the lock pass to a waiter, if it lives and a quorum of the free servers reaches it. They vote for it now, and their
// answers are the notice that wakes it.
func (w *World) takeTurn(id int32) bool {
	o := &w.Ops[id]
	if o.Decided || w.forgotten(o) {
		return false
	}
	voters := w.voters[:0]
	for sv, end := w.parts(o.Lock); sv < end; sv++ {
		if !w.isCut(o.Client, sv) && w.freeAt(sv, o) <= w.Now.Tick {
			voters = append(voters, sv)
		}
	}
	if w.voters = voters; len(voters) < int(w.quorum(o)) {
		return false
	}
	w.nextMoment() // after what freed the lock, and after whoever had a turn before
	w.leave(id, PlacePassed)
	for _, sv := range voters {
		part := sv
		if w.Servers[sv].Next > 0 {
			part = w.place(&w.Ops[id], sv)
		}
		var a Answer
		w.vote(id, part, 0, &a)
		heard := w.Now.Tick
		if !w.Ops[id].Looks {
			_, heard = w.route(w.Ops[id].Step, sv)
		}
		if heard != Forever {
			w.Ops[id].Out++
		}
		w.answer(id, sv, &a, heard)
	}
	w.decide(id)
	return true
}

// nextMoment lets what follows in a piece of work be a moment of its own.
func (w *World) nextMoment() {
	if walker, ok := w.walker.(interface{ EndMoment() }); ok {
		walker.EndMoment()
	}
	w.seq++
	w.Now.Seq = w.seq
}

// standBy queues what a waiter does by itself: it looks how it stands, and some day it stops waiting.
func (w *World) standBy(t int32) {
	tr := &w.Trials[t]
	s := &w.p.Steps[tr.Step]
	if w.rec.Trials[tr.Record].End != TrialOpen {
		return
	}
	w.Push(Item{Tick: max(w.Now.Tick, min(tr.Until, w.Horizon)), Line: s.Line, Server: None, Client: s.Client, Kind: ItemLeave, Of: t})
	w.lookLater(t)
}

// lookLater queues a waiter's next look.
func (w *World) lookLater(t int32) {
	tr := &w.Trials[t]
	s := &w.p.Steps[tr.Step]
	if next := w.Now.Tick + s.Look; s.Look > 0 && next < min(tr.Until, w.Horizon) {
		w.Push(Item{Tick: next, Line: s.Line, Server: None, Client: s.Client, Kind: ItemLook, Of: t})
	}
}

// look lets a waiter ask how it stands. It learns that it has the lock if the notice of that was late or lost; if it has neither the
// lock nor a place, it stands at the end of the queue again, and has the lock at once if that is free. The question takes no time and is not lost, but a cut stops it.
func (w *World) look(t int32) {
	tr := &w.Trials[t]
	if w.rec.Trials[tr.Record].End != TrialOpen {
		return
	}
	w.lookLater(t)
	id := tr.Op
	if o := &w.Ops[id]; !o.Decided {
		if !w.reaches(o) || o.Place == None || w.stands(id) {
			return
		}
		w.wakeUp(id)
		if w.decide(id); w.Ops[id].Decided {
			return
		}
		w.Ops[id].Decided = true
		if w.denied(&w.Ops[id]); w.rec.Trials[tr.Record].End != TrialOpen { // a pause put the look off until the wait was over
			return
		}
	}
	w.nextMoment()
	w.rec.Trials[tr.Record].Polls++
	w.rec.Trials[tr.Record].Last = w.Now.Tick
	w.attempt(t)
}

// wakeUp lets a waiter hear the votes whose leases still live, if they are a quorum.
func (w *World) wakeUp(id int32) {
	o := &w.Ops[id]
	var alive []int32
	var room someVotes
	for _, i := range w.votesOf(o, room[:0]) {
		v := &w.rec.Votes[i]
		if v.Lease == None {
			continue
		}
		part := w.placeOf(&w.rec.Leases[v.Lease])
		w.Settle(part)
		if s := &w.Servers[part]; s.Crash == None && s.Held && s.Lease == v.Lease && w.owns(s, o) && !w.isCut(o.Client, v.Server) {
			alive = append(alive, i)
		}
	}
	if len(alive) < int(w.quorum(o)) {
		return
	}
	for _, i := range alive {
		if v := &w.rec.Votes[i]; v.Heard == Forever {
			v.Heard, v.Lost = w.Now.Tick, false
			o.Yes++
			o.Token = max(o.Token, v.Token)
		}
	}
	w.rec.Attempts[o.Attempt].HeardYes = o.Yes
}

// reaches tells whether a client can talk to a quorum of the servers.
func (w *World) reaches(o *Op) bool {
	n := int32(0)
	for sv, end := w.parts(o.Lock); sv < end; sv++ {
		if w.Servers[sv].Crash == None && !w.isCut(o.Client, sv) {
			n++
		}
	}
	return n >= w.quorum(o)
}

// waitEnd says what ends a wait at this tick; TrialOpen if nothing does.
func (w *World) waitEnd(tr *Retrying) TrialEnd {
	switch {
	case w.Now.Tick < min(tr.Until, w.Horizon):
		return TrialOpen
	case tr.Until <= w.Horizon:
		return TrialUntil
	}
	return TrialHorizon
}

// stopStanding ends a wait whose time is over. A client that cannot say so leaves a dead waiter behind.
func (w *World) stopStanding(t int32) {
	tr := &w.Trials[t]
	if w.rec.Trials[tr.Record].End != TrialOpen {
		return
	}
	o := &w.Ops[tr.Op]
	if o.Decided {
		w.asksNoMore(t, w.waitEnd(tr))
		return
	}
	if w.reaches(o) {
		w.leave(tr.Op, PlaceLeft)
	}
	o.Decided = true
	w.denied(o)
}
