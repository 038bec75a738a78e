package facts

import (
	"cmp"
	"slices"

	"dlock/engine"
)

// WaitEnd is how a wait for the lock ended.
type WaitEnd uint8

// The ends of a wait, gravest first.
const (
	StillWaiting WaitEnd = iota // at the horizon
	GaveUp                      // its timeout or its last try came
	Served                      // it got the lock
	TurnedAway                  // it was denied and did not retry
)

// Wait is a period in which a client asked for the lock without getting it. Consecutive acquires of one client are one wait.
type Wait struct {
	Client   int32
	From, To engine.Tick
	End      WaitEnd
	Trial    int32 // the last one
	Tries    int   // acquires that were held up, not counting their retries
	Attempt  int32 // the last one that was denied or queued
}

// Waits returns the waits of a run: the gravest end first, then the longest. A wait that ends in its client's crash is left out.
func (t *Trace) Waits() []Wait {
	heldUp := map[int32]int32{} // by trial
	for i := range int32(len(t.Record.Attempts)) {
		a := &t.Record.Attempts[i]
		if p, _ := t.PlaceOf(i); Failed(a) || p != nil && p.Joined.Tick < a.Decided.Tick {
			heldUp[a.Trial] = i
		}
	}
	var waits []Wait
	for _, trials := range t.Tried {
		var w Wait
		for _, i := range trials {
			tr := &t.Record.Trials[i]
			if a, ok := heldUp[i]; ok {
				if w.Tries == 0 {
					w.Client, w.From = tr.Client, tr.First
				}
				w.Attempt, w.Tries = a, w.Tries+1
			}
			if w.Tries == 0 || tr.End == engine.TrialCrash || tr.End == engine.TrialOpen {
				w = Wait{}
				continue
			}
			w.Trial, w.To, w.End = i, tr.Ended.Tick, t.waitEnd(tr, w.Attempt)
			if w.End == Served || w.End == StillWaiting {
				waits, w = append(waits, w), Wait{}
			}
		}
		if w.Tries > 0 {
			waits = append(waits, w)
		}
	}
	slices.SortStableFunc(waits, func(a, b Wait) int { return cmp.Or(cmp.Compare(a.End, b.End), cmp.Compare(b.To-b.From, a.To-a.From)) })
	return waits
}

func (t *Trace) waitEnd(tr *engine.Trial, last int32) WaitEnd {
	switch {
	case tr.End == engine.TrialGranted:
		return Served
	case tr.End == engine.TrialHorizon:
		return StillWaiting
	case tr.End == engine.TrialUntil || tr.Polls > 1 || t.Record.Attempts[last].GaveUp:
		return GaveUp
	}
	return TurnedAway
}

// Obstacle describes who held the lock during a wait.
type Obstacle struct {
	Holders []int32       // in order of their first hold
	Lease   *engine.Lease // of the last of them; nil if nobody held the lock
	Since   engine.Tick   // when the last hold began
	Until   engine.Tick   // when it ended
	Idle    engine.Tick   // for how long nobody held the lock at the end of the wait
}

// ObstacleOf returns who held the lock during a wait.
func (t *Trace) ObstacleOf(w Wait) Obstacle {
	o, last, seen := Obstacle{Until: w.From}, engine.None, map[int32]bool{}
	denied := t.Record.Attempts[w.Attempt].Sent.Tick
	for _, h := range t.Audit.Holders {
		won := w.End == Served && (h.Client == w.Client && h.Start >= denied || h.Start == w.To)
		if won || h.End <= w.From || h.Start > w.To {
			continue
		}
		if !seen[h.Client] {
			o.Holders, seen[h.Client] = append(o.Holders, h.Client), true
		}
		if h.End >= o.Until {
			last, o.Since, o.Until = h.Client, h.Start, h.End
		}
	}
	for _, i := range Places(t.LeasesBy, last) {
		if l := &t.Record.Leases[i]; l.Start.Tick < o.Until && o.Until <= l.End.Tick && (o.Lease == nil || l.End.Before(o.Lease.End)) {
			o.Lease = l
		}
	}
	o.Idle = max(w.To-o.Until, 0)
	return o
}

// RenewedForEver reports whether a lease is still being renewed at the horizon.
func (t *Trace) RenewedForEver(l *engine.Lease) bool {
	if l.Ended != engine.RanOut && l.Ended != engine.Open || l.End.Tick < t.Settings().Horizon {
		return false
	}
	lapse := t.LapseOf(l)
	return lapse.Kind == NotRenewed && (lapse.Period > 0 && lapse.From+2*lapse.Period > t.Settings().Horizon ||
		lapse.Renewed && t.hasStep(l.Client, renewsRegularly))
}

func renewsRegularly(s *engine.Step) bool {
	return s.Repeats() && (s.Verb == engine.Renew || s.Verb == engine.Keepalive)
}

func (t *Trace) hasStep(client int32, match func(*engine.Step) bool) bool {
	return Find(t.Record.Program.Steps, func(s *engine.Step) bool { return s.Client == client && match(s) }) != nil
}

// Candidate reports whether a waiter wants the lock for good, as in an election: it would renew it and has no release ahead.
func (t *Trace) Candidate(w Wait) bool {
	s := t.Step(t.Record.Trials[w.Trial].Step)
	return (s.Watchdog > 0 || s.InSession || t.hasStep(w.Client, renewsRegularly)) && !t.hasStep(w.Client, func(s *engine.Step) bool {
		return s.Verb == engine.Release && (s.Repeat != engine.Once || s.At > w.From)
	})
}

// Balance counts a client's grants and releases from a tick on.
func (t *Trace) Balance(client int32, from engine.Tick) (grants, releases int) {
	for i := range t.Record.Grants {
		if g := &t.Record.Grants[i]; g.Client == client && g.Heard.Tick >= from {
			grants++
		}
	}
	for i := range t.Record.Asks {
		if a := &t.Record.Asks[i]; a.Client == client && a.Verb == engine.Release && a.Sent.Tick >= from {
			releases++
		}
	}
	return grants, releases
}

// FailedRelease returns the last event of the release that began a leak, or nil, and whether it reached a quorum before the leak ended.
func (t *Trace) FailedRelease(k Leak) (last *engine.Event, arrived bool) {
	for i := range t.Record.Events {
		e := &t.Record.Events[i]
		if e.Verb == engine.Release && e.Client == k.Client && e.Sent == k.From.Tick && e.Index >= 0 {
			last = e
		}
	}
	if last == nil {
		return nil, false
	}
	n := 0
	for _, i := range Places(t.Replies, last.Index) {
		if r := &t.Record.Replies[i]; r.Applied.Tick < k.End && r.Outcome != engine.Done {
			n++
		}
	}
	return last, n >= t.Settings().Quorum
}

// Abandoned reports whether the last holder did its work early in its lease and then let it run out without a release.
func (t *Trace) Abandoned(o Obstacle) bool {
	l := o.Lease
	return l != nil && l.Ended == engine.RanOut && t.WritesFrom(l.Client, o.Since) && !t.WritesFrom(l.Client, o.Since+(o.Until-o.Since)/2)
}
