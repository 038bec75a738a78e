package walk

import "dlock/engine"

// machineAdapter gives a Walk the signatures of engine.Machine's deprecated methods, which know one lock and one resource.
type machineAdapter struct{ *Walk }

// SetFields copies Machine's deprecated fields into the walk.
func (a machineAdapter) SetFields(marks [2]int64, beliefsAside bool) {
	if a.p == nil || a.whole {
		return
	}
	a.Granted[0], a.Accepted[0] = marks[engine.MarkGranted], marks[engine.MarkAccepted]
	if a.beliefsAside = false; beliefsAside {
		a.SetBeliefsAside()
	}
}

// Fields returns the values of Machine's deprecated fields.
func (a machineAdapter) Fields() (marks [2]int64, beliefsAside bool) {
	if a.p == nil || a.whole {
		return marks, false
	}
	return [2]int64{engine.MarkGranted: a.Granted[0], engine.MarkAccepted: a.Accepted[0]}, a.beliefsAside
}

// Look returns the next fork.
func (a machineAdapter) Look() engine.Fork {
	f := a.Walk.Look()
	return engine.Fork{Kind: engine.ForkKind(f.Kind), N: f.N, Hole: f.Hole, First: f.First, Tick: f.Tick, Orders: f.Orders}
}

// Take takes one branch of a fork.
func (a machineAdapter) Take(f engine.Fork, branch int) {
	a.Walk.Take(Fork{Kind: ForkKind(f.Kind), N: f.N, Hole: f.Hole, First: f.First, Tick: f.Tick, Orders: f.Orders}, branch)
}

// Holds reports whether a client holds the first lock.
func (a machineAdapter) Holds(client int32) bool { return a.Walk.Holds(client, 0) }

// Final returns the first resource's value.
func (a machineAdapter) Final() int32 { return a.Walk.Final(0) }

// Settle also reports, at the end, the attempts that only a release could still have saved.
func (a machineAdapter) Settle() (regress engine.Tick, orphan bool) {
	regress, orphan = a.Settled()
	return regress, orphan || len(a.world.Queue) == 0 && a.Unreleased()
}

// Ran takes over the final state of Machine.Run, so that Holds, Final and the like answer about it.
func (a machineAdapter) Ran(world *engine.World, rec *engine.Record) {
	*a.Walk = Walk{p: rec.Program, rec: rec, world: *world, whole: true, locks: int32(rec.Program.LockCount()), resources: int32(rec.Program.ResourceCount())}
}
