package walk

import (
	"cmp"
	"math/bits"
	"slices"

	"dlock/engine"
)

// placeAlike gives the clients of each group places in an order that does not depend on which of them is which.
func (w *Walk) placeAlike() {
	a := &w.alike
	a.moved = false
	if len(a.groups) == 0 {
		return
	}
	for c := range a.to {
		a.to[c], a.from[c] = int32(c), int32(c)
	}
	w.tellApart()
	for _, group := range a.groups {
		// Those who have the places are sorted where they are; the places themselves are the group's numbers, ascending.
		for i := 1; i < len(group); i++ {
			for k := i; k > 0; k-- {
				x, y := &a.from[group[k-1]], &a.from[group[k]]
				if a.sig[*x] < a.sig[*y] || a.sig[*x] == a.sig[*y] && w.compareRanked(*x, *y) <= 0 {
					break
				}
				*x, *y = *y, *x
				a.moved = true
			}
		}
		for _, c := range group {
			a.to[a.from[c]] = c
		}
	}
}

// tellApart computes the signatures of grouped clients. Equal ones are no fault: those two keep their order, and states that
// might have been one may stay two.
// A signature may use only what the snapshot holds.
func (w *Walk) tellApart() {
	a, l := &w.alike, &w.live
	for _, group := range a.groups {
		for _, i := range group {
			a.sig[i] = w.signature(i)
		}
	}
	for _, queue := range w.world.Waiters {
		for at, id := range queue {
			c := w.world.Ops[id].Client
			a.sig[c] = mix(a.sig[c], int64(at))
		}
	}
	for _, q := range l.order {
		it := &w.world.Queue[q.index]
		step, more := w.stepOf(it), int64(it.Server)
		c := w.p.Steps[step].Client
		if c == engine.None || !a.grouped[c] {
			continue
		}
		if ofOp(it) {
			o := &w.world.Ops[it.Of]
			more = more<<16 | int64(o.Yes)<<12 | int64(o.No)<<8 | int64(o.Cast)
		} else if ofTrial(it) && w.open(it.Of) {
			t := &w.world.Trials[it.Of]
			if more = w.distance(t.Until); w.p.Steps[step].Tries > 0 {
				more = more*31 + int64(w.rec.Trials[t.Record].Polls)
			}
		}
		// A sum, because the items are not sorted yet.
		a.sig[c] += mix(mix(mix(1, int64(it.Kind)<<32|int64(a.place[step])), w.distance(it.Tick)), more)
	}
}

// signature summarises a client without its queued work.
func (w *Walk) signature(i int32) uint64 {
	c, need := &w.world.Clients[i], &w.live.clients[i]
	h := mix(0, flag(need.present, 1)|flag(c.Crashed, 2))
	for lock := range w.locks {
		st := w.world.Standing(i, lock)
		h = mix(h, flag(st.Belief != engine.None && !w.beliefsAside, 1)|flag(need.present && st.Watchdog != 0, 2))
	}
	if need.present {
		h = mix(h, max(w.distance(c.PausedUntil), 0))
	}
	if w.uses.observed && need.asks {
		h = w.mixSights(h, i)
	}
	for _, n := range w.alike.holes[i] {
		if !w.holes[n].decided || w.live.holes&(1<<n) != 0 {
			h = mix(h, int64(w.holes[n].first)<<1|flag(w.holes[n].decided, 1))
		}
	}
	for sv := range w.world.Servers {
		if s := &w.world.Servers[sv]; s.Live && s.Owner == i {
			h = mix(h, int64(sv))
		}
		if p := w.world.LastPromise(i, int32(sv)); p != engine.None {
			h = mix(h, w.distance(w.rec.Promises[p].End.Tick))
		}
	}
	return h
}

// compareRanked orders two clients of equal signature by what a snapshot keeps only the order of.
func (w *Walk) compareRanked(x, y int32) (order int) {
	if w.live.clients[x].token && w.live.clients[y].token {
		order = cmp.Compare(w.world.Standing(x, 0).Token, w.world.Standing(y, 0).Token)
	}
	if w.live.clients[x].copies && w.live.clients[y].copies {
		order = cmp.Or(order, cmp.Compare(w.world.CopyOf(x, 0).Version, w.world.CopyOf(y, 0).Version))
	}
	return order
}

