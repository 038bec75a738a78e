package compile

import (
	"fmt"
	"slices"
	"strings"

	"dlock/dsl"
	"dlock/engine"
	"dlock/internal/source/duration"
)

// maxOffer is the length of the longest condition that a hint offers.
const maxOffer = 1000

// exclude gives the hint for a member that is wrong: the line that keeps the members for which one of the comparisons
// holds, or from which one of the steps is absent. The comparisons are false in the member that is looked at, so those
// that are the same in every member say nothing and are left out. Outside a family, and where the fault does not depend on
// the choices, the hint is otherwise.
func (b *Binder) exclude(otherwise string, steps []int32, legal ...dsl.Expr) advice {
	f := b.plan.family
	if f == nil {
		return advice{hint: otherwise}
	}
	var words []string
	for _, l := range f.lines {
		if !slices.ContainsFunc(steps, func(s int32) bool { return l.steps.Lo <= s && s < l.steps.Hi }) {
			continue
		}
		hole := &f.holes[l.hole]
		if _, named := b.sc.maybes[hole.Name]; !named {
			return advice{hint: fmt.Sprintf("name line %d first, with `maybe NAME`, so that `where` can leave these members out", hole.Line)}
		}
		words = append(words, hole.Name+" == 0")
	}
	for _, e := range legal {
		if !b.sc.exprVaries(e) {
			continue
		}
		if line := unnamedHole(e); line > 0 {
			return advice{hint: fmt.Sprintf("name the hole of line %d first, with `let NAME = any …`, so that `where` can leave these members out", line)}
		}
		words = append(words, exprText(e, 0))
	}
	line := "`where " + strings.Join(words, " or ") + "`"
	switch {
	case len(words) == 0 || len(line) > maxOffer:
		return advice{hint: otherwise}
	case b.plan.Name == "":
		return advice{"add an explore block and leave these members out with " + line, line}
	}
	return advice{"leave these members out with " + line, line}
}

// unnamedHole gives the line of a hole that stands in a formula, which "where" cannot name; 0 for none.
func unnamedHole(e dsl.Expr) (line int) {
	leaves(e, func(leaf dsl.Expr) {
		if a, ok := leaf.(*dsl.Any); ok {
			line = a.Hole.Line
		}
	})
	return line
}

// exprText writes a formula or a comparison with the parentheses that it needs as an operand of an operator that binds
// with the given strength.
func exprText(e dsl.Expr, floor int) string {
	own, text := 4, ""
	switch e := e.(type) {
	case *dsl.Num:
		text = duration.Format(e.Value, e.Unit > 0)
	case *dsl.Ref:
		text = e.Name
	case *dsl.Unary:
		own, text = 3, e.Op+exprText(e.X, 4)
	case *dsl.Binary:
		switch e.Op {
		case "+", "-":
			own = 1
		case "*", "/", "%":
			own = 2
		default:
			own = 0
		}
		text = exprText(e.X, own) + " " + e.Op + " " + exprText(e.Y, own+1)
	case *dsl.Call:
		args := make([]string, len(e.Args))
		for i, a := range e.Args {
			args[i] = exprText(a, 0)
		}
		text = e.Fn + "(" + strings.Join(args, ", ") + ")"
	}
	if own < floor {
		return "(" + text + ")"
	}
	return text
}

func num(n int64) dsl.Expr { return &dsl.Num{Value: n} }

func setting(i int32) dsl.Expr { return &dsl.Ref{Name: dsl.SettingNames()[i], Setting: true} }

// apply joins two formulas, and computes what consists of literals.
func apply(x dsl.Expr, o string, y dsl.Expr) dsl.Expr {
	m, left := x.(*dsl.Num)
	n, right := y.(*dsl.Num)
	switch {
	case left && right:
		if v, fault := binary(binaryOp(o), m.Value, n.Value); fault == mathFine && v >= 0 && binaryOp(o) < opEq {
			return quantity(v, m.Unit+n.Unit > 0 && (o != "/" || n.Unit == 0))
		}
	case right && (n.Value == 0 && (o == "+" || o == "-") || n.Value == 1 && n.Unit == 0 && (o == "*" || o == "/")):
		return x
	case left && (m.Value == 0 && o == "+" || m.Value == 1 && m.Unit == 0 && o == "*"):
		return y
	}
	return &dsl.Binary{Op: o, X: x, Y: y}
}

func compare(x dsl.Expr, o string, y dsl.Expr) dsl.Expr { return &dsl.Binary{Op: o, X: x, Y: y} }

func smallest(x, y dsl.Expr) dsl.Expr { return &dsl.Call{Fn: "min", Args: []dsl.Expr{x, y}} }

// firstTick and lastTick are the ticks at which a step at an absolute time is first and last done.
func firstTick(s *dsl.Step) dsl.Expr {
	if s.When.Kind == dsl.Every {
		return s.When.From
	}
	return s.When.At
}

