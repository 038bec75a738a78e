package engine

import "slices"

// A session is what a server keeps for an owner id: it lives for so many ticks after its last keepalive landed there, and every
// lease that was taken in it ends with it. Steps, operations, leases and promises name one by 1 plus its place in Program.Sessions;
// 0 is none.

// stray is the session of a client that has none and asks in one.
const stray int32 = -1

// Session is a server's part in a session. The server's own clock ends it.
type Session struct {
	Live  bool
	TTL   Tick  // of its last connect
	Stamp Tick  // the reading at which it is over
	Due   Tick  // the true tick at which the server's clock gets there
	Until Tick  // the true tick to which its clients may rely on it
	Entry int32 // in the record
}

// startSessions lays out the sessions of a program, none of which is open.
func (w *World) startSessions() {
	n := len(w.p.Sessions)
	w.Sessions, w.Links = resize(w.Sessions, n*w.p.Settings.Servers), resize(w.Links, n*len(w.p.Clients))
	clear(w.Sessions)
	for i := range w.Links {
		w.Links[i] = Link{ValidUntil: NoLease}
	}
}

// SessionOf gives the session with an owner id, 0 if there is none.
func (p *Program) SessionOf(owner int32) int32 {
	i, ok := slices.BinarySearch(p.Sessions, owner)
	if !ok {
		return 0
	}
	return int32(i) + 1
}

// session gives a server's part in a session. server may be that of any lock.
func (w *World) session(session, server int32) *Session {
	n := int32(w.p.Settings.Servers)
	return &w.Sessions[(session-1)*n+server%n]
}

// sessionTTL returns the ttl that a session was last opened with; the longest, if the servers disagree.
func (w *World) sessionTTL(session int32) (ttl Tick) {
	for server := range int32(w.p.Settings.Servers) {
		ttl = max(ttl, w.session(session, server).TTL)
	}
	return ttl
}

// alive tells whether a session lives at a server now.
func (w *World) alive(session, server int32) bool {
	if session <= 0 {
		return false
	}
	w.settleSession(session, server)
	return w.session(session, server).Live
}

// eachInSession calls f for the server's parts whose living lease belongs to a session.
func (w *World) eachInSession(session, server int32, f func(part int32)) {
	n := int32(w.p.Settings.Servers)
	for part := server % n; part < int32(len(w.Servers)); part += n {
		if s := &w.Servers[part]; s.Live && s.Session == session {
			f(part)
		}
	}
}

// settleSession ends a session, with its leases, if the server's clock has passed its end.
func (w *World) settleSession(session, server int32) {
	if x := w.session(session, server); x.Live && x.Due <= w.Now.Tick {
		w.endSession(session, server, Moment{x.Due, 0}, w.Servers[server].Clock.At(x.Due), RanOut)
	}
}

// endSession ends a session at a server with all of its leases; reading is what the server's clock shows then.
func (w *World) endSession(session, server int32, at Moment, reading Tick, why Ending) {
	x := w.session(session, server)
	x.Live = false
	entry := &w.rec.Sessions[x.Entry]
	entry.End, entry.Ended = at, why
	w.eachInSession(session, server, func(part int32) {
		entry.Locks |= 1 << w.Servers[part].Lock
		set := w.p.SettingsOf(w.Servers[part].Lock)
		delayed := why != ByRestart && set.DelayAfter == DelayAfterDisconnect && set.LockDelay > 0
		if why != RanOut && !delayed {
			w.drop(part, why)
			return
		}
		w.endLease(part, at, why)
		w.Servers[part].Ended = reading
	})
}

// settleSessions ends what is over at a server, before its clock changes.
func (w *World) settleSessions(server int32) {
	for session := range int32(len(w.p.Sessions)) {
		w.settleSession(session+1, server)
	}
}

// reclockSessions looks at the sessions again after a server's clock changed.
func (w *World) reclockSessions(server int32) {
	for session := int32(1); session <= int32(len(w.p.Sessions)); session++ {
		if x := w.session(session, server); x.Live {
			w.dueAt(session, server)
			w.watchSession(session)
		}
	}
}

// dueAt sets when a session and its leases are over, by the server's clock; that may be now.
func (w *World) dueAt(session, server int32) {
	x, clock := w.session(session, server), &w.Servers[server].Clock
	x.Due = clock.Reaches(x.Stamp, w.Now.Tick)
	if x.Due <= w.Now.Tick {
		w.endSession(session, server, w.Now, clock.At(w.Now.Tick), RanOut)
		return
	}
	w.eachInSession(session, server, func(part int32) {
		w.Servers[part].Stamp, w.Servers[part].Due = x.Stamp, x.Due
		w.rec.Leases[w.Servers[part].Lease].Stamp = x.Stamp
	})
}

