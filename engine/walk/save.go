package walk

import (
	"slices"

	"dlock/engine"
)

func (w *Walk) saveClient(out *writer, i int32) {
	c, st := &w.world.Clients[i], w.world.Standing(i, 0)
	active := w.live.active[i] && !c.Crashed
	paused := active && c.PausedUntil > w.world.Now.Tick
	out.flags(active, c.Crashed, st.Belief != engine.None && !w.beliefsAside, active && st.Checked, paused,
		(active || w.waits[i]) && st.Watchdog != 0, active && st.LossTold, w.waits[i] && !c.Crashed)
	for lock := int32(1); lock < w.locks; lock++ {
		st := w.world.Standing(i, lock)
		out.flags(st.Belief != engine.None && !w.beliefsAside, active && st.Checked, active && st.Watchdog != 0, active && st.LossTold)
	}
	if !active {
		if w.waits[i] && !c.Crashed {
			for lock := range w.locks {
				out.num(int64(w.alike.client(w.world.Standing(i, lock).Owner)))
			}
			out.clock(&c.Clock)
		}
		return
	}
	if paused {
		out.tick(c.PausedUntil)
		line := int32(0)
		if c.DeferTo == c.PausedUntil {
			line = w.alike.line(w.p, i, c.DeferLine)
		}
		out.num(int64(line))
	}
	for r := range w.resources {
		copied := w.world.CopyOf(i, r)
		out.num(w.live.slot(copied.Value))
		out.num(w.live.rank.version(r, copied.Version))
	}
	for lock := range w.locks {
		st := w.world.Standing(i, lock)
		out.num(w.live.rank.token(lock, st.Token))
		out.num(int64(w.alike.client(st.Owner)))
		if w.uses.callerTTL {
			out.num(int64(st.TTL) + 1)
		}
		if w.uses.valid {
			w.saveValid(out, c, st)
		}
	}
	out.clock(&c.Clock)
	if w.uses.told {
		for lock := range w.locks {
			st := w.world.Standing(i, lock)
			out.flags(w.wishes(i, lock), st.Belief != engine.None && w.rec.Beliefs[st.Belief].Learned())
		}
	}
}

// saveValid writes how long a client's lease runs by its own reckoning. What has run out stays so, unless a clock may be set back.
func (w *Walk) saveValid(out *writer, c *engine.Client, st *engine.Standing) {
	if st.ValidUntil == engine.NoLease || !w.uses.clocks && c.Clock.At(w.world.Now.Tick) >= st.ValidUntil {
		out.byte(0)
		return
	}
	out.byte(1)
	out.tick(st.ValidUntil)
}

// wishes tells whether a client that does not believe wants a lock. While it believes its wish makes no difference: both end
// together.
func (w *Walk) wishes(client, lock int32) bool {
	st := w.world.Standing(client, lock)
	return st.Belief == engine.None && st.Wants != 0
}

func (w *Walk) saveServer(out *writer, sv int32) {
	s := &w.world.Servers[sv]
	w.world.Settle(sv)
	matters := w.matters(s)
	op := engine.None
	if matters && s.Op != engine.None && int(s.Op) < len(w.live.opRank) {
		op = w.live.opRank[s.Op]
	}
	out.flags(matters, s.Live, s.Crash != engine.None, op != engine.None, s.Still != engine.None)
	out.num(w.live.rank.token(s.Lock, s.Token))
	if s.Lock == 0 { // a server's clock is one for all of its parts
		out.clock(&s.Clock)
	}
	if !matters {
		return
	}
	if op != engine.None {
		out.num(int64(op))
	}
	l := &w.rec.Leases[s.Lease]
	out.num(int64(w.alike.client(s.Owner)))
	out.num(int64(w.alike.client(l.Client)))
	out.num(w.live.rank.token(s.Lock, l.Token))
	out.tick(s.Stamp)
	if !s.Live {
		out.tick(s.Ended)
	}
	if w.uses.callerTTL {
		out.tick(s.LastVote)
	}
	out.num(int64(w.alike.clients(s.Voters)))
}

// matters tells whether anybody still looks at the server's lease: by its own clock a lease that ended is forgotten, unless
// lock-delay keeps the server closed.
func (w *Walk) matters(s *engine.Server) bool {
	return s.Held && (s.Live || w.uses.ended)
}

// openVote tells whether a vote is one that an attempt may still have to give back.
func (w *Walk) openVote(o *engine.Op, v *engine.Vote) bool {
	return v.Attempt == o.Attempt && v.Kind == engine.VoteYes && !v.Returned
}

func (w *Walk) savePromises(out *writer) {
	w.live.proms = w.live.proms[:0]
	for n := range int32(len(w.world.Clients)) {
		row := int(w.alike.inClient(n)) * len(w.world.Servers)
		for _, newest := range w.world.Held[row : row+len(w.world.Servers)] {
			first := len(w.live.proms)
			for p := newest; p != engine.None; p = w.world.Chain[p] {
				if w.world.Now.Before(w.rec.Promises[p].End) && w.rec.Promises[p].End.Tick > w.world.Now.Tick {
					w.live.proms = append(w.live.proms, p)
				}
			}
			if len(w.live.proms) > first+1 {
				slices.Reverse(w.live.proms[first:]) // the oldest first, as Restore builds the chain
			}
		}
	}
	out.num(int64(len(w.live.proms)))
	for _, p := range w.live.proms {
		pr := &w.rec.Promises[p]
		out.num(int64(w.alike.client(pr.Client)))
		out.num(int64(pr.Server))
		out.tick(pr.End.Tick)
	}
}

