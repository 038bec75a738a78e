package why

import (
	"slices"
	"sort"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/study"
)

// A wait for an unused lock is long from so many ticks on, or in a file with units from so many milliseconds.
const (
	longTicks  = 5
	longMillis = 1000
)

// symptoms returns an answer without reruns for each symptom of a run. Its finding names the law whose chain has the same form.
func symptoms(run *study.Run) []Answer {
	rec := run.Record
	var out []Answer
	add := func(a Answer) {
		slices.SortFunc(a.Chain, inOrder)
		a.Chain, a.First, a.Next = slices.Compact(a.Chain), true, engine.Forever
		out = append(out, a)
	}
	if rejected := rejectedWrites(run); len(rejected) > 0 {
		w := &rec.Writes[rejected[0]]
		f := audit.Finding{Law: audit.RefusedHolder, T: w.Applied.Tick, Line: w.Line, Client: w.Client, Lock: rec.Program.GuardOf(w.Of), Index: rejected[0]}
		add(Answer{Harm: RejectedWrite, Count: int64(len(rejected)), Finding: f, Chain: outdated(run, rejected[0])})
	}
	long := engine.Tick(longTicks)
	if rec.Program.Millis {
		long = longMillis
	}
	// A wait that ends at the horizon, or in a second believer, is explained under its law.
	if i, ticks := longestStall(rec); ticks >= long && rec.Trials[i].End != engine.TrialHorizon && run.Audit.Counts[audit.DoubleBelief] == 0 {
		t := &rec.Trials[i]
		f := audit.Finding{Law: audit.Starvation, T: t.Ended.Tick, Line: t.Line, Client: t.Client, Lock: rec.Program.Steps[t.Step].Lock, Index: i}
		add(Answer{Harm: LongWait, Count: 1, Stall: ticks, Finding: f, Chain: follow(run, &f)})
	}
	if claims := run.FalseClaims(run); len(claims) > 0 && len(rec.Events) > 0 {
		f := audit.Finding{Law: audit.Starvation, T: rec.Last, Index: int32(claims[0])}
		add(Answer{Harm: FailedClaim, Count: int64(len(claims)), Finding: f, Chain: outline(run)})
	}
	return out
}

// rejectedWrites lists the writes that guard version rejected although their client held the lock.
func rejectedWrites(run *study.Run) []int32 {
	var out []int32
	for i := range run.Record.Writes {
		w := &run.Record.Writes[i]
		if w.Reason == engine.ReasonVersion && len(out) < audit.MaxFindings && run.Audit.Holds(w.Client, w.Applied.Tick) {
			out = append(out, int32(i))
		}
	}
	return out
}

// outdated returns the chain of a write whose copy was out of date: the read, the write that came in between, and the grant.
func outdated(run *study.Run, write int32) []Link {
	t, w := tracer{run: run, rec: run.Record}, &run.Record.Writes[write]
	t.event(lastRead(t.rec, w))
	if i := slices.IndexFunc(t.rec.Writes, func(o engine.WriteOp) bool { return o.Accepted && o.Of == w.Of && o.Version == w.Base+1 }); i >= 0 {
		t.event(eventOf(t.rec, int32(i), writes...))
	}
	t.grantBefore(w.Client, w.Sent)
	t.event(eventOf(t.rec, write, writes...))
	return t.links
}

// lastRead returns the event of the client's last read before a write, or None.
func lastRead(rec *engine.Record, w *engine.WriteOp) int32 {
	for i, r := range slices.Backward(rec.Reads) {
		if r.Client == w.Client && r.Of == w.Of && r.Applied.Before(w.Sent) {
			return eventOf(rec, int32(i), engine.Read)
		}
	}
	return engine.None
}

// outline returns the first event of each step and outcome. It is the chain of a false claim, which is often about something that did
// not happen.
func outline(run *study.Run) []Link {
	const most = 20
	t, seen := tracer{run: run, rec: run.Record}, make([]uint32, len(run.Record.Program.Steps))
	for i := range t.rec.Events {
		e := &t.rec.Events[i]
		if seen[e.Step]&(1<<e.Outcome) == 0 && len(t.links) < most && (!e.Background || e.Outcome == engine.Lost) {
			seen[e.Step] |= 1 << e.Outcome
			t.event(int32(i))
		}
	}
	return t.links
}

// longestStall returns the trial that was kept out for longest after the lock was last used, and for how long.
func longestStall(rec *engine.Record) (trial int32, ticks engine.Tick) {
	uses := usesByLock(rec)
	for i := range rec.Trials {
		t := &rec.Trials[i]
		if t.End == engine.TrialOpen || t.End == engine.TrialCrash {
			continue
		}
		since := engine.Tick(-1)
		for lock := range rec.Program.LocksOf(&rec.Program.Steps[t.Step]) {
			of := uses[lock]
			if n := sort.Search(len(of), func(j int) bool { return !of[j].start.Before(t.Ended) }); n > 0 {
				since = max(since, of[n-1].until)
			}
		}
		if t.End == engine.TrialGranted && t.Polls <= 1 && !rec.Program.Steps[t.Step].Wait {
			continue // only its messages were slow
		}
		if t.End == engine.TrialGranted || since < 0 {
			since = max(since, t.First)
		}
		if t.Ended.Tick-since > ticks {
			trial, ticks = int32(i), t.Ended.Tick-since
		}
	}
	return trial, ticks
}

// use is the start of a belief, and the last tick at which it or an earlier one was put to use.
type use struct {
	start engine.Moment
	until engine.Tick
}

// usesByLock lists the uses of each lock in order. A holder uses a lock until it releases or crashes, or else until its last success.
// Background renewals do not count for a worker that keeps the lock for ever: that is a leak.
func usesByLock(rec *engine.Record) [][]use {
	successes := make([][]engine.Tick, len(rec.Program.Clients))
	worked := map[int32]engine.Tick{}
	for i := range rec.Events {
		e := &rec.Events[i]
		if !e.Background && (e.Verb.Writes() || e.Verb == engine.Release) {
			worked[e.Client] = e.At.Tick
		}
		if e.Outcome == engine.Renewed || e.Outcome == engine.Accepted || e.Outcome == engine.Performed {
			successes[e.Client] = append(successes[e.Client], e.At.Tick)
		}
	}
	uses := make([][]use, rec.Program.LockCount())
	for i := range rec.Beliefs {
		b := &rec.Beliefs[i]
		until := b.Start.Tick
		if b.Ended == engine.ByRelease || b.Ended == engine.ByCrash {
			until = b.End.Tick
		} else if at, ok := worked[b.Client]; ok && b.Ended == engine.Open && at >= until {
			until = at
		} else if n, _ := slices.BinarySearch(successes[b.Client], b.End.Tick); n > 0 {
			until = max(until, successes[b.Client][n-1])
		}
		if of := uses[b.Lock]; len(of) > 0 {
			until = max(until, of[len(of)-1].until)
		}
		uses[b.Lock] = append(uses[b.Lock], use{b.Start, until})
	}
	return uses
}
