package facts

import (
	"slices"

	"dlock/engine"
)

// LapseKind is why a lease was not renewed in time.
type LapseKind uint8

// The reasons for a lapse.
const (
	NotRenewed     LapseKind = iota // nothing tried to renew it
	GrantLate                       // it was over before its client heard of the grant
	RenewalStopped                  // a step stopped the watchdog or the keepalives
	HolderCut                       // its client could not reach the server
	HolderPaused                    // its client was paused
	ServerDown                      // its server was down
	RenewalFailed                   // a renewal was sent in time and did not succeed in time
	RenewalTooRare                  // the renewal period is no shorter than the ttl
)

// Lapse explains a lease that ran out or was taken over.
type Lapse struct {
	Kind     LapseKind
	From, To engine.Tick // of the cause; To is set for intervals only
	Period   engine.Tick // of the watchdog or the keepalives, 0 without any
	Renewed  bool        // at least one renewal succeeded
}

// upkeepOf returns the step that sets a lease's ttl and renewal period: its acquire, or its session's connect.
func (t *Trace) upkeepOf(l *engine.Lease) *engine.Step {
	step := engine.None
	if a := At(t.Record.Attempts, l.Attempt); a != nil {
		step = a.Step
	}
	for i := 0; l.Session > 0 && i < len(t.Record.Events) && t.Record.Events[i].At.Before(l.End); i++ {
		e := &t.Record.Events[i]
		if a := At(t.Record.Asks, e.Index); e.Verb == engine.Connect && a != nil && a.Session == l.Session {
			step = e.Step
		}
	}
	return t.Step(step)
}

// renewalsOf returns the last successful renewal of a lease and the first unsuccessful one after it. Either may be nil.
func (t *Trace) renewalsOf(l *engine.Lease) (good, failed *engine.Ask) {
	for i := range t.Record.Asks {
		a := &t.Record.Asks[i]
		renews := a.Verb == engine.Renew && a.Client == l.Client || a.Verb == engine.Keepalive && l.Session > 0 && a.Session == l.Session
		switch {
		case !renews || a.Sent.Before(l.Start) || !a.Sent.Before(l.End):
		case a.Outcome == engine.Renewed:
			good, failed = a, nil
		case failed == nil:
			failed = a
		}
	}
	return good, failed
}

// LapseOf returns why a lease was not renewed before its end.
func (t *Trace) LapseOf(l *engine.Lease) Lapse {
	upkeep, since := t.upkeepOf(l), l.Start
	good, failed := t.renewalsOf(l)
	if good != nil {
		since = good.Sent
	}
	lapse := func(k LapseKind, from, to engine.Tick) Lapse { return Lapse{k, from, to, upkeep.Watchdog, good != nil} }
	stop := engine.WatchdogStop
	if l.Session > 0 {
		stop = engine.KeepaliveStop
	}
	for i := range t.Record.Events {
		if e := &t.Record.Events[i]; e.Verb == stop && e.Client == l.Client && since.Before(e.At) && e.At.Before(l.End) {
			return lapse(RenewalStopped, e.At.Tick, 0)
		}
	}
	for i := range t.Record.Faults {
		switch f := &t.Record.Faults[i]; {
		case f.Server != l.Server || !f.Start.Before(l.End):
		case f.End.Before(l.End) && (failed == nil || f.End.Before(failed.Sent)): // over before it could matter
		case f.Kind == engine.FaultCut && f.Client == l.Client:
			return lapse(HolderCut, f.Start.Tick, f.End.Tick)
		case f.Kind == engine.FaultServerCrash && failed != nil:
			return lapse(ServerDown, f.Start.Tick, f.End.Tick)
		}
	}
	for _, i := range Places(t.Pauses, l.Client) {
		if p := &t.Record.Pauses[i]; p.Start.Before(l.End) && l.End.Tick <= p.End {
			return lapse(HolderPaused, p.Start.Tick, p.End)
		}
	}
	switch a := At(t.Record.Attempts, l.Attempt); {
	case a != nil && a.Outcome == engine.Granted && a.Sent.Tick < a.Decided.Tick && l.End.Tick <= a.Decided.Tick:
		return lapse(GrantLate, a.Decided.Tick, 0)
	case failed != nil:
		return lapse(RenewalFailed, failed.Sent.Tick, 0)
	case upkeep.Watchdog > 0 && upkeep.Watchdog >= t.Settings().TTL(upkeep.TTL):
		return lapse(RenewalTooRare, since.Tick, 0)
	}
	return lapse(NotRenewed, since.Tick, 0)
}

// EndedBy returns the release or disconnect that ended a lease, or nil.
func (t *Trace) EndedBy(l *engine.Lease) *engine.Ask {
	for i := range t.Record.Replies {
		r := &t.Record.Replies[i]
		if a := At(t.Record.Asks, r.Ask); a != nil && r.Server == l.Server && r.Applied == l.End &&
			(a.Verb == engine.Release || a.Verb == engine.Disconnect) {
			return a
		}
	}
	return nil
}

// LastBelief returns the last belief of a client that began at or before a tick, or nil.
func (t *Trace) LastBelief(client int32, at engine.Tick) *engine.Belief {
	for _, i := range slices.Backward(Places(t.Beliefs, client)) {
		if b := &t.Record.Beliefs[i]; b.Start.Tick <= at {
			return b
		}
	}
	return nil
}
