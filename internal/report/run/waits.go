package run

import (
	"cmp"
	"slices"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/report/words"
	"dlock/internal/trace/facts"
)

// waiting describes what kept clients from the lock: the gravest wait with its cause, then the other broken laws of progress.
func (t *Teller) waiting() []passage {
	var said []passage
	if t.Livelock() {
		said = append(said, passage{rankFault, "Livelock: " + words.Count(t.Audit.Wasted, "grant") + " were wasted, and no write was accepted."})
	}
	if !t.speaks() || t.part != nil && t.part.circle {
		return said
	}
	blocked := words.Join([]string{t.deadTurns(), t.lawSentence("Orphan", audit.Orphan)}, " ")
	causes := words.Join([]string{blocked, t.lostPlaces()}, " ")
	harmed, told := t.Harm() != nil, map[int32]bool{}
	for _, p := range t.LostPlaces() {
		told[p.Attempt] = true
	}
	waits := slices.DeleteFunc(t.Waits(), func(w facts.Wait) bool { return told[w.Attempt] || harmed && w.End != facts.StillWaiting })
	var leaks []facts.Leak
	if len(waits) > 0 || t.Audit.Writes == 0 {
		leaks = t.Leaks()
	}
	wait := t.gravestWait(waits, leaks, blocked != "")
	if wait.rank == rankDetail {
		if wait.text = cmp.Or(t.kept(), wait.text); causes != "" {
			wait.text = ""
		}
	}
	if wait.text == "" && len(leaks) > 0 {
		wait = passage{rankDetail, t.leaks(leaks)}
	}
	if causes != "" {
		wait = passage{min(wait.rank, rankWait), words.Join([]string{wait.text, causes}, " ")}
	}
	return append(said, wait, passage{rankWait, t.lawSentence("Unfair", audit.Unfair)})
}

func (t *Teller) lawSentence(label string, l audit.Law) string {
	if f := t.First(l); f != nil {
		return label + ": " + t.Finding(f) + "."
	}
	return ""
}

// gravestWait describes one wait. If explained is set, the caller adds a cause.
func (t *Teller) gravestWait(waits []facts.Wait, leaks []facts.Leak, explained bool) passage {
	waits = slices.DeleteFunc(waits, func(w facts.Wait) bool { return w.End != facts.Served && t.inTheWay(w.Trial) != "" })
	if i := slices.IndexFunc(t.Record.Attempts, func(a engine.Attempt) bool { return a.Victim }); i >= 0 {
		return passage{rankCycle, t.victim(int32(i))}
	}
	if f := t.First(audit.Deadlock); f != nil {
		s := "Deadlock: " + t.Finding(f) + "."
		if i := slices.IndexFunc(waits, func(w facts.Wait) bool { return w.Trial == f.Index }); i >= 0 {
			w := waits[i]
			w.To = max(w.To, t.Settings().Horizon) // the lock can change hands after the last poll
			cause, _ := t.waitCause(w, t.ObstacleOf(w), leaks, explained)
			s = "Deadlock: " + t.Client(w.Client) + " waits for " + t.Lock() + " for ever, from " + t.Tick(w.From) + " on." + words.Prefixed(" ", cause)
		}
		return passage{rankDeadlock, s}
	}
	if s := t.lawSentence("Starvation", audit.Starvation); s != "" && (len(waits) == 0 || waits[0].End != facts.StillWaiting) {
		return passage{rankWait, s}
	}
	if explained { // the cause is an abandoned grant or place, so its victim is whoever waited longest
		slices.SortStableFunc(waits, func(a, b facts.Wait) int { return cmp.Compare(b.To-b.From, a.To-a.From) })
	}
	best, standby := passage{rank: rankDetail}, ""
	for _, w := range waits[:min(len(waits), maxExamined)] {
		o := t.ObstacleOf(w)
		if !explained && t.standsBy(w, o) {
			standby = cmp.Or(standby, t.election(waits, o))
		} else if p := t.waited(w, o, leaks, explained); best.text == "" || p.rank < best.rank {
			best = p
		}
	}
	if standby != "" && best.rank == rankDetail {
		best.text = ""
	}
	return merge(best, passage{rankRoutine, standby})
}

// victim describes a deadlock that deadlock-check broke by cancelling an attempt.
func (t *Teller) victim(attempt int32) string {
	a := &t.Record.Attempts[attempt]
	who := t.Client(a.Client)
	s := "Deadlock: " + who + " waited in a cycle for " + t.Lock()
	if o := t.ObstacleOf(facts.Wait{Client: a.Client, From: a.Sent.Tick, To: a.Sent.Tick, Attempt: attempt}); o.Lease != nil {
		s += ", which " + t.some(o.Holders) + " held"
	}
	if t.part != nil {
		for i := range t.part.whole.Beliefs {
			if b := &t.part.whole.Beliefs[i]; b.Client == a.Client && b.Lock != t.part.Lock && b.Start.Before(a.Sent) && a.Sent.Before(b.End) {
				s += ", while " + who + " itself held " + t.part.whole.Program.Locks[b.Lock].Name
				break
			}
		}
	}
	return s + ". The deadlock check cancelled its request at " + t.Tick(a.Decided.Tick) + "."
}

