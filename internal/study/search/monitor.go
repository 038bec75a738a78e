package search

import (
	"encoding/binary"
	"slices"

	"dlock/audit"
	"dlock/engine"
	"dlock/engine/walk"
)

// monitor judges the laws while a schedule is walked: each from what the record just gained and from what is still open
// in it. docs/laws.md has the definitions; the tests hold its verdicts against the audit's on whole records.
type monitor struct {
	bound   bool
	timed   bool        // see noteTime
	regress engine.Tick // the earliest breach of token-regress that is known since then: it may lie in the past
	events  int32       // since the state that the walk began at
	poll    engine.Tick // the last tick at which a retry or a watchdog asked or is to ask; -1 for none

	base, seen                int // events: at the state, and looked at
	promises, beliefs, grants int // looked at

	// The rest is known only where the horizon is part of a state.
	granted  []uint64 // by lock: clients that ever got it, as bits
	placed   []int64  // scratch
	starving []int64  // acquires whose retrying the horizon ended, ascending; see waiting
	locks    int      // of the program
}

// waiting is an acquire whose retrying the horizon ended: its step, and below that a bit for each lock of the program, of which as
// many are used as the acquire takes, in its order. A bit says that a quorum was free since.
func waiting(step int32, locks int) int64 { return int64(step) << locks }

// stepOf gives the step of one that waits.
func (o *monitor) stepOf(w int64) int32 { return int32(w >> o.locks) }

func (s *Search) newMonitor() monitor {
	locks := s.p.LockCount()
	timed := s.p.Settings.Deadline != engine.DeadlineOff || s.p.Settings.Overdue == engine.OverdueSend
	return monitor{bound: s.bound, timed: timed, regress: engine.Forever, locks: locks, granted: make([]uint64, locks)}
}

// begin begins at a state: what the record holds then is not news.
func (o *monitor) begin(rec *engine.Record) {
	o.base, o.seen, o.events, o.poll, o.regress = len(rec.Events), len(rec.Events), 0, -1, engine.Forever
	o.promises, o.beliefs, o.grants = len(rec.Promises), len(rec.Beliefs), len(rec.Grants)
}

// load begins at a restored state; the rest of its key is the monitor's.
func (o *monitor) load(rest []byte, rec *engine.Record) {
	o.begin(rec)
	if !o.bound {
		return
	}
	for lock := range o.granted {
		var n int
		o.granted[lock], n = binary.Uvarint(rest)
		rest = rest[n:]
	}
	o.starving = o.starving[:0]
	for len(rest) > 0 {
		w, n := binary.Uvarint(rest)
		o.starving = append(o.starving, int64(w))
		rest = rest[n:]
	}
}

// save appends what the monitor has to remember, with clients in the places that the machine's last snapshot gave them.
func (o *monitor) save(key []byte, m *walk.Walk) []byte {
	if !o.bound {
		return key
	}
	for _, clients := range o.granted {
		key = binary.AppendUvarint(key, m.PlacedSet(clients))
	}
	o.placed = o.placed[:0]
	for _, s := range o.starving {
		step := o.stepOf(s)
		o.placed = append(o.placed, s-waiting(step, o.locks)+waiting(m.PlacedStep(step), o.locks))
	}
	slices.Sort(o.placed)
	for _, w := range o.placed {
		key = binary.AppendUvarint(key, uint64(w))
	}
	return key
}

