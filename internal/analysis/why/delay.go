package why

import (
	"context"

	"dlock/audit"
	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/source/numbers"
)

// Every lock-delay up to shortDelay is tried, in a run of at most mostEvents. Other delays are sampled.
const (
	shortDelay = 64
	mostEvents = 10_000
)

// lengthenDelay adds to an answer the smallest lock-delay found with which its law is kept, for one lock or for all. If none is found, it
// adds the longest one tried.
func (t *trials) lengthenDelay(ctx context.Context, answer int, lock int32) {
	rec, law := t.run.Record, t.out.Answers[answer].Finding.Law
	p := rec.Program
	base := Change{Kind: "lock-delay", Lock: lock, Settings: *p.SettingsOf(max(lock, 0))}
	if lock == engine.None && len(p.Locks) > 1 {
		base.Settings = p.Settings
		for i := range p.Locks {
			base.Settings.LockDelay = max(base.Settings.LockDelay, p.Locks[i].Settings.LockDelay)
		}
	}
	now := base.Settings.LockDelay
	dense, limit := now+1, engine.Tick(shortDelay)
	if len(rec.Events) <= mostEvents && !p.Millis {
		dense = max(dense, shortDelay)
	}
	if extent := min(numbers.Extent(rec), lastBreach(t.run.Audit, law)); extent > shortDelay {
		limit = min(numbers.RoundUp(2*extent), compile.MaxTick)
	}
	with := func(delay engine.Tick) Change {
		c := base
		c.Settings.LockDelay, c.Sampled = delay, delay > dense
		return c
	}
	delay := firstThatHelps(now, dense, limit, func(delay engine.Tick) (bool, bool) { return t.helps(ctx, Harm(law), with(delay)) })
	if delay > now {
		t.add(ctx, answer, with(delay))
	}
}

// lastBreach returns the tick by which every breach of a law is over. A delay that lasts much longer only makes later clients queue up.
func lastBreach(rep *audit.Report, law audit.Law) engine.Tick {
	var last engine.Tick
	for i := range rep.Findings {
		if f := &rep.Findings[i]; f.Law == law {
			last = max(last, f.T, f.End)
		}
	}
	return last
}

// firstThatHelps searches above lo: by single ticks up to dense, then by doubling up to limit, then by bisection. It returns a value that
// helps while the one before it does not, or else the largest value known not to help.
func firstThatHelps(lo, dense, limit engine.Tick, try func(engine.Tick) (helps, known bool)) engine.Tick {
	hi := engine.Forever // the smallest value known to help
	for lo < limit && lo+1 < hi {
		next := min(2*lo, limit)
		if hi != engine.Forever {
			next = (lo + hi) / 2
		} else if lo < dense {
			next = lo + 1
		}
		switch helps, known := try(next); {
		case !known:
			return lo
		case helps:
			hi = next
		default:
			lo = next
		}
	}
	return min(hi, max(lo, limit))
}
