package dsl

import "github.com/alecthomas/participle/v2/lexer"

// comparand is the number of a claim, with an optional inequality: 5, <= 30.
type comparand struct {
	Op   string
	Expr *expr
}

// Parse implements participle.Parseable.
func (n *comparand) Parse(lex *lexer.PeekingLexer) (err error) {
	if isInequality(lex.Peek().Value) {
		n.Op = lex.Next().Value
	}
	n.Expr, err = parseExpr(lex)
	return err
}

// name returns the word that n consists of, or "".
func (n *comparand) name() string {
	if n == nil || n.Op != "" {
		return ""
	}
	return n.Expr.name()
}

func isInequality(op string) bool { return op == "<" || op == "<=" || op == ">" || op == ">=" }
