// Package edit changes scripts. A Doc locates statements, blocks, tokens and comments with dsl's own lexer and returns Edits; Apply
// makes them and keeps every other byte. Nothing is checked or laid out: pass the result to dsl.Parse or dsl.Format.
package edit

import (
	"dlock/dsl"
	"dlock/internal/source/splice"
)

// Edit replaces the bytes [Lo, Hi) of a text.
type Edit = splice.Edit

// Insert adds text at an offset.
func Insert(at int, text string) Edit { return Edit{Lo: at, Hi: at, Text: text} }

// Delete removes the bytes [lo, hi).
func Delete(lo, hi int) Edit { return Edit{Lo: lo, Hi: hi, Text: ""} }

// Replace replaces a span. The spans of an expanded script refer to Script.Written.
func Replace(at dsl.Span, text string) Edit {
	return Edit{Lo: at.Start.Offset, Hi: at.End.Offset, Text: text}
}

// Tokens replaces one or more consecutive tokens.
func Tokens(t []dsl.Token, text string) Edit {
	return Edit{Lo: t[0].At.Offset, Hi: end(t[len(t)-1]), Text: text}
}

// Drop removes the lines of a statement and of its blocks.
func Drop(s *dsl.Statement) Edit { return Delete(s.Lo, s.Hi) }

// Apply returns the text with the edits made. See splice.Apply for edits that overlap.
func Apply(text string, edits ...Edit) string {
	text, _ = splice.Apply(text, edits...)
	return text
}

func end(t dsl.Token) int { return t.At.Offset + len(t.Text) }
