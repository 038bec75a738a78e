package engine

// Resource is the storage service: one value with a version, and what it knows of tokens.
type Resource struct {
	Value    int32
	Version  int64
	Highest  int64 // the highest token it knows
	Accepted int64 // the highest token of an accepted write, -1 for none
}

// Effect is what became of the effects of one name at a resource.
type Effect struct {
	Done  bool // the resource carried one out
	Known bool // and it still knows that it did
}

// Effect gives what became of the effects of a name at a resource.
func (w *World) Effect(of, name int32) *Effect { return &w.Effects[int(of)*len(w.p.Effects)+int(name)] }

// read copies the resource's value and version into the client when the answer is heard.
func (w *World) read(i int32) {
	s := &w.p.Steps[i]
	o := Op{Verb: Read, Step: i, Lock: s.Lock}
	w.begin(&o)
	w.rec.Reads = append(w.rec.Reads, ReadOp{Client: o.Client, Of: s.Of, Sent: w.Now, Applied: Never(), Heard: Forever, Value: None,
		Token: w.Standing(o.Client, o.Lock).Token, Line: o.Line})
	o.Index = int32(len(w.rec.Reads) - 1)
	w.send(o)
}

// write sends an append, a write or an effect, unless the client's own condition holds it back.
func (w *World) write(i int32) {
	s := &w.p.Steps[i]
	c := w.Standing(s.Client, s.Lock)
	reason := ReasonNone
	switch {
	case s.If == CondChecked && !c.Checked:
		reason = ReasonUnchecked
	case s.If == CondValid && !w.valid(s.Client, s.Lock):
		reason = ReasonInvalid
	case s.IfValue.Set && w.copyMatches(s) == s.IfValue.Unless:
		reason = ReasonValue
	}
	if reason != ReasonNone {
		w.event(Event{Verb: s.Verb, Outcome: Skipped, Client: s.Client, Step: i, Line: s.Line, Sent: w.Now.Tick, Heard: w.Now.Tick,
			Token: c.Token, Index: None, Reason: reason})
		w.outcome(i, Skipped)
		return
	}
	o := Op{Verb: s.Verb, Step: i, Lock: s.Lock}
	w.begin(&o)
	wr := WriteOp{Client: o.Client, Verb: s.Verb, Sent: w.Now, Applied: Never(), Heard: Forever, Of: s.Of, Value: None, Token: c.Token,
		Line: o.Line}
	switch copied := w.CopyOf(s.Client, s.Of); s.Verb {
	case Append:
		wr.Value, wr.Base = w.Value(copied.Value, w.p.Texts[s.Text]), copied.Version
	case Write:
		wr.Value, wr.Base = w.Value(None, w.p.Texts[s.Text]), copied.Version
	case Do:
		wr.Effect = s.Text
	}
	w.rec.Writes = append(w.rec.Writes, wr)
	o.Index = int32(len(w.rec.Writes) - 1)
	w.send(o)
}

// send brings an operation to the resource: now, later or never.
func (w *World) send(o Op) {
	w.Ops = append(w.Ops, o)
	id := o.ID
	lands, _ := w.route(o.Step, None)
	switch {
	case lands == Forever || w.isCut(o.Client, None):
		w.noAnswer(id)
	case lands > w.Now.Tick:
		w.event(Event{Verb: o.Verb, Outcome: Sent, Client: o.Client, Step: o.Step, Line: o.Line, Sent: w.Now.Tick, Heard: Forever,
			Token: w.Standing(o.Client, o.Lock).Token, Index: o.Index})
		w.Push(Item{Tick: lands, Line: o.Line, Server: None, Client: None, Kind: ItemLand, Of: id})
	default:
		w.landResource(id)
	}
}

// landResource lets the resource act, and sends its answer back.
func (w *World) landResource(id int32) {
	o := &w.Ops[id]
	_, heard := w.routeAt(o, None)
	if w.isCut(o.Client, None) {
		heard = Forever
	}
	if o.Verb == Read {
		r := &w.rec.Reads[o.Index]
		of := &w.Resources[r.Of]
		r.Applied, r.Value, r.Version = w.Now, of.Value, of.Version
		if w.p.SettingsOf(o.Lock).FenceAt >= FenceAtRead {
			of.Highest = max(of.Highest, r.Token)
		}
	} else {
		w.decideWrite(o)
	}
	switch {
	case heard == Forever:
		w.noAnswer(id)
	case heard <= w.Now.Tick && !w.absent(o.Client) && !w.forgotten(o):
		w.hearResource(id)
	default:
		w.Push(Item{Tick: max(heard, w.Now.Tick), Line: o.Line, Server: None, Client: o.Client, Kind: ItemReply, Of: id, Arg: None})
	}
}

