package engine

import "slices"

// route says when a request lands and when its answer is heard, Forever for what is lost.
func (w *World) route(step int32, server int32) (lands, heard Tick) {
	now := w.Now.Tick
	lands, heard = now, 0
	s := &w.p.Steps[step]
	for i := s.Messages.Lo; i < s.Messages.Hi; i++ {
		msg := &w.p.Messages[i]
		if !w.names(msg.Servers, server) {
			continue
		}
		at := msg.At
		switch {
		case msg.Lost:
			at = Forever
		case msg.Plus:
			at += now
		}
		if msg.Reply {
			heard = at
		} else {
			lands = max(at, now)
		}
	}
	return lands, heard
}

// names tells whether a span of servers has the server in it; an empty span has all.
func (w *World) names(sp Span, server int32) bool {
	if sp.Len() == 0 {
		return true
	}
	if server != None {
		server %= int32(w.p.Settings.Servers) // of a part
	}
	return slices.Contains(w.p.ServerIDs[sp.Lo:sp.Hi], server)
}

// routeAt gives the operation's route as it was at its send.
func (w *World) routeAt(o *Op, server int32) (lands, heard Tick) {
	now := w.Now
	w.Now = o.Sent
	lands, heard = w.route(o.Step, server)
	w.Now = now
	return lands, heard
}

// land is a request that was under way and lands now.
func (w *World) land(id, server, saw int32) {
	o := &w.Ops[id]
	if o.Verb.AtResource() {
		w.landResource(id)
		return
	}
	w.arrive(id, server, w.answerOf(o, server), saw)
	w.drain(id)
	w.decideLater(id)
}

// drain does what else is due for the same operation in this tick before anything is decided: an attempt counts every
// vote of the tick of its decision.
func (w *World) drain(id int32) {
	for {
		at := w.nextOf(w.Ops[id].Client)
		if at < 0 {
			return
		}
		it := &w.Queue[at]
		if it.Tick != w.Now.Tick || it.Of != id || it.Kind != ItemReply && it.Kind != ItemLand {
			return
		}
		o := &w.Ops[id]
		if o.Verb.AtResource() {
			return
		}
		next := w.Remove(at)
		w.Work++
		if next.Kind == ItemReply {
			if w.heldUp(&next) {
				continue
			}
			w.hear(id, next.Arg)
			continue
		}
		w.arrive(id, next.Server, w.answerOf(o, next.Server), next.Arg)
	}
}

// answerOf gives the tick at which the answer to a request that lands now is heard.
func (w *World) answerOf(o *Op, server int32) Tick {
	if o.Wait {
		return 0
	}
	_, heard := w.routeAt(o, server)
	if heard == Forever {
		o.Doomed--
	}
	return heard
}

// arrive lets a server act on a request now and sends its answer, which is heard at the given tick: now if that has
// passed, never if it is Forever or lost on the way. Of an acquire, saw is what its client had seen of the server at its send.
func (w *World) arrive(id, sv int32, heard Tick, saw int32) {
	o := &w.Ops[id]
	s := &w.Servers[sv]
	if s.Crash != None {
		if heard != Forever {
			o.Out--
		}
		w.unanswered(o, sv, w.Now)
		return
	}
	w.Settle(sv)
	if o.Wait {
		w.stand(id, sv)
		return
	}
	a := Answer{Vote: None}
	part := sv
	if s.Next > 0 {
		part = w.place(o, sv)
	}
	switch o.Verb {
	case Acquire:
		w.vote(id, part, saw, &a)
		if s.Held && w.observed(o.Lock) {
			a.Shows = s.Edition + 1
		}
	case Renew:
		a = w.renewAt(id, part)
	case Release:
		a.Yes, a.Taken = w.releaseAt(o, part)
	case Check:
		if s = &w.Servers[part]; w.owns(s, o) {
			a.Yes = true
			a.Token = w.rec.Leases[s.Lease].Token
		}
	case Connect, Keepalive, Disconnect:
		a = w.sessionAt(o, sv)
	}
	if o.Verb != Acquire && a.Yes {
		w.rec.Asks[o.Index].Yes++
	}
	if o.Verb != Acquire && w.Replies {
		a.Reply = int32(len(w.rec.Replies))
		w.rec.Replies = append(w.rec.Replies, Reply{Ask: o.Index, Server: sv, Outcome: outcomeOf(o.Verb, a.Yes, a.Taken), Applied: w.Now, Heard: Forever})
	}
	w.answer(id, sv, &a, heard)
}

// answer sends what a server said, which is heard at the given tick as in arrive.
func (w *World) answer(id, sv int32, a *Answer, heard Tick) {
	o := &w.Ops[id]
	if heard != Forever && w.isCut(o.Client, sv) {
		heard = Forever
		o.Out--
	}
	if heard == Forever {
		if a.Vote != None {
			w.rec.Votes[a.Vote].Lost = true
			mode := w.p.SettingsOf(o.Lock).Handback
			if a.Yes && o.Decided && o.Outcome != Granted && (mode == HandbackAll || mode == HandbackEverywhere) && !w.forgotten(o) {
				w.giveBack(o, a.Vote)
			}
		}
		return
	}
	if heard <= w.Now.Tick && !w.absent(o.Client) && !w.forgotten(o) {
		w.hearServer(id, a)
		return
	}
	w.Answers = append(w.Answers, *a)
	w.Push(Item{Tick: max(heard, w.Now.Tick), Line: o.Line, Server: sv, Client: o.Client, Kind: ItemReply, Of: id, Arg: int32(len(w.Answers) - 1)})
}

// hear takes an answer that was under way into account; decide follows.
func (w *World) hear(id, n int32) {
	switch o := &w.Ops[id]; {
	case o.GaveUp:
	case !o.Verb.AtResource():
		w.hearServer(id, &w.Answers[n])
	case n == silence:
		w.noAnswer(id)
	default:
		w.hearResource(id)
	}
}

// hearServer takes a server's answer into account.
func (w *World) hearServer(id int32, a *Answer) {
	o := &w.Ops[id]
	o.Out--
	if a.Shows > 0 {
		w.see(o.Client, a.Shows-1)
	}
	if a.Vote != None && o.Wait && w.rec.Votes[a.Vote].Heard != Forever {
		return // it has looked meanwhile
	}
	if a.Vote != None {
		w.rec.Votes[a.Vote].Heard = w.Now.Tick
	} else if w.Replies {
		w.rec.Replies[a.Reply].Heard = w.Now.Tick
	}
	if a.Gone {
		o.Gone++
	}
	if !a.Yes {
		o.No++
		if a.Taken {
			o.Taken++
		}
		return
	}
	o.Yes++
	if o.Attempt != None {
		w.rec.Attempts[o.Attempt].HeardYes = o.Yes
	} else {
		w.rec.Asks[o.Index].Heard = o.Yes
	}
	token := a.Token
	if o.Number != 0 {
		token = o.Number
	}
	if !o.Decided {
		o.Token = max(o.Token, token)
		return
	}
	switch {
	case o.Verb != Acquire:
	case o.Outcome != Granted:
		if w.p.SettingsOf(o.Lock).Handback != HandbackOff {
			w.giveBack(o, a.Vote)
		}
	case w.rec.Grants[o.Grant].Heard.Tick == w.Now.Tick && token > o.Token:
		// A vote of the tick of the decision counts, also when another line's work came between.
		o.Token = token
		w.rec.Grants[o.Grant].Token = token
		w.rec.Attempts[o.Attempt].Token = token
		w.Standing(o.Client, o.Lock).Token = token
		w.fenceGrant(o.Lock, token)
	}
}
