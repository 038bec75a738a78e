package study

import (
	"slices"

	"dlock/audit"
	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
)

// vacuity is why a claim could not have failed in a run. Each reason is judged on the record: what happened, not what the
// file says. What a claim with a condition says is looked at over all cells instead.
type vacuity uint8

const (
	meaningful vacuity = iota
	noActor
	noSuchStep
	noSharedServer
	fewAskers
	roomForAll
	noRivalWrites
	noOtherAppend
	noWrite
	noFence
	fewGrants
	noRetry
	noAsker
	nothingShared
	noWorkGranted
	noSameEffect
	oneTruth
	neverNegative
	nothingCounted
	fewMembers
)

// String words the reason; a meaningful claim has none.
func (v vacuity) String() string {
	return [...]string{
		"",
		"the client never acts",
		"the client does nothing that could have that outcome",
		"no two clients ever asked one server",
		"fewer than two clients ever asked for the lock",
		"all clients that ever asked may have the lock at once",
		"no two writes with different tokens arrived",
		"nobody appended after another client's accepted write",
		"no write arrived",
		"fencing is off",
		"fewer than two locks were granted",
		"nobody retries",
		"nobody ever asked for the lock",
		"no two clients asked one server and no write arrived",
		"no client that was granted the lock ever wrote",
		"no effect was asked for twice",
		"the condition is the same in every cell",
		"the number is never negative",
		"the schedule has no step that it counts",
		"the family has too few members to exceed the bound",
	}[v]
}

// vacuous judges a claim that is true.
func (j *judge) vacuous(c *statement, v compile.ClaimValues) vacuity {
	e := c.expect
	if e.Iff != nil {
		return meaningful // seen over all cells
	}
	if j = j.of(c); len(j.rep.Parts) > 0 && (e.Kind == dsl.ClaimLaw || e.Kind == dsl.ClaimClean || e.Kind == dsl.ClaimWasted) {
		return j.vacuousEverywhere(c, v)
	}
	if c.client != engine.None && !j.acts(c.client) {
		return noActor
	}
	if e.Op != "" {
		return j.vacuousBound(c, v.N)
	}
	switch e.Kind {
	case dsl.ClaimNever:
		if !j.could(c.client, c.outcome) {
			return noSuchStep
		}
	case dsl.ClaimHolds:
		if c.client == engine.None && len(j.rec.Attempts) == 0 {
			return noAsker
		}
	case dsl.ClaimBelieves:
		if c.client == engine.None && j.believers() == 0 {
			return noAsker
		}
	case dsl.ClaimClean:
		if (!j.sharedServer() || j.roomForAll()) && !j.arrived() {
			return nothingShared
		}
	case dsl.ClaimWasted:
		return reason(!j.wroteGranted(), noWorkGranted)
	case dsl.ClaimLaw:
		if e.None || e.N != nil && v.N == 0 {
			return j.unbreakable(c.law)
		}
	}
	return meaningful
}

// vacuousEverywhere judges a claim that sums up what several resources and locks have: it could have failed if it could at one.
func (j *judge) vacuousEverywhere(c *statement, v compile.ClaimValues) vacuity {
	why := meaningful
	for _, p := range j.rep.Parts {
		part := judge{rec: &p.Record.Record, rep: &p.Report}
		if why = part.vacuous(c, v); why == meaningful {
			return meaningful
		}
	}
	return why
}

// unbreakable says why a law could not have been broken.
func (j *judge) unbreakable(l audit.Law) vacuity {
	switch l.Needs() {
	case audit.SharedServer, audit.TwoBelievers, audit.TwoAskers:
		if j.roomForAll() {
			return roomForAll
		}
	}
	switch l.Needs() {
	case audit.SharedServer:
		return reason(!j.sharedServer(), noSharedServer)
	case audit.TwoBelievers:
		return reason(j.believers() < 2, fewAskers)
	case audit.TwoAskers:
		return reason(!j.twoAskers(), fewAskers)
	case audit.RivalWrites:
		return reason(!j.rivalWrites(), noRivalWrites)
	case audit.OtherAppend:
		return reason(!j.appendedAfterOther(), noOtherAppend)
	case audit.ArrivedWrite:
		return reason(!j.arrived(), noWrite)
	case audit.FencedWrite:
		if j.rec.Program.Settings.Fencing == engine.FencingOff {
			return noFence
		}
		return reason(!j.arrived(), noWrite)
	case audit.SameEffects:
		return reason(!j.askedTwice(), noSameEffect)
	case audit.TwoGrants:
		return reason(len(j.rec.Grants) < 2, fewGrants)
	case audit.Retry:
		return reason(!j.retries(), noRetry)
	case audit.Overtaken:
		if !j.retries() {
			return noRetry
		}
		return reason(!j.twoAskers(), fewAskers)
	case audit.Asker:
		return reason(len(j.rec.Attempts) == 0, noAsker)
	}
	return meaningful
}

