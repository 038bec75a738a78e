package dsl

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/alecthomas/participle/v2/lexer"

	"dlock/internal/source/duration"
)

// explainUnits adapts a diagnostic to units: it names a detached unit as the cause, and makes the examples in a hint valid.
func (f *file) explainUnits(d *Diagnostic) {
	if line := d.Span.Start.Line; d.Severity == Error && 1 <= line && line <= len(f.rows) {
		r := f.rows[line-1]
		if first, text := f.detachedUnit(r); text != "" && first.Pos.Offset <= d.Span.Start.Offset {
			s := replaceWith(duration.Respell(text))
			*d = Diagnostic{Code: CodeSyntax, Summary: quote(text) + " has a space before its unit", Detail: unitRule, Hint: s.hint, fix: s.fix, Span: f.textSpan(first.Pos, text)}
		}
	}
	if f.firstUnit != nil && d.fix == "" {
		d.Hint = inSeconds(d.Hint)
	}
}

// detachedUnit finds a time such as `10 s`. It is only asked about lines with an error, since `at 10 s read` is about a client s.
func (f *file) detachedUnit(r *row) (first lexer.Token, text string) {
	word := func(i int) string { return tokenLine(r.tokens).at(i).Value }
	followsActor := func(i int) bool {
		return isVerb(word(i)) || slices.Contains(append(OutcomeWords(), "holds", "believes", "use", ","), word(i)) || strings.HasPrefix(word(i), `"`)
	}
	for i := 1; i < len(r.tokens); i++ {
		if r.tokens[i-1].Type != tokInt || r.tokens[i].Type == tokInt || f.named[word(i)] {
			continue
		}
		from := i - 1
		if from >= 2 && word(from-1) == "." {
			from -= 2
		}
		first = r.tokens[from]
		text = r.text[first.Pos.Offset-r.start.Offset : r.tokens[i].Pos.Offset+len(word(i))-r.start.Offset]
		if _, unit, _ := duration.Parse(duration.Respell(text)); unit == 0 {
			continue
		}
		mayBeActor := word(from-1) == "at" || word(from-1) == "to"
		if !mayBeActor || slices.Contains([]string{"cut", "heal", "value"}, word(i+1)) || !followsActor(i+1) && followsActor(i+2) {
			return first, text
		}
	}
	return first, ""
}

// exampleTime matches a quoted text, which must stay, or a number with the word that makes it a time.
var exampleTime = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`"[^"]*"|(\b(at|ttl|every|from|to|for|until) |let ttl = |clock -|\+)[1-9][\w.]*( \*)?`)
})

// inSeconds gives a unit to the bare times in the code spans of a hint.
func inSeconds(hint string) string {
	parts := strings.Split(hint, "`")
	for i := 1; i < len(parts); i += 2 {
		parts[i] = exampleTime().ReplaceAllStringFunc(parts[i], func(s string) string {
			if isDigit(s[len(s)-1]) {
				return s + "s"
			}
			return s
		})
	}
	return strings.Join(parts, "`")
}

// length prints "5 ticks" or "5s".
func (c *checker) length(n int64) string {
	if c.script.Millis {
		return duration.Format(n, true)
	}
	return duration.Format(n, false) + " ticks"
}
