package engine

import "slices"

// vote fills in a server's answer to an acquire, by what it has in the place that the acquire is about. Answer and vote are written in
// place, because copying them was a tenth of a sweep's time.
func (w *World) vote(id, sv, saw int32, a *Answer) {
	o := &w.Ops[id]
	s := &w.Servers[sv]
	set := w.p.SettingsOf(o.Lock)
	n := int32(len(w.rec.Votes))
	w.rec.Votes = append(w.rec.Votes, Vote{})
	v := &w.rec.Votes[n]
	v.Attempt, v.Before, v.Server, v.Holder, v.Lease, v.Applied, v.Heard = o.Attempt, o.Last, w.firstPlace(sv), None, None, w.Now, Forever
	o.Last, a.Vote = n, n
	switch {
	case o.Session != 0 && !w.alive(o.Session, sv):
		v.Stray, a.Gone = true, true
		return
	case set.Reentrant && w.covers(s, o):
		w.moveLease(sv, o)
		s.Voters |= 1 << o.Client
		if set.Counted {
			s.nesting.enter(false)
		}
		v.Kind, v.Token, v.Lease = VoteAgain, w.rec.Leases[s.Lease].Token, s.Lease
	case w.p.Steps[o.Step].Steal:
		if s.Live && !w.over(s, o.SentClock, o.TTL, 0) && !w.outwaited(o, sv, saw, 0) {
			w.endLease(sv, w.Now, BySteal)
		}
		w.openLease(id, sv)
		v.Kind, v.Token, v.Lease = VoteYes, w.rec.Leases[s.Lease].Token, s.Lease
	case set.Upgrade && w.upgrades(s, o):
		if other := w.otherReader(sv, o); other != None {
			if reader := &w.Servers[other]; !w.over(reader, o.SentClock, o.TTL, 0) {
				v.Holder = w.rec.Leases[reader.Lease].Client
			}
			return
		}
		w.upgrade(id, sv)
		v.Kind, v.Token, v.Lease = VoteYes, w.rec.Leases[s.Lease].Token, s.Lease
	case s.Held && !w.over(s, o.SentClock, o.TTL, set.delay(s, o)) && !w.outwaited(o, sv, saw, set.LockDelay):
		v.Kind = VoteNo
		if !w.over(s, o.SentClock, o.TTL, 0) && !w.outwaited(o, sv, saw, 0) {
			v.Holder = w.rec.Leases[s.Lease].Client
		}
		return
	case w.someoneWaits(o.Lock) && !o.Wait:
		v.Kind, v.Queue = VoteNo, true
		return
	default:
		w.openLease(id, sv)
		v.Kind, v.Token, v.Lease = VoteYes, w.rec.Leases[s.Lease].Token, s.Lease
	}
	w.Won[sv] = append(w.Won[sv], n)
	if set.Reentrant && o.Cast < w.quorum(o) {
		o.Again = v.Kind == VoteAgain && (o.Cast == 0 || o.Again)
	}
	w.counted(id, v.Token)
	if set.Tokens == TokensOrdered {
		v.Token = o.Number
		if o.Number != 0 {
			w.numberLease(v.Lease, o.Number)
		}
	}
	a.Yes, a.Token = true, v.Token
}

// AddVote records a vote of an acquire and gives its place.
func (w *World) AddVote(o *Op, v Vote) int32 {
	v.Attempt, v.Before = o.Attempt, o.Last
	w.rec.Votes = append(w.rec.Votes, v)
	o.Last = int32(len(w.rec.Votes) - 1)
	return o.Last
}

// someVotes is room for the votes of an acquire that asks as many servers as most do.
type someVotes [8]int32

// votesOf adds the places of an acquire's votes to some room, the first one first. Those of others between them can be very many.
func (w *World) votesOf(o *Op, votes []int32) []int32 {
	for i := o.Last; i != None; i = w.rec.Votes[i].Before {
		votes = append(votes, i)
	}
	slices.Reverse(votes)
	return votes
}

