package audit

import (
	"slices"

	"dlock/engine"
)

// doubleBelief: two clients believe at the same moment that they hold the lock. Counted in pairs of clients.
//
// A belief runs from hearing the grant until the client sends its release, crashes or notices (docs/language.md); the
// record has it. The lock can be innocent while beliefs overlap: that is the gap between
// what a client last heard and what is true by now.
func (a *Auditor) doubleBelief(rec *engine.Record, into *Report) {
	a.believed = a.findBelieved(rec, a.believed[:0], false)
	if a.shared {
		a.believed = apart(a.believed, a.findBelieved(rec, nil, true))
	}
	a.meet(DoubleBelief, rec, a.believed, into)
}

// findBelieved lists the stretches in which a client believes that it holds the lock: in any way, or alone.
func (a *Auditor) findBelieved(rec *engine.Record, out []stretch, alone bool) []stretch {
	for i := range rec.Beliefs {
		b := &rec.Beliefs[i]
		if b.Start.Before(b.End) && !(alone && b.Shared) {
			out = append(out, stretch{client: b.Client, line: b.Line, start: b.Start, end: b.End})
		}
	}
	slices.SortFunc(out, byStart)
	// A client believes or it does not: beliefs of its own that touch are one.
	a.last = filled(a.last, len(rec.Program.Clients), engine.None)
	kept := out[:0]
	for _, b := range out {
		if l := a.last[b.client]; l != engine.None && !kept[l].end.Before(b.start) {
			if kept[l].end.Before(b.end) {
				kept[l].end = b.end
			}
			continue
		}
		a.last[b.client] = int32(len(kept))
		kept = append(kept, b)
	}
	return kept
}
