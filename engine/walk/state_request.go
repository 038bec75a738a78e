package walk

import (
	"slices"

	"dlock/engine"
)

func (c *codec) trials() {
	for id := range int32(c.num(int64(len(c.live.trials)))) {
		if c.load {
			c.world.Trials = append(c.world.Trials, engine.Retrying{Record: push(&c.rec.Trials, engine.Trial{Polls: 1, Ended: engine.Never()})})
			c.trial(id)
		} else {
			c.trial(c.live.trials[id])
		}
	}
}

func (c *codec) trial(id int32) {
	t := &c.world.Trials[id]
	c.step(&t.Step)
	s, entry := &c.p.Steps[t.Step], &c.rec.Trials[t.Record]
	entry.Client, entry.Step, entry.Line, entry.Retry = s.Client, t.Step, s.Line, s.Retry > 0 || s.Wait
	c.life(s.Client, &t.Life)
	if !c.is(entry.End == engine.TrialOpen) {
		if c.load {
			entry.End, entry.Ended = engine.TrialDenied, c.world.Now
		}
		return
	}
	c.tick(&t.Until)
	c.session(&t.Session)
	if s.Wait {
		c.ref(c.live.ops, &t.Op)
	}
	if s.Tries > 0 {
		c.int32(&entry.Polls)
	}
	if s.Also.Len() > 0 {
		c.int32(&t.Had)
		t.Kept = uint32(c.num(int64(t.Kept)))
	}
	if c.uses.fairness {
		c.wants(t.Record, s)
	}
}

func (c *codec) ops() {
	for id := range int32(c.num(int64(len(c.live.ops)))) {
		if c.load {
			c.world.Ops = append(c.world.Ops, engine.Op{ID: id, Grant: engine.None, Event: engine.None, Attempt: engine.None, Place: engine.None,
				First: int32(len(c.rec.Votes)), Last: engine.None, CastAt: engine.Forever})
			c.op(&c.world.Ops[id])
		} else {
			c.op(&c.world.Ops[c.live.ops[id]])
		}
	}
}

func (c *codec) op(o *engine.Op) {
	c.step(&o.Step)
	s := &c.p.Steps[o.Step]
	o.Verb = engine.Verb(c.num(int64(o.Verb)))
	o.Client, o.Line, o.Wait = s.Client, s.Line, s.Wait && o.Verb == engine.Acquire
	c.int32(&o.Lock)
	c.client(&o.Owner)
	c.life(o.Client, &o.Life)
	c.moment(o.Client, &o.Sent)
	c.flag(&o.Decided)
	o.Outcome = engine.Outcome(c.num(int64(o.Outcome)))
	switch {
	case o.Verb == engine.Read:
		c.read(o, s)
	case o.Verb.Writes():
		c.write(o, s)
	case o.Verb == engine.Acquire:
		c.request(o)
		c.attempt(o)
	default:
		c.request(o)
		c.ask(o)
	}
}

// request encodes what all requests to the servers have.
func (c *codec) request(o *engine.Op) {
	if !o.Wait || c.uses.validity || c.uses.valid && !c.p.Steps[o.Step].InSession {
		c.tick(&o.SentClock)
	}
	c.duration(&o.TTL)
	c.session(&o.Session)
	for _, f := range [...]*bool{&o.Shared, &o.Background, &o.Recreate, &o.Again, &o.Remade, &o.GaveUp} {
		c.flag(f)
	}
	for _, n := range [...]*int32{&o.Asked, &o.Out, &o.Doomed, &o.Yes, &o.No, &o.Cast, &o.Gone} {
		c.int32(n)
	}
	if c.is(o.Token|o.Best|o.Number != 0) {
		c.token(o.Lock, &o.Token)
		c.token(o.Lock, &o.Best)
		c.token(o.Lock, &o.Number)
	}
	if c.p.SettingsOf(o.Lock).FenceAt == engine.FenceAtGrant && c.is(o.CastAt == c.now) {
		o.CastAt = c.now
	}
}

