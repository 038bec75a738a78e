package facts

import (
	"cmp"
	"slices"

	"dlock/audit"
	"dlock/engine"
)

// Leak is a hold that outlasts its client's use of the lock: the client crashed, or its release freed no quorum.
type Leak struct {
	Client int32
	From   engine.Moment // when its client crashed or released
	Crash  bool
	End    engine.Tick // when the lock is free again, Forever if nothing frees it
}

// Leaks lists the leaks of a run by when they begin, ascending.
func (t *Trace) Leaks() []Leak {
	var leaks []Leak
	for _, h := range t.leased() {
		var last *engine.Belief
		for _, b := range Places(t.Beliefs, h.Client) {
			if b := &t.Record.Beliefs[b]; b.Start.Tick < h.End && h.Start <= b.End.Tick {
				last = b
			}
		}
		if last == nil || last.End.Tick >= h.End {
			continue
		}
		crash := last.Ended == engine.ByCrash
		if crash || last.Ended == engine.ByRelease && !t.releasedAt(last, h.End) {
			leaks = append(leaks, Leak{h.Client, last.End, crash, t.freeOf(h.Client, h.End)})
		}
	}
	slices.SortStableFunc(leaks, func(a, b Leak) int {
		if a.From.Before(b.From) {
			return -1
		}
		return 1
	})
	return leaks
}

// leased returns the intervals in which a client has leases on a quorum of servers, up or down: a crash interrupts a hold, but
// frees nothing.
func (t *Trace) leased() []audit.Interval {
	if !slices.ContainsFunc(t.Record.Faults, func(f engine.Fault) bool { return f.Kind == engine.FaultServerCrash }) {
		return t.Audit.Holders
	}
	rec := *t.Record
	rec.Faults = nil
	var out []audit.Interval
	for _, h := range audit.Holds(&rec) {
		if h.Start.Tick < h.End.Tick {
			out = append(out, audit.Interval{Client: h.Client, Start: h.Start.Tick, End: h.End.Tick})
		}
	}
	return out
}

// freeOf returns the first tick, from the end of a client's hold on, at which a quorum of servers is up and has no lease of that hold.
func (t *Trace) freeOf(client int32, at engine.Tick) engine.Tick {
	ends := make([]engine.Tick, t.Settings().Servers)
	for s := range ends {
		if l := t.LivingAt(int32(s), client, engine.Moment{Tick: at}); l != nil && l.Client == client {
			ends[s] = l.End.Tick
		}
	}
	for at != engine.Forever {
		for i := range t.Record.Faults {
			// A server that crashes in this tick was still up when the tick began.
			if f := &t.Record.Faults[i]; f.Kind == engine.FaultServerCrash && f.Start.Tick < at {
				ends[f.Server] = max(ends[f.Server], f.End.Tick)
			}
		}
		next := slices.Sorted(slices.Values(ends))[min(t.Settings().Quorum, len(ends))-1]
		if next <= at {
			break
		}
		at = next
	}
	return at
}

// KeptAlive tells whether a leak ends only because the horizon stopped the keepalives of its session.
func (t *Trace) KeptAlive(k Leak) bool {
	if k.End <= t.Settings().Horizon {
		return false
	}
	for of := range t.Unattended() {
		if of.Session > 0 && slices.ContainsFunc(Places(t.LeasesBy, k.Client), func(i int32) bool {
			l := &t.Record.Leases[i]
			return l.Session == of.Session && l.End.Tick == k.End && l.Ended == engine.RanOut
		}) {
			return true
		}
	}
	return false
}

// Delayed tells whether a lock-delay begins at the end of a leak.
func (t *Trace) Delayed(k Leak) bool {
	return t.Settings().LockDelay > 0 && slices.ContainsFunc(Places(t.LeasesBy, k.Client), func(i int32) bool {
		l := &t.Record.Leases[i]
		return l.End.Tick == k.End && l.Ended == engine.RanOut && !l.Shared
	})
}

// Outlasts tells whether a leaked lease refused somebody after its end, because the asker judged it by its own clock or ttl.
func (t *Trace) Outlasts(k Leak) bool {
	return slices.ContainsFunc(t.Record.Votes, func(v engine.Vote) bool {
		return v.Holder == k.Client && v.Applied.Tick >= k.End && t.Outlived(&v)
	})
}

// releasedAt reports whether the release that ended a belief freed its lease at a tick: it was only under way before.
func (t *Trace) releasedAt(b *engine.Belief, at engine.Tick) bool {
	asks, client, landed := t.Record.Asks, b.Client, false
	i, _ := slices.BinarySearchFunc(asks, b.End.Tick, func(a engine.Ask, sent engine.Tick) int { return cmp.Compare(a.Sent.Tick, sent) })
	for ; !landed && i < len(asks) && asks[i].Sent.Tick == b.End.Tick; i++ {
		landed = asks[i].Client == client && slices.ContainsFunc(t.Replies[i], func(r int32) bool { return t.Record.Replies[r].Applied.Tick == at })
	}
	return landed && slices.ContainsFunc(Places(t.LeasesBy, client), func(i int32) bool {
		l := &t.Record.Leases[i]
		return l.End.Tick == at && l.Ended == engine.ByRelease
	})
}

// KeptWaiting lists the clients that a leaked lease refused or kept in the queue, ascending.
func (t *Trace) KeptWaiting(leaks []Leak) []int32 {
	waited := make([]bool, len(t.Record.Program.Clients))
	for i := range t.Record.Votes {
		v := &t.Record.Votes[i]
		a := At(t.Record.Attempts, v.Attempt)
		if v.Kind != engine.VoteNo || a == nil || waited[a.Client] {
			continue
		}
		waited[a.Client] = slices.ContainsFunc(leaks, func(k Leak) bool {
			if !k.From.Before(v.Applied) || v.Applied.Tick >= k.End {
				return false
			}
			l := t.LivingAt(v.Server, k.Client, v.Applied)
			return l != nil && l.Client == k.Client
		})
	}
	for i := range t.Record.Places {
		p := &t.Record.Places[i]
		waited[p.Client] = waited[p.Client] || slices.ContainsFunc(leaks, func(k Leak) bool { return p.Joined.Tick < k.End && k.From.Before(p.End) })
	}
	var clients []int32
	for c, is := range waited {
		if is {
			clients = append(clients, int32(c))
		}
	}
	return clients
}

// LostPlaces lists the places in the queue that clients lost while they waited, of clients that live and are not granted the lock
// afterwards. Of several of one client it has the last.
func (t *Trace) LostPlaces() []*engine.Place {
	var lost []*engine.Place
	for c := range t.Queued {
		for _, i := range slices.Backward(t.Queued[c]) {
			p := &t.Record.Places[i]
			served := slices.ContainsFunc(t.Record.Grants, func(g engine.Grant) bool { return g.Client == p.Client && p.Joined.Before(g.Heard) })
			dead := slices.ContainsFunc(t.Record.Faults, func(f engine.Fault) bool { return f.Kind == engine.FaultClientCrash && f.Client == p.Client })
			waits := p.End.Before(t.Record.Attempts[p.Attempt].Decided)
			if waits && !served && !dead && (p.Ended == engine.PlaceOver || p.Ended == engine.PlaceLost) {
				lost = append(lost, p)
			}
			break
		}
	}
	return lost
}
