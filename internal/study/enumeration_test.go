package study

import (
	"fmt"
	"strings"
	"testing"

	"dlock/internal/source/profile"
)

func TestEnumerationIsAnnouncedOnce(t *testing.T) {
	for _, tt := range []struct{ line, want string }{
		{"judge observed", ""},
		{"at 1 B acquire ttl 2 steal", ""},
		{"permits 2", ""},
		{"expect no unfair", ""},
		{`at 1 B write "b" if value ""`, "test.dlk:2: a condition on the value prevents"},
		{"maybe at 4 B acquire ttl 2 quorum 1", "test.dlk:2: `quorum` prevents"},
		{"at 1 B acquire shared ttl 2", ""},
		{"expect at 3 A holds", "test.dlk:2: `expect at 3 A holds` prevents"},
		{"at 0 A acquire ttl 9 watchdog every 2", ""},
		{"at 0 A acquire ttl 9 watchdog every 2\nhorizon 9\nat 12 A pause for 2", "test.dlk:5: a wait that the horizon"},
	} {
		st := studied(t, "servers 1\n"+tt.line+"\nat any 1..2 A acquire ttl 6 retry every 3\nexplore \"x\" {\n}\n")
		for _, brute := range []bool{false, true} {
			var got []string
			if _, err := st.Do(t.Context(), Options{Brute: brute, Notice: func(s string) { got = append(got, s) }}); err != nil {
				t.Fatal(err)
			}
			if silent := brute || tt.want == ""; silent && len(got) > 0 || !silent && (len(got) != 1 || !strings.HasPrefix(got[0], tt.want)) {
				t.Errorf("%s, brute %v: got %q, want %q", tt.line, brute, got, tt.want)
			}
		}
	}
}

func TestEveryProfileIsMerged(t *testing.T) {
	for _, p := range profile.All {
		st := studied(t, "profile "+p.Name+`
at 0s A acquire wait {
  +1s read
  +2s pause for 70s
  +72s append "A"
  +73s release
}
at any 0s..80s step 10s B acquire wait {
  +0s read
  +2s append "B"
}
maybe at any 0s..60s step 30s s1 restart
explore "all" {
}
`)
		var results [2]string
		for i, brute := range []bool{false, true} {
			f, err := st.Do(t.Context(), Options{Brute: brute})
			if err != nil || f.Items[0].Explore.Walked != brute {
				t.Fatalf("%s, brute %v: not merged: %v", p.Name, brute, err)
			}
			for _, c := range f.Items[0].Explore.Classes {
				results[i] += fmt.Sprintln(c.Final, c.Broken, c.Members, c.Witness.Choices)
			}
		}
		if results[0] != results[1] {
			t.Errorf("%s: merged\n%senumerated\n%s", p.Name, results[0], results[1])
		}
	}
}

func TestRareFamiliesKeepTheirClaims(t *testing.T) {
	for name, text := range map[string]string{
		"a release turns a refused acquire into a grant": `
at 1 B acquire ttl 9
at 2 B notice
at 3 D assume
at 5 B release
at 5 C acquire ttl 9
at 5 D notice
explore "x" {
  ties any
  expect double-belief in 1
}`,
		"a look that a pause puts off past the end of the wait asks no more": `
waiting queue
at 0 A acquire ttl 2 wait until 6 every 4 reply lost {
  +1 write "granted"
}
at any 1..2 A pause for 9
explore "x" {
  expect final "" in 2
}`,
		"the lock-delay after its own lease restarts a dead waiter's grace": `
waiting queue
reentrant on
lock-delay 2
queue-grace 9
at 0 A acquire ttl 5
at 0 A acquire ttl 5 wait arrives +2
at 1 A crash
at 3 B acquire ttl 5 wait until 15 {
  +1 write "B"
}
at any 4..8 C check
explore "x" {
  expect final "" in 5
}`,
	} {
		for _, brute := range []bool{false, true} {
			if f, err := studied(t, "servers 1"+text).Do(t.Context(), Options{Brute: brute}); err != nil || f.Failed() {
				t.Errorf("%s, brute %v: the claim fails: %v", name, brute, err)
			}
		}
	}
}