func (c *codec) ask(o *engine.Op) {
	nested := c.private.Nested(o)
	c.flag(nested)
	c.int32(&o.Taken)
	if st := c.world.Standing(o.Client, o.Lock); (o.Verb == engine.Check || o.Verb == engine.Renew) && c.wishes(o.Client, o.Lock) {
		c.generation(&o.Wants, st.Wants)
	}
	if c.load {
		o.Index = push(&c.rec.Asks, engine.Ask{Client: o.Client, Verb: o.Verb, Lock: o.Lock, Session: o.Session, Line: o.Line, Sent: o.Sent,
			Decided: engine.Never(), Nested: *nested})
	}
}

func (c *codec) read(o *engine.Op, s *engine.Step) {
	if c.load {
		o.Index = push(&c.rec.Reads, engine.ReadOp{Client: o.Client, Of: s.Of, Sent: o.Sent, Applied: engine.Never(), Heard: engine.Forever,
			Value: engine.None, Line: o.Line})
	}
	r := &c.rec.Reads[o.Index]
	switch landed := c.happened(&r.Applied); {
	case landed && c.is(c.live.clients[o.Client].copies && c.awaited(o)):
		c.value(&r.Value)
		c.version(r.Of, &r.Version)
	case !landed && c.p.SettingsOf(o.Lock).FenceAt >= engine.FenceAtRead:
		c.token(o.Lock, &r.Token)
	}
}

func (c *codec) write(o *engine.Op, s *engine.Step) {
	if c.load {
		o.Index = push(&c.rec.Writes, engine.WriteOp{Client: o.Client, Verb: o.Verb, Of: s.Of, Sent: o.Sent, Applied: engine.Never(),
			Heard: engine.Forever, Line: o.Line})
		// The event that tells of the decision is in the past; what is heard later is written into this stand-in.
		o.Event = push(&c.rec.Events, engine.Event{Client: o.Client, Step: o.Step, Line: o.Line, Index: engine.None})
	}
	w := &c.rec.Writes[o.Index]
	if c.value(&w.Value); o.Verb == engine.Do {
		w.Effect = s.Text
	}
	if !c.happened(&w.Applied) {
		if c.token(o.Lock, &w.Token); o.Verb != engine.Do {
			c.version(w.Of, &w.Base)
		}
		return
	}
	w.Reason = engine.Reason(c.num(int64(w.Reason)))
	if c.flag(&w.Accepted); w.Accepted && o.Verb != engine.Do {
		c.version(w.Of, &w.Version)
	}
}

// happened encodes whether a moment has come, and returns that.
func (c *codec) happened(m *engine.Moment) bool {
	happened := c.is(*m != engine.Never())
	if happened && c.load {
		*m = c.world.Now
	}
	return happened
}

func (c *codec) attempt(o *engine.Op) {
	if c.ref(c.live.trials, &o.Trial); c.load {
		o.Attempt = push(&c.rec.Attempts, engine.Attempt{Client: o.Client, Lock: o.Lock, Step: o.Step, Trial: o.Trial, Line: o.Line, Sent: o.Sent,
			Session: o.Session, Decided: engine.Never(), Cast: engine.Never(), Outcome: o.Outcome, Token: o.Token, Yes: o.Cast, HeardYes: o.Yes,
			Again: o.Again})
		c.addPasts()
	}
	a, p := &c.rec.Attempts[o.Attempt], c.pastOf(o)
	c.happened(&a.Cast)
	c.flag(&a.Upgrade)
	if o.Wait {
		c.flag(&a.Victim)
		c.int32(&o.Landed)
		c.place(o)
	}
	if o.Outcome == engine.Granted {
		if c.load {
			o.Grant = push(&c.rec.Grants, engine.Grant{Client: o.Client, Attempt: o.Attempt, Token: o.Token, Cast: a.Cast,
				Heard: engine.Moment{Tick: c.now - 1}, Line: o.Line})
		}
		if heard := &c.rec.Grants[o.Grant].Heard; c.is(heard.Tick == c.now) {
			heard.Tick = c.now
		}
	}
	if c.flag(&p.closed); p.closed {
		p.judged = true
		return
	}
	c.past(o)
	if o.Outcome != engine.Granted || o.Wait || c.uses.outlived {
		c.votesOf(o)
	}
}

