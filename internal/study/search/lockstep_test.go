package search

import (
	"errors"
	"fmt"
	"testing"

	"dlock/engine"
	"dlock/internal/testutil/effort"
	"dlock/internal/testutil/randprog"
)

// withIdenticalServers returns a random family with open ties in which no step names a server.
func withIdenticalServers(seed uint64) *engine.Program {
	features := randprog.Queues
	for i, f := range []randprog.Features{randprog.Sessions, randprog.Shares, randprog.Policies, randprog.Walked, randprog.Locks} {
		features |= f * randprog.Features(seed>>i&1)
	}
	p := with(features)(seed)
	p.ServerIDs, p.Ties = nil, true
	for i := range p.Steps {
		s := &p.Steps[i]
		switch s.Servers = (engine.Span{}); s.Verb {
		case engine.ServerCrash, engine.ServerRestart, engine.ServerClock, engine.ServerRevoke:
			s.Verb, s.Client = engine.ClientRestart, 0
		default:
		}
		if seed/32%2 == 0 {
			s.Messages = engine.Span{}
		}
	}
	for i := range p.Messages {
		p.Messages[i].Servers = engine.Span{}
	}
	return p
}

func TestOneServerStandsForIdenticalOnes(t *testing.T) {
	t.Parallel()
	families, compared := effort.Of(8000), 0
	for _, seed := range seeds(families, 2304, 7496, 8990) { // these have a grant for a waiter that has restarted
		p := withIdenticalServers(seed)
		if lockstep(p).Settings.Servers == p.Settings.Servers {
			continue
		}
		got, err := Classes(p, true, 1)
		p.ServerIDs = []int32{0} // unused, but it keeps the servers apart
		want, errApart := Classes(p, true, 1)
		if err = errors.Join(err, errApart); errors.Is(err, ErrLimit) || errors.Is(err, ErrTrait) {
			continue
		}
		if compared++; err != nil || fmt.Sprint(got) != fmt.Sprint(want) {
			t.Errorf("seed %d: got %v, want %v; %v", seed, got, want, err)
		}
	}
	if t.Logf("compared %d families", compared); compared < families/8 {
		t.Error("too few families were compared")
	}
}
