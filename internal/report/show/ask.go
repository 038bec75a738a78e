package show

import (
	"maps"
	"slices"

	"dlock/dsl"
	"dlock/engine"
	"dlock/internal/report/page"
	"dlock/internal/report/run"
	"dlock/internal/report/words"
	"dlock/internal/study"
)

// maxQuestions is how many questions a run has: nobody answers more.
const maxQuestions = 40

// line is a line of the schedule as one client does it.
type line struct{ step, client int32 }

// ask gives a question to each step at which a server or the resource decides. A line that happens often is asked about again only
// where its outcome is another one than before.
func ask(lines []run.Happening, steps []Step) {
	last, asked := map[line]string{}, 0
	values := map[*run.Teller]string{} // of the resources that were written
	for i := range lines {
		h := &lines[i]
		if h.Event == nil {
			continue
		}
		at := line{h.Event.Step, h.Event.Client}
		if before, again := last[at]; (!again || before != h.Outcome) && asked < maxQuestions {
			if q := question(h, values); q != nil {
				steps[i].Ask, last[at] = q, h.Outcome
				asked++
			}
		}
		if e := h.Event; e.Outcome == engine.Accepted {
			values[h.By] = h.By.Record.Value(h.By.Record.Writes[e.Index].Value)
		}
	}
}

// pin puts the questions of the file at their steps, in place of derived ones, and tells which found a step. Several about one client
// and tick take its steps there in turn.
func pin(questions []study.Question, lines []run.Happening, steps []Step) map[*dsl.Ask]bool {
	asked := map[*dsl.Ask]bool{}
	for _, q := range questions {
		asked[q.Ask] = false
	}
	for _, background := range []bool{false, true} { // what a line does goes before what a watchdog does
		for i := range lines {
			h := &lines[i]
			k := slices.IndexFunc(questions, func(q study.Question) bool { return q.Tick == h.From && q.Client == h.Who && !asked[q.Ask] })
			if k < 0 || !answered(h.Event) || h.Event.Background != background {
				continue
			}
			if own := outcomeQuestion(h, page.Safe(questions[k].Text)); len(own.Choices) > 1 && own.Right >= 0 {
				steps[i].Ask, asked[questions[k].Ask] = own, true
			}
		}
	}
	return asked
}

// Unasked gives the questions of the file for which none of its runs has a step, in the order of the file.
func (s *Show) Unasked() []*dsl.Ask {
	asked := map[*dsl.Ask]bool{}
	for i := range s.Runs {
		for q, found := range s.Runs[i].asked {
			asked[q] = asked[q] || found
		}
	}
	maps.DeleteFunc(asked, func(_ *dsl.Ask, found bool) bool { return found })
	return slices.SortedFunc(maps.Keys(asked), func(a, b *dsl.Ask) int { return a.Span.Start.Line - b.Span.Start.Line })
}

// answered tells whether a client hears an answer with an event.
func answered(e *engine.Event) bool {
	return e != nil && e.Outcome != engine.Sent && e.Outcome != engine.Unheard
}

// question asks for the outcome of an event; nil if nobody decides.
func question(h *run.Happening, values map[*run.Teller]string) *Question {
	if h.Event.Background || !answered(h.Event) {
		return nil
	}
	switch h.Event.Verb {
	case engine.Append, engine.Write:
		return valueQuestion(h, values)
	case engine.Acquire, engine.Renew, engine.Check, engine.Do:
		return outcomeQuestion(h, h.Who+" "+h.What+": what is the answer?")
	}
	return nil
}

// outcomeQuestion offers the outcomes that the verb of an event can have.
func outcomeQuestion(h *run.Happening, text string) *Question {
	e := h.Event
	right := e.Outcome
	if right == engine.Waiting { // it was denied, and asks again
		right = engine.Denied
	}
	choices := dsl.VerbOutcomes(e.Verb.String())
	if h.By.Step(e.Step).Conditional() {
		choices = append(choices, engine.Skipped.String())
	}
	choices = slices.DeleteFunc(choices, func(c string) bool { return c == engine.Unheard.String() }) // the line itself says so
	return &Question{text, choices, slices.Index(choices, right.String())}
}

// valueQuestion asks for the value after a write: what was there, what the client computed from its copy, and what it would have
// computed from the newest value.
func valueQuestion(h *run.Happening, values map[*run.Teller]string) *Question {
	t, e := h.By, h.Event
	now, written := values[t]
	if !written {
		now = t.Settings().Initial
	}
	text := t.Record.Program.TextOf(t.Step(e.Step))
	accepted := []string{text}
	if e.Verb == engine.Append {
		accepted[0] = now + text
	}
	stays := func(why engine.Outcome) string { return words.Value(now) + " as before (" + why.String() + ")" }
	right := stays(e.Outcome)
	if e.Index != engine.None {
		value := t.Record.Value(t.Record.Writes[e.Index].Value)
		if accepted = append(accepted, value); e.Outcome == engine.Accepted {
			right = words.Value(value)
		}
	}
	choices := []string{stays(engine.Rejected)}
	if t.Step(e.Step).Conditional() {
		choices = append(choices, stays(engine.Skipped))
	}
	for _, value := range accepted {
		choices = append(choices, words.Value(value))
	}
	slices.Sort(choices)
	choices = slices.Compact(choices)
	return &Question{h.Who + " " + h.What + ": what is the value after that?", choices, slices.Index(choices, right)}
}
