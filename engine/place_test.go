package engine_test

import (
	"testing"

	"dlock/engine"
	"dlock/internal/testutil/effort"
)

// A server that looks through many leases for each request reaches the limit of requests sooner: a run has to end within seconds.
func TestManyPlacesCountAsRequests(t *testing.T) {
	effort.Slow(t, "it runs to the limit of requests")
	const clients, horizon = 641, 600
	asked := func(permits int) (*engine.Record, int) {
		p := &engine.Program{Settings: engine.Settings{Servers: 1, Quorum: 1, Leases: true, OwnerCheck: true, Permits: permits, Horizon: horizon}}
		for c := range int32(clients) {
			p.Clients = append(p.Clients, "c")
			p.Steps = append(p.Steps, engine.Step{Line: c + 1, Verb: engine.Acquire, Client: c, Owner: c, TTL: engine.Forever, Retry: 1, RetryUntil: engine.Forever})
			p.Roots = append(p.Roots, c)
		}
		p.Owners = p.Clients
		rec := &engine.Record{}
		engine.NewMachine().Run(p, rec)
		return rec, len(rec.Grants)
	}
	if rec, grants := asked(640); grants != 640 || rec.Limit != engine.NoLimit {
		t.Errorf("640 permits, one client waits: %d grants, limit %d", grants, rec.Limit)
	}
	if rec, grants := asked(320); grants != 320 || rec.Limit != engine.LimitRequests {
		t.Errorf("320 permits, 321 clients wait: %d grants, limit %d", grants, rec.Limit)
	}
}
