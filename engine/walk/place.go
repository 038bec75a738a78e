package walk

import (
	"math/bits"
	"slices"

	"dlock/engine"
)

// placeAlike gives the clients of each group places in an order that does not depend on which of them is which.
func (w *Walk) placeAlike(mask uint64) {
	a := &w.alike
	a.moved = false
	if len(a.groups) == 0 {
		return
	}
	for c := range a.to {
		a.to[c], a.from[c] = int32(c), int32(c)
	}
	w.tellApart(mask)
	for _, group := range a.groups {
		// Those who have the places are sorted where they are; the places themselves are the group's numbers, ascending.
		for i := 1; i < len(group); i++ {
			for k := i; k > 0; k-- {
				x, y := &a.from[group[k-1]], &a.from[group[k]]
				if a.sig[*x] <= a.sig[*y] {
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
func (w *Walk) tellApart(mask uint64) {
	a, l := &w.alike, &w.live
	for _, group := range a.groups {
		for _, i := range group {
			c := &w.world.Clients[i]
			active := l.active[i] && !c.Crashed
			st := w.world.Standing(i, 0)
			h := mix(0, flag(active, 1)|flag(c.Crashed, 2)|flag(st.Belief != engine.None && !w.beliefsAside, 4)|flag(w.waits[i] && !c.Crashed, 8))
			if active { // only what the snapshot tells of it, too
				for r := range w.resources {
					h = mix(h, l.rank.version(r, w.world.CopyOf(i, r).Version))
				}
				h = w.mixStanding(h, st, 0)
				for lock := int32(1); lock < w.locks; lock++ {
					st := w.world.Standing(i, lock)
					h = w.mixStanding(mix(h, flag(st.Belief != engine.None && !w.beliefsAside, 1)), st, lock)
				}
				h = mix(h, max(w.distance(c.PausedUntil), 0))
				if w.uses.observed {
					h = w.mixSights(h, i)
				}
			}
			for _, n := range a.holes[i] {
				if !w.holes[n].decided || mask&(1<<n) != 0 {
					h = mix(h, int64(w.holes[n].first)<<1|flag(w.holes[n].decided, 1))
				}
			}
			for sv := range w.world.Servers {
				if s := &w.world.Servers[sv]; w.matters(s) && s.Owner == i {
					h = mix(h, int64(sv))
				}
				for p := w.world.Held[int(i)*len(w.world.Servers)+sv]; p != engine.None; p = w.world.Chain[p] {
					if end := w.rec.Promises[p].End; w.world.Now.Before(end) {
						h = mix(h, w.distance(end.Tick))
					}
				}
			}
			a.sig[i] = h
		}
	}
	for _, q := range l.order {
		it := &w.world.Queue[q]
		step, more := it.Of, int64(it.Server)
		switch it.Kind {
		case engine.ItemPoll:
			t := &w.world.Trials[it.Of]
			step, more = t.Step, (w.distance(t.Until)<<4|int64(t.Had))*31+int64(t.Kept)
			if w.p.Steps[step].Tries > 0 {
				more = more*31 + int64(w.rec.Trials[t.Record].Polls)
			}
		case engine.ItemLand, engine.ItemReply, engine.ItemSilent, engine.ItemGiveUp:
			o := &w.world.Ops[it.Of]
			step = o.Step
			more = more<<16 | int64(o.Yes)<<12 | int64(o.No)<<8 | int64(o.Cast)<<4 | int64(o.Outcome)
			more = more*31 + w.distance(o.Sent.Tick)
		}
		if c := w.p.Steps[step].Client; c != engine.None && a.grouped[c] {
			h := mix(a.sig[c], int64(it.Kind)<<32|int64(a.place[step]))
			a.sig[c] = mix(mix(h, w.distance(it.Tick)), more)
		}
	}
}

// mixStanding takes what a snapshot tells of a standing into a signature.
func (w *Walk) mixStanding(h uint64, st *engine.Standing, lock int32) uint64 {
	wishes := w.uses.told && st.Belief == engine.None && st.Wants != 0
	h = mix(h, flag(st.Checked, 1)|flag(st.Watchdog != 0, 2)|flag(st.LossTold, 4)|flag(wishes, 8))
	return mix(h, w.live.rank.token(lock, st.Token))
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

// hole gives the hole that stands in the place of one.
func (a *alike) hole(h int32) int32 { return a.moveHole(h, a.to) }

// inHole gives the hole in whose place one stands.
func (a *alike) inHole(h int32) int32 { return a.moveHole(h, a.from) }

func (a *alike) moveHole(h int32, by []int32) int32 {
	if !a.moved || h < 0 || a.holeOf[h] < 0 {
		return h
	}
	c := a.holeOf[h]
	return a.holes[by[c]][slices.Index(a.holes[c], h)]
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
