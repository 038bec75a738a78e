package judge

import (
	"slices"
	"strconv"

	"dlock/engine"
	"dlock/internal/source/duration"
	"dlock/internal/study"
	"dlock/internal/trace"
)

// firstDifference compares each client's events on their own, since the order of two clients within a tick is a race.
func firstDifference(model, replayed *engine.Record, end, tolerance engine.Tick) *study.Deviation {
	want, got := clientEvents(model), clientEvents(replayed)
	var first *study.Deviation
	for _, client := range model.Program.Clients {
		w, g := want[client], got[client]
		for len(w) > 0 && len(g) > 0 && same(&w[0], &g[0], tolerance) {
			w, g = w[1:], g[1:]
		}
		if len(g) == 0 { // the library had no chance to report a loss that is due after the end of the replay
			w = slices.DeleteFunc(w, func(e trace.Event) bool { return e.Verb == lossVerb && engine.Tick(e.Tick) > end })
		}
		earlier := g
		if len(g) == 0 || len(w) > 0 && w[0].Tick < g[0].Tick {
			earlier = w
		}
		if len(earlier) > 0 && (first == nil || engine.Tick(earlier[0].Tick) < first.Tick) {
			first = &study.Deviation{Tick: engine.Tick(earlier[0].Tick), Client: client, Line: earlier[0].Line, Real: describe(client, g), Model: describe(client, w)}
		}
	}
	return first
}

// lossVerb stands for every way in which a library reports a loss by itself.
const lossVerb = "lock"

// clientEvents returns, by client, the outcomes that a library shows its caller. Retries and renewals happen inside it.
func clientEvents(rec *engine.Record) map[string][]trace.Event {
	out := map[string][]trace.Event{}
	lost := map[string]bool{}
	for _, e := range trace.Events(rec) {
		switch {
		case e.Verb == trace.LeaseEnd || e.Verb == trace.SessionEnd || e.Verb == trace.QueueEnd,
			e.Outcome == "" || e.Outcome == engine.Sent.String() || e.Outcome == engine.Waiting.String():
			continue
		case e.Outcome == engine.Denied.String() && slices.ContainsFunc(rec.Trials, func(t engine.Trial) bool { return t.End == engine.TrialHorizon && t.Ended == e.Moment }):
			continue // the run ended, and nobody answered
		case e.Args.Get("background") != "" || e.Details.Get("cause") != "":
			if e.Outcome != engine.Lost.String() || e.Details.Get("ignored") != "" || lost[e.Actor] {
				continue
			}
			e.Verb, e.Args, lost[e.Actor] = lossVerb, nil, true
		case e.Outcome == engine.Taken.String():
			e.Outcome = engine.Expired.String()
		case e.Outcome == engine.Granted.String():
			lost[e.Actor] = false
		}
		out[e.Actor] = append(out[e.Actor], e)
	}
	return out
}

// same ignores tokens, which each server numbers in its own way.
func same(a, b *trace.Event, tolerance engine.Tick) bool {
	apart := max(a.Tick-b.Tick, b.Tick-a.Tick)
	return action(a) == action(b) && apart <= int64(tolerance)
}

func action(e *trace.Event) string {
	text := e.Verb
	if of := e.Args.Get("of"); of != "" {
		text += " " + of
	}
	text += " " + e.Outcome
	if e.Outcome == engine.HeardRead.String() {
		text += " " + strconv.Quote(e.Details.Get("value"))
	}
	return text
}

// describe names the first of a client's remaining events.
func describe(client string, rest []trace.Event) string {
	if len(rest) == 0 {
		return "nothing more for " + client
	}
	return client + " " + action(&rest[0]) + " at " + duration.Format(rest[0].Tick, rest[0].Millis)
}
