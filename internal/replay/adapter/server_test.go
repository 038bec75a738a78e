//go:build linux || darwin

package adapter

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"
)

func contents(path ...string) string {
	data, _ := os.ReadFile(filepath.Join(path...))
	return string(data)
}

func TestServerCrashAndRestart(t *testing.T) {
	s := must(load(t, manifest{Server: &ServerSpec{
		Setup: sh(`printf setup >> "$1/log"`, "{dir}"),
		With:  [][]string{sh(`printf once >> "$1/companion"; sleep 600`, "{dir}")},
		Start: sh(`printf ' start' >> '{dir}/log'; "$@"; exit`, fakeServer().Start...),
		Ready: []string{"test", "-s", "{dir}/companion"},
	}}).StartServer(t.Context()))
	defer s.Close()
	addr := s.Addr()
	for _, step := range []struct {
		empty bool
		log   string
	}{{false, "setup start start"}, {true, "setup start"}} {
		s.Kill()
		if banner(addr) != "" || s.Err() != nil {
			t.Fatalf("a crashed server answers, or has the error %v", s.Err())
		}
		check(s.Restart(t.Context(), step.empty))
		if log, companion := contents(s.dir.path, "log"), contents(s.dir.path, "companion"); log != step.log || companion != "once" || banner(addr) == "" {
			t.Errorf("%+v: log %q, companion %q, banner %q", step, log, companion, banner(addr))
		}
	}
	s.Close()
	if _, err := os.Stat(s.dir.path); err == nil || banner(addr) != "" {
		t.Error("the server or its folder outlived Close")
	}
	wantError(t, s.Restart(t.Context(), false), "closed")
}

func TestServerFailures(t *testing.T) {
	fails, hangs := sh("echo reason; exit 4", "{port}"), sh("sleep 600", "{port}")
	for want, spec := range map[string]*ServerSpec{
		"server exited with status 4":    {Start: fails},
		"setup exited with status 4":     {Setup: fails, Start: hangs},
		"companion exited with status 4": {With: [][]string{fails}, Start: hangs},
		"must stay in the foreground":    {Start: sh("echo reason; sleep 600 &", "{port}")},
	} {
		_, err := load(t, manifest{Server: spec}).StartServer(t.Context())
		wantError(t, err, want, "\n    reason")
	}
	for _, spec := range []*ServerSpec{{Start: hangs}, {Start: fakeServer().Start, Ready: hangs}, {Start: fakeServer().Start, Ready: fails}} {
		a := load(t, manifest{Server: spec})
		a.ReadyTimeout = 100 * time.Millisecond
		_, err := a.StartServer(t.Context())
		wantError(t, err, "was not ready within 100ms")
	}
}

func TestStopSignalIsNotSentInACrash(t *testing.T) {
	a := load(t, manifest{Server: &ServerSpec{StopSignal: "TERM", Start: sh(`trap 'printf x >> stops' TERM; "$@" & wait`, fakeServer().Start...)}})
	s := must(a.StartServer(t.Context()))
	check(s.Restart(t.Context(), false))
	s.Close()
	if got := contents(a.Dir, "stops"); got != "x" {
		t.Errorf("got %d signals, want 1", len(got))
	}
}

func TestCancelledStartSendsStopSignal(t *testing.T) {
	a := load(t, manifest{Server: &ServerSpec{StopSignal: "TERM", Start: sh(`trap 'printf x > stops; exit' TERM; sleep 600 & printf x > up; wait`, "{port}")}})
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	ended := make(chan error, 1)
	go func() {
		_, err := a.StartServer(ctx)
		ended <- err
	}()
	eventually(t, "the server runs", func() bool { return contents(a.Dir, "up") != "" })
	cancel()
	wantError(t, <-ended, context.Canceled.Error())
	if contents(a.Dir, "stops") == "" {
		t.Error("the server was killed without its stop signal")
	}
}

func TestUnprivilegedServer(t *testing.T) {
	private := t.TempDir()
	check(os.Chmod(private, 0o700))
	t.Setenv("TMPDIR", private)
	spec := &ServerSpec{Unprivileged: true, Start: sh(`test "$(id -u)" != 0 && touch "$1/x" "$TMPDIR/x" && exit 7`, "{dir}", "{port}")}
	_, err := load(t, manifest{Server: spec}).StartServer(t.Context())
	wantError(t, err, "exited with status 7")
}

func TestReservedPortsAreDistinct(t *testing.T) {
	seen := map[int]bool{}
	for range 300 { // enough for random choices to collide
		port, reservation, err := reservePort()
		if err != nil || seen[port] {
			t.Fatalf("port %d: seen %t, error %v", port, seen[port], err)
		}
		seen[port] = true
		t.Cleanup(func() { closeAll(reservation) })
	}
}

func BenchmarkServerLifecycle(b *testing.B) {
	a := load(b, manifest{Server: fakeServer()})
	for b.Loop() {
		must(a.StartServer(b.Context())).Close()
	}
}
