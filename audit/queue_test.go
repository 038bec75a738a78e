package audit

import (
	"slices"
	"testing"

	"dlock/engine"
	"dlock/internal/testutil/effort"
	"dlock/internal/testutil/randprog"
)

// TestNobodyStandsBeforeAFreeLock looks at every tick at who is the first in the queue: after it the lock is not free for a client
// that lives and is not cut off. Whoever is served is the first, unless it holds the lock already.
func TestNobodyStandsBeforeAFreeLock(t *testing.T) {
	programs := effort.Of(5000)
	waits, served, lost, over := 0, 0, 0, 0
	for seed := range uint64(programs) {
		features := randprog.All | randprog.Queues
		if seed%2 == 1 {
			features |= randprog.Sessions
		}
		if seed%3 == 1 {
			features |= randprog.Shares
		}
		if seed%5 == 1 {
			features |= randprog.Walked
		}
		rec := engine.Run(randprog.New(seed, features))
		quorum := rec.Program.Settings.Quorum
		for _, p := range rec.Places {
			switch p.Ended {
			case engine.PlacePassed:
				served++
				again := slices.ContainsFunc(rec.Votes, func(v engine.Vote) bool { return v.Attempt == p.Attempt && v.Kind == engine.VoteAgain })
				if first := firstIn(rec, p.End); first.Attempt != p.Attempt && !again {
					t.Fatalf("seed %d: the lock passes at %d to client %d, but client %d came earlier", seed, p.End.Tick, p.Client, first.Client)
				}
			case engine.PlaceOver:
				over++
				if rec.Attempts[p.Attempt].Session <= 0 || inSession(rec, &p, p.End) >= quorum || p.Joined.Tick < p.End.Tick && inSession(rec, &p, endOf(p.End.Tick-1)) < quorum {
					t.Fatalf("seed %d: client %d loses its place at %d, which is not when its session is over", seed, p.Client, p.End.Tick)
				}
			case engine.PlaceLost:
				lost++
				if rec.Attempts[p.Attempt].Session != 0 {
					t.Fatalf("seed %d: client %d loses its place at %d, although its session lives", seed, p.Client, p.End.Tick)
				}
				if grace := rec.Program.Settings.QueueGrace; p.End.Tick != p.Turn.Tick+grace || present(rec, p, p.End) && grace == 0 {
					t.Fatalf("seed %d: client %d has its turn at %d and loses its place at %d", seed, p.Client, p.Turn.Tick, p.End.Tick)
				}
				for now := p.Turn.Tick; now < p.End.Tick && rec.Program.Settings.Judge == engine.JudgeServer; now++ {
					if !twinFree(rec, nil, &rec.Trials[rec.Attempts[p.Attempt].Trial], endOf(now)) {
						t.Fatalf("seed %d: the turn of client %d, from %d, runs out although the lock is not free at %d", seed, p.Client, p.Turn.Tick, now)
					}
				}
			}
		}
		if len(rec.Places) == 0 || rec.Program.Settings.Judge != engine.JudgeServer {
			continue // the record has the end of a lease by the asker's ttl only as it was at last
		}
		for now := range rec.Last + 1 {
			first := firstIn(rec, endOf(now))
			if first != nil && inSession(rec, first, endOf(now)) < quorum {
				t.Fatalf("seed %d: client %d stands in the queue at %d without its session", seed, first.Client, now)
			}
			if first == nil || !present(rec, *first, endOf(now)) || inSession(rec, first, endOf(now)) < rec.Program.Settings.Servers {
				continue // or its session is over at a server that is free
			}
			waits++
			if twinFree(rec, nil, &rec.Trials[rec.Attempts[first.Attempt].Trial], endOf(now)) {
				t.Fatalf("seed %d: client %d waits at %d for a lock that is free", seed, first.Client, now)
			}
		}
	}
	for what, n := range map[string]int{"waits": waits, "served": served, "lost": lost, "over": over} {
		if n < programs/50 {
			t.Errorf("only %d cases of %q", n, what)
		}
	}
}

// firstIn gives the first place in the queue at a moment, nil if nobody stands there.
func firstIn(rec *engine.Record, m engine.Moment) *engine.Place {
	at := slices.IndexFunc(rec.Places, func(p engine.Place) bool { return !m.Before(p.Joined) && !p.End.Before(m) })
	if at < 0 {
		return nil
	}
	return &rec.Places[at]
}

// inSession counts the servers at which the session that a place belongs to lives at a moment: all, if it belongs to none.
func inSession(rec *engine.Record, p *engine.Place, m engine.Moment) int {
	session, n := rec.Attempts[p.Attempt].Session, 0
	for _, x := range rec.Sessions {
		if x.Session == session && within(m, x.Start, x.End) {
			n++
		}
	}
	if session == 0 {
		return rec.Program.Settings.Servers
	}
	return n
}

// present tells whether a waiter lives at a moment, still waits for its place and is cut off from no server.
func present(rec *engine.Record, p engine.Place, m engine.Moment) bool {
	a := rec.Attempts[p.Attempt]
	trial := rec.Trials[a.Trial]
	return (!a.GaveUp || m.Before(a.Decided)) && (trial.End == engine.TrialOpen || m.Before(trial.Ended)) && !slices.ContainsFunc(rec.Faults, func(f engine.Fault) bool {
		return f.Kind == engine.FaultCut && f.Client == p.Client && f.Server != engine.None && within(m, f.Start, f.End)
	})
}
