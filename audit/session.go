package audit

import (
	"slices"

	"dlock/engine"
)

// sessionOwner gives the owner id that a trial in a session asks under: the session's.
func sessionOwner(rec *engine.Record, trial int32) int32 {
	for i := len(rec.Attempts) - 1; i >= 0; i-- {
		if a := &rec.Attempts[i]; a.Trial == trial && a.Session > 0 {
			return rec.Program.Sessions[a.Session-1]
		}
	}
	return rec.Program.Steps[rec.Trials[trial].Step].Owner
}

// outlived gives the moment from which on a granted attempt's lock is kept for a client that is down: somebody else keeps its session.
// It is Never where that is no quorum of the attempt's leases, or where they were given back.
func (a *Auditor) outlived(rec *engine.Record, attempt, quorum int32) engine.Moment {
	a.moments = a.moments[:0]
	for i := range rec.Votes {
		v := &rec.Votes[i]
		if v.Attempt != attempt || v.Lease == engine.None || givenBack(v) {
			continue
		}
		if l := &rec.Leases[v.Lease]; l.Outlived != engine.Never() {
			a.moments = append(a.moments, l.Outlived)
		}
	}
	if len(a.moments) < int(quorum) {
		return engine.Never()
	}
	slices.SortFunc(a.moments, byMoment)
	return a.moments[quorum-1]
}
