// Package search answers exactly what the members of a family of schedules do: how many break which law, and the smallest
// one that does. It counts paths instead of walking them, by merging states that are equal from there on; it chooses
// nothing at random and prints nothing. Families that it cannot count (see Count) are for Brute, which walks every member.
package search

import (
	"context"
	"errors"
	"hash/maphash"
	"math/bits"
	"slices"
	"sync/atomic"

	"dlock/audit"
	"dlock/engine"
	"dlock/engine/walk"
)

// MaxClients is how many clients a family may have: voters are kept as bits of a word.
const MaxClients = 64

// MaxHoles is how many late holes a family may have: which of them still matter is kept as bits of a word.
const MaxHoles = 64

// DefaultLimit is how many states a search keeps, of about 200 bytes each, unless it is told otherwise.
const DefaultLimit = 10_000_000

// MaxOutcomes is how many outcomes a search keeps, of all its states together, of 64 bytes each: states of a family in which
// many writes can be in many orders have hundreds.
const MaxOutcomes = 100_000_000

// MaxDepth is how many states a search goes deep, each of about 2 KiB of stack and memory: as many as a hole may have values
// that are decided one by one.
const MaxDepth = 300_000

// stretch is after how many pieces of work without a choice a state is looked up all the same: a poll that goes on for ever
// comes back to a state that is known.
const stretch = 256

// firstTable is how many places the table of a search has at first. They double when half of them are taken.
const firstTable = 1 << 13

var (
	// ErrLimit says that the search kept as many states as it may.
	ErrLimit = errors.New("the limit of states is reached")
	// ErrTooMany says that there are 2^256 members or more.
	ErrTooMany = errors.New("the family has 2^256 members or more")
	// ErrFound says that the search was to stop at a member that it has found.
	ErrFound = errors.New("a member that breaks a law was found")
	// ErrTrait says that the family has more clients or holes than the search counts, or several locks and watchdogs beside retries,
	// or a word that walk.Mergeable refuses. Run returns it if a member ends with a client that waits while its own watchdog runs.
	ErrTrait = errors.New("the family has a trait that cannot be counted by merging states")
)

// Search counts one family. Make one with New, Run it once, then ask for witnesses.
type Search struct {
	p     *engine.Program
	m     *walk.Walk
	rec   *engine.Record
	mon   monitor
	ends  finals
	limit int
	// deepest is how many states deep it goes: MaxDepth but for tests.
	deepest int
	bound   bool         // the horizon's distance is part of a state
	apart   bool         // clients that are alike are told apart all the same
	stop    func() error // why the caller wants the search to end; nil while it does not
	seen    *atomic.Int64
	keep    func()
	until   Laws
	saved   []byte // states to go on from
	// known says that states are looked up only: those that are not there, or not to their end, give what is known of them.
	known bool
	cut   []int32 // states that were not worked out to their end when the search stopped

	stopWitness func() error // like stop, for Smallest and Class

	seed     maphash.Seed
	table    []int32 // open addressing: node + 1
	nodes    []node
	keys     arena[byte]
	outcomes arena[outcome]
	breaches arena[breach]
	values   []int32 // a stack: the values of the states on the way
	moved    []int32 // a stack: who had which place in them, where some clients were moved
	root     *futures
	gather   []*futures // what becomes of the states on the way
	depth    int
	resumed  int // how many states were loaded; -1 if the search began anew
	branches int
	buf      []byte
	factors  []int32
	err      error
}

// New prepares the search of a family: a program with late holes, alternatives or open ties, of at most MaxClients clients and
// MaxHoles holes, of which walk.Mergeable says yes; else it gives ErrTrait.
func New(p *engine.Program, limit int) (*Search, error) {
	if limit <= 0 {
		limit = DefaultLimit
	}
	s := &Search{m: walk.New(), rec: &engine.Record{}, limit: limit, deepest: MaxDepth, seed: maphash.MakeSeed()}
	s.stopWitness = func() error { return nil }
	if err := s.Reset(p); err != nil {
		return nil, err
	}
	return s, nil
}

