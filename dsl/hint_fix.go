package dsl

import (
	"slices"
	"strings"

	"dlock/internal/source/charset"
	"dlock/internal/source/splice"
)

// Fix gives the text that the hint would have in the place of the span, for hints that propose one word for another.
func (d *Diagnostic) Fix() (text string, ok bool) {
	return d.fix, d.fix != ""
}

// suggestion is a hint and, if it can be applied mechanically, the replacement for the diagnostic's span.
type suggestion struct{ hint, fix string }

func replaceWith(word string) suggestion { return suggestion{"did you mean `" + word + "`?", word} }

// Fixed applies the fixes of diagnostics to the text that they are about, and counts them. Of two that touch, the first one counts.
func Fixed(src []byte, ds Diagnostics) (out []byte, fixes int) {
	text := string(charset.Decode(src))
	body := strings.TrimPrefix(text, "\ufeff") // columns do not count a byte order mark
	lines := strings.Split(body, "\n")
	edits := map[int][]splice.Edit{} // by line, because the offsets of spans may refer to Script.Written
	for _, d := range slices.Clone(ds).Sort() {
		row, from, to := d.Span.Start.Line-1, d.Span.Start.Col-1, d.Span.End.Col-1
		if d.fix == "" || d.Span.End.Line != d.Span.Start.Line || row < 0 || row >= len(lines) {
			continue
		}
		if line := []rune(lines[row]); from < to && to <= len(line) {
			lines[row] = string(line) // invalid UTF-8 changes its length
			edits[row] = append(edits[row], splice.Edit{Lo: len(string(line[:from])), Hi: len(string(line[:to])), Text: d.fix})
		}
	}
	for row, list := range edits {
		line, made := splice.Apply(lines[row], list...)
		lines[row], fixes = line, fixes+made
	}
	return []byte(text[:len(text)-len(body)] + strings.Join(lines, "\n")), fixes
}
