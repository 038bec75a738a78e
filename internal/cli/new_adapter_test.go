package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"dlock/internal/replay/adapter"
	"dlock/internal/testutil/effort"
)

// buildAdapter skips the test unless the programs are installed.
func buildAdapter(t *testing.T, dir string, programs ...string) *adapter.Adapter {
	t.Helper()
	if runtime.GOOS == "windows" {
		t.Skip("adapters do not run on Windows")
	}
	for _, program := range programs {
		effort.Program(t, program)
	}
	a, err := adapter.Load(dir)
	if err != nil {
		t.Fatal(err)
	}
	if err := a.Build(t.Context()); err != nil {
		t.Fatal(err)
	}
	return a
}

// exerciseLease checks exclusion, ownership and expiry, without depending on how fast the clients answer.
func exerciseLease(t *testing.T, a *adapter.Adapter, servers ...string) {
	t.Helper()
	dir, clients := t.TempDir(), map[string]*adapter.Client{}
	for _, name := range []string{"A", "B"} {
		c, err := a.StartClient(t.Context(), adapter.Hello{Client: name, Dir: dir, Servers: servers})
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		clients[name] = c
	}
	call := func(client, op, lock string, ttl time.Duration, want string) int64 {
		t.Helper()
		m, err := clients[client].Call(t.Context(), adapter.Request{Op: op, Lock: lock, TTLMS: ttl.Milliseconds()}, time.Minute)
		if err != nil || m.Outcome != want {
			t.Fatalf("%s %s %s: %+v, %v; want %s", client, op, lock, m, err, want)
		}
		return m.Token
	}
	call("A", "acquire", "x", 0, "unsupported")
	first := call("A", "acquire", "x", time.Hour, "granted")
	call("B", "release", "x", 0, "expired")
	call("B", "acquire", "x", time.Hour, "denied")
	call("B", "acquire", "y", time.Hour, "granted")
	call("A", "release", "x", 0, "released")
	second := call("B", "acquire", "x", time.Hour, "granted")
	if a.Server != nil {
		return // the manual's example has no capabilities
	}
	if second <= first {
		t.Errorf("token %d follows token %d", second, first)
	}
	call("A", "renew", "x", time.Hour, "lost")
	call("A", "check", "x", 0, "no")
	call("B", "check", "x", 0, "yes")
	call("B", "renew", "x", time.Millisecond, "renewed")
	time.Sleep(5 * time.Millisecond)
	call("B", "renew", "x", time.Hour, "lost")
	call("A", "acquire", "x", time.Hour, "granted")
}

func TestNewAdapterWorksOutsideTheCheckout(t *testing.T) {
	// Keep the build out of the user's cache, without recompiling Go's standard library.
	if cache, err := exec.CommandContext(t.Context(), "go", "env", "GOCACHE").Output(); err == nil {
		t.Setenv("GOCACHE", strings.TrimSpace(string(cache)))
	}
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	for language, program := range map[string]string{"go": "go", "python": "python3", "node": "node"} {
		t.Run(language, func(t *testing.T) {
			dir := filepath.Join(t.TempDir(), "locks", "my löck")
			code, out, errs := invoke(t, "new", dir, "--adapter", language)
			written, _, found := strings.Cut(out, "\nnext: dlock test ")
			if code != 0 || !found {
				t.Fatalf("exit %d: %s%s", code, out, errs)
			}
			for name := range strings.SplitSeq(written, "\n") {
				text, err := os.ReadFile(name)
				if n := strings.Count(string(text), "\n"); err != nil || n >= 60 {
					t.Errorf("%s: %d lines, %v", name, n, err)
				}
			}
			if code, out, errs := invoke(t, "run", filepath.Join(dir, "lease.dlk")); code != 0 || errs != "" {
				t.Errorf("exit %d: %s%s", code, out, errs)
			}
			a := buildAdapter(t, dir, program)
			if a.Name != "my löck" {
				t.Errorf("the name is %q", a.Name)
			}
			exerciseLease(t, a)
		})
	}
}

func TestNewAdapterWritesNothingOnError(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "go.mod", "mine")
	for want, args := range map[string][]string{
		"go.mod exists":     {".", "--adapter", "go"},
		"cannot write":      {"go.mod", "--adapter", "node"},
		"go, python, node":  {"x", "--adapter", "rust"},
		`template for ""`:   {"x", "--adapter="},
		"used together":     {"x", "--adapter", "go", "--from", "pause"},
		"cannot be printed": {"x\ny", "--adapter", "go"},
	} {
		if code, _, errs := invoke(t, append([]string{"new"}, args...)...); code != 2 || !strings.Contains(errs, want) {
			t.Errorf("%q: exit %d, %q; want %q", args, code, errs, want)
		}
	}
	files, _ := os.ReadDir(".")
	if text, _ := os.ReadFile("go.mod"); len(files) != 1 || string(text) != "mine" {
		t.Errorf("the folder has %v, and go.mod has %q", files, text)
	}
}

func TestAdapterInTheManualWorks(t *testing.T) {
	page, err := os.ReadFile(filepath.Join("..", "..", "docs", "real-locks.md"))
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	for language, name := range map[string]string{"json": "adapter.json", "python": "client.py"} {
		_, text, _ := strings.Cut(string(page), "```"+language+"\n")
		text, _, _ = strings.Cut(text, "```")
		put(t, filepath.Join(dir, name), text)
	}
	a := buildAdapter(t, dir, "python3", "redis-server")
	server, err := a.StartServer(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()
	exerciseLease(t, a, server.Addr())
}
