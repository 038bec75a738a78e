package audit

import (
	"cmp"
	"slices"

	"dlock/engine"
)

// judgeParts judges each resource with its lock as if there were no other, and sums up.
func (a *Auditor) judgeParts(rec *engine.Record, into *Report) {
	parts := into.Parts[:cap(into.Parts)]
	for i := range rec.Program.ResourceCount() {
		if i == len(parts) {
			parts = append(parts, nil)
		}
		if parts[i] == nil {
			parts[i] = &Part{}
		}
		p := parts[i]
		rec.Part(int32(i), &p.Record)
		p.Report = Report{Findings: p.Report.Findings[:0], Holders: p.Report.Holders[:0], Blocked: p.Report.Blocked[:0]}
		a.judge(&p.Record.Record, &p.Report)
	}
	into.Parts = parts[:rec.Program.ResourceCount()]
	a.circles(rec, into)
	a.sumUp(rec, into)
}

// ofResource tells whether a law is about what is written, not about the lock.
func ofResource(l Law) bool {
	switch l.Needs() {
	case ArrivedWrite, RivalWrites, OtherAppend, FencedWrite, SameEffects:
		return true
	}
	return false
}

// speaksFor tells whether a part is the one that tells of its lock: the first with it.
func speaksFor(parts []*Part, i int) bool {
	return !slices.ContainsFunc(parts[:i], func(p *Part) bool { return p.Record.Lock == parts[i].Record.Lock })
}

// sumUp makes the report about all parts.
func (a *Auditor) sumUp(rec *engine.Record, into *Report) {
	var beside []Finding // about a client that waits for ever, but for another lock of the same acquire
	for i, p := range into.Parts {
		r, lock := &p.Report, speaksFor(into.Parts, i)
		for l := range NumLaws {
			if lock || ofResource(l) {
				into.Counts[l] += r.Counts[l]
			}
		}
		for _, f := range r.Findings {
			if !lock && !ofResource(f.Law) {
				continue
			}
			if f = p.whole(f); f.Law.Needs() == Retry && rec.AskedLast(f.Index) != f.Lock {
				beside = append(beside, f)
				continue
			}
			into.Findings = append(into.Findings, f)
		}
		into.Writes += r.Writes
		into.Effects += r.Effects
		into.Wasted += r.Wasted
		if r.Fault != FaultNone && (into.Fault == FaultNone || r.Fault < into.Fault) {
			into.Fault = r.Fault
		}
		if !lock {
			continue
		}
		into.Grants += r.Grants
		into.Idle += r.Idle
		for _, h := range r.Holders {
			h.Lock = p.Record.Lock
			into.Holders = append(into.Holders, h)
		}
	}
	into.Counts[Starvation] = 0
	for _, starved := range a.starved {
		if starved {
			into.Counts[Starvation]++
		}
	}
	into.Counts[Deadlock] = min(into.Counts[Deadlock], 1)
	into.Findings = listed(append(into.Findings, beside...))
	slices.SortStableFunc(into.Holders, func(x, y Interval) int {
		return cmp.Or(cmp.Compare(x.Start, y.Start), cmp.Compare(x.Client, y.Client), cmp.Compare(x.Lock, y.Lock))
	})
	a.blockedByAny(rec, into)
}

// blockedByAny gives each client its longest wait for a lock, -1 for one that never got a lock that it asked for, or asked for none.
func (a *Auditor) blockedByAny(rec *engine.Record, into *Report) {
	for c := range int32(len(rec.Program.Clients)) {
		longest, refused := engine.Tick(-1), false
		for i, p := range into.Parts {
			asked := slices.ContainsFunc(p.Record.Attempts, func(t engine.Attempt) bool { return t.Client == c })
			if speaksFor(into.Parts, i) && asked {
				longest = max(longest, p.Report.Blocked[c])
				refused = refused || p.Report.Blocked[c] < 0
			}
		}
		if refused {
			longest = -1
		}
		into.Blocked = append(into.Blocked, longest)
	}
}

// listed orders findings by law and time, and keeps as many of each law as a report lists: of starvation one for a client, of
// deadlock one.
func listed(all []Finding) []Finding {
	slices.SortStableFunc(all, func(x, y Finding) int { return cmp.Or(cmp.Compare(x.Law, y.Law), cmp.Compare(x.T, y.T)) })
	kept := all[:0]
	n := 0
	for i, f := range all {
		if i > 0 && len(kept) > 0 && kept[len(kept)-1].Law != f.Law {
			n = 0
		}
		again := f.Law == Deadlock && n > 0 ||
			f.Law == Starvation && slices.ContainsFunc(kept[len(kept)-n:], func(k Finding) bool { return k.Client == f.Client })
		if again || n == MaxFindings {
			continue
		}
		kept = append(kept, f)
		n++
	}
	return kept
}

// whole gives a finding of a part as one of the whole record.
func (p *Part) whole(f Finding) Finding {
	f.Lock, f.Of = p.Record.Lock, p.Record.Resource
	from := &p.Record.From
	switch f.Law {
	case Overlap:
		f.Index, f.By = from.Promises[f.Index], from.Promises[f.By]
	case StaleWrite, LostUpdate, DoneTwice:
		f.Index, f.By = from.Writes[f.Index], from.Writes[f.By]
	case UnlockedWrite, RefusedHolder:
		f.Index = from.Writes[f.Index]
	case TokenRegress, Unfair:
		f.Index = from.Grants[f.Index]
	case Starvation, Deadlock:
		f.Index = from.Trials[f.Index]
	case Orphan:
		f.Index = from.Attempts[f.Index]
	}
	return f
}

// PartOf gives the resource and its lock that a finding is about, and the finding as it is there. Both are nil where there is one lock
// and one resource, and for what a single event breaks.
func (r *Report) PartOf(f *Finding) (*Part, *Finding) {
	if f.Of < 0 || int(f.Of) >= len(r.Parts) {
		return nil, nil
	}
	p := r.Parts[f.Of]
	for i := range p.Report.Findings {
		if g := &p.Report.Findings[i]; g.Law == f.Law && p.whole(*g) == *f {
			return p, g
		}
	}
	return nil, nil
}

// LockPart gives the part that tells of a lock; nil where there is one lock and one resource.
func (r *Report) LockPart(lock int32) *Part {
	for _, p := range r.Parts {
		if p.Record.Lock == lock {
			return p
		}
	}
	return nil
}
