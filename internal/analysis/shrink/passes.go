package shrink

import (
	"slices"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/source/duration"
	"dlock/internal/source/edit"
	"dlock/internal/source/numbers"
)

// dropStatements takes out statements, many at once while that works, then blocks.
func (s *shrinker) dropStatements() bool {
	return s.dropFrom(func() []*dsl.Statement { return s.doc.Top })
}

// dropFrom shrinks a list of statements. The list is a function because each accepted candidate replaces s.doc.
func (s *shrinker) dropFrom(list func() []*dsl.Statement) bool {
	before := s.doc
	for size := len(list()); size >= 1; size /= 2 {
		// From the end: what comes late needs what comes early, a let or a lock, and seldom the other way round.
		for hi := len(list()); hi > 0 && !s.short; hi -= size {
			var edits []edit.Edit
			for _, n := range list()[max(0, hi-size):hi] {
				if !edit.Is(n, "scenario") {
					edits = append(edits, drop(s.doc, n))
				}
			}
			if len(edits) > 0 {
				s.try(edits...)
			}
		}
	}
	for k := range list() {
		for i := len(list()[k].Blocks) - 1; i >= 0; i-- {
			if !s.try(s.doc.DropBlock(list()[k], i)...) {
				s.dropFrom(func() []*dsl.Statement { return list()[k].Blocks[i] })
			}
		}
	}
	return s.doc != before
}

// statements returns the indexes in s.doc.All of all statements but the title.
func (s *shrinker) statements() []int {
	var all []int
	for i, n := range s.doc.All {
		if !edit.Is(n, "scenario") {
			all = append(all, i)
		}
	}
	return all
}

// dropWords takes stretches of words out of statements, the longest first: a suffix, a server of a list, an operand.
func (s *shrinker) dropWords() bool {
	smaller := false
	for _, i := range s.statements() {
		for s.dropStretch(s.doc.All[i]) {
			smaller = true
		}
	}
	return smaller
}

func (s *shrinker) dropStretch(n *dsl.Statement) bool {
	count, comments := len(edit.Head(n)), outdated(s.doc, n)
	for size := count - 1; size >= 1; size-- {
		for lo := count - size; lo >= 0 && !s.short; lo-- {
			if s.try(append(comments, edit.DropTokens(n, lo, lo+size))...) {
				return true
			}
		}
	}
	return false
}

// literal locates a number in s.doc.All. It stays valid while only numbers change.
type literal struct{ statement, token int }

func (s *shrinker) value(d literal) int64 {
	v, _ := edit.Value(s.doc.All[d.statement].Tokens[d.token])
	return v
}

// numbersOf lists every number of the schedule.
func (s *shrinker) numbersOf() []literal {
	var all []literal
	for k, n := range s.doc.All {
		for i, t := range n.Tokens {
			if t.Number {
				all = append(all, literal{k, i})
			}
		}
	}
	return all
}

// lower makes some numbers smaller by the same amount if the laws stay broken.
func (s *shrinker) lower(by int64, some []literal) bool {
	var edits []edit.Edit
	for _, d := range some {
		n, v := s.doc.All[d.statement], s.value(d)
		if v < by {
			return false
		}
		edits = append(append(edits, edit.Tokens(n.Tokens[d.token:d.token+1], duration.Format(v-by, edit.HasUnit(n.Tokens[d.token])))), outdated(s.doc, n)...)
	}
	return s.try(edits...)
}

// lowerBy tries large steps, then small ones, and ends with steps of one.
func (s *shrinker) lowerBy(most int64, some []literal) bool {
	smaller := false
	for by := most; by >= 1 && !s.short; {
		if s.lower(by, some) {
			smaller = true
			continue
		}
		by /= 2
	}
	return smaller
}

// lowerNumbers makes numbers smaller: one by one; all from some size up; everything from some tick on earlier, by itself
// or together with one duration. What is bound together can only fall together.
func (s *shrinker) lowerNumbers() bool {
	smaller := false
	for _, d := range s.numbersOf() {
		if s.lowerBy(s.value(d), []literal{d}) {
			smaller = true
		}
	}
	all := s.numbersOf()
	smaller = s.lowerFrom(all, nil) || smaller
	if s.short {
		return smaller
	}
	ticks := s.ticks()
	smaller = s.lowerFrom(ticks, nil) || smaller
	for _, d := range s.numbersOf() {
		if !s.short && !slices.Contains(ticks, d) {
			smaller = s.lowerFrom(ticks, []literal{d}) || smaller
		}
	}
	return smaller
}

