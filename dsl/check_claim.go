package dsl

import (
	"cmp"
	"math/big"
	"slices"
	"strings"
)

// expectLine reads a claim.
func (c *checker) expectLine(l *expectLine) {
	e := &Expect{Span: c.f.rowSpan(c.row), Source: plainLine(c.row)}
	sc := c.top().scope
	switch cl := l.Claim; {
	case cl.Final != nil:
		e.Kind, e.Text = ClaimFinal, unquote(cl.Final.Text)
	case cl.At != nil:
		c.atClaim(e, cl.At)
	case cl.No != nil:
		e.Kind, e.Law, e.None = ClaimLaw, cl.No.Text, true
		c.law(cl.No)
	default:
		c.subject(e, cl.Subject)
	}
	c.claimOf(e, l)
	c.quantifier(e, l)
	if l.Iff != nil {
		e.Iff = c.condition(l.Iff.Cond)
		if c.top().kind != badFrame && (sc.block == nil || sc.block.Kind != SweepBlock) {
			none, hint := "a single run has no cells.", "move the line into a sweep, or leave `iff …` out"
			if sc.block != nil && sc.block.Kind == ExploreBlock {
				none, hint = "an explore block has members, which `always`, `sometimes` and `never` count.", "leave `iff …` out, or pick the members with `where`"
			}
			c.fault(CodeOutsideSweep, c.f.textSpan(l.Iff.Pos, "iff"), "`iff` stands in a sweep", "It says in which cells a claim holds; "+none, hint)
		}
	}
	sc.body.Expects = append(sc.body.Expects, e)
}

// quantifier reads always, never, sometimes and "in N", which count the members of an explore block.
func (c *checker) quantifier(e *Expect, l *expectLine) {
	switch {
	case l.Quant != nil:
		e.Quant = map[string]Quantifier{"always": Always, "never": NeverIn, "sometimes": Sometimes}[l.Quant.Text]
		c.explores(c.f.textSpan(l.Quant.Pos, l.Quant.Text), l.Quant.Text)
		if l.In != nil {
			c.fault(CodeOutsideExplore, c.f.textSpan(l.In.Pos, "in"), quote(l.Quant.Text)+" and `in` exclude each other", "Both say in how many members the claim holds.", "leave one of them out")
		}
	case l.In != nil:
		e.Quant, e.InOp = InCount, l.In.N.Op
		c.explores(c.f.textSpan(l.In.Pos, "in"), "in")
	}
	if l.In != nil {
		if e.Many = c.row.manyMembers(); e.Many == nil {
			e.In = c.number(l.In.N.Expr)
		}
	}
}

// maxMembersBits is how long a number of members may be.
const maxMembersBits = 256

// manyMembers gives the N of `expect … in N` where N is a literal that is no number of the language, but may be one of members: a
// family can have more of them than a schedule has ticks.
func (r *row) manyMembers() *big.Int {
	n := len(r.tokens)
	if n < 4 || r.tokens[0].Value != "expect" || r.tokens[n-1].Type != tokInt || len(r.tokens[n-1].Value) > maxMembersBits {
		return nil
	}
	if before := r.tokens[n-2].Value; before != "in" && (!isInequality(before) || r.tokens[n-3].Value != "in") {
		return nil
	}
	if _, small := parseDecimal(strings.ReplaceAll(r.tokens[n-1].Value, "_", "")); small {
		return nil
	}
	if many, ok := new(big.Int).SetString(strings.ReplaceAll(r.tokens[n-1].Value, "_", ""), 10); ok && many.BitLen() <= maxMembersBits {
		return many
	}
	return nil
}

func (c *checker) atClaim(e *Expect, cl *atClaim) {
	e.At = c.number(cl.T)
	if cl.Value != nil {
		e.Kind, e.Text = ClaimValue, unquote(cl.Value.Text)
		return
	}
	nobody := cl.Who.Text == "nobody"
	if !nobody {
		e.Client = cl.Who.Text
		c.claimed(cl.Who)
	}
	switch what := cl.What.Text; {
	case what == "holds":
		e.Kind = ClaimHolds
	case what == "believes":
		e.Kind = ClaimBelieves
	case nobody:
		c.fault(CodeUnknownClaim, c.f.wordSpan(cl.What), "`nobody` either holds or believes", "", "write `expect at T nobody holds`")
	default:
		e.Kind, e.Outcome = ClaimOutcome, what
		if !slices.Contains(OutcomeWords(), what) {
			words := append([]string{"holds", "believes"}, OutcomeWords()...)
			c.f.faultWith(CodeUnknownClaim, c.f.wordSpan(cl.What), quote(what)+" is neither an outcome nor `holds` or `believes`", "Outcomes are "+listedAnd(OutcomeWords())+".", didYouMean(what, words, ""))
		}
	}
}

// claimed notes a client that a claim names.
func (c *checker) claimed(w *word) {
	c.named = append(c.named, nameRef{name: w.Text, at: c.f.wordSpan(w)})
}

func (c *checker) law(w *word) {
	if !isLaw(w.Text) {
		name := cmp.Or(c.hanging(w.Pos.Offset), w.Text)
		if w.Text == "clean" {
			c.fault(CodeUnknownClaim, c.f.wordSpan(w), "`clean` is not a law", "It says that no law of safety is broken.", brokenHint)
			return
		}
		if isMeasure(w.Text) {
			c.fault(CodeUnknownClaim, c.f.wordSpan(w), quote(w.Text)+" is not a law", "It is a number.", "write `expect "+w.Text+" 0`")
			return
		}
		c.f.faultWith(CodeUnknownClaim, c.f.textSpan(w.Pos, name), quote(name)+" is not a law", "The laws are "+listedAnd(LawWords())+".", cmp.Or(suggestion{hint: brokenHabit()[strings.ToLower(name)]}, c.lawHint(w.Pos.Offset, name)))
	}
}

