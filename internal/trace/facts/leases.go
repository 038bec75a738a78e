package facts

import (
	"iter"
	"slices"

	"dlock/audit"
	"dlock/engine"
)

// LivingAt gives the one of a server's leases that lives at a moment, nil if none does. Of several it is the client's, if there is one;
// engine.None is anybody.
func (t *Trace) LivingAt(server, client int32, m engine.Moment) *engine.Lease {
	var found *engine.Lease
	for l := range t.living(server, m) {
		if found == nil || l.Client == client {
			found = l
		}
	}
	return found
}

// living gives the leases that live on a server at a moment, by its places. In each place the last one that began before the moment is
// the only one that can.
func (t *Trace) living(server int32, m engine.Moment) iter.Seq[*engine.Lease] {
	return func(yield func(*engine.Lease) bool) {
		for place := range t.places {
			if l := t.LastBegun(Places(t.onPlace, server*t.places+place), m); l != nil && m.Before(l.End) && !yield(l) {
				return
			}
		}
	}
}

// Renewed gives the lease that a server moved or opened for a renewal, engine.None if it did neither. Of several it is the asker's.
func (t *Trace) Renewed(r *engine.Reply) int32 {
	found := engine.None
	if r.Outcome != engine.Renewed {
		return found
	}
	for place := range t.places {
		leases := Places(t.onPlace, r.Server*t.places+place)
		for n := len(leases) - 1; n >= 0; n-- {
			l := &t.Record.Leases[leases[n]]
			if r.Applied.Before(l.Start) {
				continue
			}
			if r.Applied.Before(l.End) && (found == engine.None || l.Client == t.Record.Asks[r.Ask].Client) {
				found = leases[n]
			}
			break
		}
	}
	return found
}

// KeepsQuorum tells whether leases of a client that live at a moment go on beyond its tick on a quorum of servers. A client that
// holds the lock after the tick may have taken it anew.
func (t *Trace) KeepsQuorum(client int32, m engine.Moment) bool {
	n := 0
	for s := range int32(t.Settings().Servers) {
		if l := t.LivingAt(s, client, m); l != nil && l.Client == client && l.End.Tick > m.Tick {
			n++
		}
	}
	return n >= t.Settings().Quorum
}

// Promised tells whether a server's promise to a client still runs at a moment.
func (t *Trace) Promised(client int32, m engine.Moment) bool {
	return slices.ContainsFunc(t.Record.Promises, func(p engine.Promise) bool {
		return p.Client == client && p.Start.Before(m) && m.Before(p.End)
	})
}

// SomeoneHolds tells whether any client holds the lock at a tick.
func (t *Trace) SomeoneHolds(when engine.Tick) bool {
	return slices.ContainsFunc(t.Holds, func(holds []int32) bool {
		i, ok := Cover(holds, when, func(i int32) engine.Tick { return t.Audit.Holders[i].End })
		return ok && t.Audit.Holders[i].Start <= when
	})
}

// LetInAgain tells whether a promise comes from a reentrant vote: its client shares the owner id of somebody else's lease.
func (t *Trace) LetInAgain(p *engine.Promise) bool {
	return slices.ContainsFunc(t.Record.Votes, func(v engine.Vote) bool {
		return v.Kind == engine.VoteAgain && v.Server == p.Server && v.Applied == p.Start
	})
}

// LetInto gives the lease of somebody else that a client shares since its last grant before a moment, nil if there is none.
func (t *Trace) LetInto(client int32, m engine.Moment) *engine.Lease {
	for i := len(t.Record.Grants) - 1; i >= 0; i-- {
		g := &t.Record.Grants[i]
		if g.Client != client || !g.Cast.Before(m) {
			continue
		}
		for server := range int32(t.Settings().Servers) {
			if l := t.LivingAt(server, client, g.Cast); g.Again && l != nil && l.Client != client && t.Record.Program.AsksAs(client, l.Owner) {
				return l
			}
		}
		return nil
	}
	return nil
}

// OverlapOf gives an overlap of the two clients of a double hold, in its stretch.
func (t *Trace) OverlapOf(f *audit.Finding) *audit.Finding {
	return Find(t.Audit.Findings, func(o *audit.Finding) bool {
		return o.Law == audit.Overlap && o.T <= f.T && f.T < o.End && SamePair(o, f)
	})
}

// Releaser gives the client that gave back a lease of another's under the owner id that they share, None if the lease's own
// client did.
func (t *Trace) Releaser(l *engine.Lease) int32 {
	other := engine.None
	for i := range t.Record.Events {
		e := &t.Record.Events[i]
		a := At(t.Record.Asks, e.Index)
		switch {
		case e.Verb != engine.Release || a == nil || l.End.Before(a.Sent) || a.Decided.Before(l.End):
		case e.At == l.End: // it landed where it was decided
			if e.Client == l.Client {
				return engine.None
			}
			return e.Client
		case e.Client == l.Client:
			return engine.None
		case other == engine.None && t.Record.Program.SpeaksAs(t.Step(e.Step), l.Owner):
			other = e.Client
		}
	}
	return other
}

// Outlived tells whether what refused a vote was a lease that had ended by its server's own clock: its asker, who judges it
// by itself, saw it otherwise.
func (t *Trace) Outlived(v *engine.Vote) bool {
	return t.Settings().Judge != engine.JudgeServer && v.Holder >= 0 && t.LivingAt(v.Server, v.Holder, v.Applied) == nil
}

// Shares tells whether a client has a lease at a tick that it shares: it may read, and not write.
func (t *Trace) Shares(client int32, at engine.Tick) bool {
	return slices.ContainsFunc(Places(t.LeasesBy, client), func(i int32) bool {
		l := &t.Record.Leases[i]
		return l.Shared && l.Start.Tick <= at && at < l.End.Tick
	})
}

// maxCrowd is of how many places at a server the leases are looked up for every refusal: nobody reads more names than that.
const maxCrowd = 10

// Crowd gives for each lease that lives on a server at a moment its client, in the order in which they came; none where a server has room for more
// than a reader could tell apart.
func (t *Trace) Crowd(server int32, m engine.Moment) []int32 {
	if t.places > maxCrowd {
		return nil
	}
	leases := slices.SortedFunc(t.living(server, m), func(a, b *engine.Lease) int { return Order(a.Start, b.Start) })
	var clients []int32
	for _, l := range leases {
		clients = append(clients, l.Client)
	}
	return clients
}

// SamePair reports whether two findings are about the same two clients.
func SamePair(a, b *audit.Finding) bool {
	return a != nil && b != nil && (a.Client == b.Client && a.Other == b.Other || a.Client == b.Other && a.Other == b.Client)
}
