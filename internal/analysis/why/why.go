// Package why finds the causes of a harm: the chain of events that led to it, which single changes undo it, and whether they still do
// in nearby schedules. It reruns and compares; it words nothing, and it claims nothing that no rerun showed.
package why

import (
	"context"
	"slices"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/sim/rerun"
	"dlock/internal/study"
)

// Answer is why one harm occurs in a run.
type Answer struct {
	Harm    Harm
	Stall   engine.Tick   // LongWait: for how long the lock was unused
	Count   int64         // how often it is broken
	Finding audit.Finding // the breach that Chain and Reruns are about
	First   bool          // it is the law's first
	Next    engine.Tick   // when the law is broken again, Forever if it is not
	Chain   []Link        // in order of time
	Reruns  []Rerun       // in the order in which they were tried
}

// LinkKind says what a link of a chain is.
type LinkKind uint8

// The kinds of links.
const (
	LinkEvent LinkKind = iota // Index is into Record.Events
	LinkLease                 // Index is into Record.Leases: the lease ends
	LinkHold                  // Index is into Report.Holders: the client's hold ends, and no step of the file ended it
)

// Link is one event of a chain.
type Link struct {
	Kind  LinkKind
	At    engine.Moment
	Line  int32 // of the file; 0 if no line did it
	Of    int32 // the part of the report whose list Index is into, for leases and holds where there are several locks or resources
	Index int32
}

// Rerun is the same schedule with one change.
type Rerun struct {
	Change  Change
	Count   int64 // how often the law is broken now
	Counts  Counts
	Lockout bool        // nobody gets the lock any more, which is no cure
	Nearby  *Robustness // set by Stress; nil if not known
	Effects int64       // that are carried out
	Final   string      // as engine.Record.FinalText gives it
	// Gone and New list the other laws that are no longer broken, and those that are broken only now.
	Gone, New []audit.Law
	// Shown is the first event that came out differently, in A the original run and in B the rerun, preferring the event that
	// completed the finding; both are engine.None if nothing differs.
	Shown study.EventPair
}

// Helps tells whether the harm is gone in the rerun, and the lock still works.
func (r *Rerun) Helps() bool { return r.Count == 0 && !r.Lockout }

// Harms tells whether the rerun breaks a law that the original run keeps.
func (r *Rerun) Harms() bool { return len(r.New) > 0 }

// Same tells whether every event came out as before. Leases, and laws that are judged by them, can differ all the same.
func (r *Rerun) Same() bool { return r.Shown == study.EventPair{A: engine.None, B: engine.None} }

// Breach gives the place in the chain of the event with which the law is broken. What follows, such as an answer that is heard later, only
// belongs to it.
func (a *Answer) Breach() int {
	at := len(a.Chain) - 1
	for i := at; i >= 0; i-- {
		if a.Chain[i].At.Tick <= a.Finding.T {
			return i
		}
	}
	return at
}

// Anywhen asks for the first breach of each law.
const Anywhen engine.Tick = -1

// MaxWork bounds the reruns of one Search, in the units of rerun.Cost.
const MaxWork = 50_000_000

// Search explains the runs of one file within a shared work limit.
type Search struct {
	Only []audit.Law // the laws to explain; none: all
	At   engine.Tick // the tick of the breaches to explain, or Anywhen
	// Progress, if set, is called before each rerun with the work done and its limit.
	Progress func(done, total int64)
	// Observe, if set, is called with the run of each change and what it means for each answer. The search does not keep that run.
	Observe func(again *study.Run, reruns []Rerun)

	work int64
}

// Result is the explanation of one run.
type Result struct {
	Answers   []Answer
	Nearby    []Variation // set by Stress
	Short     bool        // the work limit or an interrupt left changes untried; the chains are complete
	Undecided int         // changes whose run reached a limit of the engine
}

// Explain answers for the laws that a run breaks. A run that stopped at a limit of the engine is not explained, since what it lacks is not
// known. The only error is that of a context that ended before the chains were known.
func (s *Search) Explain(ctx context.Context, run *study.Run) (Result, error) {
	if run.Inconclusive() {
		return Result{}, nil
	}
	answers, err := rerun.Await(ctx, func() []Answer { return chains(run, s.Only, s.At) })
	if err != nil {
		return Result{}, err
	}
	t := trials{Search: s, run: run, out: &Result{Answers: answers},
		reruns: map[Change][]Rerun{}, counts: map[Change]*measured{}}
	for i := range answers {
		a := &answers[i]
		t.addDeciding(ctx, a)
		for _, c := range append(changes(run, &a.Finding, a.Chain), repairs(run, a)...) {
			if !a.enough(&c) {
				t.try(ctx, i, c)
			}
		}
	}
	for i := range answers { // last, since each delay takes many reruns
		if _, ok := answers[i].Harm.Law(); !ok {
			continue
		}
		for _, lock := range append(locksOf(run, &answers[i].Finding), engine.None) {
			t.lengthenDelay(ctx, i, lock)
		}
	}
	return *t.out, nil
}

// chains returns an answer without reruns for each broken law and, in a safe run, each symptom.
// Of several breaches it takes the first one, or the first at a tick.
func chains(run *study.Run, only []audit.Law, at engine.Tick) []Answer {
	var out []Answer
	var first *audit.Finding // of its law
	for i := range run.Audit.Findings {
		f := &run.Audit.Findings[i]
		if first == nil || first.Law != f.Law {
			first = f
		}
		if len(out) > 0 && out[len(out)-1].Harm.is(f.Law) || len(only) > 0 && !slices.Contains(only, f.Law) || at != Anywhen && f.T != at {
			continue
		}
		a := Answer{Harm: Harm(f.Law), Count: run.Audit.Counts[f.Law], Finding: *f, First: f == first, Next: next(run, f), Chain: follow(run, f)}
		out = append(out, a)
	}
	if len(only) == 0 && at == Anywhen && run.Audit.Clean() {
		out = append(out, symptoms(run)...)
	}
	return out
}

// next gives the tick of the next breach of the same law that comes later, Forever if there is none.
func next(run *study.Run, f *audit.Finding) engine.Tick {
	at := engine.Forever
	for i := range run.Audit.Findings {
		if o := &run.Audit.Findings[i]; o.Law == f.Law && o.T > f.T {
			at = min(at, o.T)
		}
	}
	return at
}

// enough tells whether a weaker fence or a smaller ttl than the change's keeps the law already.
func (a *Answer) enough(c *Change) bool {
	for i := range a.Reruns {
		r := &a.Reruns[i]
		if r.Helps() && c.Kind == LongerTTL && r.Change.Kind == LongerTTL && r.Change.ttl == c.ttl {
			return true
		}
		if r.Helps() && r.Change.Lock == c.Lock && c.Kind == "fencing" && r.Change.Settings.Fencing != engine.FencingOff &&
			r.Change.Kind == "fencing" && c.Settings.Fencing >= r.Change.Settings.Fencing {
			return true
		}
	}
	return false
}
