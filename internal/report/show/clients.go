package show

import (
	"dlock/audit"
	"dlock/engine"
	"dlock/internal/report/run"
	"dlock/internal/report/words"
	"dlock/internal/trace/facts"
)

// clients gives what each client has and knows: whether it believes that it holds the lock, whether it does, its token and its copy of
// the value. What befalls a client has a column where something does.
func clients(t *run.Teller, group string) []row {
	var out []row
	holds := make([][]span, len(t.Record.Program.Clients))
	for _, h := range audit.Holds(t.Record) {
		holds[h.Client] = append(holds[h.Client], span{h.Start, h.End})
	}
	for c := range int32(len(holds)) {
		var beliefs []span
		for _, i := range t.Beliefs[c] {
			b := &t.Record.Beliefs[i]
			beliefs = append(beliefs, span{b.Start, b.End})
		}
		r := row{group, t.Client(c), engine.None, []column{
			{"believes", func(m engine.Moment) seen {
				if t.Real == nil && around(beliefs, m) >= 0 && around(holds[c], m) < 0 {
					return seen{"yes", "bad"}
				}
				return yesNo(beliefs, m)
			}},
		}}
		if t.Real == nil {
			r.columns = append(r.columns, column{"holds", func(m engine.Moment) seen { return yesNo(holds[c], m) }})
		}
		if t.HasTokens() {
			r.columns = append(r.columns, column{"token", tokens(t, c).at})
		}
		r.columns = append(r.columns, column{"copy", copies(t, c).at})
		if state, ever := states(t, c); ever {
			r.columns = append(r.columns, column{"state", state})
		}
		out = append(out, r)
	}
	return out
}

func yesNo(spans []span, m engine.Moment) seen {
	if around(spans, m) < 0 {
		return seen{"no", ""}
	}
	return seen{"yes", ""}
}

// tokens gives the last token that a client was told.
func tokens(t *run.Teller, client int32) history {
	var h history
	for i := range t.Record.Grants {
		if g := &t.Record.Grants[i]; g.Client == client {
			h.add(g.Heard, words.Number(g.Token), "")
		}
	}
	for i := range t.Record.Asks {
		if a := &t.Record.Asks[i]; a.Client == client && a.Token != 0 {
			h.add(a.Decided, words.Number(a.Token), "")
		}
	}
	for _, i := range t.Beliefs[client] {
		if b := &t.Record.Beliefs[i]; b.Token != 0 {
			h.add(b.Start, words.Number(b.Token), "")
		}
	}
	forget(t, client, &h)
	return h.sorted()
}

// copies gives what a client knows of the resource: what it read last, or wrote.
func copies(t *run.Teller, client int32) history {
	var h history
	add := func(at engine.Moment, value int32, version int64) {
		h.add(at, words.Value(t.Record.Value(value))+", version "+words.Number(version), "")
	}
	for i := range t.Record.Events {
		if e := &t.Record.Events[i]; e.Client == client && e.Verb == engine.Read && e.Outcome == engine.HeardRead {
			r := &t.Record.Reads[e.Index]
			add(e.At, r.Value, r.Version)
		}
	}
	for _, i := range t.Sent[client] {
		w := &t.Record.Writes[i]
		switch {
		case !w.Accepted || w.Verb == engine.Do || w.Heard == engine.Forever:
		case w.Heard == w.Applied.Tick:
			add(w.Applied, w.Value, w.Version)
		default:
			add(engine.Moment{Tick: w.Heard}, w.Value, w.Version)
		}
	}
	forget(t, client, &h)
	return h.sorted()
}

// forget adds that a client starts anew, with an empty memory.
func forget(t *run.Teller, client int32, h *history) {
	for i := range t.Record.Faults {
		if f := &t.Record.Faults[i]; f.Kind == engine.FaultClientCrash && f.Client == client && f.End.Tick != engine.Forever {
			h.add(f.End, "", "")
		}
	}
}

// states says when a client is down, paused or in the queue, and whether it ever is.
func states(t *run.Teller, client int32) (at func(engine.Moment) seen, ever bool) {
	var down, paused, waits []span
	var until []engine.Tick // of the pauses
	for i := range t.Record.Faults {
		if f := &t.Record.Faults[i]; f.Kind == engine.FaultClientCrash && f.Client == client {
			down = append(down, span{f.Start, f.End})
		}
	}
	for _, i := range t.Pauses[client] {
		p := &t.Record.Pauses[i]
		paused, until = append(paused, span{p.Start, engine.Moment{Tick: p.End}}), append(until, p.End)
	}
	for _, i := range facts.Places(t.Queued, client) {
		waits = append(waits, span{t.Record.Places[i].Joined, t.Record.Places[i].End})
	}
	return func(m engine.Moment) seen {
		if around(down, m) >= 0 {
			return seen{"crashed", "bad"}
		}
		if i := around(paused, m); i >= 0 {
			return seen{"paused until " + t.Tick(until[i]), "dim"}
		}
		if around(waits, m) >= 0 {
			return seen{"waits in the queue", ""}
		}
		return seen{}
	}, len(down)+len(paused)+len(waits) > 0
}
