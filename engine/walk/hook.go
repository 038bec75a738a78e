package walk

import (
	"dlock/engine"
	"dlock/internal/sim/walkhook"
)

//nolint:gochecknoinits // the hooks keep these functions out of the public API
func init() {
	walkhook.New = func() any { return machineAdapter{New()} }
	walkhook.Extend = func(walk any) walkhook.Extension {
		w, _ := walk.(*Walk)
		return extension{w}
	}
	walkhook.Unmergeable = func(program any) (string, int) {
		p, _ := program.(*engine.Program)
		return unmergeable(p)
	}
}

// private is walkhook.Private.
type private interface {
	Standing(c *engine.Standing) (granted, depth, upgraded *int32)
	Server(s *engine.Server) (ttl *engine.Tick, life, depth, upgraded *int32)
	Link(l *engine.Link) (ended *engine.Moment, step *int32, abandoned *bool)
	Nested(o *engine.Op) *bool
	Timer(w *engine.World, client, lock, session int32) walkhook.Timer
	SetTimer(w *engine.World, client, lock, session int32, t walkhook.Timer)
	Resume(w *engine.World)
}

type extension struct{ *Walk }

// EndMoment is called by the engine between two moments of one piece of work, such as a release and the grant that it causes.
func (e extension) EndMoment() { e.observe(e.world.Now.Tick) }

// NeedsHorizon implements walkhook.Extension.
func (e extension) NeedsHorizon() bool { return e.uses.sessions || e.uses.queues || e.uses.watches }

// Reduce implements walkhook.Extension.
func (e extension) Reduce(r walkhook.Reduction) (previous walkhook.Reduction) {
	previous, e.reduction = e.reduction, r
	return previous
}

// Stale implements walkhook.Extension.
func (e extension) Stale(resource int32, token int64) bool { return e.stale(resource, token) }

// Unfair implements walkhook.Extension.
func (e extension) Unfair() (broken bool) {
	broken, e.fairness.broken = e.fairness.broken, false
	return broken
}

// Liveness implements walkhook.Extension.
func (e extension) Liveness() (starvation, deadlock, known bool) {
	if e.observe(engine.Forever); len(e.liveness.waiters) == 0 {
		return false, false, true
	}
	deadlock, known = e.deadlocked()
	return e.starved(), deadlock, known
}
