package search

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"

	"dlock/audit"
	"dlock/engine"
	"dlock/engine/walk"
	"dlock/internal/sim/walkhook"
)

// Member is one schedule of a family, as the choices that lead to it.
type Member struct {
	Holes []int32 // by late hole: the index of its value
	Lines []int32 // the source line of each piece of work, in the order in which it is done
}

// Smallest gives the smallest member that breaks a law; Run must have found one.
func (s *Search) Smallest(l audit.Law) (Member, error) {
	i := slices.IndexFunc(s.root.breaches, func(b breach) bool { return b.law == l })
	if i < 0 {
		return Member{}, errLost
	}
	d := s.descent(s.root.breaches[i].cost)
	return d.down(func(f *futures, tick engine.Tick) bool {
		if d.broken.Has(l) && d.first[l] == d.goal.Harm {
			return len(f.costing(d.goal)) > 0
		}
		return slices.ContainsFunc(f.breaches, func(b breach) bool {
			b.cost.Harm = b.cost.Harm.Plus(tick)
			return b == breach{l, d.goal}
		})
	})
}

// Class gives the smallest member of an outcome class of the result.
func (s *Search) Class(c Class) (Member, error) {
	i, found := slices.BinarySearchFunc(s.classes, c, byOutcome)
	if !found {
		return Member{}, errLost
	}
	d := s.descent(s.classes[i].Cost)
	return d.down(func(f *futures, _ engine.Tick) bool {
		return slices.ContainsFunc(f.costing(d.goal), func(o outcome) bool {
			return o.broken|d.broken == c.Broken && s.finalText(s.ends.each(o.final, d.rebase)) == c.Final
		})
	})
}

func byCost(a, b outcome) int {
	return cmp.Or(cmp.Compare(a.away, b.away), cmp.Compare(a.events, b.events))
}

// costing returns the outcomes of a cost, whatever its harm. They must be sorted by cost.
func (f *futures) costing(c Cost) []outcome {
	lo, _ := slices.BinarySearchFunc(f.outcomes, outcome{away: c.Away, events: c.Events}, byCost)
	hi, _ := slices.BinarySearchFunc(f.outcomes, outcome{away: c.Away, events: c.Events + 1}, byCost)
	return f.outcomes[lo:hi]
}

// least is the cost of the smallest of all futures.
func (f *futures) least() Cost {
	o := outcome{away: math.MaxInt32}
	for i := range f.outcomes {
		if f.outcomes[i].smaller(&o) {
			o = f.outcomes[i]
		}
	}
	return Cost{Away: o.away, Events: o.events}
}

var errLost = errors.New("no future of a state is what was looked for")

// descent walks down one member. It keeps to the clients as they are: only what becomes of its branches is looked up in
// states in which clients may have other places. So of equal members it finds the one that comes first by the file. In a search
// that was stopped it moves clients as the search did: of a state that was left on the way it is not known what would have come
// of it with clients in other places.
type descent struct {
	s      *Search
	member Member
	verdict
	goal    Cost    // of the rest of the member; Harm counts from the start
	state   []byte  // the last one
	values  []int32 // its values, in terms of the start
	who     []int32 // by place: the client that has it; nil while nobody was moved
	futures futures // what becomes of one of its branches
}

// CancelWitnesses makes Smallest and Class return the context's error once it is done. It is separate from the context of Run
// because an interrupted search still shows witnesses.
func (s *Search) CancelWitnesses(ctx context.Context) { s.stopWitness = ctx.Err }

func (s *Search) descent(goal Cost) *descent {
	if s.start(); s.probes == nil {
		s.probes, s.probed = map[string]probe{}, 0
	}
	return &descent{s: s, goal: goal, member: Member{Holes: make([]int32, len(s.p.Holes))}}
}

// down takes, at each choice, the first branch that leads to the goal. fits says so of a branch's futures from a tick on.
func (d *descent) down(fits func(*futures, engine.Tick) bool) (Member, error) {
	s := d.s
	limit := s.limit
	s.limit, s.stop = math.MaxInt32, func() error { return nil } // what is looked for was found within the limit
	defer func() { s.limit = limit }()
	defer s.mon.laws.Reduce(walkhook.ReduceAll)
	for {
		f := d.run()
		if s.err != nil || f.Kind == walk.ForkDone {
			return d.member, s.err
		}
		d.keep(f)
		branch, err := d.choose(f, fits)
		if err != nil {
			return Member{}, err
		}
		far, _ := d.take(f, branch, true)
		d.goal.Away -= far
	}
}

