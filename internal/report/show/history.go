package show

import (
	"slices"
	"sort"

	"dlock/engine"
	"dlock/internal/trace/facts"
)

// history has what stood in a cell since when, in the order of time.
type history []entry

type entry struct {
	at engine.Moment
	seen
}

func (h *history) add(at engine.Moment, text, tone string) {
	*h = append(*h, entry{at, seen{text, tone}})
}

// during adds what is so in a stretch of moments, and what is so after it.
func (h *history) during(from, to engine.Moment, then, after seen) {
	*h = append(*h, entry{from, then})
	if to.Tick != engine.Forever {
		*h = append(*h, entry{to, after})
	}
}

// sorted puts a history into the order of time, that of several entries of a moment being that in which they were added.
func (h history) sorted() history {
	slices.SortStableFunc(h, func(a, b entry) int { return facts.Order(a.at, b.at) })
	return h
}

// at gives what the last entry up to a moment says.
func (h history) at(m engine.Moment) seen {
	n := sort.Search(len(h), func(i int) bool { return m.Before(h[i].at) })
	if n == 0 {
		return seen{}
	}
	return h[n-1].seen
}

// span is a half-open stretch of moments.
type span struct{ from, to engine.Moment }

// around gives the number of the stretch in which a moment is, -1 for none. They are in the order of time and do not overlap.
func around(spans []span, m engine.Moment) int {
	n := sort.Search(len(spans), func(i int) bool { return m.Before(spans[i].from) })
	if n == 0 || !m.Before(spans[n-1].to) {
		return -1
	}
	return n - 1
}