// look judges the last piece of work, and gives the laws that it broke.
func (o *monitor) look(m *walk.Walk, rec *engine.Record) Laws {
	var broken Laws
	for ; o.seen < len(rec.Events); o.seen++ {
		e := &rec.Events[o.seen]
		if o.timed {
			o.noteTime(e, rec)
		}
		switch {
		case e.Outcome == engine.Accepted, e.Outcome == engine.Performed && e.Reason == engine.ReasonNone:
			broken |= o.accepted(m, rec.Program, &rec.Writes[e.Index])
		case e.Outcome == engine.Rejected:
			if (e.Reason == engine.ReasonStale || e.Reason == engine.ReasonStrict) && m.Holds(e.Client, rec.Program.Steps[e.Step].Lock) {
				broken |= 1 << audit.RefusedHolder
			}
		case e.Verb == engine.ClientRestart:
			o.starving = slices.DeleteFunc(o.starving, func(w int64) bool { return rec.Program.Steps[o.stepOf(w)].Client == e.Client })
		case e.Outcome == engine.Waiting:
			// The horizon ends the retrying now if it comes before the next poll, even one that a crash would prevent.
			o.poll = max(o.poll, e.At.Tick+rec.Program.Steps[e.Step].Retry)
		case e.Verb == engine.Acquire || e.Background:
			o.poll = max(o.poll, e.Sent)
		}
	}
	o.events = int32(o.seen - o.base)
	for ; o.grants < len(rec.Grants); o.grants++ {
		if g := &rec.Grants[o.grants]; o.bound && rec.Trials[rec.Attempts[g.Attempt].Trial].End == engine.TrialGranted {
			for lock := range rec.Program.LocksOf(&rec.Program.Steps[rec.Attempts[g.Attempt].Step]) {
				o.granted[lock] |= 1 << g.Client
			}
		}
	}
	broken |= o.settled(m)
	if o.promises < len(rec.Promises) {
		broken |= o.promised(m.Now(), rec)
	}
	if o.beliefs < len(rec.Beliefs) && !m.BeliefsAside() {
		o.beliefs = len(rec.Beliefs)
		if believedTwice(rec) {
			broken |= 1 << audit.DoubleBelief
			m.SetBeliefsAside() // once is enough, and states that differ in nothing else are one
		}
	}
	if o.bound {
		for i := range rec.Trials {
			if t := &rec.Trials[i]; t.End == engine.TrialHorizon && t.Ended == m.Now() {
				o.starving = slices.DeleteFunc(o.starving, func(w int64) bool { return o.stepOf(w) == t.Step }) // the last to end counts
				at, _ := slices.BinarySearch(o.starving, waiting(t.Step, o.locks))
				o.starving = slices.Insert(o.starving, at, waiting(t.Step, o.locks))
			}
		}
	}
	return broken
}

// noteTime counts an event, and the end of a pause, as a poll. Deadlines and overdue renewals consult the horizon without leaving an
// event, so with them anything after the horizon may depend on it.
func (o *monitor) noteTime(e *engine.Event, rec *engine.Record) {
	o.poll = max(o.poll, e.At.Tick)
	if e.Verb == engine.Pause {
		o.poll = max(o.poll, rec.Pauses[e.Index].End)
	}
}

// believedTwice tells whether two clients believe that they hold one lock.
func believedTwice(rec *engine.Record) bool {
	var believed [engine.MaxLocks]bool
	for i := range rec.Beliefs {
		if b := &rec.Beliefs[i]; b.End == engine.Never() {
			if believed[b.Lock] {
				return true
			}
			believed[b.Lock] = true
		}
	}
	return false
}

// settled looks at what is known of acquires only when nothing of them is under way any more.
func (o *monitor) settled(m *walk.Walk) Laws {
	var broken Laws
	regress, orphan := m.Settled()
	if regress != engine.Forever {
		broken |= 1 << audit.TokenRegress
		o.regress = min(o.regress, regress)
	}
	if orphan {
		broken |= 1 << audit.Orphan
	}
	return broken
}

func (o *monitor) accepted(m *walk.Walk, p *engine.Program, w *engine.WriteOp) Laws {
	var broken Laws
	if w.Verb != engine.Do {
		if w.Token < m.Accepted[w.Of] {
			broken |= 1 << audit.StaleWrite
		}
		m.Accepted[w.Of] = max(m.Accepted[w.Of], w.Token)
	}
	if w.Again {
		broken |= 1 << audit.DoneTwice
	}
	if w.Verb == engine.Append && w.Base < w.Version-1 {
		broken |= 1 << audit.LostUpdate
	}
	if !m.Holds(w.Client, p.GuardOf(w.Of)) {
		broken |= 1 << audit.UnlockedWrite
	}
	return broken
}

