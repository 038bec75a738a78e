package facts

import (
	"dlock/engine"
)

// Known gives the end of a stretch, or none where the run was stopped before it.
func (t *Trace) Known(end engine.Tick) engine.Tick {
	if t.Record.Limit != engine.NoLimit && end > t.Record.Last {
		return engine.Forever
	}
	return end
}

// flying finds the writes whose end a limit hides; an ordinary run has none.
func flying(rec *engine.Record) map[int32]bool {
	if rec.Limit == engine.NoLimit {
		return nil
	}
	out := map[int32]bool{}
	for i := range rec.Events {
		if e := &rec.Events[i]; e.Verb.Writes() && e.Outcome == engine.Sent && rec.Writes[e.Index].Applied.Tick == engine.Forever {
			out[e.Index] = true
		}
	}
	return out
}

// UnderWay tells whether a write was under way when a limit stopped the run.
func (t *Trace) UnderWay(write int32) bool { return t.flying[write] }

// Repeats tells whether most events of a run are polls, and whether most are polls or renewals in the background: these end at the horizon.
func Repeats(rec *engine.Record) (polls, most bool) {
	n, m := 0, 0
	for i := range rec.Events {
		switch e := &rec.Events[i]; {
		case e.Verb == engine.Acquire && rec.Program.Steps[e.Step].Retry > 0:
			n++
		case (e.Verb == engine.Renew || e.Verb == engine.Keepalive) && e.Background:
			m++
		}
	}
	half := len(rec.Events) / 2
	return n > half, n+m > half
}

// Ended gives a lease's end and why it came; a lease that a stopped run leaves alive has none.
func (t *Trace) Ended(l *engine.Lease) (engine.Tick, engine.Ending) {
	if end := t.Known(l.End.Tick); end != engine.Forever {
		return end, l.Ended
	}
	return engine.Forever, engine.Open
}

// StoryEnd gives the tick from which a run only repeats itself or waits: renewals that come out as before, refused polls, and
// leases that run out.
func (t *Trace) StoryEnd() engine.Tick {
	end := engine.Tick(0)
	type worker struct{ step, client int32 }
	before := map[worker]engine.Outcome{}
	for i := range t.Record.Events {
		e := &t.Record.Events[i]
		switch {
		case e.Outcome == engine.Waiting || t.Untold(e):
			continue
		case e.Verb == engine.Acquire && e.Outcome == engine.Denied && t.gaveUp(e):
			continue
		case e.Background:
			w := worker{e.Step, e.Client}
			last, again := before[w]
			before[w] = e.Outcome
			if again && last == e.Outcome {
				continue
			}
		}
		end = max(end, e.At.Tick)
		if p := At(t.Record.Pauses, e.Index); e.Verb == engine.Pause && p != nil && p.End != engine.Forever {
			end = max(end, p.End)
		}
	}
	return end
}

// gaveUp tells whether a denial is the end of a retry, and no news.
func (t *Trace) gaveUp(e *engine.Event) bool {
	a := At(t.Record.Attempts, e.Index)
	if a == nil {
		return false
	}
	tr := At(t.Record.Trials, a.Trial)
	return tr != nil && tr.Polls > 1 && tr.End == engine.TrialHorizon
}

// Untold tells whether an event is part of what another line says: the send of a poll that was refused.
func (t *Trace) Untold(e *engine.Event) bool {
	return e.Verb == engine.Acquire && e.Outcome == engine.Sent && e.Index >= 0 &&
		t.Record.Attempts[e.Index].Outcome == engine.Waiting
}
