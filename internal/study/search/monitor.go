package search

import (
	"math/bits"

	"dlock/audit"
	"dlock/engine"
	"dlock/engine/walk"
	"dlock/internal/sim/walkhook"
)

// monitor judges the laws while a schedule is walked: each from what the record just gained and from what is still open
// in it. docs/laws.md has the definitions; the tests hold its verdicts against the audit's on whole records.
type monitor struct {
	m     *walk.Walk
	laws  walkhook.Extension
	rec   *engine.Record
	timed bool // see noteTime

	verdict                     // since the state that the walk began at
	seen, promises, beliefs int // entries of the record that were looked at
}

// verdict is what happened in a stretch of a schedule.
type verdict struct {
	broken Laws
	events int32
	poll   engine.Tick                // the last tick at which a retry or a watchdog asked or is to ask; -1 for none
	first  [audit.NumLaws]engine.Tick // when a broken law was first broken
}

func (v *verdict) note(l audit.Law, broken bool, at engine.Tick) {
	if broken && (!v.broken.Has(l) || at < v.first[l]) {
		v.broken, v.first[l] = v.broken|1<<l, at
	}
}

// begin begins at a state: what the record holds then is not news.
func (o *monitor) begin(rec *engine.Record) {
	o.broken, o.events, o.poll = 0, 0, -1
	o.seen, o.promises, o.beliefs = len(rec.Events), len(rec.Promises), len(rec.Beliefs)
}

// next judges the last piece of work and the timers that follow it, and returns the next fork.
func (o *monitor) next() walk.Fork {
	o.look() // before time goes on
	before := o.m.Now()
	f := o.m.Look()
	if o.m.Now() == before {
		return f
	}
	aside := o.m.BeliefsAside()
	if o.look(); o.m.BeliefsAside() != aside { // more work is independent now
		return o.m.Look()
	}
	return f
}

func (o *monitor) look() {
	rec := o.rec
	for ; o.seen < len(rec.Events); o.seen++ {
		o.event(&rec.Events[o.seen])
	}
	regress, orphan := o.m.Settled()
	o.note(audit.TokenRegress, regress != engine.Forever, regress)
	o.note(audit.Orphan, orphan, atHorizon)
	o.note(audit.Unfair, rec.Program.Fairness && o.laws.Unfair(), atHorizon)
	for ; o.promises < len(rec.Promises); o.promises++ {
		o.promised(o.promises)
	}
	for ; o.beliefs < len(rec.Beliefs) && !o.m.BeliefsAside(); o.beliefs++ {
		o.believed(&rec.Beliefs[o.beliefs])
	}
}

func (o *monitor) event(e *engine.Event) {
	if o.events++; o.timed {
		o.noteTime(e)
	}
	switch {
	case e.Outcome == engine.Accepted, e.Outcome == engine.Performed && e.Reason == engine.ReasonNone:
		w := &o.rec.Writes[e.Index]
		o.note(audit.StaleWrite, w.Verb != engine.Do && o.laws.Stale(w.Of, w.Token), e.At.Tick)
		o.note(audit.DoneTwice, w.Again, e.At.Tick)
		o.note(audit.LostUpdate, w.Verb == engine.Append && w.Base < w.Version-1, e.At.Tick)
		o.note(audit.UnlockedWrite, !o.m.Holds(w.Client, o.rec.Program.GuardOf(w.Of)), e.At.Tick)
	case e.Outcome == engine.Rejected:
		fenced := e.Reason == engine.ReasonStale || e.Reason == engine.ReasonStrict
		o.note(audit.RefusedHolder, fenced && o.m.Holds(e.Client, o.rec.Program.Steps[e.Step].Lock), e.At.Tick)
	case e.Outcome == engine.Waiting:
		// The horizon ends the retrying now if it comes before the next poll, even one that a crash would prevent.
		o.poll = max(o.poll, e.At.Tick+o.rec.Program.Steps[e.Step].Retry)
	case e.Verb == engine.Acquire || e.Background:
		o.poll = max(o.poll, e.Sent)
	}
}

