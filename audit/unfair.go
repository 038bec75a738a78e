package audit

import (
	"cmp"
	"slices"

	"dlock/engine"
)

// want is how long a client waits for the lock by one of its acquires: from the moment at which a quorum of servers had the request
// to the one at which a quorum voted for it, or at which it stopped asking.
type want struct {
	client     int32
	came, ends engine.Moment
}

// unfair: the lock is granted to a client although another one, which came earlier, still waits for it and lives. Counted in
// grants.
//
// Who waits in a session waits as long as its place is there, since the lock knows the session and not the client.
//
// First come, first served is what Lamport asks of a lock ("A new solution of Dijkstra's concurrent programming problem", 1974).
// A holder that acquires again, or upgrades, takes nothing from anybody.
func (a *Auditor) unfair(rec *engine.Record, into *Report) {
	if !rec.Program.Fairness {
		return
	}
	a.findWants(rec)
	byClient := make([][]want, len(rec.Program.Clients))
	for _, w := range a.wants {
		if w.came != engine.Never() {
			byClient[w.client] = append(byClient[w.client], w)
		}
	}
	for _, list := range byClient {
		slices.SortFunc(list, func(x, y want) int { return byMoment(x.came, y.came) })
	}
	a.grants = a.grants[:0]
	for i := range rec.Grants {
		if g := &rec.Grants[i]; !g.Again && !rec.Attempts[g.Attempt].Upgrade {
			a.grants = append(a.grants, int32(i))
		}
	}
	slices.SortStableFunc(a.grants, func(x, y int32) int { return byMoment(rec.Grants[x].Cast, rec.Grants[y].Cast) })
	for _, i := range a.grants {
		g := &rec.Grants[i]
		came := a.wants[rec.Attempts[g.Attempt].Trial].came
		first := want{client: engine.None, came: came}
		for c, list := range byClient {
			for len(list) > 0 && !g.Cast.Before(list[0].ends) {
				list = list[1:] // it waits no more, now or later
			}
			if byClient[c] = list; int32(c) != g.Client && len(list) > 0 && list[0].came.Before(first.came) {
				first = list[0]
			}
		}
		if first.client != engine.None && into.found(Unfair) {
			f := breach(Unfair, g.Heard.Tick)
			f.Line, f.Client, f.Other, f.Index = g.Line, g.Client, first.client, i
			into.Findings = append(into.Findings, f)
		}
	}
	into.inTime(Unfair)
}

// findWants fills in, by trial, how long its client waits.
func (a *Auditor) findWants(rec *engine.Record) {
	a.wants = a.wants[:0]
	for i := range rec.Trials {
		t := &rec.Trials[i]
		w := want{client: t.Client, came: engine.Never(), ends: t.Ended}
		if t.End == engine.TrialOpen {
			w.ends = engine.Never()
		}
		a.wants = append(a.wants, w)
	}
	came := func(attempt int32, at engine.Moment) {
		if w := &a.wants[rec.Attempts[attempt].Trial]; at.Before(w.came) {
			w.came = at
		}
	}
	for i := range rec.Places {
		p := &rec.Places[i]
		came(p.Attempt, p.Joined)
		if w := &a.wants[rec.Attempts[p.Attempt].Trial]; (p.Ended == engine.PlaceOver || p.Ended == engine.PlaceDeadlock) && p.End.Before(w.ends) {
			w.ends = p.End
		}
	}
	a.votes = cleared(a.votes, len(rec.Attempts))
	for i := range rec.Votes { // they are in order of time
		v := &rec.Votes[i]
		if v.Attempt == engine.None || v.Applied == engine.Never() || rec.Program.Steps[rec.Attempts[v.Attempt].Step].Wait {
			continue
		}
		if a.votes[v.Attempt]++; a.votes[v.Attempt] == int32(cmp.Or(int(rec.Attempts[v.Attempt].Need), rec.Program.Settings.Quorum)) {
			came(v.Attempt, v.Applied)
		}
	}
	for i := range rec.Attempts {
		t := &rec.Attempts[i]
		if w := &a.wants[t.Trial]; t.Cast.Before(w.ends) {
			w.ends = t.Cast
		}
	}
}
