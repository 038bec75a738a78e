package page

import "strings"

// A Table is a table: rows of cells, of which the last one is wrapped first.
type Table struct {
	head   []string
	rows   [][]Cell
	column []alignment
	Most   int  // the most that a column takes, the last one apart; longer cells and heads go on below
	First  int  // the most that the first column takes; 0: as the others
	Paths  bool // the first column names files: one that is too wide has a line of its own, so that it can be copied
}

// alignment says how a column of a table is set.
type alignment uint8

const (
	left alignment = iota
	right
)

// Gap is how many blanks stand between the columns of a table.
const Gap = 2

// Widest is the most that a column of a table takes, if nothing else is said.
const Widest = 36

// The narrowest that the last column of a table and the others are squeezed to. Where not even a word of the last one has room, it
// stands below the others.
const (
	minLast   = 24
	minColumn = 8
	below     = -1 // in place of the width of the last column
)

func newGrid(head []string) *Table {
	g := &Table{Most: Widest, head: make([]string, len(head)), column: make([]alignment, len(head))}
	for i, h := range head {
		h, toRight := strings.CutPrefix(h, ">")
		g.head[i] = Safe(h)
		if toRight {
			g.column[i] = right
		}
	}
	return g
}

// Row adds a row of cells that are each of one tone.
func (g *Table) Row(cells ...Span) {
	row := make([]Cell, len(cells))
	for i, c := range cells {
		row[i] = Cell{c}
	}
	g.rows = append(g.rows, row)
}

// Cells adds a row of cells that may have several tones.
func (g *Table) Cells(cells ...Cell) { g.rows = append(g.rows, cells) }

// Len gives the number of rows.
func (g *Table) Len() int { return len(g.rows) }

// DropFirst takes the first column away.
func (g *Table) DropFirst() {
	g.head, g.column = g.head[1:], g.column[1:]
	for i := range g.rows {
		g.rows[i] = g.rows[i][1:]
	}
}

func (t *printer) table(g *Table) {
	last := len(g.head) - 1
	widths := make([]int, last+1)
	for i, h := range g.head {
		widths[i] = Width(h)
		for _, row := range g.rows {
			if i < len(row) && !(i == 0 && g.alone(row, g.First)) {
				widths[i] = max(widths[i], row[i].Width())
			}
		}
	}
	before := Indent
	room := t.width - Width(before)
	for i, w := range widths[:last] {
		most := g.Most
		if i == 0 && g.First > 0 {
			most = g.First
		}
		if w > most {
			widths[i] = g.wrappedWidth(i, most)
		}
		room -= widths[i] + Gap
	}
	room = squeeze(widths[:last], g.floors(), room, min(widths[last], minLast))
	if longest := g.longestWord(last); last > 0 && room < min(longest, minLast) {
		widths[last] = below
	} else {
		widths[last] = min(widths[last], max(room, longest))
	}
	if strings.Join(g.head, "") != "" {
		head := make([]Cell, len(g.head))
		for i, h := range g.head {
			head[i] = Cell{{text: h, tone: Dim}}
		}
		t.row(before, g, widths, head)
	}
	said := "" // the last name with a line of its own
	for _, row := range g.rows {
		if t.beforeRow != nil {
			t.beforeRow()
		}
		if g.alone(row, widths[0]) {
			if text := row[0][0].text; text != said {
				t.path(before, row[0])
				said = text
			}
			if len(row) == 1 {
				continue
			}
			row = append([]Cell{nil}, row[1:]...)
		}
		t.row(before, g, widths, row)
	}
}

// squeeze takes columns from the widest that can still give, until there is the wanted room, and gives the room.
func squeeze(widths, floors []int, room, want int) int {
	for ; room < want; room++ {
		wide := -1
		for i, w := range widths {
			if w > floors[i] && (wide < 0 || w > widths[wide]) {
				wide = i
			}
		}
		if wide < 0 {
			break
		}
		widths[wide]--
	}
	return room
}

// path prints a name on a line of its own. What follows a blank in it can go on below.
func (t *printer) path(before string, c Cell) {
	next := before
	for _, line := range wrap(c, max(t.width-Width(before)-Gap, longestWord(c[0].text))) {
		t.line(next, line)
		next = before + Indent
	}
}

// alone tells whether a row names a file that needs more than so many columns.
func (g *Table) alone(row []Cell, most int) bool {
	return g.Paths && len(row) > 0 && row[0].Width() > most && !strings.HasPrefix(row[0][0].text, " ")
}

// floors gives what the columns but the last are not squeezed below: the longest word, if that is no monster.
func (g *Table) floors() []int {
	floors := make([]int, len(g.head)-1)
	for i := range floors {
		floors[i] = max(minColumn, min(g.longestWord(i), 2*minColumn))
	}
	return floors
}

func (g *Table) longestWord(column int) int {
	longest := longestWord(g.head[column])
	for _, row := range g.rows {
		if column < len(row) {
			for _, s := range row[column] {
				longest = max(longest, longestWord(s.text))
			}
		}
	}
	return longest
}

func longestWord(s string) int {
	longest := 0
	for s != "" {
		n := wordEnd(s)
		longest = max(longest, Width(strings.TrimLeft(s[:n], " ")))
		s = s[n:]
	}
	return longest
}

// wrappedWidth gives what a column needs when its cells go on below after at most n columns.
func (g *Table) wrappedWidth(column, n int) int {
	need := 0
	see := func(c Cell) {
		for _, line := range c.wrap(n) {
			need = max(need, Cell(line).Width())
		}
	}
	see(Cell{{text: g.head[column], tone: Dim}})
	for _, row := range g.rows {
		if column < len(row) {
			see(row[column])
		}
	}
	return need
}

// wrap is wrap for a cell, whose every line starts with the blanks that it starts with.
func (c Cell) wrap(n int) [][]Span {
	if len(c) == 0 || !strings.HasPrefix(c[0].text, " ") {
		return wrap(c, n)
	}
	bare := append(Cell{}, c...)
	bare[0].text = strings.TrimLeft(c[0].text, " ")
	blanks := len(c[0].text) - len(bare[0].text)
	lines := wrap(bare, n-blanks)
	for i, line := range lines {
		lines[i] = append([]Span{{text: strings.Repeat(" ", blanks)}}, line...)
	}
	return lines
}

// row prints one row of a table; a cell that is wider than its column goes on below.
func (t *printer) row(before string, g *Table, widths []int, cells []Cell) {
	if last := len(widths) - 1; widths[last] == below && len(cells) > last {
		t.row(before, g, widths[:last], cells[:last])
		if cells[last].Width() > 0 {
			t.wrapped(before+Indent, before+Indent, cells[last])
		}
		return
	}
	parts := make([][][]Span, len(cells))
	height := 0
	for i, c := range cells {
		parts[i] = c.wrap(widths[i])
		height = max(height, len(parts[i]))
	}
	for y := range height {
		line := t.spans[:0]
		for i := range cells {
			var part []Span
			if y < len(parts[i]) {
				part = parts[i][y]
			}
			blanks := widths[i]
			for _, s := range part {
				blanks -= Width(s.text)
			}
			pad := Span{text: strings.Repeat(" ", max(blanks, 0))}
			if g.column[i] == right {
				line = append(append(line, pad), part...)
			} else {
				line = append(append(line, part...), pad)
			}
			line = append(line, Span{text: strings.Repeat(" ", Gap)})
		}
		t.line(before, line)
		t.spans = line
	}
}
