package run

import (
	"dlock/audit"
	"dlock/engine"
	"dlock/internal/report/words"
	"dlock/internal/trace/facts"
)

// maxNamed is how many leaks, clients or places a verdict names one by one.
const maxNamed = 3

// leaks says who kept the lock without using it, until when, and who waited meanwhile.
func (t *Teller) leaks(leaks []facts.Leak) string {
	var said []string
	for _, l := range leaks[:min(len(leaks), maxNamed)] {
		said = append(said, t.leak(l))
	}
	if n := len(leaks) - maxNamed; n > 0 {
		said = append(said, "The same happened "+words.Count(n, "more time")+".")
	}
	if waited := t.KeptWaiting(leaks); len(waited) > 1 {
		said = append(said, "This kept "+t.some(waited)+" waiting.")
	}
	return words.Join(said, " ")
}

func (t *Teller) leak(l facts.Leak) string {
	what, its := t.Lock(), t.Lock()
	if t.Settings().Permits > 1 {
		what, its = "a permit", "its permit"
		if t.part != nil {
			what, its = "a permit of "+t.Lock(), "its permit of "+t.Lock()
		}
	}
	var free string
	switch {
	case l.End == engine.Forever:
		free = ", which is never free again."
	case t.KeptAlive(l):
		free = ", which is not free again as long as the keepalives go on."
	case t.Outlasts(l):
		free = ", which askers still judged to be taken after its lease ended at " + t.Tick(l.End) + "."
	case t.Delayed(l):
		free = ", which was free again after the lock-delay that began at " + t.Tick(l.End) + "."
	default:
		free = ", which was free again at " + t.Tick(l.End) + "."
	}
	when := " at " + t.Tick(l.From.Tick)
	if l.Crash {
		return t.Client(l.Client) + " crashed" + when + " while it had " + what + free
	}
	return t.Client(l.Client) + "'s release" + when + " did not free " + its + free + t.releaseFailure(l)
}

// releaseFailure adds why a release did not free the lock.
func (t *Teller) releaseFailure(l facts.Leak) string {
	switch e, arrived := t.FailedRelease(l); {
	case e == nil:
	case !arrived:
		return " The release did not reach " + words.Plural(t.Settings().Servers, "the server", "a quorum") + " in time."
	case e.Outcome == engine.Taken:
		return " The release came from another owner: " + t.takers(e.Index) + "."
	}
	return ""
}

// some names clients, or counts them if they are many.
func (t *Teller) some(clients []int32) string {
	if len(clients) > maxNamed {
		return words.Count(len(clients), "client")
	}
	var names []string
	for _, c := range clients {
		names = append(names, t.Client(c))
	}
	return words.List(names, "and")
}

// lostPlaces names the clients that never got the lock because they lost their place in the queue.
func (t *Teller) lostPlaces() string {
	if t.part != nil && !t.part.speaks {
		return ""
	}
	lost := t.LostPlaces()
	var said []string
	for _, p := range lost[:min(len(lost), maxNamed)] {
		why := "its turn came and it did not take it"
		if p.Ended == engine.PlaceOver {
			why = t.theSession(t.Record.Attempts[p.Attempt].Session, p.Client) + " was over"
		}
		s := t.Client(p.Client) + " lost its place in the queue at " + t.Tick(p.End.Tick) + ", because " + why
		if f := t.First(audit.Starvation); f == nil || f.Client != p.Client { // which says the rest
			s += ", and never got " + t.Lock()
		}
		said = append(said, s+".")
	}
	if n := len(lost) - maxNamed; n > 0 {
		said = append(said, words.Count(n, "more client")+" lost their places, too.")
	}
	return words.Join(said, " ")
}
