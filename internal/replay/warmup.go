package replay

import (
	"context"
	"slices"
	"time"

	"dlock/engine"
	"dlock/internal/replay/adapter"
)

// warmUpTTL is long, because libraries derive their timeouts from the ttl, and the machine is busy starting processes.
const warmUpTTL = 15 * time.Second

// warmUp opens connections and loads scripts, so that a fault hits the request that the schedule means.
func (d *driver) warmUp(ctx context.Context, pr *process, lock string) error {
	held := true
	for i, r := range d.warmUpRequests(lock) {
		if !held && r.Lock != "" {
			continue
		}
		m, err := d.insist(ctx, pr, r)
		if err != nil || m.Outcome == "unsupported" && i == 0 { // the schedule's own request will name the line
			return err
		}
		if r.Op == "acquire" {
			held = m.Outcome == "granted"
		}
	}
	return nil
}

// warmUpRequests returns one use of a lock, in the manner of the schedule's first lease or session.
func (d *driver) warmUpRequests(lock string) []adapter.Request {
	first := slices.IndexFunc(d.p.Steps, func(s engine.Step) bool { return hasTTL(&s) })
	if first < 0 {
		return nil
	}
	s := &d.p.Steps[first]
	var ttl, period int64
	if ttlOf(d.p, s) > 0 {
		ttl = d.clock.roundTTL(warmUpTTL).Milliseconds()
	}
	if d.lock.libraryRenews(s) {
		period = warmUpTTL.Milliseconds() / 5
	}
	var use []adapter.Request
	if d.lock.info.Has("renew") && s.Verb != engine.Connect {
		use = append(use, adapter.Request{Op: "renew", Lock: lock, TTLMS: ttl})
	}
	if d.lock.info.Has("check") {
		use = append(use, adapter.Request{Op: "check", Lock: lock})
	}
	use = append(use, adapter.Request{Op: "release", Lock: lock})
	if s.Verb != engine.Connect {
		return slices.Insert(use, 0, adapter.Request{Op: "acquire", Lock: lock, TTLMS: ttl, WatchdogMS: period})
	}
	return slices.Concat([]adapter.Request{{Op: "connect", TTLMS: ttl, KeepaliveMS: period}, {Op: "acquire", Lock: lock}}, use,
		[]adapter.Request{{Op: "disconnect"}})
}

// insist repeats a connect or an acquire that fails. A client that cannot reach a healthy server would pass every safety claim.
func (d *driver) insist(ctx context.Context, pr *process, r adapter.Request) (adapter.Message, error) {
	for try := 1; ; try++ {
		m, err := pr.Call(ctx, r, 2*d.lock.hang)
		if err != nil || m.Outcome != "unknown" || r.Op != "connect" && r.Op != "acquire" {
			return m, err
		}
		if try == maxTries {
			return m, pr.Errorf("could not %s during the warm-up: %s", r.Op, m.Detail)
		}
		time.Sleep(defaultTick)
	}
}
