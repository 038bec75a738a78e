package show

import (
	"cmp"
	"slices"
	"strings"

	"dlock/engine"
	"dlock/internal/report/run"
	"dlock/internal/report/words"
	"dlock/internal/trace/facts"
)

// servers gives the leases that live at each server, and whether it is up where one ever is not.
func servers(t *run.Teller, group string) []row {
	if t.Real != nil {
		return nil // their state is not observed
	}
	n := int32(t.Settings().Servers)
	turns, down := turnsOf(t), make([]history, n)
	for i := range t.Record.Faults {
		if f := &t.Record.Faults[i]; f.Kind == engine.FaultServerCrash {
			down[f.Server].during(f.Start, f.End, seen{"down", "bad"}, seen{"up", ""})
		}
	}
	out := make([]row, n)
	for s := range n {
		out[s] = row{group: group, server: s, columns: []column{{"lease", leases(t, turns[s]).at}}}
		if len(down[s]) > 0 {
			down[s].add(engine.Moment{Tick: -1}, "up", "")
			out[s].columns = append(out[s].columns, column{"state", down[s].sorted().at})
		}
	}
	return out
}

// turn is what becomes of a lease at a moment. Ends come before beginnings.
type turn struct {
	at    engine.Moment
	what  turnKind
	lease int32
	until string // from now on
}

type turnKind uint8

const (
	clockMoves turnKind = iota // nobody knows any more when the server's leases end
	ends
	begins
	moves
)

// turnsOf lists by server what becomes of its leases.
func turnsOf(t *run.Teller) [][]turn {
	out := make([][]turn, t.Settings().Servers)
	add := func(server int32, x turn) { out[server] = append(out[server], x) }
	for i := range t.Record.Leases {
		l := &t.Record.Leases[i]
		if !l.Start.Before(l.End) {
			continue
		}
		until := ""
		if l.Attempt != engine.None {
			a := &t.Record.Attempts[l.Attempt]
			until = untilOf(t, l, a.Sent, l.Start, t.Step(a.Step).TTL)
		}
		add(l.Server, turn{l.Start, begins, int32(i), until})
		if l.End.Tick != engine.Forever {
			add(l.Server, turn{l.End, ends, int32(i), ""})
		}
	}
	for i := range t.Record.Votes {
		if v := &t.Record.Votes[i]; v.Kind == engine.VoteAgain {
			a := &t.Record.Attempts[v.Attempt]
			add(v.Server, turn{v.Applied, moves, v.Lease, untilOf(t, &t.Record.Leases[v.Lease], a.Sent, v.Applied, t.Step(a.Step).TTL)})
		}
	}
	for i := range t.Record.Events {
		e := &t.Record.Events[i]
		if e.Verb != engine.Renew || e.Outcome == engine.Sent {
			continue
		}
		for _, r := range t.Replies[e.Index] {
			r := &t.Record.Replies[r]
			if lease := t.Renewed(r); lease != engine.None {
				add(r.Server, turn{r.Applied, moves, lease, untilOf(t, &t.Record.Leases[lease], t.Record.Asks[e.Index].Sent, r.Applied, t.Step(e.Step).TTL)})
			}
		}
	}
	for i := range t.Record.Faults {
		if f := &t.Record.Faults[i]; f.Server != engine.None && (f.Kind == engine.FaultClock || f.Kind == engine.FaultClockStop) {
			add(f.Server, turn{f.Start, clockMoves, engine.None, ""})
		}
	}
	for _, turns := range out {
		slices.SortStableFunc(turns, func(a, b turn) int { return cmp.Or(facts.Order(a.at, b.at), cmp.Compare(a.what, b.what)) })
	}
	return out
}

// leases says who has a server's leases.
func leases(t *run.Teller, turns []turn) history {
	type living struct {
		lease int32
		until string
	}
	var h history
	var live []living
	for i, x := range turns {
		at := slices.IndexFunc(live, func(l living) bool { return l.lease == x.lease })
		switch {
		case x.what == clockMoves:
			for k := range live {
				live[k].until = ""
			}
		case x.what == begins:
			live = append(live, living{x.lease, x.until})
		case at < 0:
		case x.what == ends:
			live = slices.Delete(live, at, at+1)
		default:
			live[at].until = x.until
		}
		if i+1 < len(turns) && turns[i+1].at == x.at {
			continue
		}
		said := make([]string, len(live))
		for k, l := range live {
			said[k] = words.Join([]string{t.Lease(&t.Record.Leases[l.lease]), l.until}, ", ")
		}
		h.add(x.at, strings.Join(said, "; "), "")
	}
	return h
}

// untilOf says when a lease ends that was opened or moved at a moment, for so many ticks.
func untilOf(t *run.Teller, l *engine.Lease, sent, at engine.Moment, ttl engine.Tick) string {
	switch set := t.Settings(); {
	case l.Session > 0:
		return "in its session"
	case ttl == engine.Forever || !set.Leases:
		return "no end"
	case set.Judge == engine.JudgeObserved:
		return "over once seen unchanged for " + t.Tick(ttl)
	case set.Judge == engine.JudgeCaller && !t.Skewed(l.Client, engine.None, sent, engine.FaultClock, engine.FaultClockStop):
		return "until " + t.Tick(sent.Tick+ttl)
	case set.Judge == engine.JudgeCaller, t.Rated(l.Server, at), t.Skewed(engine.None, l.Server, at, engine.FaultClockStop):
		return ""
	}
	return "until " + t.Tick(at.Tick+ttl)
}
