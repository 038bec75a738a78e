//go:build linux || darwin

package adapter

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
)

func TestBuildErrors(t *testing.T) {
	a := load(t, manifest{Needs: []need{{Program: "sh"}, {Program: "dlock-absent", Install: "apt install it"}, {Program: "./other"}}})
	wantError(t, a.Build(t.Context()), "needs dlock-absent", "apt install it", "needs ./other")
	a = load(t, manifest{Build: sh("echo syntax error >&2; exit 2")})
	wantError(t, a.Build(t.Context()), "the build exited with status 2", "syntax error")
}

func TestSearchFindsTheHighestVersion(t *testing.T) {
	a := load(t, manifest{Needs: []need{{Program: "dlock-tool", Search: []string{"v*"}}}, Build: []string{"dlock-tool"}})
	for _, version := range []string{"v9", "v14", "v15"} {
		check(os.Mkdir(filepath.Join(a.Dir, version), 0o700))
		check(os.WriteFile(filepath.Join(a.Dir, version, "dlock-tool"), []byte("#!/bin/sh\nprintf "+version+" > used"), 0o700))
	}
	check(a.Build(t.Context()))
	if got := contents(a.Dir, "used"); got != "v15" {
		t.Errorf("used %q", got)
	}
}

func TestConcurrentBuilds(t *testing.T) {
	t.Setenv("HOME", t.TempDir())
	t.Setenv("XDG_CACHE_HOME", "")
	a := load(t, manifest{Build: sh(`mkdir busy && echo "$1" >> log && sleep 0.05 && rmdir busy`, "{build}")})
	check(a.Build(t.Context()))
	check(a.Build(t.Context()))
	var others sync.WaitGroup
	for range 3 {
		others.Go(func() {
			argv := fake("build", a.Dir)
			if out, err := exec.CommandContext(t.Context(), argv[0], argv[1:]...).CombinedOutput(); err != nil {
				t.Errorf("%v: %s", err, out)
			}
		})
	}
	others.Wait()
	dirs := slices.Collect(strings.Lines(contents(a.Dir, "log")))
	if len(dirs) != 4 || slices.Contains(dirs[1:], dirs[0]) {
		t.Errorf("want one build for each process, and no other in the folder in use: %q", dirs)
	}
}
