package mutate

import (
	"cmp"
	"slices"

	"dlock/dsl"
	"dlock/engine"
	"dlock/internal/source/duration"
	"dlock/internal/source/edit"
	"dlock/internal/source/numbers"
)

// Kind says what a change does to a schedule.
type Kind uint8

// The kinds of changes.
const (
	Moved   Kind = iota // a number is one more or one less; a time also one unit of the file
	Dropped             // a line is gone, with its blocks
	Swapped             // two neighbouring lines of one tick have changed places
	Turned              // a setting has another of its words
)

// String gives the word that JSON has.
func (k Kind) String() string { return [...]string{"moved", "dropped", "swapped", "turned"}[k] }

// Change is a small change of a schedule.
type Change struct {
	Kind  Kind
	Line  int
	Was   string // the words that it changes, as the file has them
	Is    string // what stands there instead; "" for a line that is dropped
	Other int    // Swapped: the line of the other, whose words are Is

	block int // whose lines it changes, -1 for those of the top level, which all blocks have
	edits []edit.Edit
}

// finder lists the changes of a text.
type finder struct {
	doc   *edit.Doc
	ticks []map[int]engine.Tick // by run that was played: when the step of a line comes, or how long after its outcome
	block int                   // whose lines it goes through, -1 for the top level
	seen  int                   // blocks so far
	all   []Change

	unit   int64           // by which times move, besides by 1
	times  map[[2]int]bool // the line and column of each literal that is a time
	millis bool            // the file has units
}

func newFinder(text string) *finder { return &finder{doc: edit.Read(text), block: -1} }

// scale makes the times of a script move by a unit too: in a file in milliseconds, one tick rarely alters anything.
func (f *finder) scale(script *dsl.Script, unit engine.Tick) {
	f.unit, f.millis, f.times = int64(unit), script.Millis, map[[2]int]bool{}
	for _, n := range numbers.TimeLiterals(script) {
		f.times[[2]int{n.At.Start.Line, n.At.Start.Col}] = true
	}
}

// lines goes through the lines of a block.
func (f *finder) lines(list []*dsl.Statement) {
	for _, s := range list {
		if edit.IsMeta(s) || edit.Is(s, "scenario") {
			continue
		}
		if !edit.IsBlock(s) && !edit.Is(s, "steps") {
			f.numbers(s)
			f.settings(s)
			f.add(s, Change{Kind: Dropped, Was: f.words(s), edits: []edit.Edit{edit.Drop(s)}})
		}
		if edit.IsBlock(s) {
			f.block = f.seen
			f.seen++
		}
		for _, b := range s.Blocks {
			f.lines(b)
		}
		if edit.IsBlock(s) {
			f.block = -1
		}
	}
	f.swaps(list)
}

func (f *finder) add(s *dsl.Statement, c Change) {
	c.Line, c.block = s.Tokens[0].At.Line, f.block
	f.all = append(f.all, c)
}

// words gives the first line of a statement without its comment.
func (f *finder) words(s *dsl.Statement) string {
	words := f.doc.Old(edit.Tokens(s.Tokens, ""))
	if len(s.Blocks) > 0 {
		words += " … }"
	}
	return words
}

// numbers moves each number of a line. The values of a hole say which members there are, and stay.
func (f *finder) numbers(s *dsl.Statement) {
	t := s.Tokens
	for i := 0; i < len(t); i++ {
		if t[i].Text == "any" {
			i = behindHole(t, i+1) - 1
			continue
		}
		n, ok := edit.Value(t[i])
		if !ok {
			continue
		}
		from := max(i-1, 0)
		if from > 0 && t[from].Text == "=" {
			from--
		}
		before := f.doc.Text[t[from].At.Offset:t[i].At.Offset]
		values := []int64{n + 1, n - 1}
		isTime := edit.HasUnit(t[i]) || f.times[[2]int{t[i].At.Line, t[i].At.Col}]
		if isTime && f.unit > 1 {
			values = append(values, n+f.unit, n-f.unit)
		}
		for _, v := range values {
			if v >= 0 {
				is := duration.Format(v, f.millis && isTime)
				f.add(s, Change{Kind: Moved, Was: before + t[i].Text, Is: before + is, edits: []edit.Edit{edit.Tokens(t[i:i+1], is)}})
			}
		}
	}
}

// behindHole gives the token behind the values of a hole: LO..HI, X, Y step K.
func behindHole(t []dsl.Token, i int) int {
	is := func(sign string) bool { return i < len(t) && t[i].Text == sign }
	bound := func() {
		if is("-") {
			i++
		}
		i++
	}
	for bound(); is("..") || is(","); bound() {
		i++
	}
	if is("step") {
		i++
		bound()
	}
	return min(i, len(t))
}

// settings gives each setting of a line its other words.
func (f *finder) settings(s *dsl.Statement) {
	t := s.Tokens
	for i := range t {
		placed := i == 0 || t[0].Text == "lock" && i > 1 // a lock may be called as a setting is
		if !placed || i+1 == len(t) || t[i+1].Text == "any" {
			continue
		}
		to := i + 2
		if i == 0 {
			to = len(t) // its value may be a formula
		}
		for _, w := range dsl.SettingWords(t[i].Text) {
			if w != "number" && w != "text" && w != t[i+1].Text {
				f.add(s, Change{Kind: Turned, Was: f.doc.Old(edit.Tokens(t[i:to], "")), Is: t[i].Text + " " + w, edits: []edit.Edit{edit.Tokens(t[i+1:to], w)}})
			}
		}
	}
}

// swaps exchanges lines that come next to each other at one tick of some run. Lines of other ticks may stand between them.
func (f *finder) swaps(list []*dsl.Statement) {
	type pair struct{ a, b int }
	var pairs []pair
	seen := map[pair]bool{}
	for _, ticks := range f.ticks {
		var steps []int
		for i, s := range list {
			if _, is := ticks[s.Tokens[0].At.Line]; is {
				steps = append(steps, i)
			}
		}
		tick := func(i int) engine.Tick { return ticks[list[i].Tokens[0].At.Line] }
		slices.SortStableFunc(steps, func(a, b int) int { return cmp.Compare(tick(a), tick(b)) })
		for i := 1; i < len(steps); i++ {
			if p := (pair{steps[i-1], steps[i]}); tick(p.a) == tick(p.b) && !seen[p] {
				seen[p] = true
				pairs = append(pairs, p)
			}
		}
	}
	slices.SortFunc(pairs, func(x, y pair) int { return cmp.Or(cmp.Compare(x.a, y.a), cmp.Compare(x.b, y.b)) })
	for _, p := range pairs {
		a, b := list[p.a], list[p.b]
		if was, is := f.words(a), f.words(b); was != is {
			f.add(a, Change{Kind: Swapped, Was: was, Is: is, Other: b.Tokens[0].At.Line, edits: f.doc.Swap(a, b)})
		}
	}
}

// ticksOf gives when the steps of a program come, by the line that they were read at.
func ticksOf(p *engine.Program) map[int]engine.Tick {
	ticks := make(map[int]engine.Tick, len(p.Steps))
	for i := range p.Steps {
		line := int(p.Source(p.Steps[i].Line).Line)
		if _, is := ticks[line]; !is {
			ticks[line] = p.Steps[i].At
		}
	}
	return ticks
}
