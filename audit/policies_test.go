package audit

import (
	"slices"
	"testing"

	"dlock/engine"
	"dlock/internal/testutil/effort"
	"dlock/internal/testutil/randprog"
	"dlock/internal/testutil/randtext"
)

// soundProgram returns a random program with policies whose lock is correct: one server, one client per owner id, and no faults but cuts
// and crashes of clients.
func soundProgram(seed uint64) *engine.Program {
	extras := []randprog.Features{0, randprog.Shares, randprog.Queues, randprog.Shares | randprog.Queues}
	p := randprog.New(seed, randprog.Settings|randprog.Policies|randprog.Renewals|randprog.Faults|extras[seed%4])
	set := &p.Settings
	set.Servers, set.Quorum, set.Judge, set.OwnerCheck, set.Horizon = 1, 1, engine.JudgeServer, true, 120
	set.Validity, set.DriftPercent = false, 0 // a reentrant acquire that is denied as too late has still shortened the lease
	shares := slices.ContainsFunc(p.Steps, func(s engine.Step) bool { return s.Shared })
	clear(p.ServerIDs)
	harmful := []engine.Verb{engine.Pause, engine.Assume, engine.Check, engine.ServerRestart, engine.ServerRevoke}
	for i := range p.Steps {
		s := &p.Steps[i]
		if slices.Contains(harmful, s.Verb) {
			s.Verb = engine.ResourceForget
		}
		s.Owner, s.Steal, s.Servers = s.Client, false, engine.Span{}
		// A renewal does not tell a client that asks in both modes which of them it has.
		s.Shared = shares && s.Verb == engine.Acquire && s.Client > 0
		s.TTL = max(s.TTL, 1) // a lease of no tick is over before its client hears of it
	}
	return p
}

func TestADeadlineWithinTheTTLPreventsDoubleBelief(t *testing.T) {
	needed := false
	for seed := range uint64(effort.Of(40_000)) {
		p := soundProgram(seed)
		if p.Settings.Deadline = engine.DeadlineOff; !needed {
			needed = Judge(engine.Run(p)).Counts[DoubleBelief] > 0
		}

		p.Settings.Deadline = []engine.Deadline{engine.DeadlineTTL, engine.DeadlineEarly}[seed/4%2]
		rep := Judge(engine.Run(p))
		for _, law := range []Law{Overlap, DoubleHold, DoubleBelief} {
			if rep.Counts[law] > 0 {
				t.Errorf("seed %d: %v\n%s", seed, law, randtext.Write(p, false))
			}
		}
	}
	if !needed {
		t.Error("no program needs the deadline")
	}
}
