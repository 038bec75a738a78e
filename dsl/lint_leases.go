package dsl

import (
	"fmt"
	"slices"
)

// lateLines suspects writes in the block of an acquire that come after its lease must have ended: an offset counts from the
// tick at which the grant is heard, and the lease begins no later. It keeps silent where something may move or keep the
// lease, and where the schedule shows that it means the delay: by a pause, a condition, a guard, a block for the refusal
// or a claim about the harm. A line is suspected only if it is so in every scope that runs it.
func (c *checker) lateLines() {
	known := map[*Step]bool{}
	var found []*lateLine
	for _, sc := range c.lintedScopes() {
		w := &lateWalk{guess: guess{c: c, scope: sc, lets: map[string]int64{}}}
		roots := c.roots(sc)
		w.means = c.meansLate(sc, roots)
		moves := map[string]int{} // by client: what may move a lease of it
		ownerCheck, _ := c.word(sc, "owner-check")
		for s := range WalkSteps(roots...) {
			if s.Verb == Acquire || s.Verb == Renew {
				moves[s.Actor.Client]++
			}
			// Another client may extend the lease, and so does a server whose clock stands.
			w.means = w.means || s.As != "" || s.Frozen || ownerCheck != "on" && (s.Verb == Renew || s.Watchdog != nil)
		}
		for _, s := range roots {
			w.acquire(s, moves[s.Actor.Client] > 1 || s.When.Kind == Every)
		}
		for _, s := range w.fine {
			known[s] = true
		}
		found = append(found, w.out...)
	}
	for _, x := range found {
		if known[x.step] {
			continue
		}
		known[x.step] = true
		c.fault(CodeLateLine, x.step.Span, quote(x.step.Actor.Client)+" "+writes(x.step)+" after its lease has ended",
			fmt.Sprintf("The acquire on line %d asks for %s, and this line comes %s after the grant.", x.acquire.Span.Start.Line, c.length(x.ttl), c.length(x.after)),
			"write earlier, or ask for a longer ttl or a `watchdog`; or claim `expect unlocked-write 1` if the delay is the point")
	}
}

// meansLate tells whether a scope's leases may not end by themselves, or its claims are about what late writes do.
func (c *checker) meansLate(sc *scope, roots []*Step) bool {
	leases, swept := c.word(sc, "leases")
	judge, judged := c.word(sc, "judge")
	if leases == "off" || swept || judge != "server" || judged || c.changes(sc, "ttl-factor", "restart-leases") {
		return true
	}
	if slices.ContainsFunc(roots, func(s *Step) bool { return len(s.Actor.Servers) > 0 && s.Verb == Clock }) {
		return true
	}
	return c.claims(sc, func(e *Expect) bool {
		switch e.Kind {
		case ClaimLaw:
			return !e.None && e.Quant != NeverIn
		case ClaimOutcome, ClaimEver:
			return e.Outcome == "rejected" || e.Outcome == "skipped" || e.Outcome == "expired" || e.Outcome == "taken" || e.Outcome == "lost"
		}
		return false
	})
}

// lateLine is a write that comes so many ticks after the grant of an acquire with so short a ttl.
type lateLine struct {
	step, acquire *Step
	ttl, after    int64
}

// lateWalk goes through the steps of one scope.
type lateWalk struct {
	guess
	means bool
	out   []*lateLine
	fine  []*Step // writes in blocks that are not late here
}

// acquire looks at the blocks of a step, and for a grant at the time of their lines too, unless its lease may be moved.
func (w *lateWalk) acquire(s *Step, moved bool) {
	ttl := int64(unknown)
	// A server that gets the request after the grant begins its lease later.
	staggered := slices.ContainsFunc(s.Messages, func(m Message) bool { return !m.Reply && !m.Lost && len(m.Servers) > 0 })
	if s.Verb == Acquire && s.TTL != nil && s.TTL.N != nil && s.Watchdog == nil && !staggered && !moved && !w.means {
		ttl = w.value(s.TTL.N)
	}
	for _, o := range s.Outcomes {
		if s.Verb == Acquire && slices.Contains(o.Words, "granted") && ttl != unknown && !anyStep(o.Steps, keepsLease) {
			w.lines(o.Steps, s, ttl, 0)
			continue
		}
		w.accept(o.Steps...)
	}
}

// accept notes that the writes of some lines and their blocks are not late.
func (w *lateWalk) accept(steps ...*Step) {
	for s := range WalkSteps(steps...) {
		if s.Verb.Writes() {
			w.fine = append(w.fine, s)
		}
	}
}

// keepsLease reports whether a step moves the lease or pauses the client.
func keepsLease(s *Step) bool { return s.Verb == Acquire || s.Verb == Renew || s.Verb == Pause }

// lines looks at the lines of a block; since is the least number of ticks between the grant and the block.
func (w *lateWalk) lines(list []*Step, acquire *Step, ttl, since int64) {
	for _, s := range list {
		after := w.value(s.When.At)
		if after == unknown {
			w.accept(s)
			continue
		}
		after += since
		if s.Verb.Writes() {
			careful := s.IfCheck || s.IfValid || len(s.Guards) > 0 || s.Before.Expr != nil || slices.ContainsFunc(s.Outcomes, func(o *Outcome) bool {
				return slices.ContainsFunc(o.Words, func(word string) bool { return word != "accepted" && word != "done" })
			})
			if after >= ttl && !careful {
				w.out = append(w.out, &lateLine{s, acquire, ttl, after})
				return // once for each block
			}
			w.fine = append(w.fine, s)
		}
		for _, o := range s.Outcomes {
			w.lines(o.Steps, acquire, ttl, after)
		}
	}
}
