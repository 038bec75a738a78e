package lsp

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"time"

	"dlock/dsl"
	"dlock/engine"
	"dlock/internal/report/run"
	"dlock/internal/study"
	"dlock/internal/study/selection"
)

// patience is how long the runs of a file may take before an editor goes without their outcomes.
const patience = time.Second

// analysis is what is known about a version of a file.
type analysis struct {
	*text
	script *dsl.Script // nil for a text that is none
	faults dsl.Diagnostics
	study  *study.Study // nil with errors

	occurrences func() []dsl.Occurrence

	played   bool
	outcomes map[int][]outcome // by line, counted from 1
}

// outcome is what came of a line in a run.
type outcome struct {
	run    string
	says   string // with the reason
	short  string
	words  []string // the outcomes without reasons, each change of them once
	record *engine.Record
	at     engine.Moment
}

func analyse(t *text) *analysis {
	a := &analysis{text: t, occurrences: sync.OnceValue(func() []dsl.Occurrence { return dsl.Occurrences([]byte(t.whole)) })}
	a.script, a.study, a.faults = study.Load("", []byte(t.whole))
	return a
}

// play runs the single runs of the file, once.
func (a *analysis) play(ctx context.Context) map[int][]outcome {
	if a.played || a.study == nil {
		return a.outcomes
	}
	a.played, a.outcomes = true, map[int][]outcome{}
	names := selection.Names(a.script, dsl.RunBlock)
	if len(names) == 0 && (len(a.script.Blocks) > 0 || len(a.study.Families()) > 0) {
		return a.outcomes
	}
	ctx, stop := context.WithTimeout(ctx, patience)
	defer stop()
	f, err := a.study.Do(ctx, study.Options{Runs: names})
	if err != nil {
		a.played = !errors.Is(ctx.Err(), context.Canceled) // the next request tries again
		return a.outcomes                                  // an editor can do without
	}
	for _, it := range f.Items {
		if it.Run == nil {
			continue
		}
		lines, _ := run.Tell(it.Run).Story(run.MaxLines)
		for i := range lines {
			a.tell(it.Run, &lines[i])
		}
	}
	return a.outcomes
}

// tell adds what came of a line. A line can do more than one thing, as an acquire that asks again.
func (a *analysis) tell(r *study.Run, h *run.Happening) {
	if h.Line == 0 || h.Outcome == "" {
		return
	}
	o := outcome{run: r.Name, says: strings.TrimSpace(h.Outcome + " " + h.Why), short: h.Brief(), words: []string{h.Outcome}, record: r.Record, at: h.At}
	line := int(h.Line)
	list := a.outcomes[line]
	if n := len(list); n > 0 && list[n-1].run == r.Name {
		o.words = slices.Compact(append(list[n-1].words, h.Outcome))
		switch last := len(o.words) - 1; {
		case last == 1:
			o.short = strings.Join(o.words, ", then ")
		case last > 1:
			o.short = o.words[0] + ", …, " + o.words[last]
		}
		list[n-1] = o
		return
	}
	a.outcomes[line] = append(list, o)
}

// hint is the text behind a line: one outcome where all runs agree, otherwise that of each run.
func hint(list []outcome) string {
	same := !slices.ContainsFunc(list, func(o outcome) bool { return o.short != list[0].short })
	if same {
		return "→ " + list[0].short
	}
	parts := make([]string, len(list))
	for i, o := range list {
		parts[i] = o.run + ": " + o.words[0]
	}
	return "→ " + strings.Join(parts, ", ")
}
