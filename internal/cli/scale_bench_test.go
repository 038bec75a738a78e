package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime/debug"
	"runtime/metrics"
	"strings"
	"testing"
	"time"
)

// contended returns a paused client whose write is stale, and critical sections of four steps each by other clients, gap ticks apart.
func contended(sections, clients, gap int) string {
	var b strings.Builder
	b.WriteString("at 0 A acquire ttl 10\nat 1 A read\nat 2 A pause for 14\nat 16 A append \"A\"\n")
	for i := range sections {
		fmt.Fprintf(&b, "at %d C%d acquire ttl 10 retry every 7 {\n  +1 read\n  +2 append \"x\"\n  +3 release\n}\n", 12+gap*i, i%clients)
	}
	return b.String()
}

// BenchmarkSteps measures time and memory by the length of a schedule. An exit code of 3 means that the command stopped at its work limit.
func BenchmarkSteps(b *testing.B) {
	for _, args := range [][]string{{"run"}, {"why"}, {"margin"}, {"mutate"}, {"shrink", "--keep", "stale-write"}} {
		for _, steps := range []int{100, 1_000, 10_000} {
			b.Run(fmt.Sprintf("%s/%d", args[0], steps), func(b *testing.B) { measureCommand(b, contended(steps/4-1, 20, 10), args...) })
		}
	}
}

// BenchmarkThousandClients measures a run whose record is close to the engine's limits.
func BenchmarkThousandClients(b *testing.B) {
	for _, command := range []string{"run", "why"} {
		b.Run(command, func(b *testing.B) { measureCommand(b, contended(999, 999, 1), command) })
	}
}

func measureCommand(b *testing.B, schedule string, args ...string) {
	b.Helper()
	path := filepath.Join(b.TempDir(), "long.dlk")
	if err := os.WriteFile(path, []byte(schedule), 0o600); err != nil {
		b.Fatal(err)
	}
	b.ReportAllocs()
	debug.FreeOSMemory()
	stop, peak := make(chan struct{}), make(chan uint64)
	go func() { peak <- peakMemory(stop) }()
	code := 0
	for b.Loop() {
		code = quietly(append(args, path)...)
	}
	close(stop)
	b.ReportMetric(float64(<-peak)/1e6, "peak-MB")
	b.ReportMetric(float64(code), "exit-code")
	if code != 0 && code != 3 {
		b.Errorf("exit code %d", code)
	}
}

// peakMemory samples the bytes that the runtime holds from the operating system until stop is closed, and returns the maximum.
func peakMemory(stop <-chan struct{}) uint64 {
	samples := []metrics.Sample{{Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"}}
	var peak uint64
	for {
		metrics.Read(samples)
		peak = max(peak, samples[0].Value.Uint64()-samples[1].Value.Uint64())
		select {
		case <-stop:
			return peak
		case <-time.After(5 * time.Millisecond):
		}
	}
}
