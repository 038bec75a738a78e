package why

import (
	"cmp"
	"slices"

	"dlock/engine"
)

// Whole is what the answers about one run say together: one chain, and each change once.
type Whole struct {
	Chain   []Cause
	Changes []Tried // in the order in which they were tried
}

// Cause is a link of the chain.
type Cause struct {
	Link
	Leads  []Harm // the laws in whose chains it is
	Breaks []Harm // those that are broken by then
}

// Tried is a change with what it does to the laws that the answers are about.
type Tried struct {
	*Rerun
	Undoes, Leaves []Harm // no longer broken; still broken
	// Idle tells that every event comes out as before and every law is broken as often.
	Idle bool
	// Spare tells that a milder change of the same kind undoes as much.
	Spare bool
	// Within tells that it is about one lock of several, and that the same change at all of them undoes no more.
	Within bool
}

// Together puts answers about one run together, in their order.
func Together(answers []Answer) Whole {
	var w Whole
	places := map[Link]int{}
	for i := range answers {
		a := &answers[i]
		for j, l := range a.Chain {
			k, known := places[l]
			if !known {
				k = len(w.Chain)
				places[l] = k
				w.Chain = append(w.Chain, Cause{Link: l})
			}
			w.Chain[k].Leads = append(w.Chain[k].Leads, a.Harm)
			if j == a.Breach() {
				w.Chain[k].Breaks = append(w.Chain[k].Breaks, a.Harm)
			}
		}
	}
	slices.SortStableFunc(w.Chain, func(a, b Cause) int { return inOrder(a.Link, b.Link) })
	for i := range answers {
		for j := range answers[i].Reruns {
			w.try(answers, &answers[i].Reruns[j])
		}
	}
	for i := range w.Changes {
		c := &w.Changes[i]
		c.Spare = slices.ContainsFunc(w.Changes, func(o Tried) bool { return o.milder(c) })
		c.Within = c.Change.Lock != engine.None && slices.ContainsFunc(w.Changes, func(o Tried) bool {
			return o.Change.Lock == engine.None && len(o.Undoes) == 0 && o.Change.same(&c.Change)
		})
	}
	return w
}

// inOrder compares links by time.
func inOrder(a, b Link) int {
	return cmp.Or(cmp.Compare(a.At.Tick, b.At.Tick), cmp.Compare(a.At.Seq, b.At.Seq), cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Of, b.Of),
		cmp.Compare(a.Index, b.Index))
}

// try adds a change, unless it is there. The rerun of the first law that it undoes shows best what it does.
func (w *Whole) try(answers []Answer, r *Rerun) {
	c := Tried{Rerun: r, Idle: r.Same()}
	for i := range answers {
		harm := answers[i].Harm
		if n := r.Counts[harm]; n == 0 && !r.Lockout {
			c.Undoes = append(c.Undoes, harm)
		} else {
			c.Leaves = append(c.Leaves, harm)
			c.Idle = c.Idle && n == answers[i].Count
		}
	}
	c.Idle = c.Idle && len(c.Undoes) == 0
	k := slices.IndexFunc(w.Changes, func(o Tried) bool { return o.Change == r.Change })
	switch {
	case k < 0 && r.Change.Kind == "lock-delay" && !r.Helps() && len(c.Undoes) > 0:
		// The longest delay tried for a law that no delay undoes; the other laws have delays of their own.
	case k < 0:
		w.Changes = append(w.Changes, c)
	case !w.Changes[k].Helps() && r.Helps():
		w.Changes[k] = c
	}
}

func lacks[T comparable](has, of []T) bool {
	return slices.ContainsFunc(of, func(x T) bool { return !slices.Contains(has, x) })
}

// milder tells whether a change undoes all that another one of its kind does, with a lower setting, at one lock in place of all, or on
// one line.
func (c *Tried) milder(than *Tried) bool {
	a, b := &c.Change, &than.Change
	fence := func(k ChangeKind) bool { return k == "fencing" || k == "fence-at" }
	switch {
	case c.Rerun == than.Rerun || lacks(c.Undoes, than.Undoes) || lacks(than.New, c.New):
		return false
	case c.Robust() != than.Robust(): // a guard on every write stands for the same guard on one
		return c.Robust() && a.Kind == b.Kind && a.Lock == b.Lock
	case a.Kind == b.Kind && (a.Gated != b.Gated || a.Kind == LongerTTL):
		return len(c.Undoes) > len(than.Undoes) || a.ttl == b.ttl && a.Ticks < b.Ticks
	case a.Kind == "renew-deadline" && b.Kind == "renew-deadline":
		return a.Settings.Deadline == engine.DeadlineEarly
	case a.Kind == "reentrant" && b.Kind == "reentrant":
		return a.Settings.Reentrant && b.Settings.Counted
	case a.Lock != b.Lock && b.Lock != engine.None:
		return false
	case a.Lock != b.Lock && a.same(b), a.Kind == b.Kind && a.Line > 0 && b.Line == 0:
		return true
	case c.Harms() || a.Settings == b.Settings:
		return false
	case fence(a.Kind) && fence(b.Kind):
		return a.Settings.Fencing > engine.FencingOff && a.Settings.Fencing <= b.Settings.Fencing && a.Settings.FenceAt <= b.Settings.FenceAt
	case a.Kind == "lock-delay" && b.Kind == "lock-delay": // the smallest one that undoes the most
		return len(c.Undoes) > len(than.Undoes) || a.Settings.LockDelay < b.Settings.LockDelay
	}
	return false
}
