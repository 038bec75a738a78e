package facts

import (
	"slices"

	"dlock/engine"
)

// Loss is how a client came not to hold the lock.
type Loss struct {
	Granted  bool          // it was granted the lock before, or learned in another way that it holds it
	Voted    bool          // a quorum had voted for it, if it was not granted the lock
	Lease    *engine.Lease // the last of its leases to end, which took the quorum away or found it gone; nil if none did
	Servers  []int32       // on which its leases ended like that one, ascending; none if it was on all
	Releaser int32         // another client that released the lease under a shared owner id, None if none did
}

// LossOf gives how a client lost the lock that a write with a token, which lands at a tick, leans on.
func (t *Trace) LossOf(client int32, when engine.Tick, token int64) Loss {
	l := Loss{Releaser: engine.None, Granted: t.ToldBy(client, when) ||
		slices.ContainsFunc(t.Record.Grants, func(g engine.Grant) bool { return g.Client == client && g.Heard.Tick <= when }) ||
		slices.ContainsFunc(t.Record.Leases, func(l engine.Lease) bool { // a renewal can take the lock, too
			return l.Client == client && l.Attempt == engine.None && l.Start.Tick <= when
		})}
	if !l.Granted {
		l.Voted = slices.ContainsFunc(t.Record.Attempts, func(a engine.Attempt) bool { return a.Client == client && a.Cast.Tick <= when })
		return l
	}
	for i := range t.Record.Leases {
		o := &t.Record.Leases[i]
		if o.Client == client && o.Token <= token && o.End.Tick <= when && o.Ended != engine.ByHandback &&
			(l.Lease == nil || !o.End.Before(l.Lease.End)) {
			l.Lease = o
		}
	}
	if l.Lease != nil {
		l.Servers = t.endedLike(l.Lease)
		if l.Lease.Ended == engine.ByRelease {
			l.Releaser = t.Releaser(l.Lease)
		}
	}
	return l
}

// endedLike lists the servers on which an attempt's leases ended like this one, none if they did so on all of its servers.
func (t *Trace) endedLike(like *engine.Lease) []int32 {
	var servers []int32
	all := true
	for i := range t.Record.Leases {
		switch l := &t.Record.Leases[i]; {
		case l.Client != like.Client || l.Attempt != like.Attempt:
		case l.Ended == like.Ended && l.End.Tick == like.End.Tick:
			servers = append(servers, l.Server)
		default:
			all = false
		}
	}
	if all {
		return nil
	}
	slices.Sort(servers)
	return slices.Compact(servers)
}
