package dsl

import (
	"slices"
	"strings"

	"github.com/alecthomas/participle/v2/lexer"

	"dlock/internal/source/thousands"
)

// groupedNumbers returns what looks like a number with thousands separators, outside texts and comments. Offsets are those of the file.
func (r *row) groupedNumbers() []thousands.Number {
	if !strings.Contains(r.text, ",") {
		return nil
	}
	var out []thousands.Number
	for _, n := range thousands.Find(r.text) {
		n.Offset += r.start.Offset
		if _, isToken := slices.BinarySearchFunc(r.tokens, n.Offset, func(t lexer.Token, offset int) int { return t.Pos.Offset - offset }); isToken {
			out = append(out, n)
		}
	}
	return out
}

// checkCommas reports thousands separators, which the grammar would silently read as a list. It returns false after an error.
func (f *file) checkCommas(r *row) bool {
	if f.written != nil {
		return true // checked before the expansion
	}
	numbers := r.groupedNumbers()
	if i := slices.IndexFunc(numbers, func(n thousands.Number) bool { return n.Verdict == thousands.Certain }); i >= 0 {
		f.commaInNumber(r, numbers[i])
		return false
	}
	if i := slices.IndexFunc(numbers, func(n thousands.Number) bool { return n.Verdict == thousands.Doubtful }); i >= 0 {
		n := numbers[i]
		f.fault(codeDoubtfulComma, f.numberSpan(r, n), "the comma makes "+quote(n.Text)+" a list, not one number", commaRule,
			"write "+quote(n.Plain())+" for one number, or "+quote(n.Spaced())+" for a list")
	}
	return true
}

const commaRule = "A comma separates values; digits are grouped with `_`, as in 30_000."

func (f *file) commaInNumber(r *row, n thousands.Number) {
	hint := replaceWith(n.Plain())
	if strings.Count(n.Text, ",") > 1 { // 100,000,200,000 may be two numbers, so --fix must not decide
		hint = suggestion{hint: "write " + quote(n.Plain()) + " if it is one number"}
	}
	f.syntaxFaultWith(r, codeCommaInNumber, f.numberSpan(r, n), "the number "+quote(n.Text)+" has a comma", commaRule, hint)
}

func (f *file) numberSpan(r *row, n thousands.Number) Span {
	return f.textSpan(r.tokens[r.index(lexer.Position{Offset: n.Offset})].Pos, n.Text)
}

// numberAround returns the number that has an offset inside it, after its first digit.
func numberAround(numbers []thousands.Number, offset int) (thousands.Number, bool) {
	for _, n := range numbers {
		if n.Offset < offset && offset < n.Offset+len(n.Text) {
			return n, true
		}
	}
	return thousands.Number{}, false
}
