package shrink

import (
	"slices"

	"dlock/internal/source/duration"
	"dlock/internal/source/edit"
	"dlock/internal/source/numbers"
)

// rescale divides all times by one factor, the largest that keeps the laws broken. Times that are tied by a ratio, such as a ttl and the
// period of its watchdog, would otherwise come down from milliseconds a few ticks at a time.
func (s *shrinker) rescale() bool {
	times := numbers.TimeLiterals(s.parsed())
	var largest int64
	for _, n := range times {
		largest = max(largest, n.Value)
	}
	if largest <= int64(numbers.Small) {
		return false
	}
	var factors []int64
	for power := int64(1); power < largest; power *= 10 {
		factors = append(factors, 2*power, 5*power, 10*power)
	}
	for _, factor := range slices.Backward(factors) {
		// Rounding up keeps 30001 after 30000; rounding down keeps 29999 before it.
		for _, bias := range [...]int64{factor - 1, 0} {
			edits := make([]edit.Edit, len(times))
			for i, n := range times {
				scaled := max((n.Value+bias)/factor, min(n.Value, 1))
				edits[i] = edit.Replace(n.At, duration.Format(scaled, n.Unit > 0))
			}
			if s.try(edits...) {
				s.doc = s.doc.With(outdated(s.doc, s.doc.All...)...)
				return true
			}
			if s.short {
				return false
			}
		}
	}
	return false
}
