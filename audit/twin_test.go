package audit

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"testing"

	"dlock/engine"
	"dlock/internal/testutil/effort"
	"dlock/internal/testutil/randprog"
)

// The twins say each law once more, slowly and straight from its definition: all pairs, every moment, no memory. They
// share nothing with the laws but the record.

// key names a breach: what is broken, when, and for pairs until when.
type key struct{ a, b, t, end int64 }

func sorted(keys []key) []key {
	slices.SortFunc(keys, func(x, y key) int {
		return cmp.Or(cmp.Compare(x.t, y.t), cmp.Compare(x.a, y.a), cmp.Compare(x.b, y.b))
	})
	return keys
}

func within(m, start, end engine.Moment) bool { return !m.Before(start) && m.Before(end) }

// after all of tick t
func endOf(t engine.Tick) engine.Moment { return engine.Moment{Tick: t, Seq: 1 << 30} }

func clientsOf(rec *engine.Record) int32 { return int32(len(rec.Program.Clients)) }

func twinHolds(rec *engine.Record, client int32, m engine.Moment) bool {
	return twinHas(rec, client, m, false)
}

// twinMayWrite tells whether a client has the lock and does not share it.
func twinMayWrite(rec *engine.Record, client int32, m engine.Moment) bool {
	return twinHas(rec, client, m, true)
}

func twinHas(rec *engine.Record, client int32, m engine.Moment, alone bool) bool {
	n := 0
	for s := range int32(rec.Program.Settings.Servers) {
		if twinUp(rec, s, m) && twinIn(rec, client, s, m, alone) {
			n++
		}
	}
	return n >= rec.Program.Settings.Quorum
}

func twinUp(rec *engine.Record, server int32, m engine.Moment) bool {
	for _, f := range rec.Faults {
		if f.Kind == engine.FaultServerCrash && f.Server == server && within(m, f.Start, f.End) {
			return false
		}
	}
	return true
}

func twinIn(rec *engine.Record, client, server int32, m engine.Moment, alone bool) bool {
	for i, l := range rec.Leases {
		if l.Server != server || !within(m, l.Start, l.End) || alone && l.Shared {
			continue
		}
		if l.Client == client {
			return true
		}
		for _, v := range rec.Votes {
			if v.Kind == engine.VoteAgain && v.Lease == int32(i) && !m.Before(v.Applied) && rec.Attempts[v.Attempt].Client == client {
				return true
			}
		}
	}
	return false
}

// twinOverlap gives each promise the others that run at its server when it begins, in the order in which they began. As many of the last
// ones as there are permits beside its own are allowed.
func twinOverlap(rec *engine.Record) []key {
	var out []key
	for i, p := range rec.Promises {
		var others []int
		for j, q := range rec.Promises {
			if (q.Start.Before(p.Start) || q.Start == p.Start && j < i) && p.Server == q.Server && p.Client != q.Client &&
				!(p.Shared && q.Shared) && later(p.Start, q.Start).Before(sooner(p.End, q.End)) {
				others = append(others, j)
			}
		}
		slices.SortStableFunc(others, func(x, y int) int { return byMoment(rec.Promises[x].Start, rec.Promises[y].Start) })
		for k, j := range others {
			if len(others)-k >= twinPermits(rec) {
				out = append(out, key{int64(i), int64(j), int64(p.Start.Tick), int64(sooner(p.End, rec.Promises[j].End).Tick)})
			}
		}
	}
	return out
}

func twinPermits(rec *engine.Record) int { return max(rec.Program.Settings.Permits, 1) }

func twinDoubleHold(rec *engine.Record) []key {
	var starts, ends []engine.Moment
	for _, p := range rec.Promises {
		starts, ends = append(starts, p.Start), append(ends, p.End)
	}
	return twinMeet(rec, starts, ends, func(c int32, m engine.Moment, alone bool) bool {
		n := 0
		for s := range int32(rec.Program.Settings.Servers) {
			if slices.ContainsFunc(rec.Promises, func(p engine.Promise) bool {
				return p.Client == c && p.Server == s && within(m, p.Start, p.End) && !(alone && p.Shared)
			}) {
				n++
			}
		}
		last, need := engine.Moment{Tick: -1}, rec.Program.Settings.Quorum
		for _, p := range rec.Promises {
			if p.Client == c && p.Start.Before(p.End) && !m.Before(p.Start) && !p.Start.Before(last) && !(alone && p.Shared) {
				if last, need = p.Start, int(p.Need); need == 0 {
					need = rec.Program.Settings.Quorum
				}
			}
		}
		return n >= need
	})
}

