package walk

import "dlock/engine"

// heirs gives equal values equal indices: it lists the values that follow each one, which are few.
type heirs struct {
	first []int32 // by value: the last one made that follows it, 0 for none, else plus 1
	next  []int32 // by value: the one made before that follows the same, likewise
	roots []int32 // like first, for what follows no value (None) and the slots' own names (below None)
}

func (h *heirs) reset() { h.first, h.next, h.roots = h.first[:0], h.next[:0], h.roots[:0] }

// after gives where the list of those that follow a value begins.
func (h *heirs) after(prev int32) *int32 {
	if prev >= 0 {
		return &h.first[prev]
	}
	for len(h.roots) <= int(engine.None-prev) {
		h.roots = append(h.roots, 0)
	}
	return &h.roots[engine.None-prev]
}

// list lists the values that were made since.
func (h *heirs) list(values []engine.ValueNode) {
	for v := len(h.first); v < len(values); v++ {
		h.first = append(h.first, 0)
		last := h.after(values[v].Prev)
		h.next = append(h.next, *last)
		*last = int32(v) + 1
	}
}

// Known gives the index of a value that was made before, None if there is none.
func (w *Walk) Known(prev int32, text string) int32 {
	w.heirs.list(w.rec.Values)
	for v := *w.heirs.after(prev) - 1; v >= 0; v = w.heirs.next[v] - 1 {
		if w.rec.Values[v].Text == text {
			return v
		}
	}
	return engine.None
}

// Intern gives the index of a value, as it follows another one or, with what Record.Values says of it, stands for a slot.
func (w *Walk) Intern(prev int32, text string) int32 {
	if v := w.Known(prev, text); v != engine.None {
		return v
	}
	return w.world.Value(prev, text)
}

// Slots gives the values that the last snapshot named by number: a walk restored from it calls them by their slots, and
// Rebase turns what it made of them back into values of the state before.
func (w *Walk) Slots(dst []int32) []int32 { return append(dst, w.live.values...) }

// Adopt gives the values of a walk that a snapshot was just taken of the names that Restore would give them, so that
// it can go on in place of a restored one.
func (w *Walk) Adopt() {
	for _, v := range w.codec.values {
		*v = w.slotValue(w.live.slot(*v))
	}
}

// Rebase gives the value that v, of a walk restored from a snapshot, is in terms of the snapshot's slots, with texts as the
// clients that had other places write them.
func (w *Walk) Rebase(v int32, slots, moved []int32) int32 {
	n := w.rec.Values[v]
	prev := n.Prev
	switch {
	case prev < engine.None:
		return slots[slotBase-prev]
	case prev != engine.None:
		prev = w.Rebase(prev, slots, moved)
	}
	if len(moved) > 0 {
		n.Text = w.alike.text(w.p, n.Text, moved)
	} else if prev == n.Prev {
		return v
	}
	return w.Intern(prev, n.Text)
}

// slotBase is the Prev of the value that stands for slot 0; slot i has slotBase - i.
const slotBase int32 = -2

func (w *Walk) slotValue(n int64) int32 {
	if n == 0 {
		return engine.None
	}
	for int64(len(w.slots)) < n {
		w.slots = append(w.slots, w.Intern(slotBase-int32(len(w.slots)), ""))
	}
	return w.slots[n-1]
}

// slot gives a value's number in the snapshot, from 1; 0 is no value. No rule compares values, so which they are need not
// tell states apart.
func (l *liveSet) slot(v int32) int64 {
	if v == engine.None {
		return 0
	}
	for i, known := range l.values {
		if known == v {
			return int64(i) + 1
		}
	}
	l.values = append(l.values, v)
	return int64(len(l.values))
}
