package facts

import "dlock/engine"

// Upkeep names what somebody renews in the background: a client's leases, or a session.
type Upkeep struct{ Client, Session int32 }

// Unattended gives what was renewed in the background until the horizon stopped that, with the moment of the last good renewal. Without
// the horizon it would have gone on.
func (t *Trace) Unattended() map[Upkeep]engine.Moment {
	horizon := t.Settings().Horizon
	last := map[Upkeep]engine.Moment{}
	for i := range t.Record.Events {
		e := &t.Record.Events[i]
		of := Upkeep{Client: e.Client}
		switch e.Verb {
		case engine.Connect, engine.Keepalive, engine.Disconnect:
			if a := At(t.Record.Asks, e.Index); a != nil {
				of.Session = a.Session
			}
		case engine.Acquire, engine.Renew, engine.Release, engine.WatchdogStop:
		case engine.Crash, engine.KeepaliveStop:
			for k := range last {
				if k.Client == e.Client && (e.Verb == engine.Crash || k.Session > 0) {
					delete(last, k)
				}
			}
			continue
		default:
			continue
		}
		if e.Outcome == engine.Sent || e.Verb == engine.Release && e.Index != engine.None && t.Record.Asks[e.Index].Nested {
			continue
		}
		every := t.Step(e.Step).Watchdog
		good := e.Outcome == engine.Granted || e.Outcome == engine.Connected || e.Background && e.Outcome == engine.Renewed
		switch stops := e.Verb == engine.Release || e.Verb == engine.Disconnect || e.Verb == engine.WatchdogStop; {
		case good && every > 0 && e.Sent+every > horizon:
			last[of] = e.At
		case good || e.Background || stops:
			delete(last, of)
		}
	}
	return last
}
