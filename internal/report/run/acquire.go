package run

import (
	"cmp"
	"slices"
	"strings"

	"dlock/engine"
	"dlock/internal/report/words"
	"dlock/internal/trace/facts"
)

func (t *Teller) explainAcquire(e *engine.Event, h *Happening) {
	a := facts.At(t.Record.Attempts, e.Index)
	if a == nil {
		h.Why = "it stops asking"
		return
	}
	var refusal string
	if e.Outcome != engine.Granted {
		if reasons := t.refusalReasons(a, e.Index); len(reasons) > 0 {
			h.gist, refusal = reasons[0], strings.Join(reasons, "; ")
		}
	}
	switch e.Outcome {
	case engine.Granted:
		h.gist = "token " + t.Counter(a.Token)
		h.Why = h.gist + ", " + words.Votes(t.HeardYes(a, e.Index), int32(len(t.Votes[e.Index])))
		if a.Again {
			h.Why += "; " + t.heldBefore(a) + " held the lock already (reentrant)"
		}
		h.Why += "; " + t.leasesOf(a, e.Index)
		if every := t.Step(e.Step).Watchdog; every > 0 {
			h.Why += "; renewed every " + t.Tick(every)
		}
	case engine.Waiting:
		h.Why, h.Calm = refusal+"; it asks again every "+t.Tick(max(t.Step(e.Step).Retry, t.Step(e.Step).Look)), true
	case engine.Denied:
		h.Why = refusal
		if tr := facts.At(t.Record.Trials, a.Trial); tr != nil && tr.End == engine.TrialHorizon {
			h.Why += "; it stops asking at the horizon"
			if t.Step(e.Step).Wait {
				h.Why = refusal + "; it still waits at the horizon"
			}
		} else if tr != nil && tr.End == engine.TrialUntil {
			if h.Why += "; its retry is over"; t.Step(e.Step).Wait {
				h.Why = refusal + "; it waits no longer"
			} else if n := t.Step(e.Step).Tries; n > 0 && engine.Tick(tr.Polls) >= n {
				h.Why = refusal + "; that was try " + words.Number(n) + " of " + words.Number(n)
			}
		}
	}
}

// heldBefore says who held the lock that a client is granted again: that can be another one under the same owner id.
func (t *Teller) heldBefore(a *engine.Attempt) string {
	if l := t.LetInto(a.Client, engine.Moment{Tick: a.Cast.Tick, Seq: a.Cast.Seq + 1}); l != nil {
		return t.Client(l.Client) + ", which shares its owner id,"
	}
	return "it"
}

// leasesOf says how long the leases of a granted attempt run if nothing renews or ends them. With judge caller-ttl that is
// what its own client counts, and what another will count depends on who asks.
func (t *Teller) leasesOf(a *engine.Attempt, index int32) string {
	s := t.leasesRun(a, index)
	if t.Settings().Judge == engine.JudgeCallerTTL && t.Settings().Leases {
		s += "; others count their own ttl"
	}
	return s
}

func (t *Teller) leasesRun(a *engine.Attempt, index int32) string {
	if a.Session > 0 {
		return "it lives as long as " + t.theSession(a.Session, a.Client)
	}
	ttl := t.Settings().TTL(t.Step(a.Step).TTL)
	if ttl == engine.Forever || !t.Settings().Leases {
		return "its leases have no end"
	}
	if t.Settings().Judge == engine.JudgeObserved {
		return "over once seen unchanged for " + t.Tick(ttl)
	}
	if t.Settings().Judge == engine.JudgeCaller {
		if t.Skewed(a.Client, engine.None, a.Sent, engine.FaultClock, engine.FaultClockStop) {
			return "leases for " + t.Tick(ttl) + " from the send, by its own clock"
		}
		return "leases to " + t.Tick(a.Sent.Tick+ttl)
	}
	first, last := engine.Forever, engine.Tick(0)
	for _, v := range t.Votes[index] {
		if v := &t.Record.Votes[v]; v.Kind == engine.VoteYes || v.Kind == engine.VoteAgain {
			if t.Skewed(engine.None, v.Server, v.Applied, engine.FaultClockStop) {
				return "leases for " + t.Tick(ttl) + " by the servers' clocks, not all of which move"
			}
			if t.Rated(v.Server, v.Applied) {
				return "leases for " + t.Tick(ttl) + " by the servers' own clocks"
			}
			first, last = min(first, v.Applied.Tick), max(last, v.Applied.Tick)
		}
	}
	switch first {
	case engine.Forever:
		return "no lease"
	case last:
		return "leases " + t.Interval(first, first+ttl)
	default:
		return "leases to " + t.Stretch(first+ttl, last+ttl)
	}
}

