package ci

import (
	"bytes"
	"encoding/json"
	"encoding/xml"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"dlock/dsl"
	"dlock/internal/report"
	"dlock/internal/testutil/effort"
)

func inSub(name string) string { return "sub/" + name }

func withClaims(file string, claims ...report.TestedClaim) *Results {
	return &Results{Files: []report.Tested{{File: file, Runs: []report.TestedClaims{{Claims: claims}}}}}
}

func TestProveReadsTAP(t *testing.T) {
	effort.Unix(t, "prove and cat")
	prove := effort.Program(t, "prove")
	for want, r := range map[string]*Results{
		"Result: PASS":       withClaims("a.dlk", report.TestedClaim{Text: "expect grants 1", OK: true}),
		"Tests: 8 Failed: 6": sample(t),
		"Tests: 3 Failed: 3": withClaims("  a.dlk",
			report.TestedClaim{Text: "a # TODO", Line: 1, Why: "a\n\n...\nok 9\nBail out!"},
			report.TestedClaim{Text: `a \# TODO`, Why: "\n   a\nb"},
			report.TestedClaim{Text: "a # SKIP"}),
	} {
		var b bytes.Buffer
		if err := TAP(&b, r); err != nil {
			t.Fatal(err)
		}
		path := filepath.Join(t.TempDir(), "result.tap")
		if err := os.WriteFile(path, b.Bytes(), 0o600); err != nil {
			t.Fatal(err)
		}
		out, err := exec.CommandContext(t.Context(), prove, "--norc", "--exec", "cat", path).CombinedOutput()
		if !strings.Contains(string(out), want) || strings.Contains(string(out), "Parse errors") {
			t.Errorf("want %q: %v\n%s\n%s", want, err, out, b.Bytes())
		}
	}
}

func TestJUnitNamesAreUnique(t *testing.T) {
	a := report.TestedClaim{Text: "a"}
	var b bytes.Buffer
	if err := JUnit(&b, withClaims("x.dlk", a, report.TestedClaim{Text: "a (2)"}, a, a), inSub); err != nil {
		t.Fatal(err)
	}
	var got jSuites
	if err := xml.Unmarshal(b.Bytes(), &got); err != nil {
		t.Fatal(err)
	}
	var names []string
	for _, c := range got.Suites[0].Cases {
		names = append(names, c.Name)
		if c.File != "sub/x.dlk" {
			t.Errorf("the file of %q is %q", c.Name, c.File)
		}
	}
	if want := []string{"a", "a (2)", "a (3)", "a (4)"}; !slices.Equal(names, want) {
		t.Errorf("got %q, want %q", names, want)
	}
}

func TestSARIFDoublesBraces(t *testing.T) {
	var b bytes.Buffer
	if err := SARIF(&b, []report.Checked{{Diagnostics: dsl.Diagnostics{{Summary: "{0}", Hint: "add `}`"}}}}, inSub); err != nil {
		t.Fatal(err)
	}
	var log sarifLog
	if err := json.Unmarshal(b.Bytes(), &log); err != nil {
		t.Fatal(err)
	}
	if got, want := log.Runs[0].Results[0].Message.Text, "{{0}}\nadd `}}`"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestFileURI(t *testing.T) {
	for path, want := range map[string]string{
		"a/b.dlk": "a/b.dlk", "/a b/ä.dlk": "file:///a%20b/%C3%A4.dlk", "ab:c.dlk": "./ab:c.dlk", "#?%.dlk": "%23%3F%25.dlk", "./a//b.dlk": "a/b.dlk",
	} {
		if got := fileURI(path); got != want {
			t.Errorf("%q: got %q, want %q", path, got, want)
		}
	}
}

func TestSummaryFitsAfterEscaping(t *testing.T) {
	for _, text := range []string{strings.Repeat("&", 200), "a" + strings.Repeat("\u0301", 600)} {
		r := withClaims(text, report.TestedClaim{Text: text, Why: text})
		r.Files = slices.Repeat(r.Files, 600)
		for _, used := range []int64{0, maxSummary - 10_000} {
			var b strings.Builder
			if err := Summary(&b, r, "", used); err != nil {
				t.Fatal(err)
			}
			rows := strings.Count(b.String(), "**1 of 1**")
			if used+int64(b.Len()) > 1<<20 || rows == 0 || !strings.HasSuffix(b.String(), fmt.Sprintf("and %d more\n", 600-rows)) {
				t.Errorf("after %d bytes: %d bytes in %d rows", used, b.Len(), rows)
			}
		}
	}
}

func TestOutdatedGoldenIsNotCalledEqual(t *testing.T) {
	got := points(&report.Tested{Golden: report.TestedGolden{File: "a.txt", State: "same", Outdated: true}})
	if len(got) != 1 || got[0].state != holds || got[0].name != "the results match a.txt" {
		t.Errorf("%+v", got)
	}
}
