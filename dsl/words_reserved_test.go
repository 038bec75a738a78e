package dsl_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/internal/study"
)

// The words that every release has refused as names. Never add to these lists: files in the wild use all other words.
const (
	notParameters = "any min max not and or none nobody on off in iff step by to until every when at from over never lost stop majority retry " +
		"watchdog as recreate if guard arrives reply value resource"
	notLets    = notParameters + " servers quorum fencing leases handback tokens validity judge reentrant initial horizon"
	notClients = notLets + " scenario let maybe run sweep explore expect where ties acquire renew release read append write check notice pause " +
		"crash restart clock revoke forget cut heal ttl for empty wiped checked valid version lock before granted denied renewed released " +
		"expired accepted rejected yes no unheard skipped heard final holds believes blocked token grants writes idle clean always sometimes " +
		"overlap starvation deadlock orphan strict grant all confirmed counters ordered server caller"
	notLocks = notClients + " shared steal wait keepalive frozen rate afresh me"
)

// play checks and runs a text. It returns an error unless all its claims hold.
func play(t *testing.T, text string, over ...compile.Override) (*study.File, error) {
	t.Helper()
	script, ds := dsl.Parse("x.dlk", []byte(text))
	if ds.HasErrors() {
		return nil, fmt.Errorf("%v", ds)
	}
	st, ds := study.Open(script, over)
	if ds.HasErrors() {
		return nil, fmt.Errorf("%v", ds)
	}
	f, err := st.Do(t.Context(), study.Options{})
	if err == nil && f.Failed() {
		return f, fmt.Errorf("a claim fails in\n%s", text)
	}
	return f, err
}

func TestEveryUnreservedWordIsAName(t *testing.T) {
	t.Parallel()
	var words []string
	for _, g := range dsl.Vocabulary() {
		for _, w := range g.Words {
			words = append(words, strings.Fields(strings.ReplaceAll(w.Text, "-", " "))...)
		}
	}
	slices.Sort(words)
	words = slices.Compact(words)
	for _, role := range []struct{ name, reserved, text, set string }{
		{"let", notLets, "let @ = 2\nat @ A acquire ttl @ retry every @ {\n+@ read\n}\nat 3 B acquire ttl 1\nexpect at 3 B denied\nexpect at @ A granted\n", ""},
		{"count", notLets + " blocked token", "let @ = 1\nat 0 A acquire ttl 1\nexpect grants @\nexpect grants @ * 1\n", ""},
		{"override", notLets, "let @ = 1\nat 0 A acquire ttl @\nat 3 B acquire ttl 1\nexpect at 3 B denied\n", "4"},
		{"let of another run", notLets, "at 0 A, B acquire ttl 2\nexpect grants 1\nrun \"a\" {\nlet @ = 1\nat @ A read\n}\nrun \"b\" {\n}\n", "4"},
		{"axis", notLets, "let @ = 1\nat 0 A acquire ttl @\nat 2 B acquire ttl 1\nsweep \"s\" over @ in 1..4 {\nexpect grants 1 iff @ > 2\n}\n", ""},
		{"hole", notLets, "let @ = any 1..4\nat 0 A acquire ttl @\nat 2 B acquire ttl 1\nexplore \"e\" {\nwhere @ > 1\nexpect grants 1 in 2\n}\n", ""},
		{"bound", notLets, "let @ = 3\nat any 1..@ A acquire ttl 1\nexplore \"e\" {\nexpect grants 1 in 3\n}\n", ""},
		{"maybe", notLets, "maybe @ at 0 A acquire ttl 1\nexplore \"e\" {\nwhere @ == 0\nexpect always grants 0\n}\n", ""},
		{"argument", notLets, "let @ = 2\nsteps f(n) {\n+n acquire ttl 1\n}\nat 0 A use f(@)\nexpect at 2 A granted\n", ""},
		{"steps", notParameters, "steps @(@) {\n+@ acquire ttl @\n}\nat 0 A use @(2)\nexpect at 2 A granted\n", ""},
		{"client", notClients, "at 0 @ acquire ttl 5\nat 1 @ write me\nat 2 cut @\nexpect at 1 @ holds\nexpect @ token 1\nexpect @ never denied\nexpect final \"@\"\n", ""},
		{"lock", notLocks, "lock @\nat 0 A acquire @ ttl 5 give up +3\nat 1 A write \"x\" to @\nat 2 A release @\nexpect at 1 A holds @\nexpect grants 1 of @\n", ""},
	} {
		for _, word := range words {
			text := strings.ReplaceAll(role.text, "@", word)
			var over []compile.Override
			if role.set != "" {
				over = append(over, compile.Override{Name: word, Value: role.set})
			}
			if slices.Contains(strings.Fields(role.reserved), word) {
				if _, ds := dsl.Parse("", []byte(text)); !ds.HasErrors() {
					t.Errorf("%s: the reserved word %s is accepted", role.name, word)
				}
				continue
			}
			formatted, ds := dsl.Format([]byte(text), "")
			if _, err := play(t, string(formatted), over...); err != nil || ds.HasErrors() {
				t.Errorf("%s named %s: %v %v", role.name, word, err, ds)
			}
		}
	}
}

func TestANameAndAWordOfOneSpelling(t *testing.T) {
	for _, text := range []string{
		"servers 1\nlet permits = 2\npermits permits\nat 0 A, B, C acquire ttl 5\nexpect grants permits\n",
		"let keepalive = 2\nat 0 A connect ttl 3 keepalive every keepalive\nat 1 A acquire\nexpect at 9 A holds\n",
		"let me = 2\nat me A acquire ttl me\nat me A write me\nexpect final \"A\"\n",
		"let queue = 5\nlet grace = 2\nqueue-grace queue-grace\nat queue-grace A acquire ttl 1\nexpect at 3 A granted\n",
		"let done = 5\nlet twice = 2\nat 2*done-twice A, B acquire ttl 1\nexpect at 8 A granted\nat 8 A, B do \"x\"\nexpect done-twice done-twice-2\n",
	} {
		if _, err := play(t, text); err != nil {
			t.Error(err)
		}
	}
}
