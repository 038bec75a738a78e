package audit

import "dlock/engine"

// OfOneEvent returns the laws that a single event can break: none.
//
// Deprecated: every law looks at several events; use [Judge].
func OfOneEvent() []Law { return nil }

// About reports whether an event by itself can break the law, which none can.
//
// Deprecated: use [Judge].
func (Law) About(*engine.Event) bool { return false }

// BrokenBy reports whether an event by itself breaks the law, which none does.
//
// Deprecated: use [Judge].
func (Law) BrokenBy(*engine.Event) bool { return false }
