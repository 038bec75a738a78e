package engine

import "dlock/internal/sim/walkhook"

// ForkKind is the kind of a choice.
//
// Deprecated: Use walk.ForkKind.
type ForkKind uint8

// The kinds of forks.
//
// Deprecated: Use the constants of package walk.
const (
	ForkDone ForkKind = iota
	ForkStep
	ForkHole
	ForkOrder
)

// Fork is a choice with N branches.
//
// Deprecated: Use walk.Fork.
type Fork struct {
	Kind   ForkKind
	N      int
	Hole   int32
	First  int32
	Tick   Tick
	Orders int32
}

// The indices of Machine.Marks.
//
// Deprecated: Use walk.Walk.Granted and walk.Walk.Accepted.
const (
	MarkGranted = iota
	MarkAccepted
)

// deprecatedWalker is the part of Machine that became walk.Walk.
type deprecatedWalker interface {
	Ran(world *World, rec *Record)
	SetFields(marks [2]int64, beliefsAside bool)
	Fields() (marks [2]int64, beliefsAside bool)
	Begin(p *Program, rec *Record)
	BeginWhole(p *Program, rec *Record)
	Again()
	Look() Fork
	Take(f Fork, branch int)
	End()
	Slack(factors []int32, done bool) []int32
	NextLine(branch int) int32
	Free(client, server int32, ttl, at Tick) bool
	SetHorizon(t Tick)
	Holds(client int32) bool
	Final() int32
	Crashed(client int32) bool
	Now() Moment
	Settle() (regress Tick, orphan bool)
	Snapshot(dst []byte, now Tick, horizon bool) []byte
	Canonical(dst []byte, now Tick, horizon bool) []byte
	Restore(snap []byte, now Tick, horizon bool) []byte
	SavedTick(snap []byte, horizon bool) Tick
	Slots(dst []int32) []int32
	Adopt()
	Rebase(v int32, slots, moved []int32) int32
	Intern(prev int32, text string) int32
	Moved(dst []int32) []int32
	PlacedSet(clients uint64) uint64
	PlacedStep(step int32) int32
	LineAs(line int32, who []int32) int32
	HoleAs(h int32, who []int32) int32
}

// push hands the exported fields, which the caller may have changed, to the walk, and returns it.
func (m *Machine) push() deprecatedWalker {
	if m.impl == nil {
		if walkhook.New == nil {
			panic(`engine: the deprecated methods of Machine need import _ "dlock/engine/walk"`)
		}
		m.impl, _ = walkhook.New().(deprecatedWalker)
	}
	if m.world.rec != nil { // Run was the last call
		m.impl.Ran(&m.world, m.world.rec)
		m.world = World{}
	}
	m.impl.SetFields(m.Marks, m.BeliefsAside)
	return m.impl
}

// pull reads the exported fields back after a call that can change them.
func (m *Machine) pull() { m.Marks, m.BeliefsAside = m.impl.Fields() }

// Begin lays out a program for a walk with snapshots.
//
// Deprecated: Use walk.Walk.Begin.
func (m *Machine) Begin(p *Program, rec *Record) {
	w := m.push()
	defer m.pull()
	w.Begin(p, rec)
}

// BeginWhole lays out a program for a walk with a complete record.
//
// Deprecated: Use walk.Walk.BeginWhole.
func (m *Machine) BeginWhole(p *Program, rec *Record) {
	w := m.push()
	defer m.pull()
	w.BeginWhole(p, rec)
}

// Again goes back to the start.
//
// Deprecated: Use walk.Walk.Again.
func (m *Machine) Again() {
	w := m.push()
	defer m.pull()
	w.Again()
}

// Look returns the next choice.
//
// Deprecated: Use walk.Walk.Look.
func (m *Machine) Look() Fork { return m.push().Look() }

// Take takes one branch of a choice.
//
// Deprecated: Use walk.Walk.Take.
func (m *Machine) Take(f Fork, branch int) { m.push().Take(f, branch) }

// End completes the record.
//
// Deprecated: Use walk.Walk.End.
func (m *Machine) End() { m.push().End() }

// Slack appends the sizes of the choices that made no difference.
//
// Deprecated: Use walk.Walk.Slack.
func (m *Machine) Slack(factors []int32, done bool) []int32 { return m.push().Slack(factors, done) }

// NextLine returns the source line of a branch.
//
// Deprecated: Use walk.Walk.NextLine.
func (m *Machine) NextLine(branch int) int32 { return m.push().NextLine(branch) }

