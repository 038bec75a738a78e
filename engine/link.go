package engine

// Link is what a client knows of a session.
type Link struct {
	TTL        Tick
	ValidUntil Tick    // on its own clock; NoLease if it knows of no session
	Beat       int32   // the generation of the keepalives under way, 0 for none
	Beats      int32   // generations given out
	LossTold   bool    // the "when lost" of its connect ran
	Opened     Moment  // when the connect was sent that it heard of last
	Waits      []int32 // its trials that stand in a queue in the session
	ended      Moment  // when it last disconnected or learned that the session is over
	step       int32   // its last connect
	abandoned  bool    // it gave the session up by its own clock, and has not connected since
}

func (w *World) link(client, session int32) *Link {
	return &w.Links[int(client)*len(w.p.Sessions)+int(session-1)]
}

// connect asks the servers for a session. What its client sends from here on carries the session's id, but for what it says of
// leases of their own.
func (w *World) connect(i int32) {
	s := &w.p.Steps[i]
	session := w.p.SessionOf(s.Owner)
	w.Clients[s.Client].Session = session
	for lock := range int32(w.p.LockCount()) {
		if c := w.Standing(s.Client, lock); !c.Leased {
			c.Owner = s.Owner
		}
	}
	link := w.link(s.Client, session)
	link.TTL, link.step, link.abandoned = s.TTL, i, false
	w.ask(Op{Verb: Connect, Step: i, Session: session, TTL: w.p.Settings.TTL(s.TTL)})
}

// sessionOf gives the session that a step is about: the one that it names, or its client's newest.
func (w *World) sessionOf(s *Step) int32 {
	session := w.Clients[s.Client].Session
	if s.As {
		session = w.p.SessionOf(s.Owner)
	}
	if session == 0 {
		return stray
	}
	return session
}

// keepalive tells the servers that a session goes on.
func (w *World) keepalive(i, session int32, background bool) {
	w.ask(Op{Verb: Keepalive, Step: i, Session: session, Background: background})
}

// stopKeepalives lets nothing keep a session any more, as far as its client does.
func (w *World) stopKeepalives(i int32) {
	s := &w.p.Steps[i]
	if session := w.sessionOf(s); session != stray {
		w.link(s.Client, session).Beat = 0
	}
	w.simple(i, None)
}

// disconnect ends a session. Like a release it lets go at the send, whether or not a server hears of it.
func (w *World) disconnect(i int32) {
	s := &w.p.Steps[i]
	session := w.sessionOf(s)
	if session != stray {
		link := w.link(s.Client, session)
		link.Beat, link.ValidUntil, link.TTL, link.ended = 0, NoLease, 0, w.Now
		for lock := range int32(w.p.LockCount()) {
			if w.Standing(s.Client, lock).Session == session {
				w.disbelieve(s.Client, lock, ByRelease)
			}
		}
		w.stopWaits(s.Client, session, w.Now)
		for server := range int32(w.p.Settings.Servers) {
			w.cutSession(s.Client, session, server)
		}
	}
	w.ask(Op{Verb: Disconnect, Step: i, Session: session})
}

