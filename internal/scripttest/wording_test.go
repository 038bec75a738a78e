package scripttest

import (
	"flag"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"dlock/internal/scripttest/golden"
	"dlock/internal/trace"
)

var update = flag.Bool("update", false, "rewrite testdata/wording.txt")

func read(tb testing.TB, path ...string) string {
	tb.Helper()
	text, err := os.ReadFile(filepath.Join(path...))
	if err != nil {
		tb.Fatal(err)
	}
	return string(text)
}

// TestWordingVersion fails if a scenario's golden changed although its script, its trace and Wording did not. Users' goldens would
// fail after such an upgrade. Each line of the pin file has a checksum of those three, and that of the golden.
func TestWordingVersion(t *testing.T) {
	const pinFile = "testdata/wording.txt"
	pins := read(t, pinFile)
	var now strings.Builder
	err := filepath.WalkDir("../../scenarios", func(script string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(script) != golden.ScriptExt {
			return err
		}
		path := golden.Layout{}.Path(script, "")
		header, body, _ := strings.Cut(read(t, golden.TracePath(path)), "\n")
		if !strings.Contains(header, fmt.Sprintf(" wording=%d ", Wording)) {
			return fmt.Errorf("%s has another wording version: run `dlock test --update`", path)
		}
		input := trace.Digest(fmt.Append(nil, Wording, read(t, script), body))
		pin := input + " " + trace.Digest([]byte(read(t, path)))
		if strings.Contains(pins, input) && !strings.Contains(pins, pin) {
			return fmt.Errorf("the wording of %s changed: raise scripttest.Wording, as docs/testing.md describes", path)
		}
		fmt.Fprintln(&now, pin, filepath.Base(script))
		return nil
	})
	if err == nil && *update {
		pins = now.String()
		err = os.WriteFile(pinFile, []byte(pins), 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	if pins != now.String() {
		t.Errorf("%s is out of date: run `go test ./internal/scripttest -run Wording -update`", pinFile)
	}
}
