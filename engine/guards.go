package engine

// Guard is a set of what the resource looks at when a write lands.
type Guard uint16

// The resource-side guards.
const (
	GuardVersion Guard = 1 << iota
	GuardLock
	GuardBefore
	GuardOnce // of an effect
)

// guards says of each guard, in the order of the bits, its word in the language and whether it takes a write.
var guards = [...]struct {
	word  string
	takes func(w *World, o *Op, s *Step, wr *WriteOp) bool
}{
	{"version", func(w *World, _ *Op, _ *Step, wr *WriteOp) bool { return wr.Base == w.Resources[wr.Of].Version }},
	{"lock", func(w *World, o *Op, _ *Step, _ *WriteOp) bool { return w.holds(o) }},
	{"before", func(w *World, o *Op, s *Step, _ *WriteOp) bool {
		if s.BeforePlus {
			return w.Now.Tick < s.Before+o.Sent.Tick
		}
		return w.Now.Tick < s.Before
	}},
	{"once", func(w *World, _ *Op, _ *Step, wr *WriteOp) bool {
		return wr.Verb != Do || !w.Effect(wr.Of, wr.Effect).Known
	}},
}

// Guards lists every guard.
func Guards() []Guard {
	all := make([]Guard, len(guards))
	for i := range all {
		all[i] = 1 << i
	}
	return all
}

// String gives the word of the language for one guard.
func (g Guard) String() string {
	for i := range guards {
		if g == 1<<i {
			return guards[i].word
		}
	}
	return ""
}

// Words lists the guards of a set.
func (g Guard) Words() []string {
	var words []string
	for i := range guards {
		if g&(1<<i) != 0 {
			words = append(words, guards[i].word)
		}
	}
	return words
}

// Guard gives the guard that refused a write; "" for another reason.
func (r Reason) Guard() string {
	if r < ReasonVersion || r == ReasonValue {
		return ""
	}
	return guards[r-ReasonVersion].word
}
