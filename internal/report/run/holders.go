package run

import (
	"cmp"
	"math"
	"slices"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/report/words"
	"dlock/internal/trace/facts"
)

// maxExamined is how many pairs of holders, or waits, a verdict looks into. Each costs a pass over the record.
const maxExamined = 8

// twoHolders says which two clients acted as the holder at once and why, and returns their finding. It prefers the pair that did
// the harm, then the one that the lock let in.
func (t *Teller) twoHolders() (best passage, pair *audit.Finding) {
	harm := t.Harm()
	if harm == nil && t.part != nil && !t.part.blames {
		return best, nil
	}
	var pairs []*audit.Finding
	gravest := cmp.Or(harm, t.LockFailure())
	for i := range t.Audit.Findings {
		if f := &t.Audit.Findings[i]; f.Law == audit.DoubleBelief && facts.SamePair(f, gravest) {
			pairs = slices.Insert(pairs, 0, f)
		} else if f.Law == audit.DoubleBelief && harm == nil {
			pairs = append(pairs, f)
		}
	}
	for _, f := range pairs[:min(len(pairs), maxExamined)] {
		if p := t.bothActed(f); p.text != "" && (pair == nil || p.rank < best.rank) {
			best, pair = p, f
		}
	}
	return best, pair
}

func (t *Teller) bothActed(f *audit.Finding) passage {
	why, expiry := t.whyBoth(f)
	both := " both acted as the holder "
	if t.Paused(f.Other, f.T) && t.Paused(f.Other, f.End-1) {
		both = " both believed that they held " + t.Lock() + " "
	}
	p := passage{rankTwoHolders, t.Client(f.Other) + " and " + t.Client(f.Client) + both + t.span(f.T, f.End) +
		t.beyond(f) + words.Prefixed(": ", why) + "."}
	if !expiry || t.First(audit.DoneTwice) != nil {
		return p
	}
	if _, skipped := t.HeldBackWrites(); skipped > 0 || t.Outcome().End != facts.Unharmed {
		return passage{} // the sentence about the late write says as much
	}
	// A schedule often just omits the release of a client that has finished its work.
	if t.forgotRelease(f.Other, f.T) != "" && !t.WritesFrom(f.Other, f.T) && !t.Paused(f.Other, f.T) {
		if p.rank = rankRoutine; len(t.Record.Writes) > 0 {
			return passage{}
		}
	}
	return p
}

// whyBoth returns the cause of a double belief, and whether it is only the expiry of a lease that had no renewal.
func (t *Teller) whyBoth(f *audit.Finding) (why string, expiry bool) {
	clients := []int32{f.Other, f.Client}
	for _, c := range clients {
		if b := t.LastBelief(c, f.T); b != nil && b.By == engine.Assume && !t.Audit.Holds(c, f.T) {
			return t.Client(c) + " acted without a grant", false
		}
		if l := t.LetInto(c, engine.Moment{Tick: f.T + 1}); l != nil && slices.Contains(clients, l.Client) {
			id := "owner id "
			if l.Session > 0 {
				id = "session "
			}
			return "they share the " + id + words.Value(t.Record.Program.Owners[l.Owner]) + ", so the lock took them for one client", false
		}
	}
	for i := range t.Audit.Findings {
		if o := &t.Audit.Findings[i]; o.Law == audit.DoubleHold && facts.SamePair(o, f) && o.T <= f.T && f.T <= o.End {
			if why := t.ofDoubleHold(o); why != "" {
				return why, false
			}
		}
	}
	for i := 0; t.Settings().Permits > 1 && i < len(t.Record.Beliefs); i++ { // the one too many can be a third client
		if b := &t.Record.Beliefs[i]; b.Start.Tick <= f.T && f.T < b.End.Tick {
			clients = append(clients, b.Client)
		}
	}
	for _, c := range clients {
		if b := t.LastBelief(c, f.T); b != nil && !t.Audit.Holds(c, f.T) {
			if why, expiry = t.howLost(c, f.T); why != "" {
				return why + "; " + t.carriedOn(b), expiry && !b.Learned()
			}
		}
	}
	return "", false
}

// carriedOn says until when a client that had lost the lock believed that it held it.
func (t *Teller) carriedOn(b *engine.Belief) string {
	who := t.Client(b.Client)
	if b.Learned() {
		who += " trusted its " + b.By.String() + " at " + t.Tick(b.Start.Tick) + " and"
	}
	switch b.Ended {
	case engine.Open:
		return who + " never noticed"
	case engine.ByWatch:
		return who + " heard of it at " + t.Tick(b.End.Tick)
	case engine.ByRelease, engine.ByCrash:
		return who + " carried on until " + t.Tick(b.End.Tick)
	}
	return who + " stepped down only at " + t.Tick(b.End.Tick)
}

