package audit

import (
	"maps"
	"slices"
	"testing"

	"dlock/engine"
	"dlock/internal/testutil/randprog"
)

func twinDeadlock(rec *engine.Record) bool { return len(twinStuck(rec, twinKept(rec)[0])) > 0 }

// twinKept returns for each lock the leases that are renewed for ever and never released, with their next renewal. It tries every set of
// clients as those that never release, and unites the sets whose members then all wait for ever.
func twinKept(locks ...*engine.Record) []map[int]engine.Tick {
	type renewed struct {
		lock, lease int
		next        engine.Tick
		holder      int // as a bit; 0 for nobody
	}
	var all []renewed
	holders := 0
	for lock, rec := range locks {
		for i := range rec.Leases {
			if next, holder := twinRenewal(rec, &rec.Leases[i]); next > 0 {
				all, holders = append(all, renewed{lock, i, next, holder}), holders|holder
			}
		}
	}
	keptBy := func(set int) []map[int]engine.Tick {
		kept := make([]map[int]engine.Tick, len(locks))
		for i := range kept {
			kept[i] = map[int]engine.Tick{}
		}
		for _, r := range all {
			if r.holder&^set == 0 {
				kept[r.lock][r.lease] = r.next
			}
		}
		return kept
	}
	union := 0
	for set := holders; set > 0; set = (set - 1) & holders {
		stuck := 0
		for lock, kept := range keptBy(set) {
			for c := range maps.Keys(twinStuck(locks[lock], kept)) {
				stuck |= 1 << c
			}
		}
		if set&^stuck == 0 {
			union |= set
		}
	}
	return keptBy(union)
}

// twinRenewal looks for a grant or a connect whose renewals would keep a lease for ever.
func twinRenewal(rec *engine.Record, l *engine.Lease) (next engine.Tick, holder int) {
	p := rec.Program
	if l.End.Tick <= p.Settings.Horizon || l.Ended != engine.RanOut && l.Ended != engine.Open ||
		slices.ContainsFunc(rec.Events, func(e engine.Event) bool {
			return l.End.Before(e.At) && (e.Verb == engine.Disconnect && rec.Asks[e.Index].Session == l.Session ||
				e.Verb == engine.Release && (!p.Settings.OwnerCheck || p.SpeaksAs(&p.Steps[e.Step], l.Owner)))
		}) {
		return 0, 0
	}
	for i, e := range rec.Events {
		if !twinStarts(rec, &e, l.Session) || slices.ContainsFunc(rec.Events[i+1:], func(o engine.Event) bool {
			return o.Client == e.Client && twinStops(rec, &o, l.Session)
		}) {
			continue
		}
		switch next = twinKeepsUp(rec, &e, l); {
		case next == 0:
		case l.Session == 0 && (!p.Settings.OwnerCheck || ownerOf(rec, e.Client) == l.Owner):
			return next, 1 << e.Client
		case slices.ContainsFunc(rec.Sessions, func(s engine.SessionSpan) bool {
			return s.Session == l.Session && !e.At.Before(s.Start) && endOf(p.Settings.Horizon).Before(s.End)
		}):
			for _, b := range rec.Beliefs {
				if b.Ended == engine.Open && (b.Client == l.Client || ownerOf(rec, b.Client) == l.Owner) {
					return next, 1 << b.Client
				}
			}
			return next, 0
		}
	}
	return 0, 0
}

// twinStarts tells whether an event starts the keepalives of a session, or with session 0 a watchdog.
func twinStarts(rec *engine.Record, e *engine.Event, session int32) bool {
	return rec.Program.Steps[e.Step].Watchdog > 0 &&
		(session == 0 && e.Outcome == engine.Granted || e.Outcome == engine.Connected && rec.Asks[e.Index].Session == session)
}

// twinStops tells whether an event stops or replaces them.
func twinStops(rec *engine.Record, e *engine.Event, session int32) bool {
	switch e.Verb {
	case engine.Crash, engine.ClientRestart:
		return true
	case engine.WatchdogStop:
		return session == 0
	case engine.Notice:
		if s := rec.Program.Steps[e.Step]; s.Verb == engine.Connect {
			return rec.Program.SessionOf(s.Owner) == session
		}
		return e.Background && session == 0
	case engine.Renew:
		return session == 0 && e.Background && e.Outcome == engine.Lost && rec.Program.Settings.LossNotice == engine.LossSilent
	case engine.Release, engine.Disconnect:
		if rec.Asks[e.Index].Nested {
			return session == 0 && e.Outcome.Is(engine.Expired)
		}
		return rec.Asks[e.Index].Session == session && rec.Asks[e.Index].Sent == e.At
	case engine.Keepalive:
		return rec.Asks[e.Index].Session == session && e.Outcome == engine.Lost && (!e.Background || rec.Program.Settings.LossNotice != engine.LossByDeadline)
	case engine.KeepaliveStop:
		if s := rec.Program.Steps[e.Step]; s.As {
			return session != 0 && rec.Program.SessionOf(s.Owner) == session
		}
		for _, a := range slices.Backward(rec.Asks) {
			if a.Verb == engine.Connect && a.Client == e.Client && a.Sent.Before(e.At) {
				return a.Session == session
			}
		}
	}
	return twinStarts(rec, e, session)
}

// twinKeepsUp plays the renewals after the horizon one by one. It returns the tick of the first, or 0 if the lease runs out.
func twinKeepsUp(rec *engine.Record, start *engine.Event, l *engine.Lease) engine.Tick {
	s, set := rec.Program.Steps[start.Step], rec.Program.Settings
	first := start.At.Tick + s.Watchdog
	for _, e := range rec.Events {
		if e.Background && e.Client == start.Client && (e.Verb == engine.Renew || e.Verb == engine.Keepalive) && rec.Asks[e.Index].Session == l.Session {
			first = max(first, e.Sent+s.Watchdog)
		}
	}
	for first <= set.Horizon {
		first += s.Watchdog
	}
	end, lands := l.End.Tick, false
	if end == engine.Forever {
		end = set.TTL(s.TTL).Plus(first - s.Watchdog)
	}
	for t := first; t < first+rec.Last+200; t += s.Watchdog {
		if end <= t {
			return 0
		}
		lands = twinUp(rec, l.Server, endOf(t)) && !slices.ContainsFunc(rec.Pauses, func(p engine.PauseOp) bool {
			return p.Client == start.Client && p.Start.Tick <= t && t < p.End
		}) && !slices.ContainsFunc(rec.Faults, func(f engine.Fault) bool {
			return f.Kind == engine.FaultCut && f.Client == start.Client && f.Server == l.Server && within(endOf(t), f.Start, f.End)
		})
		if lands {
			end = set.TTL(s.TTL).Plus(t)
		}
	}
	if !lands {
		return 0
	}
	return first
}

// With judge caller-ttl, a reentrant client's own lease admits it just after each renewal, however short the ttl it asks for.
func TestOwnRenewedLeaseIsNoDeadlock(t *testing.T) {
	for _, p := range []*engine.Program{randprog.New(2975, randprog.All), randprog.New(2011, randprog.All|randprog.Queues)} {
		if n := Judge(engine.Run(p)).Counts[Deadlock]; n != 0 {
			t.Errorf("deadlock %d, want 0", n)
		}
	}
}
