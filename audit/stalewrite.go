package audit

import (
	"cmp"
	"slices"

	"dlock/engine"
)

// staleWrite: a write was accepted with a token lower than one accepted before. Counted in writes.
//
// This is corruption: the resource now reflects a critical section
// that began before another one whose work it had already taken. Kleppmann, "How to do distributed locking" (2016), draws
// it. Before is by the order in which the resource decided.
//
// With permits, as many grants are current as there are permits: a write is stale once so many higher tokens have written.
func (a *Auditor) staleWrite(rec *engine.Record, into *Report) {
	permits := max(rec.Program.Settings.Permits, 1)
	a.newest = a.newest[:0]
	for _, i := range a.landed {
		w := &rec.Writes[i]
		if !w.Accepted || w.Verb == engine.Do {
			continue
		}
		at, known := slices.BinarySearchFunc(a.newest, w.Token, func(k int32, token int64) int { return cmp.Compare(rec.Writes[k].Token, token) })
		switch {
		case known:
		case at > 0 || len(a.newest) < permits:
			if a.newest = slices.Insert(a.newest, at, i); len(a.newest) > permits {
				a.newest = slices.Delete(a.newest, 0, 1)
			}
		case into.found(StaleWrite):
			by := &rec.Writes[a.newest[0]]
			f := breach(StaleWrite, w.Applied.Tick)
			f.Line, f.Client, f.Other = w.Line, w.Client, by.Client
			f.Token, f.Applied, f.Index, f.By = w.Token, by.Token, i, a.newest[0]
			into.Findings = append(into.Findings, f)
		}
	}
}
