package page

import (
	"bufio"
	"bytes"
	"io"
	"slices"
	"strings"
)

// Terminal says how wide a page may be, and with which colours. The zero value is a pipe: DefaultWidth, no colours.
type Terminal struct {
	Width   int // columns; 0 means DefaultWidth
	Palette *Palette
}

// DefaultWidth is the width of what is kept: pipes, files.
const DefaultWidth = 100

// Columns gives the width of a page.
func (t Terminal) Columns() int {
	if t.Width <= 0 {
		return DefaultWidth
	}
	return t.Width
}

// Room gives the columns that a figure or a table has.
func (t Terminal) Room() int { return t.Columns() - len(Indent) }

// Indent is what stands before the parts of a page that are set in.
const Indent = "  "

// Print writes a page for a terminal. It returns the first error of w.
func (p *Page) Print(w io.Writer, on Terminal) error {
	t := printer{w: bufio.NewWriter(w), width: on.Columns(), palette: on.Palette}
	for i := range p.blocks {
		t.block(&p.blocks[i], i == 0)
	}
	return t.w.Flush()
}

// Chunks returns what Print writes, split before each row of a table. There is always at least one chunk.
func (p *Page) Chunks(on Terminal) []string {
	var chunks []string
	var b strings.Builder
	t := printer{w: bufio.NewWriter(&b), width: on.Columns(), palette: on.Palette}
	t.beforeRow = func() {
		_ = t.w.Flush() // a builder cannot fail
		chunks = append(chunks, b.String())
		b.Reset()
	}
	for i := range p.blocks {
		t.block(&p.blocks[i], i == 0)
	}
	t.beforeRow()
	return chunks
}

type printer struct {
	w         *bufio.Writer // keeps its first error until Flush
	width     int
	palette   *Palette
	beforeRow func() // if set, called before each row of a table
	// Reused for each line: a short command ends before the first GC, so every allocation touches new memory.
	spans []Span
	text  []byte
}

func (t *printer) put(s string) { _, _ = t.w.WriteString(s) }

func (t *printer) block(b *block, first bool) {
	switch b.kind {
	case paraBlock, hintBlock, figureBlock, tableBlock:
	default:
		if !first {
			t.put("\n")
		}
	}
	switch b.kind {
	case titleBlock, headingBlock, sectionBlock:
		t.wrapped("", Indent, b.text)
	case paraBlock:
		t.wrapped(Indent, Indent, b.text)
	case hintBlock:
		t.wrapped(Indent, Indent+strings.Repeat(" ", b.text.secondWord()), b.text)
	case proseBlock:
		t.wrapped("", "", b.text)
	case figureBlock:
		for _, line := range b.lines {
			t.line(Indent, line)
		}
	case tableBlock:
		t.table(b.table)
	}
}

// secondWord gives the column at which the second word of a text starts, 0 if it has one word.
func (c Cell) secondWord() int {
	before, _, ok := strings.Cut(c.String(), " ")
	if !ok {
		return 0
	}
	return Width(before) + 1
}

func (t *printer) line(before string, spans []Span) {
	t.text = append(t.text[:0], before...)
	for _, s := range spans {
		t.text = append(t.text, t.palette.paint(s.tone, s.text)...)
	}
	_, _ = t.w.Write(bytes.TrimRight(t.text, " "))
	t.put("\n")
}

// wrapped prints a text as wide as the page; its first line has something else before it than the next ones.
func (t *printer) wrapped(first, next string, spans []Span) {
	lines, room := wrap(spans, t.width-Width(first)), t.width-Width(next)
	if len(next) > len(first) && slices.ContainsFunc(lines[1:], func(line []Span) bool { return Width(Cell(line).String()) > room }) {
		lines = wrap(spans, room)
	}
	for i, line := range lines {
		if i == 0 {
			t.line(first, line)
		} else {
			t.line(next, line)
		}
	}
}
