package edit

import (
	"dlock/dsl"
	"dlock/internal/source/duration"
)

// Value returns the value of a literal. It reports false for a token that is no number.
func Value(t dsl.Token) (int64, bool) {
	v, _, err := duration.Parse(t.Text)
	return v, err == nil
}

// HasUnit reports whether a token is a duration.
func HasUnit(t dsl.Token) bool {
	_, unit, _ := duration.Parse(t.Text)
	return unit > 0
}

// SetTime replaces an expression or a hole by a value. It removes parentheses that are no longer needed, and gives a clock jump
// its sign. The value is written as a duration if millis is set.
func (d *Doc) SetTime(at dsl.Span, v int64, millis bool) Edit {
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
	e := Tokens(t[first:last+1], duration.Format(v, millis))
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
