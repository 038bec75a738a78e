package run

import (
	"cmp"
	"slices"
	"strings"

	"dlock/engine"
	"dlock/internal/report/page"
	"dlock/internal/report/picture"
	"dlock/internal/report/words"
	"dlock/internal/source/duration"
)

// A timeline draws, for each client, when it holds the lock, when it believes so, and what it does meanwhile. One column
// is one tick where that fits.
type timeline struct {
	unit  words.Unit
	lo    engine.Tick // the tick of the first column
	scale engine.Tick // ticks in a column
	cols  int
	names int         // columns of the widest row label
	end   engine.Tick // a bar that goes on beyond it is open there
	cut   engine.Tick // the end of what is not drawn, 0 if everything is
}

// The most that a timeline shows; beyond it a picture tells nothing and the tables have all.
const (
	maxTimelineClients = 10
	MaxTimelineName    = 14
	// The bars take at least and at most so many columns, by what the labels and the numbers beside them leave.
	minBars = 12
	maxBars = 60
)

// bar is a stretch of one row.
type bar struct {
	start, end engine.Tick // end Forever: it never ends
}

// row is one line of a timeline.
type row struct {
	label string
	sign  byte
	bars  []bar
	marks []writeMark
	held  []bar // of a row of beliefs: when they are true
	doubt bool  // the row is one of beliefs
}

type writeMark struct {
	at   engine.Tick
	sign byte // W accepted, X rejected
}

// draw draws the holds and beliefs of a run. It draws nothing where nobody ever held the lock or believed so.
func (t *Teller) draw(p *page.Page, o words.Options) {
	rows, hidden := t.rows()
	if len(rows) == 0 {
		return
	}
	lock := cmp.Or(t.lockName(), "the lock")
	title, rest := "Who holds "+lock+", and who believes that it does", "; --full lists their leases"
	if t.Real != nil {
		title, rest = "Who believes that it holds "+lock, ""
	}
	p.Section(page.Bold.Say(title))
	tl := t.layout(rows, o.Room())
	for _, line := range tl.axis() {
		p.Draw(page.Dim.Say(line))
	}
	for _, r := range rows {
		p.Draw(tl.row(r)...)
	}
	if hidden > 0 {
		p.Draw(page.Dim.Say("and " + words.Count(hidden, "more client") + rest))
	}
	if tl.cut > 0 {
		p.Para(page.Dim.Say("The chart stops at " + t.Tick(tl.end) + ". From there to " + t.Tick(tl.cut) + " everything only repeats, waits or runs out."))
	}
	if tl.scale > 1 {
		p.Para(page.Dim.Say("One column is " + t.Tick(tl.scale) + t.Either(" ticks", "") + "; a stretch that touches a column fills it."))
	}
}

// rows makes the rows that have something in them, by client.
func (t *Teller) rows() (rows []row, hidden int) {
	shown := 0
	for c := range int32(len(t.Record.Program.Clients)) {
		lane := t.clientLane(c)
		held, believed, acts := bars(lane, picture.Holds), bars(lane, picture.Believes), row{sign: 'z', bars: bars(lane, picture.Sleeps), marks: t.writeMarks(c)}
		waited := bars(lane, picture.Waits)
		if len(held)+len(believed)+len(waited) == 0 {
			continue
		}
		if shown++; shown > maxTimelineClients {
			hidden++
			continue
		}
		name := page.Shorten(page.Safe(t.Client(c)), MaxTimelineName)
		if len(waited) > 0 {
			rows = append(rows, row{label: name + " waits", sign: '.', bars: waited})
		}
		if t.Real != nil {
			rows = append(rows, row{label: name + " believes", sign: '-', bars: believed})
		} else if len(held)+len(believed) > 0 {
			rows = append(rows, row{label: name + " holds", sign: '=', bars: held})
			rows = append(rows, row{label: name + " believes", sign: '-', bars: believed, held: held, doubt: true})
		}
		if len(acts.bars)+len(acts.marks) > 0 {
			acts.label = name + " acts"
			rows = append(rows, acts)
		}
	}
	return rows, hidden
}

// bars gives the stretches of one kind.
func bars(lane picture.Lane, kind picture.Kind) (found []bar) {
	for _, b := range lane.Bars {
		if b.Kind == kind {
			found = append(found, bar{engine.Tick(b.From), engine.Tick(b.To)})
		}
	}
	return found
}

// writeMarks has the moments at which a client's writes land.
func (t *Teller) writeMarks(client int32) (marks []writeMark) {
	for _, i := range t.Sent[client] {
		w := &t.Record.Writes[i]
		if w.Applied.Tick == engine.Forever {
			continue
		}
		m := writeMark{at: w.Applied.Tick, sign: 'W'}
		switch {
		case !w.Accepted && w.Reason != engine.ReasonOnce:
			m.sign = 'X'
		case w.Verb == engine.Do:
			m.sign = 'D'
		}
		marks = append(marks, m)
	}
	return marks
}

