package dsl

import (
	"fmt"
	"reflect"

	"dlock/internal/source/duration"
)

// dimension is the power of time in a formula: `2 * lease` is a time, and `lease / 1s` a count.
type dimension struct {
	power int
	known bool // false for 0, which fits everywhere, and for a let of 0 until a use decides
}

var aCount, aTime = dimension{0, true}, dimension{1, true}

// join returns the dimension of two values that must agree. A unit wins, so the bare number gets the diagnostic.
func (d dimension) join(o dimension) dimension {
	if !d.known || d == aCount && o.known {
		return o
	}
	return d
}

func settingDimension(name string) dimension {
	if rule := RuleOfSetting(name); rule != nil && rule.UpTo == 0 && takesNumber(name) {
		return aTime
	}
	return aCount
}

// IsTime reports whether the values of a let, or else of the setting of that name, are durations. It is false in a file without units.
func (s *Script) IsTime(name string) bool {
	if is, let := s.times[name]; let {
		return is
	}
	return s.Millis && settingDimension(name) == aTime
}

// unitChecker keeps times and counts apart. A let has one dimension in the whole file, because --set reaches every block.
type unitChecker struct {
	*checker
	values   map[string][]Expr // by let: its definitions and the values that sweeps give it
	lets     map[string]dimension
	formulas map[*Binary]dimension
	reported map[string]bool
}

// units checks the dimensions of a file with units.
func (c *checker) units() {
	if !c.script.Millis {
		return
	}
	u := &unitChecker{c, map[string][]Expr{}, map[string]dimension{}, map[*Binary]dimension{}, map[string]bool{}}
	names := u.collect()
	for _, name := range names {
		u.expect(u.ofLet(name), u.values[name]...)
	}
	for _, l := range c.script.Locks {
		u.settings(l.Settings)
	}
	for _, b := range c.script.Bodies() {
		u.body(b)
	}
	for _, b := range c.script.Blocks {
		u.expect(aCount, b.Where...)
		for _, a := range b.Axes {
			if a.Setting {
				u.expect(settingDimension(a.Name), rangeParts(a.Items, a.Step)...)
			}
		}
	}
	c.script.times = map[string]bool{}
	for _, name := range names {
		c.script.times[name] = u.lets[name] == aTime
	}
	c.rangeUnits()
}

// collect fills values, and returns the names of the lets in file order.
func (u *unitChecker) collect() (names []string) {
	for _, b := range u.script.Bodies() {
		for _, l := range b.Lets {
			if u.values[l.Name] == nil {
				names = append(names, l.Name)
			}
			u.values[l.Name] = append(u.values[l.Name], l.Expr)
		}
	}
	for _, b := range u.script.Blocks {
		for _, a := range b.Axes {
			if !a.Setting && u.values[a.Name] != nil {
				u.values[a.Name] = append(u.values[a.Name], rangeParts(a.Items, a.Step)...)
			}
		}
	}
	return names
}

// rangeParts returns the bounds and the step of an axis or a hole. Some may be nil.
func rangeParts(items []AxisItem, step Expr) (all []Expr) {
	for i := range items {
		all = append(all, items[i].Lo, items[i].Hi)
	}
	return append(all, step)
}

func (u *unitChecker) settings(list []*Setting) {
	for _, s := range list {
		u.expect(settingDimension(s.Name), s.Value.Expr)
	}
}

func (u *unitChecker) body(b *Body) {
	u.settings(b.Settings)
	u.fields(reflect.ValueOf(b.Steps), aTime)
	for _, a := range b.Asks {
		u.expect(aTime, a.At)
	}
	for _, e := range b.Expects {
		u.expect(aTime, e.At)
		if e.Kind == ClaimBlocked || e.Kind == ClaimIdle {
			u.expect(aTime, e.N)
		} else {
			u.expect(aCount, e.N)
		}
		u.expect(aCount, e.In, e.Iff)
	}
}

// fields checks every formula in a part of a step, so that no suffix can be forgotten. It is a time unless tagged `unit:"count"`.
func (u *unitChecker) fields(v reflect.Value, want dimension) {
	switch v.Kind() {
	case reflect.Interface:
		if e, ok := v.Interface().(Expr); ok {
			u.expect(want, e)
		}
	case reflect.Pointer:
		u.fields(v.Elem(), want)
	case reflect.Slice:
		for i := range v.Len() {
			u.fields(v.Index(i), want)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			switch f := v.Type().Field(i); {
			case !f.IsExported() || f.Type == reflect.TypeFor[Span]():
			case f.Tag.Get("unit") == "count":
				u.fields(v.Field(i), aCount)
			default:
				u.fields(v.Field(i), want)
			}
		}
	}
}

