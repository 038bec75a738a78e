package why

import (
	"slices"

	"dlock/audit"
	"dlock/engine"
)

// promises adds where two promises of one server came from and how the record of the first came to be gone.
func (t *tracer) promises(first, second int32) {
	t.origin(first)
	t.origin(second)
	q := &t.rec.Promises[second]
	for i := range t.rec.Leases {
		l := &t.rec.Leases[i]
		if l.Promise == first && !q.Start.Before(l.End) && !t.leaseCause(int32(i)) {
			t.links = append(t.links, Link{Kind: LinkLease, At: l.End, Index: int32(i)})
		}
	}
}

func (t *tracer) doubleHold(f *audit.Finding) {
	met := false
	for i := range t.run.Audit.Findings {
		o := &t.run.Audit.Findings[i]
		if o.Law == audit.Overlap && o.T <= f.T && f.T < o.End && pair(t.rec, o, f) {
			t.promises(o.By, o.Index)
			met = true
		}
	}
	if !met {
		t.belief(f.Client, f.T)
		t.belief(f.Other, f.T)
	}
}

// pair tells whether an overlap is between the two clients of another finding.
func pair(rec *engine.Record, o, f *audit.Finding) bool {
	a, b := rec.Promises[o.By].Client, rec.Promises[o.Index].Client
	return a == f.Client && b == f.Other || a == f.Other && b == f.Client
}

// belief adds how a client came to believe that it holds the lock, and how it lost the lock unawares.
func (t *tracer) belief(client int32, at engine.Tick) {
	after := engine.Moment{Tick: at + 1}
	if !t.began(client, at) {
		t.told(client, after)
	}
	if !t.run.Audit.Holds(client, at) {
		t.lostHold(client, after)
	}
}

// highest adds where the resource had the higher token from.
func (t *tracer) highest(f *audit.Finding) {
	refused := &t.rec.Writes[f.Index]
	for i := range t.rec.Writes {
		if w := &t.rec.Writes[i]; w.Accepted && w.Token == f.Applied && w.Applied.Before(refused.Applied) {
			t.event(eventOf(t.rec, int32(i), writes...))
			t.grantBefore(w.Client, w.Sent)
			t.moved(f.Applied, refused.Applied)
			return
		}
	}
	for i := range t.rec.Reads {
		if r := &t.rec.Reads[i]; r.Token == f.Applied && r.Applied.Before(refused.Applied) {
			t.event(eventOf(t.rec, int32(i), engine.Read))
			t.grantBefore(r.Client, r.Sent)
			return
		}
	}
	for i := range t.rec.Attempts {
		if a := &t.rec.Attempts[i]; a.Token == f.Applied && a.Cast.Before(refused.Applied) {
			t.attempt(int32(i))
			return
		}
	}
}

func (t *tracer) regress(f *audit.Finding) {
	late := &t.rec.Grants[f.Index]
	for i := range t.rec.Grants {
		if g := &t.rec.Grants[i]; g.Token == f.Applied && g.Client == f.Other && g.Cast.Before(late.Cast) {
			t.attempt(g.Attempt)
			break
		}
	}
	t.attempt(late.Attempt)
	t.moved(f.Applied, late.Cast)
	t.wipes(late.Cast)
}

// wipes adds the restarts before a moment that lost a token counter.
func (t *tracer) wipes(before engine.Moment) {
	for i := range t.rec.Faults {
		if f := &t.rec.Faults[i]; f.Kind == engine.FaultServerCrash && f.Restart == engine.RestartWiped && f.End.Before(before) {
			t.fault(int32(i))
			t.restart(f.End)
		}
	}
}

// leaseThere adds where the lease came from that refused a vote: its client's grant, or an attempt that was never granted.
func (t *tracer) leaseThere(v *engine.Vote) {
	for i := len(t.rec.Leases) - 1; i >= 0; i-- {
		l := &t.rec.Leases[i]
		if l.Server != v.Server || l.Client != v.Holder || !l.Start.Before(v.Applied) || l.Attempt == engine.None {
			continue
		}
		if t.rec.Attempts[l.Attempt].Outcome == engine.Granted {
			break
		}
		t.attempt(l.Attempt)
		t.unreachable(&t.rec.Attempts[l.Attempt])
		return
	}
	t.grantBefore(v.Holder, v.Applied)
}

// waiting adds the first and the last try of a client that was never let in, whose leases refused it, and what is still
// broken at the end.
func (t *tracer) waiting(trial int32) {
	first, last := engine.None, engine.None
	for i := range t.rec.Attempts {
		if t.rec.Attempts[i].Trial == trial {
			if first == engine.None {
				first = int32(i)
			}
			last = int32(i)
		}
	}
	if first == engine.None {
		return
	}
	t.event(eventOf(t.rec, first, engine.Acquire))
	t.event(eventOf(t.rec, last, engine.Acquire))
	t.silent(last)
	if before := t.rec.InFront(last); before != nil {
		t.attempt(before.Attempt)
	}
	seen := map[int32]bool{}
	for i := range t.rec.Votes {
		v := &t.rec.Votes[i]
		if v.Attempt != last || v.Kind != engine.VoteNo || v.Holder == engine.None {
			continue
		}
		for _, holder := range t.inTheWay(v) {
			v := *v
			v.Holder = holder
			t.leaseThere(&v)
			if l := t.leaseOf(&v); l != engine.None && !seen[holder] {
				seen[holder] = true
				t.kept(&t.rec.Leases[l], v.Applied)
			}
		}
	}
	if len(seen) == 0 && t.rec.InFront(last) == nil {
		t.blocker(&t.rec.Trials[trial])
	}
	for i := range t.rec.Faults {
		f := &t.rec.Faults[i]
		open := f.End.Tick == engine.Forever && (f.Kind == engine.FaultServerCrash || f.Kind == engine.FaultCut && f.Client == t.rec.Attempts[last].Client)
		if open || f.Kind == engine.FaultClockStop {
			t.fault(int32(i))
		}
	}
}

// blocker adds the last lease that stood in the way of a trial whose last attempt names none, as in a queue or after a grant.
func (t *tracer) blocker(w *engine.Trial) {
	for i := len(t.rec.Leases) - 1; i >= 0; i-- {
		l := &t.rec.Leases[i]
		if l.Line == w.Line || l.Attempt == engine.None || l.Ended == engine.ByHandback || !l.Start.Before(w.Ended) {
			continue
		}
		if l.End.Tick.Plus(t.rec.Program.Settings.LockDelay) >= w.First {
			t.attempt(l.Attempt)
			t.kept(l, w.Ended)
			if l.End.Before(w.Ended) && !t.leaseCause(int32(i)) {
				t.links = append(t.links, Link{Kind: LinkLease, At: l.End, Index: int32(i)})
			}
		}
		return
	}
}

// inTheWay lists whose leases refused a vote: of a lock with permits all that lived on the server.
func (t *tracer) inTheWay(v *engine.Vote) []int32 {
	holders := []int32{v.Holder}
	if t.rec.Program.Settings.Permits <= 1 {
		return holders
	}
	for i := range t.rec.Leases {
		l := &t.rec.Leases[i]
		if l.Server == v.Server && l.Start.Before(v.Applied) && v.Applied.Before(l.End) && !slices.Contains(holders, l.Client) {
			holders = append(holders, l.Client)
		}
	}
	return holders
}
