package run

import (
	"slices"

	"dlock/engine"
	"dlock/internal/report/words"
	"dlock/internal/trace/facts"
)

// queued says where a client stands that waits for its turn; the event is the send of its request.
func (t *Teller) queued(e *engine.Event, h *Happening) {
	p, number := t.PlaceOf(e.Index)
	switch {
	case p == nil:
		h.Why = "too few servers ever have the request"
	case p.Joined.Tick > e.At.Tick:
		h.Why = "reaches the queue at " + t.Tick(p.Joined.Tick) + ", as number " + t.Counter(int64(number))
	case p.Ended == engine.PlacePassed && !e.At.Before(p.End):
		h.Why = "the lock passes to it at once, and it has not heard of that"
	default:
		h.Outcome, h.Why = "waits", "number "+t.Counter(int64(number))+" in the queue"
	}
}

// notServed says why a client that waited was not granted the lock.
func (t *Teller) notServed(a *engine.Attempt, index int32) string {
	p, _ := t.PlaceOf(index)
	switch {
	case p == nil && a.Session < 0:
		return "it has no session"
	case p == nil && t.refusedHere(index), p != nil && p.Ended == engine.PlaceOver && !a.Decided.Before(p.End):
		return t.theSession(a.Session, a.Client) + " is over"
	case p == nil:
		return "too few servers have its request for a place in the queue"
	case a.GaveUp:
		return "it stops waiting and does not say so"
	case a.Invalid:
		return "it waited for longer than its ttl" + t.lessMargin() + " (validity)"
	case p.Ended == engine.PlaceOver && facts.At(t.Record.Trials, a.Trial).End == engine.TrialDenied:
		return t.theSession(a.Session, a.Client) + " ends"
	case p.Ended == engine.PlaceLost && !a.Decided.Before(p.End):
		return "it lost its place in the queue at " + t.Tick(p.End.Tick)
	case p.Ended == engine.PlacePassed:
		return "the lock passed to it at " + t.Tick(p.End.Tick) + ", and it never heard of that"
	}
	if o := t.Record.InFront(index); o != nil {
		return t.Client(o.Client) + " stands before it and does not take its turn"
	}
	return "the lock did not pass to it"
}

// refusedHere tells whether a server refused an attempt a place in the queue, since its session is over there.
func (t *Teller) refusedHere(index int32) bool {
	return slices.ContainsFunc(t.Votes[index], func(i int32) bool { return t.Record.Votes[i].Stray })
}

// placeEnds gives a line for every place whose turn came for nothing, or which its client still counts on when its session is over.
func (t *Teller) placeEnds() []ending {
	if !t.speaks() {
		return nil
	}
	var ends []ending
	for i := range t.Record.Places {
		p := &t.Record.Places[i]
		var why func(*Teller) string
		switch a := &t.Record.Attempts[p.Attempt]; {
		case p.Ended == engine.PlaceLost:
			why = func(t *Teller) string { return "its turn came at " + t.Tick(p.Turn.Tick) + ", and it did not take it" }
		case p.Ended == engine.PlaceOver && (a.GaveUp || p.End.Before(a.Decided)):
			why = func(t *Teller) string { return t.theSession(a.Session, p.Client) + " is over" }
		default:
			continue
		}
		h := Happening{From: p.End.Tick, To: p.End.Tick, Who: t.Client(p.Client), What: t.ofLock("place in the queue"), Outcome: "lost",
			Why: why(t), reason: why, By: t, At: p.End, place: -1}
		ends = append(ends, ending{p.End, true, h})
	}
	return ends
}

// inTime puts lines about what ends by itself into one order.
func inTime(ends, more []ending) []ending {
	if len(more) == 0 {
		return ends
	}
	ends = append(ends, more...)
	slices.SortStableFunc(ends, func(a, b ending) int { return facts.Order(a.at, b.at) })
	return ends
}

// deadTurns says for how long the lock was free because the turns of waiters came that did not take them.
func (t *Teller) deadTurns() string {
	if !t.speaks() {
		return ""
	}
	var late []int32 // clients
	var abandoned *engine.Attempt
	crashed := 0
	ticks, n := engine.Tick(0), 0
	for i := range t.Record.Places {
		p := &t.Record.Places[i]
		if p.Ended != engine.PlaceLost && p.Ended != engine.PlaceOver || p.Turn == engine.Never() {
			continue
		}
		if free := p.Idle + p.End.Tick - p.Turn.Tick; free > 0 {
			if a := &t.Record.Attempts[p.Attempt]; a.GaveUp {
				abandoned = a
			} else if tr := facts.At(t.Record.Trials, a.Trial); tr != nil && tr.End == engine.TrialCrash {
				crashed++
			}
			if ticks, n = ticks+free, n+1; !slices.Contains(late, p.Client) {
				late = append(late, p.Client)
			}
		}
	}
	if n == 0 {
		return ""
	}
	free := "The lock was free for " + t.Length(ticks) + " while it waited for "
	switch {
	case n == 1 && abandoned != nil:
		return free + t.Client(late[0]) + ", which gave up at " + t.Tick(abandoned.Decided.Tick) + " but stayed in the queue."
	case crashed == n:
		return free + t.some(late) + ", which had crashed in the queue."
	case n == 1:
		return free + t.Client(late[0]) + ", which did not take its turn."
	case len(late) == 1:
		return free + t.Client(late[0]) + ", which did not take its turns."
	}
	return free + words.Count(len(late), "client") + " that did not take their turns."
}

// placesJSON gives the places in the queue as JSON has them.
func (t *Teller) placesJSON() []jsonPlace {
	out := make([]jsonPlace, len(t.Record.Places))
	for i := range t.Record.Places {
		p := &t.Record.Places[i]
		_, number := t.PlaceOf(p.Attempt)
		out[i] = jsonPlace{jsonHold{t.Client(p.Client), p.Joined.Tick, words.Finite(t.Known(p.End.Tick))}, number, p.Ended.String(),
			words.PlaceOf(t.Record.Program, p.Line)}
	}
	return out
}