// promised looks for other clients' promises that are open beside new ones.
func (o *monitor) promised(now engine.Moment, rec *engine.Record) Laws {
	var broken Laws
	fresh := o.promises
	o.promises = len(rec.Promises)
	servers := int32(rec.Program.Settings.Servers)
	for i := fresh; i < len(rec.Promises); i++ {
		p := &rec.Promises[i]
		if !now.Before(p.End) {
			continue
		}
		lock := p.Server / servers
		quorum := rec.Program.SettingsOf(lock).Quorum
		for k := range rec.Promises {
			q := &rec.Promises[k]
			if q.Client == p.Client || q.Server/servers != lock || !now.Before(q.End) {
				continue
			}
			if q.Server == p.Server {
				broken |= 1 << audit.Overlap
			}
			if quorum == 1 || promisedServers(now, rec, p.Client, lock) >= quorum && promisedServers(now, rec, q.Client, lock) >= quorum {
				broken |= 1 << audit.DoubleHold
			}
		}
	}
	return broken
}

// promisedServers counts the servers at which a client has an open promise of a lock.
func promisedServers(now engine.Moment, rec *engine.Record, client, lock int32) int {
	n, servers := 0, int32(rec.Program.Settings.Servers)
	for i := range rec.Promises {
		p := &rec.Promises[i]
		if p.Client != client || p.Server/servers != lock || !now.Before(p.End) {
			continue
		}
		again := false
		for k := range i {
			q := &rec.Promises[k]
			again = again || q.Client == client && q.Server == p.Server && now.Before(q.End)
		}
		if !again {
			n++
		}
	}
	return n
}

// wait notes which of those who were still asking at the horizon could have the lock by a tick before which nothing happens
// any more. Until the next change servers only become free.
func (o *monitor) wait(m *walk.Walk, p *engine.Program, tick engine.Tick) {
	if tick < p.Settings.Horizon {
		return // a chance between the last poll and the horizon was missed
	}
	for i, w := range o.starving {
		o.starving[i] |= o.free(m, p, w, tick)
	}
}

// end judges what only the end of a schedule shows: who was still asking at the horizon, and whether waiting could ever
// have helped.
func (o *monitor) end(m *walk.Walk, p *engine.Program) Laws {
	broken := o.settled(m)
	if m.Unreleased() {
		broken |= 1 << audit.Orphan
	}
	for _, w := range o.starving {
		s := &p.Steps[o.stepOf(w)]
		if m.Crashed(s.Client) {
			continue
		}
		for lock := range p.LocksOf(s) {
			if o.granted[lock]&(1<<s.Client) == 0 {
				broken |= 1 << audit.Starvation
			}
		}
		all := int64(1)<<(1+s.Also.Len()) - 1
		if freed := w | o.free(m, p, w, engine.Forever); freed&all != all {
			broken |= 1 << audit.Deadlock
		}
	}
	return broken
}

// needsRecord tells, at the end of a schedule, whether a client waits while its own watchdog runs. Whether it waits behind itself
// for ever depends on renewals and leases that states no longer have, so only the audit of a whole record can judge it.
func (o *monitor) needsRecord(m *walk.Walk, p *engine.Program) bool {
	return slices.ContainsFunc(o.starving, func(w int64) bool { return m.Renews(p.Steps[o.stepOf(w)].Client) })
}

// free tells, as bits, for which locks an acquire that waits would find a quorum of the servers that it asks free at a tick; those
// that were free before are not looked at.
func (o *monitor) free(m *walk.Walk, p *engine.Program, w int64, tick engine.Tick) (free int64) {
	s := &p.Steps[o.stepOf(w)]
	bit := int64(1)
	for lock := range p.LocksOf(s) {
		if w&bit == 0 && freeLock(m, p, s, lock, tick) {
			free |= bit
		}
		bit <<= 1
	}
	return free
}

func freeLock(m *walk.Walk, p *engine.Program, s *engine.Step, lock int32, tick engine.Tick) bool {
	n, first := 0, lock*int32(p.Settings.Servers)
	if s.Servers.Len() == 0 {
		for sv := range int32(p.Settings.Servers) {
			if m.Admits(s, first+sv, tick) {
				n++
			}
		}
	}
	for _, sv := range p.ServerIDs[s.Servers.Lo:s.Servers.Hi] {
		if m.Admits(s, first+sv, tick) {
			n++
		}
	}
	return n >= p.SettingsOf(lock).Quorum
}
