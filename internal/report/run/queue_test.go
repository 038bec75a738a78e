package run

import (
	"strings"
	"testing"

	"dlock/internal/report/words"
	"dlock/internal/testutil/reporttest"
)

func TestWhatIsToldOfAQueue(t *testing.T) {
	for name, c := range map[string]struct{ source, want, not string }{
		"a lock that is stolen while it waits for a client": {`
servers 1
waiting queue
queue-grace 5
at 0 A acquire ttl 5
at 1 B acquire ttl 5 wait
at 2 B crash
at 7 E acquire ttl 5 steal
`, "The lock was free for 7 ticks while it waited for B, which had crashed in the queue.", ""},
		"a lock without a queue, beside one with a queue": {`
servers 1
lock page
lock job { waiting queue }
at 0 A acquire page ttl 5
at 1 B acquire page ttl 5 retry every 6
at 5 C acquire page ttl 5
at 6 J acquire job ttl 5
at 7 K acquire job ttl 5 wait
`, "K acquire job", "Unfair:"},
		"a claim about one of two locks": {`
servers 1
lock page
lock job
at 0 A acquire page ttl 5
at 1 B acquire page ttl 5 retry every 6
at 5 C acquire page ttl 5
at 0 J acquire job ttl 5
at 1 K acquire job ttl 5 retry every 6
at 5 L acquire job ttl 5
expect unfair 1 of job
`, "BROKEN 1 unfair job:", "page: C is granted"},
		"a client that stops waiting while it is cut off": {`
servers 1
waiting queue
at 0 A acquire ttl 30
at 1 B acquire ttl 20 wait until 8
at 5 cut B
at 10 A release
`, "denied the lock did not pass to it; it waits no longer", "lost its place"},
		"a client that looks": {`
servers 1
waiting queue
at 0 A acquire ttl 10
at 1 B acquire ttl 2 wait every 7 reply lost
at 5 A release
`, "1 B acquire ttl 2 wait every 7 waits number 1 in the queue", ""},
		"a lock that is free at once": {`
servers 1
waiting queue
at 0 C acquire ttl 5 wait reply +3
`, "the lock passes to it at once, and it has not heard of that", "waits number"},
		"a place that is lost since the lock is free": {`
servers 1
waiting queue
at 0 A acquire ttl 30
at 1 B acquire ttl 20 wait
at 5 B crash
at 10 A release
`, "released on 1 of 1 servers 10 B place in the queue lost", ""},
		"a session that ends while its client sleeps": {`
servers 1
waiting queue
at 0 A acquire ttl 30
at 0 B connect ttl 8
at 1 B acquire wait
at 12 B keepalive
`, "8 B place in the queue lost its session is over", "the lock did not pass"},
		"a client that ends its session": {`
servers 1
waiting queue
at 0 A acquire ttl 30
at 0 B connect ttl 8
at 1 B acquire wait
at 3 B disconnect
`, "denied its session ends; sent at 1", "place in the queue lost"},
		"a client that leaves its place behind": {`
servers 1
waiting queue
at 0 A acquire ttl 5
at 0 B connect ttl none
at 1 B acquire wait give up +2
at 2 C acquire ttl 5 wait until 20
`, "denied B stands before it and does not take its turn; it waits no longer", ""},
		"places that one client lost one after the other": {`
servers 1
waiting queue
queue-grace 4
at 0 A acquire ttl 5
at 1 B acquire ttl 5 wait every 3 give up +2
`, "while it waited for B, which did not take its turns.", "clients that did not take their turns"},
	} {
		got := reporttest.Narrowed(runText(t, reporttest.Studied(t, c.source), words.Options{Full: true}))
		if !strings.Contains(got, c.want) {
			t.Errorf("%s: no %q in\n%s", name, c.want, got)
		}
		if c.not != "" && strings.Contains(got, c.not) {
			t.Errorf("%s: %q in\n%s", name, c.not, got)
		}
	}
}