func twinDoubleBelief(rec *engine.Record) []key {
	var starts, ends []engine.Moment
	for _, b := range rec.Beliefs {
		starts, ends = append(starts, b.Start), append(ends, b.End)
	}
	return twinMeet(rec, starts, ends, func(c int32, m engine.Moment, alone bool) bool {
		return slices.ContainsFunc(rec.Beliefs, func(b engine.Belief) bool {
			return b.Client == c && within(m, b.Start, b.End) && !(alone && b.Shared)
		})
	})
}

// twinMeet tries every pair of clients at every moment at which something begins, then at every one at which something begins or ends:
// a promise can raise what its client needs, so a beginning can end a double hold. Two clients have the lock at once if one of them has
// it alone.
func twinMeet(rec *engine.Record, starts, ends []engine.Moment, in func(c int32, m engine.Moment, alone bool) bool) []key {
	slices.SortFunc(starts, byMoment)
	ends = append(ends, starts...)
	slices.SortFunc(ends, byMoment)
	both := func(c, d int32, m engine.Moment) bool {
		return in(c, m, false) && in(d, m, true) || in(c, m, true) && in(d, m, false)
	}
	met := func(c, d int32, start engine.Moment) key {
		end := engine.Never()
		if j := slices.IndexFunc(ends, func(m engine.Moment) bool { return start.Before(m) && !both(c, d, m) }); j >= 0 {
			end = ends[j]
		}
		return key{int64(min(c, d)), int64(max(c, d)), int64(start.Tick), int64(end.Tick)}
	}
	if twinPermits(rec) > 1 {
		return twinCrowd(rec, ends, in, met)
	}
	var out []key
	for d := range clientsOf(rec) {
		for c := range d {
			if i := slices.IndexFunc(starts, func(m engine.Moment) bool { return both(c, d, m) }); i >= 0 {
				out = append(out, met(c, d, starts[i]))
			}
		}
	}
	return out
}

// twinCrowd keeps a queue of those who have a permit. Who comes when all permits are taken is in a pair with whoever had to go for it.
func twinCrowd(rec *engine.Record, moments []engine.Moment, in func(c int32, m engine.Moment, alone bool) bool, met func(c, d int32, start engine.Moment) key) []key {
	var out []key
	var queue []int32
	for _, m := range moments {
		queue = slices.DeleteFunc(queue, func(c int32) bool { return !in(c, m, false) })
		for c := range clientsOf(rec) {
			if slices.Contains(queue, c) || !in(c, m, false) {
				continue
			}
			queue = append(queue, c)
			for _, d := range queue[:max(len(queue)-twinPermits(rec), 0)] {
				if !slices.ContainsFunc(out, func(k key) bool { return k.a == int64(min(c, d)) && k.b == int64(max(c, d)) }) {
					out = append(out, met(c, d, m))
				}
			}
		}
	}
	return out
}

func twinStaleWrite(rec *engine.Record) []key {
	var out []key
	for i, w := range rec.Writes {
		newer := map[int64]bool{} // tokens that wrote before
		for _, v := range rec.Writes {
			if v.Accepted && v.Verb != engine.Do && v.Applied.Before(w.Applied) && v.Token > w.Token {
				newer[v.Token] = true
			}
		}
		if w.Accepted && w.Verb != engine.Do && len(newer) >= twinPermits(rec) {
			out = append(out, key{a: int64(i), t: int64(w.Applied.Tick)})
		}
	}
	return out
}

func twinLostUpdate(rec *engine.Record) []key {
	var out []key
	for i, w := range rec.Writes {
		if !w.Accepted || w.Verb == engine.Do {
			continue
		}
		vanished := engine.Never()
		for _, v := range rec.Writes {
			if v.Accepted && v.Verb == engine.Append && w.Applied.Before(v.Applied) && v.Base < w.Version {
				vanished = sooner(vanished, v.Applied)
			}
		}
		if vanished != engine.Never() {
			out = append(out, key{a: int64(i), t: int64(vanished.Tick)})
		}
	}
	return out
}

func twinDoneTwice(rec *engine.Record) []key {
	var out []key
	name := func(w engine.WriteOp) string { return rec.Program.Effects[w.Effect] }
	for i, w := range rec.Writes {
		if w.Verb == engine.Do && w.Accepted && slices.ContainsFunc(rec.Writes, func(v engine.WriteOp) bool {
			return v.Verb == engine.Do && v.Accepted && v.Applied.Before(w.Applied) && name(v) == name(w)
		}) {
			out = append(out, key{a: int64(i), t: int64(w.Applied.Tick)})
		}
	}
	return out
}

