package engine

// Server is a place for a lease at a lock server, for one lock, with the server's token counter and its clock. The lease's state stays
// after its end (held without live), because with judge caller or lock-delay a later asker still looks at it.
type Server struct {
	Lock  int32
	Place int32 // 0 is the first, whose token counter is that of them all
	Next  int32 // the next place for this lock, 0 for none
	Clock Clock
	Crash int32 // the fault that has it down, None while it is up
	Still int32 // the fault of its clock that stands because it is down, None for none
	Token int64 // the last number given

	Held     bool // there is lease state
	Live     bool // by its own clock the lease has not ended; once ended, a clock set back does not revive it
	Shared   bool // others may share the lock
	Owner    int32
	Op       int32  // the operation whose vote it is
	Lease    int32  // in the record
	Session  int32  // that its lease belongs to
	Stamp    Tick   // the reading at which it is over
	Due      Tick   // the first true tick at which the server's clock shows that or more
	Ended    Tick   // !live: the server's reading when it ended
	LastVote Tick   // the server's reading at the last vote or renewal
	Edition  int32  // judge observed: of the record, as it is now
	Voters   uint64 // the clients that were voted into the living lease, as bits; a walker asks for them, of at most 64 clients
	ttl      Tick   // of the last vote or renewal
	life     int32  // of the client that opened the lease
	nesting  nesting
}

// Settle ends the lease if the server's clock has passed its end. Leases that end come first in their tick, so a lease
// that is due is closed at the start of the tick even if nobody looked at it then.
func (w *World) Settle(sv int32) {
	if s := &w.Servers[sv]; s.Live && s.Due <= w.Now.Tick {
		w.runOut(sv)
	}
}

// runOut ends a lease that is due.
func (w *World) runOut(sv int32) {
	s := &w.Servers[sv]
	if s.Session != 0 {
		w.settleSession(s.Session, sv)
		return
	}
	w.endLease(sv, Moment{s.Due, 0}, RanOut)
	s.Ended = s.Clock.At(s.Due)
}

// endLease closes the record of the living lease. The lease's state stays; drop forgets it.
func (w *World) endLease(sv int32, at Moment, why Ending) {
	s := &w.Servers[sv]
	s.Live = false
	l := &w.rec.Leases[s.Lease]
	l.End, l.Ended = at, why
	if why == ByRelease || why == ByCrash || why == ByGrant { // the owner ended it
		w.freeVotes(sv)
	}
}

// drop forgets the server's lease, and ends it if it lives.
func (w *World) drop(sv int32, why Ending) {
	s := &w.Servers[sv]
	if s.Live {
		w.endLease(sv, w.Now, why)
	}
	if s.Held {
		w.rec.Leases[s.Lease].Gone = w.Now
	}
	w.Won[sv] = w.Won[sv][:0]
	s.Held, s.Owner = false, None
}

// extend sets when the server's lease is over, counted from a reading; a lease of no tick is over at once.
func (w *World) extend(sv int32, from, ttl Tick) {
	s := &w.Servers[sv]
	s.LastVote = s.Clock.At(w.Now.Tick)
	s.Stamp, s.ttl = from.Plus(ttl), ttl
	if w.observed(s.Lock) {
		w.edit(sv, ttl)
		s.Stamp = Forever
	}
	s.Due = s.Clock.Reaches(s.Stamp, w.Now.Tick)
	l := &w.rec.Leases[s.Lease]
	l.Stamp, l.Voted = s.Stamp, s.LastVote
	if s.Due <= w.Now.Tick {
		w.endLease(sv, w.Now, RanOut)
		s.Ended = s.LastVote
	}
}

// base is the reading from which a ttl counts on the server: its own clock's, or with judge caller the asker's at the send.
func (w *World) base(set *Settings, s *Server, o *Op) Tick {
	if set.Judge == JudgeCaller {
		return o.SentClock
	}
	return s.Clock.At(w.Now.Tick)
}

// over tells whether the lease state counts as over, some ticks of delay added, for an asker whose clock shows a reading. With judge
// observed it never is; see outwaited.
func (w *World) over(s *Server, reading, ttl, delay Tick) bool {
	switch set := w.p.SettingsOf(s.Lock); set.Judge {
	case JudgeCaller:
		return reading >= s.Stamp.Plus(delay)
	case JudgeCallerTTL:
		return s.Clock.At(w.Now.Tick) >= s.LastVote.Plus(set.TTL(ttl)).Plus(delay)
	}
	return !s.Live && (delay == 0 || s.Clock.At(w.Now.Tick) >= s.Ended+delay)
}

// ttlFor returns the ttl by which a request judges a lease under judge caller-ttl. A release or a check names none. It uses the ttl
// that the lease was given, and for another owner's lease that of its client's last grant or good renewal, if there was one.
func (o *Op) ttlFor(s *Server) Tick {
	if (o.Verb == Release || o.Verb == Check) && (s.Owner == o.Owner || o.TTL == 0) {
		return s.Stamp.Plus(-s.LastVote)
	}
	return o.TTL
}