// noteTime counts an event, and the end of a pause, as a poll. Deadlines and overdue renewals consult the horizon without leaving an
// event, so with them anything after the horizon may depend on it.
func (o *monitor) noteTime(e *engine.Event) {
	o.poll = max(o.poll, e.At.Tick)
	if e.Verb == engine.Pause {
		o.poll = max(o.poll, o.rec.Pauses[e.Index].End)
	}
}

// crowd is the clients that have a lock at one moment, as bits.
type crowd struct{ all, exclusive uint64 }

func (c *crowd) add(client int32, shared bool) {
	if c.all |= 1 << client; !shared {
		c.exclusive |= 1 << client
	}
}

func (c *crowd) exceeds(set *engine.Settings) bool {
	return c.exclusive != 0 && bits.OnesCount64(c.all) > max(set.Permits, 1)
}

func within(m, start, end engine.Moment) bool { return m.Before(end) && !m.Before(start) }

// believed judges the moment at which a belief begins.
func (o *monitor) believed(b *engine.Belief) {
	var believers crowd
	for i := range o.rec.Beliefs {
		if c := &o.rec.Beliefs[i]; c.Lock == b.Lock && within(b.Start, c.Start, c.End) {
			believers.add(c.Client, c.Shared)
		}
	}
	if believers.exceeds(o.rec.Program.SettingsOf(b.Lock)) {
		o.note(audit.DoubleBelief, true, b.Start.Tick)
		o.m.SetBeliefsAside() // once is enough, and states that differ in nothing else are one
	}
}

// promised judges the moment at which a promise begins.
func (o *monitor) promised(index int) {
	p, servers := &o.rec.Promises[index], int32(o.rec.Program.Settings.Servers)
	if !p.Start.Before(p.End) {
		return
	}
	lock, rivals, overlaps := p.Server/servers, false, 0
	for i := range index {
		if q := &o.rec.Promises[i]; p.Start.Before(q.End) && q.Client != p.Client && q.Server/servers == lock && !(p.Shared && q.Shared) {
			if rivals = true; q.Server == p.Server {
				overlaps++
			}
		}
	}
	if set := o.rec.Program.SettingsOf(lock); rivals {
		holders := o.holders(lock, p.Start)
		o.note(audit.Overlap, overlaps >= max(set.Permits, 1), p.Start.Tick)
		o.note(audit.DoubleHold, holders.exceeds(set), p.Start.Tick)
	}
}

// holders returns the clients that have promises of a quorum at a moment.
func (o *monitor) holders(lock int32, at engine.Moment) (holders crowd) {
	var all, exclusive [MaxClients]int16
	servers, quorum := int32(o.rec.Program.Settings.Servers), int16(o.rec.Program.SettingsOf(lock).Quorum)
	for sv := lock * servers; sv < (lock+1)*servers; sv++ {
		var here crowd
		for i := range o.rec.Promises {
			if p := &o.rec.Promises[i]; p.Server == sv && within(at, p.Start, p.End) {
				here.add(p.Client, p.Shared)
			}
		}
		for ; here.all != 0; here.all &= here.all - 1 {
			c := bits.TrailingZeros64(here.all)
			exclusive[c] += int16(here.exclusive >> c & 1)
			if all[c]++; all[c] >= quorum {
				holders.add(int32(c), exclusive[c] < quorum)
			}
		}
	}
	return holders
}

// end judges what only the end of a schedule shows. It returns false if deadlock cannot be judged without the whole record.
func (o *monitor) end() bool {
	o.look()
	starvation, deadlock, known := o.laws.Liveness()
	o.note(audit.Orphan, o.m.Unreleased(), atHorizon)
	o.note(audit.Starvation, starvation, atHorizon)
	o.note(audit.Deadlock, deadlock, atHorizon)
	return known
}
