package run

import (
	"strings"
	"testing"

	"dlock/internal/report/words"
	"dlock/internal/testutil/reporttest"
)

// What a reader has to know of a run stands above its events.
func TestWhatStandsAboveTheEvents(t *testing.T) {
	for name, c := range map[string]struct{ source, want, not string }{
		"a horizon that is set":     {"horizon 30\nat 0 A acquire ttl 5\n", "fencing off, horizon 30", ""},
		"a horizon that is not set": {"at 0 A acquire ttl 5\n", "fencing off", "horizon"},
		"a name with a line break":  {"run \"a\\nb\" {\nat 0 A acquire ttl 5\n}\n", `run "a\nb"`, `\\n`},
		"a write that is made again": {`
at 0 A acquire ttl 20
at 1 A read
at 2 A append "A" reply lost
at 4 A read
at 5 A append "A"
`, "A never learned that its write of 2 was accepted, and wrote the same again at 5.", "No write was lost"},
		"two equal writes that are heard": {`
at 0 A acquire ttl 20
at 2 A append "A"
at 5 A append "A"
`, "No write was lost", "never learned"},
		"a late write past the lock": {"at 0 A acquire ttl 5\nat 2 A write \"a\" arrives 9\n",
			"But A's write, sent at 2, landed at 9, when A did not hold the lock: its lease ran out at 5.", "A wrote"},
		"the holder's late write": {`
at 0 A acquire ttl 20
at 1 A read
at 2 A append "x" reply lost
at 3 A append "y" arrives +4
`, "A's write, sent at 3, landed at 7 and replaced its own write of 2", "A wrote"},
	} {
		f := reporttest.Studied(t, c.source)
		got := reporttest.Narrowed(runText(t, f, words.Options{}))
		if !strings.Contains(got, c.want) || c.not != "" && strings.Contains(got, c.not) {
			t.Errorf("%s: want %q and not %q in\n%s", name, c.want, c.not, got)
		}
	}
}
