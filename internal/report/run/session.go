package run

import (
	"cmp"
	"slices"

	"dlock/engine"
	"dlock/internal/report/words"
	"dlock/internal/trace/facts"
)

// sessionName names a session by its id; one that has its client's name needs none.
func (t *Teller) sessionName(session, client int32) string {
	owner := t.Record.Program.Sessions[session-1]
	if owner == client {
		return "session"
	}
	return "session " + words.Value(t.Record.Program.Owners[owner])
}

// theSession names a session where a client asks about it or in it.
func (t *Teller) theSession(session, client int32) string {
	if t.Record.Program.Sessions[session-1] != client {
		return t.sessionName(session, client)
	}
	return "its session"
}

// explainSession says what came of a connect, a keepalive or a disconnect.
func (t *Teller) explainSession(e *engine.Event, h *Happening) {
	a := facts.At(t.Record.Asks, e.Index)
	if a == nil {
		return
	}
	all, done, heard, _ := t.Asked(e.Index)
	part := words.Number(heard) + " of " + words.Number(all) + " servers"
	name := "its session"
	if a.Session > 0 {
		name = t.theSession(a.Session, e.Client)
	}
	switch e.Outcome {
	case engine.Connected:
		h.gist = "on " + part
		h.Why = h.gist + ", " + t.sessionRuns(e)
		if every := t.Step(e.Step).Watchdog; every > 0 {
			h.Why += "; keepalives every " + t.Tick(every)
		}
	case engine.Denied:
		h.Why = "only " + part + " answered"
	case engine.Renewed:
		h.Why = "keeps " + name + " on " + part
	case engine.Lost:
		h.Why = name + " is over"
		if heard > 0 {
			h.Why += ": only " + part + " still had it"
		}
		if t.endsBelief(e) {
			h.Why += "; " + t.Client(e.Client) + " learns it only now"
		}
	case engine.Released:
		h.Why = name + " ends" + words.Prefixed(", ", t.withLocks(a.Session, func(x *engine.SessionSpan) bool {
			return x.Ended == engine.ByRelease && !e.At.Before(x.End) && !x.End.Before(a.Sent)
		}))
	case engine.Expired:
		if h.Why = name + " was over: nothing to give back"; done > 0 {
			h.Why = "only " + part + " still had " + name
		}
	}
}

// endsBelief tells whether an event ends a belief of its client.
func (t *Teller) endsBelief(e *engine.Event) bool {
	return facts.Find(t.Record.Beliefs, func(b *engine.Belief) bool { return b.Client == e.Client && b.End == e.At }) != nil
}

// sessionRuns says how long a session lasts if no keepalive comes.
func (t *Teller) sessionRuns(e *engine.Event) string {
	ttl := t.Settings().TTL(t.Step(e.Step).TTL)
	if ttl == engine.Forever || !t.Settings().Leases {
		return "without end"
	}
	first, last := engine.Forever, engine.Tick(0)
	for _, i := range facts.Places(t.Replies, e.Index) {
		r := &t.Record.Replies[i]
		if r.Yes() && !t.Skewed(engine.None, r.Server, r.Applied, engine.FaultClockStop) {
			first, last = min(first, r.Applied.Tick), max(last, r.Applied.Tick)
		}
	}
	if first == engine.Forever {
		return "for " + t.Tick(ttl) + " by the servers' clocks"
	}
	return "to " + t.Stretch(first+ttl, last+ttl)
}

// withLocks names the locks that ended with a session, "" if there were none.
func (t *Teller) withLocks(session int32, is func(*engine.SessionSpan) bool) string {
	locks := uint16(0)
	for i := range t.Record.Sessions {
		if x := &t.Record.Sessions[i]; x.Session == session && is(x) {
			locks |= x.Locks
		}
	}
	return t.lockList(locks)
}

// lockNames gives the names of some locks; that of a lock without one is "".
func (t *Teller) lockNames(locks uint16) []string {
	p := t.Record.Program
	if p.Whole != nil {
		p = p.Whole
	}
	names := []string{}
	for i := range p.LockCount() {
		if locks&(1<<i) != 0 && len(p.Locks) == 0 {
			names = append(names, "")
		} else if locks&(1<<i) != 0 {
			names = append(names, p.Locks[i].Name)
		}
	}
	return names
}

