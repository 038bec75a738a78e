package search

import (
	"math"
	"math/bits"
	"slices"

	"dlock/audit"
	"dlock/engine"
)

// outcome is a class of a state's futures. Its final value is in terms of the state's own values.
type outcome struct {
	members count
	broken  Laws
	final   int32
	away    int32
	events  int32
}

func (o *outcome) smaller(p *outcome) bool {
	return o.away < p.away || o.away == p.away && o.events < p.events
}

// breach is the smallest of a state's futures in which a law is first broken; Harm counts from the state's own tick.
type breach struct {
	law  audit.Law
	cost Cost
}

// atHorizon is the harm of laws of liveness: they are broken at the horizon, wherever the present is.
const atHorizon engine.Tick = math.MaxInt64

// futures gathers what becomes of a state, branch by branch.
type futures struct {
	tick     engine.Tick
	factor   count // how many members each one of the branch that is being walked stands for
	last     engine.Tick
	outcomes []outcome
	breaches []breach
	index    map[class]int // see find
}

func (f *futures) reset(tick engine.Tick) {
	f.tick, f.last, f.outcomes, f.breaches = tick, -1, f.outcomes[:0], f.breaches[:0]
}

// addOutcome adds an outcome without members, which reuses the memory of an earlier one.
func (f *futures) addOutcome() *outcome {
	n := len(f.outcomes)
	f.outcomes = slices.Grow(f.outcomes, 1)[:n+1]
	o := &f.outcomes[n]
	o.members = o.members[:0]
	return o
}

// Decided gives, to a function that Keep names, how many members are decided; of a number too large for it, the largest.
func (s *Search) Decided() int64 {
	sum, each, next := count{0}, count{1}, count{}
	for _, f := range append([]*futures{s.root}, s.gather[:s.depth]...) {
		for i := range f.outcomes {
			sum.addProduct(f.outcomes[i].members, each)
		}
		if len(sum) > 1 || sum[0] > math.MaxInt64 {
			return math.MaxInt64
		}
		if len(each) == 1 {
			next.addProduct(each, f.factor)
			each, next = next, each[:0]
		}
	}
	return int64(sum[0])
}

// end adds a schedule that came to its end.
func (s *Search) end(into *futures, w *verdict, away int32) {
	into.merge(&outcome{members: count{1}, broken: w.broken, final: s.final(), away: away, events: w.events})
	into.mergeWay(w, Cost{Away: away, Events: w.events})
}

// through adds a state's futures, as they are after what happened on the way to it, and changes next in doing so. The values are the
// state's, as the caller knows them, and so are those who had the places of others.
func (s *Search) through(into *futures, w *verdict, next *futures, values, moved []int32, away int32) {
	if len(next.outcomes) == 0 {
		return // none of them was decided
	}
	if next.last >= 0 {
		into.last = max(into.last, next.tick+next.last-into.tick)
	}
	for i := range next.outcomes {
		o := &next.outcomes[i]
		o.broken |= w.broken
		o.events += w.events
		o.away += away
		o.final = s.rebase(o.final, values, moved)
		into.merge(o)
	}
	if w.broken != 0 {
		into.mergeWay(w, next.least())
	}
	for _, b := range next.breaches {
		b.cost.Away += away
		if b.cost.Harm != atHorizon {
			b.cost.Harm += next.tick - into.tick
		}
		// It may be older than one on the way: token-regress is about the moment of a quorum, and is known later.
		b.cost.Events += w.events
		into.mergeBreach(b)
	}
}

// rebase gives what the resources end with in terms of the state before.
func (s *Search) rebase(final int32, values, moved []int32) int32 {
	if s.ends.n == 1 { // there are many outcomes, and mostly one resource
		return s.m.Rebase(final, values, moved)
	}
	return s.ends.each(final, func(v int32) int32 { return s.m.Rebase(v, values, moved) })
}

// mergeWay adds the laws that were broken on the way, in the smallest of the futures that follow it.
func (f *futures) mergeWay(w *verdict, c Cost) {
	for laws := w.broken; laws != 0; laws &= laws - 1 {
		l := audit.Law(bits.TrailingZeros32(uint32(laws)))
		if c.Harm = w.first[l]; c.Harm != atHorizon {
			c.Harm -= f.tick
		}
		f.mergeBreach(breach{law: l, cost: c})
	}
}

// merge adds an outcome of the branch that is being walked; of two of one class the smaller one's cost is kept.
func (f *futures) merge(o *outcome) {
	if l := f.find(class{o.broken, o.final}); l != nil {
		if l.members.addProduct(o.members, f.factor); o.smaller(l) {
			l.away, l.events = o.away, o.events
		}
		return
	}
	l := f.addOutcome()
	l.broken, l.final, l.away, l.events = o.broken, o.final, o.away, o.events
	l.members.addProduct(o.members, f.factor)
}

type class struct {
	broken Laws
	final  int32
}

// scanned is how many outcomes are searched linearly. Those after them are indexed.
const scanned = 32

// find returns the outcome of a class, or nil; the caller then has to add it.
func (f *futures) find(c class) *outcome {
	for i := range min(len(f.outcomes), scanned) {
		if o := &f.outcomes[i]; o.broken == c.broken && o.final == c.final {
			return o
		}
	}
	if len(f.outcomes) < scanned {
		return nil
	}
	if len(f.outcomes) == scanned {
		f.index = map[class]int{}
	}
	if i, found := f.index[c]; found {
		return &f.outcomes[i]
	}
	f.index[c] = len(f.outcomes)
	return nil
}

func (f *futures) mergeBreach(b breach) {
	for i := range f.breaches {
		if l := &f.breaches[i]; l.law == b.law {
			if b.cost.Compare(l.cost) < 0 {
				*l = b
			}
			return
		}
	}
	f.breaches = append(f.breaches, b)
}
