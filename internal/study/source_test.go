package study

import (
	"strings"
	"testing"
)

func TestWitnessTextDoesNotDependOnLayout(t *testing.T) {
	witness := func(text string) string {
		t.Helper()
		for _, w := range exploreText(t, text, Options{}).Smallest {
			if w.InPlace {
				return w.Source
			}
		}
		t.Fatalf("no witness keeps the lines of %q", text)
		return ""
	}
	const text = `# About.
at 0 A acquire ttl 5 # kept
at 1 A clock any 1..2
at (any 6..9) A write "A"
explore "e" {
expect sometimes unlocked-write
}
explore "other" {
}
`
	want := witness(text)
	for _, r := range [][2]string{{"expect ", "expect\t"}, {"clock ", "clock\t"}, {"explore ", "explore"}, {") ", ")"}, {"\n", "\r\n"}, {"# A", "\ufeff# A"}} {
		if got := witness(strings.ReplaceAll(text, r[0], r[1])); got != want {
			t.Errorf("%q: got\n%s\nwant\n%s", r[1], got, want)
		}
	}
}
