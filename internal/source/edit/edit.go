// Package edit changes scripts. A Doc locates statements, blocks, tokens and comments with dsl's own lexer and returns Edits; Apply
// makes them and keeps every other byte. Nothing is checked or laid out: pass the result to dsl.Parse or dsl.Format.
package edit

import (
	"cmp"
	"slices"
	"strings"

	"dlock/dsl"
)

// Edit replaces the bytes [Lo, Hi) of a text.
type Edit struct {
	Lo, Hi int
	Text   string
}

// Insert adds text at an offset.
func Insert(at int, text string) Edit { return Edit{at, at, text} }

// Delete removes the bytes [lo, hi).
func Delete(lo, hi int) Edit { return Edit{lo, hi, ""} }

// Replace replaces a span. The spans of an expanded script refer to Script.Written.
func Replace(at dsl.Span, text string) Edit { return Edit{at.Start.Offset, at.End.Offset, text} }

// Tokens replaces one or more consecutive tokens.
func Tokens(t []dsl.Token, text string) Edit { return Edit{t[0].At.Offset, end(t[len(t)-1]), text} }

// Drop removes the lines of a statement and of its blocks.
func Drop(s *dsl.Statement) Edit { return Delete(s.Lo, s.Hi) }

// Apply returns the text with the edits made. Of edits that overlap, the one that starts first wins, and on a tie the longer one, so
// dropping a statement cancels the edits inside it. Insertions at one offset keep their order.
func Apply(text string, edits ...Edit) string {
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
		}
	}
	out.WriteString(text[done:])
	return out.String()
}

func end(t dsl.Token) int { return t.At.Offset + len(t.Text) }
