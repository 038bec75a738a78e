package dsl

import (
	"slices"
	"strings"

	"dlock/internal/source/charset"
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
	src = charset.Decode(src)
	body := strings.TrimPrefix(string(src), "\ufeff") // columns do not count a byte order mark
	lines := strings.Split(body, "\n")
	last := map[int]int{} // the column up to which a line, counted from the end, is changed already
	for _, d := range slices.Backward(slices.Clone(ds).Sort()) {
		text, ok := d.Fix()
		row, from, to := d.Span.Start.Line-1, d.Span.Start.Col-1, d.Span.End.Col-1
		if !ok || d.Span.End.Line != d.Span.Start.Line || row < 0 || row >= len(lines) {
			continue
		}
		line := []rune(lines[row])
		if end, changed := last[row]; from >= to || to > len(line) || changed && to > end {
			continue
		}
		lines[row] = string(line[:from]) + text + string(line[to:])
		last[row] = from
		fixes++
	}
	return slices.Concat(src[:len(src)-len(body)], []byte(strings.Join(lines, "\n"))), fixes
}
