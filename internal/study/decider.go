package study

import (
	"slices"

	"dlock/audit"
	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
)

// decide notes the event that decides each claim of a run.
func decide(p *compile.Plan, r *Run) {
	b := p.Binder()
	cell := make([]int64, len(p.Axes))
	p.Cell(0, cell)
	b.Bind(cell)
	j := judge{rec: r.Record, rep: r.Audit}
	for i, c := range statements(p) {
		r.Claims[i].Event = engine.None
		if r.Claims[i].Unjudged != "" {
			continue
		}
		if !r.Inconclusive() {
			r.Claims[i].Event = j.decider(&c, b.Claim(i))
		}
		switch event := r.Claims[i].Event; {
		case c.expect.At != nil:
			r.Claims[i].Tick = new(b.Claim(i).At)
		case event != engine.None:
			r.Claims[i].Tick = new(r.Record.Events[event].At.Tick)
		}
	}
}

// decider gives the event that decides a claim, by its place in the record: the first one that makes it false or true, or the last one
// that what it speaks of rests on. It is engine.None where no single event does.
func (j *judge) decider(c *statement, v compile.ClaimValues) int32 {
	part := j.of(c)
	at := part.deciderHere(c, v)
	if at != engine.None && part != j {
		return j.rep.Parts[c.part].Record.From.Events[at]
	}
	return at
}

func (j *judge) deciderHere(c *statement, v compile.ClaimValues) int32 {
	e := c.expect
	written := func(e *engine.Event) bool { return e.Outcome == engine.Accepted }
	granted := func(e *engine.Event) bool { return e.Outcome == engine.Granted && !j.partOfAGrant(e) }
	switch e.Kind {
	case dsl.ClaimFinal:
		return j.nth(0, written)
	case dsl.ClaimValue:
		return j.nth(0, func(e *engine.Event) bool { return written(e) && e.At.Tick <= v.At })
	case dsl.ClaimHolds:
		return j.belonging(c.client, v.At, j.holder)
	case dsl.ClaimBelieves:
		return j.belonging(c.client, v.At, j.believer)
	case dsl.ClaimOutcome:
		if i := j.first(c.client, c.outcome, v.At); i != engine.None {
			return i
		}
		if i := j.nth(1, func(e *engine.Event) bool { return e.Client == c.client && e.At.Tick == v.At }); i != engine.None {
			return i
		}
		return j.first(c.client, c.outcome, anyTick)
	case dsl.ClaimNever, dsl.ClaimEver:
		return j.first(c.client, c.outcome, anyTick)
	case dsl.ClaimBlocked:
		return j.nth(1, func(e *engine.Event) bool { return e.Client == c.client && granted(e) })
	case dsl.ClaimToken:
		return j.nth(0, func(e *engine.Event) bool {
			return e.Client == c.client && e.Token == j.rec.Tokens[c.client] && e.Token > 0
		})
	case dsl.ClaimGrants:
		return j.nth(decidingCount(e.Op, v.N), granted)
	case dsl.ClaimWrites:
		return j.nth(decidingCount(e.Op, v.N), written)
	case dsl.ClaimEffects:
		return j.nth(decidingCount(e.Op, v.N), func(e *engine.Event) bool { return e.Verb == engine.Do && e.Outcome == engine.Performed })
	case dsl.ClaimLaw:
		most := int64(0)
		if e.N != nil {
			most = decidingCount(e.Op, v.N) - 1
		}
		return j.breach(most, func(l audit.Law) bool { return l == c.law })
	case dsl.ClaimClean:
		return j.breach(0, func(l audit.Law) bool { return l.Kind() == audit.Safety })
	}
	return engine.None
}

// nth gives the n-th event for which something is so, counted from 1, or the last one if there are fewer or n is 0.
func (j *judge) nth(n int64, is func(*engine.Event) bool) int32 {
	found := engine.None
	for i := range j.rec.Events {
		if is(&j.rec.Events[i]) {
			found = int32(i)
			if n--; n == 0 {
				break
			}
		}
	}
	return found
}

// aboutTheLock are the verbs that begin and end holds and beliefs.
var aboutTheLock = []engine.Verb{engine.Acquire, engine.Renew, engine.Release, engine.Disconnect, engine.Notice, engine.Assume, engine.Crash}

// belonging gives what somebody's hold or belief at a tick rests on: the last thing that a client did about the lock by then. It is the
// client that is asked about, unless another one has what it should have.
func (j *judge) belonging(client int32, t engine.Tick, has func(client int32, t engine.Tick) bool) int32 {
	if client == engine.None || !has(client, t) {
		for other := range int32(len(j.rec.Program.Clients)) {
			if has(other, t) {
				client = other
				break
			}
		}
	}
	return j.nth(0, func(e *engine.Event) bool {
		return (e.Client == client || client == engine.None) && e.Client != engine.None && e.At.Tick <= t && e.Outcome != engine.Sent && slices.Contains(aboutTheLock, e.Verb)
	})
}

// breach gives the event at which laws are broken once more than so many times, or the last time if that is fewer.
func (j *judge) breach(most int64, of func(audit.Law) bool) int32 {
	var found []audit.Finding
	for _, f := range j.rep.Findings {
		if of(f.Law) {
			found = append(found, f)
		}
	}
	if len(found) == 0 {
		return engine.None
	}
	slices.SortStableFunc(found, func(a, b audit.Finding) int { return int(a.T - b.T) })
	f := found[min(most, int64(len(found)-1))]
	return j.nth(1, func(e *engine.Event) bool { return e.Line == f.Line && e.At.Tick >= f.T })
}
