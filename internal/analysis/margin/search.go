package margin

import (
	"cmp"
	"context"
	"slices"

	"dlock/engine"
	"dlock/internal/source/numbers"
)

// ray is the search along one number in one direction.
type ray struct {
	knob    *Knob
	sign    engine.Tick
	sampled []engine.Tick // the distances that were tried, ascending
	flips   map[int]Flip  // by verdict: the closest one so far
}

// search finds the flips of every verdict. Its passes go from coarse to fine, so that a search that stops early has results at every
// distance.
func (s *scan) search(ctx context.Context, base *world) {
	s.out.Range = MaxShift
	if extent := numbers.Extent(base.rec); extent > MaxShift {
		s.out.Range = numbers.RoundUp(2 * extent) // the last grant may have the longest lease
	}
	marks := landmarks(base.rec)
	rays := make(map[*Knob][2]*ray, len(s.knobs))
	for _, k := range s.knobs {
		rays[k] = [2]*ray{{knob: k, sign: -1}, {knob: k, sign: 1}}
	}
	defer s.collect(rays)

	knobs := s.byRelevance()
	for _, k := range knobs {
		if s.stopped(ctx) {
			return
		}
		s.out.Moved++
		s.sample(ctx, rays[k], coarseShifts(k, s.out.Range))
	}
	for _, k := range knobs {
		if s.out.Range > MaxShift && !s.stopped(ctx) {
			s.sample(ctx, rays[k], s.fineShifts(k, marks))
		}
	}
	for distance := engine.Tick(1); distance <= MaxShift; distance++ {
		for _, k := range knobs {
			if !s.try(ctx, rays[k][0], distance) || !s.try(ctx, rays[k][1], distance) {
				return
			}
		}
		s.out.Reach = distance
	}
}

func (s *scan) stopped(ctx context.Context) bool { return s.work > s.maxWork || ctx.Err() != nil }

// byRelevance returns the knobs in the order in which a limited search should try them: lets and settings, then the steps of clients that
// break a law, then the rest.
func (s *scan) byRelevance() []*Knob {
	involved := map[string]bool{}
	for i := range s.out.Verdicts {
		if f := s.out.Verdicts[i].Now.First; f != nil {
			involved[f.Client], involved[f.Other] = true, true
		}
	}
	rank := func(k *Knob) int {
		switch {
		case k.Name != "":
			return 0
		case involved[k.Place.Step.Actor.Client]:
			return 1
		}
		return 2
	}
	return slices.SortedStableFunc(slices.Values(s.knobs), func(a, b *Knob) int { return cmp.Compare(rank(a), rank(b)) })
}

// sample tries some shifts of a number, then bisects until the shift before each flip is known not to flip.
func (s *scan) sample(ctx context.Context, rays [2]*ray, shifts []engine.Tick) {
	for _, r := range rays {
		for _, by := range shifts {
			if distance := by * r.sign; distance > 0 && distance <= s.out.Range && !s.try(ctx, r, distance) {
				return
			}
		}
		for distance := r.midpoint(); distance > 0; distance = r.midpoint() {
			if !s.try(ctx, r, distance) {
				return
			}
		}
	}
}

// midpoint returns the middle of the closest untried gap that ends in a flip, or 0 if there is none.
func (r *ray) midpoint() engine.Tick {
	var closest engine.Tick
	for _, f := range r.flips {
		lo, hi := engine.Tick(0), abs(f.Shift)
		if i, _ := slices.BinarySearch(r.sampled, hi); i > 0 {
			lo = r.sampled[i-1]
		}
		if mid := (lo + hi) / 2; mid > lo && (closest == 0 || mid < closest) {
			closest = mid
		}
	}
	return closest
}

// try runs one shift, unless that was done, and notes the verdicts that it flips. It returns false if the search must stop.
func (s *scan) try(ctx context.Context, r *ray, distance engine.Tick) bool {
	if s.stopped(ctx) {
		return false
	}
	at, done := slices.BinarySearch(r.sampled, distance)
	if done {
		return true
	}
	if s.progress != nil {
		s.progress(s.work, s.maxWork)
	}
	r.sampled = slices.Insert(r.sampled, at, distance)
	by := r.sign * distance
	w := s.moved(r.knob, by)
	if w == nil {
		return true
	}
	if w.undecided {
		s.out.Undecided++
		return true
	}
	for i := range s.out.Verdicts {
		if f, found := r.flips[i]; found && abs(f.Shift) < distance {
			continue
		}
		v := &s.out.Verdicts[i]
		if then := w.state(v); v.flipped(&then) {
			if r.flips == nil {
				r.flips = map[int]Flip{}
			}
			r.flips[i] = Flip{Knob: r.knob, To: r.knob.Value + by, Shift: by, Then: then}
		}
	}
	return true
}

// collect adds the closest flip of each number to the verdicts; of two equally close ones, the lower value.
func (s *scan) collect(rays map[*Knob][2]*ray) {
	for _, k := range s.knobs {
		down, up := rays[k][0].flips, rays[k][1].flips
		for i := range s.out.Verdicts {
			f, found := down[i]
			if g, ok := up[i]; ok && (!found || g.Shift < -f.Shift) {
				f, found = g, true
			}
			if found {
				s.out.Verdicts[i].Flips = append(s.out.Verdicts[i].Flips, f)
			}
		}
	}
}