// standsBy reports whether a wait is that of a candidate behind a healthy leader.
func (t *Teller) standsBy(w facts.Wait, o facts.Obstacle) bool {
	l := o.Lease
	if w.End != facts.StillWaiting || l == nil || l.Client == w.Client || l.Shared || t.Settings().Permits > 1 || !t.Candidate(w) {
		return false
	}
	b := t.LastBelief(l.Client, w.To)
	_, releases := t.Balance(l.Client, o.Since)
	return b != nil && b.Ended == engine.Open && releases == 0 && t.RenewedForEver(l)
}

func (t *Teller) election(waits []facts.Wait, o facts.Obstacle) string {
	var standby []int32
	for _, w := range waits {
		if w.End == facts.StillWaiting && w.Client != o.Lease.Client {
			standby = append(standby, w.Client)
		}
	}
	slices.Sort(standby)
	standby = slices.Compact(standby)
	leader := t.Client(o.Lease.Client)
	return leader + " leads and " + t.some(standby) + words.Plural(len(standby), " stands", " stand") + " by: " + leader + " holds " + t.Lock() +
		" from " + t.Tick(o.Since) + " on, keeps renewing it and does not release it."
}

// waited describes a wait and its cause. Ordinary contention is a detail.
func (t *Teller) waited(w facts.Wait, o facts.Obstacle, leaks []facts.Leak, explained bool) passage {
	cause, abnormal := t.waitCause(w, o, leaks, explained)
	who, length, from, to := t.Client(w.Client), t.Length(w.To-w.From), t.Tick(w.From), t.Tick(w.To)
	var s string
	switch w.End {
	case facts.StillWaiting:
		s, abnormal = who+" waits from "+from+" on and does not get "+t.Lock()+".", true
		for i := range t.Audit.Findings {
			if f := &t.Audit.Findings[i]; f.Law == audit.Starvation && f.Client == w.Client {
				s = "Starvation: " + t.Finding(f) + "."
			}
		}
	case facts.GaveUp:
		s, abnormal = who+" gave up at "+to+", after waiting "+length+" for "+t.Lock()+".", true
	case facts.TurnedAway:
		if s = who + " was refused " + t.Lock() + " at " + to + "."; w.Tries > 1 {
			s = who + " was refused " + t.Lock() + " " + words.Count(w.Tries, "time") + ", from " + from + " to " + to + "."
		}
	case facts.Served:
		if s := t.failover(w, o); s != "" {
			return passage{rankRoutine, s}
		}
		if s = who + " waited " + length + " for " + t.Lock() + ", from " + from + " to " + to + "."; !t.Record.Trials[w.Trial].Retry {
			s = who + " asked for " + t.Lock() + " at " + from + " and got it only at " + to + "."
		}
		end := t.StoryEnd()
		abnormal = abnormal || w.To-w.From > end-end/10 || w.To-w.From > end/2 && t.Abandoned(o) // nearly the whole run, or most of it for nothing
	}
	p := passage{rankDetail, words.Join([]string{s, cause}, " ")}
	if w.End != facts.Served && len(leaks) == 0 && !explained && o.Lease != nil && t.RenewedForEver(o.Lease) {
		p.text = words.Join([]string{cause, s}, " ") // the leak is the incident, and the wait its symptom
	}
	switch {
	case abnormal:
		p.rank = rankWait
	case w.End == facts.Served && t.First(audit.DoubleBelief) != nil && !explained:
		p.text = "" // that it got the lock is the incident, not that it waited
	}
	return p
}

// failover describes a candidate that took over from a leader that had stepped down in time.
func (t *Teller) failover(w facts.Wait, o facts.Obstacle) string {
	if o.Lease == nil || o.Lease.Client == w.Client || !t.Candidate(w) || t.First(audit.DoubleBelief) != nil {
		return ""
	}
	b := t.LastBelief(o.Lease.Client, o.Until)
	if b == nil || b.End.Tick > w.To || b.End.Tick < o.Since || b.Ended == engine.ByRelease || b.Ended == engine.ByCrash {
		return ""
	}
	why, _ := t.howLost(b.Client, o.Until)
	return t.Client(w.Client) + " took over at " + t.Tick(w.To) + ", " + t.Length(w.To-b.End.Tick) + " after " + t.steppedDown(b) +
		words.Prefixed(": ", why) + ". There were never two leaders."
}

