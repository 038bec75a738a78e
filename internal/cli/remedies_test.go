package cli

import (
	"strings"
	"testing"
)

// Each command that prints a full verdict has to ask the study for the remedies.
func TestFullVerdictsNameRemedies(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "x.dlk", "at 0 A acquire ttl 2\nat 1 A append \"a\"\nat 3 B acquire ttl 5\nat 4 B append \"b\"\n")
	_, transcript, _ := invoke(t, "run", "x.dlk", "--full", "--source")
	_, html, _ := invoke(t, "report", "x.dlk", "--full", "-o", "-")
	for command, out := range map[string]string{"run": transcript, "report": html} {
		if !strings.Contains(strings.Join(strings.Fields(out), " "), "does no harm with guard version") {
			t.Errorf("%s --full names no remedy", command)
		}
	}
	put(t, "x.txt", transcript)
	if code, out, errs := invoke(t, "verify", "x.txt"); code != 0 || strings.Contains(out+errs, "wording") {
		t.Errorf("verify: exit code %d\n%s%s", code, out, errs)
	}
}
