package walk

import "dlock/engine"

// Holds tells whether a client's leases of a lock live, by the servers' own clocks, on a quorum of servers that are up. It is for
// searches, of at most 64 clients; a finished run is judged from its record.
func (w *Walk) Holds(client, lock int32) bool {
	n := 0
	for sv, end := w.parts(lock); sv < end; sv++ {
		w.world.Settle(sv)
		if s := &w.world.Servers[sv]; s.Crash == engine.None && s.Live && s.Voters&(1<<client) != 0 {
			n++
		}
	}
	return n >= w.p.SettingsOf(lock).Quorum
}

// parts gives the first of the servers' parts for a lock, and the one behind the last.
func (w *Walk) parts(lock int32) (first, end int32) {
	n := int32(w.p.Settings.Servers)
	return lock * n, (lock + 1) * n
}

// Free tells whether a server's part for a lock would not refuse a client that asks for a ttl at a tick before which nothing happens any more;
// Forever is the end of time.
func (w *Walk) Free(client, part int32, ttl, at engine.Tick) bool {
	s, c := &w.world.Servers[part], &w.world.Clients[client]
	set := w.p.SettingsOf(s.Lock)
	if at != engine.Forever {
		w.world.Now.Tick = max(w.world.Now.Tick, at)
	}
	w.world.Settle(part)
	switch {
	case s.Crash != engine.None:
		return false
	case !s.Held:
		return true
	}
	clock, end, over := s.Clock.At(at), s.Ended, !s.Live
	switch {
	case set.Judge == engine.JudgeCaller:
		clock, end = c.Clock.At(at), s.Stamp
		over = clock >= end
	case set.Judge == engine.JudgeCallerTTL:
		end = s.LastVote.Plus(set.TTL(ttl))
		over = clock >= end
	case set.Judge == engine.JudgeObserved:
		clock, end = c.Clock.At(at), w.unseenExpiry[w.pair(client, part)]
		if expiry, seen := w.lastSight(client, part); seen {
			end = expiry
		}
		over = clock >= end
	case s.Live && at == engine.Forever && s.Due != engine.Forever:
		end, over = s.Stamp, true
	}
	if end == engine.Forever || !over {
		return set.Reentrant && s.Owner == w.world.Standing(client, s.Lock).Owner
	}
	return clock >= end.Plus(set.LockDelay)
}

// Admits is Free for an acquire. One that steals is refused by no server that is up.
func (w *Walk) Admits(s *engine.Step, part int32, at engine.Tick) bool {
	return w.Free(s.Client, part, s.TTL, at) || s.Steal && w.world.Servers[part].Crash == engine.None
}

// Renews tells whether the watchdog of a client that waits at the horizon was never stopped. It is for programs with one lock.
func (w *Walk) Renews(client int32) bool { return w.world.Standing(client, 0).Watchdog != 0 }

// SetBeliefsAside says that the caller no longer asks who believes what. It changes nothing where the clients' own work depends
// on it.
func (w *Walk) SetBeliefsAside() { w.beliefsAside = !w.uses.told }

// BeliefsAside tells whether snapshots leave beliefs out.
func (w *Walk) BeliefsAside() bool { return w.beliefsAside }
