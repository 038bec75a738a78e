package walk

import (
	"math"

	"dlock/engine"
)

// fairness judges the law unfair incrementally: at each quorum, it looks for another client that came earlier and still waits.
type fairness struct {
	wants  []want // by trial*locks+lock
	votes  int    // of the record, that were read
	casts  int64  // that were judged
	broken bool
}

// want is from when a quorum of servers has a trial's request until a quorum votes for it or it loses its place.
type want struct{ came, ends engine.Moment }

func (w *Walk) want(trial, lock int32) *want {
	f := &w.fairness
	for len(f.wants) < len(w.rec.Trials)*int(w.locks) {
		f.wants = append(f.wants, want{engine.Never(), engine.Never()})
	}
	return &f.wants[trial*w.locks+lock]
}

func (w *Walk) wantOf(attempt int32) *want {
	return w.want(w.rec.Attempts[attempt].Trial, w.rec.Attempts[attempt].Lock)
}

func lower(m *engine.Moment, to engine.Moment) {
	if to.Before(*m) {
		*m = to
	}
}

// noteWants reads what the record has gained, and marks the attempts whose quorum overtook somebody.
func (w *Walk) noteWants() {
	f := &w.fairness
	for ; f.votes < len(w.rec.Votes); f.votes++ {
		v := &w.rec.Votes[f.votes]
		a, p := &w.rec.Attempts[v.Attempt], &w.pasts[v.Attempt]
		if v.Applied == engine.Never() || w.p.Steps[a.Step].Wait {
			continue
		}
		if p.landed++; int(p.landed) == w.p.SettingsOf(a.Lock).Quorum {
			lower(&w.wantOf(v.Attempt).came, v.Applied)
		}
	}
	for i := range w.rec.Places {
		p := &w.rec.Places[i]
		if lower(&w.wantOf(p.Attempt).came, p.Joined); p.Ended == engine.PlaceOver || p.Ended == engine.PlaceDeadlock {
			lower(&w.wantOf(p.Attempt).ends, p.End)
		}
	}
	for ; f.casts < w.casts; f.casts++ {
		attempt := int32(len(w.pasts) - 1)
		for w.pasts[attempt].castSeq != f.casts+1 {
			attempt--
		}
		lower(&w.wantOf(attempt).ends, w.rec.Attempts[attempt].Cast)
		w.pasts[attempt].overtook = w.overtakes(&w.rec.Attempts[attempt])
	}
}

func (w *Walk) overtakes(a *engine.Attempt) bool {
	if w.resources > 1 && !w.p.Locks[a.Lock].Fairness || w.rec.Trials[a.Trial].Ended.Before(a.Cast) {
		return false
	}
	came := w.want(a.Trial, a.Lock).came
	for i := range w.rec.Trials {
		t, other := &w.rec.Trials[i], w.want(int32(i), a.Lock)
		if t.Client != a.Client && other.came.Before(came) && a.Cast.Before(other.ends) && a.Cast.Before(t.Ended) {
			return true
		}
	}
	return false
}

// wants encodes an open trial's position in the order of arrival, for each of its locks.
func (c *codec) wants(trial int32, s *engine.Step) {
	for lock := range c.p.LocksOf(s) {
		mine := c.want(trial, lock)
		if c.happened(&mine.ends); !c.is(mine.came != engine.Never()) {
			continue
		}
		rank := int64(0)
		for _, t := range c.live.trials {
			rank += flag(c.open(t) && c.want(c.world.Trials[t].Record, lock).came.Before(mine.came), 1)
		}
		if rank = c.num(rank); c.load {
			mine.came = engine.Moment{Tick: math.MinInt64, Seq: int32(rank)}
		}
	}
}
