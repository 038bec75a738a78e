package trace

import (
	"fmt"
	"slices"

	"dlock/internal/source/duration"
)

// DiffEvents returns the first difference between two event lists, or nil if they are equal.
func DiffEvents(want, got []Event) *Difference {
	i := 0
	for i < len(want) && i < len(got) && want[i].Equal(&got[i]) {
		i++
	}
	if i == len(want) && i == len(got) {
		return nil
	}
	w, g := firstPair(want[i:], got[i:])
	d := &Difference{Event: g}
	d.Kind, d.What = describe(w, g)
	if w != nil && g != nil && !surplus(w, want[i:], got[i:]) {
		d.Kind, d.What = Order, fmt.Sprintf("%s now comes before %s", g.step(), w.step())
	}
	if w != nil {
		d.Want = w.String()
	}
	if g != nil {
		d.Got = g.String()
	} else if len(got) > 0 {
		d.Event = &got[min(i, len(got)-1)]
	}
	if d.Event != nil {
		d.Line = d.Event.Line
	}
	return d
}

// firstPair takes lists whose first events differ. It returns the earlier of the two that the other list lacks, with its
// counterpart there, which may be nil. If neither list lacks the other's first event, it returns both.
func firstPair(want, got []Event) (w, g *Event) {
	removed := len(want) > 0 && surplus(&want[0], want, got)
	added := len(got) > 0 && surplus(&got[0], got, want)
	switch {
	case added && (!removed || got[0].Tick <= want[0].Tick):
		return counterpart(got, want), &got[0]
	case removed:
		return &want[0], counterpart(want, got)
	case surplus(&want[0], got, want): // a further copy of an event that both have
		return nil, &got[slices.IndexFunc(got, want[0].is)]
	case surplus(&got[0], want, got):
		return &want[slices.IndexFunc(want, got[0].is)], nil
	}
	return &want[0], &got[0]
}

// counterpart returns the event of other that own[0] corresponds to: the actor's next event with that verb, unless own has it too.
func counterpart(own, other []Event) *Event {
	e := &own[0]
	i := slices.IndexFunc(other, func(o Event) bool { return o.Actor == e.Actor && o.Verb == e.Verb })
	if i < 0 || !surplus(&other[i], other, own) || other[i].Tick != e.Tick && !e.sameStep(&other[i]) {
		return nil
	}
	return &other[i]
}

// surplus reports whether e occurs more often in a than in b.
func surplus(e *Event, a, b []Event) bool {
	count := func(events []Event) (n int) {
		for i := range events {
			if e.Equal(&events[i]) {
				n++
			}
		}
		return n
	}
	return count(a) > count(b)
}

func describe(w, g *Event) (Kind, string) {
	switch {
	case w == nil:
		return Extra, fmt.Sprintf("%s at %s was added", g.step(), g.Instant())
	case g == nil:
		return Extra, fmt.Sprintf("%s at %s no longer happens", w.step(), w.Instant())
	case w.Tick != g.Tick:
		return Timing, fmt.Sprintf("%s is at %s in the golden, at %s now", w.step(), w.Instant(), g.Instant())
	case w.Outcome != g.Outcome:
		return Outcome, fmt.Sprintf("%s in the golden, %s now", quote(w.Outcome), quote(g.Outcome))
	case !w.sameStep(g):
		return Value, changes(w.Args, g.Args)
	}
	return Value, changes(w.Details, g.Details)
}

func (e *Event) is(o Event) bool { return e.Equal(&o) }

func (e *Event) step() string {
	if e.Verb == LeaseEnd || e.Verb == SessionEnd || e.Verb == QueueEnd {
		return "the end of " + quote(e.Actor) + "'s " + e.Verb
	}
	return quote(e.Actor) + " " + quote(e.Verb)
}

// Instant returns the time of the event for a sentence: "tick 3" or "1.5s".
func (e *Event) Instant() string {
	if e.Millis {
		return duration.Format(e.Tick, true)
	}
	return "tick " + decimal(e.Tick)
}
