package walk

import (
	"slices"

	"dlock/engine"
)

// The engine stops renewals at the horizon, so their leases run out. The deadlock law does not count on that if the holder never
// releases. This file judges those leases from the final state, which is exact unless the time after the horizon is disturbed.

// renewer is a watchdog, or the keepalives of one client for one session. It is valid while the engine's generation for it is not 0.
type renewer struct {
	step     int32
	next     engine.Tick // the first renewal after the horizon
	reopened bool        // a server has opened its session since it started
}

func (w *Walk) renewer(client, lock, session int32) *renewer {
	if session > 0 {
		lock = w.locks + session - 1
	}
	return &w.liveness.renewers[int(lock)*len(w.world.Clients)+int(client)]
}

func (c *codec) renewerState(r *renewer) {
	if c.horizon && c.uses.retries {
		c.step(&r.step)
		c.since(c.world.Horizon, &r.next)
		c.flag(&r.reopened)
	}
}

func (w *Walk) noteRenewal(e *engine.Event) {
	horizon, period := w.world.Horizon, w.p.Steps[e.Step].Watchdog
	if e.Verb == engine.Pause && w.rec.Pauses[e.Index].End > horizon ||
		e.Verb == engine.Acquire && e.At.Tick > horizon && e.Index != engine.None && w.rec.Attempts[e.Index].Yes > 0 {
		w.liveness.disturbed = true
	}
	var r *renewer
	switch {
	case period == 0:
		return
	case e.Outcome == engine.Granted:
		r = w.renewer(e.Client, w.rec.Attempts[e.Index].Lock, 0)
	case e.Outcome == engine.Connected, e.Verb == engine.Renew, e.Verb == engine.Keepalive:
		r = w.renewer(e.Client, w.rec.Asks[e.Index].Lock, w.rec.Asks[e.Index].Session)
	default:
		return
	}
	*r = renewer{step: e.Step, next: e.At.Tick + max((horizon-e.At.Tick)/period+1, 1)*period, reopened: r.reopened && e.Background}
}

// disturbs reports whether a piece of work after the horizon may change a lease or the way to a server. noteRenewal sees new votes.
func (w *Walk) disturbs(it *engine.Item) bool {
	switch s := &w.p.Steps[w.stepOf(it)]; s.Verb {
	case engine.Acquire:
		return w.uses.observed || w.uses.aliases || s.InSession || s.Also.Len() > 0 || ofOp(it) && w.world.Ops[it.Of].Cast > 0
	case engine.Notice, engine.Assume, engine.Check, engine.WatchdogStop, engine.KeepaliveStop, engine.ResourceForget:
		return false
	default:
		return !s.Verb.AtResource()
	}
}

// cutOff reports whether a server's lease has run out after the horizon, where somebody may still wait for it.
func (w *Walk) cutOff(s *engine.Server) bool {
	l := &w.rec.Leases[s.Lease]
	return !s.Live && l.End.Tick > w.world.Horizon && l.Ended == engine.RanOut && w.uses.renewals && w.uses.retries
}

// noteExpired remembers the leases that run out after the horizon, because a later vote may replace them.
func (w *Walk) noteExpired(until engine.Tick) {
	if !w.uses.renewals {
		return
	}
	beats := slices.ContainsFunc(w.world.Links, func(l engine.Link) bool { return l.Beat != 0 })
	for part := range int32(len(w.world.Servers)) {
		w.world.Settle(part)
		if s := &w.world.Servers[part]; beats && s.Held && s.Session != 0 && (w.cutOff(s) || s.Live && until == engine.Forever) {
			w.liveness.expired[s.Lock] |= 1 << w.rec.Leases[s.Lease].Client
		}
	}
	for i := len(w.rec.Votes) - 1; i >= 0 && w.rec.Votes[i].Applied.Tick > w.world.Horizon; i-- {
		if v := &w.rec.Votes[i]; v.Lease != engine.None && v.Applied.Seq > 0 { // restored votes have Seq 0
			w.liveness.disturbed = true
		}
	}
}

