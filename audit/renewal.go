package audit

import (
	"slices"

	"dlock/engine"
)

// The engine stops watchdogs and keepalives at the horizon so that a run ends, and their leases then run out in the record. This file
// finds those leases, so that the deadlock law does not count on their end.

// renewal says that a lease would be renewed for ever. The zero value says that it would not.
type renewal struct {
	next   engine.Tick // the first renewal that the horizon cut off
	holder int32       // the client that may still release it; None if nobody knows of it any more
}

// renewer is a watchdog, or the keepalives of one client for one session.
type renewer struct {
	client, session int32 // session is 0 for a watchdog
	since           engine.Moment
	period, ttl     engine.Tick
	last            engine.Tick // from which the period counts
}

// due returns the tick of the first renewal at or after t.
func (r *renewer) due(t engine.Tick) engine.Tick {
	if t == engine.Forever {
		return t
	}
	return r.last + max((t-r.last+r.period-1)/r.period, 1)*r.period
}

// outage is a half-open interval in which renewals do not reach a server.
type outage struct{ start, end engine.Tick }

// keptForEver tells whether a lease is renewed for ever and never released, and returns the tick of its next renewal.
func (a *Auditor) keptForEver(lease int32) (engine.Tick, bool) {
	if len(a.renewals) == 0 {
		return 0, false
	}
	r := a.renewals[lease]
	return r.next, r.next > 0 && (r.holder == engine.None || a.waitsForEver[r.holder])
}

// findRenewals fills a.renewals for the record of one lock, and tells whether any lease would be renewed for ever.
func (a *Auditor) findRenewals(rec *engine.Record) bool {
	a.renewals = a.renewals[:0]
	if !a.mayKeep(rec.Program) {
		return false
	}
	a.findRenewers(rec)
	horizon := rec.Program.Settings.Horizon
	for i := range rec.Leases {
		l := &rec.Leases[i]
		if l.End.Tick <= horizon || l.Ended != engine.RanOut && l.Ended != engine.Open {
			continue
		}
		for k := range a.renewers {
			r := &a.renewers[k]
			if !r.renews(rec, l) || a.lapses(rec, r, l) || releasedAfterHorizon(rec, l) {
				continue
			}
			if len(a.renewals) == 0 {
				a.renewals = cleared(a.renewals, len(rec.Leases))
			}
			a.renewals[i] = renewal{r.due(horizon + 1), r.holder(rec, l)}
			break
		}
	}
	return len(a.renewals) > 0
}

// mayKeep spares most runs the pass over their events: only keepalives, or the watchdog of a client that waits, keep a lease for ever.
func (a *Auditor) mayKeep(p *engine.Program) bool {
	for i := range p.Steps {
		if s := &p.Steps[i]; s.Watchdog > 0 && (s.Verb == engine.Connect || a.waitsForEver[s.Client]) {
			return true
		}
	}
	return false
}

// findRenewers lists the watchdogs and keepalives that nothing but the horizon stopped.
func (a *Auditor) findRenewers(rec *engine.Record) {
	a.renewers = a.renewers[:0]
	stop := func(client, session int32) {
		a.renewers = slices.DeleteFunc(a.renewers, func(r renewer) bool { return r.client == client && r.session == session })
	}
	a.last = cleared(a.last, len(rec.Program.Clients)) // by client: 1 plus its newest connect
	for i := range rec.Events {
		e := &rec.Events[i]
		s, session := &rec.Program.Steps[e.Step], int32(0)
		if e.Verb.OfSession() {
			session = rec.Asks[e.Index].Session
		}
		if e.Verb == engine.Connect {
			a.last[e.Client] = max(a.last[e.Client], e.Index+1)
		}
		switch {
		case (e.Outcome == engine.Granted || e.Outcome == engine.Connected) && s.Watchdog > 0:
			stop(e.Client, session)
			a.renewers = append(a.renewers, renewer{e.Client, session, e.At, s.Watchdog, rec.Program.Settings.TTL(s.TTL), e.At.Tick})
		case e.Cause != engine.Open && s.Verb == engine.Connect:
			stop(e.Client, rec.Program.SessionOf(s.Owner))
		case stopsRenewals(rec, e):
			stop(e.Client, session)
		case e.Background && e.Verb != engine.Release:
			a.rephase(e, session)
		case e.Verb == engine.KeepaliveStop:
			if s.As {
				session = rec.Program.SessionOf(s.Owner)
			} else if n := a.last[e.Client]; n > 0 {
				session = rec.Asks[n-1].Session
			}
			if session != 0 {
				stop(e.Client, session)
			}
		case e.Verb == engine.Crash || e.Verb == engine.ClientRestart:
			a.renewers = slices.DeleteFunc(a.renewers, func(r renewer) bool { return r.client == e.Client })
		}
	}
}

