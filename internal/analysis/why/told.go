package why

import (
	"slices"

	"dlock/audit"
	"dlock/engine"
)

// told adds what a client knew of its lock at a moment: its last grant, a later check or renewal that told it of the lock, and the
// first news of each kind after that which said that the lock is gone. A client that was never told that it has the lock has its last acquire.
func (t *tracer) told(client int32, m engine.Moment) {
	grant, yes, asked := engine.None, engine.None, engine.None
	loss := map[engine.Verb]int32{}
	for i := range t.rec.Events {
		e := &t.rec.Events[i]
		if e.Client != client || !e.At.Before(m) {
			continue
		}
		switch {
		case e.Verb == engine.ClientRestart: // it has forgotten all that
			grant, yes, asked = engine.None, engine.None, engine.None
			clear(loss)
		case t.grants(e):
			grant, yes = int32(i), engine.None
			clear(loss)
		case e.Verb == engine.Check && e.Outcome == engine.Yes, t.learns(e), t.assumes(e):
			yes = int32(i)
			clear(loss)
		case t.takesAway(e):
			verb := e.Verb
			if verb.Writes() {
				verb = engine.Append
			}
			if _, known := loss[verb]; !known {
				loss[verb] = int32(i)
			}
		case e.Verb == engine.Acquire && e.Outcome != engine.Sent:
			asked = int32(i)
		}
	}
	if grant == engine.None {
		t.event(asked)
		t.unanswered(asked)
	}
	t.event(grant)
	t.event(yes)
	for _, i := range loss { // the chain is sorted later
		t.event(i)
	}
}

// grants tells whether an event is a grant, or a renewal that took the lock anew.
func (t *tracer) grants(e *engine.Event) bool {
	return e.Verb == engine.Acquire && e.Outcome == engine.Granted ||
		e.Verb == engine.Renew && e.Outcome == engine.Renewed && t.rec.Asks[e.Index].Token > 0
}

// assumes tells whether a client's belief without a reason begins with an event.
func (t *tracer) assumes(e *engine.Event) bool {
	return e.Verb == engine.Assume && slices.ContainsFunc(t.rec.Beliefs, func(b engine.Belief) bool {
		return b.Client == e.Client && b.Start == e.At
	})
}

// takesAway tells whether a client knows from an event that it no longer has the lock.
func (t *tracer) takesAway(e *engine.Event) bool {
	switch e.Verb {
	case engine.Notice, engine.Release, engine.Disconnect:
		return true
	case engine.Check:
		return e.Outcome == engine.No
	case engine.Renew:
		return e.Outcome == engine.Lost
	case engine.Append, engine.Write, engine.Do:
		return e.Outcome == engine.Rejected && (e.Reason == engine.ReasonStale || e.Reason == engine.ReasonStrict || e.Reason == engine.ReasonLock)
	default: // the news that a session is over comes with whatever is asked in it
		return e.Client != engine.None && len(t.rec.Sessions) > 0 && slices.ContainsFunc(t.rec.Beliefs, func(b engine.Belief) bool {
			return b.Client == e.Client && b.Ended == engine.BySession && b.End == e.At
		})
	}
}

// unanswered adds, for an acquire, what kept its client from being heard or from hearing.
func (t *tracer) unanswered(event int32) {
	if event != engine.None {
		if e := &t.rec.Events[event]; e.Verb == engine.Acquire && e.Index >= 0 {
			t.unreachable(&t.rec.Attempts[e.Index])
		}
	}
}

// gotHold adds the acquires whose votes made a client the holder although it was not granted the lock.
func (t *tracer) gotHold(h *audit.Interval) {
	for i := range t.rec.Leases {
		l := &t.rec.Leases[i]
		if l.Client != h.Client || l.Attempt == engine.None || l.Start.Tick > h.Start || l.End.Tick < h.Start || l.Start.Tick >= l.End.Tick {
			continue
		}
		if a := &t.rec.Attempts[l.Attempt]; a.Outcome != engine.Granted {
			t.attempt(l.Attempt)
			t.unreachable(a)
		}
	}
}

