package study

import "dlock/engine"

// traits are the features of a program on which it depends whether a correction can change its result.
type traits struct {
	verbs                         [engine.NumVerbs]bool
	messages, recreate, ifValid   bool
	retries, waits, watchdog      bool
	reentrant, callerTTL, ordered bool
	ties, fenceAtGrant            bool
	asksTwice                     bool // some client can send a second acquire, other than by retrying
	strayLeases                   bool // a client can have or renew leases without a grant
	endless                       bool // a lease or an outage can last for ever
}

func traitsOf(p *engine.Program) *traits {
	t := &traits{ties: p.Ties, messages: len(p.Messages) > 0, strayLeases: len(p.Owners) > len(p.Clients)}
	asked := make([]bool, len(p.Clients))
	for i := range p.Steps {
		s := &p.Steps[i]
		t.verbs[s.Verb] = true
		t.recreate = t.recreate || s.Recreate
		t.ifValid = t.ifValid || s.If == engine.CondValid
		t.retries = t.retries || s.Retry > 0
		t.waits = t.waits || s.Wait
		t.watchdog = t.watchdog || s.Watchdog > 0
		t.endless = t.endless || s.TTL == engine.Forever && (s.Verb == engine.Acquire || s.Verb == engine.Renew) || s.ClockStop
		if s.Verb == engine.Acquire {
			t.asksTwice = t.asksTwice || asked[s.Client] || s.Repeat != engine.Once
			t.strayLeases = t.strayLeases || s.Owner != s.Client
			asked[s.Client] = true
		}
	}
	for lock := range int32(p.LockCount()) {
		set := p.SettingsOf(lock)
		t.reentrant = t.reentrant || set.Reentrant
		t.callerTTL = t.callerTTL || set.Judge == engine.JudgeCallerTTL
		t.fenceAtGrant = t.fenceAtGrant || set.FenceAt == engine.FenceAtGrant
		t.ordered = t.ordered || set.Tokens == engine.TokensOrdered
		t.strayLeases = t.strayLeases || set.Handback != engine.HandbackAll || !set.OwnerCheck || t.recreate
		t.endless = t.endless || !set.Leases
	}
	t.endless = t.endless || t.watchdog || t.verbs[engine.ServerCrash] || t.verbs[engine.Cut]
	return t
}

// corrected names a feature whose results were corrected after parts of oldestPartVersion were first written, or returns "".
// It errs towards recomputing. starves is whether some member may starve.
func (t *traits) corrected(starves bool) string {
	renews := t.verbs[engine.Renew] || t.watchdog
	switch {
	case t.messages:
		return "late and lost messages"
	case t.waits:
		return "`wait`"
	case t.verbs[engine.Connect]:
		return "sessions"
	case t.callerTTL:
		return "`judge caller-ttl`"
	case t.reentrant:
		return "`reentrant on`"
	case t.recreate && t.ordered:
		return "`recreate` with `tokens ordered`"
	case t.ifValid && renews:
		return "`if valid` after a renewal"
	case (renews || t.verbs[engine.Check]) && (t.asksTwice || t.strayLeases):
		return "what a client learns from a check or a renewal"
	case t.ties && (t.fenceAtGrant || t.strayLeases || t.verbs[engine.Assume]):
		return "a release and a grant in one tick"
	case t.endless && t.asksAtHorizon(starves):
		return "the law deadlock"
	}
	return ""
}

// asksAtHorizon reports whether a client may still want the lock at the horizon. One that never had it would starve.
func (t *traits) asksAtHorizon(starves bool) bool {
	return t.retries && (starves || t.asksTwice || t.verbs[engine.Crash])
}

// reachesHorizon reports whether the horizon may have cut something off.
func (t *traits) reachesHorizon(starves bool) bool { return t.watchdog || t.asksAtHorizon(starves) }
