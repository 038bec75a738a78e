package run

import (
	"strings"
	"testing"

	"dlock/internal/report/words"
	"dlock/internal/testutil/effort"
	"dlock/internal/testutil/reporttest"
)

// What servers did and what their client hears of it are told apart.
func TestAnswersThatAreNotHeard(t *testing.T) {
	got := reporttest.Narrowed(runText(t, reporttest.Studied(t, `
servers 3
at 0 A acquire ttl 9
at 1 A renew ttl 9 reply lost from s1 s2
at 2 A acquire ttl 9
at 3 A check reply lost from s3
at 4 A release reply lost from s1
`), words.Options{}))
	for _, want := range []string{
		"lost only on 1 of 3 servers, as far as it hears (3 did",
		"yes A has 2 of 3 servers, as far as it hears (it has 3)",
		"released on 2 of 3 servers, as far as it hears (3 did it)",
	} {
		if !strings.Contains(got, want) {
			t.Errorf("%q is not in\n%s", want, got)
		}
	}
}

func TestLinesSayWhatTheirWriterWrote(t *testing.T) {
	got := reporttest.Narrowed(runText(t, reporttest.Studied(t, `
at 0  A acquire ttl 20 reply lost from s1 s2
at 1  A read reply +2
at 3  A check arrives 5 at s4 s5
at 7  A append "a" if checked guard version arrives +1
at 9  A renew ttl 5 arrives never at s1
at 10 B acquire ttl 5 retry every 2 until 14
at 12 A release reply 13
`), words.Options{}))
	for _, want := range []string{
		"0 A acquire ttl 20 reply lost granted", "leases [0, 20) from s1 s2",
		`3 A read reply +2 "" version 0; sent at 1`,
		"3 A check arrives 5 at s4 s5 yes",
		`7 A append "a" if checked guard sent under way, lands at 8 version arrives +1`,
		"9 A renew ttl 5 arrives never renewed on 4 of 5 servers at s1",
		"12 A release reply 13 sent lands at once; the answer is under way",
		"it asks again every 2",
	} {
		if !strings.Contains(got, want) {
			t.Errorf("no %q in\n%s", want, got)
		}
	}
}

// What was sent into a cut never lands, whatever the line says about when it would.
func TestWhatIsCutOffDoesNotLand(t *testing.T) {
	source := `
at 0  A acquire ttl 40
CUT
at 5  A renew ttl 40 arrives +3
at 10 A check arrives +3 reply +9
at 30 A release arrives +3
`
	for cut, wants := range map[string][]string{
		"":                                     {"5 A renew ttl 40 arrives +3 sent under way, lands at 8", "10 A check arrives +3 reply +9 sent under way, lands at 13", "30 A release arrives +3 sent under way, lands at 33"},
		"at 4 cut A from s1..s5":               {"5 A renew ttl 40 arrives +3 unheard no answer comes", "10 A check arrives +3 reply +9 unheard no answer comes", "30 A release arrives +3 unheard no answer comes"},
		"at 4 cut A from s1..s5\nat 20 heal A": {"5 A renew ttl 40 arrives +3 unheard", "30 A release arrives +3 sent under way, lands at 33"},
	} {
		got := reporttest.Narrowed(runText(t, reporttest.Studied(t, strings.Replace(source, "CUT", cut, 1)), words.Options{}))
		for _, want := range wants {
			if !strings.Contains(got, want) {
				t.Errorf("%s: no %q in\n%s", cut, want, got)
			}
		}
	}
	part := reporttest.Narrowed(runText(t, reporttest.Studied(t, strings.Replace(strings.Replace(source, "CUT", "at 4 cut A from s1 s2", 1), "renew ttl 40 arrives +3", "renew ttl 40 arrives +3 at s1 s2 arrives +2 at s3..s5", 1)), words.Options{}))
	if !strings.Contains(part, "5 A renew ttl 40 arrives +3 sent under way, lands at 7 at s1 s2 arrives +2") {
		t.Errorf("two servers of five are cut off:\n%s", part)
	}
}

