package audit

import (
	"math/rand/v2"
	"slices"
	"testing"

	"dlock/engine"
	"dlock/internal/testutil/effort"
	"dlock/internal/testutil/randprog"
)

// TestPartsAgreeWithTheTwins judges random programs of several locks part by part, and checks the sum.
func TestPartsAgreeWithTheTwins(t *testing.T) {
	programs := effort.Of(5000)
	var broken [NumLaws]int
	m, rec, a, rep := engine.NewMachine(), &engine.Record{}, &Auditor{}, &Report{}
	for seed := range uint64(programs) {
		features := randprog.All | randprog.Locks | randprog.Effects | randprog.Shares
		if seed%2 == 1 {
			features |= randprog.Walked
		}
		p := randprog.New(seed, features)
		p.Fairness = true
		for i := range p.Locks {
			p.Locks[i].Fairness = true
		}
		m.Run(p, rec)
		a.Judge(rec, rep)
		var sum [NumLaws]int64
		var starved []int32
		for i, p := range rep.Parts {
			part := &p.Record.Record
			for law := range NumLaws {
				if law == Deadlock { // over several locks; TestCirclesAgreeWithATwin
					continue
				}
				if law == Starvation {
					starved = append(starved, twinStarved(part)...)
					continue
				}
				if compareLaw(t, seed, law, part, &p.Report) {
					broken[law]++
				}
				if law >= StaleWrite && law <= DoneTwice || law == RefusedHolder || speaksFor(rep.Parts, i) {
					sum[law] += p.Report.Counts[law]
				}
			}
		}
		slices.Sort(starved)
		sum[Starvation] = int64(len(slices.Compact(starved)))
		sum[Deadlock] = min(rep.Counts[Deadlock], 1)
		if sum != rep.Counts {
			t.Fatalf("seed %d: the parts have %v, the whole %v", seed, sum, rep.Counts)
		}
	}
	for law := range NumLaws {
		if law != Starvation && law != Deadlock && broken[law] < programs/100 {
			t.Errorf("%v was broken by %d programs of %d", law, broken[law], programs)
		}
	}
}

// twinStarved lists the clients that a part finds starved: those that never got all the locks of an acquire.
func twinStarved(rec *engine.Record) []int32 {
	var out []int32
	for c := range clientsOf(rec) {
		waits := slices.ContainsFunc(rec.Trials, func(t engine.Trial) bool { return t.Client == c && twinWaits(rec, &t) })
		granted := slices.ContainsFunc(rec.Trials, func(t engine.Trial) bool { return t.Client == c && t.End == engine.TrialGranted })
		if waits && !granted {
			out = append(out, c)
		}
	}
	return out
}

// TestCirclesAgreeWithATwin looks for deadlocks over several locks in a way of its own: it tries every set of leases that
// watchdogs might renew for ever, and takes those in which each client that has one waits for ever for another lock.
func TestCirclesAgreeWithATwin(t *testing.T) {
	programs := effort.Of(10_000)
	deadlocks, circles, byWatchdogs := 0, 0, 0
	for seed := range uint64(programs) {
		rec := engine.Run(greedy(seed))
		rep := Judge(rec)
		var locks []*engine.Record
		for _, p := range rep.Parts {
			locks = append(locks, &p.Record.Record)
		}
		forever := twinKept(locks...)
		stuck := false
		for i, p := range rep.Parts {
			want := speaksFor(rep.Parts, i) && len(twinStuck(locks[i], forever[i])) > 0
			if got := p.Report.Counts[Deadlock] > 0; speaksFor(rep.Parts, i) && got != want {
				t.Fatalf("seed %d: deadlock at lock %d: %v, the twin says %v", seed, i, got, want)
			}
			stuck = stuck || want
		}
		if got := rep.Counts[Deadlock] > 0; got != stuck {
			t.Fatalf("seed %d: deadlock %v, the twin says %v", seed, got, stuck)
		}
		for i, w := range rep.Circle {
			if w.Holder != rep.Circle[(i+1)%len(rep.Circle)].Client || !stuck {
				t.Fatalf("seed %d: %v is no circle", seed, rep.Circle)
			}
		}
		if stuck {
			deadlocks++
		}
		if rep.Circle != nil {
			circles++
		}
		for _, leases := range forever {
			if len(leases) > 0 {
				byWatchdogs++
				break
			}
		}
	}
	if deadlocks < programs/5 || circles < programs/100 || byWatchdogs < programs/50 {
		t.Errorf("%d deadlocks, %d circles and %d kept by watchdogs are too few of %d", deadlocks, circles, byWatchdogs, programs)
	}
}

