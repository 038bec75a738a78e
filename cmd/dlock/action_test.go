//go:build long

package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"dlock/internal/effort"
)

// TestAction does what the GitHub action of this repository does in somebody else's.
func TestAction(t *testing.T) {
	bash := effort.Program(t, "bash")
	action, err := filepath.Abs("../../.github/actions/schedules")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	run := func() (string, error) {
		cmd := exec.CommandContext(t.Context(), bash, filepath.Join(action, "run.sh"))
		cmd.Dir = dir
		cmd.Env = append(os.Environ(), "GITHUB_ACTION_PATH="+action, "GITHUB_ACTIONS=true", "GITHUB_WORKSPACE="+dir, "GITHUB_STEP_SUMMARY=", "SCHEDULES=a.dlk b.dlk", "JUNIT=result.xml")
		out, err := cmd.CombinedOutput()
		return string(out), err
	}
	write := func(name, text string) {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	write("a.dlk", "at  0 A acquire ttl 5\n\nexpect at 0 A granted\n")
	write("b.dlk", "at 0 A acquire ttl 5\n\nexpect at 0 A denied\n")
	out, err := run()
	if err == nil || !strings.Contains(out, "::error file=b.dlk,line=3,") || !strings.Contains(out, "a.dlk\n::error title=dlock fmt::") {
		t.Errorf("a claim that fails, and a file with its own layout: %v\n%s", err, out)
	}
	if _, err := os.Stat(filepath.Join(dir, "result.xml")); err != nil {
		t.Error(err)
	}
}
