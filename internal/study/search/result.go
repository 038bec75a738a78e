package search

import (
	"cmp"
	"math/big"
	"slices"

	"dlock/audit"
	"dlock/engine"
)

// Laws is a set of broken laws, as bits by audit.Law.
type Laws uint32

// Has tells whether the law is in the set.
func (s Laws) Has(l audit.Law) bool { return s&(1<<l) != 0 }

// Cost orders witnesses: fewest choices away from the first value of each hole, then the earliest harm, then the fewest
// events; among equals the order of the lines.
type Cost struct {
	Away   int32
	Harm   engine.Tick // the tick at which the law was first broken, for laws of liveness the horizon; 0 for a class
	Events int32
}

// Compare is negative if c is the smaller witness.
func (c Cost) Compare(d Cost) int {
	return cmp.Or(cmp.Compare(c.Away, d.Away), cmp.Compare(c.Harm, d.Harm), cmp.Compare(c.Events, d.Events))
}

// Class is the members that end with the same value and the same laws broken.
type Class struct {
	Broken  Laws
	Final   string
	Members *big.Int
	Cost    Cost // of its smallest member
}

func byOutcome(a, b Class) int {
	return cmp.Or(cmp.Compare(a.Broken, b.Broken), cmp.Compare(a.Final, b.Final))
}

// Result is the answer about one family.
type Result struct {
	Members *big.Int
	Classes []Class // by laws, then by final value
	// Smallest is the cost of the smallest member that breaks each law, where one does.
	Smallest [audit.NumLaws]Cost
	Broken   Laws
	States   int
	Branches int
	Bytes    int // of all states' keys
}

// result puts the answer into the names of the world.
func (s *Search) result(root *futures) *Result {
	r := &Result{Members: new(big.Int), States: int(s.table.states.Load()), Branches: s.branches}
	for i := range s.table.stores {
		r.Bytes += s.table.stores[i].keyBytes
	}
	for _, o := range root.outcomes {
		c := Class{Broken: o.broken, Final: s.finalText(o.final), Members: o.members.big(), Cost: Cost{Away: o.away, Events: o.events}}
		r.Members.Add(r.Members, c.Members)
		r.Classes = append(r.Classes, c)
	}
	slices.SortFunc(r.Classes, func(a, b Class) int {
		return cmp.Or(byOutcome(a, b), a.Cost.Compare(b.Cost))
	})
	merged := r.Classes[:0]
	for _, c := range r.Classes {
		if n := len(merged); n > 0 && merged[n-1].Broken == c.Broken && merged[n-1].Final == c.Final {
			merged[n-1].Members.Add(merged[n-1].Members, c.Members) // the same value came about in several ways
			continue
		}
		merged = append(merged, c)
	}
	r.Classes, s.classes = merged, merged
	for _, b := range root.breaches {
		r.Broken |= 1 << b.law
		if b.cost.Harm == atHorizon {
			b.cost.Harm = s.p.Settings.Horizon
		}
		r.Smallest[b.law] = b.cost
	}
	return r
}
