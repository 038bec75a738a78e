package cli

import (
	"context"
	"fmt"
	"io/fs"
	"math"
	"os"
	"runtime/debug"
	"runtime/metrics"
	"strconv"
	"strings"
	"time"
)

const (
	memoryPoll = 25 * time.Millisecond
	// Percentages of the available memory: the collector works harder from the first, and the command is stopped at the second,
	// which leaves room to print and save its results.
	memoryTight, memoryFull = 50, 66
)

// guardMemory interrupts a command before the system kills it. The work limits keep results the same on every machine, but a
// small machine can be full before they are reached. It returns when ctx is done.
func (a *app) guardMemory(ctx context.Context, interrupt func()) {
	poll := time.NewTicker(memoryPoll)
	defer poll.Stop()
	var available, measuredAt int64
	for {
		select {
		case <-ctx.Done():
			return
		case <-poll.C:
		}
		use := []metrics.Sample{{Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"}}
		metrics.Read(use)
		mapped, released := int64(use[0].Value.Uint64()), int64(use[1].Value.Uint64())
		if mapped > measuredAt { // new threads take address space too, so one measurement is not enough
			available, measuredAt = availableMemory(os.DirFS("/"), mapped), mapped
			debug.SetMemoryLimit(min(debug.SetMemoryLimit(-1), available/100*memoryTight))
		}
		if mapped-released > available/100*memoryFull {
			a.notice(fmt.Sprintf("the %d MiB of memory that this process may use are nearly full; stopping", available>>20))
			a.end(inconclusive)
			interrupt()
			return
		}
	}
}

// availableMemory returns how many bytes the Go runtime, which has mapped some already, may use in all: the least that the machine,
// the container and `ulimit -v` allow. Outside Linux nothing is known, and it returns math.MaxInt64.
func availableMemory(root fs.FS, mapped int64) int64 {
	number := func(file, label string) int64 {
		text, _ := fs.ReadFile(root, file) // a missing file, like "max" and "unlimited", gives 0
		_, rest, _ := strings.Cut(string(text), label)
		word, _, _ := strings.Cut(strings.TrimSpace(rest), " ")
		n, _ := strconv.ParseInt(word, 10, 64)
		return n
	}
	least := int64(math.MaxInt64)
	for _, n := range []int64{
		(number("proc/meminfo", "MemTotal:") + number("proc/meminfo", "SwapTotal:")) << 10,
		number("sys/fs/cgroup/memory.max", ""),
		number("sys/fs/cgroup/memory/memory.limit_in_bytes", ""),
	} {
		if n > 0 {
			least = min(least, n)
		}
	}
	if space := number("proc/self/limits", "Max address space"); space > 0 {
		least = min(least, space-number("proc/self/status", "VmSize:")<<10+mapped)
	}
	return least
}
