package conformance

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

const testdata = "../testdata/"

func TestSuiteTellsFaultyVersionsFromRightOnes(t *testing.T) {
	realTime(t)
	for _, c := range []struct {
		library, version, schedule, want string
		claim                            string // that must fail
	}{
		{"redis-semaphore", "5.3.0", "retaken-lock", failed, "expect A skipped"},
		{"redis-semaphore", "5.3.1", "retaken-lock", passed, ""},
		{"redlock", "5.0.0-beta.2", "late-grant", failed, "expect no double-belief"},
		{"redlock", "4.2.0", "late-grant", passed, ""},
		{"etcd", "3.3", "expired-waiter", failed, "expect no double-belief"},
		{"etcd", "3.5", "expired-waiter", passed, ""},
	} {
		t.Run(c.library+"-"+c.version, func(t *testing.T) {
			dir := adapterFor(t, c.library, c.version)
			build(t, dir)
			got := settle(t, dir, c.schedule, replay(t, dir, suite+c.schedule+".dlk")[c.schedule])
			if got.status != c.want || !strings.Contains(got.detail, c.claim) || !strings.Contains(got.library, c.version) {
				t.Errorf("%s: got %+v, want %s %s", c.schedule, got, c.want, c.claim)
			}
		})
	}
}

// adapterFor copies a library's adapter and pins another version in the copy.
func adapterFor(t *testing.T, library, version string) string {
	t.Helper()
	dir, source := t.TempDir(), adapters+library
	if library == "redlock" {
		source = testdata + library
	}
	copyFiles(t, dir, source)
	if library != "etcd" {
		replace(t, dir+"/package.json", `"`+library+`": "[^"]*"`, `"`+library+`": "`+version+`"`)
		return dir
	}
	copyFiles(t, dir, testdata+"etcd-"+version)
	replace(t, dir+"/adapter.json", `\{build\}`, "{adapter}") // leave nothing in the user's cache
	if version == "3.3" {
		replace(t, dir+"/main.go", `go\.etcd\.io/etcd/client/v3`, "github.com/coreos/etcd/clientv3")
	}
	return dir
}

// copyFiles leaves out folders, such as node_modules.
func copyFiles(t *testing.T, to, from string) {
	t.Helper()
	entries, err := os.ReadDir(from)
	must(t, err)
	for _, e := range entries {
		if e.Type().IsRegular() {
			write(t, filepath.Join(to, e.Name()), read(t, filepath.Join(from, e.Name())))
		}
	}
}

func replace(t *testing.T, file, pattern, with string) {
	t.Helper()
	text, re := read(t, file), regexp.MustCompile(pattern)
	if !re.MatchString(text) {
		t.Fatalf("%s has no %s", file, pattern)
	}
	write(t, file, re.ReplaceAllLiteralString(text, with))
}