// Reset prepares the search of another family, as New does, in the room that the search has already. What came of the family
// before is gone.
func (s *Search) Reset(p *engine.Program) error {
	s.p = nil
	if ObstacleOf(p).What != "" {
		return ErrTrait
	}
	s.p, s.bound, s.known, s.saved, s.err = lockstep(p), false, false, nil, nil
	return nil
}

// keepsAndWaits tells whether clients may wait for each other with watchdogs that keep their leases for ever: whether they do shows
// only when it is known who waits at the horizon, and for what.
func keepsAndWaits(p *engine.Program) bool {
	keeps, waits := false, false
	for i := range p.Steps {
		keeps, waits = keeps || p.Steps[i].Watchdog > 0, waits || p.Steps[i].Retry > 0
	}
	return len(p.Locks) > 1 && keeps && waits
}

// seenEvery is after how many states a watched search says so: often enough to be looked at, and too seldom to cost anything.
const seenEvery = 1024

// Watch has the search add to seen, from time to time, how many states it has kept.
func (s *Search) Watch(seen *atomic.Int64) { s.seen = seen }

// Keep has the search call a function from time to time, in which SaveStates may be called.
func (s *Search) Keep(now func()) { s.keep = now }

// lockstep replaces servers that nothing tells apart by one of them: they give the same answers for ever.
func lockstep(p *engine.Program) *engine.Program {
	if len(p.ServerIDs) > 0 || splitsMessages(p) {
		return p
	}
	q := *p
	q.Settings.Servers, q.Settings.Quorum = 1, 1
	q.Locks = slices.Clone(p.Locks)
	for i := range q.Locks {
		q.Locks[i].Settings.Servers, q.Locks[i].Settings.Quorum = 1, 1
	}
	return &q
}

// splitsMessages reports whether the messages of one request may be separate pieces of work, so that the number of servers changes the
// number of orders. That happens if two requests of one line overlap, and to the answers for a client that has restarted.
func splitsMessages(p *engine.Program) bool {
	delayed, split := false, p.Settings.TimeoutPercent > 0 || p.Settings.Deadline != engine.DeadlineOff
	for i := range p.Steps {
		s := &p.Steps[i]
		delayed = delayed || s.Messages.Len() > 0 && !s.Verb.AtResource()
		split = split || s.Repeats() || s.GiveUp > 0 || s.Verb == engine.ClientRestart
	}
	return delayed && split
}

// Until has the next runs stop, with ErrFound, as soon as a member is decided that breaks one of some laws.
func (s *Search) Until(laws Laws) { s.until = laws }

// Run counts the family. With ErrLimit, ErrFound, and with the context's error when interrupted, it gives an answer about the members
// that were decided until then, which is as exact as one about all; nil if there is none.
func (s *Search) Run(ctx context.Context) (*Result, error) {
	s.stop = ctx.Err
	root := s.count()
	if !s.bound && (s.err == nil && root.last > s.p.Settings.Horizon || errors.Is(s.err, errBeyond)) {
		// Some member polls beyond the horizon: count again, with the distance to it as part of a state.
		s.bound, s.err = true, nil
		root = s.count()
	}
	switch err := s.err; {
	case err == nil:
		return s.result(root), nil
	case s.stopped() && len(root.outcomes) > 0 && (s.bound || root.last <= s.p.Settings.Horizon):
		s.err, s.known = nil, true
		return s.result(root), err
	default:
		return nil, err
	}
}

// stopped tells whether the search was ended from outside, so that what it knows is true as far as it goes.
func (s *Search) stopped() bool {
	return errors.Is(s.err, ErrLimit) || errors.Is(s.err, ErrFound) || errors.Is(s.err, context.Canceled) || errors.Is(s.err, context.DeadlineExceeded)
}

// errBeyond says that somebody asks beyond the horizon, or comes back to a state that was there before: asks for ever.
var errBeyond = errors.New("somebody asks beyond the horizon")

