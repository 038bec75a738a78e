package scripttest

import (
	"slices"

	"dlock/internal/report"
)

// Suite holds the results of one test command.
type Suite struct {
	Scripts, Documents []*Result
	Orphans            []string // goldens without a script
}

// Files returns what was tested, for programs.
func (t *Suite) Files() []report.Tested {
	all := slices.Concat(t.Scripts, t.Documents)
	files := make([]report.Tested, len(all))
	for i, v := range all {
		files[i] = v.Tested
		files[i].OK = v.Outcome == Holds && !v.Skipped
	}
	return files
}

// Totals counts what was tested.
func (t *Suite) Totals() report.TestTotals {
	totals := report.TestTotals{Scripts: len(t.Scripts), Documents: len(t.Documents)}
	for _, v := range slices.Concat(t.Scripts, t.Documents) {
		if v.Outcome != Holds {
			totals.Failed++
		}
		if v.Skipped {
			totals.Skipped++
		}
		totals.NotJudged += v.Unjudged
		totals.Runs, totals.Claims = totals.Runs+v.Blocks, totals.Claims+v.Claimed
	}
	return totals
}
