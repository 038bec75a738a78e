// Package duration reads and prints the times of a file with units, in which a tick is a millisecond.
package duration

import "strconv"

// Format prints a time as a schedule writes it: a bare number of ticks or, with millis, a duration such as 500ms, 1.5s, 1m30s or 2h.
func Format[T ~int | ~int64](t T, millis bool) string {
	if !millis {
		return strconv.FormatInt(int64(t), 10)
	}
	sign, ms := "", uint64(t)
	if t < 0 {
		sign, ms = "-", -ms
	}
	if 0 < ms && ms < 1000 {
		return sign + strconv.FormatUint(ms, 10) + "ms"
	}
	out := sign
	if h := ms / 3_600_000; h > 0 {
		out += strconv.FormatUint(h, 10) + "h"
	}
	if m := ms / 60_000 % 60; m > 0 {
		out += strconv.FormatUint(m, 10) + "m"
	}
	if rest := ms % 60_000; rest > 0 || ms == 0 {
		out += strconv.FormatFloat(float64(rest)/1000, 'f', -1, 64) + "s"
	}
	return out
}