func reason(is bool, v vacuity) vacuity {
	if is {
		return v
	}
	return meaningful
}

// acts tells whether a client did anything. What befalls it (a crash, a pause, its clock, the network) is none of its doing.
func (j *judge) acts(client int32) bool {
	for i := range j.rec.Events {
		if e := &j.rec.Events[i]; e.Client == client {
			switch e.Verb {
			case engine.Crash, engine.ClientRestart, engine.Pause, engine.ClientClock, engine.Cut, engine.Heal:
			default:
				return true
			}
		}
	}
	return false
}

func (j *judge) asked(client int32) bool {
	for i := range j.rec.Attempts {
		if j.rec.Attempts[i].Client == client {
			return true
		}
	}
	return false
}

// could tells whether a client did something that can have an outcome.
func (j *judge) could(client int32, o engine.Outcome) bool {
	for i := range j.rec.Events {
		if e := &j.rec.Events[i]; e.Client == client && j.possible(e, o) {
			return true
		}
	}
	return false
}

func (j *judge) possible(e *engine.Event, o engine.Outcome) bool {
	write := e.Verb.Writes()
	landed := write && e.Index != engine.None && j.rec.Writes[e.Index].Applied.Tick != engine.Forever
	switch o {
	case engine.Granted:
		return e.Verb == engine.Acquire
	case engine.Denied:
		return e.Verb == engine.Acquire || e.Verb == engine.Connect
	case engine.Connected:
		return e.Verb == engine.Connect
	case engine.Renewed, engine.Lost:
		if set := &j.rec.Program.Settings; o == engine.Lost && (j.real != nil || set.Deadline != engine.DeadlineOff || set.LossNotice == engine.LossByWatch) &&
			(e.Outcome == engine.Granted || e.Outcome == engine.Connected) {
			return true
		}
		return e.Verb == engine.Renew || e.Verb == engine.Keepalive
	case engine.Released, engine.Expired:
		return e.Verb == engine.Release || e.Verb == engine.Disconnect
	case engine.Taken:
		return e.Verb == engine.Release
	case engine.Accepted:
		return landed && e.Verb != engine.Do
	case engine.Performed:
		return landed && e.Verb == engine.Do
	case engine.Rejected:
		return landed
	case engine.Yes, engine.No:
		return e.Verb == engine.Check
	case engine.Skipped:
		return write && j.rec.Program.Steps[e.Step].Conditional()
	case engine.HeardRead:
		return e.Verb == engine.Read
	case engine.Unheard:
		return write || e.Verb == engine.Renew || e.Verb == engine.Release || e.Verb == engine.Check || e.Verb == engine.Read || e.Verb.OfSession()
	}
	return false
}

// sharedServer tells whether requests of two clients landed at one server.
func (j *judge) sharedServer() bool {
	j.asker = j.asker[:0]
	for range j.rec.Program.Settings.Servers {
		j.asker = append(j.asker, engine.None)
	}
	second := func(server, client int32) bool {
		if j.asker[server] == engine.None {
			j.asker[server] = client
		}
		return j.asker[server] != client
	}
	for i := range j.rec.Votes {
		v := &j.rec.Votes[i]
		if v.Attempt != engine.None && v.Applied.Tick != engine.Forever && second(v.Server, j.rec.Attempts[v.Attempt].Client) {
			return true
		}
	}
	for i := range j.rec.Leases { // a renewal that took a lease anew asked too
		if l := &j.rec.Leases[i]; second(l.Server, l.Client) {
			return true
		}
	}
	return false
}

