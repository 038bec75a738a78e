package engine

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

// deprecatedWalk is the part of Machine that became walk.Walk.
type deprecatedWalk struct {
	// Deprecated: Use walk.Walk.Granted and walk.Walk.Accepted.
	Marks [2]int64
	// Deprecated: Use walk.Walk.SetBeliefsAside.
	BeliefsAside bool

	impl deprecatedWalker
}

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
