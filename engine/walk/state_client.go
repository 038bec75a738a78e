package walk

import (
	"slices"

	"dlock/engine"
)

func (c *codec) clientState(i int32) {
	cl, need := &c.world.Clients[i], &c.live.clients[i]
	if c.load {
		c.resetClient(i)
	}
	if c.uses.cuts {
		c.cuts(i)
	}
	if c.flag(&cl.Crashed); cl.Crashed {
		if c.uses.restarts {
			c.fault(&cl.Down, engine.FaultClientCrash, i, engine.None)
			c.clock(&cl.Clock)
		}
		return
	}
	for lock := range c.locks {
		c.belief(i, lock)
	}
	if !c.is(need.present) {
		return
	}
	c.clock(&cl.Clock)
	if c.is(cl.PausedUntil > c.now) {
		c.tick(&cl.PausedUntil)
		if c.is(cl.DeferTo == cl.PausedUntil) {
			cl.DeferTo = cl.PausedUntil
			c.as(&cl.DeferLine, c.alike.line(c.p, i, cl.DeferLine))
		}
	}
	if c.is(need.copies) {
		for r := range c.resources {
			c.value(&c.world.CopyOf(i, r).Value)
			c.version(r, &c.world.CopyOf(i, r).Version)
		}
	}
	token := c.is(need.token)
	for lock := range c.locks {
		c.standingState(i, lock, token)
	}
	c.session(&cl.Session)
	for n := range int32(len(c.p.Sessions)) {
		c.linkState(i, c.alike.moveSession(c.p, n+1, c.alike.from))
	}
}

func (c *codec) resetClient(i int32) {
	c.world.Clients[i] = engine.Client{Life: int32(flag(c.uses.restarts, 1))}
	for lock := range c.locks {
		*c.world.Standing(i, lock) = engine.Standing{Owner: i, Belief: engine.None, ValidUntil: engine.NoLease}
	}
	for r := range c.resources {
		*c.world.CopyOf(i, r) = engine.Copy{}
	}
	for n := range int32(len(c.p.Sessions)) {
		l := c.link(i, n+1)
		*l = engine.Link{ValidUntil: engine.NoLease, Waits: l.Waits[:0]}
	}
}

// cuts encodes what a client is cut off from. A cut is one for all parts of a server.
func (c *codec) cuts(client int32) {
	parts, servers := len(c.world.Servers), c.p.Settings.Servers
	row := c.world.Cuts[int(client)*(parts+1):][:parts+1]
	if c.load {
		clear(row)
	}
	for col := range row {
		switch fault := row[col] - 1; {
		case col == parts:
			c.fault(&fault, engine.FaultCut, client, engine.None)
			row[col] = fault + 1
		case col < servers:
			c.fault(&fault, engine.FaultCut, client, int32(col))
			row[col] = fault + 1
		default:
			row[col] = row[col-servers]
		}
	}
}

func (c *codec) belief(client, lock int32) {
	st := c.world.Standing(client, lock)
	if c.beliefsAside || !c.is(st.Belief != engine.None) {
		return
	}
	if c.load {
		st.Belief = push(&c.rec.Beliefs, engine.Belief{Client: client, Lock: lock, Start: c.world.Now, End: engine.Never()})
	}
	if !c.uses.told {
		return
	}
	b := &c.rec.Beliefs[st.Belief]
	c.flag(&b.Shared)
	b.By = engine.Verb(c.num(int64(b.By)))
	if b.Learned() || c.uses.sessions {
		c.moment(client, &b.Start)
	}
}

func (c *codec) standingState(client, lock int32, writes bool) {
	st := c.world.Standing(client, lock)
	if writes {
		c.token(lock, &st.Token)
		c.flag(&st.Checked)
		if c.uses.valid {
			c.validUntil(&st.ValidUntil)
		}
	}
	if c.uses.aliases {
		c.client(&st.Owner)
	}
	if c.uses.callerTTL {
		c.duration(&st.TTL)
	}
	if c.uses.told {
		c.running(&st.Watchdog, &st.Dogs)
		c.flag(&st.LossTold)
		c.flag(&st.Shared)
		if st.Belief == engine.None { // a belief and the wish for it end together
			c.running(&st.Wants, &st.Wishes)
		}
	}
	if c.uses.sessions {
		c.flag(&st.Leased)
		c.session(&st.Session)
	}
	if c.uses.nesting {
		_, depth, upgraded := c.private.Standing(st)
		c.int32(depth)
		c.int32(upgraded)
	}
	if c.uses.grants() {
		if granted, _, _ := c.private.Standing(st); c.is(*granted != 0) {
			step := max(*granted-1, 0)
			c.step(&step)
			*granted = step + 1
		}
	}
	if c.uses.deadlines {
		c.timer(client, lock, 0)
	}
	if st.Watchdog != 0 {
		c.renewerState(c.renewer(client, lock, 0))
	}
}

// validUntil encodes for how long a client counts on a lease or a session, as precisely as the program can tell.
func (c *codec) validUntil(p *engine.Tick) {
	switch {
	case !c.is(*p != engine.NoLease):
	case c.uses.valid && c.uses.clocks, c.uses.validity && c.uses.sessions:
		c.tick(p)
	case c.uses.valid:
		c.expiry(p)
	case c.load:
		*p = c.now
	}
}

// wishes tells whether a client that does not believe wants a lock.
func (w *Walk) wishes(client, lock int32) bool {
	st := w.world.Standing(client, lock)
	return st.Belief == engine.None && st.Wants != 0
}

func (w *Walk) link(client, session int32) *engine.Link {
	return &w.world.Links[int(client)*len(w.p.Sessions)+int(session-1)]
}

func (c *codec) linkState(client, session int32) {
	if !c.uses.aliases && c.p.Sessions[session-1] != client {
		return
	}
	l := c.link(client, session)
	ended, step, abandoned := c.private.Link(l)
	c.duration(&l.TTL)
	c.validUntil(&l.ValidUntil)
	c.running(&l.Beat, &l.Beats)
	c.flag(&l.LossTold)
	c.flag(abandoned)
	c.moment(client, &l.Opened)
	c.moment(client, ended)
	l.Waits = slices.DeleteFunc(l.Waits, func(trial int32) bool { return !c.open(trial) })
	for i := range list(c, &l.Waits) {
		c.ref(c.live.trials, &l.Waits[i])
	}
	if c.uses.deadlines {
		if s := &c.p.Steps[*step]; c.is(s.Verb == engine.Connect && s.Client == client && (l.TTL != 0 || c.uses.messages)) {
			c.step(step)
		}
		c.timer(client, engine.None, session)
	}
	if l.Beat != 0 {
		c.renewerState(c.renewer(client, engine.None, session))
	}
}

func (c *codec) timer(client, lock, session int32) {
	t := c.private.Timer(&c.world, client, lock, session)
	if c.flag(&t.Armed); !t.Armed {
		return
	}
	c.flag(&t.Trying)
	c.flag(&t.Queued)
	c.step(&t.Step)
	if c.tick((*engine.Tick)(&t.Reading)); c.load {
		c.private.SetTimer(&c.world, client, lock, session, t)
	}
}
