package why

import (
	"slices"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/study"
)

// tracer goes back from a finding to what led to it, and collects it in no order, some of it twice.
type tracer struct {
	run   *study.Run
	rec   *engine.Record
	links []Link
}

// finding adds what led to a finding.
func (t *tracer) finding(f *audit.Finding) {
	switch f.Law {
	case audit.Overlap:
		t.promises(f.By, f.Index)
	case audit.DoubleHold:
		t.doubleHold(f)
	case audit.DoubleBelief:
		t.belief(f.Client, f.T)
		t.belief(f.Other, f.T)
	case audit.StaleWrite, audit.LostUpdate:
		t.write(f.By)
		t.write(f.Index)
		t.base(f.By)
		t.base(f.Index)
	case audit.DoneTwice:
		t.write(f.By)
		t.unheard(f.By)
		t.write(f.Index)
	case audit.UnlockedWrite:
		t.write(f.Index)
		t.base(f.Index)
	case audit.RefusedHolder:
		t.write(f.Index)
		t.highest(f)
		t.wipes(t.rec.Writes[f.Index].Applied)
	case audit.TokenRegress:
		t.regress(f)
	case audit.Unfair:
		t.attempt(t.rec.Grants[f.Index].Attempt)
		t.firstAttempt(f.Other)
	case audit.Starvation, audit.Deadlock:
		t.waiting(f.Index)
	case audit.Orphan:
		t.attempt(f.Index)
		t.unreachable(&t.rec.Attempts[f.Index])
		t.keptFor(f)
	default: // one event breaks it
		t.event(f.Index)
	}
}

func (t *tracer) event(i int32) {
	if i != engine.None {
		e := &t.rec.Events[i]
		t.links = append(t.links, Link{Kind: LinkEvent, At: e.At, Line: e.Line, Index: i})
	}
}

// events adds the events that match.
func (t *tracer) events(match func(*engine.Event) bool) {
	for i := range t.rec.Events {
		if match(&t.rec.Events[i]) {
			t.event(int32(i))
		}
	}
}

// firstEvent adds the first event that matches.
func (t *tracer) firstEvent(match func(*engine.Event) bool) {
	for i := range t.rec.Events {
		if match(&t.rec.Events[i]) {
			t.event(int32(i))
			return
		}
	}
}

// faults adds the faults that match.
func (t *tracer) faults(match func(*engine.Fault) bool) {
	for i := range t.rec.Faults {
		if match(&t.rec.Faults[i]) {
			t.fault(int32(i))
		}
	}
}

// last returns the last event that matches, or None.
func (t *tracer) last(match func(*engine.Event) bool) int32 {
	for i := len(t.rec.Events) - 1; i >= 0; i-- {
		if match(&t.rec.Events[i]) {
			return int32(i)
		}
	}
	return engine.None
}

// eventOf finds the event in which an entry of the record's lists was decided.
func eventOf(rec *engine.Record, index int32, verbs ...engine.Verb) int32 {
	for i := range rec.Events {
		if e := &rec.Events[i]; e.Index == index && e.Outcome != engine.Sent && slices.Contains(verbs, e.Verb) {
			return int32(i)
		}
	}
	return engine.None
}

// writes are the verbs whose events are of the record's writes.
var writes = []engine.Verb{engine.Append, engine.Write, engine.Do}

// unheard adds, for a write whose answer was lost, that its client heard none: so it may ask again.
func (t *tracer) unheard(i int32) {
	t.events(func(e *engine.Event) bool { return e.Index == i && e.Outcome == engine.Unheard && e.Verb.Writes() })
}

func (t *tracer) write(i int32) {
	w := &t.rec.Writes[i]
	if w.Sent.Tick < w.Applied.Tick {
		t.events(func(e *engine.Event) bool { return e.Index == i && e.Outcome == engine.Sent && e.Verb.Writes() })
	}
	e := eventOf(t.rec, i, writes...)
	t.event(e)
	if e != engine.None && t.rec.Program.Steps[t.rec.Events[e].Step].If == engine.CondValid {
		t.clocks(w.Client, engine.None, w.Sent)
	}
	t.told(w.Client, w.Sent)
	t.lostHold(w.Client, w.Applied)
}

