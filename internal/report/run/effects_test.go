package run

import (
	"strings"
	"testing"

	"dlock/internal/report/words"
	"dlock/internal/testutil/reporttest"
)

// A verdict says what was done again and why, or that it was not.
func TestEffectsAreTold(t *testing.T) {
	for name, c := range map[string]struct{ source, want, not string }{
		"an answer is lost": {`
at 0 A acquire ttl 9
at 1 A do "mail" reply lost
at 3 A do "mail"
`, `"mail" was done twice, by A at 1 and at 3. The fault is in the repetition: A heard no answer and asked again, and its token is no lower`, "final value"},
		"an older holder": {`
at 0  A acquire ttl 5
at 6  B acquire ttl 5
at 7  B do "mail"
at 8  A do "mail"
`, `"mail" was done twice, by B at 7 and by A at 8. A and B both acted as the holder from 6 on: A's lease ran out at 5 without a renewal; A never noticed. The fault is the resource's: it did this with token 1 after token 2, and compares no tokens`, ""},
		"a newer holder": {`
fencing on
at 0  A acquire ttl 5
at 1  A do "mail"
at 6  B acquire ttl 5
at 7  B do "mail"
`, `A never noticed. The second token is no lower, so no fence would stop the repetition`, "resource's"},
		"the lock let both in": {`
servers 1
at 0  A acquire ttl 9
at 1  s1 restart empty
at 2  B acquire ttl 9
at 3  A do "mail"
at 4  B do "mail"
`, `s1 forgot A's lease when it came up at 1. The fault is the lock's`, "repetition"},
		"a memory that was lost": {`
at 0  A acquire ttl 9
at 1  A do "mail" guard once
at 2  resource forget
at 3  A do "mail" guard once
`, `A asked again, and the resource had forgotten it`, "token"},
		"known by its name": {`
at 0  A acquire ttl 9
at 1  A do "mail"
at 3  A do "mail" guard once
`, `"mail" was done once, by A at 1. At 3 A asked for "mail" again, and the resource knew that it was done (guard once).`, "fault"},
		"refused by the fence": {`
fencing on
at 0  A acquire ttl 5
at 6  B acquire ttl 5
at 7  B do "mail"
at 8  A do "mail"
`, `At 8 the resource refused A's "mail", because its token 1 is lower than token 2, applied at 7.`, "fault"},
		"without the lock": {`
at 0  A acquire ttl 5
at 8  A do "mail"
`, `But at 8 A did "mail" without holding the lock: its lease ran out at 5. Nobody else did the same.`, "wrote"},
		"held back": {`
at 0  A acquire ttl 5
at 8  A do "mail" if valid
`, `Nothing was done. At 8 A did not ask for "mail", because its lease was over by its own clock.`, "write"},
		"beside a value": {`
at 0  A acquire ttl 5
at 1  A write "a"
at 2  A do "mail"
`, `"mail" was done once, by A at 2. The final value is "a", from the one write that was accepted.`, ""},
		"lost on the way": {`
at 0  A acquire ttl 5
at 2  A do "mail" arrives never
`, `Nothing of what was asked for was done.`, "write"},
	} {
		r := reporttest.Studied(t, c.source).Items[0].Run
		if got := Tell(r).Verdict(); !strings.Contains(got, c.want) || c.not != "" && strings.Contains(got, c.not) {
			t.Errorf("%s: want %q and not %q in\n%s", name, c.want, c.not, got)
		}
	}
}

// An effect that is under way is told as a write is.
func TestEffectsUnderWay(t *testing.T) {
	got := reporttest.Narrowed(runText(t, reporttest.Studied(t, "at 0 A acquire ttl 10\nat 2 A do \"x\" arrives 15\nat 3 A do \"y\" arrives never\n"), words.Options{}))
	if !strings.Contains(got, `do "x" arrives 15 sent under way, lands at 15`) || !strings.Contains(got, "lost on the way") {
		t.Error(got)
	}
}
