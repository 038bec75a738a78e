package walk

import (
	"math/bits"

	"dlock/engine"
)

// Restore makes the walk go on from a snapshot as if the present were the given tick. The horizon is for the caller to
// set. The record begins anew: it holds what is still open (leases, promises, beliefs, faults, what is under way) with
// moments of the present, and what happens from here on. It gives what of snap lies behind the state.
func (w *Walk) Restore(snap []byte, now engine.Tick, horizon bool) []byte {
	w.world.Clear(now)
	w.pasts, w.casts, w.settledOps, w.slack = w.pasts[:0], 0, 0, w.slack[:0]
	r := reader{snap, now}
	if w.uses.time {
		r.num()
	}
	if horizon {
		w.world.Horizon = r.tick()
	}
	for h := range w.holes {
		switch n := r.num(); {
		case n == 0:
			w.holes[h] = hole{decided: true}
		case n%2 == 0:
			w.holes[h] = hole{first: int32(n/2 - 1), decided: true}
		default:
			w.holes[h] = hole{first: int32(n / 2)}
		}
	}
	w.beliefsAside = r.flag()
	for i := range w.Granted {
		w.Granted[i] = r.num()
	}
	for i := range w.Accepted {
		w.Accepted[i] = r.num()
	}
	for c := range w.world.Clients {
		w.loadClient(&r, int32(c))
	}
	for sv := range w.world.Servers {
		w.loadServer(&r, int32(sv))
	}
	if w.uses.observed {
		w.loadSights(&r, horizon)
	}
	if w.uses.deadlines {
		w.loadTimers(&r)
	}
	for n := r.num(); n > 0; n-- {
		client, server, end := int32(r.num()), int32(r.num()), r.tick()
		w.rec.Promises = append(w.rec.Promises, engine.Promise{Client: client, Server: server, Start: w.world.Now,
			End: engine.Moment{Tick: end}})
		slot := int(client)*len(w.world.Servers) + int(server)
		w.world.Chain = append(w.world.Chain, w.world.Held[slot])
		w.world.Held[slot] = int32(len(w.rec.Promises) - 1)
	}
	if clients := len(w.world.Clients); w.uses.cuts {
		for c := range clients {
			w.loadCuts(&r, int32(c))
		}
	} else {
		r.b = r.b[clients*(w.p.Settings.Servers+1):]
	}
	for i := range w.world.Resources {
		w.world.Resources[i] = engine.Resource{Value: w.slotValue(r.num()), Version: r.num(), Highest: r.num(), Accepted: r.num() - 1}
	}
	w.loadEffects(&r)
	for i := range w.world.Ordered {
		w.world.Ordered[i] = r.num()
	}
	for n := r.num(); n > 0; n-- {
		w.loadTrial(&r)
	}
	for n := r.num(); n > 0; n-- {
		w.loadOp(&r)
	}
	if w.uses.restarts {
		w.loadLives(&r)
	}
	w.loadOrphans(&r)
	for n := r.num(); n > 0; n-- {
		w.loadItem(&r)
	}
	w.mendOps()
	return r.b
}

// loadCuts brings back what a client is cut off from.
func (w *Walk) loadCuts(r *reader, client int32) {
	parts, servers := len(w.world.Servers), w.p.Settings.Servers
	cuts := w.world.Cuts[int(client)*(parts+1):][:parts+1]
	clear(cuts)
	for sv := range servers {
		if r.flag() {
			f := w.loadFault(engine.FaultCut, client, int32(sv)) + 1
			for part := sv; part < parts; part += servers {
				cuts[part] = f
			}
		}
	}
	if r.flag() {
		cuts[parts] = w.loadFault(engine.FaultCut, client, engine.None) + 1
	}
}

// loadFault brings back a fault that lasts.
func (w *Walk) loadFault(kind engine.FaultKind, client, server int32) int32 {
	w.rec.Faults = append(w.rec.Faults, engine.Fault{Kind: kind, Client: client, Server: server, Start: w.world.Now, End: engine.Never()})
	return int32(len(w.rec.Faults) - 1)
}

// SavedTick is the tick that a snapshot is of, or where that makes no difference, any.
func (w *Walk) SavedTick(snap []byte, horizon bool) engine.Tick {
	r := reader{snap, 0}
	switch {
	case w.uses.time:
		return engine.Tick(r.num())
	case horizon:
		return w.p.Settings.Horizon - r.tick()
	}
	return 0
}

