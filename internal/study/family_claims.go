package study

import (
	"errors"
	"fmt"
	"math/big"

	"dlock/audit"
	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/study/search"
)

// maxSamples is how many members are looked at for whether a claim could have failed.
const maxSamples = 2000

// judge judges the block's claims by the classes, or by what walking counted. A bare one names no member that breaks a claim.
func (e *Explore) judge(w *witnesses, bare bool) error {
	samples := &sampler{w: w, e: e}
	for i := range w.ex.claims {
		c := &w.ex.claims[i]
		held := new(big.Int)
		if w.ex.walk {
			held = w.held[i]
		} else {
			for k := range e.Classes {
				if holdsIn(c, &e.Classes[k]) {
					held.Add(held, e.Classes[k].Members)
				}
			}
		}
		out := Claim{Expect: c.expect, Unchecked: w.plan.Overridden, Held: held}
		want := w.number(i)
		all := held.Cmp(e.Members) == 0
		broken := false // by the members that are known already, whatever the others do
		switch c.expect.Quant {
		case dsl.Bare, dsl.Always:
			out.OK, broken = all, !all
		case dsl.NeverIn:
			out.OK, broken = held.Sign() == 0, held.Sign() > 0
		case dsl.Sometimes:
			out.OK = held.Sign() > 0
		case dsl.InCount:
			out.OK = compares(int64(held.Cmp(want)), c.expect.InOp, 0)
			broken = !out.OK && held.Cmp(want) >= 0 && !isLowerBound(c.expect.InOp)
		}
		proven := out.OK && (c.expect.Quant == dsl.Sometimes || isLowerBound(c.expect.InOp))
		out.Inconclusive = e.Stopped != "" && !broken && !proven
		if out.Inconclusive {
			out.OK = false
		}
		switch {
		case !out.OK && !out.Inconclusive:
			says, n := "fails", new(big.Int).Sub(e.Members, held)
			switch c.expect.Quant {
			case dsl.NeverIn:
				n = held
			case dsl.InCount, dsl.Sometimes:
				says, n = "holds", held
			}
			if out.Got = fmt.Sprintf("%s in %s of %s members", says, Grouped(n), Grouped(e.Members)); e.Stopped != "" {
				out.Got += " so far"
			}
			if bare {
				break
			}
			f, err := e.counterexample(w, i)
			if err != nil && !w.interrupted(err) {
				return err
			}
			if f != nil {
				out.Cells = append(out.Cells, *f)
			}
		case out.OK:
			v, err := samples.vacuous(c, i, want)
			if w.interrupted(err) {
				out.OK, out.Inconclusive = false, true
				break
			}
			if err != nil {
				return err
			}
			out.Vacuous = v.String()
		}
		e.Claims = append(e.Claims, out)
	}
	return nil
}

// number is the count of members that a claim with "in N" names.
func (w *witnesses) number(i int) *big.Int {
	if many := w.ex.claims[i].expect.Many; many != nil {
		return many
	}
	b := w.plan.Binder()
	s := newSlicer(w.plan, nil, false, 0)
	if w.plan.Family().Slices() > 0 {
		s.fam.Slice(0, s.choice)
		b.BindSlice(s.choice)
	}
	return big.NewInt(b.Claim(i).In)
}

// exactBits is the size of the largest count that is printed in full, and that a claim can name.
const exactBits = 256

// Grouped writes a count with commas between its thousands, or the leading digits of one that would fill lines.
func Grouped(n *big.Int) string {
	s := n.String()
	if n.BitLen() > exactBits {
		return fmt.Sprintf("about %s.%se%d", s[:1], s[1:3], len(s)-1)
	}
	for i := len(s) - 3; i > 0 && s[i-1] != '-'; i -= 3 {
		s = s[:i] + "," + s[i:]
	}
	return s
}

func holdsIn(c *statement, class *Class) bool {
	switch c.expect.Kind {
	case dsl.ClaimFinal:
		if values := engine.NamedValues(class.Final); len(values) > 0 {
			return values[c.part].Value == c.expect.Text
		}
		return class.Final == c.expect.Text
	case dsl.ClaimClean:
		return cleanLaws(class.Broken)
	default:
		return class.Broken.Has(c.law) != c.expect.None
	}
}