func twinUnlockedWrite(rec *engine.Record) []key {
	var out []key
	for i, w := range rec.Writes {
		if w.Accepted && !twinMayWrite(rec, w.Client, w.Applied) {
			out = append(out, key{a: int64(i), t: int64(w.Applied.Tick)})
		}
	}
	return out
}

func twinRefusedHolder(rec *engine.Record) []key {
	var out []key
	for i, w := range rec.Writes {
		byToken := w.Reason == engine.ReasonStale || w.Reason == engine.ReasonStrict
		if byToken && twinMayWrite(rec, w.Client, w.Applied) {
			out = append(out, key{a: int64(i), t: int64(w.Applied.Tick)})
		}
	}
	return out
}

func twinTokenRegress(rec *engine.Record) []key {
	var out []key
	for i, g := range rec.Grants {
		if !g.Again && slices.ContainsFunc(rec.Grants, func(h engine.Grant) bool {
			return !h.Again && h.Cast.Before(g.Cast) && h.Token >= g.Token
		}) {
			out = append(out, key{a: int64(i), t: int64(g.Cast.Tick)})
		}
	}
	return out
}

// twinWaits tells whether a client asked to the horizon and did not crash after it.
func twinWaits(rec *engine.Record, t *engine.Trial) bool {
	return t.Retry && t.End == engine.TrialHorizon && !slices.ContainsFunc(rec.Faults, func(f engine.Fault) bool {
		return f.Kind == engine.FaultClientCrash && f.Client == t.Client && t.Ended.Before(f.Start)
	})
}

// twinUnfair asks for every grant whether somebody else came earlier and still waits when its quorum is cast.
func twinUnfair(rec *engine.Record) []key {
	came := func(trial int32) engine.Moment {
		first := engine.Never()
		for i, at := range rec.Attempts {
			if at.Trial != trial {
				continue
			}
			var landed []engine.Moment
			for _, v := range rec.Votes {
				if v.Attempt == int32(i) && v.Applied != engine.Never() && !rec.Program.Steps[at.Step].Wait {
					landed = append(landed, v.Applied)
				}
			}
			slices.SortFunc(landed, byMoment)
			if need := max(int(at.Need), 1); at.Need > 0 && len(landed) >= need {
				first = sooner(first, landed[need-1])
			} else if at.Need == 0 && len(landed) >= rec.Program.Settings.Quorum {
				first = sooner(first, landed[rec.Program.Settings.Quorum-1])
			}
			for _, p := range rec.Places {
				if p.Attempt == int32(i) {
					first = sooner(first, p.Joined)
				}
			}
		}
		return first
	}
	stillWaits := func(trial int, m engine.Moment) bool {
		t := rec.Trials[trial]
		return (t.End == engine.TrialOpen || m.Before(t.Ended)) && !slices.ContainsFunc(rec.Attempts, func(a engine.Attempt) bool {
			return a.Trial == int32(trial) && !m.Before(a.Cast)
		}) && !slices.ContainsFunc(rec.Places, func(p engine.Place) bool {
			return rec.Attempts[p.Attempt].Trial == int32(trial) && (p.Ended == engine.PlaceOver || p.Ended == engine.PlaceDeadlock) && !m.Before(p.End)
		})
	}
	var out []key
	for i, g := range rec.Grants {
		mine := came(rec.Attempts[g.Attempt].Trial)
		for other, t := range rec.Trials {
			if !g.Again && !rec.Attempts[g.Attempt].Upgrade && t.Client != g.Client && came(int32(other)).Before(mine) && stillWaits(other, g.Cast) {
				out = append(out, key{a: int64(i), t: int64(g.Heard.Tick)})
				break
			}
		}
	}
	return out
}

func twinStarvation(rec *engine.Record) []key {
	var out []key
	for c := range clientsOf(rec) {
		granted := slices.ContainsFunc(rec.Grants, func(g engine.Grant) bool { return g.Client == c })
		first := slices.IndexFunc(rec.Trials, func(t engine.Trial) bool {
			return t.Client == c && twinWaits(rec, &t)
		})
		if !granted && first >= 0 {
			out = append(out, key{a: int64(c), t: int64(rec.Trials[first].Ended.Tick)})
		}
	}
	return out
}