// base adds where the copy came from that an append was computed from: a read, or a write of its own.
func (t *tracer) base(i int32) {
	w := &t.rec.Writes[i]
	if w.Verb != engine.Append {
		return
	}
	from := engine.None
	for j := range t.rec.Reads {
		if r := &t.rec.Reads[j]; r.Client == w.Client && r.Version == w.Base && r.Heard <= w.Sent.Tick && r.Applied.Before(w.Sent) {
			from = int32(j)
		}
	}
	if from != engine.None {
		t.event(eventOf(t.rec, from, engine.Read))
	}
}

// learns tells whether an event is the check or the renewal by which its client learned that it has the lock.
func (t *tracer) learns(e *engine.Event) bool {
	return (e.Verb == engine.Check || e.Verb == engine.Renew) && slices.ContainsFunc(t.rec.Beliefs, func(b engine.Belief) bool {
		return b.Client == e.Client && b.Start == e.At && b.By == e.Verb
	})
}

// grantBefore adds the last grant, or check or renewal that told of the lock, that a client had heard at a moment.
func (t *tracer) grantBefore(client int32, m engine.Moment) {
	t.event(t.last(func(e *engine.Event) bool {
		return e.Client == client && e.At.Before(m) && (t.grants(e) || t.learns(e))
	}))
}

// lastHold gives the last interval in which a client held the lock before or at a moment.
func lastHold(run *study.Run, client int32, m engine.Moment) int32 {
	last := engine.None
	for i := range run.Audit.Holders {
		if h := &run.Audit.Holders[i]; h.Client == client && h.Start <= m.Tick {
			last = int32(i)
		}
	}
	return last
}

// lostHold adds how a client ceased to be the holder before a moment, and what kept it from knowing: pauses, a watchdog
// that stopped, renewals that failed, cuts.
func (t *tracer) lostHold(client int32, m engine.Moment) {
	h := lastHold(t.run, client, m)
	if h == engine.None {
		return
	}
	hold := &t.run.Audit.Holders[h]
	t.gotHold(hold)
	if hold.End > m.Tick {
		return
	}
	caused := false
	for i := range t.rec.Leases {
		l := &t.rec.Leases[i]
		switch {
		case l.Client != client || l.Start.Tick >= l.End.Tick:
		case l.End.Tick == hold.End:
			caused = t.leaseCause(int32(i)) || caused
		case l.Ended == engine.ByRestart && hold.Start < l.End.Tick && l.End.Before(m):
			t.leaseCause(int32(i)) // a server that was only down would have had the lease when it came up
		}
	}
	for i := range t.rec.Faults {
		f := &t.rec.Faults[i]
		if f.Kind == engine.FaultServerCrash && hold.Start <= f.Start.Tick && f.Start.Tick <= hold.End && hold.End < f.End.Tick && t.had(client, f) {
			t.fault(int32(i))
			caused = caused || f.Start.Tick == hold.End
		}
	}
	if !caused {
		t.links = append(t.links, Link{Kind: LinkHold, At: engine.Moment{Tick: hold.End}, Index: h})
	}
	for i := range t.rec.Pauses {
		if p := &t.rec.Pauses[i]; p.Client == client && p.Start.Tick < m.Tick && p.End > hold.Start {
			t.event(eventOf(t.rec, int32(i), engine.Pause))
		}
	}
	t.faults(func(f *engine.Fault) bool {
		return f.Kind == engine.FaultCut && f.Client == client && f.Server != engine.None && f.Start.Before(m) && hold.Start < f.End.Tick
	})
	for i := range t.rec.Events {
		e := &t.rec.Events[i]
		if e.Client != client || !e.At.Before(m) || e.At.Tick < hold.Start {
			continue
		}
		if e.Verb == engine.WatchdogStop || e.Verb == engine.Renew && e.Outcome != engine.Sent && !e.Background {
			t.event(int32(i))
		}
	}
	t.lastRenewal(client, hold)
}

