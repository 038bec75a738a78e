package dsl

import "strings"

// Ask is a question that a page in predict mode puts about what a client hears at a tick. The run has the answer.
type Ask struct {
	Span   Span
	At     Expr
	Client string
	Text   string
}

const askHint = "write `ask at 16 A \"Is the write accepted?\"`"

// askLine reads a question.
func (c *checker) askLine(l *askLine) {
	a := &Ask{Span: c.f.rowSpan(c.row), At: c.number(l.T), Client: l.Who.Text, Text: unquote(l.Text.Text)}
	c.claimed(l.Who)
	sc := c.top().scope
	switch {
	case sc.block != nil && sc.block.Kind != RunBlock:
		c.fault(CodeMisplaced, a.Span, "`ask` stands at the top level or in a run", "A page asks about one run at a time.", "move it out of the block")
	case strings.TrimSpace(a.Text) == "":
		c.fault(CodeMissingPart, a.Span, "the question is empty", "", askHint)
	}
	sc.body.Asks = append(sc.body.Asks, a)
}
