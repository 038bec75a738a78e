package study

import (
	"slices"

	"dlock/audit"
	"dlock/engine"
)

// Remedy is a change of the world that may keep a schedule from doing harm.
type Remedy uint8

// The remedies, in the order in which they are tried. A fence that learns with the read or the grant is turned on with it.
const (
	FenceAtRead Remedy = iota
	FenceAtGrant
	TokensOrdered
	GuardVersion
	GuardOnce
)

// String gives the words of the language. The guard is one of every append, or of every effect.
func (r Remedy) String() string {
	return [...]string{"fence-at read", "fence-at grant", "tokens ordered", "guard version", "guard once"}[r]
}

// maxTriedEvents is how long a run may be that remedies are tried on. Trying costs a run for each, and beyond this the
// reader waits longer for the advice than for all that it is about.
const maxTriedEvents = 100_000

// FindRemedies reruns the schedule with each change that addresses the audit's fault, and returns those under which it does no harm.
// A run that is harmless, inconclusive or too long has none.
func (r *Run) FindRemedies() []Remedy {
	p := r.Record.Program
	if r.Real != nil || r.Inconclusive() || len(r.Record.Events) > maxTriedEvents || harmless(&r.Audit.Counts) {
		return nil
	}
	if p.Whole != nil || len(p.Locks) > 0 {
		return nil // a change that helps at one lock can do harm at another
	}
	var found []Remedy
	for _, m := range remediesFor(r.Audit) {
		if q := *p; m.apply(&q) {
			if again, _ := r.Rerun(&q); again != nil && cures(r.Audit, again.Audit) {
				found = append(found, m)
			}
		}
	}
	return found
}

func remediesFor(rep *audit.Report) []Remedy {
	switch rep.Fault {
	case audit.FaultTokens:
		return []Remedy{TokensOrdered}
	case audit.FaultIntrusion, audit.FaultSnapshot:
		return []Remedy{FenceAtRead, FenceAtGrant, GuardVersion}
	case audit.FaultRepeat:
		return []Remedy{GuardOnce}
	}
	return nil
}

// apply makes the change in p, a shallow copy. It returns false if there is nothing to change.
func (r Remedy) apply(p *engine.Program) bool {
	switch r {
	case FenceAtRead, FenceAtGrant:
		s, at := &p.Settings, engine.FenceAtRead
		if r == FenceAtGrant {
			at = engine.FenceAtGrant
		}
		if s.Fencing != engine.FencingOff && s.FenceAt >= at {
			return false
		}
		s.Fencing, s.FenceAt = max(s.Fencing, engine.FencingOn), at
	case TokensOrdered:
		if p.Settings.Tokens == engine.TokensOrdered {
			return false
		}
		p.Settings.Tokens = engine.TokensOrdered
	case GuardVersion:
		guardEvery(p, engine.Append, engine.GuardVersion)
	case GuardOnce:
		guardEvery(p, engine.Do, engine.GuardOnce)
	}
	return true
}

func guardEvery(p *engine.Program, verb engine.Verb, g engine.Guard) {
	p.Steps = slices.Clone(p.Steps)
	for i := range p.Steps {
		if p.Steps[i].Verb == verb {
			p.Steps[i].Guards |= g
		}
	}
}

// cures reports whether a rerun is harmless and still makes progress: a run in which nothing gets done is trivially safe.
func cures(before, after *audit.Report) bool {
	stalls := after.Grants == 0 && before.Grants > 0 || after.Writes == 0 && before.Writes > 0 || after.Effects == 0 && before.Effects > 0 ||
		after.Counts[audit.Deadlock] > before.Counts[audit.Deadlock] || after.Counts[audit.Starvation] > before.Counts[audit.Starvation]
	return !stalls && harmless(&after.Counts)
}

func harmless(n *[audit.NumLaws]int64) bool {
	return n[audit.Overlap] == 0 && n[audit.DoubleHold] == 0 && n[audit.StaleWrite] == 0 && n[audit.LostUpdate] == 0 &&
		n[audit.RefusedHolder] == 0 && n[audit.DoneTwice] == 0
}
