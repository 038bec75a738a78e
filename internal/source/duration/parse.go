package duration

import (
	"errors"
	"math/big"
	"strconv"
	"strings"
)

// The errors of Parse.
var (
	ErrSyntax    = errors.New("neither a whole number nor a duration")
	ErrRange     = errors.New("too large")
	ErrPrecision = errors.New("not a whole number of milliseconds")
)

const (
	digits      = "0123456789"
	nanosPerMs  = 1_000_000
	maxDuration = 100 // bytes; bounds the arithmetic
)

func nanos(unit string) int64 {
	return map[string]int64{"ns": 1, "us": 1e3, "µs": 1e3, "μs": 1e3, "ms": 1e6, "s": 1e9, "m": 60e9, "h": 3600e9}[unit]
}

// Parse reads an unsigned literal: a whole number such as 30_000, or a duration in Go's notation, which it converts to milliseconds.
// unit is the smallest unit written, in milliseconds and at least 1; it is 0 for a bare number.
//
// time.ParseDuration is not used because it rounds, and reports neither the unit nor the kind of error.
func Parse(text string) (value, unit int64, err error) {
	text, ok := withoutSeparators(text)
	if !ok || text == "" {
		return 0, 0, ErrSyntax
	}
	if strings.TrimLeft(text, digits) != "" {
		return parseWithUnits(text)
	}
	if value, err = strconv.ParseInt(text, 10, 64); err != nil {
		return 0, 0, ErrRange
	}
	return value, 0, nil
}

func parseWithUnits(text string) (value, unit int64, err error) {
	if len(text) > maxDuration {
		return 0, 0, ErrSyntax
	}
	total := new(big.Rat)
	for text != "" {
		rest := strings.TrimLeft(text, digits+".")
		end := strings.IndexAny(rest, digits+".")
		if end < 0 {
			end = len(rest)
		}
		n, ok := new(big.Rat).SetString(text[:len(text)-len(rest)])
		size := nanos(rest[:end])
		if !ok || size == 0 {
			return 0, 0, ErrSyntax
		}
		total.Add(total, n.Mul(n, big.NewRat(size, nanosPerMs)))
		unit, text = Finer(unit, max(size/nanosPerMs, 1)), rest[end:]
	}
	switch {
	case !total.IsInt():
		return 0, unit, ErrPrecision
	case !total.Num().IsInt64():
		return 0, unit, ErrRange
	}
	return total.Num().Int64(), unit, nil
}

// withoutSeparators removes underscores, each of which must stand between two digits.
func withoutSeparators(text string) (string, bool) {
	isDigit := func(i int) bool { return 0 <= i && i < len(text) && '0' <= text[i] && text[i] <= '9' }
	for i := range len(text) {
		if text[i] == '_' && (!isDigit(i-1) || !isDigit(i+1)) {
			return "", false
		}
	}
	return strings.ReplaceAll(text, "_", ""), true
}

// Finer returns the smaller of two units, of which 0 means none.
func Finer(a, b int64) int64 {
	if a == 0 || b == 0 {
		return a + b
	}
	return min(a, b)
}

// Respell returns the literal that a misspelt time such as "5sec", "10 s" or "1d" stands for, or "" if that is unclear.
func Respell(text string) string {
	word := strings.TrimLeft(text, digits+"._")
	number := text[:len(text)-len(word)]
	switch word = strings.ToLower(strings.TrimSpace(word)); word {
	case "msec", "msecs", "millis", "millisecond", "milliseconds":
		word = "ms"
	case "sec", "secs", "second", "seconds":
		word = "s"
	case "min", "mins", "minute", "minutes":
		word = "m"
	case "hr", "hrs", "hour", "hours":
		word = "h"
	case "t", "tick", "ticks", "step", "steps":
		word = ""
	case "d", "day", "days":
		if n, _, err := Parse(number + "h"); err == nil && n < 1<<58 {
			return Format(24*n, true)
		}
	}
	if _, _, err := Parse(number + word); err != nil {
		return ""
	}
	return number + word
}

// Mismatch explains why a value from the command line must or must not have a unit. It returns "" if the value fits.
func Mismatch(n int64, hasUnit, needsUnit, fileHasUnits bool) (reason, hint string) {
	switch bare := Format(n, false); {
	case hasUnit && !fileHasUnits:
		return "the file has no units, and counts time in ticks", "write a number without a unit"
	case hasUnit && !needsUnit:
		return "it is a count, not a time", "write a number without a unit"
	case !hasUnit && needsUnit && n != 0:
		return "the file has units, so every time except 0 needs one", "write " + bare + "s or " + bare + "ms"
	}
	return "", ""
}
