package family

import (
	"slices"

	"dlock/audit"
	"dlock/dsl"
	"dlock/engine"
	"dlock/internal/report/page"
	"dlock/internal/report/words"
	"dlock/internal/study"
)

// A sweepRow is neighbouring cells of a sweep of one dimension that are shown as one.
type sweepRow struct {
	from, to int // the values of its axis, half-open
	cells    []page.Span
	waits    [][2]int64 // by client that waits: the least and the most; -1 for one that is never granted the lock
}

// joined gives the cells of a sweep of one dimension; those of a long one are joined already.
func joined(s *study.Sweep) []study.Stretch {
	if s.Stretches != nil {
		return s.Stretches
	}
	all := make([]study.Stretch, len(s.Kept))
	for i, c := range s.Kept {
		all[i] = study.Stretch{Cell: c, From: i, To: i + 1, Most: c.Blocked}
	}
	return all
}

// cellRows gives a row for each cell or stretch: its value, the final value, the broken laws, who waits how long, and whether a claim fails.
func cellRows(script *dsl.Script, s *study.Sweep, broken []audit.Law, blocked []int) []sweepRow {
	cells := joined(s)
	rows := make([]sweepRow, 0, len(cells))
	for _, c := range cells {
		r := sweepRow{from: c.From, to: c.To, cells: []page.Span{page.Say(cellValue(c.At, 0)), page.Say(words.Value(c.Final))}}
		if c.To > c.From+1 {
			r.cells[0] = page.Say(stretchOf(s.Axes[0].Values[c.From:c.To]))
		}
		for _, l := range broken {
			if n := c.Counts[l]; n > 0 {
				r.cells = append(r.cells, page.Bad.Say(words.Number(n)))
			} else {
				r.cells = append(r.cells, page.Dim.Say("."))
			}
		}
		for _, b := range blocked {
			least, most := int64(-1), int64(-1)
			switch {
			case b >= len(c.Blocked):
				r.cells = append(r.cells, page.Say(words.Blank))
			case c.Blocked[b] < 0:
				r.cells = append(r.cells, page.Say(neverGranted(script, s.Clients[b], &c.Cell)))
			default:
				least, most = c.Blocked[b], c.Most[b]
				r.cells = append(r.cells, page.Say(waitText(s, least, most)))
			}
			r.waits = append(r.waits, [2]int64{least, most})
		}
		r.cells = append(r.cells, failsHere(c.Cell))
		rows = append(rows, r)
	}
	return rows
}

// foldRows makes one row of neighbouring rows that say the same. If that leaves too many, how long clients wait may differ: it differs
// most, and matters least for the answer.
func foldRows(rows []sweepRow, s *study.Sweep, firstWait int) []sweepRow {
	exact := mergeRows(rows, s, firstWait, func(a, b *sweepRow) bool { return slices.Equal(a.cells[1:], b.cells[1:]) })
	if len(exact) <= shortRows {
		return exact
	}
	return mergeRows(rows, s, firstWait, func(a, b *sweepRow) bool {
		for i := range a.cells[1:] {
			k := i + 1 - firstWait
			if k >= 0 && k < len(a.waits) && a.waits[k][0] >= 0 && b.waits[k][0] >= 0 {
				continue
			}
			if a.cells[i+1] != b.cells[i+1] {
				return false
			}
		}
		return true
	})
}

// waitText says how long a client waits in some cells.
func waitText(s *study.Sweep, least, most int64) string {
	return words.Unit{Millis: s.Millis}.Stretch(engine.Tick(least), engine.Tick(most))
}

func mergeRows(rows []sweepRow, s *study.Sweep, firstWait int, same func(a, b *sweepRow) bool) []sweepRow {
	var out []sweepRow
	for _, r := range rows {
		if len(out) == 0 || !same(&out[len(out)-1], &r) {
			r.cells, r.waits = slices.Clone(r.cells), slices.Clone(r.waits)
			out = append(out, r)
			continue
		}
		last := &out[len(out)-1]
		last.to = r.to
		last.cells[0] = page.Say(stretchOf(s.Axes[0].Values[last.from:last.to]))
		for k, w := range r.waits {
			least, most := min(last.waits[k][0], w[0]), max(last.waits[k][1], w[1])
			if last.waits[k] = [2]int64{least, most}; least >= 0 {
				last.cells[firstWait+k] = page.Say(waitText(s, least, most))
			}
		}
	}
	return out
}