// distance is how far a tick is from the present; Forever has a distance of its own.
func (w *Walk) distance(t engine.Tick) int64 {
	if t == engine.Forever {
		return int64(engine.Forever)
	}
	return int64(t - w.world.Now.Tick)
}

func flag(on bool, n int64) int64 {
	if on {
		return n
	}
	return 0
}

// mix takes a number into a signature.
func mix(h uint64, n int64) uint64 {
	h = (h ^ uint64(n)) * 0x9e3779b97f4a7c15
	return h ^ h>>29
}

// client gives the place of a client, or of an owner.
func (a *alike) client(c int32) int32 {
	if !a.moved || c < 0 || int(c) >= len(a.to) {
		return c
	}
	return a.to[c]
}

// inClient gives the client that has a place.
func (a *alike) inClient(n int32) int32 {
	if !a.moved {
		return n
	}
	return a.from[n]
}

// moveSession returns the session of the client that a session's client is moved to or from.
func (a *alike) moveSession(p *engine.Program, session int32, by []int32) int32 {
	if !a.moved || session <= 0 || int(p.Sessions[session-1]) >= len(by) {
		return session
	}
	return p.SessionOf(by[p.Sessions[session-1]])
}

// clients gives the places of clients that are bits of a word.
func (a *alike) clients(set uint64) uint64 {
	if !a.moved {
		return set
	}
	moved := uint64(0)
	for ; set != 0; set &= set - 1 {
		moved |= 1 << a.to[bits.TrailingZeros64(set)]
	}
	return moved
}

// step gives the step that stands in the place of one.
func (a *alike) step(p *engine.Program, i int32) int32 {
	if c := p.Steps[i].Client; a.moved && c != engine.None && a.to[c] != c {
		return a.steps[a.to[c]][a.place[i]]
	}
	return i
}

// line gives the line that stands in the place of one of a client's; 0 is no line.
func (a *alike) line(p *engine.Program, c, line int32) int32 {
	if !a.moved || c == engine.None || a.to[c] == c || line == 0 {
		return line
	}
	return p.Steps[a.step(p, a.lines[line])].Line
}

// inHole gives the hole in whose place one stands.
func (a *alike) inHole(h int32) int32 {
	if !a.moved || h < 0 || a.holeOf[h] < 0 {
		return h
	}
	c := a.holeOf[h]
	return a.holes[a.from[c]][slices.Index(a.holes[c], h)]
}

// text gives what those who had the places of others write for a text.
func (a *alike) text(p *engine.Program, t string, from []int32) string {
	i, written := a.texts[t]
	if !written {
		return t
	}
	if c := p.Steps[i].Client; from[c] != c {
		i = a.steps[from[c]][a.place[i]]
	}
	return p.Texts[p.Steps[i].Text]
}

// Moved appends, if the last snapshot gave clients other places than their own, who had each of them.
func (w *Walk) Moved(dst []int32) []int32 {
	if !w.alike.moved {
		return dst
	}
	return append(dst, w.alike.from...)
}

// PlacedSet gives the places that the last snapshot gave to clients, which are bits of a word.
func (w *Walk) PlacedSet(clients uint64) uint64 { return w.alike.clients(clients) }

// PlacedStep gives the step that stands, by the last snapshot, in the place of one.
func (w *Walk) PlacedStep(step int32) int32 { return w.alike.step(w.p, step) }

// LineAs gives the source line at which a client does what another one, whose place it has, does at a line.
func (w *Walk) LineAs(line int32, who []int32) int32 {
	a := &w.alike
	i, known := a.lines[line]
	if !known {
		return line
	}
	if c := w.p.Steps[i].Client; c != engine.None && who[c] != c {
		i = a.steps[who[c]][a.place[i]]
	}
	return w.p.Steps[i].Line
}

// HoleAs is LineAs for holes.
func (w *Walk) HoleAs(h int32, who []int32) int32 {
	if c := w.alike.holeOf[h]; c >= 0 {
		return w.alike.holes[who[c]][slices.Index(w.alike.holes[c], h)]
	}
	return h
}
