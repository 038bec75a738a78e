package audit

import (
	"testing"

	"dlock/engine"
	"dlock/internal/testutil/effort"
	"dlock/internal/testutil/randprog"
)

// A release that takes effect at a server ends all that the server has promised its client by then. Leases under a shared
// owner id are left out: the record does not say which client released those.
func TestNoPromiseOutlivesItsClientsRelease(t *testing.T) {
	m, rec := engine.NewMachine(), &engine.Record{}
	later := 0
	for seed := range uint64(effort.Of(10_000)) {
		m.Run(randprog.New(seed, randprog.All), rec)
		for i := range rec.Leases {
			l := &rec.Leases[i]
			if l.Ended != engine.ByRelease || l.Owner != l.Client {
				continue
			}
			for k := range rec.Promises {
				p := &rec.Promises[k]
				if p.Server != l.Server || p.Client != l.Client || !p.Start.Before(l.End) {
					continue
				}
				if l.End.Before(p.End) {
					t.Fatalf("seed %d: server %d promised client %d [%v, %v) and frees its lease at %v", seed, p.Server, p.Client, p.Start, p.End, l.End)
				}
				if p.Ended == engine.ByRelease && p.End == l.End && sentBefore(rec, p, l.End) {
					later++
				}
			}
		}
	}
	if later < effort.Of(20) {
		t.Errorf("only %d promises ended at a release that was sent before they were given", later)
	}
}

// sentBefore tells whether all releases of the promise's client that were sent by a moment were sent before the promise.
func sentBefore(rec *engine.Record, p *engine.Promise, by engine.Moment) bool {
	for i := range rec.Asks {
		a := &rec.Asks[i]
		if a.Verb == engine.Release && a.Client == p.Client && !a.Sent.Before(p.Start) && !by.Before(a.Sent) {
			return false
		}
	}
	return true
}
