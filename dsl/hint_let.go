package dsl

import (
	"slices"
	"strings"

	"github.com/alecthomas/participle/v2/lexer"
)

// repairedLet returns a hint with a valid line in place of a malformed `let`, keeping as much of its name and value as it can.
func (r *row) repairedLet() string {
	assigns := func(t lexer.Token) bool {
		return slices.Contains([]string{"==", "=", ":", "+", "*", "/", "<", "is", "be", "to", "as", "equals"}, t.Value)
	}
	rest := r.tokens[1:]
	if len(rest) > 2 && rest[1].Type == tokIdent && rest[2].Value == "=" { // let int x = 1
		rest = rest[1:]
	}
	parts := []string{rest[0].Value}
	for len(rest) > 2 && (rest[1].Value == "-" || rest[1].Value == ".") && adjacent(rest[0], rest[1]) && nameByte(rest[2].Value[0]) {
		parts, rest = append(parts, rest[2].Value), rest[2:]
	}
	rest = rest[1:]
	for len(rest) > 0 && assigns(rest[0]) {
		rest = rest[1:]
	}
	hint := "write `let " + usableLetName(strings.Join(parts, "_")) + " = " + r.formulaIn(rest) + "`"
	if len(parts) > 1 {
		hint = "a name is made of a-z, A-Z, 0-9 and _: " + hint
	}
	return hint
}

// usableLetName returns name, or a similar name if no let may have it.
func usableLetName(name string) string {
	name = strings.ReplaceAll(name, "-", "_")
	if isKeyword(name) || reservedSetting(name) || isServerName(name) {
		return "my_" + name
	}
	return name
}

// formulaIn returns the text of some tokens if they are a short formula, or else their first number, or else an example.
func (r *row) formulaIn(tokens []lexer.Token) string {
	const most = 20 // tokens: a hint is a line or two
	lex, err := lexer.Upgrade(&tokenList{tokens: append(slices.Clone(tokens), lexer.EOFToken(lexer.Position{}))})
	if err == nil && len(tokens) <= most && new(expr).Parse(lex) == nil && lex.Peek().EOF() {
		last := tokens[len(tokens)-1]
		return r.text[tokens[0].Pos.Offset-r.start.Offset : last.Pos.Offset+len(last.Value)-r.start.Offset]
	}
	if i := slices.IndexFunc(tokens, func(t lexer.Token) bool { return t.Type == tokInt }); i >= 0 {
		return tokens[i].Value
	}
	return "10"
}
