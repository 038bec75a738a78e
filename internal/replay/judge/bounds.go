package judge

import (
	"slices"

	"dlock/engine"
)

// withBounds returns a copy of rec with a lower bound on each promise and an upper bound on each lease, the same on every server.
// slack is how much earlier than its ttl a lease may end, since a replay makes it expire between two ticks.
func withBounds(rec *engine.Record, slack engine.Tick) *engine.Record {
	out := *rec
	out.Leases, out.Promises = nil, nil
	out.Faults = slices.DeleteFunc(slices.Clone(rec.Faults), func(f engine.Fault) bool { return f.Kind == engine.FaultServerCrash })
	servers := int32(rec.Program.Settings.Servers)
	for i := range rec.Attempts {
		a := &rec.Attempts[i]
		lease := engine.Lease{Client: a.Client, Attempt: int32(i), Promise: engine.None, Line: a.Line,
			Start: a.Sent, End: latestEnd(rec, a), Gone: engine.Never(), Outlived: engine.Never()}
		promise := engine.Promise{Client: a.Client, Shared: rec.Program.Steps[a.Step].Shared, Line: a.Line, Start: a.Decided}
		if a.Outcome == engine.Granted {
			promise.End = earliestEnd(rec, a, slack)
		}
		for s := a.Lock * servers; s < (a.Lock+1)*servers; s++ {
			lease.Server, promise.Server = s, s
			out.Leases = append(out.Leases, lease)
			if promise.Start.Before(promise.End) {
				out.Promises = append(out.Promises, promise)
			}
		}
	}
	return &out
}

// earliestEnd returns until when a client could certainly rely on a grant: the ttl from the send of its last confirmed request, for as
// long as it believed in the grant. The library's own renewals are not seen, so they extend nothing.
func earliestEnd(rec *engine.Record, a *engine.Attempt, slack engine.Tick) engine.Moment {
	p := rec.Program
	step := &p.Steps[a.Step]
	i := slices.IndexFunc(rec.Beliefs, func(b engine.Belief) bool {
		return b.Client == a.Client && b.Lock == a.Lock && !a.Decided.Before(b.Start) && a.Decided.Before(b.End)
	})
	if i < 0 || sharesOwner(p, a.Client) || racesWithRelease(rec, a) {
		return a.Decided
	}
	longest := shortestWatchdog(p, a.Client)
	ttl, end := step.TTL, a.Sent.Tick.Plus(min(step.TTL, longest))
	if step.InSession {
		ttl, end = 0, 0
	}
	for k := range rec.Events {
		e := &rec.Events[k]
		if e.Client != a.Client || !e.At.Before(rec.Beliefs[i].End) {
			continue
		}
		lock, _ := rec.About(e)
		asked := min(p.Steps[e.Step].TTL, longest)
		switch {
		case step.InSession && e.Verb == engine.Disconnect && e.At.Before(a.Decided):
			ttl, end = 0, 0
		case step.InSession && e.Outcome == engine.Connected && ttl == 0: // a further connect keeps the session without renewing it
			ttl, end = asked, e.Sent.Plus(asked)
		case step.InSession && e.Verb == engine.Keepalive && e.Outcome == engine.Renewed && e.At.Tick < end:
			end = e.Sent.Plus(ttl)
		case step.InSession || lock != a.Lock || !a.Decided.Before(e.At):
		case e.Verb == engine.Renew && e.Outcome == engine.Renewed && e.At.Tick < end:
			end = e.Sent.Plus(asked)
		case e.Verb == engine.Renew || e.Verb == engine.Acquire: // even an unanswered request may have shortened the lease
			end = min(end, e.Sent.Plus(asked))
		}
	}
	if m := (engine.Moment{Tick: end.Plus(-slack)}); m.Before(rec.Beliefs[i].End) {
		return m
	}
	return rec.Beliefs[i].End
}

// shortestWatchdog returns the least ttl to which an unseen renewal can set a client's lease.
func shortestWatchdog(p *engine.Program, client int32) engine.Tick {
	ttl := engine.Forever
	for i := range p.Steps {
		if s := &p.Steps[i]; s.Client == client && s.Verb == engine.Acquire && s.Watchdog > 0 {
			ttl = min(ttl, s.TTL)
		}
	}
	return ttl
}

// racesWithRelease reports whether a release that the client sent before it heard of a grant may have freed that grant.
func racesWithRelease(rec *engine.Record, a *engine.Attempt) bool {
	return slices.ContainsFunc(rec.Asks, func(k engine.Ask) bool {
		return k.Verb == engine.Release && k.Client == a.Client && k.Lock == a.Lock && k.Sent.Before(a.Decided) && a.Sent.Before(k.Decided)
	})
}

// latestEnd returns from when an attempt certainly gave its client no lock: it was released, or else its ttl passed without any
// renewal and another client was granted the lock.
func latestEnd(rec *engine.Record, a *engine.Attempt) engine.Moment {
	p := rec.Program
	step, end := &p.Steps[a.Step], engine.Never()
	if a.Outcome != engine.Granted || sharesOwner(p, a.Client) {
		return end // a failed acquire can leave a lease
	}
	// A release names one owner id, so it may leave the lease that its client has under another.
	oneOwner := !slices.ContainsFunc(p.Steps, func(s engine.Step) bool {
		return s.Client == a.Client && (s.As || s.Verb == engine.Acquire || s.Verb == engine.Connect) && s.Owner != step.Owner
	})
	for i := range rec.Asks {
		switch k := &rec.Asks[i]; {
		case k.Client != a.Client || k.Lock != a.Lock || k.Decided.Before(a.Sent):
		case k.Verb == engine.Renew:
			return engine.Never()
		case oneOwner && k.Outcome == engine.Released && !k.Nested && a.Decided.Before(k.Sent) && k.Decided.Before(end):
			end = k.Decided
		}
	}
	if step.InSession || step.Watchdog > 0 || step.Shared || p.SettingsOf(a.Lock).Permits > 1 {
		return end
	}
	for i := range rec.Grants {
		g := &rec.Grants[i]
		other := &rec.Attempts[g.Attempt]
		if g.Client != a.Client && other.Lock == a.Lock && a.Decided.Before(other.Sent) && g.Heard.Tick >= a.Decided.Tick.Plus(step.TTL) && g.Heard.Before(end) {
			end = g.Heard
		}
	}
	return end
}

// sharesOwner reports whether another client can renew or release a client's locks under the same owner id.
func sharesOwner(p *engine.Program, client int32) bool {
	for i := range p.Steps {
		if s := &p.Steps[i]; s.Client != client && (s.As || s.Verb == engine.Acquire) && p.AsksAs(client, s.Owner) {
			return true
		}
	}
	return false
}
