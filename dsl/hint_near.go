package dsl

import "slices"

// nearMissHint covers other spellings of inequalities, outcome claims, value conditions and `every` in a block.
func (p *place) nearMissHint() string {
	claim, pair := p.first() == "expect", p.t.Value+" "+p.token(1).Value
	switch {
	case claim && (pair == "at most" || pair == "= <"):
		return "write `<=`"
	case claim && (pair == "at least" || pair == "= >"):
		return "write `>=`"
	case claim && p.t.Value == "at" && p.i == 3 && slices.Contains(OutcomeWords(), p.before.Value):
		return "write `expect at T " + p.token(-2).Value + " " + p.before.Value + "`"
	case p.t.Value == "value" && p.before.Value == "not" && p.has("if"):
		return "write `unless value` in place of `if not value`"
	case p.first() == "every" && p.want == wantToken("from") && isVerb(p.t.Value):
		return "in a block, " + blockEveryHint + "; elsewhere, `every K from T to T CLIENT VERB …`"
	}
	return ""
}