// dropSessions forgets the sessions of a server that comes up without its state; its leases are gone already.
func (w *World) dropSessions(server int32) {
	for session := int32(1); session <= int32(len(w.p.Sessions)); session++ {
		if w.session(session, server).Live {
			w.endSession(session, server, w.Now, 0, ByRestart)
			w.watchSession(session)
		}
	}
}

// cutSession ends what a client may rely on at a server because of a session.
func (w *World) cutSession(client, session, server int32) {
	for part := server; part < int32(len(w.Servers)); part += int32(w.p.Settings.Servers) {
		for p := w.LastPromise(client, part); p != None; p = w.Chain[p] {
			if w.rec.Promises[p].Session == session {
				w.cutPromise(p, ByRelease)
			}
		}
	}
}

// sessionAt is a server's answer to a connect, a keepalive or a disconnect. Who connects under the id of a living session has that
// session, with its locks; Gone then says that there was none.
func (w *World) sessionAt(o *Op, server int32) Answer {
	a := Answer{Vote: None, Gone: !w.alive(o.Session, server)}
	switch o.Verb {
	case Connect:
		a.Yes = true
		x := w.session(o.Session, server)
		if x.TTL = o.TTL; a.Gone {
			x.Live, x.Entry = true, int32(len(w.rec.Sessions))
			w.rec.Sessions = append(w.rec.Sessions, SessionSpan{Session: o.Session, Server: server, Client: o.Client, Line: o.Line, Start: w.Now, End: Never()})
		}
		w.prolong(o, server)
	case Keepalive:
		if a.Yes = !a.Gone; a.Yes {
			w.prolong(o, server)
		}
	case Disconnect:
		if a.Yes = !a.Gone; a.Yes {
			w.endSession(o.Session, server, w.Now, w.Servers[server].Clock.At(w.Now.Tick), ByRelease)
			w.watchSession(o.Session)
		}
		w.cutSession(o.Client, o.Session, server)
	}
	return a
}

// prolong moves the end of a session and of all its leases at a server, and what was promised in it.
func (w *World) prolong(o *Op, server int32) {
	x := w.session(o.Session, server)
	x.Stamp = w.Servers[server].Clock.At(w.Now.Tick).Plus(x.TTL)
	x.Until = w.Now.Tick.Plus(x.TTL)
	due := x.Due
	if w.dueAt(o.Session, server); x.Due < due { // by a connect with a shorter ttl
		w.watchSession(o.Session)
	}
	w.eachInSession(o.Session, server, func(part int32) {
		l := &w.rec.Leases[w.Servers[part].Lease]
		if w.Clients[l.Client].Crashed && l.Outlived == Never() {
			l.Outlived = w.Now
		}
		w.promiseOn(o.Session, part)
	})
}

// promiseOn moves the promises that a living lease of a session stands for. The client that has the lease gets a new one if its own
// ran out, since the server's clock was slow.
func (w *World) promiseOn(session, part int32) {
	end, ended := w.sessionEnd(session, part)
	moved := false
	has := w.rec.Leases[w.Servers[part].Lease].Client
	for c := range int32(len(w.Clients)) {
		if p := w.LastPromise(c, part); p != None && w.rec.Promises[p].Session == session {
			w.rec.Promises[p].End, w.rec.Promises[p].Ended = end, ended
			moved = moved || c == has
		}
	}
	if moved {
		return
	}
	for p := len(w.rec.Promises) - 1; p >= 0; p-- {
		old := w.rec.Promises[p]
		if old.Client != has || old.Server != w.firstPlace(part) {
			continue
		}
		if old.Session == session && old.Ended == RanOut {
			old.Start, old.End, old.Ended = w.Now, end, ended
			w.rec.Promises = append(w.rec.Promises, old)
			w.chain(has, part)
		}
		return
	}
}

// sessionEnd gives the end of what is promised in a session from now on.
func (w *World) sessionEnd(session, server int32) (Moment, Ending) {
	return w.until(w.session(session, server).Until)
}

// finishSession closes the record of a session that still lives when nothing is left to do.
func (w *World) finishSession(x *Session) {
	entry := &w.rec.Sessions[x.Entry]
	w.eachInSession(entry.Session, entry.Server, func(part int32) { entry.Locks |= 1 << w.Servers[part].Lock })
	if x.Due != Forever {
		entry.End, entry.Ended = Moment{x.Due, 0}, RanOut
	}
}
