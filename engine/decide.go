package engine

// decideLater decides after a landing. The answer that never comes is noticed by the client, so a pause holds that up.
func (w *World) decideLater(id int32) {
	o := &w.Ops[id]
	if o.Decided || w.forgotten(o) {
		return
	}
	if w.absent(o.Client) {
		w.Push(Item{Tick: w.Now.Tick, Line: o.Line, Server: None, Client: o.Client, Kind: ItemSilent, Of: id})
		return
	}
	w.decide(id)
}

// decide ends the operation if enough answers were heard, or can no longer be: an answer that never comes counts as a
// refusal once all others are in; if none comes at all, once the last request landed.
func (w *World) decide(id int32) {
	o := &w.Ops[id]
	if o.Decided || w.rec.Limit != NoLimit {
		return
	}
	quorum := w.quorum(o)
	heard := o.Yes + o.No
	good := o.Yes >= quorum
	bad := !good && (o.Asked-o.No < quorum || o.Out == 0 && (heard > 0 || o.Doomed == 0))
	if o.Wait {
		bad = !good && o.Place == None && o.Out == 0 // too few servers have the request
	}
	if o.Verb == Acquire && w.p.Steps[o.Step].Quorum == Answered {
		all := o.Out == 0 && (heard > 0 || o.Doomed == 0)
		good = all && o.Yes > heard/2
		if bad = all && !good; good {
			w.settleFor(id, heard/2+1)
		}
	}
	if w.abandoned(o) || o.Wait && w.rec.Attempts[o.Attempt].Victim {
		good, bad = false, true
	}
	if !good && !bad {
		return
	}
	o.Decided = true
	if o.Verb == Acquire {
		if o.Number != 0 {
			o.Token = o.Number
		}
		if good && w.tooOld(o) {
			w.rec.Attempts[o.Attempt].Invalid = true
			good = false
		}
		if good {
			w.granted(o)
		} else {
			w.denied(o)
		}
		return
	}
	w.answered(o, good, heard > 0)
}

// quorum gives how many votes make an operation good.
func (w *World) quorum(o *Op) int32 {
	if o.Need > 0 {
		return o.Need
	}
	return int32(w.p.SettingsOf(o.Lock).Quorum)
}

// settleFor makes a grant of so many votes as are a majority of the servers that answered.
func (w *World) settleFor(id, need int32) {
	o := &w.Ops[id]
	a := &w.rec.Attempts[o.Attempt]
	if a.Cast == Never() { // the votes that there are become a quorum only here
		o.Need = o.Cast
		w.cast(id)
	}
	o.Need, a.Need = need, need
	var room someVotes
	for _, i := range w.votesOf(o, room[:0]) {
		if v := &w.rec.Votes[i]; v.Lease != None && w.rec.Leases[v.Lease].Promise != None {
			w.rec.Promises[w.rec.Leases[v.Lease].Promise].Need = need
		}
	}
}

// answered ends a renew, release or check, or what is asked about a session.
func (w *World) answered(o *Op, good, heard bool) {
	if o.Verb.OfSession() {
		w.settledSession(o, good, heard)
		return
	}
	c := w.Standing(o.Client, o.Lock)
	if good && o.Verb == Renew && w.p.Settings.DriftPercent > 0 && w.tooOld(o) {
		good, w.rec.Asks[o.Index].Invalid = false, true
	}
	o.Outcome = Unheard
	if heard {
		o.Outcome = outcomeOf(o.Verb, good, int(o.Taken) >= w.p.SettingsOf(o.Lock).Quorum)
	}
	ask := &w.rec.Asks[o.Index]
	ask.Decided, ask.Outcome = w.Now, o.Outcome
	switch o.Outcome {
	case Renewed:
		c.TTL = o.TTL
		if o.Remade {
			ask.Token = o.Token
			if o.Number != 0 {
				ask.Token = o.Number
			}
			c.Token = ask.Token
			w.fenceGrant(o.Lock, ask.Token)
			w.believe(o.Client, o.Lock, o.Line, Renew)
		}
		w.told(o)
		// A lease in a session ends with the session, whatever is renewed.
		if c.Session == 0 && c.Belief != None {
			c.ValidUntil = o.SentClock.Plus(w.p.SettingsOf(o.Lock).trusted(o.TTL))
			w.resetDeadline(o, c.grantStep(o.Step), o.TTL)
		}
	case Lost:
		if !w.ignoresRefusal(o) {
			w.disbelieve(o.Client, o.Lock, ByLost)
		}
	case Expired, Taken:
		if o.nested {
			w.disbelieve(o.Client, o.Lock, ByRelease)
			c.Watchdog = 0
		}
	case Unheard:
		if o.Background && o.Verb == Renew {
			w.retrySooner(o)
		}
	case Yes:
		c.Checked = true
		w.told(o)
	case No:
		c.Checked = false
		w.disbelieve(o.Client, o.Lock, ByNo)
	}
	w.settled(o)
	if o.Background {
		// The block belongs to the grant: it runs once, at the first renewal that comes back lost.
		if o.Outcome == Lost && !c.LossTold && !ask.Ignored {
			c.LossTold = true
			w.outcome(o.Step, Lost)
		}
		return
	}
	w.outcome(o.Step, o.Outcome)
}

// outcomeOf gives the word for what came of a renew, release or check, or of what is asked about a session; taken says that another owner has the lock.
func outcomeOf(v Verb, good, taken bool) Outcome {
	switch {
	case v == Connect && good:
		return Connected
	case (v == Renew || v == Keepalive) && good:
		return Renewed
	case v == Renew || v == Keepalive:
		return Lost
	case (v == Release || v == Disconnect) && good:
		return Released
	case v == Release && taken:
		return Taken
	case v == Release || v == Disconnect:
		return Expired
	case good:
		return Yes
	}
	return No
}
