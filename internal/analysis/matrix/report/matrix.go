// Package report renders a matrix as text or Markdown.
package report

import (
	"cmp"
	"io"
	"slices"
	"strings"

	"dlock/audit"
	"dlock/internal/analysis/matrix"
	"dlock/internal/report/page"
	"dlock/internal/report/words"
)

// Print writes a grid: in each cell the final value and the laws that are broken, by name if there is room, else by sign. It
// returns the first error of w.
func Print(w io.Writer, g *matrix.Grid, o words.Options) error {
	if g.Causes {
		return causesPage(g).Print(w, o.Terminal)
	}
	names := 0
	for _, r := range g.Rows {
		names = max(names, page.Width(page.Safe(r.Name)), page.Width(runs(&r))+page.Gap)
	}
	names = max(min(names, maxGridName), len(keptSafe))
	columns, need := max(1, len(g.Columns)), signColumns
	for _, c := range g.Columns {
		for _, part := range shownSettings(c) {
			need = max(need, page.Width(part)+1)
		}
	}
	room := o.Room()
	if side := room - columns*(need+page.Gap); side >= minGridName { // rather a narrow first column than a list
		names = min(names, side)
	}
	side := (room-names)/columns - page.Gap
	switch {
	case side >= spelledColumns:
		return gridPage(g, true, names, side).Print(w, o.Terminal)
	case side >= need:
		return gridPage(g, false, names, side).Print(w, o.Terminal)
	default:
		return gridList(g).Print(w, o.Terminal)
	}
}

// The narrowest columns in which the names of laws and their signs can be read. A grid of more columns becomes a list.
const (
	spelledColumns = 24
	signColumns    = 12
)

// The names take at most maxGridName columns, and minGridName where the results need the room; a longer list of runs goes
// on below.
const (
	maxGridName = 44
	minGridName = 28
)

// runs names the runs of a row.
func runs(r *matrix.Row) string {
	names := make([]string, len(r.Runs))
	for i, n := range r.Runs {
		names[i] = words.QuotedName(n)
	}
	return strings.Join(names, ", ")
}

// without says which scenarios have no row.
func without(g *matrix.Grid, p *page.Page) {
	n := len(g.Without)
	if n == 0 {
		return
	}
	names := make([]string, n)
	for i, s := range g.Without {
		names[i] = words.Name(s)
	}
	p.Prose(page.Dim.Say(words.Count(n, "scenario") + " without a run " + words.Are(n) + " left out; `dlock sweep` or `dlock explore` shows " + words.List(names, "and") + "."))
}

// Markdown writes a grid as a Markdown table. It returns the first error of w.
func Markdown(w io.Writer, g *matrix.Grid, _ words.Options) error {
	if g.Causes {
		return causesPage(g).Markdown(w)
	}
	return gridPage(g, true, 0, spelledColumns).Markdown(w)
}

// cause says where the fault of a cell lies, in a word or two.
func cause(r *matrix.Row) string {
	if len(r.Cells) == 0 || r.Cells[0].Note != "" {
		return words.Blank
	}
	switch c := &r.Cells[0]; c.Fault {
	case audit.FaultLock:
		return "the lock"
	case audit.FaultTokens:
		return "the tokens"
	case audit.FaultResource:
		return "the resource"
	case audit.FaultIntrusion:
		return "a write without the lock"
	case audit.FaultSnapshot:
		return "an old copy"
	case audit.FaultRepeat:
		return "the repetition"
	case audit.FaultBypass:
		return "nobody was hurt"
	default:
		for _, l := range [...]audit.Law{audit.Deadlock, audit.Starvation, audit.Orphan, audit.Unfair} {
			if c.Counts[l] > 0 {
				return "the wait"
			}
		}
		return words.Blank
	}
}

