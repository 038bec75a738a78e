package engine

import "slices"

// World is the state of a schedule between two pieces of work. Machine runs one from start to end. Package walk goes through
// the schedules of a family instead, and for it the world lies open; internal/sim/horizon steps through a run too. A walk reads and
// sets these fields, and calls
//   - Begin, Again, Clear and Finish, to lay out a world and to close its record;
//   - Push, Remove and Do, to do what the queue holds in another order;
//   - Settle, Value and AddVote, to end a lease that is over, to make a value and to record a vote;
//   - Actor, LineOf, LastPromise and LearnedSince, which only answer.
type World struct {
	p       *Program
	rec     *Record // what happened; the state refers to its entries by index
	Now     Moment  // of the piece of work that is being done, or was done last
	Horizon Tick    // the last tick at which a retry or a watchdog asks
	walker  Walker  // nil in an ordinary run
	remote  Remote  // nil in a simulation
	Replies bool    // the record keeps them: for people, who ask for one run and not for a thousand cells

	Clients []Client
	// Servers holds each server's part for each lock, by lock*servers+server: what befalls a server befalls all of its parts. Where a
	// server's index is asked for, a part's is meant. More places for leases follow, a row of all servers for each.
	Servers   []Server
	Standings []Standing // by lock*clients+client
	Resources []Resource
	Effects   []Effect  // by resource*names+name
	Copies    []Copy    // by resource*clients+client
	Ordered   []int64   // tokens ordered: the last number given, by lock
	Sessions  []Session // by session*servers+server
	Links     []Link    // by client*sessions+session
	// Cuts marks which client is cut off from which server, by client*(parts+1)+part; the last column is the storage, with all
	// resources. The number is the fault's index plus one.
	Cuts []int32

	// Waiters holds, by lock, the acquires that stand in its queue, as operations; it is empty where no lock has a queue. Wakes has the
	// tick at which each queue is to be looked at next.
	Waiters [][]int32
	Wakes   []Tick
	Queued  []Queued // by session
	voters  []int32  // scratch
	ends    []Tick   // scratch

	timers    []timer // see timerOf; empty without a renew-deadline
	nextWatch Tick    // when the holders' watches are looked at next

	// What is still to come, and what it refers to.
	Queue   []Item // a heap; see Item.Before
	Ops     []Op
	Answers []Answer
	Trials  []Retrying

	// Held is, for each client and server, the newest promise that may still run, by client*parts+part; Chain leads from
	// a promise to the one before it.
	Held  []int32
	Chain []int32
	Won   [][]int32 // by server: the votes for the lease that it has, in the record
	Seen  []int32   // by client*parts+part: the newest sight; empty until somebody sees something

	// What the limits of a run count.
	Work     int // pieces done
	requests int
	bytes    int     // of all values
	lengths  []int32 // by value

	initials []int32 // the resources' first values
	restarts int8    // whether the schedule has a client's restart: 1 yes, -1 no, 0 not known

	seq int32 // of the last moment
	age int32 // of the next item
}

// Walker is what the world asks and tells who walks it: what depends on the family, and what a record does not keep.
type Walker interface {
	// Late says by how much the steps that wait for a hole come later than by its first value, and whether it may become more.
	Late(hole int32) (by Tick, open bool)
	// Known gives the value that follows prev by text, if some schedule of the family made it before, else None.
	Known(prev int32, text string) int32
	// QuorumCast says that an attempt's quorum is cast now.
	QuorumCast(attempt int32)
	// VoteBack says that an attempt lost a vote: it was given back, or a release ended its lease.
	VoteBack(attempt int32)
}

// Begin lays out a fresh world and queues every line that is scheduled by itself.
func (w *World) Begin(p *Program, rec *Record, walker Walker) {
	w.walker, w.remote = walker, nil
	w.start(p, rec)
}

// Again is Begin with the same program, record and walker; the values that were made keep their indices.
func (w *World) Again() {
	values, lengths, walker := w.rec.Values, w.lengths, w.walker
	w.walker = nil // the first value is made anew, and is the first one again
	w.start(w.p, w.rec)
	w.walker, w.rec.Values, w.lengths = walker, values, lengths
}

