package dsl

import (
	"slices"

	"github.com/alecthomas/participle/v2/lexer"
)

// Statement is a line of a file as it is written, with the blocks that belong to it. Its offsets are places in the text.
type Statement struct {
	Tokens []Token        // of its first line
	Lo, Hi int            // the whole lines, with the blocks
	Blocks [][]*Statement // several where one outcome follows another
	Last   int            // where the line begins that closes the last block; Hi without one
	Spans  []Span         // of each closed block, from its "when" or its opening brace to its closing brace
}

// Token is a word, a number, a text or a sign of a line, as it is written.
type Token struct {
	Text   string
	Number bool
	At     Pos
	Word   bool // a name or a keyword
}

// Tokens splits any text into tokens. It includes comments and leaves out white space.
func Tokens(text string) []Token {
	return outlined(slices.DeleteFunc(scan(text), func(t lexer.Token) bool { return t.Type == tokWhitespace || t.Type == tokNewline || t.EOF() }))
}

// Outline gives the lines of a text and how they are nested. It checks nothing: use it on a text that Parse takes.
func Outline(src []byte) []*Statement {
	if src = Normalise(src); len(src) > MaxFileSize {
		return nil
	}
	f, text := &file{misnamed: map[string]bool{}, named: map[string]bool{}, numbers: map[string]bool{}, params: map[string]bool{}}, string(src)
	tokens := scan(text)
	f.split(text, tokens)
	f.splitSubtractions(tokens)
	list, _ := statements(f.rows, false)
	end := func(r *row) int {
		if r.number < len(f.rows) {
			return f.rows[r.number].start.Offset
		}
		return len(src)
	}
	var outline func(list []*statement) []*Statement
	outline = func(list []*statement) []*Statement {
		var out []*Statement
		for _, s := range list {
			if len(s.row.tokens) == 0 {
				continue // blank, or only a comment
			}
			o := &Statement{Tokens: outlined(s.row.tokens), Lo: s.row.start.Offset, Hi: end(s.row)}
			o.Last = o.Hi
			opening := s.row
			for _, p := range s.parts {
				o.Blocks = append(o.Blocks, outline(p.list))
				if p.end != nil {
					o.Last, o.Hi = p.end.start.Offset, end(p.end)
					o.Spans = append(o.Spans, f.span(opening.blockStart(), after(p.end.tokens[0].Pos, "}")))
					opening = p.end
				}
			}
			out = append(out, o)
		}
		return out
	}
	return outline(list)
}

// blockStart returns the position of the "when WORD {" or "{" that ends the row.
func (r *row) blockStart() lexer.Position {
	n := len(r.tokens)
	if n >= 3 && r.tokens[n-3].Value == "when" {
		return r.tokens[n-3].Pos
	}
	return r.tokens[n-1].Pos
}

func outlined(tokens []lexer.Token) []Token {
	out := make([]Token, len(tokens))
	for i, t := range tokens {
		out[i] = Token{Text: t.Value, Number: t.Type == tokInt, At: toPos(t.Pos), Word: isWord(t)}
	}
	return out
}
