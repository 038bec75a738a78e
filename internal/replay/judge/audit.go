package judge

import (
	"slices"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/study"
)

// observe audits a record that has only the clients' side.
//
// Some laws read the servers' state, so the audit gets a scratch copy with bounds on it: promises that certainly held, and leases
// that may have lived. Findings on those bounds are true of the real state. The bounds themselves never leave this function.
func observe(rec *engine.Record, tokens bool, tolerance engine.Tick) (*audit.Report, [audit.NumLaws]study.Visibility) {
	laws := [audit.NumLaws]study.Visibility{
		audit.LostUpdate: study.Visible, audit.DoneTwice: study.Visible, audit.DoubleBelief: study.Visible, audit.Starvation: study.Visible,
		audit.DoubleHold: study.Partial, audit.UnlockedWrite: study.Partial,
	}
	if slices.ContainsFunc(rec.Trials, func(t engine.Trial) bool { return t.Retry && t.End == engine.TrialOpen }) {
		laws[audit.Starvation] = study.Partial
	}
	scratch := withBounds(rec, max(tolerance, 1))
	if tokens {
		laws[audit.StaleWrite] = study.Visible
		scratch.Grants, laws[audit.TokenRegress] = orderGrants(rec)
	}
	rep := audit.Judge(scratch)
	keepObserved(rep, &laws)
	for i, p := range rep.Parts {
		keepObserved(&p.Report, &laws)
		rec.Part(int32(i), &p.Record)
	}
	return rep, laws
}

func keepObserved(rep *audit.Report, laws *[audit.NumLaws]study.Visibility) {
	for l, v := range laws {
		if v == study.Hidden {
			rep.Counts[l] = 0
		}
	}
	rep.Findings = slices.DeleteFunc(rep.Findings, func(f audit.Finding) bool { return laws[f.Law] == study.Hidden })
	for i := range rep.Findings {
		if f := &rep.Findings[i]; f.Law == audit.UnlockedWrite {
			f.Other = engine.None // the holder is not known
		}
	}
	rep.Holders, rep.Circle, rep.Idle, rep.Fault = nil, nil, 0, audit.FaultNone
	if rep.Counts[audit.DoubleHold] > 0 {
		rep.Fault = audit.FaultLock
	}
}

// orderGrants dates each grant by when it was heard. It exempts from token-regress the re-entries, and the grants that another may
// have overtaken on the way to their clients.
func orderGrants(rec *engine.Record) ([]engine.Grant, study.Visibility) {
	grants, visibility := slices.Clone(rec.Grants), study.Visible
	for i := range grants {
		g := &grants[i]
		g.Cast = g.Heard
		a := &rec.Attempts[g.Attempt]
		step, unordered := &rec.Program.Steps[a.Step], g.Token == 0
		for k := range grants[:i] {
			earlier := &grants[k]
			b := &rec.Attempts[earlier.Attempt]
			switch {
			case b.Lock != a.Lock:
			case earlier.Token == g.Token && rec.Program.Steps[b.Step].Owner == step.Owner:
				unordered = unordered || !releasedBetween(rec, b, g.Heard) // a re-entry, unless the lease was lost unseen
			case a.Sent.Before(earlier.Heard):
				unordered = unordered || earlier.Heard.Tick == g.Heard.Tick || step.Shared || delayed(rec, a)
			}
		}
		if unordered && !g.Again {
			g.Again, visibility = true, study.Partial
		}
	}
	return grants, visibility
}

func releasedBetween(rec *engine.Record, a *engine.Attempt, end engine.Moment) bool {
	return slices.ContainsFunc(rec.Asks, func(k engine.Ask) bool {
		return k.Client == a.Client && k.Lock == a.Lock && k.Outcome == engine.Released && !k.Nested && a.Decided.Before(k.Sent) && k.Decided.Before(end)
	})
}

// delayed reports whether a fault may have held up the answer to an attempt.
func delayed(rec *engine.Record, a *engine.Attempt) bool {
	return rec.Program.Steps[a.Step].Messages.Len() > 0 ||
		slices.ContainsFunc(rec.Pauses, func(p engine.PauseOp) bool {
			return p.Client == a.Client && p.Start.Before(a.Decided) && a.Sent.Tick < p.End
		}) ||
		slices.ContainsFunc(rec.Faults, func(f engine.Fault) bool {
			return (f.Client == a.Client || f.Kind == engine.FaultServerCrash) && f.Start.Before(a.Decided) && a.Sent.Before(f.End)
		})
}