// twinStuck returns the clients that wait for ever, if the given leases are renewed for ever.
// It tries every moment of every tick, and one so far away that all clocks which run have passed everything.
func twinStuck(rec *engine.Record, kept map[int]engine.Tick) map[int32]bool {
	stuck := map[int32]bool{}
	var moments []engine.Moment
	for _, l := range rec.Leases {
		moments = append(moments, l.Start, l.End, l.Gone)
	}
	for _, f := range rec.Faults {
		moments = append(moments, f.Start, f.End)
	}
	for t := range rec.Last + 100 {
		moments = append(moments, engine.Moment{Tick: t}, endOf(t))
	}
	moments = append(moments, engine.Moment{Tick: 1 << 40})
	for _, t := range rec.Trials {
		if !twinWaits(rec, &t) {
			continue
		}
		from := later(t.Ended, engine.Moment{Tick: rec.Program.Settings.Horizon})
		if twinFree(rec, kept, &t, from) {
			continue
		}
		if !slices.ContainsFunc(moments, func(m engine.Moment) bool {
			return m.Tick != engine.Forever && from.Before(m) && twinFree(rec, kept, &t, m)
		}) {
			stuck[t.Client] = true
		}
	}
	return stuck
}

func twinFree(rec *engine.Record, kept map[int]engine.Tick, t *engine.Trial, m engine.Moment) bool {
	p := rec.Program
	step := p.Steps[t.Step]
	asked := p.ServerIDs[step.Servers.Lo:step.Servers.Hi]
	yes, no := 0, 0
	for s := range int32(p.Settings.Servers) {
		if len(asked) > 0 && !slices.Contains(asked, s) || !twinUp(rec, s, m) {
			continue
		}
		if twinRefuses(rec, kept, t, s, m) {
			no++
		} else {
			yes++
		}
	}
	switch step.Quorum {
	case 0:
		return yes >= p.Settings.Quorum
	case engine.Answered:
		return yes > no
	}
	return yes >= int(step.Quorum)
}

// twinRefuses asks each lease that the server still knows. One that is the asker's own decides alone; of the others, one is enough to
// refuse a lock without permits, and it takes one for each permit otherwise.
func twinRefuses(rec *engine.Record, kept map[int]engine.Tick, t *engine.Trial, server int32, m engine.Moment) bool {
	step := rec.Program.Steps[t.Step]
	if step.Steal {
		return false
	}
	refuse := 0
	for i, l := range rec.Leases {
		if l.Server != server || !within(m, l.Start, l.Gone) {
			continue
		}
		at := m
		if next, ok := kept[i]; ok {
			at = sooner(m, endOf(next)) // it never gets older than that
		}
		lives, closed := twinStands(rec, t, &l, at)
		switch own := l.Owner == twinOwner(rec, t); {
		case lives && own && rec.Program.Settings.Upgrade && l.Shared && !step.Shared:
		case lives && own:
			return !rec.Program.Settings.Reentrant || l.Shared && !step.Shared
		case l.Shared && step.Shared:
		case lives || closed:
			refuse++
		}
	}
	return refuse >= twinPermits(rec)
}

// twinStands tells whether a lease lives for an asker, and whether its lock-delay lasts. Whose clock says that it is over, and at which
// reading?
func twinStands(rec *engine.Record, t *engine.Trial, l *engine.Lease, m engine.Moment) (lives, closed bool) {
	set := rec.Program.Settings
	var now, end engine.Tick
	switch set.Judge {
	case engine.JudgeServer:
		if m.Before(l.End) {
			return true, false
		}
		// A clock that was set back revives nothing, but a delay counts by it.
		return false, set.LockDelay > 0 && twinClock(rec, engine.None, l.Server, m) < twinClock(rec, engine.None, l.Server, l.End)+set.LockDelay
	case engine.JudgeCaller:
		now, end = twinClock(rec, t.Client, engine.None, m), l.Stamp
	case engine.JudgeObserved:
		now, end = twinClock(rec, t.Client, engine.None, m), twinWaited(rec, t.Client, l.Server, m)
	case engine.JudgeCallerTTL:
		now, end = twinClock(rec, engine.None, l.Server, m), engine.Forever
		if ttl := rec.Program.Steps[t.Step].TTL; set.Leases && ttl != engine.Forever {
			end = l.Voted + ttl*engine.Tick(max(set.TTLFactor, 1))
		}
	}
	return now < end, now < end+set.LockDelay
}

