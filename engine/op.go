package engine

// Op is a request to several servers or to the resource, from its send to the moment its client knows what came of it.
type Op struct {
	ID         int32
	Verb       Verb
	Client     int32
	Lock       int32
	Step       int32
	Line       int32
	Trial      int32
	Attempt    int32
	Index      int32 // its entry in the record: Asks, Reads or Writes
	Grant      int32 // in the record, for an acquire that was granted
	Event      int32 // in the record, for a write that was decided
	on         Span  // the servers that it asks; empty: all
	Owner      int32
	Sent       Moment
	SentClock  Tick // the client's clock at the send
	TTL        Tick
	Shared     bool // it asks to share the lock, or its client did so last
	Background bool
	Recreate   bool
	Wants      int32 // check, renew: its client's wish for the lock at the send
	Learned    bool  // acquire: a walker may set it to make LearnedSince ignore the moment of the send

	Asked  int32 // servers asked
	Out    int32 // answers that may still come
	Doomed int32 // requests still under way whose answer is known to be lost
	Yes    int32 // heard
	No     int32 // heard
	Wait   bool  // acquire: it stands in the queue
	Need   int32 // acquire: as in Attempt
	Taken  int32 // release: heard that another owner has it
	Cast   int32 // votes cast for it, heard or not
	Token  int64 // the highest heard
	Best   int64 // the highest cast
	Number int64 // tokens ordered: what the log gave it
	CastAt Tick  // when the vote that made the quorum was cast
	Again  bool  // acquire: it is reentrant; before its quorum is cast, every vote so far was
	Remade bool  // renew: a lease was taken anew
	First  int32 // no vote in the record before this one is its own
	Last   int32 // its last vote in the record, which leads to those before; None without any
	Landed int32 // acquire that waits: servers that have the request
	Place  int32 // its place in a queue, in the record; None without
	Looks  bool  // acquire that waits: a look sends it now, so neither it nor an answer at this moment is late or lost

	GaveUp  bool // acquire, renew: its client stopped waiting
	Decided bool
	nested  bool // release: as in Ask
	Outcome Outcome
	Life    int32 // its client's at the send
	Session int32 // that it is about or, of an acquire, asks in
	Gone    int32 // heard that the session is not there
}

// Answer is what a server said, on its way to the client.
type Answer struct {
	Yes   bool
	Taken bool // no, since another owner has it
	Gone  bool // there is, or was, no such session
	Token int64
	Vote  int32 // in the record; None for answers that are no votes
	Reply int32 // in the record, for the others
	Shows int32 // judge observed: 1 plus the edition that the server then has, 0 for none
}

// begin fills in what every operation has.
func (w *World) begin(o *Op) {
	s := &w.p.Steps[o.Step]
	c := w.Standing(s.Client, o.Lock)
	o.Client, o.Line, o.Owner = s.Client, s.Line, c.Owner
	switch {
	case o.Session > 0:
		o.Owner = w.p.Sessions[o.Session-1]
	case s.As && s.Verb == o.Verb && o.Verb != Acquire:
		o.Owner = s.Owner
	case o.Wait:
		o.Owner = s.Owner // under which it stands in the queue, whatever its client asks for meanwhile
	}
	o.Sent, o.SentClock = w.Now, w.Clients[s.Client].Clock.At(w.Now.Tick)
	o.Wants, o.Life, o.Shared = c.Wants, w.Clients[s.Client].Life, c.Shared
	if (o.Verb == Release || o.Verb == Check) && w.p.SettingsOf(o.Lock).Judge == JudgeCallerTTL {
		o.TTL = c.TTL
	}
	o.First, o.Last = int32(len(w.rec.Votes)), None
	o.Grant, o.Event, o.Place, o.CastAt = None, None, None, Forever
	o.ID = int32(len(w.Ops))
}

