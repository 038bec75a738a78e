package cli

import (
	"context"
	"errors"
	"path/filepath"
	"slices"
	"strings"

	matrixpage "dlock/internal/analysis/matrix/report"
	"dlock/internal/replay/judge"
	"dlock/internal/scripttest"
)

// matrixOn is dlock matrix on real locks. As in a simulated matrix, a failure is a result and does not change the exit code.
func (a *app) matrixOn(ctx context.Context, args []string, on *realFlags, format string) error {
	if slices.Contains(args, stdinName) {
		return errors.New("dlock matrix --on needs files, not standard input")
	}
	found, err := a.someInputs(args)
	if len(found) == 0 {
		return err
	}
	judges := make([]*judge.Judge, len(on.dirs))
	for i, dir := range on.dirs { // all builds come first: they would disturb replays, and may fail
		if judges[i], err = a.openLock(ctx, dir, on.Options); err != nil {
			return err
		}
	}
	columns := make([]matrixpage.Adapter, len(judges))
	bar := a.progress("adapters")
	defer bar.stop()
	for i, j := range judges {
		bar.at(int64(i), int64(len(judges)))
		c := &columns[i]
		c.Name, c.Library = j.Name, j.Library
		if slices.ContainsFunc(judges, func(o *judge.Judge) bool { return o != j && o.Name == j.Name }) {
			c.Name = filepath.ToSlash(on.dirs[i])
		}
		err := a.replayTests(ctx, j, found, nil, false, func(v *scripttest.Result) bool {
			if v.Outcome != scripttest.Fails {
				a.end(statusOf(v))
			}
			c.Cells = append(c.Cells, matrixCell(v))
			return true
		})
		if err != nil {
			return err
		}
	}
	bar.stop()
	names := make([]string, len(found))
	for i, in := range found {
		if names[i] = filepath.ToSlash(bare(in.name)); len(args) == 1 && in.root != "" {
			names[i] = strings.TrimPrefix(names[i], filepath.ToSlash(in.root)+"/")
		}
	}
	p := matrixpage.Adapters(names, columns)
	if format == "markdown" {
		return p.Markdown(a.buffered)
	}
	return p.Print(a.buffered, a.options(false).Terminal)
}

func matrixCell(v *scripttest.Result) matrixpage.Cell {
	switch {
	case v.Skipped:
		return matrixpage.Cell{Result: matrixpage.Skipped, Why: strings.Join(v.Notes, "; ")}
	case v.Outcome == scripttest.Fails:
		return matrixpage.Cell{Result: matrixpage.Fail, Why: v.Summary}
	case v.Outcome == scripttest.Unknown:
		return matrixpage.Cell{Result: matrixpage.Inconclusive, Why: v.Summary}
	case v.Outcome != scripttest.Holds:
		return matrixpage.Cell{Result: matrixpage.Error, Why: strings.Join(strings.Fields(v.Says), " ")}
	}
	var left []string
	if n := len(v.Runs) - v.Blocks; n > 0 {
		left = append(left, count(n, "block")+" not run")
	}
	if v.Unjudged > 0 {
		left = append(left, count(v.Unjudged, "claim")+" not judged")
	}
	return matrixpage.Cell{Result: matrixpage.Pass, Why: strings.Join(left, ", ")}
}