// waitCause says what kept a client waiting, and reports whether that is more than ordinary contention.
func (t *Teller) waitCause(w facts.Wait, o facts.Obstacle, leaks []facts.Leak, explained bool) (cause string, abnormal bool) {
	leaks = slices.DeleteFunc(slices.Clone(leaks), func(k facts.Leak) bool { return k.From.Tick > w.To || k.End <= w.From })
	switch {
	case len(leaks) > 0:
		cause, abnormal = t.leaks(leaks), true
		if o.Lease != nil && o.Until > w.To && !slices.ContainsFunc(leaks, func(k facts.Leak) bool { return k.Client == o.Lease.Client }) && w.End != facts.Served {
			held, _ := t.heldBy(w, o)
			cause += " " + held
		}
	case o.Lease != nil && o.Lease.Attempt == w.Attempt && w.End != facts.Served: // its own votes, of which it did not hear
		if !explained {
			return t.failedTry(w), false
		}
	case o.Lease != nil && (!explained || o.Lease.Client == w.Client || o.Idle == 0 && t.First(audit.Orphan) == nil):
		cause, abnormal = t.heldBy(w, o)
	}
	if explained || o.Lease != nil && o.Idle <= (w.To-w.From)/2 && (o.Idle == 0 || w.End == facts.Served) {
		return cause, abnormal || explained
	}
	return words.Join([]string{cause, t.idle(w, o)}, " "), abnormal || o.Idle > t.StoryEnd()/2
}

// heldBy says who held the lock during a wait, and reports whether it is never given back.
func (t *Teller) heldBy(w facts.Wait, o facts.Obstacle) (cause string, leaked bool) {
	l := o.Lease
	who, since := t.Client(l.Client), t.Tick(o.Since)
	took := who + " took " + t.Lock() + " at " + since + " and never releases it"
	if grants, releases := t.Balance(l.Client, o.Since); releases > 0 && grants > releases {
		took = who + " acquired " + t.Lock() + " " + words.Count(grants, "time") + " with only " + words.Count(releases, "release")
	}
	if b := t.LastBelief(l.Client, w.To); b != nil && b.Ended != engine.Open && b.Ended != engine.ByRelease && b.End.Tick >= o.Since {
		took = t.steppedDown(b) + " without releasing " + t.Lock()
	}
	leaked = w.End != facts.TurnedAway || !t.WritesFrom(l.Client, w.From) // one denial while the holder works is ordinary
	switch {
	case l.Shared && w.End != facts.Served && t.Shares(w.Client, w.To):
		return t.Client(w.Client) + " asks for " + t.Lock() + " alone while it is still shared by " + t.some(o.Holders) + ".", true
	case l.Client == w.Client && o.Until >= w.To:
		return who + " is blocked by itself: it has held " + t.Lock() + " since " + since + ".", true
	case w.End == facts.Served && o.Until > w.To: // it got a place beside this holder
	case t.RenewedForEver(l):
		return took + ", and its lease is renewed for ever.", leaked
	case o.Until == engine.Forever:
		return took + ", and nothing ends its lease.", leaked
	}
	if len(o.Holders) > 1 {
		if l.Shared {
			return t.some(o.Holders) + " held it meanwhile, and shared holds can overlap.", false
		}
		return t.some(o.Holders) + " held it meanwhile.", false
	}
	s := who + " held it " + t.span(o.Since, o.Until)
	if l.Ended == engine.ByCrash {
		s += ", until its crash closed its connection"
	}
	if l.Ended == engine.RanOut && o.Until <= w.To {
		s += " and did not release it before its lease ran out"
		if lapse := t.LapseOf(l); lapse.Kind != facts.NotRenewed {
			s += t.lapsed(l, lapse)
		}
	}
	return s + ".", false
}

// idle says why a client did not get a lock that nobody held.
func (t *Teller) idle(w facts.Wait, o facts.Obstacle) string {
	a, who := &t.Record.Attempts[w.Attempt], t.Client(w.Client)
	s := "Nobody held " + t.Lock() + " " + t.During(o.Until, w.To)
	switch p, _ := t.PlaceOf(w.Attempt); {
	case p != nil && p.Ended == engine.PlacePassed && p.End.Tick < w.To && w.End == facts.Served:
		return "The lock passed to " + who + " at " + t.Tick(p.End.Tick) + ", but " + who + " heard of that only at " + t.Tick(w.To) + "."
	case facts.Failed(a) && a.Decided.Tick >= o.Until:
		why := t.failedTry(w)
		if o.Idle == 0 {
			return why
		}
		return s + ", but " + why
	case t.Paused(w.Client, w.To-1):
		return s + ", but " + who + " was paused."
	case t.Step(a.Step).Retry > 0:
		return s + ", but " + who + " retries only every " + t.Length(t.Step(a.Step).Retry) + "."
	}
	return s + "."
}

func (t *Teller) failedTry(w facts.Wait) string {
	a := &t.Record.Attempts[w.Attempt]
	return t.Client(w.Client) + "'s try at " + t.Tick(a.Sent.Tick) + " failed" + words.Prefixed(": ", t.refusal(a, w.Attempt)) + "."
}
