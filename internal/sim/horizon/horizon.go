// Package horizon chooses the tick at which retries, waits, watchdogs and keepalives stop.
//
// The story of a run is everything that does not merely repeat: its steps, its grants, the first renewal that fails. The default horizon
// lies after the end of the story. Default finds that end by simulation. ForFamily, which cannot simulate every member, uses an estimate.
package horizon

import (
	"slices"

	"dlock/engine"
)

// Slack is the least distance from the last scheduled tick to the default horizon.
const Slack engine.Tick = 200

// Default returns the default horizon of a run; p's own is ignored. Renewals go on at least until observed, the last tick that a claim
// looks at. covered is false if the story does not end within the engine's limits.
func Default(p *engine.Program, observed engine.Tick) (h engine.Tick, covered bool) {
	t := measure(p)
	if !t.renews {
		observed = 0
	}
	least, scaled := t.last+Slack, t.last+Slack*t.unit
	if !t.repeats || max(t.estimate(p), observed) <= least {
		return least, true
	}
	s := follow(p, &t, observed)
	switch {
	case s.needs <= least, !s.fits(s.needs):
		return least, s.limit == engine.Forever
	case s.limit != engine.Forever:
		return s.needs, false
	case s.needs <= scaled:
		return scaled, true
	}
	return s.ample, true
}

// ForFamily returns a horizon that covers the story of every member of a slice, whose late holes are still open.
func ForFamily(p *engine.Program, observed engine.Tick) engine.Tick {
	t := measure(p)
	if needs := Estimate(p, observed); needs > t.last+Slack {
		return max(needs, t.last+Slack*t.unit)
	}
	return t.last + Slack
}

// Estimate returns a tick by which the story is over even if every client waits out every other one. It is 0 if nothing repeats.
func Estimate(p *engine.Program, observed engine.Tick) engine.Tick {
	t := measure(p)
	switch {
	case !t.repeats:
		return 0
	case t.renews:
		return max(t.estimate(p), observed)
	}
	return t.estimate(p)
}

// Quiet returns for how long a run can only repeat itself and then still change: two lease times and two rounds of retries.
func Quiet(p *engine.Program) engine.Tick {
	t := measure(p)
	return t.quiet()
}

// With returns a copy of p that has another horizon. It shares p's steps.
func With(p *engine.Program, h engine.Tick) *engine.Program {
	q := *p
	q.Settings.Horizon = h
	q.Locks = slices.Clone(p.Locks)
	for i := range q.Locks {
		q.Locks[i].Settings.Horizon = h
	}
	return &q
}

// Reached reports whether the horizon may have stopped something in a run. If not, every later horizon gives the same record.
func Reached(rec *engine.Record) bool {
	var period engine.Tick
	for i := range rec.Trials {
		t := &rec.Trials[i]
		if t.End == engine.TrialHorizon {
			return true
		}
		period = max(period, rec.Program.Steps[t.Step].Watchdog)
	}
	if len(rec.Program.Sessions) > 0 {
		for i := range rec.Program.Steps {
			period = max(period, rec.Program.Steps[i].Watchdog)
		}
	}
	if period == 0 && !rec.Program.Queues() {
		return false
	}
	last := rec.Last
	for i := range rec.Pauses { // a paused client's timers run on without leaving an event
		last = max(last, rec.Pauses[i].End)
	}
	return last+period >= rec.Program.Settings.Horizon
}
