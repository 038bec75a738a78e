package engine

// ItemKind is what is to be done.
type ItemKind uint8

// The kinds of items, each with what it is of.
const (
	ItemStep     ItemKind = iota // a step takes its turn; Arg is its client's life, if it follows an outcome or a pause put it off, else None
	ItemEvery                    // a step of an every line takes its turn once more
	ItemPoll                     // a trial asks again
	ItemRenew                    // a step's watchdog renews; Arg is the watchdog's generation
	ItemLand                     // an operation's request lands; Arg is what it carries with judge observed (saw)
	ItemReply                    // an operation's answer is heard; Arg is the answer, None from the resource
	ItemSilent                   // an operation's client takes note that no answer will come
	ItemGiveUp                   // an operation's client stops waiting for answers
	ItemKeep                     // a connect's keepalive; Arg is their generation
	ItemLook                     // a trial's client looks how it stands in the queue
	ItemLeave                    // a trial's client stops standing in the queue
	ItemTurn                     // a lock's queue is looked at, before any line of the tick has its turn
	ItemOver                     // the places in queues of a session that may be over are looked at, as early
	ItemDeadline                 // a renewal deadline may have passed; it comes before all of these
	ItemWatch                    // a watched lease may have expired, as early
	ItemDetect                   // a queued operation is checked for a deadlock, as early
)

// Item is a piece of work that is due. The order of items is the law of language.md: by tick, then by line, then by
// server, then by age. (Leases that end come before every item of a tick; see World.Settle.)
type Item struct {
	Tick   Tick
	Line   int32 // where it stands in the tick: the step's line, or a later one for work put off by a pause
	Server int32
	age    int32
	Client int32 // whose turn it is; None for servers and deliveries, which no pause holds up
	Of     int32 // index of the step, trial or operation
	Arg    int32
	Kind   ItemKind
	Lock   uint16 // ItemRenew: which
	Hole   int32  // 1 plus the undecided hole that the tick waits for, 0 for none
}

// OfQueue tells whether an item looks at those who wait in queues, or at a timer. It comes before every line of its tick and is nobody's work.
func (x *Item) OfQueue() bool { return ItemTurn <= x.Kind && x.Kind <= ItemDetect }

// Before tells which of two items has its turn first.
func (x *Item) Before(y *Item) bool {
	switch {
	case x.Tick != y.Tick:
		return x.Tick < y.Tick
	case x.Line != y.Line:
		return x.Line < y.Line
	case x.Server != y.Server:
		return x.Server < y.Server
	case (x.Kind == ItemEvery) != (y.Kind == ItemEvery):
		return x.Kind == ItemEvery // its firings are as old as the file
	}
	return x.age < y.age
}

// Push adds an item to the heap and gives it its age.
func (w *World) Push(it Item) {
	if it.Tick > MaxTick {
		w.rec.Limit = LimitTicks
		return
	}
	it.age = w.age
	w.age++
	w.Queue = append(w.Queue, it)
	q := w.Queue
	i := len(q) - 1
	for i > 0 {
		up := (i - 1) / 2
		if !q[i].Before(&q[up]) {
			break
		}
		q[i], q[up] = q[up], q[i]
		i = up
	}
}

// pop takes the first item. The queue must not be empty.
func (w *World) pop() Item {
	return w.Remove(0)
}

// Remove takes the item at a place of the heap.
func (w *World) Remove(at int) Item {
	q := w.Queue
	top := q[at]
	last := len(q) - 1
	q[at] = q[last]
	q = q[:last]
	if at == last {
		w.Queue = q
		return top
	}
	i := at
	for i > 0 && q[i].Before(&q[(i-1)/2]) {
		q[i], q[(i-1)/2] = q[(i-1)/2], q[i]
		i = (i - 1) / 2
	}
	for {
		l := 2*i + 1
		if l >= last {
			break
		}
		if r := l + 1; r < last && q[r].Before(&q[l]) {
			l = r
		}
		if !q[l].Before(&q[i]) {
			break
		}
		q[i], q[l] = q[l], q[i]
		i = l
	}
	w.Queue = q
	return top
}

// again queues the next firing of an every line.
func (w *World) again(it *Item) {
	s := &w.p.Steps[it.Of]
	if next := it.Tick + s.K; next <= s.Last && s.Repeat == Every {
		put := *it
		put.Tick = next
		w.Push(put)
	}
}

// LineOf gives the source line of a piece of work; an item that was put off before may stand at another one.
func (w *World) LineOf(it *Item) int32 {
	switch it.Kind {
	case ItemPoll, ItemLook, ItemLeave:
		return w.p.Steps[w.Trials[it.Of].Step].Line
	case ItemLand, ItemReply, ItemSilent, ItemGiveUp:
		return w.Ops[it.Of].Line
	}
	return w.p.Steps[it.Of].Line
}

// Actor tells whose work an item is: polls and deliveries belong to their sender, a line of several servers to the first
// of them, cuts and clock faults of clients to the network.
func (w *World) Actor(it *Item) int32 {
	if it.Client != None {
		return it.Client
	}
	clients := int32(len(w.Clients))
	switch it.Kind {
	case ItemLand:
		return w.Ops[it.Of].Client
	case ItemTurn, ItemOver, ItemDeadline, ItemWatch, ItemDetect: // they never have to choose
		return None
	}
	s := &w.p.Steps[it.Of]
	switch s.Verb {
	case ResourceForget:
		return clients
	case Cut, Heal, ClientClock:
		return clients + 1
	}
	if s.Servers.Len() == 0 {
		return clients + 2
	}
	return clients + 2 + w.p.ServerIDs[s.Servers.Lo]
}

// nextOf finds what comes next in the queue; where the order of actors is open, of a client's own work, for whom a line
// stands before whose is not settled then. It is -1 if there is nothing.
func (w *World) nextOf(client int32) int {
	if !w.p.Ties {
		return min(len(w.Queue), 1) - 1
	}
	next := -1
	for i := range w.Queue {
		it := &w.Queue[i]
		if it.Tick == w.Now.Tick && w.Actor(it) == client && (next < 0 || it.Before(&w.Queue[next])) {
			next = i
		}
	}
	return next
}
