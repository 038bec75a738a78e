package doctest

import (
	"fmt"
	"slices"
	"strings"
)

// With returns the document with new output below some commands, keyed by their index in Examples. Other lines keep their bytes,
// except that a fence grows if the output would close it. It fails on output that would not be read back as it was printed.
func (d *Document) With(printed map[int][]string) (string, error) {
	lines := slices.Clone(d.lines) // output is appended to its command's entry, so that line numbers stay valid
	for i, e := range d.Examples {
		got, changed := printed[i]
		if !changed {
			continue
		}
		opening, closing := &lines[e.fence.line-1], &lines[e.fence.line+len(e.fence.body)]
		prefix, marker, _ := splitFence(*opening)
		indent, end := continuation(prefix), "\n"
		if strings.HasSuffix(lines[e.Line-1], "\r\n") {
			end = "\r\n"
		}
		var output strings.Builder
		for _, line := range Trimmed(got) {
			if bare := strings.TrimSpace(line); len(bare) >= len(marker) && strings.Trim(bare, marker[:1]) == "" {
				marker = bare + marker[:1]
				*opening, *closing = withMarker(*opening, marker), withMarker(*closing, marker)
			}
			output.WriteString(strings.TrimRight(indent+line, " ") + end)
		}
		lines[e.Line-1] += output.String()
		clear(lines[e.Line : e.Line+len(e.Want)])
	}
	text := strings.Join(lines, "")
	updated, err := Read(text)
	if err != nil {
		return "", fmt.Errorf("the output cannot be recorded: %w", err)
	}
	for i, e := range d.Examples {
		if got, changed := printed[i]; changed && (i >= len(updated.Examples) || !slices.Equal(Trimmed(updated.Examples[i].Want), Trimmed(got))) {
			return "", fmt.Errorf("line %d: the output cannot be recorded, because a line of it would be read as a command or as Markdown; write %s for that line", e.Line, Elision)
		}
	}
	return text, nil
}

// splitFence splits an opening or closing fence line around its backticks or tildes.
func splitFence(line string) (prefix, marker, rest string) {
	at := strings.IndexAny(line, "`~")
	rest = strings.TrimLeft(line[at:], line[at:at+1])
	return line[:at], line[at : len(line)-len(rest)], rest
}

func withMarker(line, marker string) string {
	prefix, _, rest := splitFence(line)
	return prefix + marker + rest
}

// continuation turns the text before an opening fence into the indentation of the block's lines: quote markers stay, and list
// markers and tabs become spaces.
func continuation(prefix string) string {
	prefix = strings.TrimPrefix(prefix, bom)
	var b strings.Builder
	column := 0
	for i, c := range prefix {
		width := 1
		if c == '\t' {
			width = 4 - column%4
		}
		column += width
		switch {
		case c != '>':
			b.WriteString(strings.Repeat(" ", width))
		case strings.IndexAny(prefix[i+1:], " \t>") == 0:
			b.WriteString(">")
		default:
			b.WriteString("> ") // the marker would consume the first space of an indented line
		}
	}
	return b.String()
}