func (w *Walk) loadClient(r *reader, i int32) {
	f := r.byte()
	w.waits[i] = f&128 != 0
	w.world.Clients[i] = engine.Client{Crashed: f&2 != 0}
	c := &w.world.Clients[i]
	w.beginStanding(i, 0, f&4 != 0, f&8 != 0, f&32 != 0, f&64 != 0)
	for lock := int32(1); lock < w.locks; lock++ {
		f := r.byte()
		w.beginStanding(i, lock, f&1 != 0, f&2 != 0, f&4 != 0, f&8 != 0)
	}
	for of := range w.resources {
		*w.world.CopyOf(i, of) = engine.Copy{}
	}
	if f&1 == 0 {
		if w.waits[i] {
			for lock := range w.locks {
				w.world.Standing(i, lock).Owner = int32(r.num())
			}
			c.Clock = r.clock()
		}
		return
	}
	if f&16 != 0 {
		c.PausedUntil = r.tick()
		c.DeferTo, c.DeferLine = c.PausedUntil, int32(r.num())
	}
	for of := range w.resources {
		*w.world.CopyOf(i, of) = engine.Copy{Value: w.slotValue(r.num()), Version: r.num()}
	}
	for lock := range w.locks {
		st := w.world.Standing(i, lock)
		st.Token, st.Owner = r.num(), int32(r.num())
		if w.uses.callerTTL {
			st.TTL = engine.Tick(r.num() - 1)
		}
		if w.uses.valid && r.byte() == 1 {
			st.ValidUntil = r.tick()
		}
	}
	c.Clock = r.clock()
	if !w.uses.told {
		return
	}
	for lock := range w.locks {
		f, st := r.byte(), w.world.Standing(i, lock)
		if f&1 != 0 {
			st.Wants, st.Wishes = 1, 1
		}
		if f&2 != 0 {
			b := &w.rec.Beliefs[st.Belief]
			b.By, b.Start.Tick = engine.Check, -1 // before all that is sent: what was sent before it says so itself
		}
	}
}

// beginStanding brings back what is a yes or a no about a client and a lock.
func (w *Walk) beginStanding(client, lock int32, believes, checked, watched, lossTold bool) {
	st := engine.Standing{Checked: checked, LossTold: lossTold, Belief: engine.None, Owner: client, ValidUntil: engine.NoLease}
	if believes {
		w.rec.Beliefs = append(w.rec.Beliefs, engine.Belief{Client: client, Lock: lock, Start: w.world.Now, End: engine.Never()})
		st.Belief = int32(len(w.rec.Beliefs) - 1)
	}
	if watched {
		st.Watchdog, st.Dogs = 1, 1
	}
	*w.world.Standing(client, lock) = st
}

func (w *Walk) loadServer(r *reader, sv int32) {
	f := r.byte()
	s := engine.Server{Held: f&1 != 0, Live: f&2 != 0, Lock: w.world.Servers[sv].Lock, Crash: engine.None, Still: engine.None,
		Op: engine.None, Owner: engine.None, Lease: engine.None}
	s.Token = r.num()
	if s.Lock == 0 {
		s.Clock = r.clock()
		if f&4 != 0 {
			s.Crash = w.loadFault(engine.FaultServerCrash, engine.None, sv)
		}
		if f&16 != 0 {
			s.Still = w.loadFault(engine.FaultClockStop, engine.None, sv)
		}
	} else {
		first := &w.world.Servers[sv%int32(w.p.Settings.Servers)]
		s.Clock, s.Crash, s.Still = first.Clock, first.Crash, first.Still
	}
	if s.Held {
		if f&8 != 0 {
			s.Op = int32(r.num())
		}
		s.Owner = int32(r.num())
		l := engine.Lease{Server: sv, Client: int32(r.num()), Owner: s.Owner, Token: r.num(), Attempt: engine.None, Promise: engine.None,
			Start: w.world.Now, End: engine.Never()}
		s.Stamp = r.tick()
		if !s.Live {
			s.Ended = r.tick()
			l.End, l.Ended = w.world.Now, engine.RanOut
		}
		if w.uses.callerTTL {
			s.LastVote = r.tick()
		}
		s.Voters = uint64(r.num())
		w.loadVoters(&s, &l)
		s.Due = s.Clock.Reaches(s.Stamp, w.world.Now.Tick)
		w.rec.Leases = append(w.rec.Leases, l)
		s.Lease = int32(len(w.rec.Leases) - 1)
	}
	w.world.Servers[sv] = s
}

// loadVoters brings back who else was voted into a living lease, since the holder is every one of them.
func (w *Walk) loadVoters(s *engine.Server, l *engine.Lease) {
	for others := s.Voters &^ (1 << l.Client); others != 0; others &= others - 1 {
		w.rec.Attempts = append(w.rec.Attempts, engine.Attempt{Client: int32(bits.TrailingZeros64(others)), Step: engine.None,
			Trial: engine.None, Sent: w.world.Now, Decided: w.world.Now, Cast: engine.Never()})
		w.rec.Votes = append(w.rec.Votes, engine.Vote{Attempt: int32(len(w.rec.Attempts) - 1), Server: l.Server,
			Kind: engine.VoteAgain, Holder: engine.None, Token: l.Token, Lease: int32(len(w.rec.Leases)), Applied: w.world.Now,
			Heard: w.world.Now.Tick})
	}
}

