package lsp

import (
	"slices"
	"strings"
	"unicode/utf16"

	"dlock/dsl"
	"dlock/internal/source/lineend"
)

// text is a file as an editor has it, in lines without their ends.
type text struct {
	uri     string
	version int
	whole   string
	lines   []string // normalised, which keeps their columns
}

func newText(uri string, version int, whole string) *text {
	lines := strings.Split(string(dsl.Normalise([]byte(whole))), "\n")
	for i := range lines {
		lines[i] = strings.TrimSuffix(lines[i], "\r")
	}
	return &text{uri: uri, version: version, whole: whole, lines: lines}
}

// line gives a line counted from 0, "" beyond the end.
func (t *text) line(n int) string {
	if n < 0 || n >= len(t.lines) {
		return ""
	}
	return t.lines[n]
}

// at gives the protocol's position of one of the language's.
func (t *text) at(p dsl.Pos) position {
	line := t.line(p.Line - 1)
	if p.Line == 1 && strings.HasPrefix(line, lineend.BOM) {
		p.Col++ // the language does not count it, the protocol does
	}
	runes := []rune(line)
	return position{max(p.Line-1, 0), units(string(runes[:min(max(p.Col-1, 0), len(runes))]))}
}

func (t *text) span(s dsl.Span) span {
	out := span{t.at(s.Start), t.at(s.End)}
	if out.End.Line < out.Start.Line || out.End == out.Start {
		out.End = position{out.Start.Line, out.Start.Character + 1} // an editor shows nothing for nothing
	}
	return out
}

// whole line, counted from 0.
func (t *text) lineSpan(n int) span {
	return span{position{n, 0}, position{n, units(t.line(n))}}
}

// end is behind the last character.
func (t *text) end() position {
	return position{len(t.lines) - 1, units(t.whole[strings.LastIndexAny(t.whole, "\r\n")+1:])}
}

func units(s string) int { return len(utf16.Encode([]rune(s))) }

// offset gives the byte in a line at which a UTF-16 unit begins.
func offset(line string, character int) int {
	seen := 0
	for i, r := range line {
		if seen >= character {
			return i
		}
		seen += max(utf16.RuneLen(r), 1)
	}
	return len(line)
}

// word is an occurrence of a name or a word of the language.
type word struct {
	text     string
	line     int
	from, to int // bytes of the line
}

// words lists the words of a line, without those of comments and texts.
func (t *text) words(n int) []word {
	var out []word
	for _, token := range dsl.Tokens(t.line(n)) {
		if token.Word || token.Number {
			out = append(out, word{token.Text, n, token.At.Offset, token.At.Offset + len(token.Text)})
		}
	}
	return out
}

// wordAt gives the word at or just before a position.
func (t *text) wordAt(p position) (word, bool) {
	at := offset(t.line(p.Line), p.Character)
	words := t.words(p.Line)
	i := slices.IndexFunc(words, func(w word) bool { return w.from <= at && at <= w.to })
	if i < 0 {
		return word{}, false
	}
	if i+1 < len(words) && words[i+1].from == at { // between two words the one behind counts
		i++
	}
	return words[i], true
}

func (t *text) wordSpan(w word) span {
	line := t.line(w.line)
	return span{position{w.line, units(line[:w.from])}, position{w.line, units(line[:w.to])}}
}
