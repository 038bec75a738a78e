package engine

// Remote is a lock outside the simulation, in place of the simulated servers. The clients' rules and the resources stay in the World.
type Remote interface {
	// Send takes a lock request, as an index into World.Ops. World.Complete ends it, after Send has returned.
	Send(op int32)
	// Valid decides a client's `if valid`.
	Valid(client, lock int32) bool
}

// BeginRemote is Begin for a world whose lock requests go to r. Its record has no votes, leases, replies or places.
func (w *World) BeginRemote(p *Program, rec *Record, r Remote) {
	w.Begin(p, rec, nil)
	w.remote = r
}

func (w *World) sendRemote(o *Op) {
	w.event(Event{Verb: o.Verb, Outcome: Sent, Client: o.Client, Step: o.Step, Line: o.Line, Sent: w.Now.Tick, Heard: Forever,
		Index: w.entry(o), Background: o.Background})
	w.remote.Send(o.ID)
}

// Complete ends a remote request of a client that is running. An acquire that is Unheard counts as denied after a timeout.
func (w *World) Complete(at Tick, op int32, outcome Outcome, token int64) {
	o := &w.Ops[op]
	if at != o.Sent.Tick || w.Now != o.Sent {
		w.advance(at)
	}
	c := w.Standing(o.Client, o.Lock)
	o.Decided, o.Token = true, token
	switch {
	case outcome == Granted:
		a := &w.rec.Attempts[o.Attempt]
		a.Upgrade = w.shares(o.Client, o.Lock) && !o.Shared
		o.Again = w.p.SettingsOf(o.Lock).Reentrant && c.Belief != None && !a.Upgrade && token == c.Token
		a.Cast, a.Again = w.Now, o.Again
		w.granted(o)
	case o.Verb == Acquire:
		w.rec.Attempts[o.Attempt].GaveUp = outcome == Unheard
		w.denied(o)
	default:
		if outcome == Lost {
			o.Gone = int32(w.p.Settings.Servers)
		}
		if token == 0 {
			o.Token = c.Token
		}
		w.answered(o, outcome == outcomeOf(o.Verb, true, false), outcome != Unheard)
	}
}

// Lose tells a running client that it no longer has what a step got from the remote lock: a lock, or for None the session of a connect.
func (w *World) Lose(at Tick, step, lock int32) {
	s := &w.p.Steps[step]
	if lock != None {
		w.advance(at)
		w.abandonLock(s.Client, lock, step, ByLost)
		return
	}
	session := w.p.SessionOf(s.Owner)
	if link := w.link(s.Client, session); link.ValidUntil != NoLease {
		w.advance(at)
		w.abandonSession(s.Client, session, step, BySession)
		link.abandoned = false // the remote lock decides what becomes of later acquires
	}
}

// advance starts a moment that no item of the queue stands for.
func (w *World) advance(to Tick) {
	w.Now.Tick, w.rec.Last = to, to
	w.nextMoment()
}

// valid reports whether a client counts on its lease now.
func (w *World) valid(client, lock int32) bool {
	if w.remote != nil {
		return w.remote.Valid(client, lock)
	}
	until := w.Standing(client, lock).ValidUntil
	return until != NoLease && w.Clients[client].Clock.At(w.Now.Tick) < until
}