func (d *descent) choose(f walk.Fork, fits func(*futures, engine.Tick) bool) (path, error) {
	s := d.s
	for branch := firstBranch(f); ; {
		if err := s.stopWitness(); err != nil {
			return 0, err
		}
		p := d.probe(f, branch)
		if p.next < 0 || s.err != nil || fits(&p.futures, f.Tick) {
			return branch, s.err
		}
		branch = p.next
	}
}

// probe is what becomes of a branch of a state. The last branch is taken untried, so it has no futures.
type probe struct {
	futures futures // sorted by cost; its counts are not valid
	next    path
}

// maxProbed is how many outcomes the remembered probes may have.
const maxProbed = 1 << 20

// probe tries a branch of the last state. The witnesses of a search share most of their states, so it remembers the result.
func (d *descent) probe(f walk.Fork, branch path) probe {
	s, key := d.s, appendNumbers(d.state, int64(branch))
	p, known := s.probes[string(key)]
	if known {
		return p
	}
	var far int32
	if far, p.next = d.take(f, branch, false); p.next >= 0 {
		d.futures.reset(f.Tick)
		s.mon.laws.Reduce(walkhook.ReduceAll)
		if s.walk(&d.futures, far); s.known {
			s.err = nil // what was not decided is no fault
		}
		p.futures = futures{outcomes: slices.Clone(d.futures.outcomes), breaches: slices.Clone(d.futures.breaches)}
		slices.SortFunc(p.futures.outcomes, byCost)
	}
	if s.probed += 1 + len(p.futures.outcomes); s.probed <= maxProbed {
		s.probes[string(key)] = p
	}
	return p
}

// inLineOrder keeps the reduction from reordering work. A stopped search knows only the states of the reduced order.
func (d *descent) inLineOrder() {
	if !d.s.known {
		d.s.mon.laws.Reduce(walkhook.ReduceFirst)
	}
}

// keep notes the state at a fork.
func (d *descent) keep(f walk.Fork) {
	s := d.s
	if !s.known {
		d.state = s.m.Snapshot(d.state[:0], f.Tick, s.bound)
		d.keepValues()
		return
	}
	d.state = s.m.Canonical(d.state[:0], f.Tick, s.bound)
	d.keepValues()
	moved := s.m.Moved(nil)
	if moved == nil {
		return
	}
	who := slices.Clone(moved)
	for place, c := range moved {
		if d.who != nil {
			who[place] = d.who[c]
		}
	}
	d.who = who
}

// keepValues translates the values of the newest state at once, so that rebase costs the same at any depth.
func (d *descent) keepValues() {
	values := d.s.m.Slots(nil)
	for i, v := range values {
		values[i] = d.rebase(v)
	}
	d.values = values
}

// run does the work that leaves no choice, and gives the fork that it comes to.
func (d *descent) run() walk.Fork {
	d.inLineOrder()
	f, way := d.s.run(d.record), &d.s.mon.verdict
	for l := range audit.NumLaws {
		d.note(l, way.broken.Has(l), way.first[l])
	}
	d.goal.Events -= way.events
	return f
}

// firstBranch is the first branch of a fork: of one of holes, where a branch decides all that are open in its tick, the empty path.
func firstBranch(f walk.Fork) path {
	if f.Kind == walk.ForkHole && f.N > 1 {
		return onePath
	}
	return 0
}

// take goes back to the state and takes a branch. It gives how far that is from the first values, and the next branch; -1
// if it is the last.
func (d *descent) take(f walk.Fork, branch path, note bool) (far int32, next path) {
	s := d.s
	d.inLineOrder()
	s.restore(d.state, f.Tick)
	g := s.lookAgain(f)
	if f.Kind != walk.ForkHole || f.N == 1 {
		if note {
			d.record(g, int(branch))
		}
		s.m.Take(g, int(branch))
		if branch++; int(branch) == f.N {
			branch = -1
		}
		return 0, branch
	}
	var noted func(walk.Fork, int)
	if note {
		noted = d.record
	}
	far, branch = s.follow(g, branch, noted)
	if next = branch.next(); next == onePath {
		next = -1
	}
	return far, next
}

func (d *descent) record(f walk.Fork, branch int) {
	hole, line := f.Hole, int32(0)
	if f.Kind != walk.ForkHole {
		line = d.s.m.NextLine(branch)
	}
	switch {
	case f.Kind == walk.ForkHole && d.who != nil:
		hole = d.s.m.HoleAs(hole, d.who)
	case d.who != nil:
		line = d.s.m.LineAs(line, d.who)
	}
	if f.Kind == walk.ForkHole {
		d.member.Holes[hole] = f.First + int32(branch)
		return
	}
	d.member.Lines = append(d.member.Lines, line)
}

// rebase gives a value of the last state in terms of the start.
func (d *descent) rebase(v int32) int32 { return d.s.m.Rebase(v, d.values, d.who) }
