//go:build linux

package main

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"dlock/internal/testutil/effort"
)

// An interrupt that comes while a huge file is parsed, compiled or run ends every command before its work is done.
func TestHugeFilesAnswerAnInterrupt(t *testing.T) {
	effort.Slow(t, "every command reads a megabyte")
	for _, tt := range hugeCommands() {
		t.Run(tt.name, func(t *testing.T) { tt.interrupt(t) })
	}
}

func BenchmarkInterrupt(b *testing.B) {
	var slowest time.Duration
	for b.Loop() {
		for _, tt := range hugeCommands() {
			slowest = max(slowest, tt.interrupt(b))
		}
	}
	b.ReportMetric(slowest.Seconds(), "s-to-exit")
}

type hugeCommand struct {
	name, text string
	args       []string
}

func hugeCommands() []hugeCommand {
	var lines strings.Builder
	lines.WriteString("let a = 1\nat 0 A acquire ttl 9\n")
	for lines.Len() < 1_000_000 {
		lines.WriteString("at 1 A read\n")
	}
	huge := lines.String()
	const long = "at 0 A acquire ttl none\nevery 1 from 0 to 199990 A read\nevery 1 from 0 to 99990 B read\n"
	return []hugeCommand{
		{"run", huge, []string{"run"}},
		{"a long run", long, []string{"run"}},
		{"check", huge, []string{"check"}},
		{"fmt", huge, []string{"fmt"}},
		{"fmt -w", huge, []string{"fmt", "-w"}},
		{"list", huge, []string{"list"}},
		{"test", huge, []string{"test"}},
		{"test --update", huge, []string{"test", "--update"}},
		{"explore", huge, []string{"explore"}},
		{"sweep", huge, []string{"sweep", "--over", "a=1..9"}},
		{"why", huge, []string{"why"}},
		{"margin", huge, []string{"margin"}},
		{"shrink", huge, []string{"shrink", "--keep", "overlap"}},
		{"matrix", huge, []string{"matrix", "--over", "fencing=on,off"}},
		{"compare", huge, []string{"compare", "fencing=on", "fencing=off"}},
	}
}

// interrupt starts the command, interrupts it, and returns how long it then took to exit.
func (tt hugeCommand) interrupt(t testing.TB) time.Duration {
	t.Helper()
	// The file is a pipe: once it has been read, the program listens to interrupts and has begun to parse.
	dir := t.TempDir()
	pipe := filepath.Join(dir, "huge.dlk")
	if err := syscall.Mkfifo(pipe, 0o644); err != nil {
		t.Fatal(err)
	}
	args := append([]string{tt.args[0], pipe}, tt.args[1:]...)
	cmd := exec.Command("dlock", args...) //nolint:noctx // it is interrupted, and killed if that does not help
	var errs bytes.Buffer
	cmd.Env, cmd.Stderr = append(os.Environ(), "CI="), &errs
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	w, err := os.OpenFile(pipe, os.O_WRONLY, 0)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := w.WriteString(tt.text); err != nil {
		t.Fatalf("%v %s", err, errs.String())
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	time.Sleep(50 * time.Millisecond)
	if err := cmd.Process.Signal(os.Interrupt); err != nil {
		t.Fatal(err)
	}
	began := time.Now()
	deadline := time.AfterFunc(20*time.Second, func() { _ = cmd.Process.Kill() }) // it may be gone
	err = cmd.Wait()
	deadline.Stop()
	if err == nil || err.Error() != "exit status 3" || !strings.Contains(errs.String(), "interrupted; ") {
		t.Errorf("it ends with %v and says %.300s", err, errs.String())
	}
	if entries, err := os.ReadDir(dir); err != nil || len(entries) != 1 {
		t.Errorf("left %v, %v", entries, err)
	}
	return time.Since(began)
}