func lastTick(s *dsl.Step) dsl.Expr {
	w := &s.When
	if w.Kind != dsl.Every {
		return w.At
	}
	if k, ok := w.K.(*dsl.Num); ok && k.Value == 1 {
		return w.To
	}
	return apply(w.From, "+", apply(apply(apply(w.To, "-", w.From), "/", w.K), "*", w.K))
}

// beside lists the comparisons of which one holds if a step is not in a pause.
func beside(step, pause *dsl.Step, millis bool) []dsl.Expr {
	at, start := step.When.At, firstTick(pause)
	length := pause.PauseFor
	if pause.Until.Plus {
		length = pause.Until.Expr
	}
	before := "<"
	first := step.Row < pause.Row // at the tick of the pause the order of the lines decides
	if first {
		before = "<="
	}
	switch {
	case length == nil:
		return []dsl.Expr{compare(at, before, start), compare(at, ">=", pause.Until.Expr)}
	case pause.When.Kind != dsl.Every:
		return []dsl.Expr{compare(at, before, start), compare(at, ">=", apply(start, "+", length))}
	}
	// A pause that comes due while the one before lasts is dropped, so they come in a multiple of the distance.
	k := pause.When.K
	apart := apply(apply(apply(apply(length, "+", k), "-", quantity(1, millis)), "/", k), "*", k)
	latest := smallest(apply(start, "+", apply(apply(apply(at, "-", start), "/", apart), "*", apart)), lastTick(pause))
	out := []dsl.Expr{compare(length, "==", num(0)), compare(at, "<", start), compare(at, ">=", apply(latest, "+", length))}
	if first {
		out = append(out, compare(at, "==", latest))
	}
	return out
}

// firings is the number of times that the "every" lines up to a check fire, as one formula.
func (b *Binder) firings(upTo int) dsl.Expr {
	sum := num(0)
	for i := range b.plan.checks[:upTo+1] {
		c := &b.plan.checks[i]
		w := &c.src.When
		if w.K == nil {
			continue
		}
		n := apply(apply(apply(w.To, "-", firstTick(c.src)), "/", w.K), "+", num(1))
		for _, l := range b.plan.family.lines {
			if l.steps.Lo <= c.step && c.step < l.steps.Hi {
				n = apply(&dsl.Ref{Name: b.plan.family.holes[l.hole].Name}, "*", n)
			}
		}
		sum = apply(sum, "+", n)
	}
	return sum
}

// unnamedEvery lists the "every" lines up to a check that have no name to ask for and may be absent.
func (b *Binder) unnamedEvery(upTo int) []int32 {
	var out []int32
	for i := range b.plan.checks[:upTo+1] {
		c := &b.plan.checks[i]
		for _, l := range b.plan.family.lines {
			if _, named := b.sc.maybes[b.plan.family.holes[l.hole].Name]; !named && c.src.When.K != nil && l.steps.Lo <= c.step && c.step < l.steps.Hi {
				out = append(out, c.step)
			}
		}
	}
	return out
}

// tooMany is the hint for "every" lines that fire too often, up to a check.
func (b *Binder) tooMany(upTo int) advice {
	if b.plan.family == nil {
		return advice{}
	}
	return b.exclude("", b.unnamedEvery(upTo), compare(b.firings(upTo), "<=", num(MaxFirings)))
}

// settingBound is the comparison that a setting's number violates.
func settingBound(n *node, i int32, v int64, millis bool) dsl.Expr {
	e := n.expr
	switch {
	case i != setHorizon && dsl.RuleOfSetting(n.name).Compared:
		e = setting(i)
	case e == nil:
		return nil
	}
	lo, hi := settingRange(i)
	if v < lo {
		return compare(e, ">=", num(lo))
	}
	return compare(e, "<=", quantity(hi, millis && isTimeSetting(n.name)))
}

// here is the step whose numbers are being computed, if any.
func (b *Binder) here() []int32 {
	if b.filling == engine.None {
		return nil
	}
	return []int32{b.filling}
}

// heardFirst is the hint for an answer that is heard before its request lands. No "where" can ask which servers a message
// is about.
func (b *Binder) heardFirst(c *stepCheck, p messagePair, landPlus, replyPlus bool) advice {
	if c.open {
		return advice{}
	}
	lands, heard := num(0), c.src.Messages[p.reply].When.Expr
	if p.arrive != engine.None {
		lands = c.src.Messages[p.arrive].When.Expr
	}
	switch {
	case landPlus == replyPlus:
	case landPlus:
		lands = apply(lastTick(c.src), "+", lands)
	default:
		heard = apply(firstTick(c.src), "+", heard)
	}
	var legal []dsl.Expr
	if p.servers > 0 {
		legal = append(legal, compare(setting(setServers), "<=", num(int64(p.servers))))
	}
	return b.exclude("", []int32{c.step}, append(legal, compare(heard, ">=", lands))...)
}
