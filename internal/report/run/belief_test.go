package run

import (
	"strings"
	"testing"

	"dlock/internal/report/words"
	"dlock/internal/testutil/reporttest"
)

// A client that heard of no grant and learns of its lock by a check is told of as one that has the lock.
func TestALockThatACheckTellsOf(t *testing.T) {
	for _, c := range []struct {
		source   string
		has, not []string
	}{
		{`
servers 3
handback confirmed
at 0 A acquire ttl 10 reply lost
at 2 A check
at 4 A append "v" if valid
at 12 A append "A"
at 10 B acquire ttl 9
`, []string{
			"yes A has 3 of 3 servers; it learns that it holds the lock, with token 1",
			"not sent: a check does not tell A how long its lease lasts",
			"A's write at 12 is accepted, though its lease ran out at 10",
			"a quorum voted for A at 0, and A hears of it only when it checks at 2",
			"A and B both believe that they hold the lock, in [10, …), though A's lease ran out at 10",
		}, []string{"never granted", "never hears", "never heard"}},
		{`
servers 3
handback confirmed
at 0 A acquire ttl 10 reply lost
at 2 A renew ttl 5
`, []string{"renewed on 3 of 3 servers; it learns that it holds the lock, with token 1", "hears of it only when it renews at 2"}, []string{"never hears"}},
		{`
servers 3
handback confirmed
reentrant on
at 0 A acquire ttl 10 reply lost
at 2 A acquire ttl 10
`, []string{"hears of it only when it asks again at 2"}, []string{"never hears"}},
		{`
servers 3
handback confirmed
at 0 A acquire ttl 10 reply lost
at 12 A append "A"
`, []string{"it never heard that it was granted the lock", "A never hears of it"}, []string{"never granted the lock"}},
		{`
servers 3
at 0 A acquire ttl 10
at 2 B append "B"
`, []string{"it was never granted the lock"}, []string{"never heard"}},
	} {
		got := reporttest.Narrowed(runText(t, reporttest.Studied(t, c.source), words.Options{Full: true}))
		for _, want := range c.has {
			if !strings.Contains(got, want) {
				t.Errorf("%q is not in\n%s", want, got)
			}
		}
		for _, not := range c.not {
			if strings.Contains(got, not) {
				t.Errorf("%q is in\n%s", not, got)
			}
		}
	}
}

// What is said of a lease that ends, and of a release that finds none, fits the other leases of its client.
func TestWhatBecomesOfTheOtherLeases(t *testing.T) {
	const still = "still holds the lock on the others"
	for _, c := range []struct{ source, has, not string }{
		{"at 0 A acquire ttl 10 arrives +1 at s5\n", "10 s1..s4 lease of A runs out A is not told", still},
		{"at 0 A acquire ttl 10 arrives +1 at s4 s5 arrives +2 at s3\n", "10 s1 s2 lease of A runs out A " + still, ""},
		{"at 0 A acquire ttl 10\nat 10 A acquire ttl 10\n", "10 s1..s5 lease of A runs out A is not told", still},
		{"at 0 A acquire ttl 10\nat 3 s1 s2 clock +1\nat 10 s3..s5 revoke\nat 9 B acquire ttl 1 on s1\n", "9 s1 s2 lease of A runs out A " + still, ""},
		{"at 0 A acquire ttl 10\nat 3 s1 s2 clock +1\nat 9 s3..s5 revoke\n", "9 s1 s2 lease of A runs out A is not told", still},
		{"at 0 A acquire ttl 9\nat 5 A release\nat 5 A release\n", "expired it had released its leases at 5: nothing to give back", "were over"},
		{"at 0 A acquire ttl 9\nat 5 A release\nat 7 A release\n", "expired it had released its leases at 5: nothing to give back", "were over"},
		{"at 0 A acquire ttl 5\nat 3 s3 crash\nat 9 A release\n", "expired no server that answered had its lease; no answer from s3", "only on 0"},
		{"at 0 A acquire ttl 5\nat 3 s3 crash\nat 9 A renew ttl 5\n", "lost no server that answered had its lease; no answer from s3", "only on 0"},
		{"at 0 A acquire ttl 5\nat 5 A release\n", "expired its leases were over: nothing to give back", "had released"},
		{"at 0 A acquire ttl 5 on s1\nat 1 A release\n", "expired it had handed its votes back at 0: nothing to give back", "were over"},
		{"at 0 A release\nat 1 A acquire ttl 5\n", "expired it has had no lease: nothing to give back", "were over"},
		{"at 0 A acquire ttl 5 as \"x\"\nat 0 B acquire ttl 5 as \"x\"\nat 1 B release\nat 2 A release\n", "expired B's release at 1 had freed it: nothing to give back", "it had released"},
	} {
		got := reporttest.Narrowed(runText(t, reporttest.Studied(t, c.source), words.Options{Full: true}))
		if !strings.Contains(got, c.has) {
			t.Errorf("%q is not in\n%s", c.has, got)
		}
		if c.not != "" && strings.Contains(got, c.not) {
			t.Errorf("%q is in\n%s", c.not, got)
		}
	}
}

// A frozen crash says that the clock stands, and the record says how long.
func TestAClockThatStandsWithItsServer(t *testing.T) {
	f := reporttest.Studied(t, "servers 1\nat 0 A acquire ttl 10\nat 3 s1 crash frozen\nat 8 s1 restart\nat 9 A acquire ttl 5\n")
	got := reporttest.Narrowed(runText(t, f, words.Options{Full: true}))
	for _, want := range []string{"s1 crash frozen down answers nothing, and its clock stands until it is up again", "15 s1 lease of A runs out"} {
		if !strings.Contains(got, want) {
			t.Errorf("%q is not in\n%s", want, got)
		}
	}
	for _, x := range f.Items[0].Run.Record.Faults {
		if x.Start.Tick != 3 || x.End.Tick != 8 {
			t.Errorf("%v from %d to %d", x.Kind, x.Start.Tick, x.End.Tick)
		}
	}
}
