package scripttest

import (
	"cmp"
	"fmt"
	"strings"

	"dlock/internal/report"
	"dlock/internal/report/run"
	"dlock/internal/scripttest/golden"
	"dlock/internal/trace"
)

// mismatch is why a script does not match its golden. It is empty if the script does.
type mismatch struct {
	differences []trace.Difference // the main one first
	note        string
	diff        string // of the texts; empty if their wording versions differ
}

// explain fails the test with a mismatch, for people and for programs.
func (r *Result) explain(m mismatch, now rendering) {
	d := &m.differences[0]
	out := &report.TestedDifference{Kind: string(d.Kind), Says: d.What, Want: d.Want, Got: d.Got}
	if d.Block != nil {
		out.Run = d.Block.Name
	}
	if e := d.Event; e != nil {
		out.T, out.Actor, out.Verb, out.Line = e.Tick, strings.ReplaceAll(e.Actor, ",", " "), e.Verb, e.Line
	}
	r.Golden.Difference = out
	what := string(d.Kind) + ": " + d.What
	if d.Kind == trace.Timing && now.trace.Millis {
		what = "a time differs: " + d.What
	}
	r.Summary = cmp.Or(r.Summary, golden.Visible(what))
	r.fail(Fails, "%s does not match its golden %s\n", golden.Visible(r.File), golden.Visible(r.Golden.File))
	say := func(label, text string) {
		if text != "" {
			r.fail(Fails, "  %-12s  %s\n", label, golden.Visible(text))
		}
	}
	say("what", what)
	say("where", where(d))
	say("golden", d.Want)
	say("now", d.Got)
	for i, it := range now.file.Items {
		if d.Event != nil && d.Got != "" && d.Block == &now.trace.Blocks[i] {
			say("state before", run.World(it.Run.Record, d.Event.Moment))
		}
	}
	for _, more := range m.differences[1:] {
		say("also", more.What)
	}
	for _, f := range r.Flips {
		say("law", f.String())
	}
	say("note", m.note)
	r.fail(Fails, "%s", m.diff)
}

func where(d *trace.Difference) string {
	var parts []string
	if e := d.Event; e != nil {
		if parts = append(parts, fmt.Sprintf("%s, %s %s", e.Instant(), e.Actor, e.Verb)); d.Got == "" {
			parts[0] = "near " + parts[0]
		}
	}
	if d.Line > 0 {
		parts = append(parts, fmt.Sprintf("line %d of the script", d.Line))
	}
	if d.Block != nil && d.Block.Name != "" {
		parts = append(parts, d.Block.String())
	}
	return strings.Join(parts, ", ")
}