func (w *Walk) loadTrial(r *reader) {
	step, until, polls := int32(r.num()), r.tick(), int32(r.byte())
	if w.p.Steps[step].Tries > 0 {
		polls = int32(r.num())
	}
	again := engine.Retrying{Step: step, Until: until}
	if w.p.Steps[step].Also.Len() > 0 {
		again.Had, again.Kept = int32(r.num()), uint32(r.num())
	}
	t := engine.Trial{Client: w.p.Steps[step].Client, Step: step, Line: w.p.Steps[step].Line, Retry: w.p.Steps[step].Retry > 0,
		Ended: engine.Never(), Polls: polls}
	w.rec.Trials = append(w.rec.Trials, t)
	again.Record = int32(len(w.rec.Trials) - 1)
	w.world.Trials = append(w.world.Trials, again)
}

func (w *Walk) loadOp(r *reader) {
	o := engine.Op{ID: int32(len(w.world.Ops)), Verb: engine.Verb(r.byte()), Step: int32(r.num()), Client: int32(r.num()),
		Owner: int32(r.num()), Grant: engine.None, Event: engine.None, Attempt: engine.None, Trial: engine.None}
	o.Line = w.p.Steps[o.Step].Line
	if w.locks > 1 {
		o.Lock = int32(r.num())
	}
	o.Sent, o.SentClock, o.TTL = engine.Moment{Tick: r.tick()}, r.tick(), engine.Tick(r.num()-1)
	f := r.byte()
	o.Background, o.Recreate, o.Again, o.Remade, o.Decided = f&1 != 0, f&2 != 0, f&4 != 0, f&8 != 0, f&16 != 0
	o.GaveUp, o.Outcome = f&32 != 0, engine.Outcome(r.byte())
	for _, n := range [...]*int32{&o.Asked, &o.Out, &o.Doomed, &o.Yes, &o.No, &o.Cast} {
		*n = int32(r.num())
	}
	o.Token, o.Best, o.Number = r.num(), r.num(), r.num()
	o.CastAt = engine.Forever
	if w.p.SettingsOf(o.Lock).FenceAt == engine.FenceAtGrant && r.flag() {
		o.CastAt = w.world.Now.Tick
	}
	o.First, o.Last = int32(len(w.rec.Votes)), engine.None
	switch o.Verb {
	case engine.Acquire:
		w.loadAttempt(r, &o)
		w.loadPast(r, &o)
	case engine.Read:
		rd := engine.ReadOp{Client: o.Client, Of: w.p.Steps[o.Step].Of, Sent: o.Sent, Applied: engine.Never(), Heard: engine.Forever,
			Value: w.slotValue(r.num()), Version: r.num(), Token: r.num(), Line: o.Line}
		if r.flag() {
			rd.Applied = w.world.Now
		}
		w.rec.Reads = append(w.rec.Reads, rd)
		o.Index = int32(len(w.rec.Reads) - 1)
	case engine.Append, engine.Write, engine.Do:
		wr := engine.WriteOp{Client: o.Client, Verb: o.Verb, Of: w.p.Steps[o.Step].Of, Sent: o.Sent, Applied: engine.Never(), Heard: engine.Forever,
			Value: w.slotValue(r.num()), Base: r.num(), Version: r.num(), Token: r.num(), Line: o.Line}
		f := r.byte()
		if wr.Accepted = f&1 != 0; o.Verb == engine.Do {
			wr.Effect = w.p.Steps[o.Step].Text
		}
		if f&2 != 0 {
			wr.Applied = w.world.Now
		}
		wr.Reason = engine.Reason(r.byte())
		w.rec.Writes = append(w.rec.Writes, wr)
		o.Index = int32(len(w.rec.Writes) - 1)
		// The event that tells of the decision is in the past; what is heard later is written into this stand-in.
		w.rec.Events = append(w.rec.Events, engine.Event{Client: o.Client, Step: o.Step, Line: o.Line, Index: engine.None})
		o.Event = int32(len(w.rec.Events) - 1)
	default:
		if o.Verb != engine.Release && r.flag() {
			o.Wants = 1
		}
		w.rec.Asks = append(w.rec.Asks, engine.Ask{Client: o.Client, Verb: o.Verb, Lock: o.Lock, Line: o.Line, Sent: o.Sent,
			Decided: engine.Never()})
		o.Index = int32(len(w.rec.Asks) - 1)
	}
	w.world.Ops = append(w.world.Ops, o)
}

