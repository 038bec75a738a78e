package margin

import (
	"cmp"
	"slices"

	"dlock/engine"
)

const (
	gridSamples   = 16 // evenly spaced shifts of a number, either way
	maxMoving     = 16 // landmarks that move with a number and are aligned with others; the earliest ones
	maxAlignments = 48 // of one number; the closest ones
)

// coarseShifts returns a few shifts of every magnitude, and the one that makes the number 0.
func coarseShifts(k *Knob, limit engine.Tick) []engine.Tick {
	var shifts []engine.Tick
	for by := engine.Tick(1); by < limit; by *= 4 {
		shifts = append(shifts, -by, by)
	}
	return append(shifts, -limit, limit, -k.Value)
}

// fineShifts returns an even grid of shifts, and those at which something that moves with the number meets another landmark of the run.
// Verdicts change where events change order, so these find a window of a few ticks that any grid would step over.
func (s *scan) fineShifts(k *Knob, marks []engine.Tick) []engine.Tick {
	var aligned []engine.Tick
	for _, from := range s.moving(k, marks) {
		for _, to := range marks {
			if abs(to-from) >= MaxShift {
				aligned = append(aligned, to-from)
			}
		}
	}
	s.work += int64(len(aligned))
	slices.SortFunc(aligned, func(a, b engine.Tick) int { return cmp.Or(cmp.Compare(abs(a), abs(b)), cmp.Compare(a, b)) })
	aligned = slices.Compact(aligned)
	shifts := []engine.Tick{1 - k.Value} // the least value of a period or a timeout
	for _, by := range aligned[:min(len(aligned), maxAlignments)] {
		shifts = append(shifts, by-1, by, by+1)
	}
	for i := range engine.Tick(gridSamples) {
		by := s.out.Range * i / gridSamples
		shifts = append(shifts, -by, by)
	}
	return shifts
}

// moving returns the landmarks that follow a number when it moves by one tick.
func (s *scan) moving(k *Knob, marks []engine.Tick) []engine.Tick {
	has := func(list []engine.Tick, t engine.Tick) bool {
		_, found := slices.BinarySearch(list, t)
		return found
	}
	var moving []engine.Tick
	for _, by := range [...]engine.Tick{1, -1} {
		w := s.moved(k, by)
		if w == nil || w.undecided {
			continue
		}
		after := landmarks(w.rec)
		for _, t := range marks {
			if !has(after, t) || has(after, t+by) && !has(marks, t+by) {
				moving = append(moving, t)
			}
		}
	}
	slices.Sort(moving)
	moving = slices.Compact(moving)
	return moving[:min(len(moving), maxMoving)]
}

// landmarks returns the ticks at which something happens other than a poll or a renewal in the background, ascending and each once.
func landmarks(rec *engine.Record) []engine.Tick {
	var all []engine.Tick
	for i := range rec.Events {
		if e := &rec.Events[i]; !e.Background && e.Outcome != engine.Waiting {
			all = append(all, e.At.Tick)
		}
	}
	for i := range rec.Leases {
		l := &rec.Leases[i]
		all = append(all, l.Start.Tick, l.End.Tick, l.Stamp)
	}
	for i := range rec.Pauses {
		all = append(all, rec.Pauses[i].End)
	}
	for i := range rec.Reads {
		all = append(all, rec.Reads[i].Applied.Tick)
	}
	for i := range rec.Writes {
		all = append(all, rec.Writes[i].Applied.Tick)
	}
	slices.Sort(all)
	return slices.DeleteFunc(slices.Compact(all), func(t engine.Tick) bool { return t == engine.Forever })
}
