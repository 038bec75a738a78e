package cli

import (
	"context"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"

	"dlock/dsl/compile"
	"dlock/internal/report/page"
	"dlock/internal/scripttest"
	"dlock/internal/scripttest/golden"
	"dlock/internal/source/display"
)

// verdict is what came of one script under test.
type verdict struct {
	*scripttest.Result
	in      input
	golden  string
	skipped bool // the filter does not match
}

// status gives the exit code for what came of it.
func (v *verdict) status() status {
	switch v.Outcome {
	case scripttest.Holds:
		return ok
	case scripttest.Unknown:
		return inconclusive
	case scripttest.Fails:
		return refuted
	case scripttest.Unreadable:
		return unusable
	}
	return broken
}

func newVerdict(in input, layout golden.Layout) *verdict {
	g := layout.Path(in.name, in.root)
	return &verdict{Result: scripttest.Start(in.name, g), in: in, golden: g}
}

// testOne runs one script and compares its transcript with its golden.
func (a *app) testOne(ctx context.Context, v *verdict, filter *regexp.Regexp, mode scripttest.Mode) {
	defer func() {
		if fault := recover(); fault != nil {
			v.Says, v.Summary = "", ""
			v.Refuse(scripttest.Broken, fmt.Sprintf("a fault of dlock's own: %v; please report it with this script", fault))
		}
	}()
	text, err := a.read(v.in.name)
	if err != nil {
		v.Refuse(scripttest.Unreadable, message(err))
		return
	}
	name := filepath.ToSlash(v.in.name)
	script, ds := compile.Parse(name, text)
	if v.skipped = !chosen(filter, name, script); !v.skipped {
		v.Test(ctx, script, ds, text, mode)
	}
}

// Of more than manyFailures failures, only the first detailedFailures are explained.
const (
	manyFailures     = 5
	detailedFailures = 3
)

// printFailures explains the scripts that failed. Many of them are listed first, one a line.
func (a *app) printFailures(results []*verdict) {
	failed := slices.DeleteFunc(slices.Clone(results), func(v *verdict) bool { return v.Outcome == scripttest.Holds })
	if len(failed) > manyFailures {
		for _, v := range failed {
			a.printf("FAIL  %s: %s\n", display.Path(v.in.name), page.Shorten(v.Summary, 2*scripttest.PageWidth))
		}
		a.printf("\nThe first %d of %d in detail; `dlock test FILE` explains any other.\n\n", detailedFailures, len(failed))
		failed = failed[:detailedFailures]
	}
	for _, v := range failed {
		a.printf("FAIL  %s\n%s", display.Path(v.in.name), display.Indent(v.Says))
	}
	a.flush()
}

// printNotes prints one line for all goldens with CRLF, and one for all that are outdated.
func (a *app) printNotes(results []*verdict) {
	var crlf []*verdict
	outdated := 0
	for _, v := range results {
		if v.LineEnds {
			crlf = append(crlf, v)
		}
		if v.Golden.Outdated {
			outdated++
		}
	}
	if len(crlf) == 1 {
		a.printf("note  %s: the line ends of %s are CRLF, which counts as equal\n", display.Path(crlf[0].in.name), display.Path(crlf[0].golden))
	} else if len(crlf) > 1 {
		a.printf("note  the line ends of %d goldens are CRLF, which counts as equal\n", len(crlf))
	}
	if outdated > 0 {
		a.printf("note  %s: %s\n", count(outdated, "golden"), scripttest.OutdatedNote)
	}
}