// twinWaited gives the reading of the client's clock at which a server's record has been the same for its ttl, since the client saw it.
// One that it has not seen it sees when the record changes.
func twinWaited(rec *engine.Record, client, server int32, m engine.Moment) engine.Tick {
	edition, sight := engine.None, engine.None
	for i, e := range rec.Editions {
		if e.Server == server && !m.Before(e.At) {
			edition = int32(i)
		}
	}
	for i, s := range rec.Sights {
		if s.Client == client && s.Server == server && !m.Before(s.At) {
			sight = int32(i)
		}
	}
	switch e := rec.Editions[edition]; {
	case sight != engine.None && rec.Sights[sight].Edition == edition:
		return rec.Sights[sight].Over
	case e.TTL == engine.Forever:
		return engine.Forever
	default:
		return twinClock(rec, client, engine.None, e.At) + e.TTL
	}
}

func twinOwner(rec *engine.Record, of *engine.Trial) int32 {
	owner := of.Client
	if s := &rec.Program.Steps[of.Step]; s.Wait {
		for _, a := range rec.Attempts { // under its session, or as the line says
			if a.Session > 0 && rec.Trials[a.Trial] == *of {
				return rec.Program.Sessions[a.Session-1]
			}
		}
		return s.Owner
	}
	for i, t := range rec.Trials {
		if t.Client != of.Client {
			continue
		}
		owner = rec.Program.Steps[t.Step].Owner
		if a := slices.IndexFunc(rec.Attempts, func(a engine.Attempt) bool { return a.Trial == int32(i) }); a >= 0 && rec.Attempts[a].Session > 0 {
			owner = rec.Program.Sessions[rec.Attempts[a].Session-1]
		}
	}
	return owner
}

// twinClock reads a clock tick by tick. One that stands because its server is down goes on when that is up again.
func twinClock(rec *engine.Record, client, server int32, m engine.Moment) engine.Tick {
	type change struct {
		at engine.Moment
		f  engine.Fault
		on bool
	}
	var changes []change
	for _, f := range rec.Faults {
		if f.Kind != engine.FaultClock && f.Kind != engine.FaultClockStop || f.Client != client || f.Server != server {
			continue
		}
		changes = append(changes, change{f.Start, f, false})
		if f.Kind == engine.FaultClockStop && f.Start.Before(f.End) {
			changes = append(changes, change{f.End, f, true})
		}
	}
	slices.SortFunc(changes, func(x, y change) int { return byMoment(x.at, y.at) })
	shows, stopped, last := engine.Tick(0), false, engine.Tick(0)
	rate, part := engine.Rate{Ticks: 1, Per: 1}, int32(0)
	pass := func(to engine.Tick) {
		whole := (to - last) / engine.Tick(rate.Per)
		shows, last = shows+whole*engine.Tick(rate.Ticks), last+whole*engine.Tick(rate.Per)
		for ; last < to; last++ {
			part += rate.Ticks
			shows += engine.Tick(part / rate.Per)
			part %= rate.Per
		}
	}
	for _, c := range changes {
		if m.Before(c.at) {
			break
		}
		if !stopped {
			pass(c.at.Tick)
		}
		last = c.at.Tick
		switch {
		case c.on:
			stopped = false
		case c.f.Kind == engine.FaultClockStop:
			stopped, part = true, 0
		case c.f.Rate.Per > 0:
			rate, part = c.f.Rate, 0
		default:
			shows += c.f.By
		}
	}
	if !stopped {
		pass(m.Tick)
	}
	return shows
}

func twinOrphan(rec *engine.Record) []key {
	var out []key
	for i, at := range rec.Attempts {
		cast, heard, kept, quorum := 0, 0, 0, rec.Program.Settings.Quorum
		if at.Need > 0 {
			quorum = int(at.Need)
		}
		moment := engine.Never()
		for _, v := range rec.Votes {
			if v.Attempt != int32(i) || v.Kind != engine.VoteYes && v.Kind != engine.VoteAgain {
				continue
			}
			if cast++; cast == quorum {
				moment = v.Applied
			}
			if v.Heard != engine.Forever {
				heard++
			}
			if !twinHandedBack(rec, &v) && !twinReleased(rec, v.Lease) {
				kept++
			}
		}
		if cast >= quorum && heard < quorum && kept >= quorum && at.Outcome != engine.Granted {
			out = append(out, key{a: int64(i), t: int64(moment.Tick)})
		} else if moment := twinOutlived(rec, int32(i), quorum); at.Session != 0 && cast >= quorum && heard >= quorum && kept >= quorum && moment != engine.Never() {
			out = append(out, key{a: int64(i), t: int64(moment.Tick)})
		}
	}
	return out
}

