package edit

import (
	"slices"
	"sort"
	"strings"

	"dlock/dsl"
	"dlock/internal/source/lineend"
)

// Doc is an immutable script text with its statements.
type Doc struct {
	Text string           // ends with a newline
	Top  []*dsl.Statement // the top level
	All  []*dsl.Statement // at any depth, in text order
}

// Read outlines a text that has no syntax errors.
func Read(text string) *Doc {
	if !strings.HasSuffix(text, "\n") {
		text += "\n"
	}
	d := &Doc{Text: text, Top: dsl.Outline([]byte(text))}
	d.collect(d.Top)
	return d
}

func (d *Doc) collect(list []*dsl.Statement) {
	for _, s := range list {
		d.All = append(d.All, s)
		d.collect(slices.Concat(s.Blocks...))
	}
}

// With returns the Doc that results from some edits.
func (d *Doc) With(edits ...Edit) *Doc { return Read(Apply(d.Text, edits...)) }

// Find returns the indexes, in All and in the statement, of the last token that starts at or before an offset.
func (d *Doc) Find(offset int) (statement, token int) {
	statement = sort.Search(len(d.All), func(i int) bool { return d.All[i].Lo > offset }) - 1
	t := d.All[statement].Tokens
	return statement, sort.Search(len(t), func(i int) bool { return t[i].At.Offset > offset }) - 1
}

// At returns the statement whose first line contains an offset.
func (d *Doc) At(offset int) *dsl.Statement {
	i, _ := d.Find(offset)
	return d.All[i]
}

// Old returns the text that an edit replaces.
func (d *Doc) Old(e Edit) string { return d.Text[e.Lo:e.Hi] }

// Is reports whether a statement starts with one of the words.
func Is(s *dsl.Statement, words ...string) bool { return slices.Contains(words, s.Tokens[0].Text) }

// IsBlock reports whether a statement is a dsl.Block.
func IsBlock(s *dsl.Statement) bool { return Is(s, "run", "sweep", "explore") }

// IsMeta reports whether a statement makes claims about runs or selects them, and does nothing in them.
func IsMeta(s *dsl.Statement) bool { return Is(s, "expect", "ask", "where", "ties") }

// Head returns the tokens of a statement's first line, without the brace that opens its block.
func Head(s *dsl.Statement) []dsl.Token { return s.Tokens[:len(s.Tokens)-min(len(s.Blocks), 1)] }

// DropTokens removes the tokens [lo, hi) of a statement's Head, but not all of them.
func DropTokens(s *dsl.Statement, lo, hi int) Edit {
	t := Head(s)
	if hi == len(t) {
		return Delete(end(t[lo-1]), end(t[hi-1]))
	}
	return Delete(t[lo].At.Offset, t[hi].At.Offset)
}

// DropBlock removes the i-th outcome block of a step. The step keeps its own comment.
func (d *Doc) DropBlock(s *dsl.Statement, i int) []Edit {
	lo, hi := s.Spans[i].Start.Offset, s.Spans[i].End.Offset
	comment := d.Comment(hi)
	if i == 0 {
		comment.Text = d.Old(d.Comment(lo))
	} else {
		comment.Text = d.Old(comment)
	}
	return []Edit{Delete(len(strings.TrimRight(d.Text[:lo], " \t")), hi), comment}
}

// Swap exchanges two statements with their blocks.
func (d *Doc) Swap(a, b *dsl.Statement) []Edit {
	return []Edit{{Lo: a.Lo, Hi: a.Hi, Text: d.Old(Drop(b))}, {Lo: b.Lo, Hi: b.Hi, Text: d.Old(Drop(a))}}
}

// Line replaces the text from an offset up to and including the next newline.
func (d *Doc) Line(from int, text string) Edit {
	return Edit{Lo: from, Hi: from + strings.IndexByte(d.Text[from:], '\n') + 1, Text: text}
}

// Comment removes the comment, if any, at the end of a line. The offset must not lie inside a token.
func (d *Doc) Comment(from int) Edit {
	line := strings.TrimRight(d.Old(d.Line(from, "")), "\r\n")
	code := 0
	for _, t := range dsl.Tokens(line) {
		if !isComment(t) {
			code = end(t)
		}
	}
	return Delete(from+code, from+len(line))
}

// Above removes the comment lines and blank lines before the line that starts at an offset.
func (d *Doc) Above(line int) Edit {
	lo := line
	for strings.HasSuffix(d.Text[:lo], "\n") {
		start := strings.LastIndexByte(d.Text[:lo-1], '\n') + 1
		if t := dsl.Tokens(d.Text[start:lo]); len(t) > 0 && !isComment(t[0]) {
			break
		}
		lo = start
	}
	return Delete(lo, line)
}

// Header removes the leading comment of the file, which is Script.About.
func (d *Doc) Header() Edit {
	t := dsl.Tokens(d.Text)
	hi := len(d.Text) - len(strings.TrimPrefix(d.Text, lineend.BOM))
	for i := 0; i < len(t) && isComment(t[i]) && t[i].At.Line == t[0].At.Line+i; i++ {
		hi = d.Line(t[i].At.Offset, "").Hi
	}
	return Delete(0, hi)
}

func isComment(t dsl.Token) bool { return t.Text[0] == '#' }
