package dsl

import (
	"slices"
	"strconv"

	"github.com/alecthomas/participle/v2"
	"github.com/alecthomas/participle/v2/lexer"
)

// Formulas and words stand in nearly every part of a line, so they parse themselves. By the tags of the other trees a large file would
// take half as long again.

type (
	// expr is a flat list of operands and operators; the checker gives it its precedence, which keeps the parse shallow.
	expr struct {
		First *term // TERM [OPERATOR TERM]…
		Rest  []*opTerm
	}
	opTerm struct {
		Pos  lexer.Position
		Op   string
		Term *term
	}
	term struct {
		Pos    lexer.Position
		EndPos lexer.Position
		Prefix []*sign // - or not
		Int    *decimal
		Name   string
		Paren  *expr // (EXPR)
		Call   *call
		Any    *hole
	}
	call struct {
		Fn   string // min(EXPR, …), max(EXPR, …)
		Args []*expr
	}
	hole struct {
		Pos   lexer.Position
		Items []*holeItem // any BOUND[..BOUND], … [step BOUND]
		Step  *bound
	}
	holeItem struct{ Lo, Hi *bound }
	bound    struct { // [-]N or a name
		Pos    lexer.Position
		EndPos lexer.Position
		Minus  *sign
		Int    *decimal
		Name   string
	}

	moment struct { // T or +N
		Pos    lexer.Position
		EndPos lexer.Position
		Plus   *sign
		Expr   *expr
	}

	// sign is a sign that belongs to what follows it: the minus of -1, the plus of +1, not.
	sign struct {
		Pos lexer.Position
		Op  string
	}
	word struct {
		Pos  lexer.Position
		Text string
	}
	quoted struct {
		Pos  lexer.Position
		Text string // with its quotes
	}
)

// Parse implements participle.Parseable.
func (e *expr) Parse(lex *lexer.PeekingLexer) error {
	var err error
	if e.First, err = parseTerm(lex); err != nil {
		return err
	}
	for t := lex.Peek(); t.Type == tokOp || t.Type == tokLogic; t = lex.Peek() {
		lex.Next()
		next, err := parseTerm(lex)
		if err != nil {
			return err
		}
		e.Rest = append(e.Rest, &opTerm{Pos: t.Pos, Op: t.Value, Term: next})
	}
	return nil
}

func parseExpr(lex *lexer.PeekingLexer) (*expr, error) {
	e := new(expr)
	return e, e.Parse(lex)
}

func parseTerm(lex *lexer.PeekingLexer) (*term, error) {
	t := &term{Pos: lex.Peek().Pos}
	for s := parseSign(lex, "-", "+", "not"); s != nil; s = parseSign(lex, "-", "+", "not") {
		t.Prefix = append(t.Prefix, s)
	}
	var err error
	switch next := lex.Peek(); {
	case next.Type == tokInt:
		t.Int = parseInt(lex)
	case next.Type == tokIdent || next.Type == tokHyphen:
		t.Name = lex.Next().Value
	case skip(lex, "("):
		if t.Paren, err = parseExpr(lex); err == nil {
			err = expect(lex, ")")
		}
	case next.Value == "min" || next.Value == "max":
		t.Call, err = parseCall(lex)
	case next.Value == "any":
		t.Any, err = parseHole(lex)
	default:
		err = unexpected(lex, "Term")
	}
	t.EndPos = lex.RawPeek().Pos
	return t, err
}

func parseCall(lex *lexer.PeekingLexer) (*call, error) {
	c := &call{Fn: lex.Next().Value}
	if err := expect(lex, "("); err != nil {
		return nil, err
	}
	for {
		arg, err := parseExpr(lex)
		if err != nil {
			return nil, err
		}
		if c.Args = append(c.Args, arg); !skip(lex, ",") {
			return c, expect(lex, ")")
		}
	}
}

func parseHole(lex *lexer.PeekingLexer) (*hole, error) {
	h := &hole{Pos: lex.Next().Pos}
	var err error
	for more := true; more; more = skip(lex, ",") {
		it := new(holeItem)
		if it.Lo, err = parseBound(lex); err != nil {
			return nil, err
		}
		if skip(lex, "..") {
			if it.Hi, err = parseBound(lex); err != nil {
				return nil, err
			}
		}
		h.Items = append(h.Items, it)
	}
	if skip(lex, "step") {
		h.Step, err = parseBound(lex)
	}
	return h, err
}

func parseBound(lex *lexer.PeekingLexer) (*bound, error) {
	b := &bound{Pos: lex.Peek().Pos, Minus: parseSign(lex, "-")}
	switch lex.Peek().Type {
	case tokInt:
		b.Int = parseInt(lex)
	case tokIdent:
		b.Name = lex.Next().Value
	default:
		return nil, unexpected(lex, "Term")
	}
	b.EndPos = lex.RawPeek().Pos
	return b, nil
}

// Parse implements participle.Parseable.
func (m *moment) Parse(lex *lexer.PeekingLexer) error {
	m.Pos, m.Plus = lex.Peek().Pos, parseSign(lex, "+")
	var err error
	m.Expr, err = parseExpr(lex)
	m.EndPos = lex.RawPeek().Pos
	return err
}

// Parse implements participle.Parseable.
func (w *word) Parse(lex *lexer.PeekingLexer) error {
	switch t := lex.Peek(); t.Type {
	case tokIdent, tokKeyword, tokLogic, tokHyphen, tokServer:
		w.Pos, w.Text = t.Pos, lex.Next().Value
		return nil
	}
	return participle.NextMatch
}

// Parse implements participle.Parseable.
func (q *quoted) Parse(lex *lexer.PeekingLexer) error {
	t := lex.Peek()
	if t.Type != tokString {
		return participle.NextMatch
	}
	q.Pos, q.Text = t.Pos, lex.Next().Value
	return nil
}

// Parse implements participle.Parseable.
func (s *sign) Parse(lex *lexer.PeekingLexer) error {
	found := parseSign(lex, "-", "+", "not")
	if found == nil {
		return participle.NextMatch
	}
	*s = *found
	return nil
}

// parseSign takes the next token if it is one of some signs, else it gives nil.
func parseSign(lex *lexer.PeekingLexer, signs ...string) *sign {
	t := lex.Peek()
	if !slices.Contains(signs, t.Value) {
		return nil
	}
	return &sign{Pos: t.Pos, Op: lex.Next().Value}
}

// skip takes the next token if it is the given one.
func skip(lex *lexer.PeekingLexer, value string) bool {
	found := lex.Peek().Value == value
	if found {
		lex.Next()
	}
	return found
}

// expect takes a sign that has to come next.
func expect(lex *lexer.PeekingLexer, sign string) error {
	if !skip(lex, sign) {
		return unexpected(lex, strconv.Quote(sign))
	}
	return nil
}

func unexpected(lex *lexer.PeekingLexer, expected string) error {
	return &participle.UnexpectedTokenError{Unexpected: *lex.Peek(), Expect: expected}
}
