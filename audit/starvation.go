package audit

import "dlock/engine"

// findCrashes notes when each client crashed last.
func (a *Auditor) findCrashes(rec *engine.Record) {
	a.crashed = cleared(a.crashed, len(rec.Program.Clients))
	for i := range rec.Faults {
		if f := &rec.Faults[i]; f.Kind == engine.FaultClientCrash {
			a.crashed[f.Client] = f.Start
		}
	}
}

// stillAsking tells whether a trial was cut off by the horizon, and its client lived on.
func (a *Auditor) stillAsking(t *engine.Trial) bool {
	return t.Retry && t.End == engine.TrialHorizon && !t.Ended.Before(a.crashed[t.Client])
}

// starvation: a living client that retries was still asking at the horizon and was never granted. Counted in clients.
//
// Knuth ("Additional comments on a problem in concurrent programming control", 1966) asked of a mutual exclusion algorithm
// that nobody can be kept out for ever; this is its finite form (docs/laws.md). Others may well have been granted.
func (a *Auditor) starvation(rec *engine.Record, into *Report) {
	a.granted = cleared(a.granted, len(rec.Program.Clients))
	for i := range rec.Grants {
		if all(rec, &rec.Grants[i]) {
			a.granted[rec.Grants[i].Client] = true
		}
	}
	for i := range rec.Trials {
		t := &rec.Trials[i]
		if !a.stillAsking(t) || a.granted[t.Client] {
			continue
		}
		a.granted[t.Client], a.starved[t.Client] = true, true // counted once
		if into.found(Starvation) {
			f := breach(Starvation, t.Ended.Tick)
			f.Line, f.Client, f.Index = t.Line, t.Client, int32(i)
			into.Findings = append(into.Findings, f)
		}
	}
	into.inTime(Starvation)
}

// all tells whether a grant was one of all the locks that its acquire takes: a lock that is given back because another one was
// refused helps nobody.
func all(rec *engine.Record, g *engine.Grant) bool {
	if len(rec.Program.LockIDs) == 0 {
		return true
	}
	a := &rec.Attempts[g.Attempt]
	return rec.Program.Steps[a.Step].Also.Len() == 0 || rec.Trials[a.Trial].End == engine.TrialGranted
}
