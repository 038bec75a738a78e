//go:build linux && long

package packaging

import (
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"dlock/internal/testutil/effort"
)

// clusterProgram finds a program that `.ci/install full` installs, and skips the test below the full size.
func clusterProgram(t *testing.T, name string) string {
	t.Helper()
	if !effort.Full {
		t.Skip("NOT RUN without -tags long,full: it starts a cluster's daemons")
	}
	cache, err := os.UserCacheDir()
	noError(t, err)
	return effort.Program(t, name, "/usr/sbin/"+name, filepath.Join(cache, "dlock-ci", "kubernetes", "bin", name))
}

// startDaemon runs a program until the test ends, and shows the end of its log if the test fails.
func startDaemon(t *testing.T, dir string, env []string, program string, args ...string) {
	t.Helper()
	log, err := os.CreateTemp(dir, "log")
	noError(t, err)
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Dir, cmd.Env, cmd.Stdout, cmd.Stderr = dir, env, log, log
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGTERM) }
	cmd.WaitDelay = 3 * time.Second
	noError(t, cmd.Start())
	t.Cleanup(func() {
		_ = cmd.Wait() // it reports the cancellation
		noError(t, log.Close())
		if t.Failed() {
			text := readText(t, log.Name())
			t.Logf("%s:\n%s", program, text[max(0, len(text)-3000):])
		}
	})
}

// freePorts returns n distinct unused loopback ports.
func freePorts(t *testing.T, n int) []string {
	t.Helper()
	if n == 0 {
		return nil
	}
	listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	noError(t, err)
	_, port, err := net.SplitHostPort(listener.Addr().String())
	noError(t, err)
	others := freePorts(t, n-1)
	noError(t, listener.Close())
	return append(others, port)
}

func pollUntil(t *testing.T, what string, interval time.Duration, done func() bool) {
	t.Helper()
	for deadline := time.Now().Add(2 * time.Minute); !done(); time.Sleep(interval) {
		if time.Now().After(deadline) {
			t.Fatalf("timeout waiting for %s", what)
		}
	}
}
