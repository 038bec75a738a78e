// Package walk goes through the schedules of a family one piece of work at a time: it says what stands open and goes on with a
// branch, saves states so that equal bytes mean equal futures, and goes on from them. It judges what a walk alone can tell.
package walk

import (
	"slices"

	"dlock/engine"
	"dlock/internal/sim/walkhook"
)

// Walk is one schedule of a family on its way. It keeps its memory from family to family. Use it from one goroutine.
type Walk struct {
	p                *engine.Program
	rec              *engine.Record
	world            engine.World
	locks, resources int32
	whole            bool // one whole member is walked: the record is complete, and nothing is merged

	private   private
	reduction walkhook.Reduction

	// What the program says of all its states.
	uses  uses
	about []about // by step
	reach []reach // by step
	again []bool  // by resource*names+name of an effect: it may be carried out more than once
	alike alike

	// What is decided.
	holes    []hole
	ready    []int32 // the queue places of what Look found
	touch    []touch // what each of them touches
	slack    []int32 // see Slack
	floating floating

	// What is remembered of the past; snapshots carry it.
	pasts    []past // by attempt
	casts    int64  // quorums cast
	suspects []suspect
	fairness fairness
	liveness liveness
	// Granted is the highest token granted, by lock, which Settled keeps; Accepted that of an accepted write, by resource, which is
	// the caller's. Snapshots may renumber them.
	Granted      []int64
	Accepted     []int64
	newest       [][]int64 // by resource with permits: the highest accepted tokens, one for each permit, ascending
	settledOps   int       // so many operations have nothing more to settle
	orphan       bool      // an attempt turned out to be an orphan, and Settled has not told it yet
	beliefsAside bool      // nobody asks who believes what, and snapshots leave it out

	// unseenExpiry is, by client and server, when the current edition would expire on the client's clock had it seen it at once.
	unseenExpiry []engine.Tick

	heirs heirs
	slots []int32 // the values that stand for a snapshot's slots
	live  liveSet
	codec codec
}

// New makes a walk without a program.
func New() *Walk { return &Walk{} }

// Begin lays out a program's world without running it; Look and Take then walk one schedule of the family. Values are
// shared by all states that are restored until another program begins.
func (w *Walk) Begin(p *engine.Program, rec *engine.Record) {
	w.p, w.rec, w.whole, w.slots = p, rec, false, w.slots[:0]
	w.heirs.reset()
	w.world.Replies = false
	w.locks, w.resources = int32(p.LockCount()), int32(p.ResourceCount())
	w.private, _ = walkhook.Private.(private)
	w.world.Begin(p, rec, extension{w})
	w.forget()
	w.reach = reachOf(p, w.reach)
	w.uses = usesOf(p)
	w.unseenExpiry = resize(w.unseenExpiry, len(w.world.Clients)*len(w.world.Servers))
	w.about = aboutSteps(p, w.about)
	w.again = repeated(p, w.again)
	w.findAlike()
}

// Again goes back to the beginning of the program that Begin laid out; values keep their indices.
func (w *Walk) Again() {
	w.world.Again()
	w.forget()
}

// BeginWhole lays out a program's world for a walk of one whole member: Look and Take as after Begin, but without
// snapshots, with a complete record, and with every order of a tick left to the caller.
func (w *Walk) BeginWhole(p *engine.Program, rec *engine.Record) {
	w.p, w.rec, w.whole = p, rec, true
	w.world.Replies = true
	w.world.Begin(p, rec, nil)
	w.forget()
}

// forget makes the walk know nothing of what happened before.
func (w *Walk) forget() {
	w.holes, w.floating = resize(w.holes, len(w.p.Holes)), floating{}
	clear(w.holes)
	w.suspects, w.fairness = w.suspects[:0], fairness{wants: w.fairness.wants[:0]}
	w.liveness.reset(w.p)
	w.newest = resize(w.newest, w.p.ResourceCount())
	for i := range w.newest {
		w.newest[i] = w.newest[i][:0]
	}
	w.pasts, w.casts, w.settledOps, w.orphan = w.pasts[:0], 0, 0, false
	w.slack, w.beliefsAside = w.slack[:0], false
	w.Granted, w.Accepted = resize(w.Granted, w.p.LockCount()), resize(w.Accepted, w.p.ResourceCount())
	clear(w.Granted)
	clear(w.Accepted)
}

// End closes the record of a schedule that was walked to its end.
func (w *Walk) End() { w.world.Finish() }

// SetHorizon replaces the program's horizon.
func (w *Walk) SetHorizon(t engine.Tick) { w.world.Horizon = t }

// Now is the moment of the last piece of work.
func (w *Walk) Now() engine.Moment { return w.world.Now }

// Final is a resource's value, as an index that Rebase understands.
func (w *Walk) Final(resource int) int32 { return w.world.Resources[resource].Value }

// Crashed tells whether a client is gone.
func (w *Walk) Crashed(client int32) bool { return w.world.Clients[client].Crashed }

// resize gives a slice of length n that reuses the memory of s; its content is for the caller to set.
func resize[T any](s []T, n int) []T {
	return slices.Grow(s[:0], n)[:n]
}
