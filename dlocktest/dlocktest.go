// Package dlocktest runs schedules of distributed locks inside go test.
//
// [Run] tests schedule files: their claims, and their transcripts against goldens.
//
//	func TestSchedules(t *testing.T) {
//		dlocktest.Run(t, "testdata/*.dlk")
//	}
//
// [Play] runs a text and gives what happened as
// values, for tests that look closer or make schedules themselves. The language is described in docs/language.md.
//
// This package keeps to Go's rules for compatible changes: names stay and mean what they mean; fields may be added. The same holds
// for every exported name of the module outside its internal directory.
package dlocktest

import (
	"os"
	"path/filepath"
	"testing"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/internal/scripttest"
	"dlock/internal/scripttest/golden"
)

// Run tests every schedule that a pattern of [filepath.Glob] matches, each as a subtest. A test fails if the schedule has errors, if a
// claim fails or could not have failed, or if the transcript or the trace differs from the golden. The golden of testdata/x.dlk is
// testdata/golden/x.txt; `dlock test --update testdata` records it, with its trace x.trace. A golden with the wording of an older
// dlock passes if the results agree, and Run logs one line about all of those. A pattern without a match fails too.
func Run(t *testing.T, patterns ...string) {
	t.Helper()
	outdated := 0
	for _, pattern := range patterns {
		files, err := filepath.Glob(pattern)
		if err != nil {
			t.Fatalf("%s: %v", pattern, err)
		}
		if len(files) == 0 {
			t.Errorf("no file matches %s", pattern)
		}
		for _, name := range files {
			t.Run(filepath.ToSlash(name), func(t *testing.T) {
				if one(t, name).Golden.Outdated {
					outdated++
				}
			})
		}
	}
	if outdated > 0 {
		t.Logf("%d of the goldens: %s", outdated, scripttest.OutdatedNote)
	}
}

func one(t *testing.T, name string) *scripttest.Result {
	t.Helper()
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	text = dsl.Normalise(text)
	r := scripttest.Start(name, golden.Layout{}.Path(name, ""))
	script, ds := compile.Parse(r.File, text)
	r.Test(t.Context(), script, ds, text, scripttest.Compare)
	if r.Outcome != scripttest.Holds {
		t.Errorf("%s", r.Says)
	}
	return r
}
