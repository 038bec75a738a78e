package report

import (
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"dlock/internal/report/run"
	"dlock/internal/testutil/reporttest"
)

func TestPublicReports(t *testing.T) {
	reports, err := txtar.ParseFile("testdata/reports.txtar")
	if err != nil || len(reports.Files) == 0 {
		t.Fatal("no reports", err)
	}
	for _, f := range reports.Files {
		source := string(f.Data)
		lines := strings.Split(source, "\n")
		fix, incident := strings.TrimPrefix(lines[1], "# "), strings.TrimPrefix(lines[2], "# ")
		file := reporttest.Studied(t, source)
		first, _, _ := strings.Cut(run.Tell(file.Items[0].Run).Verdict(), ". ")
		if file.Failed() || !strings.Contains(first, incident) {
			t.Errorf("%s: a claim fails, or %q lacks %q", f.Name, first, incident)
		}
		if !slices.ContainsFunc(repairsOf(t, source), func(r repair) bool { return strings.Contains(r.Change, fix) }) {
			t.Errorf("%s: %q is not offered", f.Name, fix)
		}
	}
}
