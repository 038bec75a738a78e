// Package effort says how much the tests do, and finds the programs that take part in them. Only tests import it.
//
//	go test ./...                  one random case of 32, to end within a minute
//	go test -tags long ./...       one of 8, and the slow tests: huge inputs, whole processes, browsers, Spin; .ci/run does this
//	go test -tags long,full ./...  all cases: after a change to the world, the laws or the search; `.ci/run full` does this
package effort

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
)

// Full tells whether every case is wanted.
const Full = share == 1

// Of gives how many of n cases a test takes, or how many of n finds it has to make. It is at least 1.
func Of(n int) int { return max(1, n/share) }

// Slow skips a test unless the slow ones are wanted. The reason says what takes the time.
func Slow(t *testing.T, reason string) {
	t.Helper()
	if !Long {
		t.Skipf("NOT RUN without -tags long: %s", reason)
	}
}

// Program gives the path of the first of these programs that is installed. Without any, the test is skipped. It fails instead where
// DLOCK_TOOLS is "required", as in .ci/run.
func Program(t *testing.T, names ...string) string {
	t.Helper()
	for _, name := range names {
		if path, err := exec.LookPath(name); err == nil {
			return path
		}
	}
	Missing(t, strings.Join(names, " or ")+" is not on the PATH")
	return ""
}

// Node is Program for Node.js with the packages that the package.json of a folder lists.
func Node(t *testing.T, dir string) string {
	t.Helper()
	if _, err := os.Stat(filepath.Join(dir, "node_modules")); err != nil {
		Missing(t, "`npm ci` was not run in "+dir)
	}
	return Program(t, "node")
}

// Unix skips the rest of a test on Windows. What it needs is a thing that Windows lacks, or grants only to some users.
func Unix(t *testing.T, needs string) {
	t.Helper()
	if runtime.GOOS == "windows" {
		t.Skipf("NOT RUN on Windows: it needs %s", needs)
	}
}

// Missing skips a test that lacks a program, or fails it where DLOCK_TOOLS is "required".
func Missing(t testing.TB, what string) {
	t.Helper()
	if os.Getenv("DLOCK_TOOLS") == "required" {
		t.Fatal(what)
	}
	t.Skipf("NOT RUN: %s; .ci/install installs it", what)
}
