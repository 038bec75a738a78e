package study

import (
	"slices"

	"dlock/dsl"
	"dlock/engine"
)

// compares applies the operator of a claim; "" is equality.
func compares(got int64, op string, want int64) bool {
	switch op {
	case "<":
		return got < want
	case "<=":
		return got <= want
	case ">":
		return got > want
	case ">=":
		return got >= want
	}
	return got == want
}

func isUpperBound(op string) bool { return op == "<" || op == "<=" }
func isLowerBound(op string) bool { return op == ">" || op == ">=" }

// decidingCount returns the count at which a claim about a growing number gets its final truth value.
func decidingCount(op string, n int64) int64 {
	if op == "<" || op == ">=" {
		return max(n, 1)
	}
	return n + 1
}

// negate turns a claim into its opposite, as far as vacuity depends on it.
func negate(e *dsl.Expect) {
	switch {
	case e.Op != "":
		e.Op = map[string]string{"<": ">=", "<=": ">", ">": "<=", ">=": "<"}[e.Op]
	case e.Kind == dsl.ClaimLaw:
		e.None = !e.None
	case e.Kind == dsl.ClaimEver:
		e.Kind = dsl.ClaimNever
	}
}

// vacuousBound says why a true inequality could not have failed.
func (j *judge) vacuousBound(c *statement, n int64) vacuity {
	e := c.expect
	if isLowerBound(e.Op) {
		return reason(e.Op == ">=" && n == 0 && e.Kind != dsl.ClaimBlocked, neverNegative) // blocked also claims a grant
	}
	// The schedule counts here, not the record: that the lock kept a step from running is what a bound is meant to show.
	lacks := func(verbs ...engine.Verb) vacuity {
		return reason(!slices.ContainsFunc(j.rec.Program.Steps, func(s engine.Step) bool { return slices.Contains(verbs, s.Verb) }), nothingCounted)
	}
	switch e.Kind {
	case dsl.ClaimLaw:
		return j.unbreakable(c.law)
	case dsl.ClaimWasted:
		return reason(!j.wroteGranted(), noWorkGranted)
	case dsl.ClaimWrites:
		return lacks(engine.Append, engine.Write)
	case dsl.ClaimEffects:
		return lacks(engine.Do)
	case dsl.ClaimToken, dsl.ClaimBlocked:
		return reason(!j.asked(c.client) && j.rec.Tokens[c.client] == 0, noSuchStep)
	}
	return reason(len(j.rec.Attempts) == 0, noAsker)
}