// believers counts the clients that asked for the lock, or believed without asking that they have it; two are as good as more.
func (j *judge) believers() int {
	first := engine.None
	for i := range j.rec.Attempts {
		if c := j.rec.Attempts[i].Client; first == engine.None {
			first = c
		} else if c != first {
			return 2
		}
	}
	for i := range j.rec.Beliefs {
		if c := j.rec.Beliefs[i].Client; first == engine.None {
			first = c
		} else if c != first {
			return 2
		}
	}
	if first == engine.None {
		return 0
	}
	return 1
}

// roomForAll tells whether several clients may have the lock at once, and all that ever asked or believed are no more than that.
func (j *judge) roomForAll() bool {
	clients, shared := map[int32]bool{}, true
	for i := range j.rec.Attempts {
		a := &j.rec.Attempts[i]
		clients[a.Client], shared = true, shared && j.rec.Program.Steps[a.Step].Shared
	}
	for i := range j.rec.Beliefs {
		b := &j.rec.Beliefs[i]
		clients[b.Client], shared = true, shared && b.Shared
	}
	return len(clients) > 1 && (shared || len(clients) <= j.rec.Program.Settings.Permits)
}

func (j *judge) twoAskers() bool {
	for i := range j.rec.Attempts {
		if j.rec.Attempts[i].Client != j.rec.Attempts[0].Client {
			return true
		}
	}
	return false
}

func (j *judge) arrived() bool {
	for i := range j.rec.Writes {
		if j.rec.Writes[i].Applied.Tick != engine.Forever {
			return true
		}
	}
	return false
}

// wroteGranted tells whether a client sent a write after a grant that it had heard.
func (j *judge) wroteGranted() bool {
	for i := range j.rec.Writes {
		w := &j.rec.Writes[i]
		if slices.ContainsFunc(j.rec.Grants, func(g engine.Grant) bool { return g.Client == w.Client && g.Heard.Before(w.Sent) }) {
			return true
		}
	}
	return false
}

func (j *judge) rivalWrites() bool {
	first := engine.None
	for i := range j.rec.Writes {
		switch w := &j.rec.Writes[i]; {
		case w.Applied.Tick == engine.Forever || w.Verb == engine.Do:
		case first == engine.None:
			first = int32(i)
		case w.Token != j.rec.Writes[first].Token:
			return true
		}
	}
	return false
}

// appendedAfterOther tells whether an append arrived after another client's write was accepted.
func (j *judge) appendedAfterOther() bool {
	// The earliest accepted write of a client, and the earliest of any other: one of the two is not the appender's own.
	one, two := engine.None, engine.None
	for i := range j.rec.Writes {
		if w := &j.rec.Writes[i]; w.Accepted && w.Verb != engine.Do && (one == engine.None || w.Applied.Before(j.rec.Writes[one].Applied)) {
			one = int32(i)
		}
	}
	if one == engine.None {
		return false
	}
	for i := range j.rec.Writes {
		w := &j.rec.Writes[i]
		if w.Accepted && w.Verb != engine.Do && w.Client != j.rec.Writes[one].Client && (two == engine.None || w.Applied.Before(j.rec.Writes[two].Applied)) {
			two = int32(i)
		}
	}
	for i := range j.rec.Writes {
		w := &j.rec.Writes[i]
		if w.Verb != engine.Append || w.Applied.Tick == engine.Forever {
			continue
		}
		before := one
		if w.Client == j.rec.Writes[one].Client {
			before = two
		}
		if before != engine.None && j.rec.Writes[before].Applied.Before(w.Applied) {
			return true
		}
	}
	return false
}

// askedTwice tells whether two requests for one effect arrived.
func (j *judge) askedTwice() bool {
	asked := make([]bool, len(j.rec.Program.Effects))
	for i := range j.rec.Writes {
		if w := &j.rec.Writes[i]; w.Verb == engine.Do && w.Applied.Tick != engine.Forever {
			if asked[w.Effect] {
				return true
			}
			asked[w.Effect] = true
		}
	}
	return false
}

func (j *judge) retries() bool {
	for i := range j.rec.Trials {
		if j.rec.Trials[i].Retry {
			return true
		}
	}
	return false
}
