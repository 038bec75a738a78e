package effort

import "runtime"

// Allocated returns the bytes that f allocates: a measure of work that does not depend on the machine's speed. It counts the whole
// process, so the test must not be parallel.
func Allocated(f func()) uint64 {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	f()
	runtime.ReadMemStats(&after)
	return after.TotalAlloc - before.TotalAlloc
}
