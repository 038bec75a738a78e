package dsl

import (
	"errors"
	"strings"

	"github.com/alecthomas/participle/v2/lexer"

	"dlock/internal/source/duration"
)

// scanNumber returns the length of the literal that s starts with. It includes any letters, so that `5sec` gets one diagnostic.
// A fraction without a unit ends before its point.
func scanNumber(s string) int {
	n, letters := 0, false
	for n < len(s) {
		switch c := s[n]; {
		case isDigit(c) || c == '_' || c == '.' && n+1 < len(s) && isDigit(s[n+1]):
			n++
			continue
		case 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z':
			n, letters = n+1, true
			continue
		case strings.HasPrefix(s[n:], "µ") || strings.HasPrefix(s[n:], "μ"):
			n, letters = n+len("µ"), true
			continue
		}
		break
	}
	if point := strings.IndexByte(s[:n], '.'); point >= 0 && !letters {
		return point
	}
	return n
}

// decimal is an integer or a duration. 010 is ten.
type decimal struct {
	value, unit int64
	size        int
}

// parseInt takes a literal that checkNumber has accepted.
func parseInt(lex *lexer.PeekingLexer) *decimal {
	text := lex.Next().Value
	value, unit, _ := duration.Parse(text)
	return &decimal{value: value, unit: unit, size: len(text)}
}

func (d *decimal) node(at Span) *Num { return &Num{Value: d.value, Unit: d.unit, At: at} }

const unitRule = "The units are ms, s, m and h, directly after the number: 500ms, 1.5s, 1m30s."

// checkNumber reports whether the i-th token of a row is a valid literal, and records the file's first unit.
func (f *file) checkNumber(r *row, i int) bool {
	t := r.tokens[i]
	_, unit, err := duration.Parse(t.Value)
	switch at := f.tokenSpan(t); {
	case err == nil:
		if unit > 0 && f.firstUnit == nil {
			f.firstUnit = &r.tokens[i]
		}
		return true
	case errors.Is(err, duration.ErrRange):
		if i == len(r.tokens)-1 && r.manyMembers() != nil {
			return true
		}
		f.syntaxFault(r, CodeNumberTooLarge, at, "the number "+quote(t.Value)+" is too large", "Numbers are whole and at most 9223372036854775807.", "")
	case errors.Is(err, duration.ErrPrecision):
		f.syntaxFault(r, CodeSyntax, at, quote(t.Value)+" is not a whole number of milliseconds", "In a file with units a tick is 1ms, and no time is shorter.", "round it to milliseconds")
	case duration.Respell(t.Value) != "":
		f.syntaxFaultWith(r, CodeSyntax, at, quote(t.Value)+" has an unknown unit", unitRule, replaceWith(duration.Respell(t.Value)))
	default:
		f.syntaxFault(r, CodeSyntax, at, quote(t.Value)+" is neither a number nor a name", "A name starts with a letter. A number is written 30 or 30_000, a duration 500ms, 1.5s, 1m30s or 2h.", "")
	}
	return false
}

// trimZeros removes the leading zeros of a literal. Its units stay as written, since a range counts in them.
func trimZeros(literal string) string {
	rest := strings.TrimLeft(literal, "0_")
	if rest == "" || !isDigit(rest[0]) {
		return "0" + rest
	}
	return rest
}
