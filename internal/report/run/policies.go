package run

import (
	"dlock/engine"
	"dlock/internal/report/words"
	"dlock/internal/trace/facts"
)

// explainPolicy amends a row where a setting such as renew-deadline or reentrant counted decided the outcome.
func (t *Teller) explainPolicy(e *engine.Event, s *engine.Step, h *Happening) {
	switch {
	case e.Outcome == engine.Sent:
	case e.Cause != engine.Open:
		t.explainLoss(e, s, h)
	case e.Verb == engine.Acquire:
		t.amendAttempt(facts.At(t.Record.Attempts, e.Index), h)
	case e.Verb == engine.Renew, e.Verb == engine.Release, e.Verb == engine.Keepalive:
		t.amendAsk(facts.At(t.Record.Asks, e.Index), h)
	case e.Verb == engine.ServerRestart && s.Restart == engine.RestartKept:
		switch t.Settings().RestartLeases {
		case engine.LeasesRenewed:
			if t.Settings().Judge == engine.JudgeServer {
				h.Why = "every lease and session gets its full ttl again"
			}
		case engine.LeasesDropped:
			h.Why = "all leases and sessions are gone"
		}
	case (e.Verb == engine.Crash || e.Verb == engine.ClientRestart) && t.closedByCrash(e):
		h.Why += "; its connection closes, which ends its leases"
	}
}

func (t *Teller) explainLoss(e *engine.Event, s *engine.Step, h *Happening) {
	name := words.Prefixed(" ", t.Record.NameOf(e))
	h.Outcome = e.Outcome.String()
	switch {
	case e.Cause == engine.ByWatch:
		h.What, h.Why = "watch"+name, "the servers report that it no longer holds the lock"
	case s.Verb == engine.Connect:
		h.What, h.Why = "renew-deadline", "no keepalive succeeded in time: it gives up "+t.theSession(t.Record.Program.SessionOf(s.Owner), e.Client)
	default:
		h.What, h.Why = "renew-deadline"+name, "no renewal succeeded in time: it gives up the lock"
	}
}

func (t *Teller) amendAttempt(a *engine.Attempt, h *Happening) {
	switch {
	case a == nil:
	case a.Victim:
		h.Why = "deadlock detected: it waits in a cycle, so its request is cancelled"
	case a.Abandoned:
		h.Why = "it has given up " + t.theSession(a.Session, a.Client)
	case a.Invalid && t.Settings().DriftPercent > 0:
		h.Why = t.tooLate()
	case a.Upgrade && a.Outcome == engine.Granted:
		h.Why += "; upgraded from shared"
	}
}

func (t *Teller) amendAsk(a *engine.Ask, h *Happening) {
	if a == nil {
		return
	}
	if a.Invalid {
		h.Why = t.tooLate()
	}
	switch {
	case a.Ignored && t.Settings().LossNotice == engine.LossSilent:
		h.Why += "; the renewals stop, and " + t.Client(a.Client) + " is not told"
	case a.Ignored:
		h.Why += "; it carries on and tries again"
	case a.Nested && a.Outcome == engine.Unheard:
		h.Why = "no answer comes: it undoes one re-entry and still counts on the lock"
	case a.Kept && a.Outcome == engine.Released:
		h.Why = "undoes one re-entry; the lock stays held"
	}
}

func (t *Teller) tooLate() string {
	return "the quorum was heard too late: " + words.Number(100-t.Settings().DriftPercent) + "% of its ttl" + t.lessMargin() + " had passed since the send"
}

func (t *Teller) closedByCrash(e *engine.Event) bool {
	if !t.Settings().CrashCloses {
		return false
	}
	return facts.Find(t.Record.Leases, func(l *engine.Lease) bool { return l.Ended == engine.ByCrash && l.End == e.At }) != nil
}