// unanswered records that a request never lands, or lands at a server that is down.
func (w *World) unanswered(o *Op, sv int32, landed Moment) {
	switch {
	case o.Wait:
	case o.Verb == Acquire:
		w.AddVote(o, Vote{Server: sv, Kind: VoteNothing, Holder: None, Lease: None,
			Applied: Never(), Heard: Forever, Lost: true})
	case w.Replies:
		w.rec.Replies = append(w.rec.Replies, Reply{Ask: o.Index, Server: sv, Applied: landed, Heard: Forever})
	}
}

// noVotes forgets the votes for all leases.
func (w *World) noVotes() {
	for sv := range w.Won {
		w.Won[sv] = w.Won[sv][:0]
	}
}

// freeVotes notes for the votes for a server's lease that a release ends it.
func (w *World) freeVotes(sv int32) {
	for _, i := range w.Won[sv] {
		v := &w.rec.Votes[i]
		v.Freed = true
		if w.walker != nil && (!v.Returned || v.Late) {
			w.walker.VoteBack(v.Attempt)
		}
	}
}

// counted takes a vote that was cast into account: the one that makes the quorum is the moment of the grant.
func (w *World) counted(id int32, token int64) {
	o := &w.Ops[id]
	o.Cast++
	o.Best = max(o.Best, token)
	if o.Attempt != None {
		w.rec.Attempts[o.Attempt].Yes = o.Cast
	}
	w.cast(id)
}

// cast does what follows from the votes cast once they are a quorum.
func (w *World) cast(id int32) {
	o := &w.Ops[id]
	set, quorum := w.p.SettingsOf(o.Lock), w.quorum(o)
	if o.Cast < quorum {
		return
	}
	if o.Cast == quorum {
		o.CastAt = w.Now.Tick
		if w.walker != nil && o.Verb == Acquire {
			w.walker.QuorumCast(o.Attempt)
		}
	}
	if o.Attempt != None && o.Cast == quorum {
		if set.Reentrant {
			n, _ := w.hadBefore(id)
			o.Again = n >= set.Quorum || o.Again && int(o.Cast) >= set.Quorum
		}
		w.rec.Attempts[o.Attempt].Cast, w.rec.Attempts[o.Attempt].Again = w.Now, o.Again
	}
	fresh := o.Verb == Acquire || o.Remade
	if set.Tokens == TokensOrdered && fresh && o.Number == 0 {
		w.number(id)
	}
	// A vote that is cast later raises the fence when it is heard as a part of the grant, or not at all: its number may never
	// become the grant's.
	if fresh && o.CastAt == w.Now.Tick {
		w.fenceGrant(o.Lock, o.Best)
	}
}

// fenceGrant tells what a lock protects of a grant's token, where it learns tokens that early.
func (w *World) fenceGrant(lock int32, token int64) {
	if w.p.SettingsOf(lock).FenceAt != FenceAtGrant {
		return
	}
	for i := range w.Resources {
		if r := &w.Resources[i]; w.p.GuardOf(int32(i)) == lock {
			r.Highest = max(r.Highest, token)
		}
	}
}

// hadBefore counts the leases that the asker's owner has without what the operation has won, and gives their highest token. A quorum of
// them makes its grant that of a holder who asks again; a single one that is left over from an earlier attempt does not.
func (w *World) hadBefore(id int32) (n int, token int64) {
	o := &w.Ops[id]
	for sv, end := w.parts(o.Lock); sv < end; sv++ {
		for part := sv; part != None; part = w.next(part) {
			w.Settle(part)
			if s := &w.Servers[part]; s.Crash == None && s.Op != id && (w.covers(s, o) || w.endedBy(s, o)) {
				n++
				token = max(token, w.rec.Leases[s.Lease].Token)
				break
			}
		}
	}
	return n, token
}

// endedBy tells whether a reentrant vote has just ended the asker's own lease, by moving its end to the present.
func (w *World) endedBy(s *Server, o *Op) bool {
	return s.Held && s.Owner == o.Owner && w.rec.Leases[s.Lease].End == w.Now
}

