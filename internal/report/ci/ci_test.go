package ci

import (
	"bytes"
	"encoding/xml"
	"flag"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/internal/report"
	"dlock/internal/study"
	"dlock/internal/testutil/effort"
)

var update = flag.Bool("update", false, "write the recorded outputs anew")

// sample has every way in which a script can fail, and names that mean something in the formats.
func sample(t *testing.T) *Results {
	t.Helper()
	script, ds := dsl.Parse("a.dlk", []byte("at 0 A acquire ttl 5\n"+
		"run \"a,b: <i>|*c* #1\" {\n  expect final \"]]>%0A\"\n  expect at 0 A granted\n}\n"))
	if ds.HasErrors() {
		t.Fatal(ds)
	}
	st, ds := study.New(script, []compile.Override(nil))
	if st == nil {
		t.Fatal(ds)
	}
	file, err := st.Do(t.Context(), study.Options{})
	if err != nil {
		t.Fatal(err)
	}
	_, wrong := dsl.Parse("b.dlk", []byte("at 0 A aquire\n"))
	return &Results{
		Files: []report.Tested{
			{File: "a,:%\u202e.dlk", Runs: report.ClaimsOf(file), Golden: report.TestedGolden{File: "golden/a.txt", State: "differs",
				Difference: &report.TestedDifference{Kind: "an outcome differs", Says: "A is denied", Line: 1, Want: "  0  A  granted", Got: "  0  A  denied"}}},
			{File: "b.dlk", Diagnostics: report.FaultsOf(wrong)},
			{File: "c.dlk", Error: "a limit was reached at tick 7"},
			{File: "d.dlk", OK: true, Golden: report.TestedGolden{File: "golden/d.txt", State: "same"}},
			{File: "e.dlk", Golden: report.TestedGolden{File: "golden/e.txt", State: "missing"}},
		},
		Orphans: []string{"golden/f.txt"},
	}
}

func TestFormats(t *testing.T) {
	r := sample(t)
	_, wrong := dsl.Parse("b c.dlk", []byte("at 0 𝔄 A aquire\n"))
	checked := []report.Checked{{File: "b c.dlk", Diagnostics: wrong}, {File: "d.dlk"}}
	for name, write := range map[string]func(io.Writer) error{
		"result.sarif":    func(w io.Writer) error { return SARIF(w, checked, inSub) },
		"junit.xml":       func(w io.Writer) error { return JUnit(w, r, inSub) },
		"result.tap":      func(w io.Writer) error { return TAP(w, r) },
		"annotations.txt": func(w io.Writer) error { return Annotations(w, r, inSub) },
		"summary.md":      func(w io.Writer) error { return Summary(w, r, "", 0) },
	} {
		t.Run(name, func(t *testing.T) {
			var b bytes.Buffer
			if err := write(&b); err != nil {
				t.Fatal(err)
			}
			path := filepath.Join("testdata", name)
			if *update {
				if err := os.WriteFile(path, b.Bytes(), 0o644); err != nil {
					t.Fatal(err)
				}
			}
			want, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			if !bytes.Equal(b.Bytes(), want) {
				t.Errorf("it differs from %s; -update records it:\n%s", path, b.Bytes())
			}
			if strings.ContainsRune(b.String(), '\u202e') {
				t.Error("a text of a script turns the reading direction")
			}
		})
	}
}

// What is counted is what is there.
func TestJUnitCounts(t *testing.T) {
	var b bytes.Buffer
	if err := JUnit(&b, sample(t), nil); err != nil {
		t.Fatal(err)
	}
	var got jSuites
	if err := xml.Unmarshal(b.Bytes(), &got); err != nil {
		t.Fatal(err)
	}
	tests, failures, faults := 0, 0, 0
	for _, s := range got.Suites {
		for _, c := range s.Cases {
			tests++
			if c.Failure != nil {
				failures++
			}
			if c.Error != nil {
				faults++
			}
		}
	}
	if got.Tests != tests || got.Failures != failures || got.Errors != faults || failures == 0 || faults == 0 {
		t.Errorf("%d tests, %d failures, %d errors are counted; there are %d, %d, %d", got.Tests, got.Failures, got.Errors, tests, failures, faults)
	}
}

func TestJUnitIsValid(t *testing.T) {
	lint := effort.Program(t, "xmllint")
	var b bytes.Buffer
	if err := JUnit(&b, sample(t), nil); err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), lint, "--noout", "--schema", "testdata/junit.xsd", "-")
	cmd.Stdin = &b
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}