// twinHandedBack tells whether a hand-back ended the lease of a vote, or the lease was asked for no tick.
func twinHandedBack(rec *engine.Record, v *engine.Vote) bool {
	s := rec.Program.Steps[rec.Attempts[v.Attempt].Step]
	if rec.Program.Settings.Counted { // undoing a re-entry leaves no mark on the lease
		return v.Returned && !v.Late
	}
	return v.Returned && (rec.Leases[v.Lease].Ended == engine.ByHandback || !s.InSession && s.TTL == 0 && rec.Program.Settings.Leases)
}

// twinReleased follows a lease through its stretches, which share their promise, to a release.
func twinReleased(rec *engine.Record, lease int32) bool {
	return slices.ContainsFunc(rec.Leases, func(l engine.Lease) bool {
		return l.Promise == rec.Leases[lease].Promise && (l.Ended == engine.ByRelease || l.Ended == engine.ByCrash || l.Ended == engine.ByGrant)
	})
}

func twinIdle(rec *engine.Record) engine.Tick {
	waiting := func(t engine.Tick) bool {
		for _, d := range rec.Attempts {
			if d.Outcome != engine.Waiting && d.Outcome != engine.Denied || d.Decided.Tick > t {
				continue
			}
			next := engine.Never()
			for _, n := range rec.Attempts {
				if n.Client == d.Client && d.Decided.Before(n.Sent) {
					next = sooner(next, n.Sent)
				}
			}
			if next != engine.Never() && t < next.Tick {
				return true
			}
		}
		return false
	}
	queued := func(t engine.Tick) bool {
		return slices.ContainsFunc(rec.Attempts, func(a engine.Attempt) bool {
			trial := rec.Trials[a.Trial]
			over := a.Decided.Tick <= t || trial.End != engine.TrialOpen && trial.Ended.Tick <= t
			return rec.Program.Steps[a.Step].Wait && a.Sent.Tick <= t && !over
		})
	}
	idle := engine.Tick(0)
	for t := range rec.Last + 1 {
		held := false
		for c := range clientsOf(rec) {
			held = held || twinHolds(rec, c, endOf(t))
		}
		if !held && (waiting(t) || queued(t)) {
			idle++
		}
	}
	return idle
}

func twinBlocked(rec *engine.Record, client int32) engine.Tick {
	for _, g := range rec.Grants {
		if g.Client == client {
			for _, at := range rec.Attempts {
				if at.Client == client {
					return g.Heard.Tick - at.Sent.Tick
				}
			}
		}
	}
	return -1
}

// keyOf gives a finding the name that the twin gives it.
func keyOf(f *Finding) key {
	t := int64(f.T)
	switch f.Law {
	case Overlap:
		return key{int64(f.Index), int64(f.By), t, int64(f.End)}
	case DoubleHold, DoubleBelief:
		return key{int64(min(f.Client, f.Other)), int64(max(f.Client, f.Other)), t, int64(f.End)}
	case Starvation:
		return key{a: int64(f.Client), t: t}
	default:
		return key{a: int64(f.Index), t: t}
	}
}

var twins = [NumLaws]func(*engine.Record) []key{
	Overlap: twinOverlap, DoubleHold: twinDoubleHold, DoubleBelief: twinDoubleBelief, StaleWrite: twinStaleWrite,
	LostUpdate: twinLostUpdate, UnlockedWrite: twinUnlockedWrite, DoneTwice: twinDoneTwice, TokenRegress: twinTokenRegress,
	RefusedHolder: twinRefusedHolder, Unfair: twinUnfair, Starvation: twinStarvation, Orphan: twinOrphan,
}

// compareLaw checks one law's count and list against its twin, and tells whether it is broken.
func compareLaw(t *testing.T, seed uint64, law Law, rec *engine.Record, rep *Report) bool {
	t.Helper()
	var got []key
	for i := range rep.Findings {
		if f := &rep.Findings[i]; f.Law == law {
			got = append(got, keyOf(f))
		}
	}
	if law == Deadlock {
		if twinDeadlock(rec) != (rep.Counts[law] == 1) || len(got) != int(rep.Counts[law]) {
			t.Fatalf("seed %d: deadlock %d (%d findings), the twin says %v", seed, rep.Counts[law], len(got), twinDeadlock(rec))
		}
		return rep.Counts[law] > 0
	}
	if !slices.IsSortedFunc(got, func(x, y key) int { return cmp.Compare(x.t, y.t) }) {
		t.Fatalf("seed %d: %v: findings are not in the order of time: %v", seed, law, got)
	}
	want := sorted(twins[law](rec))
	if rep.Counts[law] != int64(len(want)) {
		t.Fatalf("seed %d: %v: counted %d, the twin %d: %v", seed, law, rep.Counts[law], len(want), want)
	}
	if len(want) > MaxFindings {
		want, got = want[:0], nil
	}
	if !slices.Equal(sorted(got), want) {
		t.Fatalf("seed %d: %v: found %v, the twin %v", seed, law, got, want)
	}
	return rep.Counts[law] > 0
}