func (w *World) start(p *Program, rec *Record) {
	rec.reset(p)
	w.p, w.rec = p, rec
	w.Now, w.seq, w.age, w.Work, w.requests, w.bytes = Moment{}, 0, 0, 0, 0, 0
	w.Queue, w.Ops, w.Answers, w.Trials, w.Chain = w.Queue[:0], w.Ops[:0], w.Answers[:0], w.Trials[:0], w.Chain[:0]

	clients, parts := len(p.Clients), p.LockCount()*p.Settings.Servers
	w.Servers = resize(w.Servers, parts)
	for i := range w.Servers {
		w.Servers[i] = Server{Lease: None, Owner: None, Crash: None, Still: None, Op: None}
	}
	for i := p.Settings.Servers; i < parts; i++ {
		w.Servers[i].Lock = int32(i / p.Settings.Servers)
	}
	w.addPlaces()
	parts = len(w.Servers)
	w.lengths, w.Resources, w.Copies = w.lengths[:0], w.Resources[:0], w.Copies[:0]
	w.initials, w.restarts = w.initials[:0], 0
	for i := range int32(p.ResourceCount()) {
		w.Resources = append(w.Resources, Resource{Value: w.first(i), Accepted: -1})
		w.initials = append(w.initials, w.Resources[i].Value)
		for range clients {
			w.Copies = append(w.Copies, Copy{Value: w.Resources[i].Value})
		}
	}
	w.Effects = resize(w.Effects, p.ResourceCount()*len(p.Effects))
	clear(w.Effects)
	w.Clients, w.Standings, rec.Tokens, w.Ordered = w.Clients[:0], w.Standings[:0], rec.Tokens[:0], w.Ordered[:0]
	for range clients {
		w.Clients = append(w.Clients, Client{})
	}
	for range p.LockCount() {
		w.Ordered = append(w.Ordered, 0)
		for i := range int32(clients) {
			w.Standings = append(w.Standings, Standing{Owner: i, ValidUntil: NoLease, Belief: None})
			rec.Tokens = append(rec.Tokens, 0)
		}
	}
	w.Waiters, w.Wakes, w.Queued = w.Waiters[:0], w.Wakes[:0], w.Queued[:0]
	if p.Queues() {
		w.Waiters, w.Wakes = resize(w.Waiters, p.LockCount()), resize(w.Wakes, p.LockCount())
		for i := range w.Waiters {
			w.Waiters[i], w.Wakes[i] = w.Waiters[i][:0], Forever
		}
		w.Queued = resize(w.Queued, len(p.Sessions))
		clear(w.Queued)
	}
	w.Held = resize(w.Held, clients*parts)
	for i := range w.Held {
		w.Held[i] = None
	}
	w.Won, w.Seen = resize(w.Won, parts), w.Seen[:0]
	w.noVotes()
	w.Cuts = resize(w.Cuts, clients*(parts+1))
	clear(w.Cuts)

	w.startSessions()
	w.startTimers()
	w.Horizon = p.Settings.Horizon
	for _, i := range p.Roots {
		s := &p.Steps[i]
		it := Item{Tick: s.At, Line: s.Line, Server: None, Client: s.Client, Of: i, Arg: None, Hole: s.Hole}
		if s.Repeat == Every {
			if s.At > s.Last {
				continue
			}
			it.Kind = ItemEvery
		}
		if s.Verb == Cut || s.Verb == Heal || s.Verb == ClientClock {
			it.Client = None // it befalls the client: no pause holds it up
		}
		w.Push(it)
	}
}

// restoredMoments is how many moments of a restored tick are reserved for the past.
const restoredMoments = 2*MaxWork + 1

// Clear forgets what happened, but for the values, and what is to come. The walker then sets what is open at a tick.
func (w *World) Clear(now Tick) {
	values := w.rec.Values
	w.rec.reset(w.p)
	w.rec.Values = values
	w.Now, w.seq, w.age, w.requests, w.Work = Moment{now, 0}, restoredMoments, 0, 0, 0
	w.Queue, w.Ops, w.Answers, w.Trials, w.Chain = w.Queue[:0], w.Ops[:0], w.Answers[:0], w.Trials[:0], w.Chain[:0]
	w.noVotes()
	w.Seen, w.nextWatch = w.Seen[:0], 0
	clear(w.timers)
	clear(w.Queued)
	for i := range w.Waiters {
		w.Waiters[i], w.Wakes[i] = w.Waiters[i][:0], Forever
	}
	for i := range w.Held {
		w.Held[i] = None
	}
}

// Finish closes what still runs when nothing is left to do: time goes on, so leases end when their servers' clocks say.
func (w *World) Finish() {
	for i := range w.Servers {
		s := &w.Servers[i]
		if !s.Live {
			continue
		}
		if s.Due == Forever {
			w.rec.Leases[s.Lease].End, w.rec.Leases[s.Lease].Ended = Never(), Open
			continue
		}
		w.rec.Leases[s.Lease].End, w.rec.Leases[s.Lease].Ended = Moment{s.Due, 0}, RanOut
	}
	for i := range w.Sessions {
		if x := &w.Sessions[i]; x.Live {
			w.finishSession(x)
		}
	}
	for i := range w.Standings {
		w.rec.Tokens[i] = w.Standings[i].Token
	}
	w.rec.Final = w.Resources[0].Value
	if len(w.Resources) > 1 {
		for i := range w.Resources {
			w.rec.Finals = append(w.rec.Finals, w.Resources[i].Value)
		}
	}
}

// first makes a resource's first value; equal ones are one.
func (w *World) first(resource int32) int32 {
	text := w.p.SettingsOf(w.p.GuardOf(resource)).Initial
	for i := range resource {
		if v := w.Resources[i].Value; w.rec.Values[v].Text == text {
			return v
		}
	}
	return w.Value(None, text)
}

// Standing is how a client stands with a lock.
func (w *World) Standing(client, lock int32) *Standing {
	return &w.Standings[int(lock)*len(w.Clients)+int(client)]
}

// CopyOf is a client's copy of a resource.
func (w *World) CopyOf(client, resource int32) *Copy {
	return &w.Copies[int(resource)*len(w.Clients)+int(client)]
}

// resize gives a slice of length n that reuses the memory of s; its content is for the caller to set.
func resize[T any](s []T, n int) []T {
	return slices.Grow(s[:0], n)[:n]
}
