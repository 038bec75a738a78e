package audit

import (
	"slices"

	"dlock/engine"
)

// deadlock: a living client with retry still asks at the horizon, and nothing that still happens would free a quorum
// of the servers that it asks. Counted in runs: a run has one or none.
//
// Without expiry a schedule is safe and stuck. Coffman et al., "System Deadlocks"
// (1971), ask for a circle of waiting; here one lost holder is enough, since nobody can tell it from a slow one. Still to
// come are leases that end, servers that restart and lines of the file after the horizon. What stays in the way is a
// lease without end, a frozen clock, or a server that stays down; the client's own lease too, unless a second acquire by
// the holder is granted. A client that is cut off is starved and not deadlocked: the lock is free.
//
// A lease that is renewed in the background has no end if its client cannot release it; see renewal.
func (a *Auditor) deadlock(rec *engine.Record, into *Report) {
	if !a.blockWaiters(rec) {
		return
	}
	a.findRenewals(rec)
	holderWaits := func(r renewal) bool { return r.next > 0 && r.holder != engine.None && a.waitsForEver[r.holder] }
	for again := slices.ContainsFunc(a.renewals, holderWaits); again; again = a.unblock() {
		a.eachStuck(rec, func(t *engine.Trial, _ int32) bool {
			a.confirmed[t.Client] = true
			return true
		})
	}
	a.reportStuck(rec, into)
}

// blockWaiters assumes that every client that asks at the horizon waits for ever, and tells whether there is one. Rounds of unblock
// then shrink that set to the largest one that sustains itself.
func (a *Auditor) blockWaiters(rec *engine.Record) (some bool) {
	clients := len(rec.Program.Clients)
	for i := range rec.Trials {
		if t := &rec.Trials[i]; a.stillAsking(t) {
			if !some {
				a.waitsForEver, a.confirmed = cleared(a.waitsForEver, clients), cleared(a.confirmed, clients)
			}
			a.waitsForEver[t.Client], some = true, true
		}
	}
	return some
}

// unblock drops the clients that the last round did not confirm, and tells whether there were any.
func (a *Auditor) unblock() (changed bool) {
	for c := range a.waitsForEver {
		if a.waitsForEver[c] && !a.confirmed[c] {
			a.waitsForEver[c], changed = false, true
		}
	}
	clear(a.confirmed)
	return changed
}

// reportStuck records the first trial that is stuck as the deadlock of the run.
func (a *Auditor) reportStuck(rec *engine.Record, into *Report) {
	a.eachStuck(rec, func(t *engine.Trial, i int32) bool {
		into.found(Deadlock)
		f := breach(Deadlock, t.Ended.Tick)
		f.Line, f.Client, f.Index = t.Line, t.Client, i
		into.Findings = append(into.Findings, f)
		return false
	})
}

// eachStuck calls f for the trials that are stuck, until it is false. What their servers have at the end of time is in a.slots.
func (a *Auditor) eachStuck(rec *engine.Record, f func(t *engine.Trial, i int32) bool) {
	// Of the trials of one line the last to end sees the least of the future; if it is not stuck, none is.
	a.latest = a.latest[:0]
	for i := range rec.Trials {
		t := &rec.Trials[i]
		if !a.stillAsking(t) {
			continue
		}
		if len(a.latest) == 0 {
			a.latest = filled(a.latest, len(rec.Program.Steps), engine.None)
			a.orderSlots(rec)
		}
		if l := a.latest[t.Step]; l == engine.None || rec.Trials[l].Ended.Before(t.Ended) {
			a.latest[t.Step] = int32(i)
		}
	}
	for _, i := range a.latest {
		if i != engine.None && a.stuck(rec, i) && !f(&rec.Trials[i], i) {
			return
		}
	}
}

// slot is what an asker finds at a server, or in one of its places for leases.
type slot struct {
	lease int32 // whose state is there, over or not; None if the server is free
	over  bool  // by the server's own clock
	ended engine.Tick
	down  bool
	clock engine.Clock
	asked bool

	// With judge observed:
	edition int32       // what its record says
	changed engine.Tick // what the asker's clock showed when it began to
	sight   int32       // the asker's last, None for none
}

// after adds ticks to a reading that may be Forever.
func after(t, d engine.Tick) engine.Tick {
	if t == engine.Forever || d == engine.Forever {
		return engine.Forever
	}
	return t + d
}