// place encodes an acquire's entry in the lock's queue.
func (c *codec) place(o *engine.Op) {
	if !c.is(o.Place != engine.None) {
		return
	}
	if c.load {
		o.Place = push(&c.rec.Places, engine.Place{Client: o.Client, Lock: o.Lock, Attempt: o.Attempt, Line: o.Line, Joined: c.world.Now,
			Turn: engine.Never(), End: engine.Never()})
	}
	p := &c.rec.Places[o.Place]
	if c.happened(&p.End) {
		p.Ended = engine.PlaceEnd(c.num(int64(p.Ended)))
		return
	}
	if o.Session == 0 { // in a session, queue-grace does not count
		c.tick(&p.Turn.Tick)
	} else if c.load {
		c.world.Queued[o.Session-1].Places++
	}
	if c.load {
		c.world.Waiters[o.Lock] = append(c.world.Waiters[o.Lock], o.ID)
	}
}

// votesOf encodes the votes that an acquire has won and not handed back.
func (c *codec) votesOf(o *engine.Op) {
	from := len(c.votes)
	for i := o.Last; i != engine.None; i = c.rec.Votes[i].Before {
		if v := &c.rec.Votes[i]; v.Kind == engine.VoteAgain || v.Kind == engine.VoteYes && (!v.Returned || v.Late || o.Wait) {
			c.votes = append(c.votes, i)
		}
	}
	slices.Reverse(c.votes[from:])
	for i := range int(c.num(int64(len(c.votes) - from))) {
		if c.load {
			c.votes = append(c.votes, c.world.AddVote(o, engine.Vote{Holder: engine.None, Applied: c.world.Now, Heard: engine.Forever}))
		}
		v := &c.rec.Votes[c.votes[from+i]]
		v.Kind = engine.VoteKind(c.num(int64(v.Kind)))
		for _, f := range [...]*bool{&v.Lost, &v.Returned, &v.Late, &v.Freed} {
			c.flag(f)
		}
		if c.is(v.Heard != engine.Forever) && c.load {
			v.Heard = c.now
		}
		if o.Wait {
			c.token(o.Lock, &v.Token)
		}
		if c.voteLease(c.votes[from+i]); v.Kind == engine.VoteYes {
			c.leasePromise(&c.rec.Leases[v.Lease])
		}
	}
}

// voteLease encodes which lease a vote won: the one that its server has now, or an earlier one.
func (c *codec) voteLease(vote int32) {
	v, part := &c.rec.Votes[vote], int32(0)
	if !c.load {
		part = c.placeOf(v)
	}
	c.int32(&part)
	s := &c.world.Servers[part]
	v.Server = c.firstPlace(part)
	if c.is(c.releasable(vote, part)) && c.load {
		c.world.Won[part] = append(c.world.Won[part], vote)
	}
	if c.is(s.Held && s.Lease == v.Lease && c.contested(s)) {
		v.Lease = s.Lease
	} else if c.load {
		v.Lease = push(&c.rec.Leases, engine.Lease{Server: v.Server, Place: s.Place, Attempt: v.Attempt, Promise: engine.None, Start: c.world.Now,
			End: c.world.Now, Outlived: engine.Never()})
	}
	c.outlived(&c.rec.Leases[v.Lease])
}

// leasePromise encodes the promise that a hand-back would end.
func (c *codec) leasePromise(l *engine.Lease) {
	c.as(&l.Promise, int32(slices.IndexFunc(c.live.promises, func(p promise) bool { return p.index == l.Promise })))
	if l.Promise == engine.None {
		l.Promise = c.addPromise()
	}
}
