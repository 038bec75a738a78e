package compile

import (
	"fmt"

	"dlock/dsl"
	"dlock/engine"
)

// checkJudge refuses sessions where leases are judged by the clients: the servers alone know when a session is over.
func (b *Binder) checkJudge() {
	if len(b.prog.Sessions) == 0 {
		return
	}
	refuse := func(at dsl.Span) {
		b.faults.add(dsl.CodeSessionJudge, at, "a session is judged by its servers", "Any other judge lets a client decide when a lease is over, but only the servers hear keepalives.",
			"write `judge server`, or acquire with a ttl and leave the sessions out")
	}
	if b.good[setJudge] && b.slots[setJudge] != firstWord {
		refuse(b.sc.nodes[setJudge].span)
	}
	for i := range b.plan.own {
		if own := &b.plan.own[i]; own.setting == setJudge && own.value != firstWord {
			refuse(own.at)
		}
	}
}

// opening is a line that opens a session, at the tick from first on.
type opening struct {
	check *stepCheck // the connect
	root  *stepCheck // the step of the schedule that it belongs to
}

// checkSessions finds the steps that need a session which no line opens, and those of the schedule that come before every line that
// could open it.
func (b *Binder) checkSessions() {
	if !b.plan.sessions {
		return
	}
	var opens []opening
	var root *stepCheck
	for i := range b.plan.checks {
		c := &b.plan.checks[i]
		if c.root {
			root = c
		}
		if b.prog.Steps[c.step].Verb == engine.Connect && !b.gone[c.step] && !b.bad[c.step] {
			opens = append(opens, opening{c, root})
		}
	}
	for i := range b.plan.checks {
		c := &b.plan.checks[i]
		s := &b.prog.Steps[c.step]
		if b.gone[c.step] || b.bad[c.step] || !needsSession(s) {
			continue
		}
		var late *opening
		early := false
		for k := range opens {
			o := &b.prog.Steps[opens[k].check.step]
			if !opensFor(o, s) {
				continue
			}
			if late == nil {
				late = &opens[k]
			}
			early = early || b.mayOpen(&b.prog.Steps[opens[k].root.step], s)
		}
		switch {
		case late == nil:
			b.neverOpened(c, s)
		case c.root && !early:
			b.usedEarly(c, s, late)
		}
	}
}

// opensFor tells whether a connect opens the session that a step needs.
func opensFor(open, use *engine.Step) bool {
	return use.As && open.Owner == use.Owner || !use.As && open.Client == use.Client
}

// neverOpened reports a step whose session no line of the run opens; in a family a line that does may be absent.
func (b *Binder) neverOpened(c *stepCheck, s *engine.Step) {
	hint := "open it in this run, too: `at T " + b.prog.Clients[s.Client] + " connect ttl 10`"
	var legal []dsl.Expr
	if f := b.plan.family; f != nil {
		for _, l := range f.lines {
			for i := l.steps.Lo; i < l.steps.Hi; i++ {
				if o := &b.plan.proto.prog.Steps[i]; !b.gone[i] || o.Verb != engine.Connect || !opensFor(o, s) {
					continue
				}
				hole := &f.holes[l.hole]
				if _, named := b.sc.maybes[hole.Name]; !named {
					hint = fmt.Sprintf("name line %d first, with `maybe NAME`, so that `where` can leave these members out", hole.Line)
					continue
				}
				legal = append(legal, compare(&dsl.Ref{Name: hole.Name}, "==", num(1)))
			}
		}
	}
	remedy := advice{hint: hint}
	if len(legal) > 0 {
		remedy = b.exclude(hint, []int32{c.step}, legal...)
	}
	b.faults.advise(dsl.CodeEarlySession, c.src.Span, "no line opens the session that this needs", "", remedy)
}

// needsSession tells whether a step is about a session that is open.
func needsSession(s *engine.Step) bool {
	return s.InSession || s.Verb == engine.Keepalive || s.Verb == engine.Disconnect
}

// mayOpen tells whether a line of the schedule comes before another one in every member that a late hole leaves open.
func (b *Binder) mayOpen(open, use *engine.Step) bool {
	at := open.At
	if open.Hole != use.Hole { // else both move together
		at += b.reach(open.Hole)
	}
	return at < use.At || at == use.At && open.Line <= use.Line
}

func (b *Binder) usedEarly(c *stepCheck, s *engine.Step, late *opening) {
	open := &b.prog.Steps[late.root.step]
	first, detail := open.At, ""
	if open.Hole != s.Hole {
		b.pickLast(open)
		first += b.reach(open.Hole)
	}
	line := late.check.src.Span.Start.Line
	hint := fmt.Sprintf("move it to %s or later, or open the session earlier", b.instant(first))
	if first == s.At {
		detail, hint = "Within a tick the lines of the file are done from top to bottom.", "write it below the line that opens the session"
	}
	b.faults.advise(dsl.CodeEarlySession, c.src.Span, fmt.Sprintf("the session that this needs is opened at %s, on line %d", b.time(first), line), detail,
		b.exclude(hint, []int32{c.step, late.check.step}, compare(firstTick(c.src), ">=", firstTick(late.root.src))))
	b.pickLate(open.Hole, -1)
}