// number gives an operation whose quorum is cast its place in the ordered log; a reentrant one keeps the one it has.
func (w *World) number(id int32) {
	o := &w.Ops[id]
	switch {
	case o.Again:
		_, had := w.hadBefore(id)
		o.Number = max(had, o.Best)
	case o.Outcome == Renewed: // its client has the answer already, and would never hear of a new number
		o.Number = o.Best
	}
	if o.Number == 0 {
		w.Ordered[o.Lock]++
		o.Number = w.Ordered[o.Lock]
	}
	o.Best = o.Number
	for sv, end := w.parts(o.Lock); sv < end; sv++ {
		for part := sv; part != None; part = w.next(part) {
			w.Settle(part)
			if s := &w.Servers[part]; s.Held && s.Op == id || o.Verb == Renew && w.owns(s, o) {
				w.numberLease(s.Lease, o.Number)
			}
		}
	}
	var room someVotes
	for _, i := range w.votesOf(o, room[:0]) {
		if v := &w.rec.Votes[i]; v.Kind == VoteYes || v.Kind == VoteAgain {
			v.Token = o.Number
			if v.Kind == VoteAgain { // it may be of an attempt that was never granted, and have no number yet
				w.numberLease(v.Lease, o.Number)
			}
		}
	}
}

// numberLease gives a lease, and the promise that came with it, a token. A lease that was numbered later keeps its own: a vote of an
// earlier acquire can land after a renewal took the lock again.
func (w *World) numberLease(lease int32, token int64) {
	l := &w.rec.Leases[lease]
	if token < l.Token {
		return
	}
	l.Token = token
	if l.Promise != None {
		w.rec.Promises[l.Promise].Token = token
	}
}

// handBack gives back the votes that a failed attempt won, as far as the setting says and the client can know. Votes
// whose answers are still under way are given back when they are heard.
func (w *World) handBack(o *Op) {
	mode := w.p.SettingsOf(o.Lock).Handback
	if mode == HandbackOff || o.Cast == 0 {
		return
	}
	var room someVotes
	for _, i := range w.votesOf(o, room[:0]) {
		v := &w.rec.Votes[i]
		if v.Kind != VoteNo && (v.Heard != Forever || v.Lost && mode == HandbackAll || mode == HandbackEverywhere) {
			w.giveBack(o, i)
		}
	}
}

// giveBack gives back a vote, if it won a lease or counted a re-entry.
func (w *World) giveBack(o *Op, vote int32) {
	switch {
	case vote == None:
	case w.rec.Votes[vote].Kind == VoteYes:
		w.giveBackVote(o, vote)
	case w.rec.Votes[vote].Kind == VoteAgain && w.p.SettingsOf(o.Lock).Counted:
		w.uncount(o, &w.rec.Votes[vote])
	}
}

// giveBackVote frees one vote's lease, if the server is there to hear of it and the lease is still that vote's. Like a late
// release, it changes nothing at a server where the lease has run out.
func (w *World) giveBackVote(o *Op, vote int32) {
	v := &w.rec.Votes[vote]
	s := &w.Servers[v.Server]
	if v.Returned {
		return
	}
	if w.LearnedSince(o) {
		w.disbelieve(o.Client, o.Lock, ByHandback)
	}
	if s.Crash != None || w.isCut(o.Client, v.Server) {
		return
	}
	v.Returned = true
	part := w.placeOf(&w.rec.Leases[v.Lease])
	w.Settle(part)
	s = &w.Servers[part]
	inTime := o.Session == 0 && w.p.SettingsOf(o.Lock).TTL(o.TTL) == 0 // a lease of no tick kept nobody out
	if s.Held && s.Lease == v.Lease && !w.over(s, w.Clients[o.Client].Clock.At(w.Now.Tick), o.TTL, 0) {
		inTime = inTime || s.Live
		if w.exitAt(part) { // the owner has the lock by another acquire too
			return
		}
		w.drop(part, ByHandback)
	}
	v.Late = !inTime
	if w.walker != nil && inTime && !v.Freed {
		w.walker.VoteBack(v.Attempt)
	}
	w.cutPromise(w.rec.Leases[v.Lease].Promise, ByHandback)
}