// howLost says how a client had lost the lock by a tick, and reports whether it is only the expiry of a lease that had no renewal.
func (t *Teller) howLost(client int32, at engine.Tick) (why string, expiry bool) {
	why = t.ofClient(client, at, math.MaxInt64)
	l := t.LossOf(client, at, math.MaxInt64).Lease
	if why == "" || l == nil || l.Ended != engine.RanOut && l.Ended != engine.ByTakeover {
		return why, false
	}
	lapse := t.LapseOf(l)
	unrenewed := lapse.Period == 0 && !lapse.Renewed
	return why + t.lapsed(l, lapse), unrenewed && (lapse.Kind == facts.NotRenewed || lapse.Kind == facts.HolderPaused)
}

// lapsed continues a clause about the end of a lease with why it was not renewed.
func (t *Teller) lapsed(l *engine.Lease, lapse facts.Lapse) string {
	who, from, renewal, upkeep := t.Client(l.Client), t.Tick(lapse.From), "renewal", "watchdog"
	if l.Session > 0 {
		renewal, upkeep = "keepalive", "keepalives"
	}
	switch lapse.Kind {
	case facts.GrantLate:
		return ", before the grant reached " + who + " at " + from
	case facts.RenewalStopped:
		return ", because its " + upkeep + " stopped at " + from
	case facts.HolderCut:
		return ", after " + who + " was cut off at " + from
	case facts.HolderPaused:
		return ", while " + who + " was paused " + t.span(lapse.From, lapse.To)
	case facts.ServerDown:
		return ", because " + words.Server(l.Server) + " was down " + t.span(lapse.From, lapse.To)
	case facts.RenewalFailed:
		return ", because its " + renewal + " at " + from + " did not get through"
	case facts.RenewalTooRare:
		return ", because a " + renewal + " every " + t.Length(lapse.Period) + " comes too late"
	}
	if lapse.Renewed {
		return ", with no " + renewal + " after " + from
	}
	return " without a " + renewal
}

// unnoticedLoss describes a client that lost the lock while it still counted on it, in a run where nobody else took it meanwhile.
func (t *Teller) unnoticedLoss() string {
	for i := range min(len(t.Record.Beliefs), maxExamined) {
		b := &t.Record.Beliefs[i]
		if own := t.LeasesBy[b.Client]; b.Ended == engine.ByDeadline && b.End.Tick <= t.Settings().Horizon && len(own) > 0 {
			l := cmp.Or(t.LivingAt(t.Record.Leases[own[0]].Server, b.Client, b.Start), &t.Record.Leases[own[0]])
			return t.Client(b.Client) + " gave up " + t.Lock() + " at " + t.Tick(b.End.Tick) + " by its renewal deadline" + t.lapsed(l, t.LapseOf(l)) + "."
		}
		at := min(b.End.Tick, t.Settings().Horizon) - 1
		if b.Ended == engine.ByWatch { // which reports a loss in the same tick
			at++
		}
		if at < b.Start.Tick || b.By == engine.Assume || t.Audit.Holds(b.Client, at) {
			continue
		}
		if why, expiry := t.howLost(b.Client, at); why != "" && (!expiry || b.Ended != engine.Open) {
			return t.Client(b.Client) + " lost " + t.Lock() + ": " + why + "; " + t.carriedOn(b) + "."
		}
	}
	return ""
}

// ungranted blames the client that did the harm without a grant. It returns "" if there is none, or if the audit's fault says more.
func (t *Teller) ungranted() string {
	w := t.Ungranted()
	if w == nil || !slices.Contains([]audit.Fault{audit.FaultResource, audit.FaultRepeat, audit.FaultSnapshot}, t.Audit.Fault) {
		return ""
	}
	who := t.Client(w.Client)
	s := "The fault is " + who + "'s: " + who + " acted without a grant"
	for i := len(t.Record.Attempts) - 1; i >= 0; i-- {
		if a := &t.Record.Attempts[i]; a.Client == w.Client && facts.Failed(a) && a.Decided.Before(w.Sent) {
			return s + ", after its acquire had failed at " + t.Tick(a.Decided.Tick) + "."
		}
	}
	return s + "."
}