// orderSlots lists, in order of time, all that changes what an asker finds at a server.
func (a *Auditor) orderSlots(rec *engine.Record) {
	for i := range rec.Leases {
		l := &rec.Leases[i]
		if !l.Start.Before(l.Gone) {
			continue
		}
		a.add(l.Start, int32(i), edgeOn)
		a.add(l.Gone, int32(i), edgeOff)
		if (l.Ended == engine.RanOut || l.End.Before(l.Gone)) && l.Start.Before(l.End) {
			a.add(l.End, int32(i), edgeOver)
		}
	}
	for i := range rec.Faults {
		switch f := &rec.Faults[i]; f.Kind {
		case engine.FaultServerCrash:
			if f.Start.Before(f.End) {
				a.add(f.Start, int32(i), edgeDown)
				a.add(f.End, int32(i), edgeUp)
			}
		case engine.FaultClock, engine.FaultClockStop:
			a.add(f.Start, int32(i), edgeClock)
			if f.Kind == engine.FaultClockStop && f.Start.Before(f.End) {
				a.add(f.End, int32(i), edgeRun)
			}
		}
	}
	for i := range rec.Editions {
		a.add(rec.Editions[i].At, int32(i), edgeEdition)
	}
	for i := range rec.Sights {
		a.add(rec.Sights[i].At, int32(i), edgeSight)
	}
	a.spare = a.inOrder(a.spare)
}

// stuck tells whether, from the horizon to the end of time, there is no moment at which a quorum of the servers
// that it asks is free for it. Between two changes a server can only become free, by its clock or the asker's, so it is
// enough to look at the last moment before each change, and at the end of time.
func (a *Auditor) stuck(rec *engine.Record, trial int32) bool {
	p, t := rec.Program, &rec.Trials[trial]
	a.places = 1 // that were ever taken
	for i := range rec.Leases {
		a.places = max(a.places, rec.Leases[i].Place+1)
	}
	a.slots = filled(a.slots, p.Settings.Servers*int(a.places), slot{lease: engine.None, sight: engine.None})
	step := &p.Steps[t.Step]
	if step.Servers.Len() == 0 {
		for i := range a.slots {
			a.slots[i].asked = true
		}
	}
	for _, s := range p.ServerIDs[step.Servers.Lo:step.Servers.Hi] {
		for i := range a.at(s) {
			a.at(s)[i].asked = true
		}
	}
	a.who = asker{client: t.Client, owner: ownerOf(rec, t.Client), ttl: p.Settings.TTL(step.TTL), quorum: step.Quorum, shared: step.Shared, steal: step.Steal}
	who := &a.who
	if step.Wait {
		who.owner = sessionOwner(rec, trial)
	}

	// A trial ends at its last poll, which can be long before the horizon. A chance in between is one that it missed.
	from := later(t.Ended, engine.Moment{Tick: p.Settings.Horizon})
	for i := range a.spare {
		e := &a.spare[i]
		if from.Before(e.at) && (i == 0 || a.spare[i-1].at != e.at) && a.free(rec, who, e.at.Tick) {
			return false
		}
		a.change(rec, who, e)
	}
	return !a.free(rec, who, engine.Forever)
}

// asker is a client that wants the lock.
type asker struct {
	client int32
	owner  int32
	ttl    engine.Tick
	quorum engine.Tick // as in the step
	shared bool
	steal  bool
	clock  engine.Clock
}

// ownerOf gives the owner id that a client asks under: that of its last acquire.
func ownerOf(rec *engine.Record, client int32) int32 {
	for i := len(rec.Trials) - 1; i >= 0; i-- {
		if t := &rec.Trials[i]; t.Client == client {
			if s := &rec.Program.Steps[t.Step]; !s.InSession {
				return s.Owner
			}
			return sessionOwner(rec, int32(i))
		}
	}
	return client
}

// at gives the places of a server.
func (a *Auditor) at(server int32) []slot { return a.slots[server*a.places:][:a.places] }