// had tells whether a server had a client's lease when it crashed.
func (t *tracer) had(client int32, crash *engine.Fault) bool {
	return slices.ContainsFunc(t.rec.Leases, func(l engine.Lease) bool {
		return l.Client == client && l.Server == crash.Server && l.Start.Before(crash.Start) && crash.Start.Before(l.End)
	})
}

// lastRenewal adds the last renewal by a watchdog that moved the end of a hold.
func (t *tracer) lastRenewal(client int32, hold *audit.Interval) {
	t.event(t.last(func(e *engine.Event) bool {
		return e.Client == client && e.Background && e.Outcome == engine.Renewed && e.At.Tick >= hold.Start && e.At.Tick < hold.End
	}))
}

// leaseCause adds what ended a lease, if that was more than its time, and tells whether it did.
func (t *tracer) leaseCause(i int32) bool {
	l := &t.rec.Leases[i]
	switch l.Ended {
	case engine.RanOut:
		for j := range t.rec.Faults {
			f := &t.rec.Faults[j]
			if f.Kind == engine.FaultClock && f.Server == l.Server && (l.Start.Before(f.Start) || f.Rate != engine.Rate{}) && !l.End.Before(f.Start) {
				t.fault(int32(j))
				if f.Start == l.End {
					return true
				}
			}
		}
		return false
	case engine.ByRevoke, engine.ByRestart:
		for j := range t.rec.Faults {
			f := &t.rec.Faults[j]
			if f.Server == l.Server && (f.Start == l.End || f.End == l.End) && (f.Kind == engine.FaultRevoke || f.Kind == engine.FaultServerCrash) {
				t.fault(int32(j))
				if f.Kind == engine.FaultServerCrash {
					t.restart(f.End)
				}
			}
		}
		return true
	case engine.ByTakeover, engine.BySteal:
		t.links = append(t.links, Link{Kind: LinkLease, At: l.End, Index: i})
		for j := range t.rec.Leases {
			if n := &t.rec.Leases[j]; n.Server == l.Server && n.Start == l.End && n.Attempt != engine.None {
				t.clocks(n.Client, l.Server, l.End)
				t.attempt(n.Attempt)
			}
		}
		return true
	case engine.ByOther, engine.ByRelease:
		if l.Ended == engine.ByOther {
			t.links = append(t.links, Link{Kind: LinkLease, At: l.End, Index: i})
		}
		t.releases(l)
		return true
	default:
		return false
	}
}

// releases adds the release that ended a lease, and how its client came to ask under that lease's owner id if it is not
// its own.
func (t *tracer) releases(l *engine.Lease) {
	for i := range t.rec.Events {
		e := &t.rec.Events[i]
		if e.Verb != engine.Release || e.Index < 0 {
			continue
		}
		ask := &t.rec.Asks[e.Index]
		under := l.End.Before(ask.Sent) || ask.Decided.Before(l.End)
		if e.At != l.End && (under || !t.rec.Program.SpeaksAs(&t.rec.Program.Steps[e.Step], l.Owner)) {
			continue
		}
		t.event(int32(i))
		if e.Client != l.Client {
			t.deniedBefore(e.Client, ask.Sent)
		}
		if e.Client != l.Client && l.Ended == engine.ByRelease {
			t.grantBefore(e.Client, ask.Sent)
		}
	}
}

// deniedBefore adds a client's last acquire before a moment, if it was denied.
func (t *tracer) deniedBefore(client int32, m engine.Moment) {
	for i := len(t.rec.Events) - 1; i >= 0; i-- {
		if e := &t.rec.Events[i]; e.Client == client && e.Verb == engine.Acquire && e.At.Before(m) {
			if e.Outcome == engine.Denied {
				t.event(int32(i))
			}
			return
		}
	}
}

