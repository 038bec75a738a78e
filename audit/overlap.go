package audit

import (
	"cmp"
	"slices"

	"dlock/engine"
)

// pair is two overlapping promises, the one that came later first.
type pair struct{ later, earlier int32 }

// orderPromises lists the beginnings and ends of all promises in the order of time.
func (a *Auditor) orderPromises(rec *engine.Record) {
	for i := range rec.Promises {
		a.addBoth(rec.Promises[i].Start, rec.Promises[i].End, int32(i))
	}
	a.edges = a.inOrder(a.edges)
}

// overlap: two promises of one server to different clients intersect as half-open intervals. Counted in pairs of
// promises.
//
// It is judged on what
// was promised, not on what the servers remember: a server that restarts empty forgets the lease, and with it the
// evidence. An interval that is empty has nothing in common with any other.
//
// Permits allow so many promises at once: whoever comes is in a pair with each of the others beyond that, those who came first first. Two
// who share the lock are no pair.
//
// Pairs can be the square of the promises, so they are counted and not built: whoever comes meets all who are there and
// are not the same client. Only the first few are looked up.
func (a *Auditor) overlap(rec *engine.Record, into *Report) {
	a.pairs = a.pairs[:0]
	a.comers(rec, into, false)
	if a.shared {
		a.comers(rec, into, true)
		slices.SortFunc(a.pairs, func(x, y pair) int {
			return cmp.Or(byMoment(rec.Promises[x.later].Start, rec.Promises[y.later].Start), cmp.Compare(x.later, y.later), cmp.Compare(x.earlier, y.earlier))
		})
	}
	for i, pr := range a.pairs {
		if i == MaxFindings {
			break
		}
		p, q := &rec.Promises[pr.later], &rec.Promises[pr.earlier]
		f := breach(Overlap, p.Start.Tick)
		f.End = min(p.End.Tick, q.End.Tick)
		f.Line, f.Client, f.Other, f.Server = p.Line, p.Client, q.Client, p.Server
		f.Token, f.Index, f.By = p.Token, pr.later, pr.earlier
		into.Findings = append(into.Findings, f)
	}
}

// comers counts the overlaps that begin with a promise which is shared, or with one that is not. Who shares the lock meets only those
// who do not.
func (a *Auditor) comers(rec *engine.Record, into *Report, shared bool) {
	t := a.begin(rec)
	present := a.down // by server: promises that are running, of all clients
	from, allowed := len(a.pairs), int32(max(rec.Program.Settings.Permits, 1))-1
	for i := range a.edges {
		e := &a.edges[i]
		p := &rec.Promises[e.index]
		own, looks := &a.live[int(p.Client)*t.servers+int(p.Server)], shared && p.Shared // it looks, and nobody looks at it
		if e.kind == edgeOff {
			if !looks {
				present[p.Server]--
				*own--
			}
			continue
		}
		if others := present[p.Server] - *own; others > allowed && p.Shared == shared {
			into.Counts[Overlap] += int64(others - allowed)
			if len(a.pairs)-from < MaxFindings {
				a.present(rec, i, int(others), int(allowed))
			}
		}
		if !looks {
			present[p.Server]++
			*own++
		}
	}
}

// present lists the promises of others that are running on the same server when the one of edge i begins, oldest first and without the
// last ones, which are allowed.
func (a *Auditor) present(rec *engine.Record, i, others, allowed int) {
	from := len(a.pairs)
	p := &rec.Promises[a.edges[i].index]
	for j := i - 1; j >= 0 && others > 0; j-- {
		if a.edges[j].kind == edgeOff {
			continue
		}
		q := &rec.Promises[a.edges[j].index]
		if q.Server == p.Server && q.Client != p.Client && p.Start.Before(q.End) && !(p.Shared && q.Shared) {
			if others--; allowed > 0 {
				allowed--
				continue
			}
			a.pairs = append(a.pairs, pair{later: a.edges[i].index, earlier: a.edges[j].index})
		}
	}
	slices.SortFunc(a.pairs[from:], func(x, y pair) int { return cmp.Compare(x.earlier, y.earlier) })
}
