//go:build linux

package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"dlock/internal/testutil/effort"
)

// timed runs a process and returns its output, its wall time in ms and its peak memory in MB.
func timed(b *testing.B, dir string, args ...string) (out string, ms, mb float64) {
	b.Helper()
	cmd := exec.CommandContext(b.Context(), args[0], args[1:]...)
	cmd.Dir = dir
	start := time.Now()
	text, err := cmd.CombinedOutput()
	if err != nil {
		b.Fatalf("%v: %v\n%s", args, err, text)
	}
	usage, _ := cmd.ProcessState.SysUsage().(*syscall.Rusage)
	return string(text), time.Since(start).Seconds() * 1000, float64(usage.Maxrss) / 1000
}

// compileVerifier builds pan, after checking that the model finds the stale write without a fence.
func compileVerifier(b *testing.B, dir string) {
	b.Helper()
	if _, err := exec.LookPath("spin"); err != nil {
		effort.Missing(b, "spin")
	}
	for _, model := range [][2]string{{"-DUNFENCED", "errors: 1"}, {"-DFENCED", "errors: 0"}} {
		timed(b, dir, "spin", model[0], "-a", "fenced.pml")
		timed(b, dir, "gcc", "-O2", "-DSAFETY", "-DNOREDUCE", "-o", "pan", "pan.c")
		if out, _, _ := timed(b, dir, "./pan"); !strings.Contains(out, model[1]) {
			b.Fatal(out)
		}
	}
}

// BenchmarkFamilies alternates two whole processes, and reports the medians of the first one's time and of their ratio.
func BenchmarkFamilies(b *testing.B) {
	dir := b.TempDir()
	if err := os.CopyFS(dir, os.DirFS("testdata/families")); err != nil {
		b.Fatal(err)
	}
	timed(b, ".", "go", "build", "-o", filepath.Join(dir, "dlock"), ".")
	const explore = "./dlock explore "
	for _, pair := range []struct{ name, family, against string }{
		{"base", "base.dlk", explore + "base.dlk"},
		{"observed", "observed.dlk", explore + "base.dlk"},
		{"sessions", "sessions.dlk", explore + "base.dlk"},
		{"scaled", "scaled.dlk", explore + "base.dlk"},
		{"spin", "fenced.dlk", "./pan"},
		{"spin-w16", "fenced.dlk", "./pan -w16"},
		{"two-jobs", "large.dlk --jobs 2", explore + "large.dlk --jobs 1"},
	} {
		b.Run(pair.name, func(b *testing.B) {
			if strings.HasPrefix(pair.name, "spin") {
				compileVerifier(b, dir)
			}
			metrics := map[string][]float64{}
			for b.Loop() {
				_, ms, mb := timed(b, dir, strings.Fields(explore+pair.family)...)
				_, other, _ := timed(b, dir, strings.Fields(pair.against)...)
				for unit, value := range map[string]float64{"ms": ms, "MB": mb, "ratio": ms / other} {
					metrics[unit] = append(metrics[unit], value)
				}
			}
			for unit, values := range metrics {
				slices.Sort(values)
				b.ReportMetric(values[len(values)/2], unit)
			}
			b.ReportMetric(0, "ns/op")
		})
	}
}
