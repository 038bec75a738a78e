package dsl

import "slices"

// deprecatedFlags is what the parser put into Step.Version, Lock and ClockEnd. A field that differs from it was changed by the caller,
// and then overrides Guards or Stop.
type deprecatedFlags struct{ version, lock, clockEnd bool }

func (s *Step) fillDeprecated() {
	s.Version, s.Lock, s.ClockEnd = slices.Contains(s.Guards, "version"), slices.Contains(s.Guards, "lock"), s.Stop && s.Verb == Clock
	s.parsed = deprecatedFlags{s.Version, s.Lock, s.ClockEnd}
}

// HasGuard reports whether the step has a guard without a value, set in Guards or by a deprecated field.
func (s *Step) HasGuard(word string) bool {
	switch {
	case word == "version" && s.Version != s.parsed.version:
		return s.Version
	case word == "lock" && s.Lock != s.parsed.lock:
		return s.Lock
	}
	return slices.Contains(s.Guards, word)
}

// Stops reports whether the step says "stop", set in Stop or by the deprecated ClockEnd.
func (s *Step) Stops() bool {
	if s.ClockEnd != s.parsed.clockEnd {
		return s.ClockEnd
	}
	return s.Stop
}