// began adds the event with which a client's belief at a tick began.
func (t *tracer) began(client int32, at engine.Tick) bool {
	for i := range t.rec.Beliefs {
		b := &t.rec.Beliefs[i]
		if b.Client != client || b.Start.Tick > at || b.End.Tick <= at && b.End.Tick > b.Start.Tick {
			continue
		}
		for j := range t.rec.Events {
			e := &t.rec.Events[j]
			if e.Client == client && e.At == b.Start && (t.grants(e) || t.assumes(e) || e.Verb == engine.Check && e.Outcome == engine.Yes || e.Verb == engine.Acquire && e.Outcome != engine.Sent) {
				t.event(int32(j))
				return true
			}
		}
	}
	return false
}

// cuts adds the cuts of a client from servers between two moments.
func (t *tracer) cuts(client int32, from, to engine.Moment) {
	t.faults(func(f *engine.Fault) bool {
		return f.Kind == engine.FaultCut && f.Client == client && f.Server != engine.None && !to.Before(f.Start) && from.Before(f.End)
	})
}

// kept adds why a lease still refused others at a moment: its client's last release that did not free the server, with the cuts
// that kept it away, and its client's crash.
func (t *tracer) kept(l *engine.Lease, at engine.Moment) {
	last := t.last(func(e *engine.Event) bool {
		return e.Client == l.Client && e.Verb == engine.Release && e.Index >= 0 && l.Start.Before(e.At) && e.At.Before(at)
	})
	if t.event(last); last != engine.None {
		ask := &t.rec.Asks[t.rec.Events[last].Index]
		t.cuts(l.Client, ask.Sent, t.rec.Events[last].At)
	}
	t.faults(func(f *engine.Fault) bool { return f.Kind == engine.FaultClientCrash && f.Client == l.Client })
}

// silent adds why an attempt had no answer from some servers: they were down, or its client was cut off.
func (t *tracer) silent(attempt int32) {
	a := &t.rec.Attempts[attempt]
	for i := range t.rec.Votes {
		v := &t.rec.Votes[i]
		if v.Attempt != attempt || v.Kind != engine.VoteNothing && !v.Lost {
			continue
		}
		for j := range t.rec.Faults {
			f := &t.rec.Faults[j]
			down := f.Kind == engine.FaultServerCrash || f.Kind == engine.FaultCut && f.Client == a.Client
			if down && f.Server == v.Server && !a.Decided.Before(f.Start) && a.Sent.Before(f.End) {
				t.fault(int32(j))
			}
		}
	}
}

// moved adds the last denied acquire that had moved the counter which gave a token, so that it ran ahead of the others.
func (t *tracer) moved(token int64, before engine.Moment) {
	if t.rec.Program.Settings.Tokens != engine.TokensCounters {
		return
	}
	grant := slices.IndexFunc(t.rec.Grants, func(g engine.Grant) bool { return g.Token == token && g.Cast.Before(before) })
	if grant < 0 {
		return
	}
	given := map[int32]engine.Moment{} // by server
	for i := range t.rec.Votes {
		if v := &t.rec.Votes[i]; v.Attempt == t.rec.Grants[grant].Attempt && v.Token == token {
			given[v.Server] = v.Applied
		}
	}
	last := engine.None
	for i := range t.rec.Votes {
		v := &t.rec.Votes[i]
		if m, ok := given[v.Server]; ok && v.Kind == engine.VoteYes && v.Applied.Before(m) && t.rec.Attempts[v.Attempt].Outcome != engine.Granted {
			last = max(last, v.Attempt)
		}
	}
	if last != engine.None {
		t.event(eventOf(t.rec, last, engine.Acquire))
	}
}

// leaseOf gives the lease that refused a vote, None if there is none.
func (t *tracer) leaseOf(v *engine.Vote) int32 {
	last := engine.None
	for i := range t.rec.Leases {
		if l := &t.rec.Leases[i]; l.Server == v.Server && l.Client == v.Holder && l.Start.Before(v.Applied) {
			last = int32(i)
		}
	}
	return last
}
