package conformance

import (
	"fmt"
	"os/exec"
	"regexp"
	"runtime"
	"slices"
	"testing"

	"dlock/internal/testutil/effort"
)

const redsync = adapters + "redsync"

func TestPauseLosesAnUpdateOnRedis(t *testing.T) {
	realTime(t)
	build(t, redsync)
	stdout, stderr, code := dlock("run", root+"scenarios/pause.dlk", "--run", "unfenced", "--on", redsync)
	for _, want := range []string{`on redsync v\S+ 5 servers`, `The final value is "A"`, `B's write of \d+ is lost`, `BROKEN 1 +lost-update`} {
		if code != 0 || !regexp.MustCompile(want).MatchString(stdout) {
			t.Fatalf("exit code %d; want 0 and %s in:\n%s%s", code, want, stdout, stderr)
		}
	}
}

func TestNoFalseFailureUnderLoad(t *testing.T) {
	realTime(t)
	build(t, redsync)
	_, table := manual(t)
	files := slices.DeleteFunc(schedules(t), func(file string) bool { return table["redsync"][nameOf(file)] != passed })
	dir, replays := t.TempDir(), effort.Of(100)
	for i := range replays {
		file := files[i%len(files)]
		write(t, fmt.Sprintf("%s/%03d-%s.dlk", dir, i, nameOf(file)), read(t, file))
	}
	occupyCores(t)
	counts, ticks := map[string]int{}, map[int]int{}
	for name, r := range replay(t, redsync, dir) {
		counts[r.status]++
		ticks[r.tickMillis]++
		if r.status != passed {
			t.Logf("%s: %s %s", name, r.status, r.detail)
		}
	}
	t.Logf("replays by result: %v; by final tick in ms: %v", counts, ticks)
	if counts[passed]+counts[inconclusive] != replays || counts[inconclusive] > 2 {
		t.Errorf("want %d passes, of which at most 2 may be inconclusive instead", replays)
	}
}

// occupyCores spins one process per core until the test ends, or its process dies.
func occupyCores(t *testing.T) {
	t.Helper()
	for range runtime.GOMAXPROCS(0) {
		spin := exec.CommandContext(t.Context(), "sh", "-c", `while kill -0 "$PPID"; do :; done`)
		must(t, spin.Start())
		t.Cleanup(func() {
			if err := spin.Wait(); spin.ProcessState.Exited() {
				t.Errorf("the load ended early: %v", err)
			}
		})
	}
}
