package cli

import (
	"context"
	"fmt"
	"regexp"
	"slices"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/internal/report/page"
	"dlock/internal/scripttest"
	"dlock/internal/source/display"
	"dlock/internal/study/selection"
)

// statusOf returns the exit code for a test result.
func statusOf(v *scripttest.Result) status {
	return [...]status{
		scripttest.Holds: ok, scripttest.Unknown: inconclusive, scripttest.Fails: refuted, scripttest.Unreadable: unusable, scripttest.Broken: broken,
	}[v.Outcome]
}

// testOne runs one script and compares its transcript with its golden.
func (a *app) testOne(ctx context.Context, v *scripttest.Result, filter *regexp.Regexp, mode scripttest.Mode) {
	defer func() {
		if fault := recover(); fault != nil {
			v.Says, v.Summary = "", ""
			v.Refuse(scripttest.Broken, fmt.Sprintf("a fault of dlock's own: %v; please report it with this script", fault))
		}
	}()
	if script, ds, text := a.parseTest(v, filter); v.Pending() {
		defer a.watch(&v.Options)()
		v.Test(ctx, script, ds, text, mode)
	}
}

// Of more than manyFailures failures, only the first detailedFailures are explained.
const (
	manyFailures     = 5
	detailedFailures = 3
)

// printFailures explains the scripts that failed. Many of them are listed first, one a line.
func (a *app) printFailures(results []*scripttest.Result) {
	failed := slices.DeleteFunc(slices.Clone(results), func(v *scripttest.Result) bool { return v.Outcome == scripttest.Holds })
	if len(failed) > manyFailures {
		for _, v := range failed {
			a.printf("FAIL  %s: %s\n", display.Path(v.File), page.Shorten(v.Summary, 2*scripttest.PageWidth))
		}
		a.printf("\nThe first %d of %d in detail; `dlock test FILE` explains any other.\n\n", detailedFailures, len(failed))
		failed = failed[:detailedFailures]
	}
	for _, v := range failed {
		a.printf("FAIL  %s\n%s", display.Path(v.File), display.Indent(v.Says))
	}
	a.flush()
}

// printNotes prints one line for all goldens with CRLF, and one for all that are outdated.
func (a *app) printNotes(results []*scripttest.Result) {
	var crlf []*scripttest.Result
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
		a.printf("note  %s: the line ends of %s are CRLF, which counts as equal\n", display.Path(crlf[0].File), display.Path(crlf[0].Golden.File))
	} else if len(crlf) > 1 {
		a.printf("note  the line ends of %d goldens are CRLF, which counts as equal\n", len(crlf))
	}
	if outdated > 0 {
		a.printf("note  %s: %s\n", count(outdated, "golden"), scripttest.OutdatedNote)
	}
}

// parseTest reads and parses the script of a test. Afterwards v.Pending reports whether it is to be run.
func (a *app) parseTest(v *scripttest.Result, filter *regexp.Regexp) (*dsl.Script, dsl.Diagnostics, []byte) {
	text, err := a.read(v.File)
	if err != nil {
		v.Refuse(scripttest.Unreadable, message(err))
		return nil, nil, nil
	}
	script, ds := compile.Parse(v.File, text)
	v.Excluded = filter != nil && !filter.MatchString(v.File) && (script == nil || !slices.ContainsFunc(selection.Names(script), filter.MatchString))
	return script, ds, text
}