// TestTwins judges random programs twice. A law that hardly any of them breaks would make the comparison hollow.
func TestTwins(t *testing.T) {
	programs := effort.Of(10_000)
	for _, c := range []struct {
		name     string
		features randprog.Features
		least    [NumLaws]int // of 20,000 programs, so many have to break the law
	}{
		{"basic", randprog.Basic, [NumLaws]int{20, 80, 2000, 1000, 2000, 2000, 0, 150, 800, 800, 800, 800, 0}},
		{"all", randprog.All, [NumLaws]int{1000, 1000, 2000, 1000, 2000, 2000, 0, 300, 800, 800, 800, 800, 500}},
		{"effects", randprog.All | randprog.Effects, [NumLaws]int{1000, 1000, 2000, 500, 1000, 2000, 1000, 300, 800, 800, 800, 800, 500}},
		{"walked", randprog.Basic | randprog.Messages | randprog.Walked, [NumLaws]int{20, 80, 1000, 800, 1000, 1000, 0, 100, 500, 800, 400, 400, 50}},
		{"all walked", randprog.All | randprog.Walked, [NumLaws]int{1000, 1000, 2000, 1000, 2000, 2000, 0, 300, 800, 800, 800, 800, 500}},
		{"queues", randprog.All | randprog.Queues, [NumLaws]int{500, 500, 1000, 500, 1000, 1000, 0, 10, 300, 500, 400, 300, 300}},
		{"sessions", randprog.All | randprog.Sessions, [NumLaws]int{500, 500, 2000, 800, 2000, 2000, 0, 300, 400, 100, 400, 400, 500}},
		{"quiet sessions", randprog.Sessions, [NumLaws]int{0, 0, 1000, 500, 1000, 1000, 0, 0, 400, 100, 200, 200, 10}},
		{"sessions that share", randprog.All | randprog.Sessions | randprog.Shares, [NumLaws]int{300, 300, 1000, 500, 1000, 1000, 0, 100, 400, 50, 400, 200, 300}},
		{"queues and sessions", randprog.All | randprog.Queues | randprog.Sessions, [NumLaws]int{200, 200, 1000, 500, 1000, 1000, 0, 10, 300, 300, 400, 100, 300}},
		{"queues that share", randprog.All | randprog.Walked | randprog.Queues | randprog.Shares, [NumLaws]int{200, 200, 1000, 500, 1000, 1000, 0, 10, 300, 300, 400, 100, 300}},
		{"shares", randprog.All | randprog.Walked | randprog.Shares, [NumLaws]int{1000, 1000, 2000, 1000, 2000, 2000, 0, 300, 800, 100, 800, 800, 500}},
		{"policies", randprog.All | randprog.Policies | randprog.Shares, [NumLaws]int{100, 100, 500, 300, 500, 500, 0, 10, 100, 50, 100, 100, 100}},
		{"policies in sessions", randprog.All | randprog.Policies | randprog.Sessions | randprog.Queues | randprog.Shares, [NumLaws]int{50, 50, 300, 100, 300, 300, 0, 0, 50, 10, 100, 50, 50}},
		{"clocks", randprog.Clocks | randprog.Settings, [NumLaws]int{800, 800, 1000, 1000, 2000, 2000, 0, 80, 800, 800, 800, 800, 0}},
	} {
		t.Run(c.name, func(t *testing.T) {
			var broken [NumLaws]int
			m, rec, a, rep := engine.NewMachine(), &engine.Record{}, &Auditor{}, &Report{}
			for seed := range uint64(programs) {
				p := randprog.New(seed, c.features)
				p.Fairness = true
				if m.Run(p, rec); c.features&randprog.Sessions != 0 {
					rec = engine.Run(p) // with the replies, which tell when keepalives landed
				}
				a.Judge(rec, rep)
				for law := range NumLaws {
					if compareLaw(t, seed, law, rec, rep) {
						broken[law]++
					}
				}
			}
			for law := range NumLaws {
				if least := c.least[law] * programs / 20_000; broken[law] < least {
					t.Errorf("%v was broken by %d programs of %d, want at least %d", law, broken[law], programs, least)
				}
			}
		})
	}
}

