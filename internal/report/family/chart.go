package family

import (
	"slices"

	"dlock/audit"
	"dlock/internal/report/page"
	"dlock/internal/report/run"
	"dlock/internal/report/words"
	"dlock/internal/study"
)

// Chart is a sweep or a family as a map of cells, for who draws it without a terminal.
type Chart struct {
	Title string
	Says  string
	Axes  []study.Axis // one or two, the last one from left to right; none if there are too many cells to draw
	Signs []string     // by cell, the last axis varying fastest
	Key   []Key
}

// Key says what a sign in a map means.
type Key struct {
	Sign  string
	Often page.Span // how many cells or members it is about
	Law   string    // "none" if no law is broken
	Says  string
	Harm  bool
}

// SweepChart gives the map of a sweep. One of more than two axes has no cells.
func SweepChart(s *study.Sweep) *Chart {
	c := &Chart{Title: sweepName(s), Says: sweepSize(s), Key: sweepKey(s, true)}
	cells := 1
	for i := range s.Axes {
		cells *= len(s.Axes[i].Values)
	}
	if len(s.Axes) > 2 || len(s.Kept) != cells {
		return c
	}
	c.Axes = s.Axes
	final, _ := unbrokenFinal(s)
	for i := range s.Kept {
		sign, harm := cellSign(&s.Kept[i], final)
		c.add(sign, "", "it stopped at a limit", harm)
	}
	return c
}

// add puts a sign into the next cell, and a meaning into the key if it has none.
func (c *Chart) add(sign, law, means string, harm bool) {
	if c.Signs = append(c.Signs, sign); !slices.ContainsFunc(c.Key, func(k Key) bool { return k.Sign == sign }) {
		c.Key = append(c.Key, Key{Sign: sign, Law: law, Says: means, Harm: harm})
	}
}

// sweepKey says in how many cells each law is broken, the gravest first; for a map also what the other signs mean.
func sweepKey(s *study.Sweep, mapped bool) []Key {
	var key []Key
	for _, l := range brokenLaws(s) {
		key = append(key, Key{l.Sign(), words.BrokenWord(l, " in "+words.Grouped(s.Broken[l])), l.String(), words.Meaning(l), harms(l)})
	}
	if n := s.Unbroken; n > 0 && mapped {
		final, others := unbrokenFinal(s)
		in := func(n int64) page.Span { return page.Say("in " + words.Grouped(n)) }
		if others == 0 {
			key = append(key, Key{noLaw, in(n), "none", "no law is broken", false})
		} else {
			key = append(key, Key{noLaw, in(n - others), "none", "no law is broken, and the final value is " + words.Value(final), false},
				Key{otherFinal, in(others), "none", "no law is broken, and the final value is another one", false})
		}
	}
	return key
}

// ExploreChart gives the border of a family, and in how many members each law is broken.
func ExploreChart(e *study.Explore) *Chart {
	c := &Chart{Title: exploreName(e.Name), Says: words.Join([]string{checkedMembers(e), memberIs(e)}, " "), Key: exploreKey(e)}
	if b := e.Border; b != nil {
		c.Axes = b.Axes
		for i := range b.Cells {
			switch sign, harm := borderSign(&b.Cells[i]); {
			case sign == noLaw:
				c.add(sign, "none", "no law is broken", false)
			case b.Cells[i].Members.Sign() == 0:
				c.add(sign, "", "there is no such member", false)
			default:
				law := slices.IndexFunc(c.Key, func(k Key) bool { return "~"+k.Sign == sign || k.Sign == sign })
				c.add(sign, c.Key[law].Law, "in some orders within a "+tickWord(e), harm)
			}
		}
	}
	return c
}

// exploreKey says in how many members each law is broken, the gravest first.
func exploreKey(e *study.Explore) []Key {
	var key []Key
	for _, l := range words.Gravest(e.Beside...) {
		if n := e.Broken[l]; n.Sign() > 0 {
			why := ""
			if at := slices.IndexFunc(e.Smallest, func(w study.Witness) bool { return w.Law == l }); l == audit.DoubleBelief && at >= 0 {
				why = words.Prefixed("; in the smallest member ", run.Forgotten(e.Smallest[at].Run))
			}
			key = append(key, Key{l.Sign(), words.BrokenWord(l, " in "+study.Grouped(n)), l.String(), words.Meaning(l) + why, harms(l)})
		}
	}
	return key
}
