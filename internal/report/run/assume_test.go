package run

import (
	"strings"
	"testing"

	"dlock/internal/report/words"
	"dlock/internal/testutil/reporttest"
)

// What says why a client believed that it holds the lock says that no grant was behind it.
func TestABeliefWithoutAGrant(t *testing.T) {
	for source, want := range map[string][]string{
		"servers 1\nat 0 A acquire ttl 5\nat 1 A notice\nat 2 A assume\nat 5 B acquire ttl 5\nat 6 B write \"b\"\nat 7 A write \"a\"\n": {
			"A assume believes that it holds the lock, without a grant",
			"A believed without a grant that it held the lock, and wrote at 7",
			"A believes it without a grant since 2"},
		"servers 1\nat 0 A acquire ttl 5\nat 1 B assume\nat 2 B write \"b\"\n": {
			"it was never granted the lock, and believed without a grant that it held it"},
		"servers 1\nat 0 A acquire ttl 5\nat 1 A assume\n": {"A assume believes that it holds the lock, as before"},
	} {
		got := reporttest.Narrowed(runText(t, reporttest.Studied(t, source), words.Options{}))
		for _, w := range want {
			if !strings.Contains(got, w) {
				t.Errorf("%q is not in\n%s", w, got)
			}
		}
	}
}