// lawHint says which law was probably meant by the word at an offset of the line. Two words may be one with a hyphen.
func (c *checker) lawHint(offset int, name string) suggestion {
	for i, t := range c.row.tokens[:len(c.row.tokens)-1] {
		if two := name + "-" + c.row.tokens[i+1].Value; t.Pos.Offset == offset && t.Value == name {
			if n := Nearest(two, LawWords()); n != "" || isLaw(two) {
				return suggestion{hint: "a law is one word: `" + cmp.Or(n, two) + "`"}
			}
		}
	}
	if habit := claimHabit()[strings.ToLower(name)]; habit != "" {
		return suggestion{hint: habit}
	}
	return didYouMean(name, LawWords(), "")
}

// hanging gives the word at an offset of the line with what hangs on it by hyphens: stale-wrte is three tokens.
func (c *checker) hanging(offset int) string {
	for i, t := range c.row.tokens {
		if t.Pos.Offset == offset && t.Type == tokIdent {
			return joinedWord(c.row.tokens[i:])
		}
	}
	return ""
}

func (c *checker) subject(e *Expect, s *subject) {
	name := s.Name.Text
	at := c.f.wordSpan(s.Name)
	switch {
	case s.Never != nil:
		e.Kind, e.Client, e.Outcome = ClaimNever, name, s.Never.Text
		c.claimed(s.Name)
		if !slices.Contains(OutcomeWords(), e.Outcome) {
			c.f.faultWith(CodeUnknownClaim, c.f.wordSpan(s.Never), quote(e.Outcome)+" is not an outcome", "Outcomes are "+listedAnd(OutcomeWords())+".", didYouMean(e.Outcome, OutcomeWords(), ""))
		}
	case s.Lost != "":
		c.everClaim(e, s.Name, s.Lost)
	case s.Blocked != nil:
		e.Kind, e.Client, e.Op, e.N = ClaimBlocked, name, s.Blocked.Op, c.number(s.Blocked.Expr)
		c.claimed(s.Name)
	case s.Token != nil:
		e.Kind, e.Client, e.Op, e.N = ClaimToken, name, s.Token.Op, c.number(s.Token.Expr)
		c.claimed(s.Name)
	case isMeasure(name) && name != "clean":
		e.Kind = map[string]ClaimKind{"grants": ClaimGrants, "writes": ClaimWrites, "effects": ClaimEffects, "wasted": ClaimWasted, "idle": ClaimIdle}[name]
		if s.N == nil {
			c.fault(CodeMissingPart, c.f.rowSpan(c.row), "a number is missing after "+quote(name), "", "write `expect "+name+" 2`")
			return
		}
		e.Op, e.N = s.N.Op, c.number(s.N.Expr)
	case name == "clean":
		e.Kind = ClaimClean
		if s.N != nil {
			c.fault(CodeUnknownClaim, c.exprSpan(s.N.Expr), "`clean` takes no number", "It says that no law of safety is broken.", "")
		}
	case isLaw(name):
		e.Kind, e.Law = ClaimLaw, name
		if s.N != nil {
			e.Op, e.N = s.N.Op, c.number(s.N.Expr)
		}
	case slices.Contains(OutcomeWords(), s.N.name()):
		c.everClaim(e, s.Name, s.N.name())
	default:
		c.unknownClaim(s, name, at)
	}
}

// everClaim reads an outcome claim without a tick.
func (c *checker) everClaim(e *Expect, who *word, outcome string) {
	e.Kind, e.Client, e.Outcome = ClaimEver, who.Text, outcome
	if who.Text == "nobody" {
		c.fault(CodeUnknownClaim, c.f.wordSpan(who), "an outcome is claimed of one client", "", "write `expect CLIENT never "+outcome+"` for each")
		return
	}
	c.claimed(who)
}

func (c *checker) unknownClaim(s *subject, name string, at Span) {
	said := s.N.name()
	if name == "nobody" || said == "holds" || said == "believes" {
		what := cmp.Or(said, "holds")
		c.fault(CodeUnknownClaim, at, "this claim needs a time", "Holders and beliefs change over time.", "write `expect at T "+name+" "+what+"`")
		return
	}
	words := append([]string{"final", "at", "no", "grants", "writes", "effects", "wasted", "idle", "clean"}, LawWords()...)
	full := cmp.Or(c.hanging(s.Name.Pos.Offset), name)
	if said != "" && c.clients[name] {
		c.f.faultWith(CodeUnknownClaim, c.exprSpan(s.N.Expr), quote(said)+" cannot be claimed of a client", "", didYouMean(said, append([]string{"never", "blocked", "token"}, OutcomeWords()...), "write an outcome, `never OUTCOME`, `blocked N` or `token N`"))
		return
	}
	hint := c.lawHint(s.Name.Pos.Offset, full)
	switch {
	case name == "not" && isLaw(said):
		hint = suggestion{hint: "write `expect no " + said + "`"}
	case name == "not" && brokenHabit()[said] != "":
		hint = suggestion{hint: brokenHabit()[said]}
	case hint.hint == brokenHint:
	case hint.hint == "" || Nearest(full, words) != "":
		hint = didYouMean(full, words, "claims start with final, at, no, a law, clean, grants, writes, effects, wasted, idle or a client")
	}
	c.f.faultWith(CodeUnknownClaim, c.f.textSpan(s.Name.Pos, full), quote(full)+" cannot be claimed", "", hint)
}
