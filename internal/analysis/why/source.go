package why

import (
	"context"
	"fmt"
	"strings"

	"dlock/audit"
	"dlock/dsl"
	"dlock/engine"
	"dlock/internal/sim/horizon"
	"dlock/internal/source/duration"
	"dlock/internal/source/progtext"
	"dlock/internal/study"
)

func source(p *engine.Program, withHorizon bool) string {
	return progtext.Printer{Program: p, DefaultHorizon: !withHorizon}.File()
}

// load compiles a file; nil if it has errors.
func load(text string) *study.Study {
	script, ds := dsl.Parse("", []byte(text))
	if ds.HasErrors() {
		return nil
	}
	st, _ := study.New(script, nil)
	return st
}

// pinned prints a run with claims about a harm. It runs that file, and returns "" unless the claims hold.
func pinned(ctx context.Context, run *study.Run, h Harm) string {
	text := source(run.Record.Program, horizon.Reached(run.Record)) + "\n" + claims(run, h)
	st := load(text)
	if st == nil {
		return ""
	}
	if file, err := st.Do(ctx, study.Options{}); err != nil || file.Failed() || file.Inconclusive() {
		return ""
	}
	return text
}

// claims pins the laws that a run breaks, and the events that show a symptom.
func claims(run *study.Run, h Harm) string {
	var b strings.Builder
	rec, p := run.Record, run.Record.Program
	for l := range audit.NumLaws {
		if n := run.Audit.Counts[l]; n > 0 {
			fmt.Fprintf(&b, "expect %s %d\n", l, n)
		}
	}
	pin := func(at engine.Tick, client int32, o engine.Outcome) {
		fmt.Fprintf(&b, "expect at %s %s %s\n", duration.Format(at, p.Millis), p.Clients[client], o)
	}
	switch h {
	case RejectedWrite:
		w := &rec.Writes[rejectedWrites(run)[0]]
		pin(w.Applied.Tick, w.Client, engine.Rejected)
	case LongWait, FailedClaim:
		fmt.Fprintf(&b, "expect grants %d\n", run.Audit.Grants)
		for _, l := range outline(run) {
			if e := &rec.Events[l.Index]; e.Outcome >= engine.Granted && p.Steps[e.Step].Also.Len() == 0 {
				pin(e.At.Tick, e.Client, e.Outcome)
			}
		}
	}
	return b.String()
}
