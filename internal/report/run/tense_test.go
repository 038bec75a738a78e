package run

import (
	"strings"
	"testing"

	"dlock/internal/report/words"
	"dlock/internal/testutil/reporttest"
)

// Sentences with "never" or "free again" are true of the whole run.
func TestSentencesAgreeWithWhatHappensLater(t *testing.T) {
	const crashed = "servers 1; at 0 A acquire ttl 10; at 1 A crash; at 1 B acquire ttl 10 retry every 1; "
	for _, c := range []struct{ source, want, not string }{
		{crashed + "at 7 s1 crash; at 9 s1 restart", "free again at 10", "free again at 7"},
		{crashed + "at 7 s1 crash; at 9 s1 restart empty", "free again at 9", "free again at 7"},
		{crashed + "at 7 s1 crash; at 14 s1 restart", "free again at 14", "free again at 10"},
		{crashed + "at 7 s1 crash", "never free again", "free again at"},
		{crashed + "lock-delay 5", "after the lock-delay that began at 10", "free again at"},
		{crashed + "judge caller; at 0 B clock -5", "still judged to be taken after its lease ended at 10", "free again"},
		{"at 0 A connect ttl 9 keepalive every 3; at 1 A acquire; at 2 A release arrives never", "as long as the keepalives go on", "free again at"},
		{"horizon 10; at 0 A acquire ttl none; at 1 B acquire ttl 5 retry every 5; at 7 A release; at 8 C acquire ttl none",
			"after that, C takes the lock at 8", "Starvation:"},
		{"servers 2; at 0 A acquire ttl 10; at 1 A crash; at 3 s1 revoke", "free again at 10", "free again at 3"},
		{"servers 1; at 0 A acquire ttl 10; at 2 s1 crash; at 3 A release; at 4 s1 restart", "did not free the lock, which was free again at 10", "never free"},
		{`at 0 B acquire ttl 10; at 4 W acquire ttl 10 retry every 1; at 6 W write "w"`, "not yet granted the lock", "never granted"},
		{`at 0 W acquire ttl 2 reply +9; at 6 W write "w"`, "had not yet heard", "never heard"},
		{`at 0 A acquire ttl 2; at 1 A append "A"; at 2 B acquire ttl 9; at 3 B append "B"; at 4 B read`, "had not yet read", "never read"},
		{"at 0 A acquire ttl 5 arrives +2 reply lost; at 1 A pause for 20", "only after the lease has ended", "nobody gives it back"},
	} {
		file := reporttest.Studied(t, strings.ReplaceAll(c.source, "; ", "\n")+"\n")
		got := reporttest.Narrowed(runText(t, file, words.Options{Full: true}))
		if !strings.Contains(got, c.want) || strings.Contains(got, c.not) {
			t.Errorf("%s: want %q and not %q in\n%s", c.source, c.want, c.not, got)
		}
	}
}

func TestJSONListsWritesInOrderOfSending(t *testing.T) {
	file := reporttest.Studied(t, "at 0 A acquire ttl 9\nat 1 A write \"first\" arrives +5\nat 2 B write \"second\"\n")
	_, writes := Tell(file.Items[0].Run).operationsJSON()
	if len(writes) != 2 || writes[0].Client != "A" || writes[1].Client != "B" {
		t.Errorf("writes are %+v, want A's before B's although it lands later", writes)
	}
}

func TestVerdictOfAWriteBeforeItsGrant(t *testing.T) {
	file := reporttest.Studied(t, "at 0 B acquire ttl 5\nat 1 B write \"b\"\nat 2 A write \"a\"\nat 6 A acquire ttl 5\n")
	if got, want := Tell(file.Items[0].Run).Verdict(), "A wrote at 2 before it was granted the lock"; !strings.Contains(got, want) {
		t.Errorf("want %q in %q", want, got)
	}
}
