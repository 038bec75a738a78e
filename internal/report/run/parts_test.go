package run

import (
	"io"
	"strings"
	"testing"

	"dlock/internal/report/page"
	"dlock/internal/report/words"
	"dlock/internal/testutil/reporttest"
)

// Of several resources each has what happened to it, and a lock is told of once.
func TestEachResourceHasItsOwn(t *testing.T) {
	const failing = "lock a { owner-check off }\nlock b\nresource r guarded by a\nresource q guarded by a\nat 0 A acquire a ttl 9\nat 1 B release a\nat 2 B acquire a ttl 9\n"
	const writes = "at 3 B append \"B\" to r\nat 4 A append \"A\" to r\n"
	const atFault = "The fault is the lock's:"
	for name, c := range map[string]struct {
		source string
		want   string
		once   string
		not    string
	}{
		"a lock that a client never reached": {"lock a\nlock b\nat 0 A acquire b ttl none\nat 1 B acquire b a ttl 5 retry every 1\n",
			"Starvation: B waits for b and so never asks for a.", "Starvation:", "never granted the lock. b:"},
		"a lock that is given back again and again": {"lock a\nlock b\nat 0 A acquire b ttl none\nat 1 B acquire a b ttl 5 retry every 1\n",
			"Starvation: B waits for b and so never keeps a.", "Starvation:", "never asks"},
		"a lock at fault, and its resource":  {failing + writes, "r: The final value is \"A\": A wrote at 4 and replaced B's write of 3. " + atFault, atFault, "a: "},
		"a lock at fault, and nobody writes": {failing, "a: A and B both acted as the holder from 2 on", atFault, "q: "},
		"a lock at fault, and two resources without harm": {failing + "at 3 B append \"B\" to r\nat 3 B append \"B\" to q\n", "r: A and B both acted as the holder from 2 on", atFault,
			"q: The final value is \"B\", from the one write that was accepted. The"},
		"who waits for a lock with resources": {"lock a\nlock b\nresource r guarded by a\nat 0 A acquire a ttl none\nat 1 B acquire a ttl 5 retry every 1\n", "a: Deadlock: B waits for a", "Deadlock:", "Starvation"},
	} {
		f := reporttest.Studied(t, c.source)
		got := reporttest.Narrowed(reporttest.Text(t, func(w io.Writer) error {
			p := &page.Page{}
			Quiet(p, f.Items[0].Run, words.Options{})
			return p.Print(w, page.Terminal{})
		}))
		if !strings.Contains(got, c.want) || strings.Count(got, c.once) != 1 || strings.Contains(got, c.not) {
			t.Errorf("%s: want %q, once %q, not %q:\n%s", name, c.want, c.once, c.not, got)
		}
	}
}