// greedy makes a program in which clients take one lock after the other and seldom let go.
func greedy(seed uint64) *engine.Program {
	rng := rand.New(rand.NewPCG(seed, 4))
	servers, clients := 1+2*rng.IntN(2), int32(2+rng.IntN(2))
	set := engine.Settings{Servers: servers, Quorum: servers/2 + 1, Leases: true, OwnerCheck: true, Horizon: 40, Reentrant: rng.IntN(4) == 0}
	if seed%3 == 2 {
		set.Judge = engine.JudgeObserved
	}
	p := &engine.Program{Settings: set}
	for i, name := range []string{"x", "y", "z"}[:2+rng.IntN(2)] {
		p.Locks = append(p.Locks, engine.Lock{Name: name, Settings: set})
		p.Resources = append(p.Resources, engine.Guarded{Name: name, Lock: int32(i)})
	}
	add := func(s engine.Step) {
		s.Line = int32(len(p.Steps) + 1)
		p.Roots = append(p.Roots, int32(len(p.Steps)))
		p.Steps = append(p.Steps, s)
	}
	for c := range clients {
		p.Clients = append(p.Clients, string('A'+c))
		for i := range 1 + rng.IntN(3) {
			s := engine.Step{Verb: engine.Acquire, Client: c, Owner: c, Lock: int32(rng.IntN(len(p.Locks))), At: engine.Tick(2*i + rng.IntN(4)),
				TTL: []engine.Tick{engine.Forever, 10, 3, 6}[rng.IntN(4)], RetryUntil: engine.Forever}
			if rng.IntN(4) > 0 {
				s.Retry = 1 + engine.Tick(rng.IntN(3))
			}
			if rng.IntN(2) == 0 {
				s.Watchdog = 1 + engine.Tick(rng.IntN(4))
			}
			add(s)
		}
		if rng.IntN(3) == 0 {
			verb := []engine.Verb{engine.Release, engine.Crash, engine.WatchdogStop}[rng.IntN(3)]
			add(engine.Step{Verb: verb, Client: c, Lock: int32(rng.IntN(len(p.Locks))), At: engine.Tick(rng.IntN(60))})
		}
	}
	p.Owners = p.Clients
	return p
}

// TestLocksThatNothingConnectsAreWorldsOfTheirOwn gives each lock clients of its own: what happens at one is what happens where
// there is no other.
func TestLocksThatNothingConnectsAreWorldsOfTheirOwn(t *testing.T) {
	for seed := range uint64(effort.Of(5000)) {
		one := randprog.New(seed, randprog.All|randprog.Features(seed%2)*randprog.Walked)
		both := twice(one)
		rng := rand.New(rand.NewPCG(seed, 3))
		rng.Shuffle(len(both.Roots), func(i, j int) { both.Roots[i], both.Roots[j] = both.Roots[j], both.Roots[i] })
		alone, together := engine.Run(one), engine.Run(both)
		want, got := Judge(alone), Judge(together)
		for i, p := range got.Parts {
			if p.Report.Counts != want.Counts || p.Report.Grants != want.Grants || p.Report.Writes != want.Writes ||
				p.Record.Value(p.Record.Final) != alone.Value(alone.Final) {
				t.Fatalf("seed %d: lock %d has %v, alone it has %v", seed, i, p.Report.Counts, want.Counts)
			}
		}
	}
}

// twice gives a program's clients doubles that do the same with a second lock; what befalls the servers befalls both.
func twice(one *engine.Program) *engine.Program {
	p := *one
	clients, steps, blocks := int32(len(p.Clients)), int32(len(p.Steps)), int32(len(p.Blocks))
	p.Locks = []engine.Lock{{Name: "x", Settings: p.Settings}, {Name: "y", Settings: p.Settings}}
	p.Resources = []engine.Guarded{{Name: "x"}, {Name: "y", Lock: 1}}
	p.Clients, p.Steps, p.Blocks, p.Roots = slices.Clone(p.Clients), slices.Clone(p.Steps), slices.Clone(p.Blocks), slices.Clone(p.Roots)
	p.Owners = slices.Concat(one.Clients, one.Clients, one.Owners[clients:])
	for _, c := range one.Clients {
		p.Clients = append(p.Clients, c+"2")
	}
	owner := func(o, by int32) int32 {
		if o >= clients {
			return o + clients
		}
		return o + by
	}
	for i := range one.Steps {
		p.Steps[i].Owner = owner(p.Steps[i].Owner, 0)
		s := p.Steps[i]
		s.Lock, s.Of, s.Owner = 1, 1, owner(one.Steps[i].Owner, clients)
		if s.Client != engine.None {
			s.Client += clients
		}
		s.Blocks.Lo, s.Blocks.Hi = s.Blocks.Lo+blocks, s.Blocks.Hi+blocks
		p.Steps = append(p.Steps, s)
	}
	for _, b := range one.Blocks {
		b.Steps.Lo, b.Steps.Hi = b.Steps.Lo+steps, b.Steps.Hi+steps
		p.Blocks = append(p.Blocks, b)
	}
	for _, r := range one.Roots {
		s := &one.Steps[r]
		if s.Client != engine.None || s.Verb == engine.ServerRevoke || s.Verb == engine.ResourceForget {
			p.Roots = append(p.Roots, r+steps)
		}
	}
	return &p
}