// undoneBy lists the configurations in which the harm of a row's first cell is gone: to the data, if there is any; else to
// the lock's rule that only its holder writes; else to those who wait.
func undoneBy(g *matrix.Grid, r *matrix.Row) page.Cell {
	if len(r.Cells) == 0 || r.Cells[0].Note != "" {
		return page.Cell{page.Dim.Say(words.Blank)}
	}
	for _, harm := range [][]audit.Law{{audit.StaleWrite, audit.LostUpdate, audit.DoneTwice}, {audit.UnlockedWrite}, {audit.RefusedHolder}, {audit.Starvation, audit.Deadlock, audit.Orphan}, {audit.Unfair}} {
		if !breaks(&r.Cells[0], harm) {
			continue
		}
		var by []string
		for i := 1; i < min(len(r.Cells), len(g.Columns)); i++ {
			if c := &r.Cells[i]; c.Note == "" && !breaks(c, harm) {
				by = append(by, strings.Join(shownSettings(g.Columns[i]), " with "))
			}
		}
		if len(by) == 0 {
			return page.Cell{page.Bad.Say("nothing here")}
		}
		return page.Cell{page.Say(words.List(by, "or"))}
	}
	return page.Cell{page.Dim.Say(words.Blank)}
}

func breaks(c *matrix.Cell, laws []audit.Law) bool {
	return slices.ContainsFunc(laws, func(l audit.Law) bool { return c.Counts[l] > 0 })
}

// causesPage is the table of causes.
func causesPage(g *matrix.Grid) *page.Page {
	p := &page.Page{}
	first := asked(g)
	b := p.Table("scenario", "what it is", "the fault is", first, "harm prevented by")
	b.First, b.Paths = page.Widest, true
	rows := slices.Clone(g.Rows)
	slices.SortStableFunc(rows, func(a, b matrix.Row) int { return cmp.Compare(cause(&a), cause(&b)) })
	var used [audit.NumLaws]bool
	for i := range rows {
		r := &rows[i]
		shows := page.Cell{page.Dim.Say("no result")}
		if len(r.Cells) > 0 {
			shows = gridCell(&r.Cells[0], true, &used)
		}
		b.Cells(page.Cell{page.Say(r.Name)}, page.Cell{page.Say(words.Name(r.Title))}, page.Cell{page.Say(cause(r))}, shows, undoneBy(g, r))
	}
	without(g, p)
	return p
}

// asked names the first configuration.
func asked(g *matrix.Grid) string {
	if len(g.Columns) == 0 {
		return ""
	}
	return words.Name(strings.Join(g.Columns[0], ","))
}

// gridPage shows a grid as a table. With room for names, a scenario with named runs has a line of its own and its runs
// stand below it; without, as in Markdown, every row has both.
func gridPage(g *matrix.Grid, spelled bool, names, most int) *page.Page {
	p := &page.Page{}
	head := []string{"scenario"}
	for _, c := range g.Columns {
		head = append(head, strings.Join(shownSettings(c), ", ")) // a place to break it
	}
	b := p.Table(head...)
	b.First, b.Most, b.Paths = names, most, true
	var used [audit.NumLaws]bool
	for n := range g.Rows {
		r := &g.Rows[n]
		label := page.Safe(r.Name)
		switch {
		case len(r.Runs) == 0:
		case names == 0:
			label += ": " + runs(r)
		default:
			if n == 0 || g.Rows[n-1].Name != r.Name {
				b.Row(page.Say(label))
			}
			label = page.Indent + runs(r)
		}
		row := []page.Cell{{page.Say(label)}}
		for i := range g.Columns {
			if i >= len(r.Cells) {
				row = append(row, page.Cell{page.Dim.Say("no result")})
				continue
			}
			row = append(row, gridCell(&r.Cells[i], spelled, &used))
		}
		b.Cells(row...)
	}
	others := survivors(g, b)
	if spelled {
		if n := len(others); n > 0 {
			kind := words.List(others, "and") + " is a law of another kind."
			if n > 1 {
				kind = words.List(others, "and") + " are laws of another kind."
			}
			p.Prose(page.Dim.Say("A run is safe if it breaks no law of safety; " + kind))
		}
		without(g, p)
		return p
	}
	final := "the final value"
	if slices.ContainsFunc(g.Rows, func(r matrix.Row) bool {
		return slices.ContainsFunc(r.Cells, func(c matrix.Cell) bool { return c.Deeds })
	}) {
		final += ", or how many effects were carried out,"
	}
	p.Section(page.Bold.Say("Signs"), page.Say("  "+final+" and the broken laws; a safe run breaks none with a capital letter"))
	signs := p.Table("", "", "")
	for _, l := range words.Gravest() {
		if used[l] {
			signs.Row(page.Say(l.Sign()), page.Say(l.String()), page.Say(words.Meaning(l)))
		}
	}
	without(g, p)
	return p
}

