package search

import (
	"slices"

	"dlock/engine"
	"dlock/engine/walk"
	"dlock/internal/sim/walkhook"
)

// Ranking orders members of equal cost as the search does, so that enumeration finds the same witness: by the first choice in time in
// which they differ. The zero value is ready for use.
type Ranking struct {
	m   walk.Walk
	rec engine.Record
	p   engine.Program
}

// Precedes reports whether a comes before b in a family.
func (r *Ranking) Precedes(family *engine.Program, a, b Member) bool {
	earlier := false
	for h := range a.Holes {
		earlier = earlier || a.Holes[h] < b.Holes[h]
	}
	if !earlier && !family.Ties {
		return false
	}
	r.narrow(family, a, b)
	r.m.Begin(&r.p, &r.rec)
	walkhook.Extend(&r.m).Reduce(walkhook.ReduceNone)
	for done := 0; ; done++ {
		f := r.m.Look()
		if f.Kind == walk.ForkHole {
			return a.Holes[f.Hole] < b.Holes[f.Hole]
		}
		if f.Kind == walk.ForkDone || done == min(len(a.Lines), len(b.Lines)) {
			return slices.Compare(a.Holes, b.Holes) < 0
		}
		x, y := branchTo(&r.m, f, a.Lines[done]), branchTo(&r.m, f, b.Lines[done])
		if x != y || x == f.N {
			return x < y
		}
		r.m.Take(f, x)
	}
}

// narrow starts each hole at the smaller of its two values, and closes those in which the members agree.
func (r *Ranking) narrow(family *engine.Program, a, b Member) {
	steps := r.p.Steps[:0]
	steps = append(steps, family.Steps...)
	r.p = *family
	r.p.Steps = steps
	for i := range steps {
		if s, h := &steps[i], steps[i].Hole-1; h >= 0 {
			if s.At += engine.Tick(min(a.Holes[h], b.Holes[h])) * family.Holes[h].By; a.Holes[h] == b.Holes[h] {
				s.Hole = 0
			}
		}
	}
}

// branchTo returns the branch of a fork that does the work of a line; f.N if there is none.
func branchTo(m *walk.Walk, f walk.Fork, line int32) int {
	branch := 0
	for branch < f.N && m.NextLine(branch) != line {
		branch++
	}
	return branch
}
