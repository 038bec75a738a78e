package engine

// nesting counts the re-entries of a lock. Client and servers count separately, so a lost message can make them disagree.
type nesting struct {
	depth    int32 // acquires beyond the first that are not yet released
	upgraded int32 // the depth at which a shared lock became exclusive; 0 if it did not
}

func (n *nesting) enter(upgrade bool) {
	if n.depth++; upgrade {
		n.upgraded = n.depth
	}
}

// exit undoes the innermost acquire, and reports whether that was an upgrade.
func (n *nesting) exit() bool {
	if n.depth--; n.upgraded <= n.depth {
		return false
	}
	n.upgraded = 0
	return true
}

// countGrant counts a grant at its client, before the belief begins.
func (w *World) countGrant(c *Standing, a *Attempt) {
	if c.Belief != None && (a.Again || a.Upgrade) {
		c.nesting.enter(a.Upgrade)
	} else {
		c.nesting = nesting{}
	}
}

// releaseNested undoes one re-entry. The client goes on believing and renewing.
func (w *World) releaseNested(i, lock int32, background bool) {
	s := &w.p.Steps[i]
	if c := w.Standing(s.Client, lock); c.nesting.exit() {
		c.Shared = true
		w.exchange(s.Client, lock)
		w.believe(s.Client, lock, s.Line, Acquire)
	}
	w.ask(Op{Verb: Release, Step: i, Lock: lock, Background: background, nested: true})
}

// exitAt undoes one re-entry at a server, and reports whether there was one.
func (w *World) exitAt(part int32) bool {
	s := &w.Servers[part]
	if s.nesting.depth == 0 {
		return false
	}
	if s.nesting.exit() && s.Live {
		w.downgrade(part)
	}
	return true
}

// uncount takes back the re-entry of an attempt that failed.
func (w *World) uncount(o *Op, v *Vote) {
	part := w.placeOf(&w.rec.Leases[v.Lease])
	w.Settle(part)
	if s := &w.Servers[part]; !v.Returned && s.Crash == None && !w.isCut(o.Client, v.Server) && s.Live && s.Lease == v.Lease {
		v.Returned = w.exitAt(part)
	}
}

// upgrades reports whether a request would make its owner's shared lease exclusive.
func (w *World) upgrades(s *Server, o *Op) bool {
	return s.Shared && !o.Shared && w.p.SettingsOf(o.Lock).Upgrade && w.owns(s, o)
}

// otherReader returns a place of the same server whose lease prevents an upgrade, or None.
func (w *World) otherReader(part int32, o *Op) int32 {
	for other := w.firstPlace(part); other != None; other = w.next(other) {
		w.Settle(other)
		if s := &w.Servers[other]; other != part && s.Held && !w.over(s, o.SentClock, o.TTL, w.p.SettingsOf(o.Lock).LockDelay) {
			return other
		}
	}
	return None
}

// upgrade replaces a shared lease by an exclusive one with a new token.
func (w *World) upgrade(id, part int32) {
	o, s := &w.Ops[id], &w.Servers[part]
	count := s.nesting
	if s.Live {
		w.endLease(part, w.Now, ByGrant)
	}
	w.cutPromises(o.Client, part)
	w.openLease(id, part)
	s.nesting = count
	s.nesting.enter(true)
	w.rec.Attempts[o.Attempt].Upgrade = true
}

// downgrade replaces a living exclusive lease by a shared one with the same end.
func (w *World) downgrade(part int32) {
	s := &w.Servers[part]
	l := w.rec.Leases[s.Lease]
	w.endLease(part, w.Now, ByGrant)
	w.rec.Leases[s.Lease].Gone = w.Now
	if last := w.LastPromise(l.Client, part); last != None {
		p := w.rec.Promises[last]
		w.cutPromises(l.Client, part)
		p.Shared, p.Start = true, w.Now
		w.rec.Promises = append(w.rec.Promises, p)
		l.Promise = w.chain(l.Client, part)
	}
	l.Shared, l.Start = true, w.Now
	w.rec.Leases = append(w.rec.Leases, l)
	s.Live, s.Shared, s.Lease = true, true, int32(len(w.rec.Leases)-1)
}

// upgrading reports whether a waiter already shares the lock that it waits for.
func (w *World) upgrading(o *Op) bool {
	for sv, end := w.parts(o.Lock); sv < end; sv++ {
		for part := sv; part != None; part = w.next(part) {
			if w.Settle(part); w.upgrades(&w.Servers[part], o) {
				return true
			}
		}
	}
	return false
}

// passToUpgrader lets the last reader bypass the queue, since those in front of it wait for its own lease.
func (w *World) passToUpgrader(lock int32) {
	for _, id := range w.Waiters[lock] {
		if o := &w.Ops[id]; !w.shares(o.Client, lock) || !w.upgrading(o) {
			continue
		}
		if at := w.freeFor(&w.Ops[id]); at > w.Now.Tick {
			w.wake(lock, at)
		} else if w.takeTurn(id) {
			return
		}
	}
}
