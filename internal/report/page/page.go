// Package page holds what is to be said as titles, text, figures and tables, and writes it for a terminal or as Markdown; it also
// writes values as JSON. It knows no lock and no run, chooses no words, and asks neither the environment nor a stream for colours.
package page

// A Page is what is to be said, before it is known whether it becomes text for a terminal or Markdown. Its texts are
// made safe when they are put in.
type Page struct {
	blocks []block
}

// A block is a part of a page. Every kind uses one of text, lines and table.
type block struct {
	kind  blockKind
	text  Cell
	lines []Cell
	table *Table
}

type blockKind uint8

const (
	titleBlock blockKind = iota
	headingBlock
	sectionBlock
	paraBlock
	hintBlock
	proseBlock
	figureBlock
	tableBlock
	spaceBlock
)

func (p *Page) add(kind blockKind, text []Span) {
	p.blocks = append(p.blocks, block{kind: kind, text: text})
}

// Title adds the name of the whole.
func (p *Page) Title(text ...Span) { p.add(titleBlock, text) }

// Heading adds the name of a chapter.
func (p *Page) Heading(text ...Span) { p.add(headingBlock, text) }

// Section starts a part of a chapter.
func (p *Page) Section(text ...Span) { p.add(sectionBlock, text) }

// Para adds running text that belongs to what stands above it.
func (p *Page) Para(text ...Span) { p.add(paraBlock, text) }

// Hint adds what Para adds; its further lines start below its second word.
func (p *Page) Hint(text ...Span) { p.add(hintBlock, text) }

// Prose adds running text by itself.
func (p *Page) Prose(text ...Span) { p.add(proseBlock, text) }

// Space adds an empty line, which Markdown has anyhow.
func (p *Page) Space() { p.add(spaceBlock, nil) }

// Draw adds a line that is shown as it is, next to those that were drawn just before.
func (p *Page) Draw(line ...Span) {
	if n := len(p.blocks); n == 0 || p.blocks[n-1].kind != figureBlock {
		p.blocks = append(p.blocks, block{kind: figureBlock})
	}
	last := &p.blocks[len(p.blocks)-1]
	last.lines = append(last.lines, line)
}

// Table starts a table. A column's heading that starts with ">" is set to the right.
func (p *Page) Table(head ...string) *Table {
	g := newGrid(head)
	p.blocks = append(p.blocks, block{kind: tableBlock, table: g})
	return g
}

// A Cell is a line of text, or what stands in one place of a table.
type Cell []Span

// String gives the words of a cell.
func (c Cell) String() string {
	s := ""
	for _, part := range c {
		s += part.text
	}
	return s
}

// Width counts the columns that a cell takes if it is not folded.
func (c Cell) Width() int {
	n := 0
	for _, s := range c {
		n += s.Width()
	}
	return n
}

// A Span is a stretch of text with one tone.
type Span struct {
	text string
	tone Tone
	to   string // an address; only Markdown leads there
}

// Link gives a span that leads to an address.
func Link(text, address string) Span { return Span{text: Safe(text), to: Safe(address)} }

// Say gives a span without a tone.
func Say(s string) Span { return Plain.Say(s) }

// Say gives a span of the tone.
func (t Tone) Say(s string) Span { return Span{text: Safe(s), tone: t} }

// Width counts the columns that a span takes.
func (s Span) Width() int { return Width(s.text) }