// settledSession ends a connect, a keepalive or a disconnect at its client. A session is lost when so many servers say that it is
// over that no quorum can have it; a client that reaches too few of them learns nothing.
func (w *World) settledSession(o *Op, good, heard bool) {
	gone := w.gone(o)
	o.Outcome = Unheard
	switch {
	case o.Verb == Connect && good:
		o.Outcome = Connected
	case o.Verb == Connect && heard:
		o.Outcome = Denied
	case o.Verb == Keepalive && good:
		o.Outcome = Renewed
	case o.Verb == Keepalive && gone:
		o.Outcome = Lost
	case o.Verb == Disconnect && good:
		o.Outcome = Released
	case o.Verb == Disconnect && heard:
		o.Outcome = Expired
	}
	w.rec.Asks[o.Index].Decided, w.rec.Asks[o.Index].Outcome = w.Now, o.Outcome
	if o.Outcome == Lost && w.ignoresRefusal(o) {
		w.settled(o)
		return
	}
	if o.Outcome == Unheard && o.Background {
		w.retrySooner(o)
	}
	told := false
	if o.Session != stray {
		link := w.link(o.Client, o.Session)
		if told = link.LossTold; o.Outcome == Connected || o.Outcome == Lost {
			link.LossTold = o.Outcome == Lost
		}
		if gone && o.Verb != Disconnect { // a new session under the old id has none of the old one's locks
			w.sessionLost(o)
		}
		if o.Outcome == Connected {
			link.Opened = o.Sent
		}
		if o.Outcome == Connected || o.Outcome == Renewed && link.TTL != 0 && !link.LossTold {
			w.sessionGoesOn(o, link)
		}
		if s := &w.p.Steps[o.Step]; o.Outcome == Connected && s.Watchdog > 0 {
			link.Beats++
			link.Beat = link.Beats
			w.pushKeepalive(o.Step, o.Client, link.Beat, w.Now.Tick+s.Watchdog)
		}
	}
	w.settled(o)
	if gone && o.Session != stray && o.Verb != Disconnect {
		w.stopWaits(o.Client, o.Session, o.Sent)
	}
	if !o.Background {
		w.outcome(o.Step, o.Outcome)
	} else if o.Outcome == Lost && !told {
		w.outcome(o.Step, Lost)
	}
}

// gone tells whether a client heard from so many servers that its session is not there that no quorum can have it.
func (w *World) gone(o *Op) bool {
	return o.Session != 0 && w.p.Settings.Servers-int(o.Gone) < w.p.Settings.Quorum
}

// sessionGoesOn lets a client count on its session, and on the locks that it has in it, from the send of what was answered.
func (w *World) sessionGoesOn(o *Op, link *Link) {
	link.ValidUntil = max(link.ValidUntil, o.SentClock.Plus(w.p.Settings.trusted(link.TTL)))
	w.resetDeadline(o, link.step, link.TTL)
	for lock := range int32(w.p.LockCount()) {
		c := w.Standing(o.Client, lock)
		granted := c.Belief != None && w.rec.Beliefs[c.Belief].By == Acquire // possibly before the connect was answered
		if c.Session == o.Session && (c.ValidUntil != NoLease || granted) {
			c.ValidUntil = link.ValidUntil
		}
	}
}

// sessionLost is a client that learns that its session is over: it has lost the locks that it had in it when it asked, and sends no
// more keepalives. What it asked before its last connect is no news.
func (w *World) sessionLost(o *Op) {
	if o.Session == stray {
		return
	}
	link := w.link(o.Client, o.Session)
	if o.Sent.Before(link.Opened) {
		return
	}
	link.ValidUntil, link.Beat = NoLease, 0
	if o.Verb != Connect {
		link.ended = w.Now
	}
	w.loseLocks(o.Client, o.Session, o.Sent, BySession)
}

// pushKeepalive queues the next keepalive of a connect, up to the horizon.
func (w *World) pushKeepalive(step, client, beat int32, at Tick) {
	if at <= w.Horizon {
		w.Push(Item{Tick: at, Line: w.p.Steps[step].Line, Server: None, Client: client, Kind: ItemKeep, Of: step, Arg: beat})
	}
}

// beats tells whether the keepalives that an item belongs to were not stopped or replaced since.
func (w *World) beats(it *Item) bool {
	return w.link(it.Client, w.p.SessionOf(w.p.Steps[it.Of].Owner)).Beat == it.Arg
}

// beat sends a keepalive in the background, and queues the next one; in a pause it only queues.
func (w *World) beat(it *Item, send bool) {
	if !w.beats(it) {
		return
	}
	s := &w.p.Steps[it.Of]
	w.pushKeepalive(it.Of, it.Client, it.Arg, it.Tick+s.Watchdog)
	if send {
		w.startTrying(it.Client, None, w.p.SessionOf(s.Owner))
		w.keepalive(it.Of, w.p.SessionOf(s.Owner), true)
	}
}

// forgetLinks lets a client that crashes keep no session any more.
func (w *World) forgetLinks(client int32) {
	for session := int32(1); session <= int32(len(w.p.Sessions)); session++ {
		link := w.link(client, session)
		*link = Link{ValidUntil: NoLease, Beats: link.Beats}
	}
}
