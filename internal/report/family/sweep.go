package family

import (
	"cmp"
	"io"
	"slices"
	"strings"

	"dlock/audit"
	"dlock/dsl"
	"dlock/engine"
	"dlock/internal/report/page"
	"dlock/internal/report/run"
	"dlock/internal/report/words"
	"dlock/internal/study"
)

// SweepText writes only the sweeps of a file. It returns the first error of w.
func SweepText(w io.Writer, f *study.File, o words.Options) error {
	return sweepsPage(f, o).Print(w, o.Terminal)
}

// SweepMarkdown writes what SweepText writes, as Markdown. It returns the first error of w.
func SweepMarkdown(w io.Writer, f *study.File, o words.Options) error {
	return sweepsPage(f, o).Markdown(w)
}

func sweepsPage(f *study.File, o words.Options) *page.Page {
	p := &page.Page{}
	if f.Script != nil {
		p.Title(page.Bold.Say(words.ScriptTitle(f.Script)))
	}
	for _, item := range f.Items {
		switch {
		case item.Sweep == nil:
		case o.Quiet:
			QuietSweep(p, item.Sweep, o)
		default:
			SweepPage(p, f.Script, item.Sweep, o)
		}
	}
	return p
}

func sweepName(s *study.Sweep) string {
	if s.Name == "" {
		return "sweep"
	}
	return "sweep " + words.QuotedName(s.Name)
}

// sweepSize says what a sweep varies.
func sweepSize(s *study.Sweep) string {
	axes := make([]string, len(s.Axes))
	for i, a := range s.Axes {
		axes[i] = a.Name
	}
	return strings.Join(axes, " by ") + ", " + words.Count(s.Cells, "cell")
}

// QuietSweep says in a line how often each law is broken.
func QuietSweep(p *page.Page, s *study.Sweep, o words.Options) {
	p.Heading(page.Bold.Say(sweepName(s)))
	p.Para(page.Say(words.Count(s.Cells, "cell") + ": " + brokenIn(brokenLaws(s), func(l audit.Law) string { return words.Number(s.Broken[l]) }) + "."))
	horizonNote(p, cutCell(s))
	run.Claims(p, s.Claims, o)
}

// brokenIn says in how many cells or members each of the broken laws is broken.
func brokenIn(broken []audit.Law, count func(audit.Law) string) string {
	var parts []string
	for _, l := range broken {
		parts = append(parts, l.String()+" in "+count(l))
	}
	return cmp.Or(words.List(parts, "and"), "no law is broken in any")
}

// lawsWhere filters laws in place.
func lawsWhere(laws []audit.Law, keep func(audit.Law) bool) []audit.Law {
	return slices.DeleteFunc(laws, func(l audit.Law) bool { return !keep(l) })
}

// SweepPage tells of a sweep: its cells as a table or a map, then its laws and claims.
func SweepPage(p *page.Page, script *dsl.Script, s *study.Sweep, o words.Options) {
	p.Heading(page.Bold.Say(sweepName(s)), page.Say("  "+sweepSize(s)))
	var mapped, signed bool
	switch {
	case len(s.Stretches) > 0:
		signed = cellTable(p, script, s, o)
	case len(s.Kept) == 0:
		p.Para(page.Say("Too many cells to show one by one; --format csv lists them. By slices:"))
		signed = slicesTable(p, s, o)
	case len(s.Axes) == 1:
		signed = cellTable(p, script, s, o)
	case len(s.Axes) == 2 && int64(len(s.Kept)) == s.Cells && len(s.Kept) == len(s.Axes[0].Values)*len(s.Axes[1].Values):
		mapped, signed = true, true
		cellMap(p, s, o)
	default:
		signed = slicesTable(p, s, o)
	}
	if s.Limited > 0 {
		p.Para(page.Bad.Say(words.Count(s.Limited, "cell")), page.Say(" stopped early at a limit, so nothing is known about them; the first is "+
			words.CellName(s.LimitedAt)+"."))
	}
	horizonNote(p, cutCell(s))
	sweepLaws(p, s, signed, mapped, o)
	run.Claims(p, s.Claims, o)
}

// lawHeads gives the headings of columns that count broken laws: their names, or their signs where the names need more
// than the room.
func lawHeads(broken []audit.Law, room int) (heads []string, signed bool) {
	need := 0
	for _, l := range broken {
		heads = append(heads, ">"+l.String())
		need += len(l.String()) + page.Gap
	}
	if need <= room {
		return heads, false
	}
	for i, l := range broken {
		heads[i] = ">" + l.Sign()
	}
	return heads, true
}

