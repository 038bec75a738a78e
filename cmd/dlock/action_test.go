//go:build long

package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"dlock/internal/testutil/effort"
)

// TestAction does what the GitHub action of this repository does in somebody else's.
func TestAction(t *testing.T) {
	bash := effort.Program(t, "bash")
	action, err := filepath.Abs("../../.github/actions/schedules")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	run := func(path string) (string, error) {
		cmd := exec.CommandContext(t.Context(), bash, filepath.Join(action, "run.sh"))
		cmd.Dir = dir
		cmd.Env = append(os.Environ(), "GITHUB_ACTION_PATH="+action, "GITHUB_ACTIONS=true", "GITHUB_WORKSPACE="+dir, "GITHUB_STEP_SUMMARY=", "SCHEDULES="+path, "JUNIT=result.xml")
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
	out, err := run("a.dlk b.dlk")
	if err == nil || !strings.Contains(out, "::error file=b.dlk,line=3,") || !strings.Contains(out, "a.dlk:1: the standard layout is `at 0 A acquire ttl 5`\n::error title=dlock fmt::") {
		t.Errorf("a claim that fails, and a file with its own layout: %v\n%s", err, out)
	}
	if _, err := os.Stat(filepath.Join(dir, "result.xml")); err != nil {
		t.Error(err)
	}

	if err := os.MkdirAll(filepath.Join(dir, "sub", "deep"), 0o755); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"c d.dlk", "sub/e.dlk", "sub/deep/f.dlk"} {
		write(name, "at 0 A acquire ttl 5\n\nexpect at 0 A denied\n")
	}
	write("sub/notes.txt", "no schedule\n")
	write("invalid.dlk", "at 0 A {\n")
	write("doc.md", "```console\n$ dlock check b.dlk\n…\n```\n")
	for _, c := range []struct {
		path, want string
		passes     bool
	}{
		{"b.dlk\r\n\n  c d.dlk\nsub/*.dlk sub/deep\n", "4 of 4 scripts failed", false},
		{"sub/**", "2 of 2 scripts failed", false},
		{"doc.md\nnone/*.dlk", "no schedule matches none/*.dlk", false},
		{"invalid.dlk", "::error file=invalid.dlk,line=1,", false},
		{"*.md", "1 document, 1 command", true},
	} {
		out, err := run(c.path)
		if (err == nil) != c.passes || !strings.Contains(out, c.want) || strings.Contains(out, "title=dlock fmt") {
			t.Errorf("path %q: %v; want %q and no annotation about layout\n%s", c.path, err, c.want, out)
		}
	}
}
