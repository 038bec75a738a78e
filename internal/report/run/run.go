// Package run tells what happened in one run: its verdict, its events, who held the lock and who believed so, its broken laws and its
// claims, as text and as JSON. What happened it takes from the facts; it knows no other run.
package run

import (
	"dlock/internal/report/page"
	"dlock/internal/report/words"
	"dlock/internal/study"
)

// Quiet tells the verdict of a run and the claims that fail.
func Quiet(p *page.Page, r *study.Run, o words.Options) {
	if r.Name != "" {
		p.Heading(page.Bold.Say(words.RunName(r)))
	}
	for _, said := range Tell(r).said(words.Options{}) {
		p.Para(page.Say(said))
	}
	notes(p, r)
	Claims(p, r.Claims, o)
}

// OneOrder says that a run shows one of the orders that its schedule leaves open.
func OneOrder(u words.Unit) string {
	return "`ties any` leaves the order within a " + u.Either("tick", "millisecond") + " open. This run has the file's own order only; `dlock explore` checks all."
}

// notes adds what qualifies a verdict.
func notes(p *page.Page, r *study.Run) {
	for _, note := range RealNotes(r.Real) {
		p.Para(page.Say(note))
	}
	if r.OwnOrder {
		p.Para(page.Say(OneOrder(words.UnitOf(r.Record.Program))))
	}
}

// Page puts the answer first: what happened to the data and where the fault lies, then the claims, then the evidence. The
// lists that repeat what the events say are for --full.
func Page(p *page.Page, r *study.Run, o words.Options) {
	t := Tell(r)
	p.Heading(page.Bold.Say(words.RunName(r)), page.Say("  "+words.Headline(r)))
	for _, said := range t.said(o) {
		p.Para(page.Say(said))
	}
	notes(p, r)
	runClaims(p, r, o)
	p.Space()
	Events(p, t)
	if len(t.parts) > 0 {
		t.drawParts(p, o)
	} else {
		t.draw(p, o)
		if o.Full {
			t.leases(p)
			t.writes(p)
		}
	}
	t.laws(p, o)
}

// Verdicts gives what happened, in a paragraph for each of several resources.
func (t *Teller) Verdicts() []string { return t.said(words.Options{}) }

// said gives the verdict of a run, at length with --full; of several resources each has its own.
func (t *Teller) said(o words.Options) []string {
	switch {
	case len(t.parts) > 0:
		return t.verdicts()
	case o.Full && t.Real == nil:
		return []string{t.account()}
	}
	return []string{t.Verdict()}
}

// Events prints the happenings of a run as a table.
func Events(p *page.Page, t *Teller) {
	lines, left := t.Story(MaxLines)
	if len(lines) == 0 {
		p.Para(page.Say("Nothing happens."))
		return
	}
	if len(t.parts) > 0 {
		lines = t.inRounds(lines)
	}
	g := p.Table(">"+t.TimeWord(), "who", "what", "", "")
	g.Most = 28 // what came of it and why needs the room more than a line of many suffixes
	for _, h := range lines {
		outcome := h.Tone.Say(h.Outcome)
		if h.Calm {
			outcome = page.Dim.Say(h.Outcome)
		}
		g.Row(page.Say(t.Stretch(h.From, h.To)), page.Say(h.Who), page.Say(h.What), outcome, page.Say(h.Why))
	}
	if left > 0 {
		p.Para(page.Dim.Say("and " + words.Count(left, "more event") + "; --format json has all"))
	}
}
