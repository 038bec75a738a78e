package dsl

import "slices"

// uselessAfresh suspects acquires that forget what no client looks at, since `judge observed` holds nowhere where they run.
func (c *checker) uselessAfresh() {
	watched := func(sc *scope) bool {
		judge, swept := c.word(sc, "judge")
		return swept || judge == "observed"
	}
	if slices.ContainsFunc(c.script.Locks, func(l *Lock) bool {
		return slices.ContainsFunc(l.Settings, func(s *Setting) bool { return s.Name == "judge" && s.Value.Word == "observed" })
	}) {
		return
	}
	for i, sc := range c.scopes {
		if watched(sc) || i == 0 && slices.ContainsFunc(c.scopes, watched) {
			continue
		}
		for s := range WalkSteps(sc.body.Steps...) {
			if s.Afresh {
				c.fault(CodeNoEffect, s.Span, "`afresh` has no effect without `judge observed`", "Only then does a client remember what it saw of others' leases.", "write `judge observed`, or leave `afresh` out")
			}
		}
	}
}
