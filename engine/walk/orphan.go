package walk

import (
	"slices"

	"dlock/engine"
)

// An attempt whose client does not hear of its quorum is an orphan, unless the votes are given back. A release can do that as
// long as the leases live, when nothing of the attempt is under way any more. So a walk, and its snapshots, know the
// attempts that a release may still keep from being orphans.

// mayBeOrphan tells whether an acquire that is under way did not hear of a quorum so far.
func (w *Walk) mayBeOrphan(o *engine.Op) bool { return int(o.Yes) < w.p.SettingsOf(o.Lock).Quorum }

// close judges an acquire of which nothing is under way any more.
func (w *Walk) close(o *engine.Op) {
	p := w.pastOf(o)
	p.closed = true
	if more := o.Cast - p.back - int32(w.p.SettingsOf(o.Lock).Quorum); w.mayBeOrphan(o) && more >= 0 {
		p.need, w.need = more+1, true
	}
}

// expectReleases looks at the attempts that only a release keeps from being orphans: whether their leases still allow it.
func (w *Walk) expectReleases() {
	if !w.need {
		return
	}
	w.need = false
	for i := range w.pasts {
		if p := &w.pasts[i]; p.need > 0 && (!w.uses.releases || w.releasable(int32(i)) < p.need) {
			p.need, w.orphan = 0, true
		}
		w.need = w.need || w.pasts[i].need > 0
	}
}

// releasable counts the votes of an attempt whose leases a release can still end.
func (w *Walk) releasable(attempt int32) int32 {
	n := int32(0)
	for sv := range int32(len(w.world.Servers)) {
		if w.wonHere(sv, attempt) != engine.None {
			n++
		}
	}
	return n
}

// wonHere gives the vote of an attempt for a server's lease that a release can still end, or None.
func (w *Walk) wonHere(sv, attempt int32) int32 {
	w.world.Settle(sv)
	if s := &w.world.Servers[sv]; w.p.SettingsOf(s.Lock).Judge == engine.JudgeServer && !s.Live {
		return engine.None
	}
	for _, v := range w.world.Won[sv] {
		if vote := &w.rec.Votes[v]; vote.Attempt == attempt && (!vote.Returned || vote.Late) {
			return v
		}
	}
	return engine.None
}

// Unreleased tells, at the end of a schedule, whether there is an attempt that a release could have kept from being an orphan.
func (w *Walk) Unreleased() bool {
	return slices.ContainsFunc(w.pasts, func(p past) bool { return p.need > 0 })
}

// saveOrphans writes the attempts that only a release keeps from being orphans. Nobody asks whose they are.
func (w *Walk) saveOrphans(out *writer) {
	var list [][]int32
	for i := range w.pasts {
		p := &w.pasts[i]
		if p.need == 0 {
			continue
		}
		entry := []int32{p.need}
		for sv := range int32(len(w.world.Servers)) {
			if w.wonHere(sv, int32(i)) != engine.None {
				entry = append(entry, sv)
			}
		}
		list = append(list, entry)
	}
	slices.SortFunc(list, slices.Compare)
	out.num(int64(len(list))<<1 | flag(w.orphan, 1))
	for _, entry := range list {
		out.num(int64(entry[0]))
		out.num(int64(len(entry) - 1))
		for _, sv := range entry[1:] {
			out.num(int64(sv))
		}
	}
}

func (w *Walk) loadOrphans(r *reader) {
	n := r.num()
	w.orphan = n&1 != 0
	for n >>= 1; n > 0; n-- {
		w.rec.Attempts = append(w.rec.Attempts, engine.Attempt{Client: engine.None, Step: engine.None, Trial: engine.None,
			Sent: w.world.Now, Decided: w.world.Now, Cast: engine.Never()})
		attempt := int32(len(w.rec.Attempts) - 1)
		w.addPasts()
		w.pasts[attempt], w.need = past{closed: true, need: int32(r.num())}, true
		for k := r.num(); k > 0; k-- {
			w.loadWon(int32(r.num()), attempt)
		}
	}
}

// saveAgain writes at which servers an acquire that may be an orphan has a vote that only a release can still give back.
func (w *Walk) saveAgain(out *writer, o *engine.Op) {
	var list []int32
	for sv := range int32(len(w.world.Servers)) {
		if v := w.wonHere(sv, o.Attempt); v != engine.None && !w.openVote(o, &w.rec.Votes[v]) && w.mayBeOrphan(o) {
			list = append(list, sv)
		}
	}
	out.num(int64(len(list)))
	for _, sv := range list {
		out.num(int64(sv))
	}
}

// loadWon makes a vote of an attempt for the lease that a server has.
func (w *Walk) loadWon(sv, attempt int32) {
	w.rec.Votes = append(w.rec.Votes, engine.Vote{Attempt: attempt, Server: sv, Kind: engine.VoteAgain, Holder: engine.None,
		Lease: w.world.Servers[sv].Lease, Applied: w.world.Now, Heard: engine.Forever})
	w.world.Won[sv] = append(w.world.Won[sv], int32(len(w.rec.Votes)-1))
}
