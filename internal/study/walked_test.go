package study

import (
	"testing"

	"dlock/internal/testutil/effort"
)

// Of these families only the one with its own quorum is enumerated. All give the same result as --brute.
func TestMergedAndEnumeratedFamiliesAgreeWithBrute(t *testing.T) {
	effort.Slow(t, "it enumerates every member of each family")
	for name, lines := range map[string]string{
		"a block for taken":   "at any 5..9 A release when taken {\n+0 write \"taken\"\n}\n",
		"a quorum of its own": "at any 5..9 C acquire ttl 3 quorum any 1..2\n",
		"permits":             "permits 2\nat any 2..4 C acquire ttl 3\n",
		"a shared lock":       "at any 5..7 C acquire shared ttl 3\nat any 6..8 D acquire shared ttl 4\n",
		"a queue":             "waiting queue\nat any 1..4 C acquire ttl 3 wait every 2 reply +(any 0, 1)\nat any 2..6 D acquire ttl 3 wait\nat 4 C crash\n",
		"a queue for permits": "permits 2\nwaiting queue\nat any 1..4 C acquire ttl 3 wait {\n+0 write \"d\"\n}\nat any 2..6 D acquire ttl 3 wait give up +(any 1, 3)\n",
		"a queue of readers":  "waiting queue\nat any 1..4 C acquire shared ttl 3 wait\nat any 2..6 D acquire ttl 3 wait {\n+0 write \"d\"\n}\nat 5 E acquire shared ttl 3 wait\n",
		"a queue of sessions": "waiting queue\nat 0 C connect ttl any 2..7\nat 1 C acquire wait {\n+0 write \"d\"\n}\nat 0 D connect ttl 9\nat any 1..4 D acquire wait\n",
	} {
		st := studied(t, "servers 1\nat 0 A acquire ttl 6\nat 3 A write \"a\" reply +(any 0, 2)\n"+lines+
			"at any 5..9 B acquire ttl 5 retry every 1 {\n+1 write \"b\"\n}\nat 8 A write \"c\"\nexplore \"x\" {\nties any\n}\n")
		one, err := st.Do(t.Context(), Options{})
		if err != nil {
			t.Fatal(err)
		}
		two, err := st.Do(t.Context(), Options{Brute: true})
		if err != nil {
			t.Fatal(err)
		}
		a, b := one.Items[0].Explore, two.Items[0].Explore
		if a.Walked != (name == "a quorum of its own") || a.Members.Cmp(b.Members) != 0 || len(a.Classes) != len(b.Classes) || len(a.Classes) < 2 {
			t.Fatalf("%s: %v members in %d classes, walked: %v; by force %v in %d", name, a.Members, len(a.Classes), a.Walked, b.Members, len(b.Classes))
		}
		for i := range a.Classes {
			if a.Classes[i].Members.Cmp(b.Classes[i].Members) != 0 || a.Classes[i].Final != b.Classes[i].Final {
				t.Errorf("%s: class %d differs", name, i)
			}
		}
	}
}

func TestIdenticalServersKeepTheOrdersOfTheirMessages(t *testing.T) {
	for _, lines := range []string{
		"every 1 from 1 to 3 A check arrives +1 reply +2",
		"at 0 A acquire ttl 9 reply +3\nat 1 A restart",
		"at 0 A acquire ttl 9 retry every 1 tries 2 arrives +1 reply +3 give up +1",
	} {
		st := studied(t, "servers 3\n"+lines+"\nat any 2..4 B acquire ttl 2\nexplore \"x\" {\nties any\n}\n")
		var got [2]*Explore
		for i := range got {
			f, err := st.Do(t.Context(), Options{Brute: i == 1})
			if err != nil {
				t.Fatalf("%s: %v", lines, err)
			}
			got[i] = f.Items[0].Explore
		}
		if got[0].Walked || got[0].Members.Cmp(got[1].Members) != 0 {
			t.Errorf("%s: %v members (walked: %v), and %v by enumeration", lines, got[0].Members, got[0].Walked, got[1].Members)
		}
	}
}

// The overdue renewal of a stopped watchdog is no work, so it does not move its client's deferred steps behind later lines.
func TestStoppedWatchdogDoesNotReorderDeferredSteps(t *testing.T) {
	f, err := studied(t, `renew-overdue send
at 1 A check when yes {
  +4 write "A"
}
at 8 B write "B"
at 0 A acquire ttl 20 watchdog every 4
at 2 A watchdog stop
at 3 A pause for 5
expect final "B"
`).Do(t.Context(), Options{})
	if err != nil || f.Failed() {
		t.Errorf("A's write did not come first: %v", err)
	}
}
