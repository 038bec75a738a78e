package numbers

import (
	"sync"

	"dlock/dsl"
	"dlock/engine"
	"dlock/internal/source/stepfield"
)

// Kind says what a number is.
type Kind = stepfield.Kind

// The kinds that callers tell apart. A new kind needs no entry here.
const (
	Tick       = stepfield.Tick
	Offset     = stepfield.Offset
	Interval   = stepfield.Interval
	From       = stepfield.From
	To         = stepfield.To
	TTL        = stepfield.TTL
	Quorum     = stepfield.Quorum
	GiveUp     = stepfield.GiveUp
	Retry      = stepfield.Retry
	RetryUntil = stepfield.RetryUntil
	WaitUntil  = stepfield.WaitUntil
	Look       = stepfield.Look
	Watchdog   = stepfield.Watchdog
	Keepalive  = stepfield.Keepalive
	Before     = stepfield.Before
	PauseFor   = stepfield.PauseFor
	PauseUntil = stepfield.PauseUntil
	Jump       = stepfield.Jump
	Rate       = stepfield.Rate
	RatePer    = stepfield.RatePer
	Arrives    = stepfield.Arrives
	Reply      = stepfield.Reply

	numKinds = stepfield.NumKinds
	instant  = stepfield.Instant
)

type field struct {
	measure stepfield.Measure
	slot    func(*dsl.Step) slot
	value   func(*engine.Step) engine.Tick
}

// fields is this package's view of the table in stepfield.
var fields = sync.OnceValue(func() []field {
	all := make([]field, numKinds)
	for k := range numKinds {
		if all[k].measure = k.Field().Measure; !k.OfMessage() {
			all[k].value = k.Get
			all[k].slot = func(s *dsl.Step) slot {
				e, plus := k.Formula(s)
				return slot{e, plus}
			}
		}
	}
	return all
})

type slot struct {
	expr *dsl.Expr
	plus bool
}

func (s slot) filled() bool { return s.expr != nil }
