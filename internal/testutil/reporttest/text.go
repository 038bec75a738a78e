package reporttest

import (
	"bytes"
	"context"
	"dlock/dsl"
	"dlock/internal/study"
	"encoding/json"
	"flag"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

var update = flag.Bool("update", false, "write the expected texts again")

// SameAsFiles compares texts with those in the folder testdata, which a person has read.
func SameAsFiles(t *testing.T, texts map[string]func(w io.Writer) error) {
	t.Helper()
	for name, write := range texts {
		t.Run(name, func(t *testing.T) {
			got := Text(t, write)
			path := filepath.Join("testdata", name)
			if *update {
				if err := os.WriteFile(path, []byte(got), 0o600); err != nil {
					t.Fatal(err)
				}
			}
			want, err := os.ReadFile(path) //nolint:gosec // a fixed list of names
			if err != nil {
				t.Fatal(err)
			}
			if got != string(want) {
				t.Errorf("differs from %s; got\n%s", path, got)
			}
		})
	}
}

// Text gives what a function of this package writes.
func Text(t *testing.T, write func(w io.Writer) error) string {
	t.Helper()
	var b bytes.Buffer
	if err := write(&b); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// Narrowed joins the lines of a text and its blanks, so that it can be searched whatever its columns are.
func Narrowed(s string) string { return strings.Join(strings.Fields(s), " ") }

// Decode reads JSON.
func Decode[T any](t *testing.T, s string) T {
	t.Helper()
	var v T
	if err := json.Unmarshal([]byte(s), &v); err != nil {
		t.Fatalf("%v in %s", err, s)
	}
	return v
}

// Studied does everything that a script says.
func Studied(t *testing.T, source string) *study.File {
	t.Helper()
	script, ds := dsl.Parse("x.dlk", []byte(source))
	if script == nil || ds.HasErrors() {
		t.Fatalf("%v in\n%s", ds, source)
	}
	st, ds := study.New(script, nil)
	if st == nil {
		t.Fatalf("%v in\n%s", ds, source)
	}
	f, err := st.Do(context.Background(), study.Options{Decide: true})
	if err != nil {
		t.Fatal(err)
	}
	return f
}