func (u *unitChecker) ofLet(name string) dimension {
	if _, seen := u.lets[name]; !seen {
		u.lets[name] = dimension{} // ends a cycle, which has its own diagnostic
		u.lets[name] = u.of(u.values[name]...)
	}
	return u.lets[name]
}

// of infers the common dimension of formulas.
func (u *unitChecker) of(list ...Expr) (d dimension) {
	for _, e := range list {
		switch e := e.(type) {
		case *Num:
			if e.Unit > 0 {
				d = d.join(aTime)
			} else if e.Value != 0 {
				d = d.join(aCount)
			}
		case *Ref:
			if e.Setting {
				d = d.join(settingDimension(e.Name))
			} else {
				d = d.join(u.ofLet(e.Name))
			}
		case *Unary:
			d = d.join(u.of(e.X))
		case *Call:
			d = d.join(u.of(e.Args...))
		case *Any:
			d = d.join(u.of(rangeParts(e.Hole.Items, e.Hole.Step)...))
		case *Binary:
			if _, seen := u.formulas[e]; !seen {
				u.formulas[e] = combine(e.Op, u.of(e.X), u.of(e.Y))
			}
			d = d.join(u.formulas[e])
		}
	}
	return d
}

// combine returns the dimension of `x op y`. An unknown operand is taken for whatever makes the result a time or a count.
func combine(op string, x, y dimension) dimension {
	switch {
	case op == "*":
		return dimension{x.power + y.power, x.known && y.known || x.power+y.power != 0}
	case op != "/":
		return x.join(y)
	case !x.known:
		return dimension{0, y == aTime}
	}
	return dimension{x.power - y.power, y.known}
}

// expect reports the parts of formulas that do not have a dimension, and gives it to holes and undecided lets.
func (u *unitChecker) expect(want dimension, list ...Expr) {
	if !want.known {
		return
	}
	for _, e := range list {
		switch e := e.(type) {
		case *Num:
			if got := u.of(e); got.known && got != want {
				u.mismatch(e, quote(duration.Format(e.Value, e.Unit > 0)), got, want)
			}
		case *Ref:
			u.expectName(want, e)
		case *Unary:
			u.expect(want, e.X)
		case *Call:
			u.expect(want, e.Args...)
		case *Any:
			e.Hole.Millis = want == aTime
			u.expect(want, rangeParts(e.Hole.Items, e.Hole.Step)...)
		case *Binary:
			u.expectOperands(want, e)
		}
	}
}

func (u *unitChecker) expectName(want dimension, e *Ref) {
	switch got := u.of(e); {
	case !e.Setting && u.values[e.Name] == nil: // a `maybe` line, or an unknown name
	case !got.known:
		u.lets[e.Name] = want
		u.expect(want, u.values[e.Name]...)
	case got != want && !u.reported[e.Name]:
		u.reported[e.Name] = true
		u.mismatch(e, quote(e.Name), got, want)
	}
}

func (u *unitChecker) expectOperands(want dimension, e *Binary) {
	x, y := u.of(e.X), u.of(e.Y)
	switch got := combine(e.Op, x, y); {
	case binding(e.Op) == bindCompare:
		x, y = x.join(y), x.join(y)
	case e.Op != "*" && e.Op != "/":
		x, y = want, want
	case got.known && got != want:
		u.mismatch(e, "this formula", got, want)
	case e.Op == "*" && x.known:
		y = dimension{want.power - x.power, true}
	case e.Op == "*":
		x = dimension{want.power - y.power, y.known}
	case x.known:
		y = dimension{x.power - want.power, true}
	default:
		x = dimension{want.power + y.power, true}
	}
	u.expect(x, e.X)
	u.expect(y, e.Y)
}

func (u *unitChecker) mismatch(e Expr, what string, got, want dimension) {
	switch {
	case got == aCount && want == aTime:
		first := u.f.firstUnit
		u.fault(codeUnits, e.Span(), what+" is used as a time, but has no unit",
			fmt.Sprintf("Line %d has %s, so every time in this file except 0 needs a unit.", first.Pos.Line, quote(first.Value)), u.unitHint(e))
	case got == aTime && want == aCount:
		u.fault(codeUnits, e.Span(), what+" is a duration, but a count belongs here", "", "write a number without a unit")
	default:
		u.fault(codeUnits, e.Span(), "the units of "+what+" do not fit here", "A time multiplied or divided by a count is a time; a time divided by a time is a count.",
			"give only one factor a unit: `2 * 5s`")
	}
}

func (u *unitChecker) unitHint(e Expr) string {
	switch e := e.(type) {
	case *Num:
		return fmt.Sprintf("write `%ds` or `%dms`", e.Value, e.Value)
	case *Ref:
		if !e.Setting {
			return fmt.Sprintf("add the unit on line %d, or write `%s * 1s`", u.values[e.Name][0].Span().Start.Line, e.Name)
		}
	}
	return "multiply it by a duration, such as `1s`"
}
