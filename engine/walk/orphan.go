package walk

import (
	"cmp"
	"slices"

	"dlock/engine"
)

// suspect is a closed attempt that is an orphan if enough of its votes are never given back. A release can still give a vote back as
// long as its lease lives. Nobody asks whose attempt it is.
type suspect struct {
	need    int32   // so many more votes that count make it an orphan
	granted bool    // its client heard of it, so a vote counts only if its session outlives that client
	votes   []int32 // in the record: those that may still change, by place
}

// suspect starts to watch an acquire that has just been closed, if it may be an orphan.
func (w *Walk) suspect(o *engine.Op) {
	quorum := int32(w.p.SettingsOf(o.Lock).Quorum)
	s := suspect{need: quorum, granted: o.Yes >= quorum}
	if o.Cast < quorum || s.granted && (o.Session == 0 || !w.uses.outlived) {
		return
	}
	for i := o.Last; i != engine.None; i = w.rec.Votes[i].Before {
		if w.rec.Votes[i].Lease != engine.None {
			s.votes = append(s.votes, i)
		}
	}
	slices.SortFunc(s.votes, w.byPlace)
	w.suspects = append(w.suspects, s)
}

func (w *Walk) placeOf(v *engine.Vote) int32 {
	return w.nthPlace(v.Server, w.rec.Leases[v.Lease].Place)
}

func (w *Walk) byPlace(x, y int32) int {
	return cmp.Compare(w.placeOf(&w.rec.Votes[x]), w.placeOf(&w.rec.Votes[y]))
}

// releasable reports whether a release can still end the lease that a vote won.
func (w *Walk) releasable(vote, part int32) bool {
	w.world.Settle(part)
	return w.contested(&w.world.Servers[part]) && slices.Contains(w.world.Won[part], vote)
}

func (w *Walk) counts(s *suspect, vote int32) bool {
	return !s.granted || w.rec.Leases[w.rec.Votes[vote].Lease].Outlived != engine.Never()
}

// reviewSuspects drops the votes that can no longer change, and the suspects that this decides.
func (w *Walk) reviewSuspects() {
	open := w.suspects[:0]
	for _, s := range w.suspects {
		s.votes = slices.DeleteFunc(s.votes, func(i int32) bool {
			switch v := &w.rec.Votes[i]; {
			case v.Freed, v.Returned && !v.Late:
			case (w.uses.releases || s.granted) && w.releasable(i, w.placeOf(v)):
				return false
			case w.counts(&s, i):
				s.need--
			}
			return true
		})
		if s.need <= 0 {
			w.orphan = true
		} else if int(s.need) <= len(s.votes) {
			open = append(open, s)
		}
	}
	w.suspects = open
}

// Unreleased tells, at the end of a schedule, whether there is an attempt that a release could have kept from being an orphan.
func (w *Walk) Unreleased() bool {
	return slices.ContainsFunc(w.suspects, func(s suspect) bool {
		for _, vote := range s.votes {
			if w.counts(&s, vote) {
				s.need--
			}
		}
		return s.need <= 0
	})
}

func (c *codec) orphans() {
	if !c.is(c.orphan || len(c.suspects) > 0) {
		return
	}
	compare := func(a, b suspect) int {
		return cmp.Or(cmp.Compare(a.need, b.need), cmp.Compare(flag(a.granted, 1), flag(b.granted, 1)), slices.CompareFunc(a.votes, b.votes, c.byPlace))
	}
	slices.SortFunc(c.suspects, compare)
	c.suspects = slices.CompactFunc(c.suspects, func(a, b suspect) bool { return compare(a, b) == 0 })
	c.flag(&c.orphan)
	for i := range list(c, &c.suspects) {
		s := &c.suspects[i]
		c.int32(&s.need)
		c.flag(&s.granted)
		for k := range list(c, &s.votes) {
			if c.load {
				s.votes[k] = push(&c.rec.Votes, engine.Vote{Attempt: engine.None, Kind: engine.VoteYes, Holder: engine.None, Before: engine.None})
			}
			c.voteLease(s.votes[k])
		}
	}
}
