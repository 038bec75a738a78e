package words

import (
	"dlock/engine"
	"dlock/internal/source/duration"
)

// Unit formats times: as bare ticks or, for a file with units, as durations.
type Unit struct {
	Millis bool
	args   *[]int64 // see Template
}

// Template returns a unit that writes a placeholder for each time and counter, and appends its value to args.
func (u Unit) Template(args *[]int64) Unit { return Unit{u.Millis, args} }

// Counter formats a number that grows during a run: a token, a version or a position in a queue.
func (u Unit) Counter(n int64) string {
	if u.args == nil {
		return Number(n)
	}
	*u.args = append(*u.args, n)
	return "\x00"
}

// UnitOf returns the unit of a program's times.
func UnitOf(p *engine.Program) Unit { return Unit{Millis: p.Millis} }

// Tick formats a time as a schedule writes it, or "never".
func (u Unit) Tick(t engine.Tick) string {
	if t == engine.Forever {
		return "never"
	}
	if u.args != nil {
		return u.Counter(int64(t))
	}
	return duration.Format(t, u.Millis)
}

// Interval formats a half-open interval; an endless one has no second bound.
func (u Unit) Interval(start, end engine.Tick) string {
	if end == engine.Forever {
		return "[" + u.Tick(start) + ", …)"
	}
	return "[" + u.Tick(start) + ", " + u.Tick(end) + ")"
}

// During formats "in" and an interval, or "at" and its start if it is empty.
func (u Unit) During(start, end engine.Tick) string {
	if end <= start {
		return "at " + u.Tick(start)
	}
	return "in " + u.Interval(start, end)
}

// Stretch formats a time, or the first and the last of several.
func (u Unit) Stretch(from, to engine.Tick) string {
	if from == to {
		return u.Tick(from)
	}
	return u.Tick(from) + ".." + u.Tick(to)
}

// Length formats a length of time for a sentence: "3 ticks" or "1.5s".
func (u Unit) Length(t engine.Tick) string { return u.Either(Count(t, "tick"), u.Tick(t)) }

// Instant formats a point in time for a label: "tick 3" or "1.5s".
func (u Unit) Instant(t engine.Tick) string { return u.Either("tick ", "") + u.Tick(t) }

// TimeWord returns the heading of a column or an axis of times.
func (u Unit) TimeWord() string { return u.Either("tick", "time") }

// Symbol returns the value of the JSON key "unit", which is left out when empty.
func (u Unit) Symbol() string { return u.Either("", "ms") }

// UnitNamed is the inverse of Symbol.
func UnitNamed(symbol string) Unit { return Unit{Millis: symbol != ""} }

// Either picks the wording for a file in ticks or that for a file with units.
func (u Unit) Either(ticks, units string) string {
	if u.Millis {
		return units
	}
	return ticks
}
