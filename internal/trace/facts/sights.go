package facts

import (
	"sort"

	"dlock/engine"
)

// SeesSince gives, with judge observed, the tick since which a client has seen what some servers' records say, as it is at a moment: the
// latest of them. It is not known if the client has not seen them by then.
func (t *Trace) SeesSince(client int32, servers []int32, m engine.Moment) (since engine.Tick, known bool) {
	for _, sv := range servers {
		places := t.sights[[2]int32{client, sv}]
		n := before(places, func(i int32) bool { return !m.Before(t.Record.Sights[i].At) })
		if n == 0 {
			continue
		}
		if s := &t.Record.Sights[places[n-1]]; s.Edition != engine.None {
			since, known = max(since, s.At.Tick), true
		}
	}
	return since, known
}

// Outwaited gives who took over some servers' leases at a moment and, with judge observed, since when it had seen them unchanged.
func (t *Trace) Outwaited(servers []int32, m engine.Moment) (client int32, since engine.Tick, known bool) {
	places := Places(t.onPlace, servers[0]*t.places) // there is one place with judge observed
	n := before(places, func(i int32) bool { return t.Record.Leases[i].Start.Before(m) })
	if n == len(places) {
		return engine.None, 0, false
	}
	l := &t.Record.Leases[places[n]]
	if l.Start != m || l.Attempt == engine.None {
		return engine.None, 0, false
	}
	sent := t.Record.Attempts[l.Attempt].Sent
	sent.Seq-- // what it sees in that moment is its own
	since, known = t.SeesSince(l.Client, servers, sent)
	return l.Client, since, known
}

// before counts the first places for which something is true; it is true for no later one.
func before(places []int32, is func(i int32) bool) int {
	return sort.Search(len(places), func(n int) bool { return !is(places[n]) })
}
