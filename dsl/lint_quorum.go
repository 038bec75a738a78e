package dsl

import (
	"cmp"
	"fmt"
	"math"
	"slices"
)

// outvoted suspects acquires that ask fewer servers than they need votes in every scope that runs them: they are denied
// at once, whatever happens. A file that says so itself, by a claim or by a block for the denial, means it.
func (c *checker) outvoted() {
	votes := make([]ballot, len(c.scopes))
	for i, sc := range c.scopes {
		votes[i] = ballot{quorum: c.quorum(sc), servers: c.most(sc), guess: &guess{c: c, scope: sc, lets: map[string]int64{}}}
	}
	if len(c.scopes) > 1 { // the blocks run the top level
		top := &votes[0]
		top.quorum, top.servers = votes[1].quorum, votes[1].servers
		for i, sc := range c.scopes[1:] {
			top.quorum, top.servers = min(top.quorum, votes[i+1].quorum), max(top.servers, votes[i+1].servers)
			for name := range sc.lets {
				top.guess.lets[name] = unknown
			}
			for _, a := range sc.block.Axes {
				top.guess.lets[a.Name] = unknown
			}
		}
	}
	for i, sc := range c.scopes {
		for s := range WalkSteps(sc.body.Steps...) {
			if s.Verb == Acquire && !s.Answered {
				c.askedTooFew(s, votes[i])
			}
		}
	}
}

// ballot is what the votes of a scope are counted by.
type ballot struct {
	quorum  int64 // 0: not known
	servers int64 // the largest number there is if it is not known
	guess   *guess
}

func (c *checker) askedTooFew(s *Step, b ballot) {
	asked := b.servers
	if len(s.On) > 0 {
		asked = int64(serversIn(s.On))
	}
	switch {
	case s.Quorum != nil:
		if needed := b.guess.value(s.Quorum); asked < needed && !c.expectsDenial(s) {
			c.fault(CodeFewerThanQuorum, s.Span, fmt.Sprintf("this acquire can never be granted: it asks %s, and its quorum is %d", serverCount(asked), needed),
				"Each server has one vote.", fmt.Sprintf("write `quorum %d` or less", asked))
		}
	case len(s.On) > 0 && asked < b.quorum && !c.expectsDenial(s):
		c.fault(CodeFewerThanQuorum, s.Span, fmt.Sprintf("this acquire can never be granted: it asks %s, and a quorum is %d", serverCount(asked), b.quorum),
			"The quorum is counted over all servers, not over those that are asked.", fmt.Sprintf("name %d servers after `on`, or leave `on` out", b.quorum))
	}
}

func serverCount(n int64) string {
	if n == 1 {
		return "1 server"
	}
	return fmt.Sprintf("%d servers", n)
}

// quorum is that of a scope, as far as its own numbers say it; 0 if they do not.
func (c *checker) quorum(sc *scope) int64 {
	if q, set := c.numberSet(sc, "quorum"); set {
		return max(q, 0)
	}
	if n := c.most(sc); n != math.MaxInt64 {
		return n/2 + 1
	}
	return 0
}

// most is the number of servers of a scope, as far as its own numbers say it; the largest number if they do not.
func (c *checker) most(sc *scope) int64 {
	n, set := c.numberSet(sc, "servers")
	if !set {
		n = defaultServers
	}
	if c.lostServers || n < 1 {
		return math.MaxInt64
	}
	return n
}

// numberSet is the number that a setting has in a scope, unknown if it is not plain, and whether it is set at all.
func (c *checker) numberSet(sc *scope, name string) (n int64, set bool) {
	if _, swept := c.word(sc, name); swept {
		return unknown, true
	}
	if s := cmp.Or(sc.settings[name], c.scopes[0].settings[name]); s != nil && s.Value.Word == "" {
		return (&guess{c: c, scope: sc, lets: map[string]int64{}}).value(s.Value.Expr), true
	}
	return 0, false
}

// serversIn counts the servers of a list; one that is left open is one.
func serversIn(list []ServerRange) int {
	if len(list) == 1 && list[0].Hole == nil {
		return list[0].Hi - list[0].Lo + 1
	}
	seen, open := map[int]bool{}, 0
	for _, r := range list {
		if r.Hole != nil {
			open++
			continue
		}
		for i := r.Lo; i <= r.Hi; i++ {
			seen[i] = true
		}
	}
	return len(seen) + open
}

// expectsDenial tells whether the file says that an acquire is denied.
func (c *checker) expectsDenial(s *Step) bool {
	for _, o := range s.Outcomes {
		if slices.Contains(o.Words, "denied") {
			return true
		}
	}
	for _, sc := range c.scopes {
		for _, e := range sc.body.Expects {
			switch {
			case e.Client == s.Actor.Client && e.deniesGrant():
				return true
			case e.Kind == ClaimLaw && !e.None && e.Quant != NeverIn && (e.Law == "starvation" || e.Law == "deadlock"):
				return true
			}
		}
	}
	return false
}

// deniesGrant tells whether a claim says that its client is denied, or never granted the lock.
func (e *Expect) deniesGrant() bool {
	return (e.Kind == ClaimOutcome || e.Kind == ClaimEver) && e.Outcome == "denied" || e.Kind == ClaimNever && e.Outcome == "granted"
}
