package run

import (
	"strings"
	"testing"

	"dlock/internal/report/words"
	"dlock/internal/testutil/reporttest"
)

// A refusal names everybody who is in the way, and a finding everybody who is too many.
func TestWhoIsInTheWay(t *testing.T) {
	for name, c := range map[string]struct{ source, want string }{
		"two permits of two clients":  {"servers 1\npermits 2\nat 0 A acquire ttl 9\nat 1 B acquire ttl 9\nat 2 C acquire ttl 9\n", "denied A and B have 2 permits of s1"},
		"two permits of one client":   {"servers 1\npermits 2\nat 0 A acquire ttl 9\nat 1 A acquire ttl 9 as \"x\"\nat 2 C acquire ttl 9\n", "denied A has 2 permits of s1"},
		"more of one than of another": {"servers 1\npermits 3\nat 0 A acquire ttl 9\nat 1 A acquire ttl 9 as \"x\"\nat 1 B acquire ttl 9\nat 2 C acquire ttl 9\n", "denied A (2) and B have 3 permits of s1"},
		"a permit that is closed":     {"servers 1\npermits 2\nlock-delay 9\nat 0 A acquire ttl 9\nat 1 B acquire ttl 2\nat 5 C acquire ttl 9\n", "denied A has 1 permit of s1, and lock-delay closes 1"},
		"more than anybody reads":     {"servers 1\npermits 12\nat 0 W1..W13 acquire ttl 9\n", "denied W1 and others have the permits of s1"},
		"an older session": {"servers 1\nat 0 A connect ttl 20\nat 0 A acquire\nat 1 A connect as \"new\" ttl 20\nat 2 A acquire\n",
			`denied its session "A" has s1`},
		"a session that two share": {"servers 1\nreentrant on\nat 0 A connect as \"x\" ttl 20\nat 0 B connect as \"x\" ttl 20\nat 1 A acquire\nat 2 B acquire\n",
			"granted token 1, 1 of 1 vote; A, which shares its owner id, held the lock already (reentrant)"},
		"a holder that asks again": {"servers 1\nreentrant on\nat 0 A acquire ttl 5\nat 1 A acquire ttl 5\n", "it held the lock already (reentrant)"},
		"the third who believes": {"servers 1\npermits 2\nat 0 A acquire ttl 5\nat 1 B acquire ttl 9\nat 6 C acquire ttl 9\n",
			"A and C both believe that they hold the lock, in [6, …), with B beyond 2 permits"},
	} {
		if got := reporttest.Narrowed(runText(t, reporttest.Studied(t, c.source), words.Options{Full: true})); !strings.Contains(got, c.want) {
			t.Errorf("%s: no %q in\n%s", name, c.want, got)
		}
	}
}
