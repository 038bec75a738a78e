package engine

// A server has one place for a lease of a lock. It has one for each permit where the lock has permits, and one for each owner that asks
// where the lock can be shared. Each place is a part of the server, as those for other locks are: what befalls the server befalls it too.

// Places gives how many leases of a lock a server can have at once.
func (p *Program) Places(lock int32) int { return max(p.SettingsOf(lock).Permits, p.Sharers(lock), 1) }

// Sharers counts the owners that ask for a lock, if some acquire shares it; else it is 0. An owner has one lease at most at a server.
func (p *Program) Sharers(lock int32) int {
	if !p.Shares() {
		return 0
	}
	shared := false
	for i := range p.Steps {
		shared = shared || p.Steps[i].Shared && p.Asks(int32(i), lock)
	}
	if !shared {
		return 0
	}
	n, seen := 0, make([]bool, len(p.Owners))
	ask := func(owner int32) {
		if owner != None && !seen[owner] {
			seen[owner] = true
			n++
		}
	}
	for i := range p.Steps {
		if s := &p.Steps[i]; (s.Verb == Acquire || s.Verb == Renew) && p.Asks(int32(i), lock) {
			ask(s.Owner)
		}
	}
	for _, owner := range p.Sessions {
		ask(owner)
	}
	return n
}

// Shares tells whether some acquire shares its lock.
func (p *Program) Shares() bool {
	for i := range p.Steps {
		if p.Steps[i].Shared {
			return true
		}
	}
	return false
}

// Asks tells whether a step is about a lock, as one of those that it takes.
func (p *Program) Asks(step, lock int32) bool {
	for l := range p.LocksOf(&p.Steps[step]) {
		if l == lock {
			return true
		}
	}
	return false
}

// addPlaces lays out the places after the first ones, and links those of a server and a lock.
func (w *World) addPlaces() {
	n := int32(w.p.Settings.Servers)
	for lock := range int32(w.p.LockCount()) {
		before, places := lock*n, w.p.Places(lock)
		for place := 1; place < places; place++ {
			row := int32(len(w.Servers))
			for sv := range n {
				w.Servers = append(w.Servers, Server{Lock: lock, Place: int32(place), Lease: None, Owner: None, Crash: None, Still: None, Op: None})
				w.Servers[before+sv].Next = row + sv
			}
			before = row
		}
	}
}

// next gives the next place for the same lock at the same server, None after the last one.
func (w *World) next(part int32) int32 {
	if n := w.Servers[part].Next; n != 0 {
		return n
	}
	return None
}

// firstPlace gives the first place for the same lock at the same server: the part that the record names.
func (w *World) firstPlace(part int32) int32 {
	if s := &w.Servers[part]; s.Place > 0 {
		n := int32(w.p.Settings.Servers)
		return s.Lock*n + part%n
	}
	return part
}

// placeOf gives the place that a lease of the record has, or had.
func (w *World) placeOf(l *Lease) int32 {
	part := l.Server
	for range l.Place {
		part = w.next(part)
	}
	return part
}

// place gives the one of several places at a server that a request is about: that of the asker's own living lease, else one that is free for it, else
// one that refuses it. A lock with permits refuses nobody while a place is free; a lock that is shared has no free place while a
// lease is in the way. Of several that refuse it is the one that was taken first.
func (w *World) place(o *Op, sv int32) int32 {
	set := w.p.SettingsOf(o.Lock)
	const own, empty, over = 3, 2, 1
	free, best, taken, living := None, 0, None, false
	for part := sv; part != None; part = w.next(part) {
		s := &w.Servers[part]
		if s.Live && s.Due <= w.Now.Tick {
			w.Settle(part)
		}
		if s.Place%placesPerRequest == placesPerRequest-1 {
			w.requests++
		}
		mine, lives, rank := s.Held && s.Owner == o.Owner, s.Live, 0
		if set.Judge != JudgeServer {
			lives = s.Held && !w.over(s, o.SentClock, o.ttlFor(s), 0)
		}
		switch {
		case mine && lives:
			return part
		case !s.Held:
			rank = empty
		case s.Shared && o.Shared && !mine: // it is in nobody's way
		case s.Shared && o.Shared || !lives && w.over(s, o.SentClock, o.ttlFor(s), set.LockDelay):
			if rank = over; mine {
				rank = own
			}
		case taken == None || lives && !living || lives == living && s.Lease < w.Servers[taken].Lease:
			taken, living = part, lives
		}
		if rank > best {
			free, best = part, rank
		}
	}
	anybodys := !set.OwnerCheck && (o.Verb == Release || o.Verb == Renew)
	if taken != None && (free == None || set.Permits <= 1 || anybodys) {
		return taken
	}
	if free == None {
		return sv // somebody else's lease refuses whoever has no place
	}
	return free
}

// delay is how long the lock stays closed for an asker after a lease ran out. Between two who share it there is no delay: the one who
// comes does nothing that could meet a late write.
func (s *Settings) delay(at *Server, o *Op) Tick {
	if at.Shared && o.Shared {
		return 0
	}
	return s.LockDelay
}

// owns tells whether the asker's lease lives at a place.
func (w *World) owns(s *Server, o *Op) bool {
	return s.Held && s.Owner == o.Owner && !w.over(s, o.SentClock, o.ttlFor(s), 0)
}

// covers tells whether the asker's lease lives at a place and is as much as it asks for: one that is shared is not the whole lock.
func (w *World) covers(s *Server, o *Op) bool { return (o.Shared || !s.Shared) && w.owns(s, o) }

// clear takes away what else a server has of a lock when an operation gets a lease that cannot stand beside it. What lives is stolen, or
// over for the asker alone.
func (w *World) clear(o *Op, part int32) {
	if w.p.SettingsOf(o.Lock).Permits > 1 {
		return
	}
	for other := w.firstPlace(part); other != None; other = w.next(other) {
		if s := &w.Servers[other]; other != part && s.Held && !(s.Shared && o.Shared) {
			why := ByTakeover
			if !w.over(s, o.SentClock, o.TTL, 0) {
				why = BySteal
			}
			w.drop(other, why)
		}
	}
}

// cutOthers ends what a client may rely on at a server's other places, since it released, but for the leases that it has there under
// another owner id.
func (w *World) cutOthers(client, part int32) {
	for other := w.firstPlace(part); other != None; other = w.next(other) {
		if s := &w.Servers[other]; other != part && (!s.Live || w.rec.Leases[s.Lease].Client != client) {
			w.cutPromises(client, other)
		}
	}
}