// sweepLaws says in how many cells each law is broken, and what the signs of a map or a heading mean. A table with the names
// of the laws in its heading has said so already; then, and of laws that hold, only --full says more.
func sweepLaws(p *page.Page, s *study.Sweep, signed, mapped bool, o words.Options) {
	broken := brokenLaws(s)
	if len(broken) == 0 && !o.Full {
		p.Section(page.Bold.Say("Laws"), page.Say("  "), page.Good.Say("ok"), page.Say("  all "+words.Number(len(words.Laws(s.Beside...)))+" in every cell"))
		if final, others := unbrokenFinal(s); mapped && others > 0 {
			p.Para(page.Say("In the cells with . the final value is " + words.Value(final) + ", in those with " + otherFinal + " it is another one."))
		}
		return
	}
	if !signed && !o.Full {
		return
	}
	said := "  broken in how many of the " + words.Count(s.Cells, "cell")
	if mapped {
		said += "; the map shows the sign of the first of these in each cell"
	}
	p.Section(page.Bold.Say("Laws"), page.Say(said))
	g := p.Table("", "", "", "")
	for _, k := range sweepKey(s, mapped) {
		g.Row(page.Say(k.Sign), k.Often, page.Say(k.Law), page.Say(k.Says))
	}
	if kept := len(keptLaws(s)); kept > 0 && o.Full {
		g.Row(page.Say(""), page.Good.Say("ok in all"), page.Say(words.Count(kept, "law")), page.Say(words.LawList(keptLaws(s))))
	}
	if !signed {
		g.DropFirst()
	}
}

// keptLaws lists the laws that hold in every cell.
func keptLaws(s *study.Sweep) []audit.Law {
	return slices.DeleteFunc(words.Gravest(s.Beside...), func(l audit.Law) bool { return s.Broken[l] > 0 })
}

// brokenLaws lists the laws that are broken in some cell, the gravest first.
func brokenLaws(s *study.Sweep) []audit.Law {
	return slices.DeleteFunc(words.Gravest(), func(l audit.Law) bool { return s.Broken[l] == 0 })
}

// waiters lists the clients that are blocked in some cell, and the clients that ask and are granted nothing in some cell.
func waiters(script *dsl.Script, s *study.Sweep) []int {
	var found []int
	cells := joined(s)
	for c, client := range s.Clients {
		asked := slices.ContainsFunc(cells, func(k study.Stretch) bool { return c < len(k.Blocked) && k.Blocked[c] >= 0 }) || asks(script, client)
		if asked && slices.ContainsFunc(cells, func(k study.Stretch) bool { return c < len(k.Blocked) && (k.Blocked[c] != 0 || k.Most[c] != 0) }) {
			found = append(found, c)
		}
	}
	return found
}

// neverGranted says how a client fared in a cell in which it was never granted the lock.
func neverGranted(script *dsl.Script, client string, c *study.Cell) string {
	switch {
	case !asks(script, client):
		return "never"
	case !acquires(script, client, (*dsl.Step).Persists):
		return "denied"
	case c.Counts[audit.Deadlock] > 0 && acquires(script, client, func(s *dsl.Step) bool { return s.Persists() && s.Ends() == nil }):
		return "for ever"
	}
	return "never"
}

// asks tells whether a client has an acquire anywhere in the file.
func asks(script *dsl.Script, client string) bool {
	return acquires(script, client, func(*dsl.Step) bool { return true })
}

// acquires tells whether a client has such an acquire anywhere in the file.
func acquires(script *dsl.Script, client string, such func(*dsl.Step) bool) bool {
	if script == nil {
		return false
	}
	for s := range script.AllSteps() {
		if s.Verb == dsl.Acquire && s.Actor.Client == client && such(s) {
			return true
		}
	}
	return false
}

// cellTable shows the cells of a sweep of one dimension, a row each, and tells whether its headings are signs.
func cellTable(p *page.Page, script *dsl.Script, s *study.Sweep, o words.Options) (signed bool) {
	broken, blocked := brokenLaws(s), waiters(script, s)
	rows := cellRows(script, s, broken, blocked)
	if !o.Full {
		rows = foldRows(rows, s, 2+len(broken))
	}
	widestOf := func(column int, head string) int {
		n := page.Width(head)
		for _, r := range rows {
			n = max(n, r.cells[column].Width())
		}
		return n
	}
	waits := make([]string, len(blocked))
	room := o.Room() - widestOf(0, s.Axes[0].Name) - page.Gap - widestOf(1, "final") - page.Gap
	for i, c := range blocked {
		head := page.Shorten(page.Safe(s.Clients[c]), run.MaxTimelineName) + " waits"
		waits[i] = ">" + head
		room -= widestOf(2+len(broken)+i, head) + page.Gap
	}
	heads, signed := lawHeads(broken, room)
	g := p.Table(slices.Concat([]string{">" + s.Axes[0].Name, "final"}, heads, waits, []string{""})...)
	shown := rows
	if !o.Full {
		shown = pick(rows, shortRows)
	}
	for _, r := range shown {
		g.Row(r.cells...)
	}
	if len(shown) < len(rows) {
		p.Para(page.Dim.Say(words.Grouped(len(shown)) + " of " + words.Grouped(len(rows)) + " rows are shown; --full shows all"))
	}
	if len(blocked) == 0 && len(s.Clients) > 0 && o.Full {
		p.Para(page.Say("Nobody waits for the lock in any cell."))
	}
	return signed
}

