package study

import (
	"strings"
	"testing"
)

func TestWhichOldResultsAreRecomputed(t *testing.T) {
	for lines, want := range map[string]string{
		"at 2 A renew ttl 5":                            "",
		"at 2 A read; at 3 A release":                   "",
		"at 2 A release arrives +1":                     "messages",
		"judge caller-ttl":                              "caller-ttl",
		"reentrant on":                                  "reentrant",
		"tokens ordered; at 2 A renew ttl 5 recreate":   "recreate",
		`at 2 A renew ttl 5; at 3 A write "a" if valid`: "if valid",
		"owner-check off; at 2 B renew ttl 5":           "learns",
		"handback off; at 2 B check":                    "learns",
		"at 2 C acquire ttl none":                       "deadlock",
	} {
		st := studied(t, "at 0 A acquire ttl 5\nat 1 B acquire ttl 5 retry every 1\n"+strings.ReplaceAll(lines, "; ", "\n")+"\n")
		prog, _ := st.unit.Plans[0].Binder().Bind(nil)
		if got := traitsOf(prog).corrected(true); !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("%s: %q, want %q", lines, got, want)
		}
	}
}
