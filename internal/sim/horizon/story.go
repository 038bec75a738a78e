package horizon

import (
	"sync"

	"dlock/engine"
)

// story is what a run without a horizon shows.
type story struct {
	needs engine.Tick // the least horizon that covers it
	ample engine.Tick // a horizon that also shows that nothing new follows
	limit engine.Tick // the tick at which a limit of the engine stopped the run; Forever if none did
}

// fits reports whether a run with a horizon stays within the engine's limits, with room for the steps that follow the horizon.
func (s *story) fits(h engine.Tick) bool { return h <= s.limit/4*3 }

// follower runs a program without a horizon and notes when something new last happened.
type follower struct {
	world engine.World
	rec   engine.Record

	end      engine.Tick // of the story so far
	repeated engine.Tick // the last tick of a retry or a background renewal
	seen     map[repetition]bool
	events   int // entries of the record that were read
	leases   int
	grants   []int32 // by client: how often it was granted a lock or a session
}

// repetition identifies the result of a retry or a renewal. Only its first occurrence belongs to the story.
type repetition struct {
	step, round, where int32
	outcome            engine.Outcome
}

var followers = sync.Pool{New: func() any { return &follower{seen: map[repetition]bool{}} }}

// maxPooledWork keeps the record of a large run from staying in memory beside the run itself.
const maxPooledWork = 20_000

// follow simulates a program until it ends, or has only repeated itself for t.quiet().
func follow(p *engine.Program, t *times, observed engine.Tick) story {
	f, _ := followers.Get().(*follower)
	defer func() {
		if f.world.Work <= maxPooledWork {
			followers.Put(f)
		}
	}()
	f.begin(p, t)
	w, quiet, least := &f.world, t.quiet(), max(observed, t.last+Slack*t.unit)
	for len(w.Queue) > 0 {
		if next := w.Queue[0].Tick; next > max(f.end+quiet, least) {
			if f.notePending(p); next > f.end+quiet && !f.mayYetChange(next, quiet) {
				break
			}
		}
		it := w.Remove(0)
		w.Do(it)
		f.note(&it)
		if w.Work++; w.Work > engine.MaxWork || f.rec.Limit != engine.NoLimit {
			f.notePending(p)
			return story{needs: max(f.end+t.period+t.unit, observed), limit: w.Now.Tick}
		}
	}
	if f.endless() {
		return story{needs: max(f.end+t.period+t.unit, observed), ample: max(f.end+quiet+t.unit, observed), limit: engine.Forever}
	}
	needs := f.repeated
	for i := range f.rec.Trials {
		if tr := &f.rec.Trials[i]; p.Steps[tr.Step].Wait && tr.End != engine.TrialOpen {
			needs = max(needs, tr.Ended.Tick+1) // a waiter leaves at the horizon, not after it
		}
	}
	return story{needs: needs, ample: max(f.end, f.repeated) + Slack*t.unit, limit: engine.Forever}
}

// contestedRounds is how many quiet periods a run is followed while waiters still take leases from each other.
const contestedRounds = 8

// mayYetChange reports whether a run that only repeats itself deserves more time: retries with different periods drift against each
// other, so one of them can win long after the last new event.
func (f *follower) mayYetChange(next, quiet engine.Tick) bool {
	n := len(f.rec.Leases)
	return n > 0 && f.rec.Leases[n-1].Start.Tick > f.end && next <= f.end+product(quiet, contestedRounds) && f.world.Work < maxPooledWork
}

func (f *follower) begin(p *engine.Program, t *times) {
	f.world.Begin(p, &f.rec, nil)
	f.world.Horizon = engine.MaxTick
	f.end, f.repeated, f.events, f.leases = max(t.last, t.delivery), 0, 0, 0
	f.grants = append(f.grants[:0], make([]int32, len(p.Clients))...)
	clear(f.seen)
}

// note reads what an item added to the record.
func (f *follower) note(it *engine.Item) {
	news := it.Kind == engine.ItemStep || it.Kind == engine.ItemEvery
	if it.Kind == engine.ItemPoll {
		f.repeated = it.Tick
	}
	for ; f.events < len(f.rec.Events); f.events++ {
		news = f.isNew(&f.rec.Events[f.events]) || news
	}
	for ; f.leases < len(f.rec.Leases); f.leases++ {
		l := &f.rec.Leases[f.leases]
		news = f.first(repetition{l.Line, f.grants[l.Client], l.Server, engine.Yes}) || news
	}
	if news {
		f.end = max(f.end, it.Tick)
	}
}

func (f *follower) isNew(e *engine.Event) bool {
	switch {
	case e.Outcome == engine.Sent, e.Outcome == engine.Waiting:
		return false
	case e.Background:
		f.repeated = max(f.repeated, e.Sent)
		return f.first(repetition{e.Step, f.grants[e.Client], int32(e.Verb), e.Outcome})
	case e.Verb == engine.Acquire && e.Index != engine.None && f.rec.Trials[f.rec.Attempts[e.Index].Trial].End == engine.TrialOpen:
		return false // one of several locks, which the next round may give back
	case e.Outcome == engine.Granted, e.Outcome == engine.Connected:
		f.grants[e.Client]++
	}
	return true
}

func (f *follower) first(r repetition) bool {
	seen := f.seen[r]
	f.seen[r] = true
	return !seen
}

// notePending extends the story to what is already due at a later tick.
func (f *follower) notePending(p *engine.Program) {
	w := &f.world
	for i := range w.Queue {
		if it := &w.Queue[i]; it.Kind == engine.ItemStep || it.Kind == engine.ItemEvery {
			f.end = max(f.end, it.Tick)
		}
	}
	for i := range w.Clients {
		f.end = max(f.end, w.Clients[i].PausedUntil)
	}
	for _, tr := range w.Trials {
		if s, t := &p.Steps[tr.Step], &f.rec.Trials[tr.Record]; s.Tries > 0 && t.End == engine.TrialOpen {
			f.end = max(f.end, min(t.Last+product(s.Retry, s.Tries-engine.Tick(t.Polls)), tr.Until))
			continue
		}
		if tr.Until != engine.Forever && waits(&p.Steps[tr.Step]) && f.rec.Trials[tr.Record].End == engine.TrialOpen {
			f.end = max(f.end, tr.Until)
		}
	}
}

// endless reports whether the queue holds work that only a horizon would end.
func (f *follower) endless() bool {
	w := &f.world
	for i := range w.Queue {
		if it := &w.Queue[i]; it.Kind != engine.ItemLeave || f.rec.Trials[w.Trials[it.Of].Record].End == engine.TrialOpen {
			return true
		}
	}
	return false
}
