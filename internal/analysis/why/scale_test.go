package why_test

import (
	"context"
	"runtime"
	"slices"
	"testing"
	"weak"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/analysis/why"
	"dlock/internal/study"
)

// The lease ends at 30000, and B must not be let in before A writes at 45001. B's last try before that is at 44907.
func TestLockDelayInMilliseconds(t *testing.T) {
	const text = "at 0 A acquire ttl 30000\nat 45001 A write \"A\"\nat 31007 B acquire ttl 30000 retry every 100 {\n+0 write \"B\"\n}\n"
	reruns := answersOf(t, text, audit.StaleWrite)[0].Reruns
	r := reruns[len(reruns)-1]
	if r.Change.Settings.LockDelay != 14908 || !r.Change.Sampled || !r.Helps() || r.Harms() {
		t.Errorf("%+v", r)
	}
}

// A ttl of 10 would cure the deadlock too, but A would write without the lock. B is granted after the horizon of the original run.
func TestTriedTTLInMilliseconds(t *testing.T) {
	const text = "at 0 A acquire ttl none\nat 2001 A write \"A\"\nat 3000 A crash\nat 4000 B acquire ttl 30000 retry every 100\n"
	if reruns := answersOf(t, text, audit.Deadlock)[0].Reruns; !slices.ContainsFunc(reruns, func(r why.Rerun) bool {
		return r.Change.Kind == why.Ends && r.Change.Ticks == 10000 && r.Counts == why.Counts{}
	}) {
		t.Errorf("%+v", reruns)
	}
}

func TestRecordsOfRerunsAreNotKept(t *testing.T) {
	var records []weak.Pointer[engine.Record]
	search := why.Search{At: why.Anywhen, Observe: func(again *study.Run, _ []why.Rerun) { records = append(records, weak.Make(again.Record)) }}
	result, err := search.Explain(t.Context(), runOf(t, "pause.dlk", "unfenced"))
	if err != nil || len(records) < 10 {
		t.Fatalf("%d reruns, %v", len(records), err)
	}
	runtime.GC()
	live := slices.DeleteFunc(records, func(p weak.Pointer[engine.Record]) bool { return p.Value() == nil })
	if len(live) > 2 { // the goroutine of a rerun may not have exited yet
		t.Errorf("%d records are still in memory", len(live))
	}
	runtime.KeepAlive(result)
}

func TestInterruptKeepsChainsAndFinishedReruns(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	search := why.Search{At: why.Anywhen, Observe: func(*study.Run, []why.Rerun) { cancel() }}
	result, err := search.Explain(ctx, runOf(t, "pause.dlk", "unfenced"))
	if err != nil || !result.Short || len(result.Answers) != 4 {
		t.Fatalf("%+v, %v", result, err)
	}
	for _, a := range result.Answers {
		if len(a.Chain) == 0 || len(a.Reruns) != 1 {
			t.Errorf("%v: %d links, %d reruns", a.Harm, len(a.Chain), len(a.Reruns))
		}
	}
}
