package replay

import (
	"slices"

	"dlock/engine"
	"dlock/internal/sim/horizon"
)

func persists(s *engine.Step) bool { return s.Wait || s.Retry > 0 }

// libraryRenews reports whether the library renews what a step gets. Otherwise the engine sends the renewals.
func (l *Lock) libraryRenews(s *engine.Step) bool {
	return s.Watchdog > 0 && (s.Verb == engine.Connect || l.info.Has("watchdog"))
}

// libraryPersists reports whether the library waits or retries for a step. The protocol has no retry of several locks together, and
// no timeout for each try, so the engine retries those.
func (l *Lock) libraryPersists(s *engine.Step) bool {
	return s.Wait || s.Retry > 0 && l.info.Has("retry") && s.Also.Len() == 0 && s.GiveUp == 0
}

// application returns the part of a program that the engine runs: all but what the library and the servers do themselves.
func (l *Lock) application(p *engine.Program, stop engine.Tick) *engine.Program {
	strip := func(s *engine.Settings) {
		*s = engine.Settings{Servers: s.Servers, Quorum: s.Quorum, Fencing: s.Fencing, FenceAt: s.FenceAt, Leases: s.Leases, Handback: s.Handback,
			Reentrant: s.Reentrant, Counted: s.Counted, Permits: s.Permits, Initial: s.Initial, Horizon: stop}
	}
	q := *p
	q.Steps, q.Locks = slices.Clone(p.Steps), slices.Clone(p.Locks)
	strip(&q.Settings)
	for i := range q.Locks {
		strip(&q.Locks[i].Settings)
	}
	for i := range q.Steps {
		s := &q.Steps[i]
		if l.libraryRenews(s) {
			s.Watchdog = 0
		}
		if l.libraryPersists(s) {
			s.Wait, s.Retry = false, 0
		}
	}
	return &q
}

// explicitHorizon returns the horizon if the file cuts its story short, else MaxTick. The default one fits only the simulation's timing.
func explicitHorizon(p *engine.Program, until engine.Tick) engine.Tick {
	plain, _ := horizon.Default(p, 0)
	observed, _ := horizon.Default(p, until)
	if p.Settings.Horizon < min(plain, observed) {
		return p.Settings.Horizon
	}
	return engine.MaxTick
}

func lockName(p *engine.Program, lock int32) string {
	if len(p.Locks) == 0 {
		return "lock"
	}
	return p.Locks[lock].Name
}

// serversOf returns the servers that a fault's step is about.
func serversOf(p *engine.Program, s *engine.Step) []int32 {
	if s.Resource && s.Servers.Len() == 0 {
		return nil
	}
	return serversIn(p, s.Servers)
}

func serversIn(p *engine.Program, span engine.Span) []int32 {
	if span.Len() > 0 {
		return p.ServerIDs[span.Lo:span.Hi]
	}
	all := make([]int32, p.Settings.Servers)
	for i := range all {
		all[i] = int32(i)
	}
	return all
}

// namesOwner reports whether a step is an acquire outside a session with another id than its client's name. Step.As is false for it.
func namesOwner(s *engine.Step) bool {
	return s.Verb == engine.Acquire && !s.InSession && s.Owner != s.Client
}

// ownerID returns the owner id of an acquire, or "" if the library may choose one. A client's name counts if another client uses it.
func ownerID(p *engine.Program, s *engine.Step) string {
	for i := range p.Steps {
		if o := &p.Steps[i]; !s.InSession && namesOwner(o) && o.Owner == s.Owner {
			return p.Owners[s.Owner]
		}
	}
	return ""
}
