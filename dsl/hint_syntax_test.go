package dsl

import (
	"errors"
	"testing"

	"github.com/alecthomas/participle/v2"
)

// participle keeps the expected production in an unexported field, so an upgrade that rewords its message has to fail here.
func TestExpectedProduction(t *testing.T) {
	type pair struct {
		Name string `parser:"@Ident '='"`
	}
	for _, text := range []string{`x y`, `x "(expected Expr)"`} {
		_, err := participle.MustBuild[pair]().ParseString("", text)
		if e, ok := errors.AsType[participle.Error](err); !ok || wanted(expectedProduction(e), "x") != wantToken("=") {
			t.Errorf("%s: no `=` expected in %v", text, err)
		}
	}
	if got := expectedProduction(&participle.UnexpectedTokenError{Expect: "Expr"}); got != "Expr" {
		t.Errorf("got %q, want Expr", got)
	}
}