func (a *Auditor) change(rec *engine.Record, who *asker, e *edge) {
	switch e.kind {
	case edgeOn, edgeOver, edgeOff:
		l := &rec.Leases[e.index]
		s := &a.at(l.Server)[l.Place]
		switch {
		case e.kind == edgeOn:
			s.lease, s.over = e.index, !l.Start.Before(l.End)
			s.ended = s.clock.At(e.at.Tick)
		case s.lease != e.index:
		case e.kind == edgeOver:
			s.over, s.ended = true, s.clock.At(e.at.Tick)
		default:
			s.lease = engine.None
		}
		return
	case edgeEdition:
		s := &a.at(rec.Editions[e.index].Server)[0]
		s.edition, s.changed = e.index, who.clock.At(e.at.Tick)
		return
	case edgeSight:
		if s := &rec.Sights[e.index]; s.Client == who.client {
			a.at(s.Server)[0].sight = e.index
		}
		return
	}
	f := &rec.Faults[e.index]
	if f.Server == engine.None {
		if f.Client == who.client {
			who.clock.Befall(f)
		}
		return
	}
	for i := range a.at(f.Server) {
		switch s := &a.at(f.Server)[i]; e.kind {
		case edgeDown, edgeUp:
			s.down = e.kind == edgeDown
		case edgeRun:
			s.clock.Run(e.at.Tick)
		case edgeClock:
			s.clock.Befall(f)
		}
	}
}

// free tells whether a quorum of the asked servers would say yes at a true tick, by what lies there now.
func (a *Auditor) free(rec *engine.Record, who *asker, now engine.Tick) bool {
	n, answers := 0, 0
	for server := range int32(rec.Program.Settings.Servers) {
		places := a.at(server)
		if !places[0].asked || places[0].down {
			continue
		}
		if answers++; a.admits(places, rec, who, now) {
			n++
		}
	}
	switch {
	case who.quorum == engine.Answered:
		return n > answers/2
	case who.quorum > 0:
		return n >= int(who.quorum)
	}
	return n >= rec.Program.Settings.Quorum
}

// admits tells whether a server does not refuse the asker: fewer leases than there are permits are in its way, and its own does not live
// there.
func (a *Auditor) admits(places []slot, rec *engine.Record, who *asker, now engine.Tick) bool {
	refuse := 0
	for i := range places {
		s := &places[i]
		lets, lives := a.lets(s, rec, who, now)
		if lives && rec.Leases[s.lease].Owner == who.owner {
			if rec.Program.Settings.Upgrade && rec.Leases[s.lease].Shared && !who.shared {
				continue
			}
			return lets
		}
		if !lets {
			refuse++
		}
	}
	return refuse < max(rec.Program.Settings.Permits, 1)
}

// lets tells whether what lies in a place does not refuse the asker, and whether it is a lease that lives for the asker. Who is the
// judge decides whose clock is read: a clock that stands still never gets to the end of a lease.
func (a *Auditor) lets(s *slot, rec *engine.Record, who *asker, now engine.Tick) (lets, lives bool) {
	if s.lease == engine.None || who.steal {
		return true, false
	}
	l, set := &rec.Leases[s.lease], &rec.Program.Settings
	together := l.Shared && who.shared
	if l.Owner == who.owner {
		together = set.Reentrant && (who.shared || !l.Shared)
	}
	var clock, end engine.Tick
	over := s.over
	if next, ok := a.keptForEver(s.lease); ok {
		if together && who.ttl > 0 {
			return true, true // just after a renewal it lives, also by the asker's shorter ttl
		}
		now, over = min(now, next), false // it is never older than just before a renewal
	}
	switch set.Judge {
	case engine.JudgeCaller:
		clock, end = who.clock.At(now), l.Stamp
		over = clock >= end
	case engine.JudgeCallerTTL:
		clock, end = s.clock.At(now), after(l.Voted, who.ttl)
		over = clock >= end
	case engine.JudgeObserved:
		clock, end = who.clock.At(now), s.outwaited(rec)
		over = clock >= end
	default:
		clock, end = s.clock.At(now), s.ended
	}
	if end == engine.Forever {
		over = false // also at the end of time
	}
	if !over {
		return together, true
	}
	return l.Shared && who.shared || set.LockDelay == 0 || clock >= after(end, set.LockDelay), false
}

// outwaited gives the reading of the asker's clock at which, with judge observed, the server's record has been the same for its ttl. The
// law lets the asker look at every moment, so it sees each change at once.
func (s *slot) outwaited(rec *engine.Record) engine.Tick {
	if s.sight != engine.None && rec.Sights[s.sight].Edition == s.edition {
		return rec.Sights[s.sight].Over
	}
	return after(s.changed, rec.Editions[s.edition].TTL)
}