func (w *Walk) promiseRank(p int32) int64 {
	for i, q := range w.live.proms {
		if q == p {
			return int64(i) + 1
		}
	}
	return 0
}

func (w *Walk) saveOp(out *writer, o *engine.Op) {
	out.byte(byte(o.Verb))
	out.num(int64(w.alike.step(w.p, o.Step)))
	out.num(int64(w.alike.client(o.Client)))
	out.num(int64(w.alike.client(o.Owner)))
	if w.locks > 1 {
		out.num(int64(o.Lock))
	}
	out.tick(o.Sent.Tick)
	out.tick(o.SentClock)
	out.num(int64(o.TTL) + 1)
	out.flags(o.Background, o.Recreate, o.Again, o.Remade, o.Decided, o.GaveUp)
	outcome := o.Outcome
	if outcome == engine.Taken {
		outcome = engine.Expired // no block tells them apart
	}
	out.byte(byte(outcome))
	for _, n := range [...]int32{o.Asked, o.Out, o.Doomed, o.Yes, o.No, o.Cast} {
		out.num(int64(n))
	}
	out.num(w.live.rank.token(o.Lock, o.Token))
	out.num(w.live.rank.token(o.Lock, o.Best))
	out.num(w.live.rank.token(o.Lock, o.Number))
	if w.p.SettingsOf(o.Lock).FenceAt == engine.FenceAtGrant {
		out.flag(o.CastAt == w.world.Now.Tick)
	}
	switch o.Verb {
	case engine.Acquire:
		out.num(int64(w.live.trialNo[o.Trial]))
		fresh := o.Grant != engine.None && w.rec.Grants[o.Grant].Heard.Tick == w.world.Now.Tick
		out.flag(fresh)
		out.flag(w.world.LearnedSince(o))
		w.saveVotes(out, o)
		w.savePast(out, o)
	case engine.Read:
		r := &w.rec.Reads[o.Index]
		out.num(w.live.slot(r.Value))
		out.num(w.live.rank.version(r.Of, r.Version))
		out.num(w.live.rank.token(o.Lock, r.Token))
		out.flag(r.Applied.Tick != engine.Forever)
	case engine.Append, engine.Write, engine.Do:
		r := &w.rec.Writes[o.Index]
		out.num(w.live.slot(r.Value))
		out.num(w.live.rank.version(r.Of, r.Base))
		out.num(w.live.rank.version(r.Of, r.Version))
		out.num(w.live.rank.token(o.Lock, r.Token))
		out.flags(r.Accepted, r.Applied.Tick != engine.Forever)
		out.byte(byte(r.Reason))
	case engine.Check, engine.Renew:
		out.flag(w.wishes(o.Client, o.Lock) && o.Wants == w.world.Standing(o.Client, o.Lock).Wants)
	}
}

func (w *Walk) saveVotes(out *writer, o *engine.Op) {
	n := 0
	for i := o.First; i < int32(len(w.rec.Votes)); i++ {
		if w.openVote(o, &w.rec.Votes[i]) {
			n++
		}
	}
	out.num(int64(n))
	for i := o.First; i < int32(len(w.rec.Votes)); i++ {
		v := &w.rec.Votes[i]
		if !w.openVote(o, v) {
			continue
		}
		out.num(int64(v.Server))
		s := &w.world.Servers[v.Server]
		count := w.mayBeOrphan(o)
		out.flags(v.Heard != engine.Forever, v.Lost, w.matters(s) && s.Lease == v.Lease, count && v.Freed,
			count && w.wonHere(v.Server, o.Attempt) == i)
		out.num(w.live.rank.token(o.Lock, v.Token))
		out.num(w.promiseRank(w.rec.Leases[v.Lease].Promise))
	}
	w.saveAgain(out, o)
}

func (w *Walk) saveItem(out *writer, it *engine.Item) {
	out.byte(byte(it.Kind))
	out.tick(it.Tick)
	out.num(int64(w.alike.line(w.p, w.whose(it), it.Line)))
	out.num(int64(it.Server + 1))
	out.num(int64(w.alike.client(it.Client) + 1))
	out.num(int64(w.alike.hole(it.Hole-1) + 1))
	switch it.Kind {
	case engine.ItemLand, engine.ItemSilent, engine.ItemGiveUp:
		out.num(int64(w.live.opRank[it.Of]))
	case engine.ItemReply:
		out.num(int64(w.live.opRank[it.Of]))
		if it.Arg < 0 {
			out.num(int64(it.Arg))
			return
		}
		a := &w.world.Answers[it.Arg]
		out.num(1)
		out.flag(a.Yes)
		out.num(w.live.rank.token(w.world.Ops[it.Of].Lock, a.Token))
		vote := int64(0)
		if a.Vote != engine.None && w.rec.Votes[a.Vote].Kind == engine.VoteYes && !w.rec.Votes[a.Vote].Returned {
			vote = 1 + int64(w.rec.Votes[a.Vote].Server)
		}
		out.num(vote)
	case engine.ItemPoll:
		out.num(int64(w.live.trialNo[it.Of]))
	default:
		out.num(int64(w.alike.step(w.p, it.Of)))
		if w.uses.restarts && it.Kind == engine.ItemStep {
			out.num(w.lifeOf(it))
		}
		if it.Kind == engine.ItemRenew && w.locks > 1 {
			out.num(int64(it.Lock))
		}
	}
}
