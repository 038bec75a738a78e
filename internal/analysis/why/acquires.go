package why

import (
	"dlock/engine"
	"dlock/internal/source/numbers"
)

// The kinds of changes that take a word away from an acquire, the one that lets a waiter look how it stands, and the one that gives its
// lease an end.
const (
	NoQuorum ChangeKind = "quorum of its own"
	NoSteal  ChangeKind = "steal"
	NoGiveUp ChangeKind = "give up"
	NoShared ChangeKind = "exclusive, not shared"
	Looks    ChangeKind = "wait every"
	Ends     ChangeKind = "ttl"
)

// triedTTL is the ttl that a lease without an end gets in a rerun, as a multiple of numbers.Unit.
const triedTTL = 10

// spareWords are the words that an acquire can do without, and that it can have: whose line can change, and how.
var spareWords = []struct {
	kind  ChangeKind
	units engine.Tick // the number that the change writes, as a multiple of numbers.Unit
	has   func(*engine.Step) bool
	drop  func(*engine.Step, engine.Tick)
}{
	{NoQuorum, 0, func(s *engine.Step) bool { return s.Quorum != 0 }, func(s *engine.Step, _ engine.Tick) { s.Quorum = 0 }},
	{NoSteal, 0, func(s *engine.Step) bool { return s.Steal }, func(s *engine.Step, _ engine.Tick) { s.Steal = false }},
	{NoShared, 0, func(s *engine.Step) bool { return s.Shared }, func(s *engine.Step, _ engine.Tick) { s.Shared = false }},
	{NoGiveUp, 0, func(s *engine.Step) bool { return s.GiveUp > 0 }, func(s *engine.Step, _ engine.Tick) { s.GiveUp = 0 }},
	{Ends, triedTTL, func(s *engine.Step) bool { return s.TTL == engine.Forever && !s.InSession },
		func(s *engine.Step, n engine.Tick) { s.TTL = min(s.TTL, n) }},
	{Looks, 1, func(s *engine.Step) bool { return s.Wait && s.Look == 0 }, func(s *engine.Step, n engine.Tick) { s.Look = n }},
}

// acquires adds such a change of an acquire of the chain, and of all acquires if several can have it.
func acquires(rec *engine.Record, chain []Link, out []Change) []Change {
	unit := numbers.Unit(rec.Program)
	for _, w := range spareWords {
		c := Change{Kind: w.kind, Ticks: w.units * unit, Lock: engine.None, Settings: rec.Program.Settings, step: engine.None}
		each, several := c.perLine(rec, chain, func(s *engine.Step) bool { return s.Verb == engine.Acquire && w.has(s) })
		if out = append(out, each...); several {
			out = append(out, c)
		}
	}
	return out
}

// perLine returns the change for each line of the chain that it fits, and whether it fits several lines of the program.
func (c *Change) perLine(rec *engine.Record, chain []Link, fits func(*engine.Step) bool) (each []Change, several bool) {
	untried := map[int32]bool{}
	for i := range rec.Program.Steps {
		if s := &rec.Program.Steps[i]; fits(s) {
			untried[s.Line] = true
		}
	}
	for _, l := range chain {
		if l.Kind == LinkEvent && untried[l.Line] {
			one := *c
			one.Line, one.step = l.Line, rec.Events[l.Index].Step
			each, untried[l.Line] = append(each, one), false
		}
	}
	return each, len(untried) > 1
}

// without changes the acquires that the change is about.
func (c *Change) without(steps []engine.Step) {
	for _, w := range spareWords {
		for i := range steps {
			if s := &steps[i]; w.kind == c.Kind && s.Verb == engine.Acquire && (c.Line == 0 || s.Line == c.Line) {
				w.drop(s, c.Ticks)
			}
		}
	}
}