// TestMeasureTwins compares holders, blocked and idle tick by tick.
func TestMeasureTwins(t *testing.T) {
	m, rec, a, rep := engine.NewMachine(), &engine.Record{}, &Auditor{}, &Report{}
	holders, idle, blocked := 0, 0, 0
	for seed := range uint64(effort.Of(10_000)) {
		m.Run(randprog.New(seed, randprog.All), rec)
		a.Judge(rec, rep)
		for tick := range rec.Last + 40 {
			first := engine.None
			for c := clientsOf(rec) - 1; c >= 0; c-- {
				want := twinHolds(rec, c, endOf(tick))
				if want {
					first = c
				}
				if rep.Holds(c, tick) != want {
					t.Fatalf("seed %d: after tick %d client %d holds: %v, the twin says %v", seed, tick, c, !want, want)
				}
			}
			if got := rep.HolderAt(tick); got != first {
				t.Fatalf("seed %d: holder after tick %d is %d, the twin says %d", seed, tick, got, first)
			}
		}
		checkIntervals(t, rep.Holders)
		if want := twinIdle(rec); rep.Idle != want {
			t.Fatalf("seed %d: idle %d, the twin says %d", seed, rep.Idle, want)
		}
		for c := range clientsOf(rec) {
			if want := twinBlocked(rec, c); rep.Blocked[c] != want {
				t.Fatalf("seed %d: client %d blocked %d, the twin says %d", seed, c, rep.Blocked[c], want)
			}
			if rep.Blocked[c] > 0 {
				blocked++
			}
		}
		holders += len(rep.Holders)
		if rep.Idle > 0 {
			idle++
		}
	}
	if holders < effort.Of(10_000) || idle < effort.Of(2000) || blocked < effort.Of(2000) {
		t.Errorf("%d holders, %d idle programs and %d blocked clients are too few to compare", holders, idle, blocked)
	}
}

func checkIntervals(t *testing.T, list []Interval) {
	t.Helper()
	for i, x := range list {
		if x.Start >= x.End {
			t.Fatalf("%v has no tick in it", x)
		}
		for _, y := range list[:i] {
			if y.Start > x.Start || y.Start == x.Start && y.Client >= x.Client || y.Client == x.Client && y.End >= x.Start {
				t.Fatalf("%v and %v are out of order, or one interval in two pieces", y, x)
			}
		}
	}
}

// TestIntervalTwins gives the interval laws denser records than the engine makes: many clients, many promises that begin
// and end at the same moments.
func TestIntervalTwins(t *testing.T) {
	a, rep := &Auditor{}, &Report{}
	var broken [NumLaws]int
	for seed := range uint64(effort.Of(10_000)) {
		rng := rand.New(rand.NewPCG(seed, 1))
		clients, servers := 2+rng.IntN(5), 1+rng.IntN(4)
		rec := &engine.Record{Program: &engine.Program{
			Settings: engine.Settings{Servers: servers, Quorum: 1 + rng.IntN(servers)},
			Clients:  make([]string, clients),
		}}
		moment := func() engine.Moment {
			return engine.Moment{Tick: engine.Tick(rng.IntN(6)), Seq: int32(rng.IntN(3))}
		}
		for range rng.IntN(16) {
			p := engine.Promise{Client: int32(rng.IntN(clients)), Server: int32(rng.IntN(servers)), Start: moment(), End: moment()}
			if p.End.Before(p.Start) {
				p.Start, p.End = p.End, p.Start
			}
			if rng.IntN(8) == 0 {
				p.End = engine.Never()
			}
			rec.Promises = append(rec.Promises, p)
			rec.Beliefs = append(rec.Beliefs, engine.Belief{Client: p.Client, Start: p.Start, End: p.End})
		}
		a.Judge(rec, rep)
		for _, law := range []Law{DoubleHold, DoubleBelief} {
			if compareLaw(t, seed, law, rec, rep) {
				broken[law]++
			}
		}
		if want := len(twinOverlap(rec)); int64(want) != rep.Counts[Overlap] {
			t.Fatalf("seed %d: overlap %d, the twin says %d", seed, rep.Counts[Overlap], want)
		} else if want > 0 {
			broken[Overlap]++
		}
	}
	for _, law := range []Law{Overlap, DoubleHold, DoubleBelief} {
		if broken[law] < effort.Of(2000) {
			t.Errorf("%v was broken by %d records only", law, broken[law])
		}
	}
}
