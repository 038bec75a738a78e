package cli

import (
	"path/filepath"
	"strings"
	"testing"
)

// What `dlock why` shows first fits on a screen and a half, and --full shows more and nothing else.
func TestWhyIsShort(t *testing.T) {
	for file, most := range map[string]int{"pause.dlk": 60, "amnesia.dlk": 105, "watchdog.dlk": 45, "no-expiry.dlk": 66} {
		path := filepath.Join("..", "..", "scenarios", file)
		code, short, stderr := invoke(t, "why", path)
		if n := strings.Count(short, "\n"); code != 0 || n > most {
			t.Errorf("%s: exit code %d, %d lines, at most %d wanted: %s", file, code, n, most, stderr)
		}
		_, full, _ := invoke(t, "why", path, "--full")
		if strings.Contains(short, "No effect") || !strings.Contains(full, "No effect") || strings.Contains(full, "(--full)") {
			t.Errorf("%s: --full does not show what the short page leaves out", file)
		}
	}
}

// A run that breaks no law can still fail its claims.
func TestWhyNamesFailedClaims(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "f.dlk", "at 0 A acquire ttl 2\nexpect at 1 A holds\nexpect final \"a\"\n")
	if code, out, err := invoke(t, "why", "f.dlk"); code != 1 || !strings.Contains(out, `FAILS  expect final "a"`) || strings.Contains(out, "A holds") || strings.Contains(out, "ok  ") {
		t.Errorf("%s%s", out, err)
	}
}

// Of a law that is broken several times, --at chooses the time that is explained.
func TestWhyAtATick(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "f.dlk", "at 0 A acquire ttl 2\nat 5 A write \"a\"\nat 9 A write \"b\"\n")
	for _, c := range []struct {
		args     []string
		want, no string
	}{
		{nil, "first of 2. `--at 9`", `write "b" is accepted`},
		{[]string{"--at", "5"}, "first of 2. `--at 9`", `write "b" is accepted`},
		{[]string{"--at", "9"}, `A's write "b" is accepted`, `write "a" is accepted`},
		{[]string{"--at", "7"}, "No law is broken at 7, but at 5 and 9.", "What led to it"},
		{[]string{"--at", "5", "--law", "stale-write"}, "stale-write is not broken", "What led to it"},
	} {
		_, out, err := invoke(t, append([]string{"why", "f.dlk", "--width", "200"}, c.args...)...)
		if !strings.Contains(out, c.want) || strings.Contains(out, c.no) {
			t.Errorf("%v: %s%s", c.args, out, err)
		}
	}
	if code, _, err := invoke(t, "why", "f.dlk", "--at", "-1"); code != 2 || !strings.Contains(err, "--at needs a tick") {
		t.Errorf("a tick below 0 ends with %d and %s", code, err)
	}
}
