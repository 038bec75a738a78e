package dsl

import (
	"iter"
	"slices"
)

// Bodies returns the top level of a script, then the bodies of its blocks.
func (s *Script) Bodies() []*Body {
	all := []*Body{&s.Body}
	for _, b := range s.Blocks {
		all = append(all, &b.Body)
	}
	return all
}

// AllSteps yields the steps of all Bodies, as WalkSteps does.
func (s *Script) AllSteps() iter.Seq[*Step] {
	var roots []*Step
	for _, b := range s.Bodies() {
		roots = append(roots, b.Steps...)
	}
	return WalkSteps(roots...)
}

// WalkSteps yields each step, followed by the steps of its outcome blocks at any depth.
func WalkSteps(steps ...*Step) iter.Seq[*Step] {
	return func(yield func(*Step) bool) {
		anyStep(steps, func(s *Step) bool { return !yield(s) })
	}
}

// anyStep reports whether one of the steps, or a step nested in one, matches. It stops at the first.
func anyStep(steps []*Step, match func(*Step) bool) bool {
	return slices.ContainsFunc(steps, func(s *Step) bool { return match(s) || anyNested(s, match) })
}

// anyNested is anyStep for the outcome blocks of a step.
func anyNested(s *Step, match func(*Step) bool) bool {
	return slices.ContainsFunc(s.Outcomes, func(o *Outcome) bool { return anyStep(o.Steps, match) })
}

// WalkExpr calls visit for e, unless e is nil. If visit returns true, it walks the operands from left to right. The operands of a
// hole are its bounds and its step.
func WalkExpr(e Expr, visit func(Expr) bool) {
	if e == nil || !visit(e) {
		return
	}
	switch e := e.(type) {
	case *Unary:
		WalkExpr(e.X, visit)
	case *Binary:
		WalkExpr(e.X, visit)
		WalkExpr(e.Y, visit)
	case *Call:
		for _, a := range e.Args {
			WalkExpr(a, visit)
		}
	case *Any:
		for _, it := range e.Hole.Items {
			WalkExpr(it.Lo, visit)
			WalkExpr(it.Hi, visit)
		}
		WalkExpr(e.Hole.Step, visit)
	}
}
