package audit

import "dlock/engine"

// doubleHold: two clients have promises of a quorum at the same moment. Counted in pairs of clients.
//
// This is mutual exclusion at the lock itself.
// One overlapping promise on one server breaks overlap and leaves the lock intact; only when enough of them come
// together do two clients hold it. An acquire with a quorum of its own makes one of as many promises as it counted to, until its
// client is promised something else. A finding's End equals its T when the two met within one tick only.
func (a *Auditor) doubleHold(rec *engine.Record, into *Report) {
	a.promised = a.findPromised(rec, a.promised[:0], false)
	if a.shared {
		a.promised = apart(a.promised, a.findPromised(rec, nil, true))
	}
	a.meet(DoubleHold, rec, a.promised, into)
}

// findPromised lists the stretches in which a client has promises of a quorum: any promises, or those that it does not share.
func (a *Auditor) findPromised(rec *engine.Record, out []stretch, alone bool) []stretch {
	t := a.begin(rec)
	for i := range a.edges {
		e := &a.edges[i]
		p := &rec.Promises[e.index]
		switch {
		case alone && p.Shared:
		case e.kind == edgeOff:
			a.leave(t, p.Client, p.Server)
		default:
			if a.need[p.Client] = t.quorum; p.Need > 0 {
				a.need[p.Client] = p.Need
			}
			a.move(p.Client, 0) // its need can change while its count does not
			a.enter(t, p.Client, p.Server)
		}
		if i+1 == len(a.edges) || a.edges[i+1].at != e.at {
			out = a.settle(e.at, p.Line, out)
		}
	}
	return out
}
