package engine

// want notes that a client asks for the lock. What a check or a renewal says from here on may be news of a grant.
func (w *World) want(client, lock int32) {
	c := w.Standing(client, lock)
	if c.Wants == 0 {
		c.Wishes++
		c.Wants = c.Wishes
	}
}

// believe starts a stretch of belief, unless the client believes already. by is what began it, as in
// Belief.
func (w *World) believe(client, lock, line int32, by Verb) {
	c := w.Standing(client, lock)
	if c.Belief != None {
		return
	}
	w.rec.Beliefs = append(w.rec.Beliefs, Belief{Client: client, Lock: lock, Shared: c.Shared, By: by, Start: w.Now, End: Never(), Line: line})
	c.Belief = int32(len(w.rec.Beliefs) - 1)
}

// shares tells whether a client believes that it shares a lock.
func (w *World) shares(client, lock int32) bool {
	b := w.Standing(client, lock).Belief
	return b != None && w.rec.Beliefs[b].Shared
}

// exchange ends the belief of a client that is granted the lock in the other way, alone or shared, so that a new one begins.
func (w *World) exchange(client, lock int32) {
	if c := w.Standing(client, lock); c.Belief != None && w.shares(client, lock) != c.Shared {
		b := &w.rec.Beliefs[c.Belief]
		b.End, b.Ended = w.Now, ByGrant
		c.Belief = None
	}
}

// disbelieve ends a belief. What the client knows to be lost is not valid by its own clock either. Its wish for the lock ends
// when it lets go by itself, and when it loses what it believed to have; bad news about a lock that it did not believe to have
// ends no wish.
func (w *World) disbelieve(client, lock int32, why Ending) {
	c := w.Standing(client, lock)
	c.ValidUntil, c.granted, c.nesting = NoLease, 0, nesting{}
	w.disarm(client, lock)
	if c.Belief == None {
		if why == ByRelease || why == ByNotice || why == ByCrash {
			c.Wants = 0
		}
		return
	}
	b := &w.rec.Beliefs[c.Belief]
	b.End, b.Ended = w.Now, why
	c.Belief, c.Wants = None, 0
}

// told lets a client that has asked for the lock and let go of nothing since learn, by a check or a renewal that it sent
// meanwhile, that it has the lock: it believes, and takes the highest token of the leases that said so.
func (w *World) told(o *Op) {
	c := w.Standing(o.Client, o.Lock)
	if c.Belief != None || o.Wants == 0 || o.Wants != c.Wants {
		return
	}
	c.Token = o.Token
	w.believe(o.Client, o.Lock, o.Line, o.Verb)
	w.rec.Beliefs[c.Belief].Token = o.Token
}

// LearnedSince tells whether a check or a renewal told an acquire's client, after the acquire's send, that it has the lock. What
// the acquire won may be what they found; a client that hands it back lets go of it.
func (w *World) LearnedSince(o *Op) bool {
	b := w.Standing(o.Client, o.Lock).Belief
	return b != None && w.rec.Beliefs[b].Learned() && (o.Learned || o.Sent.Before(w.rec.Beliefs[b].Start))
}

// refusedAgain ends the belief of a client whose acquire is denied although the holder's would be granted: so many servers
// refused it that no quorum can have its leases. One who shares the lock and wants it alone is refused by its own leases too.
func (w *World) refusedAgain(o *Op) {
	if set := w.p.SettingsOf(o.Lock); set.Reentrant && set.Servers-int(o.No) < set.Quorum && (o.Shared || !w.shares(o.Client, o.Lock)) {
		w.disbelieve(o.Client, o.Lock, ByDenied)
	}
}
