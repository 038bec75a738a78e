package report

import (
	"strings"

	"dlock/engine"
	"dlock/internal/analysis/why"
)

func names(harms []why.Harm) []string {
	out := make([]string, len(harms))
	for i, h := range harms {
		out[i] = h.String()
	}
	return out
}

func signs(harms []why.Harm) string {
	var b strings.Builder
	for _, h := range harms {
		b.WriteString(h.Sign())
	}
	return b.String()
}

// symptom describes a harm that no law covers.
func (t *explainer) symptom(a *why.Answer) string {
	f := &a.Finding
	switch a.Harm {
	case why.RejectedWrite:
		return t.Client(f.Client) + " holds the lock, but its write at " + t.Tick(f.T) + " is rejected: " + t.oldCopy(a)
	case why.LongWait:
		if t.Record.Trials[f.Index].End == engine.TrialGranted {
			return t.Client(f.Client) + " waits " + t.Length(a.Stall) + " for a lock that nobody uses, until " + t.Tick(f.T)
		}
		return t.Client(f.Client) + " is denied at " + t.Tick(f.T) + ", although nobody has used the lock for " + t.Length(a.Stall)
	default:
		c := &t.explained.Run.Claims[f.Index]
		return "`" + c.Expect.Source + "` is false: " + c.Got
	}
}

// oldCopy says why the copy of a rejected write was out of date, from the order of the read and the grant in its chain.
func (t *explainer) oldCopy(a *why.Answer) string {
	granted := false
	for _, l := range a.Chain {
		switch e := &t.Record.Events[l.Index]; {
		case e.Verb == engine.Read && !granted:
			return "it read before it had the lock"
		case e.Verb == engine.Read:
			return "the value changed after its read"
		case e.Outcome == engine.Granted:
			granted = true
		}
	}
	return "it never read the value"
}
