package scripttest

import (
	"slices"
	"strings"

	"dlock/internal/report"
	"dlock/internal/report/run"
	"dlock/internal/report/words"
	"dlock/internal/study"
)

// Replayed judges the claims of a file that ran on a real lock. Goldens belong to the simulation and are not read.
func (r *Result) Replayed(file *study.File) {
	r.Unit, r.Runs = words.Unit{Millis: file.Script.Millis}.Symbol(), report.ClaimsOf(file)
	r.Claimed = claims(file, r.fail)
	for _, it := range file.Items {
		if n := it.NotRun; n != nil {
			text := words.NotRunReason(n)
			if n.Name != "" {
				text = words.NotRunName(n) + ": " + text
			}
			if n.Inconclusive {
				r.Error = words.Join([]string{r.Error, text}, "\n")
			} else {
				r.Notes = append(r.Notes, text)
			}
			continue
		}
		r.Blocks++
		r.noteReplay(it.Run)
	}
	r.Skipped = r.Outcome == Holds && r.Claimed == 0
	if r.Skipped && len(r.Notes) == 0 {
		r.Notes = append(r.Notes, "it has no claim")
	}
}

func (r *Result) noteReplay(replay *study.Run) {
	var reasons []string
	lines := map[string][]string{}
	for _, c := range replay.Claims {
		if c.Unjudged == "" {
			continue
		}
		r.Unjudged++
		if !slices.Contains(reasons, c.Unjudged) {
			reasons = append(reasons, c.Unjudged)
		}
		lines[c.Unjudged] = append(lines[c.Unjudged], words.Number(c.Expect.Span.Start.Line))
	}
	note := func(text string) { r.Notes = append(r.Notes, prefix(replay.Name)+text) }
	for _, why := range reasons {
		note(words.Plural(len(lines[why]), "line ", "lines ") + strings.Join(lines[why], ", ") + " " + words.NotJudged + ": " + why)
	}
	if replay.Failed() {
		for _, text := range run.RealNotes(replay.Real) {
			note(text)
		}
	} else if replay.Real.OutcomeDifference != nil {
		note(run.Comparison(replay.Real))
	}
}
