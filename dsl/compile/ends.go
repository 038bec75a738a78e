package compile

import (
	"fmt"

	"dlock/dsl"
)

// checkEnds warns of acquires at a known tick whose retries, or whose place in the queue, end before that tick. The language allows it:
// such an acquire asks once. Where a tick differs from member to member or from cell to cell, it is meant.
func (b *Binder) checkEnds() {
	for i := range b.plan.checks {
		c := &b.plan.checks[i]
		until, word := dsl.Time{}, ""
		switch {
		case c.src.Retry != nil:
			until, word = c.src.Retry.Until, "retry"
		case c.src.Wait != nil:
			until, word = c.src.Wait.Until, "wait"
		}
		s := &b.prog.Steps[c.step]
		if !c.root || until.Expr == nil || until.Plus || s.RetryUntil >= s.At || b.bad[c.step] || b.sc.exprVaries(firstTick(c.src)) || b.sc.exprVaries(until.Expr) {
			continue
		}
		b.faults.warn(dsl.CodeNoEffect, until.Span, fmt.Sprintf("`%s` has no effect: it ends at %s, before the acquire at %s", word, b.time(s.RetryUntil), b.time(s.At)),
			"The client asks once.", fmt.Sprintf("write `until +%s` to count from the acquire, or a tick after %s", b.time(s.RetryUntil), b.time(s.At)))
	}
}
