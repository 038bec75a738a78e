package search

import (
	"hash/maphash"

	"dlock/engine"
	"dlock/engine/walk"
)

// node is a state with what becomes of it.
type node struct {
	key      span
	outcomes span
	breaches span
	open     bool        // what becomes of it is being worked out
	last     engine.Tick // the last poll in its futures, from its own tick; -1 for none
}

// none is no state.
const none int32 = -1

// state finds the state at a fork, or works out what becomes of it; none if that cannot be. It leaves the state's values, as
// the caller knows them, on s.values, and on s.moved who has which place in it.
func (s *Search) state(f walk.Fork) int32 {
	if s.apart {
		s.buf = s.m.Snapshot(s.buf[:0], f.Tick, s.bound)
	} else {
		s.buf = s.m.Canonical(s.buf[:0], f.Tick, s.bound)
	}
	s.buf = s.mon.save(s.buf, s.m)
	s.values = s.m.Slots(s.values)
	unmoved := len(s.moved)
	s.moved = s.m.Moved(s.moved)
	at, known := s.find(s.buf)
	if known {
		n := s.table[at] - 1
		if s.nodes[n].open {
			s.err = errBeyond
		}
		return n
	}
	if s.known {
		return none
	}
	// A search that goes on works one more state out whatever the limit: on its way there it meets all that is known already.
	full := len(s.nodes) >= s.limit && len(s.nodes)-s.depth > s.resumed
	if full || s.outcomes.n >= MaxOutcomes || s.depth >= s.deepest {
		s.err = ErrLimit
	} else if err := s.stop(); err != nil {
		s.err = err
	}
	if s.err != nil {
		return none
	}
	n := s.add(at)
	if len(s.nodes)%seenEvery == 0 {
		if s.seen != nil {
			s.seen.Add(seenEvery)
		}
		if s.keep != nil {
			s.keep()
		}
	}
	for len(s.gather) <= s.depth {
		s.gather = append(s.gather, &futures{})
	}
	into := s.gather[s.depth]
	*into = futures{tick: f.Tick, last: -1, outcomes: into.outcomes[:0], breaches: into.breaches[:0]}
	s.depth++
	if len(s.moved) > unmoved {
		s.load(n, f.Tick)
		f = s.m.Look()
	} else {
		// For the first branch the machine goes on as it is; the state's values get the names that its futures use.
		s.m.Adopt()
		s.mon.begin(s.rec)
	}
	s.branch(into, n, f)
	if s.err != nil {
		if !s.stopped() {
			return none
		}
		s.cut = append(s.cut, n)
	}
	s.depth--
	nd := &s.nodes[n]
	nd.outcomes, nd.breaches = s.outcomes.put(into.outcomes), s.breaches.put(into.breaches)
	nd.last, nd.open = into.last, false
	return n
}

// load brings the machine into a known state.
func (s *Search) load(n int32, now engine.Tick) {
	s.restore(s.keys.get(s.nodes[n].key), now)
}

func (s *Search) restore(key []byte, now engine.Tick) {
	rest := s.m.Restore(key, now, s.bound)
	if !s.bound {
		s.m.SetHorizon(engine.MaxTick)
	}
	s.mon.load(rest, s.rec)
}

// find looks a key up in the table; if it is not there, the place is where it belongs.
func (s *Search) find(key []byte) (at int, known bool) {
	mask := len(s.table) - 1
	at = int(maphash.Bytes(s.seed, key)) & mask
	for ; s.table[at] != 0; at = (at + 1) & mask {
		nd := &s.nodes[s.table[at]-1]
		if string(s.keys.get(nd.key)) == string(key) {
			return at, true
		}
	}
	return at, false
}

// add makes a node of the key in s.buf.
func (s *Search) add(at int) int32 {
	s.nodes = append(s.nodes, node{key: s.keys.put(s.buf), open: true})
	s.table[at] = int32(len(s.nodes))
	if len(s.nodes)*2 > len(s.table) {
		s.table = make([]int32, 2*len(s.table))
		mask := len(s.table) - 1
		for i := range s.nodes {
			nd := &s.nodes[i]
			at := int(maphash.Bytes(s.seed, s.keys.get(nd.key))) & mask
			for s.table[at] != 0 {
				at = (at + 1) & mask
			}
			s.table[at] = int32(i + 1)
		}
	}
	return int32(len(s.nodes) - 1)
}