// noAnswer tells the client, when it next runs, that nothing will be heard.
func (w *World) noAnswer(id int32) {
	o := &w.Ops[id]
	if w.forgotten(o) {
		return
	}
	if w.absent(o.Client) {
		w.Push(Item{Tick: w.Now.Tick, Line: o.Line, Server: None, Client: o.Client, Kind: ItemReply, Of: id, Arg: silence})
		return
	}
	o.Decided, o.Outcome = true, Unheard
	w.event(Event{Verb: o.Verb, Outcome: Unheard, Client: o.Client, Step: o.Step, Line: o.Line, Sent: o.Sent.Tick, Heard: Forever,
		Token: w.Standing(o.Client, o.Lock).Token, Index: o.Index})
	w.outcome(o.Step, Unheard)
}

// silence marks a reply item that carries the news that there is none.
const silence int32 = -2

// decideWrite is the resource's decision on a write: the token check first, then the guards.
func (w *World) decideWrite(o *Op) {
	wr := &w.rec.Writes[o.Index]
	s := &w.p.Steps[o.Step]
	r := &w.Resources[wr.Of]
	wr.Applied, wr.Highest = w.Now, r.Highest
	wr.Reason = w.refuse(o, s, wr)
	wr.Accepted = wr.Reason == ReasonNone
	if wr.Accepted {
		w.apply(wr)
		r.Highest = max(r.Highest, wr.Token)
		r.Accepted = max(r.Accepted, wr.Token)
	}
	o.Outcome = wr.Outcome()
	w.event(Event{Verb: o.Verb, Outcome: o.Outcome, Client: o.Client, Step: o.Step, Line: o.Line, Sent: o.Sent.Tick, Heard: Forever,
		Token: wr.Token, Index: o.Index, Reason: wr.Reason})
	o.Event = int32(len(w.rec.Events) - 1)
}

// apply writes the value, or carries the effect out.
func (w *World) apply(wr *WriteOp) {
	if wr.Verb == Do {
		e := w.Effect(wr.Of, wr.Effect)
		wr.Again = e.Done
		*e = Effect{Done: true, Known: true}
		return
	}
	r := &w.Resources[wr.Of]
	r.Version++
	r.Value, wr.Version = wr.Value, r.Version
}

func (w *World) refuse(o *Op, s *Step, wr *WriteOp) Reason {
	r := &w.Resources[wr.Of]
	fencing := w.p.SettingsOf(o.Lock).Fencing
	if fencing != FencingOff && wr.Token < r.Highest {
		return ReasonStale
	}
	if fencing == FencingStrict && wr.Token <= r.Accepted {
		return ReasonStrict
	}
	for i := range guards {
		if s.Guards&(1<<i) != 0 && !guards[i].takes(w, o, s, wr) {
			return ReasonVersion + Reason(i)
		}
	}
	return ReasonNone
}

// holds asks the lock, in the same step, whether the writer's owner holds it and may write: leases that live by the servers' own
// clocks on a quorum of servers that are up, and that are not shared.
func (w *World) holds(o *Op) bool {
	n := 0
	for sv, end := w.parts(o.Lock); sv < end; sv++ {
		for part := sv; part != None; part = w.next(part) {
			w.Settle(part)
			if s := &w.Servers[part]; s.Crash == None && s.Live && s.Owner == o.Owner && !s.Shared {
				n++
				break
			}
		}
	}
	return n >= w.p.SettingsOf(o.Lock).Quorum
}

// hearResource is the client hearing the resource's answer: an accepted write of a value renews its copy, a refusal by the fence or
// by guard lock tells it that it no longer holds the lock. Who shares the lock knew before that guard lock refuses it.
func (w *World) hearResource(id int32) {
	o := &w.Ops[id]
	o.Decided = true
	if o.Verb == Read {
		r := &w.rec.Reads[o.Index]
		r.Heard = w.Now.Tick
		*w.CopyOf(o.Client, r.Of) = Copy{r.Value, r.Version}
		o.Outcome = HeardRead
		w.event(Event{Verb: Read, Outcome: HeardRead, Client: o.Client, Step: o.Step, Line: o.Line, Sent: o.Sent.Tick,
			Heard: w.Now.Tick, Token: r.Token, Index: o.Index})
		w.outcome(o.Step, HeardRead)
		return
	}
	wr := &w.rec.Writes[o.Index]
	wr.Heard = w.Now.Tick
	w.rec.Events[o.Event].Heard = w.Now.Tick
	if wr.Accepted && wr.Verb != Do {
		*w.CopyOf(o.Client, wr.Of) = Copy{wr.Value, wr.Version}
	} else if wr.Reason == ReasonStale || wr.Reason == ReasonStrict || wr.Reason == ReasonLock && !w.shares(o.Client, o.Lock) {
		w.disbelieve(o.Client, o.Lock, ByRefusal)
	}
	w.outcome(o.Step, o.Outcome)
}