// keptSafe names the row of survivors.
const keptSafe = "safe runs"

// survivors adds the row that compares the configurations: in how many runs each of them keeps every law of safety. It gives the
// names of the laws that these runs do break.
func survivors(g *matrix.Grid, b *page.Table) (others []string) {
	row := []page.Cell{{page.Bold.Say(keptSafe)}}
	most := 0
	var broken [audit.NumLaws]bool
	for i := range g.Columns {
		kept, all := 0, 0
		for n := range g.Rows {
			r := &g.Rows[n]
			if i >= len(r.Cells) || r.Cells[i].Note != "" {
				continue
			}
			runs := max(1, len(r.Runs))
			all += runs
			if !breaksSafety(&r.Cells[i]) {
				kept += runs
				for l, n := range r.Cells[i].Counts {
					broken[l] = broken[l] || n > 0
				}
			}
		}
		most = max(most, all)
		row = append(row, page.Cell{page.Bold.Say(words.Number(kept) + " of " + words.Number(all))})
	}
	if most <= 1 {
		return nil
	}
	b.Cells(row...)
	for _, l := range words.Gravest() {
		if broken[l] {
			others = append(others, l.String())
		}
	}
	return others
}

func breaksSafety(c *matrix.Cell) bool {
	return slices.ContainsFunc(words.Laws(), func(l audit.Law) bool { return l.Kind() == audit.Safety && c.Counts[l] > 0 })
}

func gridCell(c *matrix.Cell, spelled bool, used *[audit.NumLaws]bool) page.Cell {
	if c.Note != "" {
		return page.Cell{page.Dim.Say(c.Note)}
	}
	var broken []string
	for _, l := range words.Gravest() {
		if c.Counts[l] == 0 {
			continue
		}
		used[l] = true
		if spelled {
			broken = append(broken, l.String())
		} else {
			broken = append(broken, l.Sign())
		}
	}
	final := words.Value(c.Final) + " "
	if c.Deeds {
		final = words.Number(c.Effects) + " done "
	}
	if len(broken) == 0 {
		return page.Cell{page.Say(final), page.Good.Say("ok")}
	}
	sep := ""
	if spelled {
		sep = ", "
	}
	return page.Cell{page.Say(final), page.Bad.Say(strings.Join(broken, sep))}
}

// gridList shows a grid with a line for each of its cells.
func gridList(g *matrix.Grid) *page.Page {
	p := &page.Page{}
	b := p.Table("scenario", "configuration", "")
	b.First, b.Most, b.Paths = maxGridName, words.MaxShownName, true
	var used [audit.NumLaws]bool
	for _, r := range g.Rows {
		for i, c := range g.Columns {
			if i < len(r.Cells) {
				label := words.Join([]string{page.Safe(r.Name), runs(&r)}, ": ")
				b.Cells(page.Cell{page.Say(label)}, page.Cell{page.Say(words.Name(strings.Join(c, ",")))}, gridCell(&r.Cells[i], true, &used))
			}
		}
	}
	without(g, p)
	return p
}

// shownSettings returns the settings of a configuration, cut where words.Name cuts their comma-separated list.
func shownSettings(column []string) (shown []string) {
	room := words.MaxShownName
	for i, setting := range column {
		if setting = page.Safe(setting); page.Width(setting)+1 >= room {
			return append(shown, page.Shorten(page.Safe(strings.Join(column[i:], ",")), room))
		}
		shown, room = append(shown, setting), room-page.Width(setting)-1
	}
	return shown
}
