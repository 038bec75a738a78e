package page

import (
	"bufio"
	"html"
	"io"
	"slices"
	"strings"
)

// HTML writes a page as a part of an HTML document whose own heading stands above it. A tone becomes a class or strong type. It
// returns the first error of w.
func (p *Page) HTML(w io.Writer) error {
	out := bufio.NewWriter(w) // keeps its first error until Flush
	put := func(s string) { _, _ = out.WriteString(s) }
	for i := range p.blocks {
		switch b := &p.blocks[i]; b.kind {
		case titleBlock:
			put("<h2>" + marked(b.text) + "</h2>\n")
		case headingBlock:
			put("<h3>" + marked(b.text) + "</h3>\n")
		case sectionBlock:
			put("<h4>" + marked(b.text) + "</h4>\n")
		case paraBlock, hintBlock, proseBlock:
			put("<p>" + marked(b.text) + "</p>\n")
		case figureBlock:
			put(`<pre>`)
			for _, line := range b.lines {
				put(marked(line) + "\n")
			}
			put("</pre>\n")
		case tableBlock:
			b.table.html(put)
		case spaceBlock:
		}
	}
	return out.Flush()
}

// marked writes text with its tones; what the text holds is no markup.
func marked(spans []Span) string {
	var b strings.Builder
	for _, s := range spans {
		text := html.EscapeString(s.text)
		switch {
		case s.text == "" || s.tone == Plain:
		case s.tone == Good:
			text = `<b class="good">` + text + "</b>"
		case s.tone == Bad:
			text = `<b class="bad">` + text + "</b>"
		case s.tone == Bold:
			text = "<b>" + text + "</b>"
		case s.tone == Dim:
			text = `<span class="dim">` + text + "</span>"
		}
		b.WriteString(text)
	}
	return b.String()
}

// longTable is how many rows a table may have. A browser lays a table out as a whole, so a longer one is written in parts, whose class
// says that they need not be drawn until they are looked at.
const longTable = 100

func (g *Table) html(put func(string)) {
	if len(g.rows) <= longTable {
		g.htmlPart(put, "table", g.rows)
		return
	}
	for rows := range slices.Chunk(g.rows, longTable) {
		g.htmlPart(put, "table long", rows)
	}
}

// htmlPart leaves out the end tags that HTML does not need: a long run has thousands of rows.
func (g *Table) htmlPart(put func(string), class string, rows [][]Cell) {
	put(`<div class="` + class + "\"><table>\n")
	if slices.ContainsFunc(g.head, func(h string) bool { return h != "" }) {
		put("<thead><tr>")
		for i, h := range g.head {
			if h == "" {
				put("<td>") // a heading says something
				continue
			}
			put(g.open("th", i) + html.EscapeString(h))
		}
		put("\n")
	}
	put("<tbody>\n")
	for _, row := range rows {
		put("<tr>")
		for i, c := range row {
			put(g.open("td", i) + marked(c))
		}
		put("\n")
	}
	put("</table></div>\n")
}

func (g *Table) open(tag string, column int) string {
	if column < len(g.column) && g.column[column] == right {
		return "<" + tag + " class=r>"
	}
	return "<" + tag + ">"
}
