package edit

import (
	"strconv"

	"dlock/dsl"
)

// Number returns the literal for a value. Every number that a tool writes into a script goes through it.
func Number(v int64) string { return strconv.FormatInt(v, 10) }

// Value is the inverse of Number. It reports false for a token that is no number.
func Value(t dsl.Token) (int64, bool) {
	v, err := strconv.ParseInt(t.Text, 10, 64)
	return v, err == nil
}

// SetNumber replaces an expression or a hole by a value. It removes parentheses that are no longer needed, and gives a clock jump
// its sign.
func (d *Doc) SetNumber(at dsl.Span, v int64) Edit {
	s, first := d.Find(at.Start.Offset)
	_, last := d.Find(at.End.Offset - 1)
	t := d.All[s].Tokens
	is := func(i int, text string) bool { return i >= 0 && i < len(t) && t[i].Text == text }
	for v >= 0 && is(first-1, "(") && is(last+1, ")") && !is(first-2, "min") && !is(first-2, "max") {
		first, last = first-1, last+1
	}
	if is(first-1, "+") && is(first-2, "clock") {
		first--
	}
	e := Tokens(t[first:last+1], Number(v))
	if v >= 0 && is(first-1, "clock") {
		e.Text = "+" + e.Text
	}
	// A parenthesis may have been all that separated two tokens.
	if first > 0 && t[first-1].Word && end(t[first-1]) == e.Lo {
		e.Text = " " + e.Text
	}
	if last+1 < len(t) && t[last+1].Word && t[last+1].At.Offset == e.Hi {
		e.Text += " "
	}
	return e
}
