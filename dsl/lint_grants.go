package dsl

import (
	"cmp"
	"fmt"
	"math"
	"slices"
)

// assumedGrants warns about steps at absolute times that follow an acquire made while another client certainly holds the lock.
// It follows plain acquires and releases in order of time, and stops at the first step whose effect only the engine knows.
// It is silent where the file itself claims the denial.
func (c *checker) assumedGrants(sc *scope) {
	if !c.plainMutex(sc) || c.claims(sc, func(e *Expect) bool { return e.Kind == ClaimLaw && e.Law == "unlocked-write" && !e.None }) {
		return
	}
	leases, _ := c.word(sc, "leases")
	w := &holderWalk{guess: guess{c: c, scope: sc, lets: map[string]int64{}}, leases: leases != "off",
		denied: map[string]denial{}, claimed: map[string]bool{}, owners: map[string]string{}, stalled: map[string]bool{}}
	var steps []timed
	for _, s := range c.roots(sc) {
		t := w.earliest(s)
		if t == unknown {
			return
		}
		steps = append(steps, timed{t, s})
	}
	for _, e := range slices.Concat(c.script.Expects, sc.body.Expects) {
		w.claimed[e.Client] = w.claimed[e.Client] || e.deniesGrant()
	}
	slices.SortFunc(steps, func(a, b timed) int { return cmp.Or(cmp.Compare(a.t, b.t), cmp.Compare(a.step.Row, b.step.Row)) })
	for _, x := range steps {
		if !w.follow(x.step, x.t) {
			return
		}
	}
}

// plainMutex reports whether, by the settings of a scope, an acquire is granted exactly if nobody holds the lock.
func (c *checker) plainMutex(sc *scope) bool {
	judge, _ := c.word(sc, "judge")
	validity, _ := c.word(sc, "validity")
	permits, limited := c.numberSet(sc, "permits")
	delay, _ := c.numberSet(sc, "lock-delay")
	leases, _ := c.word(sc, "leases")
	if c.changes(sc, "ttl-factor", "crash-closes", "renew-deadline", "deadlock-check") {
		return false
	}
	return judge == "server" && validity != "" && (!limited || permits == 1) && (delay == 0 || leases == "off")
}

// changes reports whether a scope moves any of the settings from its default word.
func (c *checker) changes(sc *scope, settings ...string) bool {
	return slices.ContainsFunc(settings, func(name string) bool {
		word, _ := c.word(sc, name)
		return word != SettingWords(name)[0]
	})
}

// denial is an acquire that found the lock held.
type denial struct {
	step   *Step
	holder string
}

// holderWalk tracks who holds the lock.
type holderWalk struct {
	guess
	leases  bool
	held    *Step // the acquire of the last holder
	until   int64 // it holds the lock before this tick
	waiters bool  // somebody retries or queues, so the next holder is unknown
	denied  map[string]denial
	claimed map[string]bool   // clients whose denial the file claims
	owners  map[string]string // the owner id of each client's last acquire
	stalled map[string]bool   // clients that have paused or crashed
}

// follow takes one step, and reports whether the holder is still known afterwards.
func (w *holderWalk) follow(s *Step, t int64) bool {
	who := s.Actor.Client
	if t >= w.until && w.waiters || who == "" {
		return false
	}
	if !anyStep([]*Step{s}, movesLock) {
		if s.Verb.Writes() && !s.conditional() {
			w.warn(s)
		}
		return true
	}
	if s.When.Kind != At || s.Maybe != nil || len(s.Messages) > 0 || w.stalled[who] {
		return false
	}
	holds := w.held != nil && t <= w.until && w.held.Actor.Client == who
	switch s.Verb {
	case Acquire:
		return w.acquire(s, t)
	case Release:
		w.warn(s)
		if holds && anyNested(w.held, movesLock) {
			return false // the release in its block is still to come
		}
		if holds {
			w.until = t
		}
		ownerCheck, _ := w.c.word(w.scope, "owner-check")
		foreign := ownerCheck == "on" && (w.held == nil || cmp.Or(w.owners[who], who) != w.heldAs())
		return (holds || foreign) && s.As == "" && !anyNested(s, movesLock)
	case Pause, Crash:
		w.stalled[who] = true
		delete(w.denied, who)
		return !holds || w.held.Watchdog == nil && !anyNested(w.held, movesLock)
	}
	return false
}

