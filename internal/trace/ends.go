package trace

import (
	"cmp"
	"slices"

	"dlock/engine"
)

// ending is the end of a lease, a session or a queue entry. Equal endings on several servers make one event.
type ending struct {
	tick                  engine.Tick
	verb, outcome         string
	client, lock, session int32
	empty                 bool // it lasted no whole tick
}

// ends returns the endings of a run in order, except those that their client's own release or grant already shows.
func (r *recorder) ends() []Event {
	var events []Event
	var servers [][]int32
	index := map[ending]int{}
	n := int32(r.Program.Settings.Servers)
	add := func(end ending, at engine.Moment, line, server int32) {
		end.tick = at.Tick
		i, known := index[end]
		if !known || server == engine.None {
			i = len(events)
			index[end] = i
			events, servers = append(events, r.endEvent(end, at, line)), append(servers, nil)
		}
		if server != engine.None {
			servers[i] = append(servers[i], server%n)
		}
	}
	for _, s := range r.Sessions {
		if s.Ended != engine.Open && s.Ended != engine.ByRelease {
			add(ending{verb: SessionEnd, outcome: s.Ended.String(), client: s.Client, lock: engine.None, session: s.Session,
				empty: s.End.Tick <= s.Start.Tick}, s.End, s.Line, s.Server)
		}
	}
	for _, l := range r.Leases {
		if l.Ended != engine.Open && l.Ended != engine.ByRelease {
			add(ending{verb: LeaseEnd, outcome: l.Ended.String(), client: l.Client, lock: l.Server / n, session: l.Session,
				empty: l.End.Tick <= l.Start.Tick}, l.End, l.Line, l.Server)
		}
	}
	for _, p := range r.Places {
		if p.Ended != engine.PlaceOpen && p.Ended != engine.PlacePassed {
			add(ending{verb: QueueEnd, outcome: p.Ended.String(), client: p.Client, lock: p.Lock}, p.End, p.Line, engine.None)
		}
	}
	for i := range events {
		events[i].Details.text("on", serverList(servers[i]))
	}
	slices.SortStableFunc(events, func(a, b Event) int {
		return cmp.Or(cmp.Compare(a.Tick, b.Tick), cmp.Compare(a.Moment.Seq, b.Moment.Seq))
	})
	return events
}

func (r *recorder) endEvent(end ending, at engine.Moment, line int32) Event {
	p := r.Program
	e := Event{Tick: int64(at.Tick), Actor: p.Clients[end.client], Verb: end.verb, Outcome: end.outcome, Line: int(p.Source(line).Line), Moment: at,
		Millis: p.Millis}
	if end.lock != engine.None && len(p.Locks) > 0 {
		e.Args.text("of", p.Locks[end.lock].Name)
	}
	if end.session > 0 {
		e.Args.text("session", abbreviate(p.Owners[p.Sessions[end.session-1]]))
	}
	e.Details.flag("empty", end.empty)
	return e
}
