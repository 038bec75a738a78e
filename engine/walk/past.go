package walk

import (
	"cmp"
	"slices"

	"dlock/engine"
)

// Acquires whose messages take time are judged as they go: a grant's place among the others is the moment of its quorum, which
// lies before the moment at which it is heard of, and an attempt can be an orphan only when nothing of it is under way any more.
// So a walk, and its snapshots, know what of that past still matters.

// past is what is known of an attempt.
type past struct {
	castSeq  int64       // the place of its quorum among those of the others
	quorumAt engine.Tick // the tick of its quorum
	before   int64       // the highest token of the grants that are known and whose quorum came before, 0 for none
	after    []known     // those whose quorum came after, except where one that came no later has no higher token
	judged   bool        // it was granted, and its token is final and was compared
	closed   bool        // nothing of it is under way any more
	landed   int32       // servers that have voted, for or against
	overtook bool        // its quorum came while somebody who had come earlier still waited
}

// known is a grant that is known: its token and the tick of its quorum.
type known struct {
	token int64
	at    engine.Tick
}

// add keeps a grant, unless one that came no later has no higher token: then it makes no difference. Those that it makes
// none of the difference for are dropped.
func add(list []known, g known) []known {
	for _, k := range list {
		if k.at <= g.at && k.token <= g.token {
			return list
		}
	}
	kept := make([]known, 0, len(list)+1)
	for _, k := range list {
		if k.at < g.at || k.token < g.token {
			kept = append(kept, k)
		}
	}
	kept = append(kept, g)
	slices.SortFunc(kept, func(a, b known) int { return cmp.Compare(a.at, b.at) })
	return kept
}

// inOrder tells whether the acquire's grant, if it gets one or has one, is still to be compared with others.
func (w *Walk) inOrder(o *engine.Op) bool {
	return int(o.Cast) >= w.p.SettingsOf(o.Lock).Quorum && !o.Again && !w.pastOf(o).judged && (!o.Decided || o.Outcome == engine.Granted)
}

// pastOf gives the past of an acquire.
func (w *Walk) pastOf(o *engine.Op) *past { return &w.pasts[o.Attempt] }

// addPasts gives a past to attempts that are new.
func (w *Walk) addPasts() {
	for len(w.pasts) < len(w.rec.Attempts) {
		w.pasts = append(w.pasts, past{})
	}
}

// QuorumCast notes the moment of an acquire's quorum.
func (w *Walk) QuorumCast(attempt int32) {
	w.addPasts()
	w.casts++
	p := &w.pasts[attempt]
	p.castSeq, p.quorumAt, p.before = w.casts, w.world.Now.Tick, w.Granted[w.rec.Attempts[attempt].Lock]
}

// VoteBack implements engine.Walker. A walk reads what became of a vote from the record.
func (w *Walk) VoteBack(int32) {}

// Settled judges what the last piece of work settled: the earliest tick of the quorum of a grant whose token is no higher than
// that of one whose quorum came before, Forever for none, and whether an attempt is an orphan. It keeps Granted.
func (w *Walk) Settled() (regress engine.Tick, orphan bool) {
	w.addPasts()
	if w.uses.fairness {
		w.noteWants()
	}
	regress = engine.Forever
	for i := w.settledOps; i < len(w.world.Ops); i++ {
		o := &w.world.Ops[i]
		if o.Verb != engine.Acquire || w.pastOf(o).closed {
			if i == w.settledOps {
				w.settledOps++
			}
			continue
		}
		if o.Wait && !o.Decided && w.awaited(o) {
			continue
		}
		now, later := w.underWay(o)
		if o.Decided && o.Outcome == engine.Granted && !w.pastOf(o).judged && !now {
			regress = min(regress, w.compare(o))
		}
		if !now && !later {
			w.close(o)
		}
	}
	w.reviewSuspects()
	orphan, w.orphan = w.orphan, false
	return regress, orphan
}

// awaited reports whether an operation's client is still in the life in which it sent it.
func (w *Walk) awaited(o *engine.Op) bool {
	c := &w.world.Clients[o.Client]
	return !c.Crashed && c.Life == o.Life
}

// close judges an acquire of which nothing is under way any more.
func (w *Walk) close(o *engine.Op) {
	p := w.pastOf(o)
	p.closed = true
	if p.overtook && o.Outcome == engine.Granted && !o.Again && !w.rec.Attempts[o.Attempt].Upgrade {
		w.fairness.broken = true
	}
	w.suspect(o)
}

// underWay tells whether something of an operation is due in this tick, or later.
func (w *Walk) underWay(o *engine.Op) (now, later bool) {
	for i := range w.world.Queue {
		it := &w.world.Queue[i]
		switch {
		case it.Kind != engine.ItemLand && it.Kind != engine.ItemReply && it.Kind != engine.ItemSilent,
			it.Of != o.ID,
			it.Kind != engine.ItemLand && w.world.Clients[o.Client].Crashed:
		case it.Tick == w.world.Now.Tick:
			now = true
		default:
			later = true
		}
	}
	return now, later
}

// compare compares a grant with those of the same lock that are known, and tells those that are not about it.
func (w *Walk) compare(g *engine.Op) (regress engine.Tick) {
	mine := w.pastOf(g)
	mine.judged, regress = true, engine.Forever
	if g.Again {
		return regress
	}
	if g.Token <= mine.before {
		regress = mine.quorumAt
	}
	for _, k := range mine.after {
		if k.token <= g.Token {
			regress = min(regress, k.at)
		}
	}
	w.Granted[g.Lock] = max(w.Granted[g.Lock], g.Token)
	for i := range w.world.Ops {
		o := &w.world.Ops[i]
		if o.Verb != engine.Acquire || o == g || o.Lock != g.Lock || !w.inOrder(o) {
			continue
		}
		if p := w.pastOf(o); p.castSeq > mine.castSeq {
			p.before = max(p.before, g.Token)
		} else {
			p.after = add(p.after, known{g.Token, mine.quorumAt})
		}
	}
	return regress
}

// past encodes the past of an acquire that is not closed.
func (c *codec) past(o *engine.Op) {
	p := c.pastOf(o)
	if c.uses.fairness {
		c.flag(&p.overtook)
		c.int32(&p.landed)
	}
	if c.flag(&p.judged); !c.inOrder(o) {
		return
	}
	if rank := c.num(c.castRank(o)); c.load {
		p.castSeq, c.casts = rank, max(c.casts, rank)
	}
	c.tick(&p.quorumAt)
	c.token(o.Lock, &p.before)
	for i := range list(c, &p.after) {
		c.token(o.Lock, &p.after[i].token)
		c.tick(&p.after[i].at)
	}
}

// castRank returns the position of an acquire's quorum among those that are still to be compared.
func (c *codec) castRank(o *engine.Op) int64 {
	rank := int64(1)
	for _, i := range c.live.ops {
		if p := &c.world.Ops[i]; p.Verb == engine.Acquire && p.Lock == o.Lock && c.inOrder(p) && !c.pastOf(p).closed &&
			c.pastOf(p).castSeq < c.pastOf(o).castSeq {
			rank++
		}
	}
	return rank
}
