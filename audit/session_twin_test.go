package audit

import (
	"slices"
	"testing"

	"dlock/engine"
	"dlock/internal/testutil/randprog"
)

// twinOutlived gives the moment at which keepalives have moved a quorum of an attempt's leases although its client was down.
func twinOutlived(rec *engine.Record, attempt int32, quorum int) engine.Moment {
	var moved []engine.Moment
	for _, v := range rec.Votes {
		if v.Attempt != attempt || v.Lease == engine.None || twinHandedBack(rec, &v) || twinReleased(rec, v.Lease) {
			continue
		}
		first := engine.Never()
		for _, r := range rec.Replies {
			ask := &rec.Asks[r.Ask]
			l := &rec.Leases[v.Lease]
			if (ask.Verb == engine.Keepalive || ask.Verb == engine.Connect) && r.Yes() && r.Server == l.Server && l.Start.Before(r.Applied) &&
				r.Applied.Before(l.End) && twinSession(rec, v.Lease, r.Applied) == ask.Session && twinDown(rec, l.Client, r.Applied) {
				first = sooner(first, r.Applied)
			}
		}
		if first != engine.Never() {
			moved = append(moved, first)
		}
	}
	if len(moved) < quorum {
		return engine.Never()
	}
	slices.SortFunc(moved, byMoment)
	return moved[quorum-1]
}

// twinSession gives the session that a lease belongs to at a moment: that of the last acquire that it was won or moved by.
func twinSession(rec *engine.Record, lease int32, m engine.Moment) int32 {
	session, last := int32(0), engine.Moment{}
	for _, v := range rec.Votes {
		if v.Lease == lease && v.Attempt != engine.None && v.Applied.Before(m) && last.Before(v.Applied) {
			session, last = rec.Attempts[v.Attempt].Session, v.Applied
		}
	}
	return session
}

func twinDown(rec *engine.Record, client int32, m engine.Moment) bool {
	return slices.ContainsFunc(rec.Faults, func(f engine.Fault) bool {
		return f.Kind == engine.FaultClientCrash && f.Client == client && within(m, f.Start, f.End)
	})
}

// In this program a living client takes over, with a ttl of its own, a lease that has outlived a dead one. Only the attempt of the dead
// client is an orphan.
func TestTakingOverAnOrphanMakesNoSecondOne(t *testing.T) {
	const seed = 7959
	rec := engine.Run(randprog.New(seed, randprog.All|randprog.Sessions|randprog.Shares))
	rep := Judge(rec)
	if compareLaw(t, seed, Orphan, rec, rep); rep.Counts[Orphan] != 1 {
		t.Errorf("there are %d orphans", rep.Counts[Orphan])
	}
}
