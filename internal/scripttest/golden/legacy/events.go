package legacy

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"dlock/internal/trace"
)

var (
	moreEvents = pattern{expr: `\n  and [\d,]+ more event`}
	endingRow  = pattern{expr: `^(?:(?:[^\s"]+\s)?(?:lease\sof\s|place\sin\sthe\squeue)|session\s)`}
)

// events compares the event table. Steps are compared in order, and the ends of leases and sessions by their tick.
func (b *block) events(events []trace.Event) *trace.Difference {
	rows, ok := readRows(b.body)
	if !ok {
		return unreadable("events")
	}
	m := matcher{firstRelease: strings.Contains(b.body, "\nWhat happened\n"), cut: math.MaxInt64}
	if len(rows) >= maxRows && moreEvents.re().MatchString(b.body) {
		m.cut = rows[maxRows-1].from
	}
	var ends []row
	for _, r := range rows {
		switch {
		case r.from >= m.cut:
		case endingRow.re().MatchString(r.what):
			ends = append(ends, r)
		default:
			m.rows = append(m.rows, r)
		}
	}
	if i := slices.IndexFunc(events, func(e trace.Event) bool { return e.Tick >= m.cut }); i >= 0 {
		events = events[:i]
	}
	return cmp.Or(m.steps(events), checkEnds(ends, events))
}

// matcher pairs events with rows.
type matcher struct {
	rows         []row  // not matched yet
	open         []*row // matched, and may stand for further events
	spare        []*row // matched by an event that an open row covers too, so perhaps the row of a later event
	cut          int64  // the table is incomplete from this tick on
	firstRelease bool
}

func (m *matcher) steps(events []trace.Event) *trace.Difference {
	for i := range events {
		e := &events[i]
		if e.Verb == trace.LeaseEnd || e.Verb == trace.SessionEnd || e.Verb == trace.QueueEnd {
			continue
		}
		if d := cmp.Or(m.closeBefore(e.Tick), m.step(e, events[i+1:])); d != nil {
			d.Event, d.Line = e, e.Line
			return d
		}
	}
	if len(m.rows) > 0 {
		return missing(&m.rows[0], m.rows[0].from)
	}
	return m.closeBefore(m.cut)
}

// closeBefore checks that the rows that end before tick had their last event.
func (m *matcher) closeBefore(tick int64) *trace.Difference {
	for _, r := range m.open {
		if r.to < tick && r.last != r.to {
			return missing(r, r.to)
		}
	}
	m.open = slices.DeleteFunc(m.open, func(r *row) bool { return r.to < tick })
	return nil
}

func (m *matcher) step(e *trace.Event, later []trace.Event) *trace.Difference {
	folded := m.fold(e)
	d := added(e)
	if len(m.rows) > 0 {
		r := &m.rows[0]
		if d = m.compare(r, e); d == nil {
			r.last = e.Tick
			m.rows, m.open = m.rows[1:], append(m.open, r)
			if folded {
				m.spare = append(m.spare, r)
			}
			return nil
		}
	}
	if folded || e.Outcome == "sent" && e.Args.Get("retry") != "" { // the send of a refused poll had no row
		return nil
	}
	if i := slices.IndexFunc(m.spare, func(r *row) bool { return m.compare(r, e) == nil }); i >= 0 {
		m.spare = slices.Delete(m.spare, i, i+1)
		return nil
	}
	return cmp.Or(m.displaced(e, later), d)
}

// displaced explains a mismatch within a tick where e or the next row has its match further on. Otherwise it returns nil.
func (m *matcher) displaced(e *trace.Event, later []trace.Event) *trace.Difference {
	if len(m.rows) == 0 || m.rows[0].from != e.Tick {
		return nil
	}
	next := &m.rows[0]
	hasRow := slices.ContainsFunc(m.rows, func(r row) bool { return r.from == e.Tick && m.compare(&r, e) == nil })
	hasEvent := slices.ContainsFunc(later, func(o trace.Event) bool { return o.Tick == e.Tick && m.compare(next, &o) == nil })
	switch {
	case hasRow && hasEvent:
		return &trace.Difference{Kind: trace.Order, What: "two events of tick " + decimal(e.Tick) + " changed places", Want: next.String(), Got: e.String()}
	case hasRow:
		return missing(next, next.from)
	case hasEvent:
		return added(e)
	}
	return nil
}

