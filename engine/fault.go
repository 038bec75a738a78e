package engine

// fault records a fault of this moment, and gives its place in the record; unless End says otherwise, it is over at once.
func (w *World) fault(f Fault) int32 {
	f.Start = w.Now
	if f.End == (Moment{}) {
		f.End = w.Now
	}
	w.rec.Faults = append(w.rec.Faults, f)
	return int32(len(w.rec.Faults) - 1)
}

// serverVerb does a line about servers: crash, restart, clock, revoke.
func (w *World) serverVerb(i int32) {
	s := &w.p.Steps[i]
	first := None
	w.eachServer(s.Servers, func(sv int32) {
		index := None
		switch s.Verb {
		case ServerCrash:
			index = w.crashServer(sv, s)
		case ServerRestart:
			index = w.restart(sv, s)
		case ServerClock:
			index = w.serverClock(i, sv)
		case ServerRevoke:
			part, _ := w.parts(s.Lock)
			part += sv
			index = w.fault(Fault{Kind: FaultRevoke, Client: None, Server: part, Line: s.Line})
			for ; part != None; part = w.next(part) {
				w.Settle(part)
				w.drop(part, ByRevoke)
			}
		}
		if first == None {
			first = index
		}
	})
	w.simple(i, first)
}

// crashServer takes a server down, and lets its clock stand if the line says so, also that of a server that was down before. It gives
// the fault that is new, if the server was up.
func (w *World) crashServer(sv int32, s *Step) int32 {
	down, still := None, w.Servers[sv].Still
	if w.Servers[sv].Crash == None {
		down = w.fault(Fault{Kind: FaultServerCrash, Client: None, Server: sv, End: Never(), Line: s.Line})
	}
	stops := s.Frozen && !w.Servers[sv].Clock.Stopped
	if stops {
		still = w.fault(Fault{Kind: FaultClockStop, Client: None, Server: sv, End: Never(), Line: s.Line})
	}
	w.settleSessions(sv)
	w.eachPart(sv, sv, func(part int32) {
		w.Settle(part)
		srv := &w.Servers[part]
		if down != None {
			srv.Crash = down
		}
		if srv.Still = still; stops {
			srv.Clock.Befall(&w.rec.Faults[still])
			w.reclock(part)
		}
	})
	w.resetExpiry(sv)
	w.reclockSessions(sv)
	return down
}

// serverClock does to a server's clock what a line says.
func (w *World) serverClock(i, sv int32) int32 {
	s := &w.p.Steps[i]
	if still := w.Servers[sv].Still; s.ClockStop && still != None { // it stands for itself from here on, and goes on standing
		w.rec.Faults[still].End = w.rec.Faults[still].Start
	}
	w.settleSessions(sv)
	index := w.clockFault(s, sv)
	w.eachPart(sv, sv, func(part int32) {
		w.Settle(part)
		srv := &w.Servers[part]
		if s.ClockStop {
			srv.Still = None
		}
		srv.Clock.Befall(&w.rec.Faults[index])
		w.reclock(part)
	})
	w.reclockSessions(sv)
	return index
}

// restart brings a server up; one that was not down restarts in an instant.
func (w *World) restart(sv int32, step *Step) int32 {
	kind := step.Restart
	if w.p.Settings.RestartLeases == LeasesDropped {
		kind = max(kind, RestartEmpty)
	}
	f := w.Servers[sv].Crash
	if f == None {
		f = w.fault(Fault{Kind: FaultServerCrash, Client: None, Server: sv, Line: step.Line})
	}
	w.rec.Faults[f].End, w.rec.Faults[f].Restart = w.Now, kind
	if still := w.Servers[sv].Still; still != None {
		w.rec.Faults[still].End = w.Now
	}
	w.settleSessions(sv)
	if kind != RestartKept {
		w.dropSessions(sv)
	}
	w.eachPart(sv, sv, func(part int32) {
		w.Settle(part)
		s := &w.Servers[part]
		s.Crash = None
		if s.Still != None {
			s.Still = None
			s.Clock.Run(w.Now.Tick)
			w.reclock(part)
		}
		if kind != RestartKept {
			w.drop(part, ByRestart)
		}
		if kind == RestartWiped {
			s.Token = 0
		}
	})
	w.resetExpiry(sv)
	w.reclockSessions(sv)
	return f
}

// clientClock does to a client's clock what a line says.
func (w *World) clientClock(i int32) {
	s := &w.p.Steps[i]
	index := w.clockFault(s, None)
	w.Clients[s.Client].Clock.Befall(&w.rec.Faults[index])
	w.reclockTimers(s.Client)
	w.simple(i, index)
}

// clockFault records what befell a clock: a client's, or that of a server of the line.
func (w *World) clockFault(s *Step, server int32) int32 {
	f := Fault{Kind: FaultClock, Client: s.Client, Server: server, By: s.ClockBy, Rate: s.ClockRate, Line: s.Line}
	if s.ClockStop {
		f.Kind = FaultClockStop
	}
	return w.fault(f)
}

// reclock looks at the lease again after the server's clock changed.
func (w *World) reclock(sv int32) {
	s := &w.Servers[sv]
	if !s.Live || s.Session != 0 { // which ends with its session
		return
	}
	s.Due = s.Clock.Reaches(s.Stamp, w.Now.Tick)
	if s.Due <= w.Now.Tick {
		w.endLease(sv, w.Now, RanOut)
		s.Ended = s.Clock.At(w.Now.Tick)
	}
}
