package numbers

import (
	"dlock/dsl"
	"dlock/engine"
)

// Kind says what a number is.
type Kind uint8

// The kinds of numbers. Each has a row in fields.
const (
	Tick       Kind = iota // at T
	Offset                 // +N, in an outcome block: after the outcome reached the client
	Interval               // every K
	From                   // every … from T
	To                     // every … to T
	TTL                    // ttl N
	Quorum                 // quorum N
	GiveUp                 // give up +N
	Retry                  // retry every K
	RetryUntil             // retry … until T
	WaitUntil              // wait until T
	Look                   // wait every K
	Watchdog               // watchdog every K
	Keepalive              // keepalive every K
	Before                 // guard before T
	PauseFor               // pause for N
	PauseUntil             // pause until T
	Jump                   // clock +N
	Rate                   // clock rate N
	RatePer                // clock rate …/N
	Arrives                // arrives T
	Reply                  // reply T
	numKinds
)

// String returns the words before the number in a line; for an Offset, "after".
func (k Kind) String() string { return fields[k].words }

// IsTime reports whether numbers of this kind are in ticks.
func (k Kind) IsTime() bool { return fields[k].measure != count }

// measure says what a number measures.
type measure uint8

const (
	instant  measure = iota // a tick of the run, unless it is written with a plus
	duration                // a number of ticks
	count                   // no time
)

// field describes one numeric field of a step.
type field struct {
	words   string
	measure measure
	slot    func(*dsl.Step) slot           // its formula in the AST
	value   func(*engine.Step) engine.Tick // its compiled value
}

// fields is the table of a step's numeric fields. A test fails if dsl.Step has a formula, or engine.Step a tick, that no row reaches.
var fields = [numKinds]field{
	Tick: {"at", instant,
		func(s *dsl.Step) slot { return only(s.When.Kind == dsl.At, plain(&s.When.At)) },
		func(s *engine.Step) engine.Tick { return s.At }},
	Offset: {"after", duration,
		func(s *dsl.Step) slot { return only(s.When.Kind == dsl.After, relative(&s.When.At)) },
		func(s *engine.Step) engine.Tick { return s.At }},
	Interval: {"every", duration,
		func(s *dsl.Step) slot { return plain(&s.When.K) },
		func(s *engine.Step) engine.Tick { return s.K }},
	From: {"from", instant,
		func(s *dsl.Step) slot { return plain(&s.When.From) },
		func(s *engine.Step) engine.Tick { return s.At }},
	To: {"to", instant,
		func(s *dsl.Step) slot { return plain(&s.When.To) },
		func(s *engine.Step) engine.Tick { return s.Last }},
	TTL: {"ttl", duration,
		func(s *dsl.Step) slot { return plain(&orEmpty(s.TTL).N) },
		func(s *engine.Step) engine.Tick { return s.TTL }},
	Quorum: {"quorum", count,
		func(s *dsl.Step) slot { return plain(&s.Quorum) },
		func(s *engine.Step) engine.Tick { return s.Quorum }},
	GiveUp: {"give up", duration,
		func(s *dsl.Step) slot { return relative(&s.GiveUp) },
		func(s *engine.Step) engine.Tick { return s.GiveUp }},
	Retry: {"retry every", duration,
		func(s *dsl.Step) slot { return plain(&orEmpty(s.Retry).K) },
		func(s *engine.Step) engine.Tick { return s.Retry }},
	RetryUntil: {"retry until", instant,
		func(s *dsl.Step) slot { return timed(&orEmpty(s.Retry).Until) },
		func(s *engine.Step) engine.Tick { return s.RetryUntil }},
	WaitUntil: {"wait until", instant,
		func(s *dsl.Step) slot { return timed(&orEmpty(s.Wait).Until) },
		func(s *engine.Step) engine.Tick { return s.RetryUntil }},
	Look: {"wait every", duration,
		func(s *dsl.Step) slot { return plain(&orEmpty(s.Wait).Look) },
		func(s *engine.Step) engine.Tick { return s.Look }},
	Watchdog: {"watchdog every", duration,
		func(s *dsl.Step) slot { return only(s.Verb != dsl.Connect, plain(&s.Watchdog)) },
		func(s *engine.Step) engine.Tick { return s.Watchdog }},
	Keepalive: {"keepalive every", duration,
		func(s *dsl.Step) slot { return only(s.Verb == dsl.Connect, plain(&s.Watchdog)) },
		func(s *engine.Step) engine.Tick { return s.Watchdog }},
	Before: {"guard before", instant,
		func(s *dsl.Step) slot { return timed(&s.Before) },
		func(s *engine.Step) engine.Tick { return s.Before }},
	PauseFor: {"pause for", duration,
		func(s *dsl.Step) slot { return plain(&s.PauseFor) },
		func(s *engine.Step) engine.Tick { return s.PauseFor }},
	PauseUntil: {"pause until", instant,
		func(s *dsl.Step) slot { return timed(&s.Until) },
		func(s *engine.Step) engine.Tick { return s.PauseUntil }},
	Jump: {"clock", duration,
		func(s *dsl.Step) slot { return plain(&s.ClockBy) },
		func(s *engine.Step) engine.Tick { return s.ClockBy }},
	Rate: {"clock rate", count,
		func(s *dsl.Step) slot { return plain(&s.ClockRate) },
		func(s *engine.Step) engine.Tick { return engine.Tick(s.ClockRate.Ticks) }},
	RatePer: {"clock rate per", count,
		func(s *dsl.Step) slot { return plain(&s.ClockPer) },
		func(s *engine.Step) engine.Tick { return engine.Tick(s.ClockRate.Per) }},
	// A step has any number of messages, so these two are reached through its list.
	Arrives: {words: "arrives", measure: instant},
	Reply:   {words: "reply", measure: instant},
}

// slot is where a step may hold a formula.
type slot struct {
	expr *dsl.Expr
	plus bool
}

func (s slot) filled() bool { return s.expr != nil && *s.expr != nil }

func plain(e *dsl.Expr) slot    { return slot{e, false} }
func relative(e *dsl.Expr) slot { return slot{e, true} }
func timed(t *dsl.Time) slot    { return slot{&t.Expr, t.Plus} }

// only selects among kinds that share a field of the AST.
func only(applies bool, s slot) slot {
	if !applies {
		return slot{}
	}
	return s
}

// orEmpty stands in for a suffix that a step does not have.
func orEmpty[T any](suffix *T) *T {
	if suffix == nil {
		return new(T)
	}
	return suffix
}
