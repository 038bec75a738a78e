package why_test

import (
	"fmt"
	"slices"
	"testing"

	"dlock/audit"
	"dlock/engine"
)

// Of an acquire's words those are tried without that have a part in the breach, and all if several acquires have them. Of several locks
// the one is changed that the breach is about.
func TestChangesNameWhereTheyAreMade(t *testing.T) {
	for _, tc := range []struct {
		source string
		law    audit.Law
		want   []string // kind, line and lock of those that help
		not    string
	}{
		{"at 0 A acquire ttl 9\nat 1 B acquire ttl 9 steal\nat 30 C acquire ttl 9 steal\n", audit.DoubleHold, []string{"steal 2 -1", "steal 0 -1"}, "steal 3 -1"},
		{"servers 3\nat 0 A acquire ttl 9 on s1 quorum 1\nat 1 B acquire ttl 9 on s2..s3\n", audit.DoubleBelief, []string{"quorum of its own 2 -1"}, "quorum of its own 0 -1"},
		{"servers 3\nat 0 s1..s2 crash\nat 0 A acquire ttl 9\nat 1 B acquire ttl 9 quorum answered\nat 2 s1..s2 restart\nat 3 A acquire ttl 9\n",
			audit.DoubleBelief, []string{"quorum of its own 4 -1"}, ""},
		{"servers 1\nat 0 A acquire ttl 9 arrives +3 reply +4 give up +2\n", audit.Orphan, []string{"give up 2 -1"}, ""},
		{"lock a\nlock b\nat 0 A acquire b ttl 2\nat 2 B acquire b ttl 9\nat 3 B write \"B\" to b\nat 4 A write \"A\" to b\n",
			audit.StaleWrite, []string{"fencing 0 1", "fencing 0 -1"}, "fencing 0 0"},
		// Who cuts a client from every server means all of them: two more do not count as a remedy.
		{"at 0 A acquire ttl 9 watchdog every 3\nat 1 A read\nat 4 cut A from s1..s5\nat 20 A write \"A\"\nat 13 B acquire ttl 9\nat 14 B write \"B\"\n",
			audit.StaleWrite, []string{"fencing 0 -1"}, "servers 0 -1"},
		{"at 0 A acquire ttl 9 watchdog every 3\nat 1 A read\nat 4 cut A from s1..s3\nat 20 A write \"A\"\nat 13 B acquire ttl 9\nat 14 B write \"B\"\n",
			audit.StaleWrite, []string{"servers 0 -1"}, ""},
	} {
		answers := answersOf(t, tc.source, tc.law)
		if len(answers) != 1 {
			t.Errorf("%s\n%v is not broken", tc.source, tc.law)
			continue
		}
		var helps []string
		for _, r := range answers[0].Reruns {
			if r.Helps() {
				helps = append(helps, fmt.Sprint(r.Change.Kind, " ", r.Change.Line, " ", r.Change.Lock))
			}
		}
		for _, want := range tc.want {
			if !slices.Contains(helps, want) {
				t.Errorf("%s\n%s does not help: %q", tc.source, want, helps)
			}
		}
		if slices.Contains(helps, tc.not) {
			t.Errorf("%s\n%s is tried", tc.source, tc.not)
		}
	}
}

// A deadline on a write is of use only if its client can know it: the end of what it was promised, and not the tick at which a
// server crashed, a clock jumped or an administrator freed the lock.
func TestDeadlinesAreKnownToTheirClient(t *testing.T) {
	const head = "servers 1\nat 0 A acquire ttl %s\nat 1 A read\n"
	const tail = "at 8 B acquire ttl 5 {\n+0 read\n+1 append \"b\"\n+1 release\n}\nat 20 A append \"a\"\n"
	for name, c := range map[string]struct {
		source string
		before engine.Tick // -1: no deadline is offered
	}{
		"it ran out":                     {fmt.Sprintf(head, "6") + tail, 6},
		"renewed":                        {fmt.Sprintf(head, "4") + "at 2 A renew ttl 5\n" + tail, 7},
		"a crash within the ttl":         {fmt.Sprintf(head, "15") + "at 5 s1 restart empty\n" + tail, 15},
		"a crash, and the ttl is longer": {fmt.Sprintf(head, "30") + "at 5 s1 restart empty\n" + tail, -1},
		"an unlock by force":             {fmt.Sprintf(head, "30") + "at 5 s1 revoke\n" + tail, -1},
		"a jump of the clock":            {fmt.Sprintf(head, "30") + "at 5 s1 clock +40\n" + tail, -1},
	} {
		t.Run(name, func(t *testing.T) {
			answers := answersOf(t, c.source, audit.StaleWrite)
			got := engine.Tick(-1)
			for _, a := range answers {
				for _, r := range a.Reruns {
					if r.Change.Kind == "guard before" {
						got = r.Change.Before
					}
				}
			}
			if len(answers) != 1 || got != c.before {
				t.Errorf("%d answers, guard before %d, want %d", len(answers), got, c.before)
			}
		})
	}
}
