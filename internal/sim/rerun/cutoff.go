package rerun

import (
	"cmp"
	"slices"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/sim/horizon"
)

// Cutoff describes a horizon that ends a run before its story does.
type Cutoff struct {
	At engine.Tick
	// Longer is the horizon that was tried instead. It is 0 if the story does not end within the engine's limits.
	Longer engine.Tick

	// One of these is set, and Longer is 0, if no horizon would help: see Unsettled.
	Late     *engine.Grant
	Livelock *engine.Lease

	// The rest is what differs with Longer.
	Event    *engine.Event // the first outcome that the cut run lacks
	Final    bool          // a final value
	Broken   []audit.Law   // only with Longer
	Unbroken []audit.Law   // only in the cut run
	Observed engine.Tick   // the tick of a claim, if renewals would have gone on until then
}

// CheckHorizon reruns a schedule with a horizon that covers its story, and returns what that changes; nil if nothing.
func CheckHorizon(rec *engine.Record, rep *audit.Report, observed engine.Tick) *Cutoff {
	p := rec.Program
	if rec.Limit != engine.NoLimit || !horizon.Reached(rec) {
		return nil
	}
	c := &Cutoff{At: p.Settings.Horizon, Longer: horizon.Estimate(p, observed)}
	if c.Longer <= c.At {
		return nil
	}
	h, covered := horizon.Default(p, observed)
	if c.Longer = min(c.Longer, h); c.Longer > c.At {
		var long engine.Record
		engine.NewMachine().Run(horizon.With(p, c.Longer), &long)
		if long.Limit != engine.NoLimit {
			covered = false
		} else if c.compare(rec, rep, &long, observed) {
			return c
		}
	}
	if covered {
		return nil
	}
	return &Cutoff{At: c.At}
}

// compare notes the differences between the cut run and the longer one, and reports whether there are any.
func (c *Cutoff) compare(cut *engine.Record, rep *audit.Report, long *engine.Record, observed engine.Tick) bool {
	for l, n := range audit.Judge(long).Counts {
		switch {
		case n > 0 && rep.Counts[l] == 0:
			c.Broken = append(c.Broken, audit.Law(l))
		case n == 0 && rep.Counts[l] > 0:
			c.Unbroken = append(c.Unbroken, audit.Law(l))
		}
	}
	c.Final = cut.FinalText() != long.FinalText()
	c.Event = firstNewOutcome(cut, long)
	for i := range long.Events {
		if e := &long.Events[i]; e.Background && e.Outcome == engine.Renewed && c.At < e.Sent && e.Sent <= observed {
			c.Observed = observed
		}
	}
	return c.Event != nil || c.Final || len(c.Broken)+len(c.Unbroken) > 0 || c.Observed > 0
}

// firstNewOutcome returns the first event of long with an outcome that its step never has in cut.
func firstNewOutcome(cut, long *engine.Record) *engine.Event {
	had := make([]uint32, len(cut.Program.Steps))
	for i := range cut.Events {
		had[cut.Events[i].Step] |= 1 << cut.Events[i].Outcome
	}
	const routine = 1<<engine.Done | 1<<engine.Sent | 1<<engine.Waiting | 1<<engine.Denied
	for _, e := range long.Events {
		if (had[e.Step]|routine)&(1<<e.Outcome) == 0 && (!e.Background || e.Outcome == engine.Lost) {
			return &e
		}
	}
	return nil
}

// Unsettled returns the Cutoff for a run whose end depends on where it is cut, however late that is; nil for any other run.
func Unsettled(rec *engine.Record) *Cutoff {
	return cmp.Or(lateGrant(rec), livelock(rec))
}

// livelock returns the Cutoff for a waiter that still wins leases and loses them again at the horizon, or wins one only as the others
// stop. Who has them last is chance.
func livelock(rec *engine.Record) *Cutoff {
	h := rec.Program.Settings.Horizon
	if len(rec.Leases) == 0 || !slices.ContainsFunc(rec.Trials, func(t engine.Trial) bool { return t.End == engine.TrialHorizon }) {
		return nil
	}
	since := h - horizon.Quiet(rec.Program)
	for _, l := range slices.Backward(rec.Leases) {
		if l.Start.Tick < since {
			break
		}
		if l.Attempt == engine.None || l.End.Tick == l.Start.Tick || l.Start.Tick < h && l.End.Tick > h {
			continue
		}
		a := &rec.Attempts[l.Attempt]
		if t := &rec.Trials[a.Trial]; a.Sent.Tick > t.First && (t.End == engine.TrialHorizon || t.Ended.Tick > h) {
			lost := l
			return &Cutoff{At: h, Livelock: &lost}
		}
	}
	return nil
}

// lateGrant returns the Cutoff for a lock that is granted after the horizon has stopped another client's renewals: to a slow request, or
// in a `when denied` block. Such a grant moves with the horizon. It returns nil if there is none.
func lateGrant(rec *engine.Record) *Cutoff {
	h := rec.Program.Settings.Horizon
	if len(rec.Grants) == 0 || rec.Grants[len(rec.Grants)-1].Heard.Tick <= h {
		return nil
	}
	late := rec.Grants[len(rec.Grants)-1]
	for i := range rec.Events {
		e := &rec.Events[i]
		if e.Background && e.Outcome == engine.Renewed && e.Client != late.Client && e.Sent+rec.Program.Steps[e.Step].Watchdog > h {
			return &Cutoff{At: h, Late: &late}
		}
	}
	return nil
}