// stopsRenewals reports whether an event ends the background renewals of its lock or session.
func stopsRenewals(rec *engine.Record, e *engine.Event) bool {
	switch e.Verb {
	case engine.Release, engine.Disconnect:
		if rec.Asks[e.Index].Nested {
			return e.Outcome.Is(engine.Expired)
		}
		return e.At == rec.Asks[e.Index].Sent
	case engine.Renew, engine.Keepalive:
		if rec.Asks[e.Index].Ignored {
			return rec.Program.Settings.LossNotice == engine.LossSilent
		}
		return e.Verb == engine.Keepalive && e.Outcome == engine.Lost
	}
	return e.Verb == engine.WatchdogStop || e.Cause != engine.Open
}

// rephase notes a background renewal. One that was overdue or retried shifts those that follow.
func (a *Auditor) rephase(e *engine.Event, session int32) {
	for i := range a.renewers {
		if r := &a.renewers[i]; r.client == e.Client && r.session == session {
			r.last = e.Sent
		}
	}
}

// renews tells whether the renewals are for a lease. Keepalives are not for a later session under the same id.
func (r *renewer) renews(rec *engine.Record, l *engine.Lease) bool {
	switch {
	case l.Session != r.session:
		return false
	case r.session == 0:
		return l.Owner == ownerOf(rec, r.client) || !rec.Program.Settings.OwnerCheck
	}
	return slices.ContainsFunc(rec.Sessions, func(s engine.SessionSpan) bool {
		return s.Session == r.session && !r.since.Before(s.Start) && s.End.Tick > rec.Program.Settings.Horizon
	})
}

// holder returns the client that may still release a renewed lease. A session also keeps the locks of a client that crashed, never heard
// of its grant or sent a release that was lost.
func (r *renewer) holder(rec *engine.Record, l *engine.Lease) int32 {
	if r.session == 0 {
		return r.client
	}
	for i := range rec.Beliefs {
		if b := &rec.Beliefs[i]; b.End == engine.Never() && (b.Client == l.Client || ownerOf(rec, b.Client) == l.Owner) {
			return b.Client
		}
	}
	return engine.None
}

// lapses tells whether a lease would run out between two renewals even if they went on after the horizon.
func (a *Auditor) lapses(rec *engine.Record, r *renewer, l *engine.Lease) bool {
	if r.ttl <= r.period {
		return true
	}
	a.findOutages(rec, r.client, l.Server)
	at, expiry := r.due(rec.Program.Settings.Horizon+1), l.End.Tick
	if expiry == engine.Forever { // an asker may judge it by its ttl all the same
		expiry = r.ttl.Plus(at - r.period)
	}
	for at < expiry {
		first := outage{start: engine.Forever}
		for _, o := range a.outages {
			if at < o.end && o.start < first.start {
				first = o
			}
		}
		switch {
		case first.start == engine.Forever:
			return false
		case first.start <= at:
			at = r.due(first.end)
		default:
			at = r.due(first.start)
			expiry = r.ttl.Plus(at - r.period)
		}
	}
	return true
}

// findOutages lists when a client is paused or cut off from a server, and when the server is down.
func (a *Auditor) findOutages(rec *engine.Record, client, server int32) {
	a.outages = a.outages[:0]
	for i := range rec.Pauses {
		if p := &rec.Pauses[i]; p.Client == client {
			a.outages = append(a.outages, outage{p.Start.Tick, p.End})
		}
	}
	for i := range rec.Faults {
		f := &rec.Faults[i]
		if f.Server == server && (f.Kind == engine.FaultServerCrash || f.Kind == engine.FaultCut && f.Client == client) {
			a.outages = append(a.outages, outage{f.Start.Tick, f.End.Tick})
		}
	}
}

// releasedAfterHorizon tells whether a release or a disconnect after the horizon would have ended a lease, had it still lived.
func releasedAfterHorizon(rec *engine.Record, l *engine.Lease) bool {
	p := rec.Program
	for i := len(rec.Events) - 1; i >= 0 && l.End.Before(rec.Events[i].At); i-- {
		switch e := &rec.Events[i]; {
		case e.Verb == engine.Disconnect && rec.Asks[e.Index].Session == l.Session,
			e.Verb == engine.Release && (!p.Settings.OwnerCheck || p.SpeaksAs(&p.Steps[e.Step], l.Owner)):
			return true
		}
	}
	return false
}
