package main

import (
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
)

// TestHooks runs the command of each hook for pre-commit. It takes a good schedule and refuses a wrong one.
func TestHooks(t *testing.T) {
	definition, err := os.ReadFile("../../.pre-commit-hooks.yaml")
	if err != nil {
		t.Fatal(err)
	}
	entries := regexp.MustCompile(`entry: dlock (.*)`).FindAllStringSubmatch(string(definition), -1)
	if len(entries) != 3 {
		t.Fatalf("there are %d hooks", len(entries))
	}
	t.Chdir(t.TempDir())
	run := func(command, schedule string, passes bool) {
		if err := os.WriteFile("a.dlk", []byte(schedule), 0o600); err != nil {
			t.Fatal(err)
		}
		out, err := exec.CommandContext(t.Context(), "dlock", append(strings.Fields(command), "a.dlk")...).CombinedOutput()
		if (err == nil) != passes {
			t.Errorf("dlock %s on %q: %v\n%s", command, schedule, err, out)
		}
	}
	const good = "at 0 A acquire ttl 5\n\nexpect at 0 A granted\n"
	run("test --update --force", good, true)
	for _, entry := range entries {
		run(entry[1], good, true)
		run(entry[1], "at 0 A acquire ttl\n", false)
	}
}
