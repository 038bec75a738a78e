package run

import (
	"strings"
	"testing"

	"dlock/internal/report/words"
	"dlock/internal/testutil/reporttest"
)

// A write that its client held back with `if valid` is told with the cause.
func TestWhyALeaseIsNotValid(t *testing.T) {
	for _, c := range []struct{ source, event, verdict string }{
		{"servers 3\nat 0 A acquire ttl 50\nat 2 s1..s3 revoke\nat 3 A check\nat 4 A append \"x\" if valid\n",
			"A was told at 3 that it had lost the lock", "because it was told at 3 that it had lost the lock"},
		{"servers 3\nat 0 A acquire ttl 50 watchdog every 3\nat 2 s1..s3 revoke\nat 4 A append \"x\" if valid\n",
			"A was told at 3 that it had lost the lock", "because it was told at 3 that it had lost the lock"},
		{"at 0 A acquire ttl 50\nat 2 A release\nat 4 A append \"x\" if valid\n",
			"A had released the lock at 2", "because it had released the lock at 2"},
		{"at 0 A acquire ttl 50\nat 2 A notice\nat 4 A append \"x\" if valid\n",
			"A was told at 2 that it had lost the lock", "because it was told at 2 that it had lost the lock"},
		{"at 0 B acquire ttl 50\nat 1 A acquire ttl 50\nat 4 A append \"x\" if valid\n",
			"A has heard of no grant", "because it had heard of no grant"},
		{"at 0 A acquire ttl 9\nat 1 A notice\nat 2 A renew ttl 9\nat 3 A write \"x\" if valid\n",
			"A was told at 1 that it had lost the lock", "because it was told at 1 that it had lost the lock"},
		{"at 0 P connect as \"s\" ttl 30\nat 1 A acquire as \"s\"\nat 3 A write \"x\" if valid\n",
			"A had not heard how long the session lasts", "because it had not heard how long the session lasts"},
		{"at 0 A assume\nat 4 A append \"x\" if valid\n",
			"A believes without a grant that it holds the lock", "because it believed without a grant that it held the lock"},
		{"at 0 A assume\nat 1 A acquire ttl 2\nat 4 A append \"x\" if valid\n",
			"by A's own clock its lease is over", "because its lease was over by its own clock"},
		{"at 0 A acquire ttl 3\nat 2 A release\nat 3 A acquire ttl 3\nat 6 A append \"x\" if valid\n",
			"by A's own clock its lease is over", "because its lease was over by its own clock"},
	} {
		got := reporttest.Narrowed(runText(t, reporttest.Studied(t, c.source), words.Options{Full: true}))
		if !strings.Contains(got, "not sent: "+c.event) || !strings.Contains(got, c.verdict) {
			t.Errorf("want %q and %q in\n%s", c.event, c.verdict, got)
		}
	}
}