// layout chooses the window and the scale: round numbers of ticks a column, so that the axis can be read.
func (t *Teller) layout(rows []row, room int) *timeline {
	lo, hi := engine.Forever, engine.Tick(0)
	see := func(x engine.Tick) {
		if x != engine.Forever {
			lo, hi = min(lo, x), max(hi, x)
		}
	}
	tl := &timeline{unit: t.Unit}
	numbers := 0
	for _, r := range rows {
		tl.names, numbers = max(tl.names, page.Width(r.label)), max(numbers, page.Width(r.numbers(tl.unit)))
		for _, b := range r.bars {
			see(b.start)
			see(b.end)
		}
		for _, m := range r.marks {
			see(m.at)
			see(m.at + 1)
		}
	}
	tl.end = engine.Forever
	if end := t.chartEnd(); hi > end+end/2 {
		tl.end, tl.cut, hi = end, hi, end
	}
	if t.Record.Limit != engine.NoLimit {
		hi = min(hi, t.Record.Last+1)
		tl.end = min(tl.end, hi)
	}
	lo = min(lo, hi)
	bars := engine.Tick(min(max(room-tl.names-numbers-2*page.Gap, minBars), maxBars))
	if lo < bars/2 {
		lo = 0
	}
	tl.scale = tl.roundScale((hi - lo) / (bars - 2))
	tl.lo = lo / (10 * tl.scale) * (10 * tl.scale)
	for (hi-tl.lo)/tl.scale >= bars {
		tl.scale = tl.roundScale(tl.scale)
		tl.lo = lo / (10 * tl.scale) * (10 * tl.scale)
	}
	tl.cols = min(int((hi-tl.lo)/tl.scale)/10*10+11, int(bars))
	return tl
}

// tailShown is how much of a tail that only repeats, waits or runs out is drawn.
const tailShown = 5

// chartEnd returns where a chart may stop. With units that is a round time, since a few milliseconds would not be visible.
func (t *Teller) chartEnd() engine.Tick {
	end := t.StoryEnd()
	if !t.Millis {
		return end + tailShown
	}
	if end == 0 { // nothing but the tail gives a scale
		return roundedUp(t.Record.Last)
	}
	return roundedUp(end)
}

// roundedUp returns a round duration a little after t.
func roundedUp(t engine.Tick) engine.Tick {
	step := duration.RoundAbove(t/25, true)
	return ((t+step/2)/step + 1) * step
}

// roundScale returns the next column width above n with which every tenth column is a round time.
func (tl *timeline) roundScale(n engine.Tick) engine.Tick {
	return duration.RoundAbove(10*n+9, tl.unit.Millis) / 10
}

// axis gives the two lines above the rows: every tenth column with its tick, and the rule below the numbers.
func (tl *timeline) axis() []string {
	var numbers, rule strings.Builder
	for c := range tl.cols {
		switch {
		case c%10 == 0:
			label := tl.unit.Tick(tl.lo + engine.Tick(c)*tl.scale)
			if blanks := c - numbers.Len(); blanks > 0 || c == 0 { // a long number takes the place of the next
				numbers.WriteString(strings.Repeat(" ", blanks) + label)
			}
			rule.WriteByte('|')
		case c%5 == 0:
			rule.WriteByte('+')
		default:
			rule.WriteByte('.')
		}
	}
	before := strings.Repeat(" ", tl.names+page.Gap)
	return []string{before + numbers.String(), before + rule.String()}
}

// row draws one row, and lists its stretches as numbers after it. A belief is marked where it is wrong.
func (tl *timeline) row(r row) []page.Span {
	cells := tl.fill(r.bars, r.sign)
	for _, m := range r.marks {
		if c := int((m.at - tl.lo) / tl.scale); c < len(cells) {
			cells[c] = m.sign
		}
	}
	spans := []page.Span{page.Say(r.label + strings.Repeat(" ", tl.names-page.Width(r.label)+page.Gap))}
	if r.doubt {
		truth := tl.fill(r.held, '=')
		for c := 0; c < tl.cols; {
			from := c
			wrong := cells[c] != ' ' && truth[c] == ' '
			for c++; c < tl.cols && (cells[c] != ' ' && truth[c] == ' ') == wrong; c++ {
			}
			s := page.Say(string(cells[from:c]))
			if wrong {
				s = page.Bad.Say(string(cells[from:c]))
			}
			spans = append(spans, s)
		}
	} else {
		spans = append(spans, page.Say(string(cells)))
	}
	return append(spans, page.Say("  "+r.numbers(tl.unit)))
}

// fill draws stretches into the columns of a row; one that never ends, or goes on beyond the chart, has an arrow at its edge.
func (tl *timeline) fill(bars []bar, sign byte) []byte {
	cells := []byte(strings.Repeat(" ", tl.cols))
	edge := tl.cols
	if tl.end != engine.Forever {
		edge = min(edge, max(1, int((tl.end-tl.lo+tl.scale-1)/tl.scale)))
	}
	for _, b := range bars {
		open := b.end > tl.end || b.end == engine.Forever
		to := edge
		if !open {
			to = min(to, int((b.end-tl.lo+tl.scale-1)/tl.scale))
		}
		from := int((b.start - tl.lo) / tl.scale)
		for c := from; c < to; c++ {
			cells[c] = sign
		}
		if open && from < edge {
			cells[edge-1] = '>'
		}
	}
	return cells
}

// maxListed is how many stretches a row lists as numbers.
const maxListed = 2

func (r *row) numbers(u words.Unit) string {
	if r.doubt && len(r.bars) == 0 {
		return "never"
	}
	var parts []string
	for i, b := range r.bars {
		if i == maxListed {
			parts = append(parts, "…")
			break
		}
		if r.sign == 'z' {
			parts = append(parts, "z paused")
			break
		}
		parts = append(parts, u.Interval(b.start, b.end))
	}
	for _, key := range [...]struct {
		sign byte
		word string
	}{{'W', "writes"}, {'D', "does"}, {'X', "refused"}} {
		if slices.ContainsFunc(r.marks, func(m writeMark) bool { return m.sign == key.sign }) {
			parts = append(parts, string(key.sign)+" "+key.word)
		}
	}
	return strings.Join(parts, "  ")
}