func (w *Walk) loadAttempt(r *reader, o *engine.Op) {
	o.Trial = int32(r.num())
	a := engine.Attempt{Client: o.Client, Lock: o.Lock, Step: o.Step, Trial: o.Trial, Line: o.Line, Sent: o.Sent, Decided: engine.Never(),
		Cast: engine.Never(), Outcome: o.Outcome, Token: o.Token, Yes: o.Cast, HeardYes: o.Yes, Again: o.Again}
	if int(o.Cast) >= w.p.SettingsOf(o.Lock).Quorum {
		a.Cast = w.world.Now
	}
	w.rec.Attempts = append(w.rec.Attempts, a)
	o.Attempt = int32(len(w.rec.Attempts) - 1)
	if fresh := r.flag(); o.Outcome == engine.Granted {
		g := engine.Grant{Client: o.Client, Attempt: o.Attempt, Token: o.Token, Cast: w.world.Now,
			Heard: engine.Moment{Tick: w.world.Now.Tick - 1}, Line: o.Line}
		if fresh {
			g.Heard.Tick = w.world.Now.Tick
		}
		w.rec.Grants = append(w.rec.Grants, g)
		o.Grant = int32(len(w.rec.Grants) - 1)
	}
	o.Learned = r.flag()
	for n := r.num(); n > 0; n-- {
		v := engine.Vote{Attempt: o.Attempt, Server: int32(r.num()), Kind: engine.VoteYes, Holder: engine.None,
			Applied: w.world.Now, Heard: engine.Forever}
		f := r.byte()
		if f&1 != 0 {
			v.Heard = w.world.Now.Tick
		}
		v.Lost, v.Freed = f&2 != 0, f&8 != 0
		v.Token = r.num()
		promise := int32(r.num()) - 1
		if promise == engine.None {
			w.rec.Promises = append(w.rec.Promises, engine.Promise{Client: o.Client, Server: v.Server, Start: w.world.Now,
				End: w.world.Now, Ended: engine.RanOut})
			promise = int32(len(w.rec.Promises) - 1)
			w.world.Chain = append(w.world.Chain, engine.None)
		}
		if s := &w.world.Servers[v.Server]; f&4 != 0 {
			v.Lease = s.Lease
		} else {
			w.rec.Leases = append(w.rec.Leases, engine.Lease{Server: v.Server, Client: o.Client, Owner: o.Owner, Token: v.Token,
				Attempt: o.Attempt, Line: o.Line, Start: w.world.Now, End: w.world.Now})
			v.Lease = int32(len(w.rec.Leases) - 1)
		}
		w.rec.Leases[v.Lease].Promise, w.rec.Leases[v.Lease].Attempt = promise, o.Attempt
		if f&16 != 0 {
			w.world.Won[v.Server] = append(w.world.Won[v.Server], int32(len(w.rec.Votes)))
		}
		w.world.AddVote(o, v)
	}
	for n := r.num(); n > 0; n-- {
		w.loadWon(int32(r.num()), o.Attempt)
	}
}

func (w *Walk) loadItem(r *reader) {
	it := engine.Item{Kind: engine.ItemKind(r.byte()), Tick: r.tick(), Line: int32(r.num()), Server: int32(r.num()) - 1,
		Client: int32(r.num()) - 1, Hole: int32(r.num())}
	it.Of = int32(r.num())
	if it.Kind == engine.ItemRenew && w.locks > 1 {
		it.Lock = uint16(r.num())
	}
	switch it.Kind {
	case engine.ItemReply:
		if b := r.num(); b < 0 {
			it.Arg = int32(b)
			break
		}
		a := engine.Answer{Yes: r.flag(), Token: r.num(), Vote: engine.None}
		if sv := int32(r.num()) - 1; sv >= 0 {
			for v := w.world.Ops[it.Of].First; v < int32(len(w.rec.Votes)); v++ {
				if w.rec.Votes[v].Attempt == w.world.Ops[it.Of].Attempt && w.rec.Votes[v].Server == sv {
					a.Vote = v
				}
			}
		}
		w.world.Answers = append(w.world.Answers, a)
		it.Arg = int32(len(w.world.Answers) - 1)
	case engine.ItemStep:
		if w.uses.restarts {
			it.Arg = int32(r.num())
		}
	case engine.ItemRenew:
		it.Arg = 1
	}
	if w.uses.observed {
		w.loadCarried(r, &it)
	}
	w.world.Push(it)
}

// mendOps lets servers' references to operations that are gone point at nothing that lives.
func (w *Walk) mendOps() {
	for i := range w.world.Servers {
		if s := &w.world.Servers[i]; s.Op != engine.None && int(s.Op) >= len(w.world.Ops) {
			s.Op = engine.None
		}
	}
}
