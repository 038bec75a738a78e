package main

import (
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"
)

// BenchmarkStartup reports the CPU time of the first example as a multiple of an empty Go program's, each the least of 20 runs.
func BenchmarkStartup(b *testing.B) {
	dir := b.TempDir()
	source, empty := filepath.Join(dir, "empty.go"), filepath.Join(dir, "empty.exe")
	if err := os.WriteFile(source, []byte("package main\n\nfunc main() {}\n"), 0o600); err != nil {
		b.Fatal(err)
	}
	if out, err := exec.Command("go", "build", "-trimpath", "-o", empty, source).CombinedOutput(); err != nil { //nolint:gosec,noctx // both names are this test's
		b.Fatalf("%v: %s", err, out)
	}
	least := func(name string, args ...string) time.Duration {
		least := time.Duration(math.MaxInt64)
		for range 20 {
			cmd := exec.Command(name, args...) //nolint:noctx // it ends by itself
			if err := cmd.Run(); err != nil {
				b.Fatal(err)
			}
			least = min(least, cmd.ProcessState.UserTime()+cmd.ProcessState.SystemTime())
		}
		return least
	}
	for b.Loop() {
		nothing, run := least(empty), least("dlock", "run", filepath.FromSlash("../../scenarios/pause.dlk"))
		b.ReportMetric(float64(run)/float64(nothing), "x-empty")
	}
}
