package search

import (
	"dlock/engine"
	"dlock/engine/walk"
)

// stretch is after how many pieces of work without a choice a state is looked up all the same: a poll that goes on for ever
// comes back to a state that is known.
const stretch = 256

// walk goes on from the machine's state to the next choice, and adds what becomes of it, by what happened on the way and
// by the futures of the state that it came to.
func (s *Search) walk(into *futures, away int32) {
	f := s.run(nil)
	if s.err != nil {
		return
	}
	way := s.mon.verdict
	if !s.bound {
		into.last = max(into.last, way.poll-into.tick)
	}
	into.factor, s.factors = append(into.factor[:0], 1), s.m.Slack(s.factors[:0], f.Kind == walk.ForkDone)
	for _, n := range s.factors {
		into.factor.scale(uint64(n))
	}
	values, moved := len(s.values), len(s.moved)
	if f.Kind == walk.ForkDone {
		s.end(into, &way, away)
	} else if packed := s.visit(f); packed != nil {
		next := s.unpack(packed)
		next.tick = f.Tick
		s.through(into, &way, next, s.values[values:], s.moved[moved:], away)
	}
	s.values, s.moved = s.values[:values], s.moved[:moved]
	s.foundOne(into)
}

// foundOne ends the search if some future breaks a law that it was to look for.
func (s *Search) foundOne(into *futures) {
	if s.until == 0 {
		return
	}
	for i := range into.breaches {
		if s.until.Has(into.breaches[i].law) && s.err == nil && !s.known {
			s.err = ErrFound
		}
	}
}

// run does the work that leaves no choice, tells note of it, and returns the next fork. After some of that work the state counts as one
// with a single branch.
func (s *Search) run(note func(walk.Fork, int)) walk.Fork {
	for steps, tick := 0, engine.Tick(0); ; steps++ {
		f := s.mon.next()
		switch {
		case !s.bound && s.mon.poll > s.p.Settings.Horizon:
			s.err = errBeyond
		case s.rec.Limit != engine.NoLimit:
			s.err = ErrLimit
		case f.Kind == walk.ForkDone && !s.mon.end():
			s.err = ErrTrait
		}
		if s.err != nil || f.N != 1 || (note == nil || s.known) && (steps == stretch || f.Tick != tick && s.meetsOthers(f.Tick, steps)) {
			return f
		}
		if tick = f.Tick; note != nil {
			note(f, 0)
		}
		s.m.Take(f, 0)
	}
}

// meetsOthers reports whether the state at the start of a tick is looked up although it has no choice. Members that only renew until the
// horizon merge only if they are looked up at the same ticks, so a hash of the tick decides: about one in four.
func (s *Search) meetsOthers(tick engine.Tick, steps int) bool {
	const odd = 0x9e3779b97f4a7c15
	hash := uint64(tick) * odd
	return s.bound && steps >= 4 && (hash^hash>>32)*odd>>62 == 0
}
