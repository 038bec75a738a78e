package search

import (
	"math/rand/v2"
	"testing"

	"dlock/engine"
	"dlock/engine/walk"
	"dlock/internal/testutil/effort"
	"dlock/internal/testutil/randprog"
)

// mergedFeatures add to a random program what snapshots cover beyond randprog.All. Each is applied to all settings and to some
// acquires, with a number from 1 to 6.
var mergedFeatures = []func(set *engine.Settings, acquire *engine.Step, n engine.Tick){
	func(set *engine.Settings, s *engine.Step, n engine.Tick) {
		set.Judge, s.Afresh = engine.JudgeObserved, n == 1
	},
	func(_ *engine.Settings, s *engine.Step, n engine.Tick) { s.Steal = s.TTL%2 == n%2 },
	func(_ *engine.Settings, s *engine.Step, n engine.Tick) { s.GiveUp = n },
	func(_ *engine.Settings, s *engine.Step, n engine.Tick) { s.Tries = n * min(s.Retry, 1) },
	func(set *engine.Settings, _ *engine.Step, _ engine.Tick) { set.Handback = engine.HandbackEverywhere },
	func(set *engine.Settings, _ *engine.Step, n engine.Tick) { set.DriftPercent = int(8 * n) },
	func(set *engine.Settings, _ *engine.Step, n engine.Tick) { set.TimeoutPercent = int(8 * n) },
	func(set *engine.Settings, _ *engine.Step, n engine.Tick) { set.TTLFactor = int(1 + n/2) },
	func(set *engine.Settings, _ *engine.Step, _ engine.Tick) { set.RestartLeases = engine.LeasesDropped },
	func(set *engine.Settings, _ *engine.Step, n engine.Tick) { set.Deadline = engine.Deadline(1 + n%3) },
	func(set *engine.Settings, _ *engine.Step, n engine.Tick) {
		set.Deadline, set.DeadlineAfter = engine.DeadlineFixed, n
	},
	func(set *engine.Settings, _ *engine.Step, n engine.Tick) { set.LossNotice = engine.LossNotice(1 + n%2) },
	func(set *engine.Settings, _ *engine.Step, _ engine.Tick) { set.Overdue = engine.OverdueSend },
	func(set *engine.Settings, _ *engine.Step, n engine.Tick) { set.RenewRetry = 1 + n%2 },
}

// withFeatures adds the pair of features that the seed selects, and to every third family a random half of the others.
func withFeatures(p *engine.Program, seed uint64) *engine.Program {
	rng, count := rand.New(rand.NewPCG(seed, 79)), uint64(len(mergedFeatures))
	many := rng.IntN(3) == 0
	for i, add := range mergedFeatures {
		if uint64(i) != seed%count && uint64(i) != seed/count%count && (!many || rng.IntN(2) == 0) {
			continue
		}
		n, skip := engine.Tick(1+rng.IntN(6)), engine.Tick(rng.IntN(4))
		add(&p.Settings, &engine.Step{}, n)
		for l := range p.Locks {
			add(&p.Locks[l].Settings, &engine.Step{}, n)
		}
		for k := range p.Steps {
			if s := &p.Steps[k]; s.Verb == engine.Acquire && s.TTL%3 != skip { // by ttl, so that symmetric clients stay so
				add(&engine.Settings{}, s, n)
			}
		}
	}
	return p
}

// distinctLines reports whether each step has its own line, as in a compiled file. Replaying a witness depends on it.
func distinctLines(p *engine.Program) bool {
	lines := map[int32]bool{}
	for i := range p.Steps {
		lines[p.Steps[i].Line] = true
	}
	return len(lines) == len(p.Steps)
}

// with returns random families that have some features, and no acquire with a quorum of its own.
func with(features randprog.Features) func(uint64) *engine.Program {
	return func(seed uint64) *engine.Program {
		p := familyWith(seed, features)
		for i := range p.Steps {
			p.Steps[i].Quorum = 0
		}
		return p
	}
}

func TestSessionsQueuesAndSharesAgreeWithWalking(t *testing.T) {
	t.Parallel()
	agrees(t, func(seed uint64) *engine.Program {
		var features randprog.Features
		for i, f := range []randprog.Features{randprog.Sessions, randprog.Queues, randprog.Shares, randprog.Policies, randprog.Walked, randprog.Locks} {
			features |= f * randprog.Features(seed>>i&1)
		}
		p := with(features)(seed)
		p.Ties = p.Ties && features&randprog.Sessions == 0 // keepalives have too many orders to walk
		return p
	}, seeds(effort.Of(12_000), 14109, 118474, 132543, 137619, withEffects+5787))
}

func TestFeaturesAgreeWithWalking(t *testing.T) {
	t.Parallel()
	for name, base := range map[string]func(uint64) *engine.Program{
		"one lock":      family,
		"all faults":    with(randprog.All),
		"several locks": with(randprog.Locks),
		"restarts":      with(randprog.Walked),
		"symmetric clients": func(seed uint64) *engine.Program {
			for next := seed; ; next += 1 << 20 {
				if p := doubles(next); p != nil && distinctLines(p) {
					for i := range p.Steps {
						if s := &p.Steps[i]; s.Verb == engine.Assume {
							s.Verb = engine.ClientRestart
						}
					}
					if _, _, err := walked(p, mostWalked/10); err == nil {
						return p
					}
				}
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			agrees(t, func(seed uint64) *engine.Program {
				p := withFeatures(base(seed), seed)
				if !walk.Mergeable(p) {
					t.Fatalf("seed %d is not mergeable", seed)
				}
				return p
			}, seeds(effort.Of(2000)))
		})
	}
}
