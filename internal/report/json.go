package report

import (
	"io"

	"dlock/internal/report/family"
	"dlock/internal/report/run"
	"dlock/internal/report/words"
	"dlock/internal/study"
)

// JSON writes files as indented JSON: one object for one file, an array of such objects for any other number. Keys and
// lists have a fixed order; an end or a tick that never comes is null. It returns the first error of w.
func JSON(w io.Writer, files []*study.File) error {
	return words.WriteItems(w, files, func(out *words.File, item study.Item) {
		switch {
		case item.Run != nil:
			out.Runs = append(out.Runs, run.Object(item.Run))
		case item.NotRun != nil:
			n := item.NotRun
			out.NotRun = append(out.NotRun, words.NotRun{Name: n.Name, Kind: n.Kind.String(), Line: n.Line, Inconclusive: n.Inconclusive, Reason: n.Reason})
		case item.Sweep != nil:
			out.Runs = append(out.Runs, family.SweepObject(item.Sweep))
		case item.Explore != nil:
			out.Runs = append(out.Runs, family.ExploreObject(item.Explore, nil))
		}
	})
}
