package audit

import (
	"cmp"
	"slices"

	"dlock/engine"
)

// circles judges deadlock over several locks: a client that waits for ever for one lock never releases the others that it keeps
// renewed. That is the circular wait of Coffman and others, "System Deadlocks" (1971).
func (a *Auditor) circles(rec *engine.Record, into *Report) {
	if rec.Program.LockCount() == 1 || !a.blockWaiters(rec) {
		return
	}
	var waits []Wait
	for again := true; again; again = a.unblock() {
		waits = waits[:0]
		for i, p := range into.Parts {
			if speaksFor(into.Parts, i) {
				waits = a.waitsIn(p, waits)
			}
		}
	}
	into.Circle = circle(waits)
	for _, p := range into.Parts {
		if r := &p.Report; r.Counts[Deadlock] == 0 && a.findRenewals(&p.Record.Record) {
			a.reportStuck(&p.Record.Record, r)
			slices.SortStableFunc(r.Findings, func(x, y Finding) int { return cmp.Compare(x.Law, y.Law) })
		}
	}
}

// waitsIn adds who waits for ever for the part's lock, and for each somebody whose lease is in its way.
func (a *Auditor) waitsIn(p *Part, waits []Wait) []Wait {
	rec := &p.Record.Record
	a.findRenewals(rec)
	a.eachStuck(rec, func(t *engine.Trial, _ int32) bool {
		a.confirmed[t.Client] = true
		for i := range a.slots {
			s := &a.slots[i]
			if lets, _ := a.lets(s, rec, &a.who, engine.Forever); s.asked && !lets {
				w := Wait{Client: t.Client, Lock: p.Record.Lock, Holder: rec.Leases[s.lease].Client, Line: t.Line}
				if !slices.Contains(waits, w) {
					waits = append(waits, w)
				}
			}
		}
		return true
	})
	return waits
}

// circle finds a circle of waiting over several locks: the shortest through the first client that is in one.
func circle(waits []Wait) []Wait {
	slices.SortFunc(waits, func(x, y Wait) int {
		return cmp.Or(cmp.Compare(x.Client, y.Client), cmp.Compare(x.Lock, y.Lock), cmp.Compare(x.Holder, y.Holder))
	})
	for first := range waits {
		if path := around(waits, first); path != nil {
			return path
		}
	}
	return nil
}

// around finds the shortest way from a wait back to its client, over more than one lock.
func around(waits []Wait, first int) []Wait {
	type place struct {
		wait  int
		from  int  // the place before
		mixed bool // more than one lock so far
	}
	type reached struct {
		client int32
		mixed  bool
	}
	seen := map[reached]bool{}
	queue := []place{{wait: first, from: -1}}
	for at := 0; at < len(queue); at++ {
		p := queue[at]
		w := waits[p.wait]
		if w.Holder == waits[first].Client && p.mixed {
			path := []Wait{w}
			for p.from >= 0 {
				p = queue[p.from]
				path = append(path, waits[p.wait])
			}
			slices.Reverse(path)
			return path
		}
		if seen[reached{w.Holder, p.mixed}] || w.Holder == waits[first].Client {
			continue
		}
		seen[reached{w.Holder, p.mixed}] = true
		next, _ := slices.BinarySearchFunc(waits, w.Holder, func(v Wait, client int32) int { return cmp.Compare(v.Client, client) })
		for ; next < len(waits) && waits[next].Client == w.Holder; next++ {
			queue = append(queue, place{next, at, p.mixed || waits[next].Lock != waits[first].Lock})
		}
	}
	return nil
}