// openLease gives the server's lock to an operation: a new number, a new lease, a new promise.
func (w *World) openLease(id, sv int32) {
	o := &w.Ops[id]
	s := &w.Servers[sv]
	if s.Live {
		w.endLease(sv, w.Now, ByTakeover)
	}
	if s.Held {
		w.rec.Leases[s.Lease].Gone = w.Now
	}
	if s.Place > 0 || s.Next > 0 {
		w.clear(o, sv)
	}
	set, token, first := w.p.SettingsOf(o.Lock), int64(0), w.firstPlace(sv)
	if set.Tokens == TokensCounters {
		counter := &w.Servers[first].Token
		*counter++
		token = *counter
	}
	s.Shared, s.Session, s.life, s.nesting = o.Shared, 0, o.Life, nesting{}
	if o.Verb == Acquire {
		s.Session = o.Session
	}
	w.rec.Leases = append(w.rec.Leases, Lease{
		Server: first, Place: s.Place, Shared: s.Shared, Client: o.Client, Owner: o.Owner, Token: token, Attempt: o.Attempt, Line: o.Line,
		Session: s.Session, Promise: w.promise(o, sv, token), Start: w.Now, End: Never(), Gone: Never(), Outlived: Never(),
	})
	w.Won[sv] = w.Won[sv][:0]
	s.Held, s.Live, s.Owner, s.Op, s.Voters = true, true, o.Owner, id, 1<<o.Client
	s.Lease = int32(len(w.rec.Leases) - 1)
	w.lengthen(sv, o)
}

// lengthen sets when a lease is over: its ttl from now on, or with its session.
func (w *World) lengthen(sv int32, o *Op) {
	s := &w.Servers[sv]
	if s.Session != 0 {
		w.extend(sv, w.session(s.Session, sv).Stamp, 0)
		return
	}
	set := w.p.SettingsOf(o.Lock)
	w.extend(sv, w.base(set, s, o), set.TTL(o.TTL))
}

// moveLease moves the end of a lease that the judge counts as living. If it had ended by the server's own clock, the
// record gets a new stretch of it.
func (w *World) moveLease(sv int32, o *Op) {
	s := &w.Servers[sv]
	l := w.rec.Leases[s.Lease]
	if !s.Live {
		w.rec.Leases[s.Lease].Gone = w.Now
		l.Start, l.End, l.Ended, l.Line = w.Now, Never(), Open, o.Line
		w.rec.Leases = append(w.rec.Leases, l)
		s.Lease = int32(len(w.rec.Leases) - 1)
		s.Live, s.Voters = true, 1<<l.Client
	}
	if o.Verb == Acquire && s.Session != o.Session { // the holder asks again, in another way than before
		s.Session, w.rec.Leases[s.Lease].Session = o.Session, o.Session
	}
	w.lengthen(sv, o)
	if p := w.LastPromise(o.Client, sv); p != None {
		w.rec.Promises[p].End, w.rec.Promises[p].Ended = w.promised(o, sv)
		w.rec.Promises[p].Session = s.Session
		return
	}
	w.promise(o, sv, w.rec.Leases[s.Lease].Token)
}

// renewAt is a server's answer to a renewal.
func (w *World) renewAt(id, sv int32) Answer {
	o := &w.Ops[id]
	s := &w.Servers[sv]
	a := Answer{Vote: None}
	set := w.p.SettingsOf(o.Lock)
	living := s.Held && !w.over(s, o.SentClock, o.TTL, 0)
	switch {
	case living && (s.Owner == o.Owner || !set.OwnerCheck):
		w.moveLease(sv, o)
		a.Yes, a.Token = true, w.rec.Leases[s.Lease].Token
	case o.Recreate && (!s.Held || w.over(s, o.SentClock, o.TTL, set.delay(s, o))) && !w.someoneWaits(o.Lock):
		o.Remade = true
		w.openLease(id, sv)
		a.Yes, a.Token = true, w.rec.Leases[s.Lease].Token
	default:
		return a
	}
	w.counted(id, a.Token)
	if o.Number != 0 && o.Remade {
		w.numberLease(s.Lease, o.Number)
	}
	return a
}

// releaseAt is a server's answer to a release: whether it freed the lock, or another owner has it and keeps it. A lease that has
// run out is beyond it, and changes no record. What the client was promised after the send is over here, where the release takes
// effect, also if nothing is left to free: only a lease that the client has under another owner id is none of this release's
// business.
func (w *World) releaseAt(o *Op, sv int32) (freed, taken bool) {
	s := &w.Servers[sv]
	switch {
	case !s.Held || w.over(s, o.SentClock, o.ttlFor(s), 0):
	case s.Owner == o.Owner && w.p.SettingsOf(o.Lock).Counted && w.exitAt(sv):
		w.rec.Asks[o.Index].Kept = true
		return true, false
	case s.Owner == o.Owner:
		w.drop(sv, ByRelease)
		freed = true
	case !w.p.SettingsOf(o.Lock).OwnerCheck:
		w.drop(sv, ByOther)
		freed = true
	case w.rec.Leases[s.Lease].Client == o.Client:
		return false, true
	default:
		taken = true
	}
	w.cutPromises(o.Client, sv)
	if s.Place > 0 || s.Next > 0 {
		w.cutOthers(o.Client, sv)
	}
	return freed, taken
}

// parts gives the first of the servers' parts for a lock, and the one behind the last.
func (w *World) parts(lock int32) (first, end int32) {
	n := int32(w.p.Settings.Servers)
	return lock * n, (lock + 1) * n
}
