package walk

import (
	"slices"

	"dlock/engine"
)

// Holds tells whether a client's exclusive leases of a lock live, by the servers' own clocks, on a quorum of servers that are up. It is for
// searches, of at most 64 clients; a finished run is judged from its record.
func (w *Walk) Holds(client, lock int32) bool {
	n := 0
	for sv, end := w.parts(lock); sv < end; sv++ {
		for part := sv; part != engine.None; part = w.nextPlace(part) {
			w.world.Settle(part)
			if s := &w.world.Servers[part]; s.Crash == engine.None && s.Live && !s.Shared && s.Voters&(1<<client) != 0 {
				n++
				break
			}
		}
	}
	return n >= w.p.SettingsOf(lock).Quorum
}

// parts gives the first of the servers' parts for a lock, and the one behind the last.
func (w *Walk) parts(lock int32) (first, end int32) {
	n := int32(w.p.Settings.Servers)
	return lock * n, (lock + 1) * n
}

// nextPlace returns the next place for a lease of the same lock at the same server, or None.
func (w *Walk) nextPlace(part int32) int32 {
	if next := w.world.Servers[part].Next; next != 0 {
		return next
	}
	return engine.None
}

// nthPlace returns a place of a server's part for a lock.
func (w *Walk) nthPlace(sv, n int32) int32 {
	for range n {
		sv = w.nextPlace(sv)
	}
	return sv
}

// firstPlace returns the part by which the record names a place.
func (w *Walk) firstPlace(part int32) int32 {
	if s, n := &w.world.Servers[part], int32(w.p.Settings.Servers); s.Place > 0 {
		return s.Lock*n + part%n
	}
	return part
}

// reaches reports whether a server is up and a client is not cut off from it.
func (w *Walk) reaches(client, part int32) bool {
	return w.world.Servers[part].Crash == engine.None && w.world.Cuts[int(client)*(len(w.world.Servers)+1)+int(part)] == 0
}

// Free tells whether a server's part for a lock would not refuse a client that asks for a ttl at a tick before which nothing happens any more;
// Forever is the end of time.
func (w *Walk) Free(client, part int32, ttl, at engine.Tick) bool {
	if at != engine.Forever {
		w.world.Now.Tick = max(w.world.Now.Tick, at)
	}
	return w.admits(&engine.Step{Client: client, TTL: ttl}, w.world.Standing(client, w.world.Servers[part].Lock).Owner, part, at, nil)
}

// stale implements walkhook.Extension.Stale. With permits, as many tokens are current as there are permits.
func (w *Walk) stale(resource int32, token int64) bool {
	permits := w.p.SettingsOf(w.p.GuardOf(resource)).Permits
	if permits <= 1 {
		w.Accepted[resource] = max(w.Accepted[resource], token)
		return token < w.Accepted[resource]
	}
	newest := insert(w.newest[resource], token)
	stale := len(newest) > permits && newest[0] == token
	w.newest[resource] = slices.Delete(newest, 0, max(len(newest)-permits, 0))
	return stale
}

// SetBeliefsAside says that the caller no longer asks who believes what. It changes nothing where the clients' own work depends
// on it.
func (w *Walk) SetBeliefsAside() { w.beliefsAside = !w.uses.told }

// BeliefsAside tells whether snapshots leave beliefs out.
func (w *Walk) BeliefsAside() bool { return w.beliefsAside }
