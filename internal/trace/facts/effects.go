package facts

import (
	"dlock/audit"
	"dlock/engine"
)

// RepeatedLate gives the first repetition by a client whose token was lower than that of the time before.
func (t *Trace) RepeatedLate() *audit.Finding {
	return Find(t.Audit.Findings, func(f *audit.Finding) bool { return f.Law == audit.DoneTwice && f.Token < f.Applied })
}

// GuardedOnce tells whether an effect was asked for with guard once.
func (t *Trace) GuardedOnce(write int32) bool {
	for i := range t.Record.Events {
		if e := &t.Record.Events[i]; e.Verb == engine.Do && e.Index == write {
			return t.Step(e.Step).Guards&engine.GuardOnce != 0
		}
	}
	return false
}
