package cli

import (
	"context"
	"fmt"
	"math"
	"strings"
	"sync/atomic"
	"testing"
	"testing/fstest"

	"dlock/dsl"
	"dlock/internal/study"
)

// countdown is cancelled after it was asked a number of times, which places an interrupt without a clock.
type countdown struct {
	context.Context //nolint:containedctx // it is one
	cancel          func()
	left            atomic.Int64
}

func (c *countdown) Err() error {
	if c.left.Add(-1) < 0 {
		c.cancel()
	}
	return c.Context.Err()
}

func TestInterruptedCommandsPrintFinishedWork(t *testing.T) {
	t.Chdir(t.TempDir())
	const text = `let n = 1
at 0 A acquire ttl 5
at n A write "A"
expect final "A"
run "first" {
  let n = 2
}
run "last" {
  let n = 9
}
`
	for _, name := range []string{"f.dlk", "one.dlk", "two.dlk"} {
		put(t, name, text)
	}
	for _, tt := range []struct {
		command       string
		after         int64
		shown, hidden string
	}{
		{"run f.dlk", 1, `"first"`, `"last"`},
		{"matrix f.dlk --over fencing=on,off", 2, "first", "last"},
		{"compare f.dlk n=2 n=3 n=4", 2, "n=3", "n=4"},
		{"grade one.dlk two.dlk --against f.dlk", 1, "one.dlk", "two.dlk"},
	} {
		var out, errs strings.Builder
		a := newApp(Streams{Out: &out, Err: &errs, Env: func(string) (string, bool) { return "", false }})
		inner, cancel := context.WithCancel(t.Context())
		ctx := &countdown{Context: inner, cancel: cancel}
		ctx.left.Store(tt.after)
		root, args := a.root(strings.Fields(tt.command))
		root.SetArgs(args)
		if err := root.ExecuteContext(ctx); err != nil {
			a.fail(err)
		}
		if code := a.close(); code != inconclusive || !strings.Contains(out.String(), tt.shown) || strings.Contains(out.String(), tt.hidden) {
			t.Errorf("%s: exit code %d\n%s%s", tt.command, code, &out, &errs)
		}
	}
}

func TestInterruptedSweepCountsFinishedCells(t *testing.T) {
	for _, cells := range []int{1000, 2 * study.MaxKeptCells} {
		script, _ := dsl.Parse("f.dlk", fmt.Appendf(nil, "let n = 1\nat 0 A acquire ttl 5\nat n A write \"A\"\nsweep \"s\" over n in 1..%d {\nexpect clean\n}\n", cells))
		st, ds := study.New(script, nil)
		if st == nil {
			t.Fatal(ds)
		}
		ctx, cancel := context.WithCancel(t.Context())
		var done int64
		list := &cellList{}
		file, cause := st.Do(ctx, study.Options{Each: list.add, Progress: func(n, _ int64) { done = n; cancel() }})
		var out strings.Builder
		a := newApp(Streams{Out: &out})
		if err := a.printInterrupted(file, list, "csv", cause); err != nil || a.close() != ok || strings.Count(out.String(), "\n") != int(done)+1 {
			t.Errorf("want a row for each of %d cells: %v\n%s", done, err, &out)
		}
		want := fmt.Sprintf("f.dlk, \"s\": interrupted; %d of %d cells were run, and the rest is not known\n"+
			"  unlocked-write is broken in %[3]d of them\n  the claim on line 5 fails in %[3]d of them", done, cells, done-4)
		if err := cutOff(&source{name: "f.dlk"}, cause); err.Error() != want || !endsAs(err, inconclusive) {
			t.Errorf("got %v\nwant %s", err, want)
		}
	}
}

func TestAvailableMemoryIsTheLeastLimit(t *testing.T) {
	root := fstest.MapFS{}
	for _, tt := range []struct {
		file, text string
		want       int64
	}{
		{"proc/self/status", "VmPeak:\t 9 kB\nVmSize:\t    2 kB\n", math.MaxInt64},
		{"sys/fs/cgroup/memory.max", "max\n", math.MaxInt64},
		{"proc/self/limits", "Max address space   unlimited   unlimited   bytes\n", math.MaxInt64},
		{"proc/meminfo", "MemTotal:   90 kB\nSwapTotal:   10 kB\n", 102400},
		{"sys/fs/cgroup/memory.max", "50000\n", 50000},
		{"proc/self/limits", "Max address space   12048   unlimited   bytes\n", 10100},
	} {
		root[tt.file] = &fstest.MapFile{Data: []byte(tt.text)}
		if got := availableMemory(root, 100); got != tt.want {
			t.Errorf("with %q: %d, want %d", tt.text, got, tt.want)
		}
	}
}
