package numbers

import (
	"slices"

	"dlock/engine"
	"dlock/internal/source/stepfield"
)

// Small is the largest time of a schedule that counts in single ticks. Up to it, a search can afford to try every value.
const Small engine.Tick = 200

// times returns the magnitudes of a program's times, without 0 and Forever, in ascending order and each once. The horizon is no time of
// the schedule.
func times(p *engine.Program) []engine.Tick {
	var all []engine.Tick
	add := func(t engine.Tick) {
		if t != 0 && t != engine.Forever {
			all = append(all, max(t, -t))
		}
	}
	for i := range p.Steps {
		for k := range stepfield.NumKinds {
			if !k.OfMessage() && k.IsTime() {
				if t := k.Get(&p.Steps[i]); t > 0 || k == stepfield.Jump { // any other negative value marks an unused field
					add(t)
				}
			}
		}
	}
	for i := range p.Messages {
		add(p.Messages[i].At)
	}
	for lock := range int32(p.LockCount()) {
		s := p.SettingsOf(lock)
		add(s.LockDelay)
		add(s.Margin)
		add(s.QueueGrace)
		add(s.DeadlineAfter)
		add(s.DeadlockAfter)
		add(s.RenewRetry)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// Extent returns how long the story of a run is: its largest time, or the tick of its last grant or write if that is larger. Retries and
// renewals that merely go on until the horizon do not count.
func Extent(rec *engine.Record) engine.Tick {
	all := append(times(rec.Program), 0)
	for i := range rec.Grants {
		all = append(all, rec.Grants[i].Cast.Tick)
	}
	for i := range rec.Writes {
		all = append(all, rec.Writes[i].Applied.Tick)
	}
	return slices.Max(slices.DeleteFunc(all, func(t engine.Tick) bool { return t == engine.Forever }))
}

// Unit returns the power of ten that plays the part of one tick in a program: 1 for leases of 30, and 1000 for leases of 30000. It is
// the largest one that fits five times into a typical duration, or that divides every time.
func Unit(p *engine.Program) engine.Tick {
	all := times(p)
	typical := typicalDuration(p, all)
	if typical <= Small {
		return 1
	}
	divides := func(unit engine.Tick) bool {
		return !slices.ContainsFunc(all, func(t engine.Tick) bool { return t%unit != 0 })
	}
	unit := engine.Tick(1)
	for next := 10 * unit; 5*next <= typical || divides(next); next *= 10 {
		unit = next
	}
	return unit
}

// typicalDuration returns the median of the ttls and pauses, or without any the median gap between the program's times.
func typicalDuration(p *engine.Program, times []engine.Tick) engine.Tick {
	var all []engine.Tick
	for i := range p.Steps {
		for _, t := range [...]engine.Tick{p.Steps[i].TTL, p.Steps[i].PauseFor} {
			if t > 0 && t != engine.Forever {
				all = append(all, t)
			}
		}
	}
	if len(all) == 0 {
		var last engine.Tick
		for _, t := range times {
			all, last = append(all, t-last), t
		}
	}
	if len(all) == 0 {
		return 0
	}
	slices.Sort(all)
	return all[len(all)/2]
}

// RoundUp rounds up to two significant digits, for a bound that people read.
func RoundUp(t engine.Tick) engine.Tick {
	step := engine.Tick(1)
	for t > 100*step {
		step *= 10
	}
	return (t + step - 1) / step * step
}