func (s *Search) count() *futures {
	if len(s.table) == firstTable {
		clear(s.table)
	} else {
		s.table = make([]int32, firstTable)
	}
	s.keys.reset()
	s.outcomes.reset()
	s.breaches.reset()
	s.nodes, s.values, s.moved, s.cut = s.nodes[:0], s.values[:0], s.moved[:0], s.cut[:0]
	s.branches, s.depth, s.resumed = 0, 0, -1
	s.m.Begin(s.p, s.rec)
	s.ends.begin(s.p.ResourceCount())
	root := &futures{last: -1}
	s.root = root
	if s.saved != nil {
		if s.err = s.goOn(); s.err != nil {
			return root
		}
	}
	s.start()
	s.walk(root, 0)
	return root
}

// start brings the machine to the start of the schedule.
func (s *Search) start() {
	s.m.Again()
	if !s.bound {
		s.m.SetHorizon(engine.MaxTick)
	}
	s.mon = s.newMonitor()
}

// walk goes on from the machine's state to the next choice, and adds what becomes of it, by what happened on the way and
// by the futures of the state that it came to.
func (s *Search) walk(into *futures, away int32) {
	w := s.run()
	if s.err != nil {
		return
	}
	into.last = max(into.last, w.last-into.tick)
	if w.fork.Kind == walk.ForkDone {
		s.end(into, &w, away)
		s.foundOne(into)
		return
	}
	values, moved := len(s.values), len(s.moved)
	into.factor = w.factor
	n := s.state(w.fork)
	if n != none && (s.err == nil || s.stopped()) {
		s.through(into, &w, n, s.values[values:], s.moved[moved:], away)
	}
	s.values, s.moved = s.values[:values], s.moved[:moved]
	s.foundOne(into)
}

// foundOne ends the search if some future breaks a law that it was to look for.
func (s *Search) foundOne(into *futures) {
	if s.until == 0 {
		return
	}
	for i := range into.breaches {
		if s.until.Has(into.breaches[i].law) && s.err == nil && !s.known {
			s.err = ErrFound
		}
	}
}

// way is a stretch without choices.
type way struct {
	fork   walk.Fork
	factor count
	broken Laws
	first  [audit.NumLaws]engine.Tick // when a broken law was first broken
	events int32
	last   engine.Tick // the last poll; -1 for none
}

// run does the work that leaves no choice. After some of it the state counts as one with a single branch.
func (s *Search) run() way {
	w := way{factor: small(1), last: -1}
	for steps := 0; ; steps++ {
		// The monitor looks before Look does, which may go on to what pauses hold up later.
		w.note(s.mon.look(s.m, s.rec), s.m.Now().Tick)
		w.fork = s.m.Look()
		if s.mon.seen < len(s.rec.Events) { // a deadline passed
			w.note(s.mon.look(s.m, s.rec), s.m.Now().Tick)
		}
		if len(s.mon.starving) > 0 && w.fork.Kind != walk.ForkDone {
			s.mon.wait(s.m, s.p, w.fork.Tick)
		}
		w.last = max(w.last, s.mon.poll)
		if !s.bound && w.last > s.p.Settings.Horizon {
			s.err = errBeyond
			return w
		}
		forced := w.fork.Kind == walk.ForkStep || w.fork.Kind == walk.ForkHole && w.fork.N == 1
		if !forced || steps == stretch {
			break
		}
		s.m.Take(w.fork, 0)
	}
	done := w.fork.Kind == walk.ForkDone
	if s.rec.Limit != engine.NoLimit {
		s.err = ErrLimit
	}
	if done {
		w.note(s.mon.end(s.m, s.p), s.m.Now().Tick)
		if s.err == nil && !w.broken.Has(audit.Deadlock) && s.mon.needsRecord(s.m, s.p) {
			s.err = ErrTrait
		}
	}
	w.events = s.mon.events
	w.first[audit.TokenRegress] = s.mon.regress
	s.factors = s.m.Slack(s.factors[:0], done)
	for _, f := range s.factors {
		w.factor = s.checked(w.factor.times(small(uint64(f))))
	}
	return w
}

func (w *way) note(broken Laws, now engine.Tick) {
	for broken &^= w.broken; broken != 0; broken &= broken - 1 {
		l := bits.TrailingZeros32(uint32(broken))
		w.first[l] = now
		w.broken |= 1 << l
	}
}
