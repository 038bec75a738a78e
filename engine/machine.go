package engine

// Machine runs one program at a time. It keeps its memory from run to run, so that the cells of a sweep allocate nothing
// once it is warm. Use it from one goroutine.
type Machine struct {
	world World

	// Deprecated: Use walk.Walk.Granted and walk.Walk.Accepted.
	Marks [2]int64
	// Deprecated: Use walk.Walk.SetBeliefsAside.
	BeliefsAside bool
	impl         deprecatedWalker
}

// NewMachine makes a machine without a program.
func NewMachine() *Machine { return &Machine{} }

// Run runs a program from start to end and gives its record, with the replies.
func Run(p *Program) *Record {
	rec := &Record{}
	m := NewMachine()
	m.world.Replies = true
	m.Run(p, rec)
	return rec
}

// Run runs a program from start to end and refills rec, whose earlier content is lost. It keeps no replies. The program must not
// change as long as the record is in use.
func (m *Machine) Run(p *Program, rec *Record) {
	w := &m.world
	w.Begin(p, rec, nil)
	for rec.Limit == NoLimit && w.step() {
	}
	w.Finish()
}

// step does the first piece of work that is due, and tells whether there was one.
func (w *World) step() bool {
	if len(w.Queue) == 0 {
		return false
	}
	w.Work++
	if w.Work > MaxWork {
		w.rec.Limit = LimitEvents
		return false
	}
	w.Do(w.pop())
	return true
}

// Do does one piece of work, as a moment of its own.
func (w *World) Do(it Item) {
	w.seq++
	w.Now = Moment{it.Tick, w.seq}
	if it.Client != None && w.heldUp(&it) {
		return
	}
	if !it.OfQueue() {
		w.rec.Last = it.Tick
	}
	switch it.Kind {
	case ItemStep:
		w.execute(it.Of)
	case ItemEvery:
		w.again(&it)
		w.execute(it.Of)
	case ItemPoll:
		w.poll(it.Of)
	case ItemRenew:
		w.watch(&it)
	case ItemKeep:
		w.beat(&it, true)
	case ItemLand:
		w.land(it.Of, it.Server, it.Arg)
	case ItemReply:
		w.hear(it.Of, it.Arg)
		w.drain(it.Of)
		w.decide(it.Of)
	case ItemGiveUp:
		w.stopWaiting(it.Of)
	case ItemSilent:
		w.decide(it.Of)
	case ItemLook:
		w.look(it.Of)
	case ItemLeave:
		w.stopStanding(it.Of)
	case ItemOver:
		w.endPlaces(it.Of)
	case ItemDeadline:
		w.checkDeadline(it.Of)
	case ItemDetect:
		w.detectDeadlock(it.Of)
	}
	if w.moreDeadlines(&it) {
		return
	}
	if w.p.Settings.LossNotice == LossByWatch {
		w.fireWatches()
	}
	if len(w.Waiters) > 0 && w.stirs(&it) {
		for lock := range w.Waiters {
			w.pass(int32(lock))
		}
		if w.p.Settings.LossNotice == LossByWatch {
			w.fireWatches() // of the new holders
		}
	}
}

// execute does a step whose turn has come.
func (w *World) execute(i int32) {
	s := &w.p.Steps[i]
	switch s.Verb {
	case Acquire:
		w.acquire(i)
	case Renew:
		w.renew(i, s.Lock, s.TTL, false)
	case Release:
		w.release(i, s.Lock, false)
	case Check:
		w.ask(Op{Verb: Check, Step: i, Lock: s.Lock})
	case Read:
		w.read(i)
	case Append, Write, Do:
		w.write(i)
	case Notice:
		w.disbelieve(s.Client, s.Lock, ByNotice)
		w.simple(i, None)
	case Assume:
		w.believe(s.Client, s.Lock, s.Line, Assume)
		w.simple(i, None)
	case Pause:
		w.pause(i)
	case Crash:
		w.crashClient(s.Client, s.Line)
		w.simple(i, w.Clients[s.Client].Down)
	case Connect:
		w.connect(i)
	case Keepalive:
		w.keepalive(i, w.sessionOf(s), false)
	case KeepaliveStop:
		w.stopKeepalives(i)
	case Disconnect:
		w.disconnect(i)
	case ClientRestart:
		w.simple(i, w.restartClient(s.Client, s.Line))
	case WatchdogStop:
		w.Standing(s.Client, s.Lock).Watchdog = 0
		w.simple(i, None)
	case ClientClock:
		w.clientClock(i)
	case ServerCrash, ServerRestart, ServerClock, ServerRevoke:
		w.serverVerb(i)
	case ResourceForget:
		w.Resources[s.Of].Highest, w.Resources[s.Of].Accepted = 0, -1
		for e := range w.p.Effects {
			w.Effect(s.Of, int32(e)).Known = false
		}
		w.simple(i, w.fault(Fault{Kind: FaultForget, Client: None, Server: None, Of: s.Of, Line: s.Line}))
	case Cut:
		w.cut(i)
	case Heal:
		w.heal(i)
	}
}

// outcome queues the blocks that wait for a step's outcome.
func (w *World) outcome(step int32, o Outcome) {
	s := &w.p.Steps[step]
	for b := s.Blocks.Lo; b < s.Blocks.Hi; b++ {
		blk := &w.p.Blocks[b]
		if blk.On&(1<<o) == 0 {
			continue
		}
		for i := blk.Steps.Lo; i < blk.Steps.Hi; i++ {
			n := &w.p.Steps[i]
			it := Item{Tick: w.Now.Tick + n.At, Line: n.Line, Server: None, Client: n.Client, Of: i, Arg: w.Clients[n.Client].Life}
			if n.K > 0 {
				w.pushSeries(it, n)
				continue
			}
			if n.Hole != 0 && w.walker != nil {
				late, open := w.walker.Late(n.Hole - 1)
				if it.Tick += late; open {
					it.Hole = n.Hole
				}
			}
			w.Push(it)
		}
	}
}

// simple records a step that just happens.
func (w *World) simple(step, index int32) {
	s := &w.p.Steps[step]
	w.event(Event{Verb: s.Verb, Client: s.Client, Step: step, Line: s.Line, Sent: w.Now.Tick, Heard: w.Now.Tick, Index: index})
}

// event appends a line of the record.
func (w *World) event(e Event) {
	e.At = w.Now
	w.rec.Events = append(w.rec.Events, e)
}
