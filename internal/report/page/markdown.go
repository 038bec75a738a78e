package page

import (
	"bufio"
	"io"
	"slices"
	"strings"
)

// Markdown writes a page as Markdown. Colour becomes strong type. It returns the first error of w.
func (p *Page) Markdown(w io.Writer) error {
	out := bufio.NewWriter(w) // keeps its first error until Flush
	put := func(s string) { _, _ = out.WriteString(s) }
	for i := range p.blocks {
		if p.blocks[i].kind == spaceBlock {
			continue
		}
		if i > 0 {
			put("\n")
		}
		switch b := &p.blocks[i]; b.kind {
		case titleBlock:
			put("# " + inline(b.text) + "\n")
		case headingBlock:
			put("## " + inline(b.text) + "\n")
		case sectionBlock:
			put("### " + inline(b.text) + "\n")
		case paraBlock, hintBlock, proseBlock:
			put(inline(b.text) + "\n")
		case figureBlock:
			put(fenced(b.lines))
		case tableBlock:
			put(markdownTable(b.table))
		}
	}
	return out.Flush()
}

func inline(spans []Span) string {
	var b strings.Builder
	for _, s := range spans {
		text := escaped(s.text)
		if trimmed := strings.TrimSpace(text); trimmed != "" && (s.tone == Good || s.tone == Bad) {
			text = strings.Replace(text, trimmed, "**"+trimmed+"**", 1)
		}
		if s.to != "" {
			text = "[" + text + "](<" + strings.NewReplacer("<", "%3C", ">", "%3E", "|", "%7C", `\`, "%5C").Replace(s.to) + ">)"
		}
		b.WriteString(text)
	}
	return b.String()
}

// fenced shows lines as they are. Its text holds no line breaks, and the fence is longer than any run of backquotes in it.
func fenced(lines []Cell) string {
	var b strings.Builder
	longest := 2
	for _, line := range lines {
		text := line.String()
		run := 0
		for i := range len(text) {
			if text[i] != '`' {
				run = 0
				continue
			}
			run++
			longest = max(longest, run)
		}
		b.WriteString(strings.TrimRight(text, " ") + "\n")
	}
	fence := strings.Repeat("`", longest+1)
	return fence + "text\n" + b.String() + fence + "\n"
}

// markdownTable writes a table without the columns at its end that have neither a head nor anything below it: those are
// for remarks, and nothing had to be remarked.
func markdownTable(g *Table) string {
	if len(g.rows) == 0 && !slices.ContainsFunc(g.head, func(h string) bool { return h != "" }) {
		return ""
	}
	rows, n := make([][]string, len(g.rows)), 1
	for i, row := range g.rows {
		rows[i] = make([]string, len(g.head))
		for j := range g.head {
			if j < len(row) {
				rows[i][j] = inline(row[j])
			}
			if rows[i][j] != "" {
				n = max(n, j+1)
			}
		}
	}
	for j, h := range g.head {
		if h != "" {
			n = max(n, j+1)
		}
	}
	var s strings.Builder
	for _, h := range g.head[:n] {
		s.WriteString("| " + escaped(h) + " ")
	}
	s.WriteString("|\n")
	for i := range n {
		if g.column[i] == right {
			s.WriteString("|---:")
		} else {
			s.WriteString("|---")
		}
	}
	s.WriteString("|\n")
	for _, row := range rows {
		for _, text := range row[:n] {
			s.WriteString("| " + text + " ")
		}
		s.WriteString("|\n")
	}
	return s.String()
}

// escaped escapes what Markdown, with GitHub's additions, or HTML would take for markup, in text that is safe already
// and starts a line or a table cell.
func escaped(s string) string {
	var b strings.Builder
	lead := len(s) - len(strings.TrimLeft(s, "0123456789"))
	for i := range len(s) {
		switch c := s[i]; {
		case strings.IndexByte("\\`*_[]|~$@", c) >= 0,
			c == ':' && strings.HasPrefix(s[i:], "://"),
			c == '.' && i >= 3 && strings.EqualFold(s[i-3:i], "www"),
			i == 0 && strings.IndexByte("#+-=", c) >= 0,
			i == lead && lead > 0 && (c == '.' || c == ')'):
			b.WriteByte('\\')
			b.WriteByte(c)
		case c == '&':
			b.WriteString("&amp;")
		case c == '<':
			b.WriteString("&lt;")
		case c == '>':
			b.WriteString("&gt;")
		default:
			b.WriteByte(c)
		}
	}
	return b.String()
}
