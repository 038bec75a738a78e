package show

import (
	"slices"
	"strings"

	"dlock/engine"
	"dlock/internal/report/run"
	"dlock/internal/report/words"
	"dlock/internal/trace/facts"
)

// resource gives what a resource has: its value with the version, the highest token that it has seen, and what was done.
func resource(t *run.Teller, name string) row {
	var value, version, done history
	var all []string // effects that were carried out
	start := engine.Moment{Tick: -1}
	value.add(start, words.Value(t.Settings().Initial), "")
	version.add(start, "0", "")
	for i := range t.Record.Events {
		e := &t.Record.Events[i]
		if !e.Verb.Writes() || e.Index == engine.None || e.Outcome != engine.Accepted && e.Outcome != engine.Performed {
			continue
		}
		w, tone := &t.Record.Writes[e.Index], tones[t.WriteTone(e.Index)]
		switch {
		case !w.Accepted:
		case w.Verb == engine.Do:
			all = append(all, words.Value(t.Record.Program.Effects[w.Effect]))
			done.add(w.Applied, strings.Join(all, ", "), tone)
		default:
			value.add(w.Applied, words.Value(t.Record.Value(w.Value)), tone)
			version.add(w.Applied, words.Number(w.Version), "")
		}
	}
	out := row{group: "resource", name: name, server: engine.None}
	if !t.Record.Program.OnlyEffects() {
		out.columns = append(out.columns, column{"value", value.at}, column{"version", version.at})
	}
	if t.HasTokens() {
		out.columns = append(out.columns, column{"highest token", fence(t).at})
	}
	if len(t.Record.Program.Effects) > 0 {
		out.columns = append(out.columns, column{"done", done.at})
	}
	return out
}

// fence gives the highest token that the resource knows. It compares none with fencing off, and knows it all the same.
func fence(t *run.Teller) history {
	type news struct {
		at    engine.Moment
		token int64 // -1: it forgets all
	}
	var all []news
	for i := range t.Record.Writes {
		if w := &t.Record.Writes[i]; w.Applied.Tick != engine.Forever {
			if all = append(all, news{w.Applied, w.Highest}); w.Accepted {
				all = append(all, news{w.Applied, w.Token})
			}
		}
	}
	if t.Settings().FenceAt >= engine.FenceAtRead {
		for i := range t.Record.Reads {
			if r := &t.Record.Reads[i]; r.Applied.Tick != engine.Forever {
				all = append(all, news{r.Applied, r.Token})
			}
		}
	}
	if t.Settings().FenceAt == engine.FenceAtGrant {
		for i := range t.Record.Attempts {
			a := &t.Record.Attempts[i]
			for _, v := range t.Votes[i] {
				if v := &t.Record.Votes[v]; v.Applied.Tick <= a.Cast.Tick && a.Cast.Tick != engine.Forever {
					all = append(all, news{later(v.Applied, a.Cast), v.Token})
				}
			}
		}
		for i := range t.Record.Grants {
			all = append(all, news{t.Record.Grants[i].Heard, t.Record.Grants[i].Token})
		}
		for i := range t.Record.Asks {
			all = append(all, news{t.Record.Asks[i].Decided, t.Record.Asks[i].Token})
		}
	}
	for i := range t.Record.Faults {
		if f := &t.Record.Faults[i]; f.Kind == engine.FaultForget {
			all = append(all, news{f.Start, -1})
		}
	}
	slices.SortStableFunc(all, func(a, b news) int { return facts.Order(a.at, b.at) })
	h, highest := history{{engine.Moment{Tick: -1}, seen{"0", ""}}}, int64(0)
	for _, n := range all {
		if highest = max(highest, n.token); n.token < 0 {
			highest = 0
		}
		h.add(n.at, words.Number(highest), "")
	}
	return h
}

func later(a, b engine.Moment) engine.Moment {
	if a.Before(b) {
		return b
	}
	return a
}
