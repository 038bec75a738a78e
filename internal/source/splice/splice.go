// Package splice replaces byte ranges of a text. It is separate from package edit, which imports dsl, so that dsl can use it too.
package splice

import (
	"cmp"
	"slices"
	"strings"
)

// Edit replaces the bytes [Lo, Hi) of a text.
type Edit struct {
	Lo, Hi int
	Text   string
}

// Apply returns the text with the edits made, and their number. Of edits that overlap, the one that starts first wins, and on a tie the longer one, so
// dropping a statement cancels the edits inside it. Insertions at one offset keep their order.
func Apply(text string, edits ...Edit) (edited string, made int) {
	edits = slices.Clone(edits)
	slices.SortStableFunc(edits, func(a, b Edit) int {
		insertionsFirst := min(a.Hi-a.Lo, 1) - min(b.Hi-b.Lo, 1)
		return cmp.Or(a.Lo-b.Lo, insertionsFirst, b.Hi-a.Hi)
	})
	var out strings.Builder
	out.Grow(len(text))
	done := 0
	for _, e := range edits {
		if e.Lo >= done {
			out.WriteString(text[done:e.Lo])
			out.WriteString(e.Text)
			done = e.Hi
			made++
		}
	}
	out.WriteString(text[done:])
	return out.String(), made
}