// ask sends a request to the servers and does all of it that takes no time. Background renewals use no message suffixes:
// those belong to the line's own request.
func (w *World) ask(o Op) {
	w.begin(&o)
	if o.Verb != Acquire {
		o.Attempt = None
		lock := o.Lock
		if o.Verb.OfSession() {
			lock = None
		}
		w.rec.Asks = append(w.rec.Asks, Ask{Client: o.Client, Verb: o.Verb, Lock: lock, Session: o.Session, Line: o.Line, Sent: w.Now, Decided: Never(),
			Nested: o.nested})
		o.Index = int32(len(w.rec.Asks) - 1)
	}
	o.Looks = o.Wait && w.rec.Trials[w.Trials[o.Trial].Record].Polls > 1
	w.Ops = append(w.Ops, o)
	id := o.ID
	if w.remote != nil {
		w.sendRemote(&w.Ops[id])
		return
	}
	first, _ := w.parts(o.Lock)
	w.eachServer(o.on, func(sv int32) {
		sv += first
		w.requests++
		if w.requests > MaxRequests {
			w.rec.Limit = LimitRequests
			return
		}
		op := &w.Ops[id]
		op.Asked++
		lands, heard := w.Now.Tick, Tick(0)
		if !o.Background && !o.Looks {
			lands, heard = w.route(o.Step, sv)
		}
		if op.Wait {
			heard = 0 // the answer is the notice, which has a way of its own
		}
		switch {
		case lands == Forever || w.isCut(o.Client, sv):
			w.unanswered(op, sv, Never())
		case lands > w.Now.Tick:
			if heard == Forever {
				op.Doomed++
			} else {
				op.Out++
			}
			w.Push(Item{Tick: lands, Line: o.Line, Server: sv, Client: None, Kind: ItemLand, Of: id, Arg: w.saw(op, sv)})
		default:
			if heard != Forever {
				op.Out++
			}
			w.arrive(id, sv, heard, w.saw(op, sv))
		}
	})
	if o.Verb != Acquire {
		w.rec.Asks[o.Index].Asked = w.Ops[id].Asked
	}
	if o.Wait {
		w.pass(o.Lock)
		w.Ops[id].Looks = false
	}
	w.decide(id)
	if !w.Ops[id].Decided {
		if after := w.timeout(&o); after > 0 {
			w.Push(Item{Tick: w.Now.Tick + after, Line: o.Line, Server: None, Client: o.Client, Kind: ItemGiveUp, Of: id})
		}
		w.event(Event{Verb: o.Verb, Outcome: Sent, Client: o.Client, Step: o.Step, Line: o.Line, Sent: w.Now.Tick,
			Heard: Forever, Index: w.entry(&w.Ops[id]), Background: o.Background})
	}
}

// eachServer calls f for every server of a span, in order; an empty span means all of them.
func (w *World) eachServer(sp Span, f func(s int32)) {
	if sp.Len() == 0 {
		for s := range int32(w.p.Settings.Servers) {
			f(s)
		}
		return
	}
	for _, s := range w.p.ServerIDs[sp.Lo:sp.Hi] {
		f(s)
	}
}

// entry is the operation's place in the record's list for its verb.
func (w *World) entry(o *Op) int32 {
	if o.Verb == Acquire {
		return o.Attempt
	}
	return o.Index
}

// settled records what came of an operation.
func (w *World) settled(o *Op) {
	heard := w.Now.Tick
	if o.Outcome == Unheard {
		heard = Forever
	}
	w.event(Event{Verb: o.Verb, Outcome: o.Outcome, Client: o.Client, Step: o.Step, Line: o.Line, Sent: o.Sent.Tick, Heard: heard,
		Token: w.tokenAt(o), Index: w.entry(o), Background: o.Background})
}

// tokenAt gives the token that an operation's client has for the lock; a session has none.
func (w *World) tokenAt(o *Op) int64 {
	if o.Verb.OfSession() {
		return 0
	}
	return w.Standing(o.Client, o.Lock).Token
}
