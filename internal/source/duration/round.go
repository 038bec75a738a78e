package duration

// RoundAbove returns the smallest step for an axis that is greater than n: 1, 2, 5, 10, 20, 50 and so on. With millis, steps from 20s
// to 1h divide a minute or an hour.
func RoundAbove[T ~int64](n T, millis bool) T {
	const second, minute, hour = 1000, 60_000, 3_600_000
	step := T(1)
	if millis && n >= 20*second {
		for _, s := range [...]T{30 * second, minute, 2 * minute, 5 * minute, 10 * minute, 20 * minute, 30 * minute} {
			if s > n {
				return s
			}
		}
		step = hour
	}
	for i := 0; step <= n; i++ {
		if i%3 == 1 {
			step = step / 2 * 5
		} else {
			step *= 2
		}
	}
	return step
}
