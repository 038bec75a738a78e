package facts

import (
	"cmp"

	"dlock/engine"
)

// Find returns the first element that matches, or nil. Unlike slices.IndexFunc it does not copy the elements.
func Find[T any](list []T, match func(*T) bool) *T {
	for i := range list {
		if match(&list[i]) {
			return &list[i]
		}
	}
	return nil
}

// Order compares two moments.
func Order(a, b engine.Moment) int {
	return cmp.Or(cmp.Compare(a.Tick, b.Tick), cmp.Compare(a.Seq, b.Seq))
}

// LastBegun returns the last of some leases, sorted by their start, that began before m; nil if none did.
func (t *Trace) LastBegun(leases []int32, m engine.Moment) *engine.Lease {
	n := before(leases, func(i int32) bool { return t.Record.Leases[i].Start.Before(m) })
	if n == 0 {
		return nil
	}
	return &t.Record.Leases[leases[n-1]]
}
