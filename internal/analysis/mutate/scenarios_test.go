//go:build long

package mutate

import (
	"context"
	"io/fs"
	"runtime"
	"strings"
	"testing"

	"dlock/internal/testutil/effort"
	"dlock/scenarios"
)

// The examples show how to claim, so their claims are good. In the exercises of the lesson the claims are still to be written.
// The claims of the conformance suite are loose on purpose: they must hold on real locks, which may be a tick or two late.
func TestClaimsOfTheExamples(t *testing.T) {
	const least = 90 // percent
	seen := 0
	err := fs.WalkDir(scenarios.Files, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || strings.HasPrefix(name, "lesson/") || strings.HasPrefix(name, "conformance/") {
			return err
		}
		text, err := scenarios.Files.ReadFile(name)
		if err != nil {
			return err
		}
		if seen++; seen%8 >= effort.Of(8) {
			return nil // all of them take a minute
		}
		f, ds, err := Of(context.Background(), name, text, Options{Jobs: runtime.GOMAXPROCS(0)})
		if err != nil || ds.HasErrors() {
			t.Errorf("%s: %v %+v", name, err, ds)
			return nil
		}
		if noticed, of := f.Score(); 100*noticed < least*of || f.Failing > 0 || f.Short() {
			t.Errorf("%s: %d of %d changes are noticed, %d claims fail; `dlock mutate scenarios/%s` says what to claim", name, noticed, of, f.Failing, name)
		}
		return nil
	})
	if err != nil || seen < 60 {
		t.Errorf("%d examples, %v", seen, err)
	}
}