func (t *Teller) lockList(locks uint16) string {
	names := t.lockNames(locks)
	switch {
	case len(names) == 0:
		return ""
	case names[0] == "":
		return "with its lock"
	case len(names) == 1:
		return "with its lock " + names[0]
	}
	return "with its locks " + words.List(names, "and")
}

// sessionEnds gives a line for every session that runs out, with the locks that end with it.
func (t *Teller) sessionEnds() []ending {
	var over []*engine.SessionSpan
	for i := range t.Record.Sessions {
		x := &t.Record.Sessions[i]
		if x.Ended == engine.RanOut && x.End.Tick > x.Start.Tick && t.Known(x.End.Tick) != engine.Forever {
			over = append(over, x)
		}
	}
	slices.SortStableFunc(over, func(a, b *engine.SessionSpan) int {
		return cmp.Or(cmp.Compare(a.End.Tick, b.End.Tick), cmp.Compare(a.Session, b.Session), cmp.Compare(a.Server, b.Server))
	})
	var ends []ending
	unattended := t.Unattended()
	for i := 0; i < len(over); {
		x, locks, at := over[i], uint16(0), over[i].End
		var servers []int32
		for ; i < len(over) && over[i].Session == x.Session && over[i].End.Tick == x.End.Tick; i++ {
			servers, locks = append(servers, over[i].Server), locks|over[i].Locks
			if at.Before(over[i].End) {
				at = over[i].End
			}
		}
		h := Happening{From: at.Tick, To: at.Tick, Who: words.ServerList(servers), Outcome: "runs out", At: at, place: -1,
			What: t.sessionName(x.Session, x.Client) + " of " + t.Client(x.Client)}
		if len(ends) < MaxLines {
			stopped := t.untended(facts.Upkeep{Client: x.Client, Session: x.Session}, "keepalives stopped", at, unattended)
			h.Why = words.Join([]string{t.lockList(locks), cmp.Or(stopped, t.unawareOf(x.Client, locks, at))}, "; ")
		}
		ends = append(ends, ending{at, false, h})
	}
	return ends
}

// unawareOf says that a client goes on believing that it holds locks which ended with its session.
func (t *Teller) unawareOf(client int32, locks uint16, at engine.Moment) string {
	if len(t.parts) == 0 {
		if locks == 0 {
			return ""
		}
		return t.unaware(client, at)
	}
	for _, p := range t.parts {
		if locks&(1<<p.part.Lock) != 0 {
			if s := p.unaware(client, at); s != "" {
				return s
			}
		}
	}
	return ""
}

// sessionRanOut says that a lease ended with its session, and which locks did, if there are several.
func (t *Teller) sessionRanOut(who mention, l *engine.Lease) string {
	s := who.its + " " + t.sessionName(l.Session, l.Client) + " ran out at " + t.Tick(l.End.Tick)
	if t.part == nil {
		return s
	}
	return s + words.Prefixed(", ", t.withLocks(l.Session, func(x *engine.SessionSpan) bool { return x.End.Tick == l.End.Tick }))
}

func (t *Teller) sessionsJSON() []jsonSession {
	var out []jsonSession
	for i := range t.Record.Sessions {
		x := &t.Record.Sessions[i]
		end := t.Known(x.End.Tick)
		one := jsonSession{Session: t.Record.Program.Owners[t.Record.Program.Sessions[x.Session-1]], Server: words.Server(x.Server),
			Client: t.Client(x.Client), Start: x.Start.Tick, End: words.Finite(end), Locks: t.lockNames(x.Locks), Place: words.PlaceOf(t.Record.Program, x.Line)}
		if end != engine.Forever {
			one.Ended = x.Ended.String()
		}
		out = append(out, one)
	}
	return out
}

// inOtherSession names the session in which a client has the lease that refuses its own attempt, "" if it is that of the attempt.
func (t *Teller) inOtherSession(a *engine.Attempt, v *engine.Vote) string {
	l := t.LivingAt(v.Server, a.Client, v.Applied)
	if l == nil || l.Session == 0 || l.Session == a.Session {
		return ""
	}
	return "its session " + words.Value(t.Record.Program.Owners[t.Record.Program.Sessions[l.Session-1]])
}
