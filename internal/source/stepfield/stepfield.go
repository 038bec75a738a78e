// Package stepfield is the table of a step's numeric fields. It links each formula of the AST to its compiled value, for the compiler,
// the step printer, the trace and every tool that varies numbers.
package stepfield

import (
	"cmp"
	"iter"

	"dlock/dsl"
	"dlock/engine"
	"dlock/internal/source/duration"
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
	Tries                  // tries N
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
	NumKinds
)

// Measure says what a number measures.
type Measure uint8

// The measures.
const (
	Instant  Measure = iota // a tick of the run, unless it is written with a plus
	Duration                // a number of ticks
	Count                   // no time
)

// Field is a row of the table.
type Field struct {
	Words   string // before the number in a line
	Measure Measure
	Plus    bool // it is always written as +N
	// Option is the trace key of a suffix that is only Words and a number, and is 0 when absent. The printer and the trace need no
	// code for such a suffix.
	Option  string
	OfRetry bool // the Option qualifies `retry`: it is printed after it, and removed with it

	Min, Max engine.Tick // a Max of 0 is the compiler's limit
	Signed   bool        // the minimum is -Max
	Noun     string      // its name in diagnostics; by default Words in quotes
	Hint     string      // for a value below Min

	slot  func(*dsl.Step) slot
	value func(*engine.Step) *engine.Tick
	small func(*engine.Step) *int32 // in place of value
}

const (
	startHint  = "time starts at tick 0; move the whole schedule to later ticks"
	periodHint = "write 1 to do it at every tick"
)

// A test fails if dsl.Step has a formula, or engine.Step a tick, that no row reaches.
var fields = [NumKinds]Field{
	Tick: {Words: "at", Measure: Instant, Noun: "the tick", Hint: startHint,
		slot:  func(s *dsl.Step) slot { return only(s.When.Kind == dsl.At, plain(&s.When.At)) },
		value: func(s *engine.Step) *engine.Tick { return &s.At }},
	Offset: {Words: "after", Measure: Duration, Noun: "the tick", Hint: startHint, Plus: true,
		slot:  func(s *dsl.Step) slot { return only(s.When.Kind == dsl.After && s.When.K == nil, plain(&s.When.At)) },
		value: func(s *engine.Step) *engine.Tick { return &s.At }},
	Interval: {Words: "every", Measure: Duration, Min: 1, Hint: periodHint,
		slot:  func(s *dsl.Step) slot { return plain(&s.When.K) },
		value: func(s *engine.Step) *engine.Tick { return &s.K }},
	From: {Words: "from", Measure: Instant, Noun: "the tick", Hint: startHint,
		slot: func(s *dsl.Step) slot {
			if s.When.Kind == dsl.After {
				return only(s.When.K != nil, slot{&s.When.At, true})
			}
			return plain(&s.When.From)
		},
		value: func(s *engine.Step) *engine.Tick { return &s.At }},
	To: {Words: "to", Measure: Instant, Noun: "the last tick",
		slot:  func(s *dsl.Step) slot { return slot{&s.When.To, s.When.Kind == dsl.After} },
		value: func(s *engine.Step) *engine.Tick { return &s.Last }},
	TTL: {Words: "ttl", Measure: Duration, Noun: "the ttl", Hint: "a lease that is over at once has `ttl 0`",
		slot:  func(s *dsl.Step) slot { return plain(&cmp.Or(s.TTL, &noTTL).N) },
		value: func(s *engine.Step) *engine.Tick { return &s.TTL }},
	Quorum: {Words: "quorum", Measure: Count, Noun: "the quorum", Min: 1, Hint: "a grant needs one vote at least",
		slot:  func(s *dsl.Step) slot { return plain(&s.Quorum) },
		value: func(s *engine.Step) *engine.Tick { return &s.Quorum }},
	GiveUp: {Words: "give up", Measure: Duration, Option: "give-up", Plus: true, Min: 1,
		Hint:  "a client that does not wait for answers asks for nothing; wait one tick at least",
		slot:  func(s *dsl.Step) slot { return plain(&s.GiveUp) },
		value: func(s *engine.Step) *engine.Tick { return &s.GiveUp }},
	Retry: {Words: "retry every", Measure: Duration, Min: 1, Hint: periodHint,
		slot:  func(s *dsl.Step) slot { return plain(&cmp.Or(s.Retry, &noRetry).K) },
		value: func(s *engine.Step) *engine.Tick { return &s.Retry }},
	RetryUntil: {Words: "retry until", Measure: Instant, Noun: `the tick after "until"`,
		slot:  func(s *dsl.Step) slot { return timed(&cmp.Or(s.Retry, &noRetry).Until) },
		value: func(s *engine.Step) *engine.Tick { return &s.RetryUntil }},
	Tries: {Words: "tries", Measure: Count, Option: "tries", OfRetry: true, Min: 1, Hint: "the first attempt counts, so `tries 1` asks once",
		slot:  func(s *dsl.Step) slot { return plain(&s.Tries) },
		value: func(s *engine.Step) *engine.Tick { return &s.Tries }},
	WaitUntil: {Words: "wait until", Measure: Instant, Noun: `the tick after "until"`,
		slot:  func(s *dsl.Step) slot { return timed(&cmp.Or(s.Wait, &noWait).Until) },
		value: func(s *engine.Step) *engine.Tick { return &s.RetryUntil }},
	Look: {Words: "wait every", Measure: Duration, Min: 1, Hint: periodHint,
		slot:  func(s *dsl.Step) slot { return plain(&cmp.Or(s.Wait, &noWait).Look) },
		value: func(s *engine.Step) *engine.Tick { return &s.Look }},
	Watchdog: {Words: "watchdog every", Measure: Duration, Min: 1, Hint: periodHint,
		slot:  func(s *dsl.Step) slot { return only(s.Verb != dsl.Connect, plain(&s.Watchdog)) },
		value: func(s *engine.Step) *engine.Tick { return &s.Watchdog }},
	Keepalive: {Words: "keepalive every", Measure: Duration, Min: 1, Hint: periodHint,
		slot:  func(s *dsl.Step) slot { return only(s.Verb == dsl.Connect, plain(&s.Watchdog)) },
		value: func(s *engine.Step) *engine.Tick { return &s.Watchdog }},
	Before: {Words: "guard before", Measure: Instant, Noun: `the tick after "before"`,
		slot:  func(s *dsl.Step) slot { return timed(&s.Before) },
		value: func(s *engine.Step) *engine.Tick { return &s.Before }},
	PauseFor: {Words: "pause for", Measure: Duration, Noun: "the pause",
		slot:  func(s *dsl.Step) slot { return plain(&s.PauseFor) },
		value: func(s *engine.Step) *engine.Tick { return &s.PauseFor }},
	PauseUntil: {Words: "pause until", Measure: Instant, Noun: `the tick after "until"`,
		slot:  func(s *dsl.Step) slot { return timed(&s.Until) },
		value: func(s *engine.Step) *engine.Tick { return &s.PauseUntil }},
	Jump: {Words: "clock", Measure: Duration, Noun: "the clock's jump", Signed: true,
		slot:  func(s *dsl.Step) slot { return plain(&s.ClockBy) },
		value: func(s *engine.Step) *engine.Tick { return &s.ClockBy }},
	Rate: {Words: "clock rate", Measure: Count, Noun: "the rate", Min: 1, Max: engine.MaxRate, Hint: "a clock that stands still has `clock stop`",
		slot:  func(s *dsl.Step) slot { return plain(&s.ClockRate) },
		small: func(s *engine.Step) *int32 { return &s.ClockRate.Ticks }},
	RatePer: {Words: "clock rate per", Measure: Count, Noun: "what the rate is divided by", Min: 1, Max: engine.MaxRate, Hint: "`rate 3/2` counts 3 ticks while 2 pass",
		slot:  func(s *dsl.Step) slot { return plain(&s.ClockPer) },
		small: func(s *engine.Step) *int32 { return &s.ClockRate.Per }},
	// A step has any number of messages, so these two are reached through its list.
	Arrives: {Words: "arrives", Measure: Instant, Noun: "the message's tick"},
	Reply:   {Words: "reply", Measure: Instant, Noun: "the message's tick"},
}

