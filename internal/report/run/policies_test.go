package run

import (
	"strings"
	"testing"

	"dlock/internal/report/words"
	"dlock/internal/testutil/reporttest"
)

func TestRowsNameThePolicyThatDecided(t *testing.T) {
	const held = "at 0 A acquire ttl 9 watchdog every 3\n"
	for _, c := range []struct{ source, row string }{
		{"renew-deadline ttl\n" + held + "at 1 cut A", "it gives up the lock"},
		{"renew-deadline ttl\nat 0 A connect ttl 9\nat 0 A acquire", "it gives up its session"},
		{"loss-notice watch\n" + held + "at 1 s1 revoke", "the servers report that it no longer holds the lock"},
		{"loss-notice silent\n" + held + "at 1 s1 revoke", "the renewals stop, and A is not told"},
		{"reentrant counted\n" + held + held + "at 1 A release", "the lock stays held"},
		{"crash-closes on\n" + held + "at 1 A crash", "its connection closes"},
		{"restart-leases renewed\n" + held + "at 1 s1 restart", "gets its full ttl again"},
		{"ttl-factor 2\n" + held, "leases [0, 18)"},
		{"drift-percent 10\nat 0 A acquire ttl 10 reply +9", "90% of its ttl had passed"},
		{"upgrade on\nat 0 A acquire ttl 9 shared\n" + held, "upgraded from shared"},
		{"waiting queue\ndeadlock-check 2\n" + held + "at 1 A acquire ttl 9 wait", "deadlock detected"},
	} {
		got := reporttest.Narrowed(runText(t, reporttest.Studied(t, "servers 1\n"+c.source+"\n"), words.Options{Full: true}))
		if !strings.Contains(got, c.row) {
			t.Errorf("want %q in\n%s", c.row, got)
		}
	}
}