func (w *holderWalk) acquire(s *Step, t int64) bool {
	who := s.Actor.Client
	if s.TTL == nil || s.Shared || s.Steal || len(s.On) > 0 || s.Quorum != nil || s.GiveUp != nil {
		return false
	}
	delete(w.denied, who)
	w.owners[who] = cmp.Or(s.As, who)
	if w.held != nil && t < w.until {
		if reentrant, _ := w.c.word(w.scope, "reentrant"); reentrant != "off" && w.owners[who] == w.heldAs() {
			return false
		}
		if len(s.Outcomes) == 0 && !w.claimed[who] {
			w.denied[who] = denial{s, w.held.Actor.Client}
		}
		w.waiters = w.waiters || s.Persists()
		return w.held.Actor.Client != who && !slices.ContainsFunc(s.Outcomes, func(o *Outcome) bool {
			return !slices.Contains(o.Words, "granted") && anyStep(o.Steps, movesLock)
		})
	}
	if w.held != nil && t == w.until && anyNested(w.held, movesLock) && s.Row < w.held.Row {
		return false // it may come before the release of the same tick
	}
	w.held, w.until = s, w.end(s, t)
	return w.until != unknown
}

func (w *holderWalk) heldAs() string { return cmp.Or(w.held.As, w.held.Actor.Client) }

// end returns the tick at which a lock granted at start is free again, or unknown.
func (w *holderWalk) end(s *Step, start int64) int64 {
	until := int64(math.MaxInt64)
	if s.TTL.N != nil && w.leases {
		ttl, period := w.value(s.TTL.N), w.value(s.Watchdog)
		_, horizon := w.c.numberSet(w.scope, "horizon") // it stops watchdogs
		switch {
		case ttl < 1, s.Watchdog != nil && (period < 1 || period >= ttl || horizon):
			return unknown
		case s.Watchdog == nil:
			until = start + ttl
		}
	}
	released := false
	for _, o := range s.Outcomes {
		for _, b := range o.Steps {
			if !anyStep([]*Step{b}, movesLock) || slices.Contains(o.Words, "denied") {
				continue
			}
			n := w.value(b.When.At)
			plain := b.Verb == Release && b.When.K == nil && b.As == "" && len(b.Messages) == 0 && !anyNested(b, movesLock) && slices.Contains(o.Words, "granted")
			if !plain || released || n == unknown || start+n > until { // a late release may free a later grant
				return unknown
			}
			until, released = start+n, true
		}
	}
	return until
}

// movesLock reports whether a step can change who holds the lock.
func movesLock(s *Step) bool { return s.Verb != Read && s.Verb != Check && !s.Verb.Writes() }

func (w *holderWalk) warn(s *Step) {
	who := s.Actor.Client
	d, ok := w.denied[who]
	if !ok {
		return
	}
	delete(w.denied, who) // once for each acquire
	numbers := "the file's own numbers"
	if len(w.c.script.Blocks) > 1 {
		numbers = "the numbers of the run " + quote(w.scope.block.Name)
	}
	w.c.fault(CodeAssumesGrant, s.Span, fmt.Sprintf("this step assumes that the acquire on line %d is granted by now", d.step.Span.Start.Line),
		quote(d.holder)+" holds the lock then, by "+numbers+". A step at an absolute time is taken even if the acquire was denied.",
		"put it into the block of the acquire, or claim `expect at T "+who+" denied`")
}
