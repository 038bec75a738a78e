package audit

import (
	"testing"

	"dlock/engine"
	"dlock/internal/testutil/effort"
	"dlock/internal/testutil/randprog"
)

// Once a schedule has settled, it does not matter between which two renewals the horizon falls.
func TestDeadlockDoesNotDependOnWhereRenewalsStop(t *testing.T) {
	for seed := range uint64(effort.Of(1000)) {
		p := greedy(seed)
		deadlock := func(horizon engine.Tick) int64 {
			p.Settings.Horizon = horizon
			for i := range p.Locks {
				p.Locks[i].Settings.Horizon = horizon
			}
			return Judge(engine.Run(p)).Counts[Deadlock]
		}
		other := 151 + engine.Tick(seed%13)
		if want, got := deadlock(150), deadlock(other); got != want {
			t.Fatalf("seed %d: deadlock %d with horizon 150, %d with horizon %d", seed, want, got, other)
		}
	}
}

// Clocks are left out, because one with a rate rounds to whole ticks.
func TestLawsDoNotDependOnTheUnitOfTime(t *testing.T) {
	scale := func(ticks ...*engine.Tick) {
		for _, n := range ticks {
			if *n > 0 && *n != engine.Forever {
				*n *= 1000
			}
		}
	}
	extras := []randprog.Features{0, randprog.Walked, randprog.Sessions, randprog.Sessions | randprog.Queues, randprog.Shares, randprog.Locks}
	for seed := range uint64(effort.Of(10_000)) {
		p := randprog.New(seed, randprog.All&^randprog.Clocks|extras[seed%uint64(len(extras))])
		want := Judge(engine.Run(p)).Counts
		settings := []*engine.Settings{&p.Settings}
		for i := range p.Locks {
			settings = append(settings, &p.Locks[i].Settings)
		}
		for _, s := range settings {
			scale(&s.Margin, &s.LockDelay, &s.QueueGrace, &s.Horizon)
		}
		for i := range p.Steps {
			s := &p.Steps[i]
			scale(&s.At, &s.K, &s.Last, &s.TTL, &s.GiveUp, &s.Retry, &s.RetryUntil, &s.Look, &s.Watchdog, &s.Before, &s.PauseFor, &s.PauseUntil)
		}
		for i := range p.Messages {
			scale(&p.Messages[i].At)
		}
		if got := Judge(engine.Run(p)).Counts; got != want {
			t.Fatalf("seed %d: the laws count %v, and %v with all times multiplied by 1,000", seed, want, got)
		}
	}
}
