// Package search answers exactly what the members of a family of schedules do: how many break which law, and the smallest
// one that does. It counts paths instead of walking them, by merging states that are equal from there on; it chooses
// nothing at random and prints nothing. Families that it cannot count (see Count) are for Brute, which walks every member.
package search

import (
	"context"
	"errors"
	"hash/maphash"
	"sync/atomic"

	"dlock/engine"
	"dlock/engine/walk"
	"dlock/internal/sim/walkhook"
)

// MaxClients is how many clients a family may have: voters are kept as bits of a word.
const MaxClients = 64

// MaxHoles is how many late holes a family may have: which of them still matter is kept as bits of a word.
const MaxHoles = 64

// DefaultLimit is how many states a search keeps, of about 200 bytes each, unless it is told otherwise.
const DefaultLimit = 10_000_000

// maxPacked is how many bytes the outcomes of all states may take: states of a family in which many writes can be in many orders have
// hundreds.
const maxPacked = 4 << 30

// MaxDepth is how many states a search goes deep, each of about 2 KiB of stack and memory: as many as a hole may have values
// that are decided one by one.
const MaxDepth = 300_000

var (
	// ErrLimit says that the search kept as many states as it may.
	ErrLimit = errors.New("the limit of states is reached")
	// ErrFound says that the search was to stop at a member that it has found.
	ErrFound = errors.New("a member that breaks a law was found")
	// ErrTrait says that the family has an Obstacle. Run returns it if whether a member is deadlocked depends on more of the
	// time after the horizon than states keep.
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

	stopWitness func() error     // like stop, for Smallest and Class
	probes      map[string]probe // by state and branch
	probed      int              // their size
	classes     []Class          // of the result

	table      *table
	worker     int   // 0 for the main one
	jobs       int   // see Jobs
	alone      int   // soloStates but for tests
	helpers    int   // that this count may still start
	team       *team // nil unless it has
	teamStates int   // in the table, when this worker last looked
	overflows  bool  // the table had maxPacked bytes then

	unpacked futures
	values   []int32 // a stack: the values of the states on the way
	moved    []int32 // a stack: who had which place in them, where some clients were moved
	root     *futures
	gather   []*futures // what becomes of the states on the way
	depth    int
	loaded   bool // the search goes on from saved states
	resumed  int  // how many those are
	visited  int  // the states that this worker has expanded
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
	s := newWorker(&table{seed: maphash.MakeSeed()}, limit)
	s.stopWitness = func() error { return nil }
	if err := s.Reset(p); err != nil {
		return nil, err
	}
	return s, nil
}

func newWorker(t *table, limit int) *Search {
	s := &Search{m: walk.New(), rec: &engine.Record{}, table: t, limit: limit, deepest: MaxDepth, alone: soloStates}
	s.mon = monitor{m: s.m, laws: walkhook.Extend(s.m), rec: s.rec}
	return s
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

// seenEvery is after how many states a watched search says so: often enough to be looked at, and too seldom to cost anything.
const seenEvery = 1024

// Watch has the search add to seen, from time to time, how many states it has kept.
func (s *Search) Watch(seen *atomic.Int64) { s.seen = seen }

// Keep has the search call a function from time to time, in which SaveStates may be called.
func (s *Search) Keep(now func()) { s.keep = now }

// Until has the next runs stop, with ErrFound, as soon as a member is decided that breaks one of some laws.
func (s *Search) Until(laws Laws) { s.until = laws }

// Run counts the family. With ErrLimit, ErrFound, and with the context's error when interrupted, it gives an answer about the members
// that were decided until then, which is as exact as one about all; nil if there is none.
func (s *Search) Run(ctx context.Context) (*Result, error) {
	s.stop = ctx.Err
	// Where a search stops must not depend on timing, so helpers are only for one that goes to its end.
	saved, helpers := s.saved, s.jobs-1
	if s.until != 0 {
		helpers = 0
	}
	root := s.countToHorizon(helpers)
	if s.team != nil && (errors.Is(s.err, ErrLimit) || s.err == nil && int(s.table.states.Load()) > s.limit) {
		s.saved, s.bound = saved, false
		root = s.countToHorizon(0)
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

func (s *Search) countToHorizon(helpers int) *futures {
	s.count(helpers)
	if !s.bound && (s.err == nil && s.root.last > s.p.Settings.Horizon || errors.Is(s.err, errBeyond)) {
		// Some member polls beyond the horizon: count again, with the distance to it as part of a state.
		s.bound = true
		s.count(helpers)
	}
	return s.root
}

func (s *Search) count(helpers int) {
	s.table.reset()
	s.begin()
	s.team, s.helpers, s.probes = nil, helpers, nil
	defer s.stopHelpers()
	if s.saved != nil {
		if s.err = s.goOn(); s.err != nil {
			return
		}
	}
	s.start()
	s.walk(s.root, 0)
}

// begin prepares a worker for an empty table.
func (s *Search) begin() {
	s.m.Begin(s.p, s.rec)
	s.ends.begin(s.p.ResourceCount())
	s.values, s.moved, s.root, s.err = s.values[:0], s.moved[:0], &futures{last: -1}, nil
	s.branches, s.depth, s.resumed, s.visited, s.teamStates, s.loaded, s.overflows = 0, 0, 0, 0, 0, false, false
	s.bound = s.bound || s.mon.laws.NeedsHorizon()
	s.mon.timed = s.p.Settings.Deadline != engine.DeadlineOff || s.p.Settings.Overdue == engine.OverdueSend
}

// start brings the machine to the start of the schedule.
func (s *Search) start() {
	s.m.Again()
	if !s.bound {
		s.m.SetHorizon(engine.MaxTick)
	}
	s.mon.begin(s.rec)
}