// A line says no more than its client, or a server, could know.
func TestLinesClaimNoMoreThanIsKnown(t *testing.T) {
	for name, c := range map[string]struct{ source, want, not string }{
		"a renewal of servers that are down": {`
servers 3
at 0 A acquire ttl 10
at 2 s1..s2 crash
at 3 A renew ttl 10
`, "only on 1 of 3 servers; no answer from s1 s2", "still had"},
		"a release while it is cut off": {`
servers 3
at 0 A acquire ttl 10
at 2 cut A from s1..s3
at 3 A release
`, "", "were over"},
		"a check that one server hears": {`
servers 3
at 0 A acquire ttl 10
at 2 cut A from s1..s2
at 3 A check
`, "A hears of 1 of 3 servers; no answer from s1 s2", "A has 1"},
		"a check that no server hears in time": {`
servers 3
at 0 A acquire ttl 10
at 2 s1..s3 crash
at 3 A check
`, "", "has no server"},
		"a server that comes up as the question lands": {`
servers 3
at 0 A acquire ttl 10
at 2 s1 s2 crash
at 5 s1 s2 restart
at 3 A renew ttl 10 arrives +2
`, "", "still had"},
		"a renewal of leases that are over": {`
servers 3
at 0 A acquire ttl 10
at 12 A renew ttl 10
`, "no server has its lease", "no answer"},
		"votes under way": {`
at 0 A acquire ttl 100 reply +50 from s4 s5
`, "token 1, 3 of 5 votes", "5 of 5 votes"},
		"a caller's clock that is ahead": {`
judge caller
at 0 B clock +9
at 1 B acquire ttl 10
`, "leases for 10 from the send, by its own clock", "leases to 11"},
		"a lease that others count by their own ttl": {`
servers 3
judge caller-ttl
at 0 A acquire ttl 10
`, "leases [0, 10); others count their own ttl", ""},
		"a quorum that is heard within the margin": {`
validity 1
at 0 A acquire ttl 5 reply +4
`, "its ttl, less the margin of 1, had passed since the send", ""},
		"leases that are the same for all who ask": {`
judge server
at 0 A acquire ttl 10
`, "leases [0, 10)", "others count"},
		"a lease without end that others end": {`
judge caller-ttl
at 0 A acquire ttl none
at 9 B acquire ttl 5
`, "its leases have no end; others count their own ttl", ""},
		"an ordinary mutex, whatever is asked": {`
judge caller-ttl
leases off
at 0 A acquire ttl 10
`, "its leases have no end", "others count"},
		"a lease that has run out and refuses by the asker's ttl": {`
servers 3
judge caller-ttl
at 0 A acquire ttl 10
at 5 B acquire ttl 20
at 15 C acquire ttl 20
at 16 A acquire ttl 20
`, "denied by C's ttl A still has s1..s3", "by B's ttl"},
		"one's own lease that has run out": {`
servers 3
judge caller-ttl
at 0 A acquire ttl 10
at 16 A acquire ttl 20
`, "denied by A's ttl A still has s1..s3", "it has s1"},
		"polls before and after a lease runs out": {`
servers 1
judge caller
at 0 B clock -8
at 0 A acquire ttl 10
at 2 B acquire ttl 10 retry every 1
`, "2..9 B acquire ttl 10 waiting A has s1; it asks again every 1 10 s1 lease of A runs out A is not told and still believes that it holds the lock 10..17 B acquire ttl 10 waiting by B's clock A still has s1;", ""},
		"a server's clock that stands still": {`
servers 1
at 0 s1 clock stop
at 1 B acquire ttl 10
`, "leases for 10 by the servers' clocks", "leases [1, 11)"},
		"a lock let go by one that shares the owner id": {`
reentrant on
at 0 A acquire ttl 20 as "job"
at 1 B acquire ttl 20 as "job"
at 2 B release arrives +1
at 4 A write "late"
`, "B, which shares its owner id, released the lock at 3", "it had released"},
		"let go by one that shares the owner id, then taken": {`
servers 1
at 0 A acquire ttl 20 as "job"
at 1 B acquire ttl 20 as "job"
at 2 B release
at 3 C acquire ttl 20
`, "at 2 B, which shares the owner id of A's lease, released it", ""},
		"servers that come up together": {`
at 0 A acquire ttl 20
at 2 s1 s2 crash
at 3 s1 s2 restart empty
`, "without their leases", "without its lease"},
		"its own release": {`
at 0 A acquire ttl 20
at 2 A release
at 4 A write "late"
`, "it had released the lock at 2", "shares"},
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

// A row of repetitions names no tick at which its client was paused or its watchdog stopped.
func TestRowsSplitWhereRepetitionsStop(t *testing.T) {
	for source, wants := range map[string][]string{
		"at 0 A acquire ttl 10 watchdog every 3\nat 4 A pause for 8\nat 30 A release":     {"3 A renew by watchdog", "12..30 A renew by watchdog"},
		"at 0 A connect ttl 10 keepalive every 3\nat 4 A pause for 8\nat 30 A disconnect": {"3 A keepalive", "12..30 A keepalive"},
		"at 0 A acquire ttl 20\nat 0 B acquire ttl 5 retry every 2\nat 5 B pause for 6":   {"0..4 B acquire", "11..19 B acquire"},
		"every 50 from 0 to 50 A acquire ttl 10 watchdog every 3 {\n+10 release\n}":       {"3..9 A renew by watchdog", "53..59 A renew by watchdog"},
		"at 0 A acquire ttl 10 watchdog every 3\nat 4 A pause for 1\nat 30 A release":     {"3..30 A renew by watchdog"},
		"at 0 A acquire ttl 9\nevery 2 from 2 to 30 A renew ttl 9 reply +1\nat 9 A pause for 4\nat 20 s1 restart empty": {
			"2..8 A renew ttl 9 reply +1 sent", "3..9 A renew", "14..30 A renew ttl 9 reply +1 sent", "15..21 A renew ttl 9 reply +1 renewed", "23..31 A renew ttl 9 reply +1 lost"},
		"at 0 A acquire ttl 99\nevery 5 from 5 to 50 B acquire ttl 9\nevery 5 from 6 to 51 A write \"x\"": {"5..50 B acquire ttl 9 denied", "6 A write", "11 A write"},
	} {
		got := reporttest.Narrowed(runText(t, reporttest.Studied(t, "servers 1\n"+source), words.Options{}))
		for _, want := range wants {
			if !strings.Contains(got, " "+want) {
				t.Errorf("no %q in\n%s", want, got)
			}
		}
	}
}

// What a limit hides is not told as lost, and the verdict says how the run can come to its end.
func TestARunThatALimitStopsInventsNoEnd(t *testing.T) {
	effort.Slow(t, "it runs to a limit")
	got := reporttest.Narrowed(runText(t, reporttest.Studied(t, `
servers 1000
at 0         A acquire ttl none
at 0         B acquire ttl 5 retry every 1
at 900       A write "x" arrives +5000
at 900000000 A release
`), words.Options{Full: true}))
	for _, want := range []string{"with `horizon N`", "sent under way when the run stopped", "B acquire ttl 5 sent the run stopped here", `"x" - 1 not known`} {
		if !strings.Contains(got, want) {
			t.Errorf("no %q in\n%s", want, got)
		}
	}
	if strings.Contains(got, "never land") {
		t.Errorf("a message is lost in\n%s", got)
	}
}

// The horizon ends what only renewals kept alive. A lease that ends for another reason is told as before.
func TestTheHorizonIsNoOrdinaryExpiry(t *testing.T) {
	for source, want := range map[string]string{
		"at 0 A acquire ttl 10 watchdog every 3":                                  "s1 lease of A runs out A's watchdog stopped at the horizon (200)",
		"at 0 A connect ttl 10 keepalive every 3\nat 0 A acquire":                 "with its lock; A's keepalives stopped at the horizon (200)",
		"at 0 A acquire ttl 10 watchdog every 3\nat 9 A pause for 300":            "19 s1 lease of A runs out A is paused and still believes",
		"horizon 9\nat 0 A acquire ttl 10 watchdog every 3\nat 9 A watchdog stop": "runs out A is not told and still believes",
	} {
		got := reporttest.Narrowed(runText(t, reporttest.Studied(t, "servers 1\n"+source), words.Options{}))
		if !strings.Contains(got, want) {
			t.Errorf("no %q in\n%s", want, got)
		}
	}
}

// Who shares an owner id is told whose release freed the lock.
func TestAReleaseOfWhatAnotherHadFreed(t *testing.T) {
	for schedule, want := range map[string]string{
		"at 3 A release\nat 4 B release": "4 B release expired A's release at 3 had freed it: nothing to give back",
		"at 3 B release\nat 4 A release": "4 A release expired B's release at 3 had freed it: nothing to give back",
		"at 3 B release\nat 4 B release": "4 B release expired it had released its leases at 3: nothing to give back",
		"at 31 B release":                "31 B release expired its leases were over: nothing to give back",
	} {
		source := "servers 1\nreentrant on\nat 0 A acquire ttl 20 as \"job\"\nat 1 B acquire ttl 20 as \"job\"\n" + schedule
		if got := reporttest.Narrowed(runText(t, reporttest.Studied(t, source), words.Options{})); !strings.Contains(got, want) {
			t.Errorf("no %q in\n%s", want, got)
		}
	}
}

func TestAReleaseInASessionThatAnotherShares(t *testing.T) {
	got := reporttest.Narrowed(runText(t, reporttest.Studied(t, `
servers 1
reentrant on
at 0 A connect as "conn" ttl none
at 0 A acquire
at 1 B connect as "conn" ttl none
at 1 B acquire
at 3 A release
at 4 B release
`), words.Options{}))
	if want := "4 B release expired A's release at 3 had freed it"; !strings.Contains(got, want) {
		t.Errorf("no %q in\n%s", want, got)
	}
}