// counterexample is a member that speaks against a claim about all members, or against one about none: the smallest where
// classes tell, else the first in order.
func (e *Explore) counterexample(w *witnesses, claim int) (*Failure, error) {
	c := &w.ex.claims[claim]
	against := false
	switch c.expect.Quant {
	case dsl.NeverIn:
		against = true
	case dsl.Bare, dsl.Always:
	default:
		return nil, nil //nolint:nilnil // no single member speaks against the others
	}
	if !countable(c) {
		return w.first(claim, against)
	}
	var least *Witness
	for i := range e.Classes {
		w := e.Classes[i].Witness
		if w == nil || holdsIn(c, &e.Classes[i]) != against {
			continue
		}
		if least == nil || w.Away < least.Away || w.Away == least.Away && len(w.Run.Record.Events) < len(least.Run.Record.Events) {
			least = w
		}
	}
	if least == nil {
		return nil, nil //nolint:nilnil // the search was stopped
	}
	f := &Failure{At: least.Choices, Smallest: e.Stopped == "" && !w.cut}
	if c.expect.Kind == dsl.ClaimLaw && c.law == audit.DoubleBelief {
		f.Run = least.Run
	}
	return f, nil
}

// first walks to the first member in which a claim holds, or does not.
func (w *witnesses) first(claim int, holds bool) (*Failure, error) {
	s := newSlicer(w.plan, nil, false, anyNumber)
	var f *Failure
	for slice, done := range w.ex.total.done {
		if !done && !w.ex.stopped(int64(slice)) {
			continue
		}
		err := s.each(w.free, int64(slice), func(choice []int64, rec *engine.Record, _ []int32) error {
			j := judge{rec: rec, rep: audit.Judge(rec)}
			if j.says(&w.ex.claims[claim], s.binder.Claim(claim)) != holds {
				return nil
			}
			f = &Failure{At: w.chosen(choice)}
			return errFound
		})
		if err != nil {
			if errors.Is(err, errFound) {
				err = nil
			}
			return f, err
		}
	}
	return f, nil
}

// sampler looks for a member in which a claim could have failed. A claim that says that something is in no member is
// vacuous if it could not have been in any: the witnesses are looked at first, then members in order. Of a family of more
// than maxSamples members the rest goes unseen, and a claim may count as vacuous that is not.
type sampler struct {
	w *witnesses
	e *Explore
}

func (s *sampler) vacuous(c *statement, i int, want *big.Int) (vacuity, error) {
	absent := *c
	expect := *c.expect
	absent.expect = &expect
	switch c.expect.Quant {
	case dsl.NeverIn:
		negate(&expect)
	case dsl.InCount:
		switch op := expect.InOp; {
		case isLowerBound(op):
			return reason(op == ">=" && want.Sign() == 0, neverNegative), nil
		case isUpperBound(op) && compares(int64(s.e.Members.Cmp(want)), op, 0):
			return fewMembers, nil
		case op == "" && want.Sign() > 0:
			return meaningful, nil
		}
		negate(&expect)
	case dsl.Sometimes:
		if expect.Op == "" {
			return meaningful, nil
		}
	}
	v := meaningful
	look := func(rec *engine.Record, rep *audit.Report, values compile.ClaimValues) bool {
		j := judge{rec: rec, rep: rep}
		v = j.vacuous(&absent, values)
		return v == meaningful
	}
	for k := range s.e.Classes {
		if w := s.e.Classes[k].Witness; w != nil && look(w.Run.Record, w.Run.Audit, compile.ClaimValues{}) {
			return meaningful, nil
		}
	}
	n := 0
	for slice := range s.e.Slices {
		sl := newSlicer(s.w.plan, nil, false, anyNumber)
		err := sl.each(s.w.free, slice, func(_ []int64, rec *engine.Record, _ []int32) error {
			if n++; n > maxSamples || look(rec, audit.Judge(rec), sl.binder.Claim(i)) {
				return errFound
			}
			return nil
		})
		if errors.Is(err, errFound) {
			break
		}
		if err != nil && !errors.Is(err, search.ErrLimit) {
			return v, err
		}
	}
	return v, nil
}
