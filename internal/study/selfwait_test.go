package study_test

import (
	"testing"

	"dlock/internal/testutil/reporttest"
)

// The search cannot judge a client that waits behind its own watchdog, and has to leave such a family to the audit.
func TestExploreFindsAClientBehindItsOwnWatchdog(t *testing.T) {
	file := reporttest.Studied(t, `servers 1
let again = any 1..4
let lease = any 8..9
at 0 A acquire ttl lease watchdog every 3
at again A acquire ttl 10 retry every 2
explore "all" {
  expect never deadlock
}
`)
	if got := file.Items[0].Explore.Claims[0].Held; got.Int64() != 8 {
		t.Errorf("%v members deadlock, want all 8", got)
	}
}
