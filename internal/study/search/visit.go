package search

import (
	"dlock/engine"
	"dlock/engine/walk"
)

// visit returns the packed futures of the state at a fork, and computes them if the state is new; nil if that cannot be. It leaves the
// state's values, as the caller knows them, on s.values, and on s.moved who has which place in it.
func (s *Search) visit(f walk.Fork) []byte {
	if s.apart {
		s.buf = s.m.Snapshot(s.buf[:0], f.Tick, s.bound)
	} else {
		s.buf = s.m.Canonical(s.buf[:0], f.Tick, s.bound)
	}
	s.values = s.m.Slots(s.values)
	unmoved := len(s.moved)
	s.moved = s.m.Moved(s.moved)
	n, packed, cycle := s.table.enter(s.worker, s.buf, !s.known && !s.full())
	switch {
	case packed != nil, s.known:
		return packed
	case cycle:
		s.err = errBeyond
	case n == nil:
		s.err = ErrLimit
	default:
		s.err = s.stop()
	}
	if s.err != nil {
		return nil
	}
	s.progress()
	if len(s.moved) > unmoved || len(s.rec.Events) > stretch {
		s.restore(n.key, f.Tick)
		f = s.m.Look()
	} else {
		// For the first branch the machine goes on as it is; the state's values get the names that its futures use.
		s.m.Adopt()
		s.mon.begin(s.rec)
	}
	return s.expand(n, f)
}

// full reports whether a limit leaves no room for another state.
func (s *Search) full() bool {
	states := s.resumed + s.visited
	if s.team != nil {
		states = s.teamStates
	}
	// A search that goes on works one more state out whatever the limit: on its way there it meets all that is known already.
	return states >= s.limit && (!s.loaded || s.visited > s.depth) || s.overflows || s.depth >= s.deepest
}

// progress counts a new state, and now and then does what is too slow for each.
func (s *Search) progress() {
	if s.visited++; s.visited == s.alone && s.worker == 0 {
		s.startHelpers()
	}
	if s.visited%seenEvery != 0 {
		return
	}
	s.teamStates, s.overflows = int(s.table.states.Load()), s.table.packed() >= maxPacked
	if s.seen != nil {
		s.seen.Add(seenEvery)
	}
	if s.keep != nil {
		s.keep()
	}
}

// expand computes the futures of the state that the machine is in.
func (s *Search) expand(n *node, f walk.Fork) []byte {
	if len(s.gather) == s.depth {
		s.gather = append(s.gather, &futures{})
	}
	into := s.gather[s.depth]
	into.reset(f.Tick)
	s.depth++
	s.branch(into, n.key, f)
	s.depth--
	if s.err != nil {
		if s.worker > 0 || !s.stopped() {
			return nil
		}
		s.stopHelpers() // they would take partial futures for complete ones
	}
	s.buf = s.pack(s.buf[:0], into)
	return s.table.finish(s.worker, n, s.buf, s.err != nil)
}

// restore brings the machine into a state.
func (s *Search) restore(key []byte, now engine.Tick) {
	s.m.Restore(key, now, s.bound)
	s.mon.begin(s.rec)
}