// deadlocked judges a finished schedule. It starts with all waiters as the clients that never release, and shrinks that set to the
// largest one that sustains itself.
func (w *Walk) deadlocked() (deadlock, known bool) {
	l, stuck := &w.liveness, uint64(0)
	if l.renamed {
		return false, false
	}
	for _, x := range l.waiters {
		if x.blocked != 0 {
			return true, true
		}
		if x.doubtful != 0 {
			stuck |= 1 << w.p.Steps[x.step].Client
		}
	}
	if stuck == 0 || !w.uses.renewals || !w.mayKeep(stuck) {
		return false, true
	}
	if l.disturbed {
		return false, false
	}
	kept := make([]engine.Tick, len(w.world.Servers))
	for before := uint64(0); stuck != before; {
		for part := range kept {
			if kept[part], known = w.keptUntil(int32(part), stuck); !known {
				return false, false
			}
		}
		before, stuck = stuck, 0
		for i := range l.waiters {
			if x := &l.waiters[i]; w.blocked(x, x.doubtful, engine.Forever, kept) != 0 {
				stuck |= before & (1 << w.p.Steps[x.step].Client)
			}
		}
	}
	return stuck != 0, true
}

// mayKeep reports whether any lease after the horizon could be renewed for ever, if the stuck clients never release.
func (w *Walk) mayKeep(stuck uint64) bool {
	for lock, expired := range w.liveness.expired {
		for c := range int32(len(w.world.Clients)) {
			st, waits := w.world.Standing(c, int32(lock)), stuck&(1<<c) != 0
			believes := st.Belief != engine.None
			if waits && st.Watchdog != 0 || expired&(1<<c) != 0 && !believes || expired != 0 && waits && believes {
				return true
			}
		}
	}
	return false
}

// keptUntil returns the next renewal of a lease that is renewed for ever and never released, or 0. It is not known if that depends on
// which of several clients with one owner id came first.
func (w *Walk) keptUntil(part int32, stuck uint64) (next engine.Tick, known bool) {
	s := &w.world.Servers[part]
	if !s.Held || !s.Live && !w.cutOff(s) {
		return 0, true
	}
	set, holder := w.p.SettingsOf(s.Lock), w.rec.Leases[s.Lease].Client
	for c := range int32(len(w.world.Clients)) {
		st, r := w.world.Standing(c, s.Lock), w.renewer(c, s.Lock, s.Session)
		if s.Session != 0 && w.uses.aliases && c != holder && st.Belief != engine.None {
			return 0, false
		}
		if !w.renews(c, s) || !w.keepsUp(r, part) {
			continue
		}
		if r.reopened || s.Session == 0 && next != 0 || w.uses.clocks && set.Judge != engine.JudgeServer {
			return 0, false
		}
		if next = r.next; s.Session == 0 {
			holder = c
		}
	}
	if stuck&(1<<holder) == 0 && (s.Session == 0 || w.world.Standing(holder, s.Lock).Belief != engine.None) {
		return 0, true
	}
	return next, true
}

// renews reports whether only the horizon has stopped a client's renewals of a lease.
func (w *Walk) renews(client int32, s *engine.Server) bool {
	if s.Session != 0 {
		return w.link(client, s.Session).Beat != 0
	}
	st := w.world.Standing(client, s.Lock)
	return st.Watchdog != 0 && (st.Owner == s.Owner || !w.p.SettingsOf(s.Lock).OwnerCheck)
}

// keepsUp reports whether renewals after the horizon would reach a lease in time.
func (w *Walk) keepsUp(r *renewer, part int32) bool {
	s, step := &w.world.Servers[part], &w.p.Steps[r.step]
	end := s.Due
	if !s.Live {
		end = w.rec.Leases[s.Lease].End.Tick
	}
	return w.reaches(step.Client, part) && r.next < end && step.Watchdog < w.p.SettingsOf(s.Lock).TTL(step.TTL)
}
