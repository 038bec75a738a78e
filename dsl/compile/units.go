package compile

import (
	"errors"
	"strings"

	"dlock/dsl"
	"dlock/engine"
	"dlock/internal/source/duration"
)

// maxNumber bounds a number from outside, which leaves room to count on in an int64.
const maxNumber = 999_999_999_999_999_999

// parseNumber reads a literal of the language with an optional minus. The results are those of duration.Parse.
func parseNumber(s string) (n, unit int64, err error) {
	literal, negative := strings.CutPrefix(s, "-")
	if n, unit, err = duration.Parse(literal); n > maxNumber {
		return 0, 0, duration.ErrRange
	}
	if negative {
		n = -n
	}
	return n, unit, err
}

// overrideNumber reads the value of an override for a numeric let or setting. ok is false if it does not resemble a number.
func overrideNumber(s *dsl.Script, o Override) (n int64, p problem, ok bool) {
	n, unit, err := parseNumber(o.Value)
	switch {
	case err == nil:
		p.summary, p.hint = duration.Mismatch(n, unit > 0, s.IsTime(o.Name), s.Millis)
	case errors.Is(err, duration.ErrRange):
		p.summary = "the number is too large"
	case errors.Is(err, duration.ErrPrecision):
		p.summary = "it is " + err.Error()
	case s.IsTime(o.Name) && duration.Respell(o.Value) != "":
		p.summary, p.hint = "the units are ms, s, m and h, directly after the number", "write "+duration.Respell(o.Value)
	default:
		return 0, p, false
	}
	if p.summary != "" {
		p.summary = o.Name + " cannot be " + o.Value + ": " + p.summary
	}
	return n, p, true
}

// InUnits returns a value from SettingsOf for a program with the given Millis, so that Text prints a time with its unit.
func (v Value) InUnits(millis bool) Value {
	v.Millis = millis && v.Word == "" && !v.Str && isTimeSetting(v.Name)
	return v
}

func isTimeSetting(name string) bool {
	rule := dsl.RuleOfSetting(name)
	return rule != nil && rule.UpTo == 0
}

// time prints a time for a diagnostic.
func (b *Binder) time(t engine.Tick) string { return duration.Format(t, b.prog.Millis) }

// instant prints "tick 5" or "5s".
func (b *Binder) instant(t engine.Tick) string {
	if b.prog.Millis {
		return b.time(t)
	}
	return "tick " + b.time(t)
}

// quantity is a literal for a proposed condition: a duration if millis is set.
func quantity(n int64, millis bool) dsl.Expr {
	if millis {
		return &dsl.Num{Value: n, Unit: 1}
	}
	return num(n)
}

func settingText(i int32, n int64, millis bool) string {
	return Value{Name: dsl.SettingNames()[i], N: n}.InUnits(millis).Text()
}
