package walk

import "dlock/engine"

// ranks replaces versions, and tokens where that is sound, by their order: rules compare them and give out higher ones,
// so only the order tells states apart. Those of another resource or lock come behind all of the one before.
type ranks struct {
	versions []int64
	tokens   []int64
	exact    bool // tokens stand as they are
	fromZero bool // version 0 of every resource keeps its number, since a restarted client has it again
}

// apart keeps the numbers of different locks and resources apart: none is as large.
func apart(of int32, n int64) int64 { return int64(of)<<48 | n }

func (r *ranks) version(resource int32, n int64) int64 {
	rank := order(r.versions, apart(resource, n))
	if r.fromZero {
		rank -= order(r.versions, apart(resource, 0))
	}
	return rank
}

func (r *ranks) token(lock int32, n int64) int64 {
	if r.exact || n <= 0 {
		return n
	}
	return order(r.tokens, apart(lock, n))
}

// addVersion and addToken list what is to have a rank.
func (r *ranks) addVersion(resource int32, n int64) {
	r.versions = insert(r.versions, apart(resource, n))
}

func (r *ranks) addToken(lock int32, n int64) {
	if !r.exact && n > 0 {
		r.tokens = insert(r.tokens, apart(lock, n))
	}
}

func order(sorted []int64, n int64) int64 {
	for i, known := range sorted {
		if known == n {
			return int64(i)
		}
	}
	return -1
}

// insert keeps a short list sorted and without repetition.
func insert(sorted []int64, n int64) []int64 {
	i := len(sorted)
	for i > 0 && sorted[i-1] >= n {
		if sorted[i-1] == n {
			return sorted
		}
		i--
	}
	if i == len(sorted) {
		return append(sorted, n)
	}
	sorted = append(sorted, 0)
	copy(sorted[i+1:], sorted[i:])
	sorted[i] = n
	return sorted
}

// saveRanks collects the versions and tokens that the snapshot will name. Tokens keep their numbers where several counters
// run, or where one can start again: there their distances matter.
func (w *Walk) saveRanks(l *liveSet) {
	r := &l.rank
	l.values, r.fromZero = l.values[:0], w.uses.restarts
	r.versions, r.tokens, r.exact = append(r.versions[:0], 0), append(r.tokens[:0], 0), w.uses.counters
	for i := range w.world.Resources {
		of := &w.world.Resources[i]
		if i > 0 {
			r.addVersion(int32(i), 0)
		}
		r.addVersion(int32(i), of.Version)
		guard := w.p.GuardOf(int32(i))
		r.addToken(guard, w.Accepted[i])
		r.addToken(guard, of.Highest)
		r.addToken(guard, of.Accepted)
	}
	for i := range w.locks {
		r.addToken(i, w.Granted[i])
		r.addToken(i, w.world.Ordered[i])
	}
	for c := range w.world.Clients {
		if !l.active[c] || w.world.Clients[c].Crashed {
			continue
		}
		for i := range w.world.Resources {
			r.addVersion(int32(i), w.world.CopyOf(int32(c), int32(i)).Version)
		}
		for i := range w.locks {
			r.addToken(i, w.world.Standing(int32(c), i).Token)
		}
	}
	for sv := range w.world.Servers {
		w.world.Settle(int32(sv))
		s := &w.world.Servers[sv]
		r.addToken(s.Lock, s.Token)
		if w.matters(s) {
			r.addToken(s.Lock, w.rec.Leases[s.Lease].Token)
		}
	}
	for _, i := range l.ops {
		w.rankOp(r, &w.world.Ops[i])
	}
	for _, q := range l.order {
		if it := &w.world.Queue[q]; it.Kind == engine.ItemReply && it.Arg >= 0 {
			r.addToken(w.world.Ops[it.Of].Lock, w.world.Answers[it.Arg].Token)
		}
	}
}

// rankOp collects those of an operation.
func (w *Walk) rankOp(r *ranks, o *engine.Op) {
	r.addToken(o.Lock, o.Token)
	r.addToken(o.Lock, o.Best)
	r.addToken(o.Lock, o.Number)
	switch o.Verb {
	case engine.Acquire:
		if w.inOrder(o) {
			p := w.pastOf(o)
			r.addToken(o.Lock, p.before)
			for _, k := range p.after {
				r.addToken(o.Lock, k.token)
			}
		}
		for v := o.First; v < int32(len(w.rec.Votes)); v++ {
			if w.openVote(o, &w.rec.Votes[v]) {
				r.addToken(o.Lock, w.rec.Votes[v].Token)
			}
		}
	case engine.Read:
		rd := &w.rec.Reads[o.Index]
		r.addVersion(rd.Of, rd.Version)
		r.addToken(o.Lock, rd.Token)
	case engine.Append, engine.Write, engine.Do:
		wr := &w.rec.Writes[o.Index]
		r.addVersion(wr.Of, wr.Base)
		r.addVersion(wr.Of, wr.Version)
		r.addToken(o.Lock, wr.Token)
	}
}
