package study

import (
	"slices"

	"dlock/audit"
	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/source/edit"
)

// write gives a witness its text: the explored file with its holes filled in if lines in their order say it all, else a
// flat schedule. What does not run to the same end is not given, so Source may be empty: of a member in whose ticks answers
// are heard between other work, in an order that lines of a file cannot say. About one random witness in a thousand is such.
func (w *witnesses) write(wit *Witness, choice []int64) {
	r := wit.Run
	title := "the smallest member that breaks " + wit.Law.String()
	if w.ex.total.nDone < w.plan.Family().Slices() {
		title = "a member that breaks " + wit.Law.String()
	}
	if w.plan.Name != "" {
		title = w.plan.Name + ": " + title
	}
	about := ""
	if family := w.st.unit.Script.Title; family != "" {
		about = "# A member of " + compile.Quote(family) + ".\n"
	}
	if source, plan := w.st.writtenOut(w.plan); source != "" && !w.plan.Overridden {
		text := fillIn(source, plan, choice, title, about, pins(r, true))
		if src := sameEnd(text, r, true); src != "" {
			wit.Source, wit.InPlace = src, true
			return
		}
	}
	for _, form := range []flatForm{{endless: true}, {polls: true, endless: true}, {}, {polls: true}} {
		if !form.endless && wit.Law.Kind() == audit.Liveness {
			break
		}
		if src := sameEnd(flatText(r, title, about, form), r, form.endless); src != "" {
			wit.Source = src
			return
		}
	}
}

// writtenOut gives the file's text, and a plan whose places are in it. In a file in which some lines stand for several, each of
// these has choices of its own, so that there the text is the one that is written out.
func (st *Study) writtenOut(p *compile.Plan) (string, *compile.Plan) {
	script := st.unit.Script
	if len(st.source) == 0 || script.Written == "" {
		return string(st.source), p
	}
	st.writeOut.Do(func() {
		again, ds := dsl.Parse(script.File, []byte(script.Written))
		switch {
		case ds.HasErrors():
		case len(script.Blocks) == 0:
			st.written, _ = compile.Explore(again, nil)
		default:
			st.written, _ = compile.Compile(again, nil)
		}
	})
	if st.written == nil {
		return "", p
	}
	return script.Written, st.written.Plans[slices.Index(st.unit.Plans, p)]
}

// sameEnd gives the formatted text if it checks, and runs to the same final value, writes and broken laws as the run; those
// of liveness only if asked.
func sameEnd(text string, r *Run, liveness bool) string {
	out, ds := dsl.Format([]byte(text), "")
	if ds.HasErrors() {
		return ""
	}
	script, ds := dsl.Parse("", out)
	if ds.HasErrors() {
		return ""
	}
	unit, _ := compile.Compile(script, nil)
	if unit == nil || len(unit.Plans) != 1 {
		return ""
	}
	again, err := run(unit.Plans[0], true)
	if err != nil || again.Inconclusive() || anyFailed(again.Claims) {
		return ""
	}
	a, b := again.Record, r.Record
	for l := range audit.NumLaws {
		if again.Audit.Counts[l] != r.Audit.Counts[l] && (liveness || l.Kind() != audit.Liveness) {
			return ""
		}
	}
	if a.FinalText() != b.FinalText() || len(a.Writes) != len(b.Writes) {
		return ""
	}
	for i := range a.Writes {
		x, y := &a.Writes[i], &b.Writes[i]
		if a.Program.Clients[x.Client] != b.Program.Clients[y.Client] || x.Accepted != y.Accepted || x.Applied.Tick != y.Applied.Tick ||
			asked(a, x) != asked(b, y) {
			return ""
		}
	}
	return string(out)
}

// asked says what a write asks of the resource: a value, or an effect.
func asked(rec *engine.Record, w *engine.WriteOp) string {
	if w.Verb == engine.Do {
		return "do " + compile.Quote(rec.Program.Effects[w.Effect])
	}
	return compile.Quote(rec.Value(w.Value))
}

// fillIn writes an explored file with its holes filled in: the explore block becomes a run, claims become the pins, other
// blocks go, comments stay. Only the one that the file begins with goes too: it is about all members.
func fillIn(source string, p *compile.Plan, choice []int64, title, about, pins string) string {
	d := edit.Read(source)
	edits := append(fillHoles(d, p.Family().Holes(), choice), d.Header())
	for _, s := range d.All {
		switch {
		case s.Tokens[0].At.Line == p.Line:
			edits = append(edits, d.Line(s.Lo, "run "+compile.Quote(title)+" {\n"), d.Line(s.Last, pins+"}\n"))
		case edit.IsBlock(s), edit.IsMeta(s), p.Line == 0 && edit.Is(s, "scenario"):
			edits = append(edits, edit.Drop(s))
		}
	}
	if p.Line > 0 {
		return edit.Apply(d.Text, edits...)
	}
	// Without a block, the file itself gets the title and the pins.
	if d = d.With(edits...); len(d.Top) == 0 {
		return d.Text + pins
	}
	return edit.Apply(d.Text, edit.Insert(d.Top[0].Lo, about+"scenario "+compile.Quote(title)+"\n\n")) + "\n" + pins
}

// fillHoles returns the edits that replace holes by choices.
func fillHoles(d *edit.Doc, holes []compile.FamilyHole, choice []int64) []edit.Edit {
	edits := make([]edit.Edit, len(holes))
	for h := range holes {
		hole := &holes[h]
		switch v := hole.Values[max(choice[h], 0)]; { // a hole without a choice is in a line that is dropped
		case hole.Kind == dsl.NumberHole:
			edits[h] = d.SetTime(hole.Span, v, hole.Millis)
		case hole.Kind == dsl.ServerHole:
			edits[h] = edit.Replace(hole.Span, hole.Text(v))
		case v == 0:
			edits[h] = edit.Drop(d.At(hole.Span.Start.Offset))
		default:
			edits[h] = edit.Replace(hole.Span, "")
		}
	}
	return edits
}
