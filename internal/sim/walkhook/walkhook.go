// Package walkhook connects engine, engine/walk and the search without adding to the public API of the first two.
package walkhook

var (
	// New returns the implementation of the deprecated methods of engine.Machine. It is set when engine/walk is linked in, which the
	// engine cannot import.
	New func() any
	// Private gives engine/walk the unexported fields of the world. The engine sets it.
	Private any
	// Extend returns the methods of a *walk.Walk that only the search needs.
	Extend func(walk any) Extension
	// Unmergeable returns the first feature of an *engine.Program that snapshots do not cover, or "", and the step that uses it, or -1.
	// The name is that of a verb, a guard, or a field of engine.Settings, engine.Step or engine.Program.
	Unmergeable func(program any) (feature string, step int)
)

// Extension judges the laws whose state is part of a snapshot, and controls the reduction of interleavings.
type Extension interface {
	// NeedsHorizon reports whether snapshots of the program must include the horizon.
	NeedsHorizon() bool
	// Reduce sets which independent work may run without a fork, and returns the previous mode.
	Reduce(Reduction) Reduction
	// Stale notes an accepted write, and reports whether its token is stale.
	Stale(resource int32, token int64) bool
	// Unfair reports whether a grant has overtaken a waiter since the last call.
	Unfair() bool
	// Liveness judges a finished schedule. If known is false, only the audit of its whole record can judge deadlock.
	Liveness() (starvation, deadlock, known bool)
}

// Reduction is a mode of the partial-order reduction.
type Reduction uint8

// The modes.
const (
	ReduceAll   Reduction = iota
	ReduceFirst           // only work that is first in line order, so that the order of a witness does not depend on the reduction
	ReduceNone
)

// Timer is a client's renewal deadline for a lock or a session.
type Timer struct {
	Step    int32 // whose "when lost" block runs
	Reading int64 // of the client's clock at the deadline
	Armed   bool
	Trying  bool // a background renewal was sent since the last successful answer
	Queued  bool // the queue has an item that checks it
}