// Free reports whether a server would vote for a client at a tick.
//
// Deprecated: Use walk.Walk.Free.
func (m *Machine) Free(client, server int32, ttl, at Tick) bool {
	return m.push().Free(client, server, ttl, at)
}

// SetHorizon replaces the horizon.
//
// Deprecated: Use walk.Walk.SetHorizon.
func (m *Machine) SetHorizon(t Tick) { m.push().SetHorizon(t) }

// Holds reports whether a client holds the first lock.
//
// Deprecated: Use walk.Walk.Holds.
func (m *Machine) Holds(client int32) bool { return m.push().Holds(client) }

// Final returns the value of the first resource.
//
// Deprecated: Use walk.Walk.Final.
func (m *Machine) Final() int32 { return m.push().Final() }

// Crashed reports whether a client is down.
//
// Deprecated: Use walk.Walk.Crashed.
func (m *Machine) Crashed(client int32) bool { return m.push().Crashed(client) }

// Now returns the current moment.
//
// Deprecated: Use walk.Walk.Now.
func (m *Machine) Now() Moment { return m.push().Now() }

// Settle returns the token regression and the orphan found since the last call.
//
// Deprecated: Use walk.Walk.Settled.
func (m *Machine) Settle() (regress Tick, orphan bool) {
	w := m.push()
	defer m.pull()
	return w.Settle()
}

// Snapshot appends the state.
//
// Deprecated: Use walk.Walk.Snapshot.
func (m *Machine) Snapshot(dst []byte, now Tick, horizon bool) []byte {
	return m.push().Snapshot(dst, now, horizon)
}

// Canonical appends the state after symmetry reduction.
//
// Deprecated: Use walk.Walk.Canonical.
func (m *Machine) Canonical(dst []byte, now Tick, horizon bool) []byte {
	return m.push().Canonical(dst, now, horizon)
}

// Restore loads a snapshot and returns the bytes after it.
//
// Deprecated: Use walk.Walk.Restore.
func (m *Machine) Restore(snap []byte, now Tick, horizon bool) []byte {
	w := m.push()
	defer m.pull()
	return w.Restore(snap, now, horizon)
}

// SavedTick returns a tick at which a snapshot can be restored.
//
// Deprecated: Use walk.Walk.SavedTick.
func (m *Machine) SavedTick(snap []byte, horizon bool) Tick { return m.push().SavedTick(snap, horizon) }

// Slots appends the values of the last snapshot.
//
// Deprecated: Use walk.Walk.Slots.
func (m *Machine) Slots(dst []int32) []int32 { return m.push().Slots(dst) }

// Adopt renames the values as restoring the last snapshot would.
//
// Deprecated: Use walk.Walk.Adopt.
func (m *Machine) Adopt() { m.push().Adopt() }

// Rebase translates a value to the state before a snapshot.
//
// Deprecated: Use walk.Walk.Rebase.
func (m *Machine) Rebase(v int32, slots, moved []int32) int32 {
	return m.push().Rebase(v, slots, moved)
}

// Intern returns the value that is prev followed by text.
//
// Deprecated: Use walk.Walk.Intern.
func (m *Machine) Intern(prev int32, text string) int32 { return m.push().Intern(prev, text) }

// Moved appends the permutation of clients in the last snapshot.
//
// Deprecated: Use walk.Walk.Moved.
func (m *Machine) Moved(dst []int32) []int32 { return m.push().Moved(dst) }

// PlacedSet permutes a set of clients like the last snapshot.
//
// Deprecated: Use walk.Walk.PlacedSet.
func (m *Machine) PlacedSet(clients uint64) uint64 { return m.push().PlacedSet(clients) }

// PlacedStep permutes a step like the last snapshot.
//
// Deprecated: Use walk.Walk.PlacedStep.
func (m *Machine) PlacedStep(step int32) int32 { return m.push().PlacedStep(step) }

// LineAs maps a line through a permutation of clients.
//
// Deprecated: Use walk.Walk.LineAs.
func (m *Machine) LineAs(line int32, who []int32) int32 { return m.push().LineAs(line, who) }

// HoleAs maps a hole through a permutation of clients.
//
// Deprecated: Use walk.Walk.HoleAs.
func (m *Machine) HoleAs(h int32, who []int32) int32 { return m.push().HoleAs(h, who) }
