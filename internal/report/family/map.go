package family

import (
	"slices"
	"strings"

	"dlock/internal/report/page"
	"dlock/internal/report/words"
	"dlock/internal/study"
)

// shortRows is how many rows of a long table or map are shown without --full.
const shortRows = 12

// maxStretch is how wide the values of neighbouring rows may be one by one.
const maxStretch = 20

// maxAxisName is the most of an axis' name that stands beside a map.
const maxAxisName = 24

// A mapRow is neighbouring rows of a map that look the same.
type mapRow struct {
	label string
	signs []mapSign
}

type mapSign struct {
	text string
	harm bool
}

func toned(s string, harm bool) page.Span {
	if harm {
		return page.Bad.Say(s)
	}
	return page.Say(s)
}

// drawMap draws a plane of two axes: the first downwards, the second across. A cell has a sign, and tells whether it is a
// bad one. Without --full, equal neighbours of many rows are one, and of what is still too much some rows and columns are left out,
// evenly; with it, maps that are wider than the page are cut into bands.
func drawMap(p *page.Page, down, across *study.Axis, o words.Options, cell func(y, x int) (sign string, harm bool)) {
	rows := mapRows(down, across, o, cell)
	shown := rows
	if !o.Full {
		shown = pick(rows, shortRows)
	}
	name := page.Shorten(page.Safe(down.Name), maxAxisName)
	labels := page.Width(name)
	for _, r := range shown {
		labels = max(labels, page.Width(r.label))
	}
	columns := make([]int, len(across.Values))
	widest := 1
	for x, v := range across.Values {
		columns[x] = x
		widest = max(widest, page.Width(v.Text()))
	}
	step, stride := widest+1, 1
	left := o.Room() - len(page.Indent) - labels - page.Gap
	if len(columns)*step > left { // what is too wide drops some of its headings before it is cut
		step, stride = 2, (widest+2)/2
	}
	room := max(1, left/step)
	if !o.Full && len(columns) > room {
		columns = pick(columns, max(room, 2))
	}
	for band := range slices.Chunk(columns, room) {
		p.Draw(page.Dim.Say(padLeft(name, labels) + "  " + page.Shorten(page.Safe(across.Name), maxAxisName)))
		head := ""
		for i := 0; i < len(band); i += stride {
			value := across.Values[band[i]].Text()
			blanks := labels + 1 + (i+1)*step - page.Width(head) - page.Width(value)
			if blanks > 0 || head == "" {
				head += strings.Repeat(" ", max(0, blanks)) + value
			}
		}
		p.Draw(page.Dim.Say(head))
		for _, r := range shown {
			var line []page.Span
			harm, run := false, padLeft(r.label, labels)+" " // neighbours of one tone are one span
			for _, x := range band {
				if r.signs[x].harm != harm {
					line = append(line, toned(run, harm))
					harm, run = r.signs[x].harm, ""
				}
				run += padLeft(r.signs[x].text, step)
			}
			p.Draw(append(line, toned(run, harm))...)
		}
		if band[len(band)-1] != columns[len(columns)-1] {
			p.Draw(page.Say(""))
		}
	}
	var some []string
	if len(shown) < len(rows) {
		some = append(some, words.Grouped(len(shown))+" of "+words.Grouped(len(rows))+" rows")
	}
	if len(columns) < len(across.Values) {
		some = append(some, words.Grouped(len(columns))+" of "+words.Grouped(len(across.Values))+" columns")
	}
	if len(some) > 0 {
		p.Para(page.Dim.Say(strings.Join(some, " and ") + " are shown; --full shows all"))
	}
}

// mapRows gives the rows of a map; if they are many, equal neighbours are one without --full.
func mapRows(down, across *study.Axis, o words.Options, cell func(y, x int) (sign string, harm bool)) []mapRow {
	var rows []mapRow
	from, folds := 0, !o.Full && len(down.Values) > shortRows
	for y, v := range down.Values {
		r := mapRow{label: v.Text()}
		for x := range across.Values {
			s, harm := cell(y, x)
			r.signs = append(r.signs, mapSign{s, harm})
		}
		if n := len(rows); n > 0 && folds && slices.Equal(rows[n-1].signs, r.signs) {
			rows[n-1].label = stretchOf(down.Values[from : y+1])
			continue
		}
		from = y
		rows = append(rows, r)
	}
	return rows
}

// stretchOf names neighbouring values by the first and the last.
func stretchOf(values []study.Value) string {
	first, last := values[0], values[len(values)-1]
	if s := neighbours(values); first.Word == "" && len(values) > 1 && page.Width(s) <= maxStretch {
		return s
	}
	if len(values) == 1 {
		return first.Text()
	}
	return first.Text() + " … " + last.Text()
}

// pick takes at most n of a list, evenly, with the first and the last.
func pick[T any](all []T, n int) []T {
	if len(all) <= n {
		return all
	}
	picked := make([]T, n)
	for i := range picked {
		picked[i] = all[i*(len(all)-1)/(n-1)]
	}
	return picked
}
