package show

import (
	"slices"
	"strings"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/report/page"
	"dlock/internal/report/picture"
	"dlock/internal/report/run"
	"dlock/internal/report/words"
	"dlock/internal/study"
	"dlock/internal/trace/facts"
)

// maxSteps is how many steps a run has on a page: a browser still opens it within two seconds.
const maxSteps = 10_000

func runOf(r *study.Run) Run {
	t := run.Tell(r)
	lines, left := t.Story(maxSteps)
	out := Run{
		Name: page.Safe(r.Name), Title: words.RunName(r), Settings: words.Headline(r), Verdict: strings.Join(t.Verdicts(), "\n"), Tone: "good",
		Steps: make([]Step, len(lines)), Left: left, Cells: cells(t, lines), Laws: []Law{}, Claims: claimsOf(r.Claims),
		Numbers: Numbers{Final: t.Final(), Numbers: t.Numbers()}, Unit: t.Symbol(),
	}
	if r.OwnOrder {
		out.Verdict += "\n" + run.OneOrder(words.UnitOf(r.Record.Program))
	}
	for _, note := range run.RealNotes(r.Real) {
		out.Verdict += "\n" + note
	}
	if r.Real != nil {
		out.Unjudged, out.Tone = words.LawNames(t.Unjudged()), "plain"
	}
	for i := range lines {
		out.Steps[i] = stepOf(&lines[i])
	}
	ask(lines, out.Steps)
	out.asked = pin(r.Questions, lines, out.Steps)
	for i := range r.Claims {
		if c := &r.Claims[i]; !run.Holds(c) {
			out.Claims[i].Step = decidedAt(r.Record, c.Event, lines)
		}
	}
	broken, kept := t.Laws()
	for _, l := range broken {
		out.Laws = append(out.Laws, lawOf(t, l, lines))
	}
	out.Kept = words.LawNames(kept)
	switch {
	case len(broken) > 0 && broken[0].Kind() != audit.BeliefKind:
		out.Open, out.Tone = out.Laws[0].Step, "bad"
	case r.Inconclusive():
		out.Tone = "plain"
	default:
		if i := slices.IndexFunc(out.Claims, func(c Claim) bool { return c.Step > 0 }); i >= 0 {
			out.Open = out.Claims[i].Step
		}
	}
	if says, tone := run.ClaimsVerdict(r.Claims); tone == page.Bad {
		out.Wrong = says
	}
	out.Pictures = pictures(t, lines)
	return out
}

func stepOf(h *run.Happening) Step {
	s := Step{T: int64(h.From), Line: h.Line, Who: h.Who, What: h.What, Outcome: h.Outcome, Why: h.Why, Tone: tones[h.Tone]}
	if h.To > h.From {
		s.To = int64(h.To)
	}
	if h.Calm {
		s.Tone = "dim"
	}
	return s
}

func lawOf(t *run.Teller, l audit.Law, lines []run.Happening) Law {
	out := Law{Name: l.String(), Says: t.Breach(l), Kind: "broken", Lines: []int32{}}
	if l.Kind() == audit.BeliefKind {
		out.Kind = "noted"
	}
	if f := t.First(l); f != nil {
		out.Lines, out.Step = t.Lines(f), stepAt(lines, f.T, words.PlaceOf(t.Record.Program, f.Line).Line)
	}
	return out
}

// decidedAt gives the row that tells an event; -1 for no event.
func decidedAt(rec *engine.Record, event int32, lines []run.Happening) int {
	e := facts.At(rec.Events, event)
	if e == nil {
		return -1
	}
	return stepAt(lines, e.At.Tick, words.PlaceOf(rec.Program, e.Line).Line)
}

// stepAt gives the row that tells what a line does at a tick; if there is none, the last one of that tick or the next one after it.
func stepAt(lines []run.Happening, at engine.Tick, line int32) int {
	found := -1
	for i := range lines {
		h := &lines[i]
		switch {
		case h.From <= at && at <= h.To && h.Line == line:
			return i
		case h.From == at, found < 0 && h.From > at:
			found = i
		}
	}
	if found < 0 {
		return max(len(lines)-1, 0)
	}
	return found
}

func claimsOf(list []study.Claim) []Claim {
	out := make([]Claim, len(list))
	for i := range list {
		c := &list[i]
		word, _, why := run.Judged(c, words.CellName)
		out[i] = Claim{Text: page.Safe(run.ClaimText(c)), Word: word, OK: run.Holds(c), Says: page.Safe(why)}
		if c.Expect != nil {
			out[i].Line = c.Expect.Span.Start.Line
		}
	}
	return out
}

// about gives a description with a line for each paragraph.
func about(text string) string {
	var out []string
	for _, par := range strings.Split(text, "\n\n") {
		lines := strings.Split(par, "\n")
		if !slices.ContainsFunc(lines, func(l string) bool { return strings.HasPrefix(l, "  ") }) {
			lines = []string{strings.Join(strings.Fields(par), " ")}
		}
		for _, l := range lines {
			out = append(out, page.Safe(strings.ReplaceAll(l, "\t", "    ")))
		}
	}
	return strings.TrimSpace(strings.Join(out, "\n"))
}

// pictures draws a run. A long one has pictures that follow one another.
func pictures(t *run.Teller, lines []run.Happening) []Picture {
	var out []Picture
	next := 0 // the first step that no picture shows yet
	for _, scenes := range t.Windows() {
		lo := scenes[0].Lo
		for _, s := range scenes {
			lo = min(lo, s.Lo)
		}
		for next < len(lines) && int64(lines[next].From) < lo {
			next++
		}
		if next == len(lines) && len(out) > 0 {
			break
		}
		if len(out) > 0 && out[len(out)-1].From == next {
			out = out[:len(out)-1] // it has no step of its own
		}
		d := picture.Draw(scenes)
		out = append(out, Picture{SVG: d.SVG, From: next, Scale: d.Scale, Lanes: [2]float64{d.Top, d.Bottom}})
	}
	return out
}