// lowerFrom makes all of some numbers that are at least so large smaller, for every size that there is.
func (s *shrinker) lowerFrom(some, with []literal) bool {
	var sizes []int64
	for _, d := range some {
		if v := s.value(d); v > 0 {
			sizes = append(sizes, v)
		}
	}
	slices.Sort(sizes)
	sizes = slices.Compact(sizes)
	smaller := false
	for i := len(sizes) - 1; i >= 0 && !s.short; i-- {
		group := slices.Clone(with)
		most := sizes[i]
		for _, d := range with {
			most = min(most, s.value(d))
		}
		for _, d := range some {
			if s.value(d) >= sizes[i] {
				group = append(group, d)
			}
		}
		if len(group) > 1 && s.lowerBy(most, group) {
			smaller = true
		}
	}
	return smaller
}

func (s *shrinker) parsed() *dsl.Script {
	script, _ := dsl.Parse(s.name, []byte(s.doc.Text))
	return script
}

// ticks lists the numbers that are ticks of the run and stand in a line as such.
func (s *shrinker) ticks() []literal {
	var all []literal
	for _, p := range numbers.Of(s.parsed().Steps) {
		if num, plain := (*p.Expr).(*dsl.Num); plain && p.Absolute() {
			statement, token := s.doc.Find(num.At.Start.Offset)
			all = append(all, literal{statement, token})
		}
	}
	return all
}

// writeLetsOut puts what a let is in the place of its name, and takes the let out.
func (s *shrinker) writeLetsOut() bool {
	smaller := false
	for i := 0; !s.short; {
		script := s.parsed()
		if i >= len(script.Lets) {
			break
		}
		l := script.Lets[i]
		at := l.Expr.Span()
		value := s.doc.Text[at.Start.Offset:at.End.Offset]
		if _, plain := l.Expr.(*dsl.Num); !plain {
			value = "(" + value + ")"
		}
		n := s.doc.At(l.Span.Start.Offset)
		edits := append(uncomment(s.doc, n), edit.Tokens(n.Tokens, ""))
		for _, e := range formulas(script) {
			numbers.Refs(e, func(r *dsl.Ref) {
				if r.Name == l.Name && !r.Setting {
					edits = append(edits, edit.Replace(r.At, value))
				}
			})
		}
		if s.try(edits...) {
			smaller = true
		} else {
			i++
		}
	}
	return smaller
}

// formulas lists the formulas of lets, settings and lines.
func formulas(script *dsl.Script) []dsl.Expr {
	var all []dsl.Expr
	for _, l := range script.Lets {
		all = append(all, l.Expr)
	}
	for _, set := range numbers.Settings(script) {
		all = append(all, set.Value.Expr)
	}
	for _, p := range numbers.Of(script.Steps) {
		all = append(all, *p.Expr)
	}
	return all
}

// evaluate puts numbers in the place of formulas.
func (s *shrinker) evaluate() bool {
	script := s.parsed()
	u, _ := compile.Compile(script, nil)
	if u == nil || len(u.Plans) != 1 {
		return false
	}
	b := u.Plans[0].Binder()
	prog, _ := b.Bind(nil)
	if prog == nil {
		return false
	}
	var edits []edit.Edit
	put := func(e dsl.Expr, v int64, millis bool) {
		switch e := e.(type) {
		case *dsl.Num:
			return
		case *dsl.Unary:
			if _, plain := e.X.(*dsl.Num); plain {
				return
			}
		}
		edits = append(edits, s.doc.SetTime(e.Span(), v, millis))
	}
	steps := map[int32]*engine.Step{}
	for i := range prog.Steps {
		steps[prog.Steps[i].Line] = &prog.Steps[i]
	}
	for _, p := range numbers.Of(script.Steps) {
		if st := steps[int32(p.Step.Row)]; st != nil {
			put(*p.Expr, int64(p.Value(st, prog.Messages)), prog.Millis && p.Kind.IsTime())
		}
	}
	for _, v := range b.Settings() {
		for _, set := range script.Settings {
			if set.Name == v.Name && set.Value.Expr != nil {
				put(set.Value.Expr, v.N, v.Millis)
			}
		}
	}
	return len(edits) > 0 && s.try(edits...)
}