func cellValue(at []study.Value, axis int) string {
	if axis >= len(at) {
		return words.Blank
	}
	return at[axis].Text()
}

func failsHere(c study.Cell) page.Span {
	switch {
	case c.Limit != engine.NoLimit:
		return page.Bad.Say("stopped at a limit")
	case c.OK:
		return page.Span{}
	}
	return page.Bad.Say("a claim FAILS")
}

// cellMap draws the cells of a sweep of two dimensions, with a sign for the gravest law that is broken in a cell.
func cellMap(p *page.Page, s *study.Sweep, o words.Options) {
	final, _ := unbrokenFinal(s)
	drawMap(p, &s.Axes[0], &s.Axes[1], o, func(y, x int) (string, bool) { return cellSign(&s.Kept[y*len(s.Axes[1].Values)+x], final) })
}

// cellSign gives the sign of a cell, and whether it is a bad one. Where no law is broken the final value may be the usual one.
func cellSign(c *study.Cell, final string) (sign string, harm bool) {
	if c.Limit != engine.NoLimit {
		return unknownCell, true
	}
	if l, broken := gravestIn(&c.Counts); broken {
		return l.Sign(), harms(l)
	}
	if c.Final != final {
		return otherFinal, false
	}
	return noLaw, false
}

func harms(l audit.Law) bool { return l.Kind() == audit.Safety && l != audit.UnlockedWrite }

// The signs of cells that have none of a law.
const (
	noLaw       = "."
	otherFinal  = ":" // no law is broken, and the final value is another one than in the first such cell
	unknownCell = "?" // it stopped at a limit
)

// unbrokenFinal gives the final value of the first cell in which no law is broken, and how many such cells have another one.
func unbrokenFinal(s *study.Sweep) (final string, others int64) {
	first := true
	for i := range s.Kept {
		c := &s.Kept[i]
		switch _, broken := gravestIn(&c.Counts); {
		case broken || c.Limit != engine.NoLimit:
		case first:
			final, first = c.Final, false
		case c.Final != final:
			others++
		}
	}
	return final, others
}

// gravestIn gives the gravest law that is broken.
func gravestIn(counts *[audit.NumLaws]int64) (audit.Law, bool) {
	gravest := audit.NumLaws
	for l := range audit.NumLaws {
		if counts[l] > 0 && (gravest == audit.NumLaws || l.Rank() < gravest.Rank()) {
			gravest = l
		}
	}
	return gravest, gravest != audit.NumLaws
}

func padLeft(s string, n int) string { return strings.Repeat(" ", max(0, n-page.Width(s))) + s }

// slicesTable shows a sweep of more dimensions, or of more cells than are kept, by its slices: for each value of each axis,
// in how many cells with that value each law is broken. It tells whether its headings are signs.
func slicesTable(p *page.Page, s *study.Sweep, o words.Options) (signed bool) {
	broken := brokenLaws(s)
	heads, signed := lawHeads(broken, o.Columns()*2/3)
	g := p.Table(append([]string{"slice", "", ">cells"}, heads...)...)
	hidden, most, hint := 0, maxSlices, "take fewer values to see them"
	if !o.Full {
		most, hint = shortRows, "--full shows them"
	}
	for _, axis := range s.Axes {
		for i, v := range axis.Values {
			if i >= len(axis.Broken) || i >= most {
				hidden += len(axis.Values) - i
				break
			}
			row := []page.Span{page.Say(axis.Name), page.Say(v.Text()), page.Say(words.Grouped(s.Cells / int64(len(axis.Values))))}
			for _, l := range broken {
				if n := axis.Broken[i][l]; n > 0 {
					row = append(row, page.Bad.Say(words.Grouped(n)))
				} else {
					row = append(row, page.Dim.Say("."))
				}
			}
			g.Row(row...)
		}
	}
	if hidden > 0 {
		p.Para(page.Dim.Say("and " + words.Count(hidden, "more slice") + "; " + hint))
	}
	return signed
}

// maxSlices is how many values of an axis are shown as slices; nobody reads more, and a map of fewer values tells more.
const maxSlices = 100
