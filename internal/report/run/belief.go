package run

import (
	"slices"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/trace/facts"
)

// news says, behind an answer, that its client learns by it that it has the lock.
func (t *Teller) news(e *engine.Event) string {
	a := facts.At(t.Record.Asks, e.Index)
	if b := t.Begun(e); b != nil && (a == nil || a.Token == 0) {
		if e.Verb == engine.Renew && t.MovedOthers(e) {
			return "; it now believes that it holds the lock, with token " + t.Counter(b.Token)
		}
		return "; it learns that it holds the lock, with token " + t.Counter(b.Token)
	}
	return ""
}

// orphaned words an attempt whose client did not hear of it.
func (t *Teller) orphaned(f *audit.Finding) string {
	who := t.Client(f.Client)
	if a := facts.At(t.Record.Attempts, f.Index); a != nil && a.Outcome == engine.Granted && a.Session > 0 {
		return who + " is down, and from " + t.Tick(f.T) + " on others keep its " + t.sessionName(a.Session, a.Client) + ", so the lock stays taken"
	}
	s := "a quorum voted for " + who + " at " + t.Tick(f.T) + ", "
	b := t.Learns(f)
	if b == nil {
		if slices.ContainsFunc(facts.Places(t.Votes, f.Index), func(v int32) bool { return t.Record.Votes[v].Late }) {
			return s + who + " never hears of it, and hands it back only after the lease has ended"
		}
		return s + who + " never hears of it, and nobody gives it back"
	}
	by := "asks again"
	switch b.By {
	case engine.Check:
		by = "checks"
	case engine.Renew:
		by = "renews"
	}
	return s + "and " + who + " hears of it only when it " + by + " at " + t.Tick(b.Start.Tick)
}