// fold reports whether an earlier row can stand for e too.
func (m *matcher) fold(e *trace.Event) (folded bool) {
	if e.Outcome != "waiting" && e.Args.Get("background")+e.Args.Get("every") == "" {
		return false
	}
	for _, r := range m.open {
		if r.sameStep(e) && r.checkOutcome(e, m.firstRelease) == nil {
			r.last, folded = e.Tick, true
		}
	}
	return folded
}

func (m *matcher) compare(r *row, e *trace.Event) (d *trace.Difference) {
	switch same := r.sameStep(e); {
	case same && r.from == e.Tick:
		d = cmp.Or(r.checkOutcome(e, m.firstRelease), r.checkDetail(e))
	case r.from < e.Tick:
		return missing(r, r.from)
	case r.from > e.Tick:
		return added(e)
	default:
		d = &trace.Difference{Kind: trace.Extra, What: fmt.Sprintf("%s in the golden, %s %s now", unwrap(r.who+" "+r.what), e.Actor, action(e))}
	}
	if d != nil {
		d.Want, d.Got = r.String(), e.String()
	}
	return d
}

// checkEnds compares the ends of leases, sessions and queue entries server by server, because rows group them differently.
func checkEnds(rows []row, events []trace.Event) *trace.Difference {
	type place struct{ tick, server int64 }
	each := func(list string) []int64 {
		if list == "" {
			return []int64{0}
		}
		return servers(list)
	}
	left := map[place][]*row{}
	var order []place
	for i := range rows {
		r, list := &rows[i], rows[i].who
		if r.outcome == "lost" { // a queue entry is on no server
			list = ""
		}
		for _, server := range each(list) {
			at := place{r.from, server}
			left[at], order = append(left[at], r), append(order, at)
		}
	}
	for i := range events {
		e := &events[i]
		if endOutcome(e) == "" {
			continue
		}
		for _, server := range each(e.Details.Get("on")) {
			at := place{e.Tick, server}
			if k := slices.IndexFunc(left[at], func(r *row) bool { return r.sameEnd(e) }); k >= 0 {
				left[at] = slices.Delete(left[at], k, k+1)
			} else if e.Outcome != "session" { // a queue entry that ends with its session did not always have a row
				return added(e)
			}
		}
	}
	for _, at := range order {
		if len(left[at]) > 0 {
			return missing(left[at][0], at.tick)
		}
	}
	return nil
}

// endOutcome returns the outcome column for an ending, or "" if the event had no such row.
func endOutcome(e *trace.Event) string {
	switch {
	case e.Verb == trace.QueueEnd && e.Outcome != "left":
		return "lost"
	case e.Verb != trace.LeaseEnd && e.Verb != trace.SessionEnd:
		return ""
	case e.Outcome == "expired" && (e.Details.Get("empty") != "" || e.Verb == trace.LeaseEnd && e.Args.Get("session") != ""):
		return ""
	}
	return map[string]string{"expired": "runs out", "taken over": "taken", "stolen": "stolen", "freed by another": "freed"}[e.Outcome]
}

func (r *row) sameEnd(e *trace.Event) bool {
	switch {
	case !matches(r.outcome, endOutcome(e)):
		return false
	case e.Verb == trace.QueueEnd:
		return r.sameActor(e)
	case e.Verb == trace.SessionEnd: // the row names only one of the clients that share it
		return strings.HasPrefix(r.what, "session")
	}
	return matches(r.what, strings.TrimSpace(e.Args.Get("of")+" lease of "+e.Actor))
}

func missing(r *row, tick int64) *trace.Difference {
	what := fmt.Sprintf("%s (%s) at tick %d is only in the golden", r.who+" "+r.what, r.outcome, tick)
	return &trace.Difference{Kind: trace.Extra, What: unwrap(what), Want: r.String()}
}

func added(e *trace.Event) *trace.Difference {
	what := e.Actor + " " + e.Verb
	if e.Outcome != "" {
		what += " (" + e.Outcome + ")"
	}
	return &trace.Difference{Kind: trace.Extra, What: fmt.Sprintf("%s at tick %d was added", what, e.Tick), Event: e, Line: e.Line, Got: e.String()}
}