// beside says who has a server that refused, "" for nobody: there can be several. Of a lock with permits it says how many they have, and
// then how many are closed.
func (t *Teller) beside(a *engine.Attempt, v *engine.Vote) (who, closed string) {
	if v.Holder < 0 {
		return "", ""
	}
	crowd, permits := t.Crowd(v.Server, v.Applied), t.Settings().Permits
	clients := []int32{v.Holder}
	for _, c := range crowd {
		if !slices.Contains(clients, c) {
			clients = append(clients, c)
		}
	}
	var names []string
	for _, c := range clients {
		name, n := t.Client(c), 0
		if c == a.Client {
			name = cmp.Or(t.inOtherSession(a, v), name)
		}
		for _, other := range crowd {
			if other == c {
				n++
			}
		}
		if len(clients) > 1 && n > 1 {
			name += " (" + words.Number(n) + ")"
		}
		names = append(names, name)
	}
	if who = words.List(names, "and") + " have "; len(names) == 1 {
		who = names[0] + " has "
	}
	switch {
	case permits <= 1:
		return who, ""
	case len(crowd) == 0: // more than anybody reads
		return names[0] + " and others have the permits of ", ""
	case len(crowd) < permits:
		closed = ", and lock-delay closes " + words.Number(permits-len(crowd))
	}
	return who + words.Count(engine.Tick(len(crowd)), "permit") + " of ", closed
}

// lessMargin says how much of a ttl the client's own check does not count on.
func (t *Teller) lessMargin() string {
	if m := t.Settings().Margin; m > 0 {
		return ", less the margin of " + t.Tick(m) + ","
	}
	return ""
}

// refusal says why an attempt was not granted.
func (t *Teller) refusal(a *engine.Attempt, index int32) string {
	return strings.Join(t.refusalReasons(a, index), "; ")
}

func (t *Teller) refusalReasons(a *engine.Attempt, index int32) []string {
	if a.Abandoned {
		return []string{"it has given up " + t.theSession(a.Session, a.Client)}
	}
	if t.Step(a.Step).Wait {
		return []string{t.notServed(a, index)}
	}
	if a.Invalid {
		return []string{"the quorum was heard too late: its ttl" + t.lessMargin() + " had passed since the send (validity)"}
	}
	type blocker struct {
		holder   int32
		who      string // it, and who else has the lock beside it
		closed   string // permits
		queue    bool
		outlived bool
		stray    bool
		first    *engine.Vote
		servers  []int32
	}
	var blockers []blocker
	var silent, returned []int32
	for _, i := range t.Votes[index] {
		v := &t.Record.Votes[i]
		switch v.Kind {
		case engine.VoteNothing:
			silent = append(silent, v.Server)
		case engine.VoteNo:
			outlived := t.Outlived(v)
			who, closed := t.beside(a, v)
			at := slices.IndexFunc(blockers, func(b blocker) bool {
				return b.holder == v.Holder && b.who == who && b.closed == closed && b.outlived == outlived && b.stray == v.Stray && b.queue == v.Queue
			})
			if at < 0 {
				at = len(blockers)
				blockers = append(blockers, blocker{holder: v.Holder, queue: v.Queue, who: who, closed: closed, outlived: outlived, stray: v.Stray, first: v})
			}
			blockers[at].servers = append(blockers[at].servers, v.Server)
		default:
			if v.Returned {
				returned = append(returned, v.Server)
			}
		}
	}
	var parts []string
	if a.GaveUp {
		parts = append(parts, "it stops waiting for answers")
	}
	if a.Yes > 0 {
		yes := t.HeardYes(a, index)
		heard := words.Votes(yes, int32(len(t.Votes[index])))
		if a.Yes > yes {
			heard += " heard (" + words.Number(a.Yes) + " were cast)"
		}
		need := words.Number(t.Settings().Quorum)
		if a.Need > 0 {
			need = words.Number(a.Need)
		} else if t.Step(a.Step).Quorum == engine.Answered {
			need = "a majority of the answers"
		}
		parts = append(parts, heard+", "+need+" needed")
	}
	for _, b := range blockers {
		slices.Sort(b.servers)
		where := words.ServerList(b.servers)
		switch {
		case b.stray && a.Session > 0:
			parts = append(parts, t.theSession(a.Session, a.Client)+" is over on "+where)
		case b.stray:
			parts = append(parts, "it has no session")
		case b.queue:
			parts = append(parts, "others wait in the queue for "+where)
		case b.holder < 0:
			parts = append(parts, where+" closed by lock-delay")
		case b.outlived:
			who, by := t.Client(a.Client), "ttl"
			if t.Settings().Judge == engine.JudgeCaller {
				by = "clock"
			}
			parts = append(parts, "by "+who+"'s "+by+" "+t.Client(b.holder)+" still has "+where)
		case b.holder == a.Client && t.inOtherSession(a, b.first) != "":
			parts = append(parts, b.who+where+b.closed)
		case b.holder == a.Client:
			parts = append(parts, "it has "+where+" already")
		default:
			parts = append(parts, b.who+where+b.closed)
			if since, known := t.SeesSince(a.Client, b.servers, a.Decided); known && a.Outcome == engine.Denied {
				parts = append(parts, t.Client(a.Client)+" has seen this since "+t.Tick(since))
			}
		}
	}
	if len(silent) > 0 {
		slices.Sort(silent)
		parts = append(parts, "no answer from "+words.ServerList(silent))
	}
	if a.Yes > 0 {
		slices.Sort(returned)
		if len(returned) > 0 {
			parts = append(parts, "hands back "+words.ServerList(returned))
		} else {
			parts = append(parts, "hands nothing back")
		}
	}
	return parts
}
