package why

import (
	"context"
	"slices"

	"dlock/audit"
	"dlock/engine"
)

// addDeciding completes a chain by experiment: a fault or an optional step belongs to it if the harm does not occur without that line.
func (t *trials) addDeciding(ctx context.Context, a *Answer) {
	rec, seen, tried := t.run.Record, map[int32]bool{}, 0
	for _, l := range a.Chain {
		seen[l.Line] = true
	}
	for i := len(rec.Events) - 1; i >= 0 && tried < mostLines; i-- {
		e := &rec.Events[i]
		if seen[e.Line] || e.Background || e.At.Tick > a.Finding.T || !suspect(e, a.Harm) {
			continue
		}
		seen[e.Line] = true
		tried++
		c := Change{Kind: Drop, Verb: e.Verb, Lock: engine.None, Settings: rec.Program.Settings, Line: e.Line, step: e.Step}
		if helps, _ := t.helps(ctx, a.Harm, c); helps {
			a.Chain = append(a.Chain, Link{Kind: LinkEvent, At: e.At, Line: e.Line, Index: int32(i)})
		}
	}
	slices.SortFunc(a.Chain, inOrder)
}

// suspect reports whether an event may have decided a harm. An ordinary release precedes most of them, but only a repeated job is
// explained by it.
func suspect(e *engine.Event, h Harm) bool {
	switch e.Verb {
	case engine.Release:
		return e.Outcome != engine.Released || h.is(audit.DoneTwice)
	case engine.Pause, engine.Crash, engine.ClientRestart, engine.ClientClock, engine.ServerCrash, engine.ServerRestart, engine.ServerClock,
		engine.ResourceForget, engine.Cut:
		return true
	default:
		return optional(e.Verb)
	}
}