// Field returns the row of a kind, which is read-only.
func (k Kind) Field() *Field { return &fields[k] }

// String returns the words before the number in a line; for an Offset, "after".
func (k Kind) String() string { return fields[k].Words }

// IsTime reports whether numbers of this kind are in ticks.
func (k Kind) IsTime() bool { return fields[k].Measure != Count }

// OfMessage reports whether the number belongs to a message. Get and Set do not apply to it.
func (k Kind) OfMessage() bool { return k == Arrives || k == Reply }

// Format returns the literal for a value. Every time in a printed step goes through it.
func (k Kind) Format(n engine.Tick, millis bool) string {
	return duration.Format(n, millis && k.IsTime())
}

// Formula returns where a step holds the number, or nil, and whether it is written as +N.
func (k Kind) Formula(s *dsl.Step) (e *dsl.Expr, plus bool) {
	if f := &fields[k]; f.slot != nil {
		if at := f.slot(s); at.expr != nil && *at.expr != nil {
			return at.expr, at.plus || f.Plus
		}
	}
	return nil, false
}

// Get returns the compiled value.
func (k Kind) Get(s *engine.Step) engine.Tick {
	if small := fields[k].small; small != nil {
		return engine.Tick(*small(s))
	}
	return *fields[k].value(s)
}

// Set stores the compiled value.
func (k Kind) Set(s *engine.Step, n engine.Tick) {
	if f := &fields[k]; f.small != nil {
		*f.small(s) = int32(n)
	} else {
		*f.value(s) = n
	}
}

// Formulas yields the formulas of a step, without those of its messages and blocks.
func Formulas(s *dsl.Step) iter.Seq2[Kind, dsl.Expr] {
	return func(yield func(Kind, dsl.Expr) bool) {
		for k := range NumKinds {
			if e, _ := k.Formula(s); e != nil && !yield(k, *e) {
				return
			}
		}
	}
}

// Options yields the kinds with an Option that a step has.
func Options(s *engine.Step) iter.Seq[Kind] {
	return func(yield func(Kind) bool) {
		for k := range NumKinds {
			if fields[k].Option != "" && k.Get(s) != 0 && !yield(k) {
				return
			}
		}
	}
}

// SetRetry sets the retry period, 0 for none, and clears the options of the old retry.
func SetRetry(s *engine.Step, period engine.Tick) {
	s.Retry = period
	for k := range Options(s) {
		if fields[k].OfRetry {
			k.Set(s, 0)
		}
	}
}

// slot is where a step may hold a formula.
type slot struct {
	expr *dsl.Expr
	plus bool
}

func plain(e *dsl.Expr) slot { return slot{e, false} }
func timed(t *dsl.Time) slot { return slot{&t.Expr, t.Plus} }

// only selects among kinds that share a field of the AST.
func only(applies bool, s slot) slot {
	if !applies {
		return slot{}
	}
	return s
}

// These stand in for suffixes that a step lacks. Formula never returns a pointer into them.
var (
	noTTL   dsl.TTL
	noRetry dsl.Retry
	noWait  dsl.Wait
)
