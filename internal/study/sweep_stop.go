package study

import (
	"errors"
	"slices"

	"dlock/engine"
)

// ErrWork says that the sweeps reached Options.MaxWork.
var ErrWork = errors.New("the work limit was reached")

// StoppedError is a sweep that was interrupted, with what its finished cells show.
type StoppedError struct {
	Cause error
	Done  int64
	// Sweep counts the finished cells only, except in Cells. Its Claims are those that these cells refute.
	Sweep *Sweep
}

func (e *StoppedError) Error() string { return e.Cause.Error() }
func (e *StoppedError) Unwrap() error { return e.Cause }

// stopped sums up an interrupted sweep, and hands the finished cells that it kept to each, which may be nil.
func (sw *sweeper) stopped(s *Sweep, total *tally, each func(Cell), cause error) *StoppedError {
	s.Broken, s.Limited = total.broken, total.limited
	s.Kept = slices.DeleteFunc(s.Kept, func(c Cell) bool { return c.At == nil })
	if each != nil {
		for i := range s.Kept {
			each(s.Kept[i])
		}
	}
	for i := range sw.claims {
		if n := total.claims[i].broken; n > 0 && !sw.plan.Overridden {
			s.Claims = append(s.Claims, Claim{Expect: sw.claims[i].expect, Broken: n, Of: total.done})
		}
	}
	return &StoppedError{Cause: cause, Done: total.done, Sweep: s}
}

// workOf measures the cost of a run in a way that is the same on every machine: its steps, its events, and its requests to servers.
func workOf(rec *engine.Record) int64 {
	p := rec.Program
	return int64(len(p.Steps) + len(rec.Events) + len(rec.Votes) + (1+len(rec.Asks))*p.Settings.Servers)
}