// fault adds the line that broke something in the world.
func (t *tracer) fault(i int32) {
	f := &t.rec.Faults[i]
	t.firstEvent(func(e *engine.Event) bool { return e.At == f.Start && e.Line == f.Line })
}

func (t *tracer) restart(m engine.Moment) {
	t.events(func(e *engine.Event) bool { return e.At == m && e.Verb == engine.ServerRestart })
}

// clocks adds what befell the two clocks that a judgement of a lease can depend on; of no server, the client's alone.
func (t *tracer) clocks(client, server int32, before engine.Moment) {
	t.faults(func(f *engine.Fault) bool {
		return (f.Kind == engine.FaultClock || f.Kind == engine.FaultClockStop) && f.Start.Before(before) &&
			(f.Server != engine.None && f.Server == server || f.Server == engine.None && f.Client == client)
	})
}

// attempt adds what came of an attempt, and its send if the answer took time.
func (t *tracer) attempt(i int32) {
	t.event(eventOf(t.rec, i, engine.Acquire))
	t.events(func(e *engine.Event) bool {
		return e.Verb == engine.Acquire && e.Index == i && e.Outcome == engine.Sent
	})
}

// firstAttempt adds what came of a client's first attempt.
func (t *tracer) firstAttempt(client int32) {
	if i := slices.IndexFunc(t.rec.Attempts, func(a engine.Attempt) bool { return a.Client == client }); i >= 0 {
		t.attempt(int32(i))
	}
}

// unreachable adds what kept an attempt's client from hearing of its votes: a crash before it was decided, and cuts.
func (t *tracer) unreachable(a *engine.Attempt) {
	for i := range t.rec.Faults {
		f := &t.rec.Faults[i]
		if f.Client != a.Client || !f.Start.Before(a.Decided) || !a.Sent.Before(f.End) {
			continue
		}
		if f.Kind == engine.FaultClientCrash || f.Kind == engine.FaultCut && f.Server != engine.None {
			t.fault(int32(i))
		}
	}
}

// keptFor adds, for a lock that others keep for a client that is down, the crash and the first keepalive after it.
func (t *tracer) keptFor(f *audit.Finding) {
	a := &t.rec.Attempts[f.Index]
	if a.Session == 0 || a.Outcome != engine.Granted {
		return
	}
	crash := engine.None
	for i := range t.rec.Faults {
		if x := &t.rec.Faults[i]; x.Kind == engine.FaultClientCrash && x.Client == a.Client && x.Start.Tick <= f.T {
			crash = int32(i)
		}
	}
	if crash == engine.None {
		return
	}
	t.fault(crash)
	t.firstEvent(func(e *engine.Event) bool {
		return (e.Verb == engine.Keepalive || e.Verb == engine.Connect) && t.rec.Faults[crash].Start.Before(e.At) && t.rec.Asks[e.Index].Session == a.Session
	})
}

// origin adds the step that a promise came from: an acquire or a renewal.
func (t *tracer) origin(i int32) {
	p := &t.rec.Promises[i]
	for j := range t.rec.Leases {
		if l := &t.rec.Leases[j]; l.Promise == i && l.Client == p.Client && l.Attempt != engine.None && l.Start == p.Start {
			t.attempt(l.Attempt)
			return
		}
	}
	for j := range t.rec.Votes {
		if v := &t.rec.Votes[j]; v.Kind == engine.VoteAgain && v.Server == p.Server && v.Applied == p.Start {
			t.attempt(v.Attempt)
			return
		}
	}
	t.firstEvent(func(e *engine.Event) bool {
		return e.Client == p.Client && e.Verb == engine.Renew && e.Outcome != engine.Sent && !e.At.Before(p.Start)
	})
}
