// Package webtest lets browsers do with a page what people do. Only tests use it.
package webtest

import (
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"dlock/internal/testutil/effort"
)

// folder returns the path of internal/web.
func folder(t *testing.T) string {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), "go", "list", "-f", "{{.Dir}}", "dlock/internal/web").Output()
	if err != nil {
		t.Fatal(err)
	}
	return strings.TrimSpace(string(out))
}

// Wanted skips a test with browsers unless slow tests are wanted and Node.js can drive them.
func Wanted(t *testing.T) {
	t.Helper()
	effort.Slow(t, "browsers take half a minute")
	effort.Node(t, folder(t))
}

// Run runs the tests of a folder below internal/web, with settings for them, as in NAME=VALUE. The variables DLOCK_CHROMIUM and
// DLOCK_FIREFOX can name the browsers, and DLOCK_SHOTS the folder of the screenshots.
func Run(t *testing.T, scripts string, settings ...string) {
	t.Helper()
	web := folder(t)
	shots := cmp.Or(os.Getenv("DLOCK_SHOTS"), filepath.Join(os.TempDir(), "dlock-shots"))
	tests, err := filepath.Glob(filepath.Join(web, scripts, "*.test.js"))
	if err != nil || len(tests) == 0 {
		t.Fatal("there are no tests", err)
	}
	node := exec.CommandContext(t.Context(), "node", append([]string{"--test", "--test-reporter=spec"}, tests...)...)
	node.Dir = web
	node.Env = slices.Concat(os.Environ(), settings, []string{
		"DLOCK_SHOTS=" + shots,
		browser(t, "DLOCK_CHROMIUM", "chromium-headless-shell", "chromium", "chromium-browser", "google-chrome"),
		browser(t, "DLOCK_FIREFOX", "firefox-esr", "firefox"),
	})
	out, err := node.CombinedOutput()
	t.Logf("%s\nscreenshots are in %s", out, shots)
	if err != nil {
		t.Error(err)
	}
}

// browser gives the setting that names a browser: the one that the variable names already, or the first that is installed.
func browser(t *testing.T, variable string, names ...string) string {
	t.Helper()
	if named := os.Getenv(variable); named != "" {
		names = []string{named}
	}
	return variable + "=" + effort.Program(t, names...)
}
