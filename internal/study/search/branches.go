package search

import (
	"math/bits"

	"dlock/engine"
	"dlock/engine/walk"
	"dlock/internal/sim/walkhook"
)

// branch takes every way on from a state.
func (s *Search) branch(into *futures, key []byte, f walk.Fork) {
	if f.Kind == walk.ForkHole && f.N > 1 {
		s.holes(into, key, f)
	} else {
		s.choices(into, key, f)
	}
}

// choices takes each branch of a fork.
func (s *Search) choices(into *futures, key []byte, f walk.Fork) {
	for b := range f.N {
		if b > 0 {
			s.restore(key, into.tick)
			s.lookAgain(f)
		}
		if s.branches++; s.reversed() {
			b = f.N - 1 - b
		}
		s.m.Take(f, b)
		if s.walk(into, away(f, b)); s.err != nil {
			return
		}
	}
}

// lookAgain prepares a restored machine for another branch of a fork. Orders that were begun one by one must all be taken so.
func (s *Search) lookAgain(f walk.Fork) walk.Fork {
	if f.Kind == walk.ForkOrder {
		defer s.mon.laws.Reduce(s.mon.laws.Reduce(walkhook.ReduceNone))
	}
	return s.m.Look()
}

// holes takes each combination of the holes that are open in one tick. Between two of them no other way leads, so the
// states there need not be known.
func (s *Search) holes(into *futures, key []byte, f walk.Fork) {
	for path := onePath; ; s.restore(key, into.tick) {
		if path != onePath {
			f = s.m.Look()
		}
		var far int32
		far, path = s.follow(f, path, nil)
		s.branches++
		if s.walk(into, far); s.err != nil {
			return
		}
		if path = path.next(); path == onePath {
			return
		}
		// Millions of combinations can pass without a new state, which is where the search usually checks.
		if s.branches%seenEvery == 0 && !s.known {
			if s.err = s.stop(); s.err != nil {
				return
			}
		}
	}
}

// follow decides the holes of a fork's tick along a path, and gives how far that is from the first values, and the path
// at its length.
func (s *Search) follow(f walk.Fork, p path, note func(walk.Fork, int)) (far int32, taken path) {
	tick, used := f.Tick, 0
	for more := true; more; used++ {
		b := p.branch(used)
		if s.reversed() {
			b = 1 - b
		}
		if note != nil {
			note(f, b)
		}
		far += away(f, b)
		s.m.Take(f, b)
		f = s.m.Look()
		more = moreHoles(f, tick, used)
	}
	return far, p.cut(used)
}

// moreHoles tells whether a fork belongs to the holes of a tick, of which some were decided.
func moreHoles(f walk.Fork, tick engine.Tick, used int) bool {
	return f.Kind == walk.ForkHole && f.N > 1 && f.Tick == tick && used+1 < maxPath
}

// path is a sequence of two-way branches, the first in the lowest bit, with a one behind the last.
type path int32

// onePath is the empty path; maxPath is how many holes of one tick a path may decide.
const onePath path = 1

const maxPath = 24

func (p path) branch(i int) int {
	if p>>i <= 1 {
		return 0 // beyond what is settled
	}
	return int(p>>i) & 1
}

// cut gives the path its length.
func (p path) cut(n int) path {
	if p>>n == 1 {
		return p
	}
	return p&(1<<p.len()-1) | 1<<n
}

func (p path) len() int { return bits.Len32(uint32(p)) - 1 }

// next is the path after this one in order, onePath after the last.
func (p path) next() path {
	for i := p.len() - 1; i >= 0; i-- {
		if p>>i&1 == 0 {
			return p&(1<<i-1) | 1<<i | 1<<(i+1)
		}
	}
	return onePath
}

// away tells how many choices a branch is away from the first values and the order of the lines.
func away(f walk.Fork, branch int) int32 {
	if f.Kind == walk.ForkHole && branch == 1 && f.First == 0 {
		return 1
	}
	return 0 // who goes first in a tick is no hole; of equal members the one in the order of the lines comes first
}
