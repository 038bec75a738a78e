package run

import (
	"slices"
	"strings"

	"dlock/internal/report/page"
	"dlock/internal/report/words"
	"dlock/internal/study"
)

// Holds tells whether a claim was checked and is as it should be.
func Holds(c *study.Claim) bool {
	return !c.Unchecked && !c.Inconclusive && c.Unjudged == "" && !c.Failed()
}

// runClaims says of a run's claims that they hold, in one more line of the verdict, or does what claims does. A run without
// claims is offered one.
func runClaims(p *page.Page, r *study.Run, o words.Options) {
	pin := "" // a claim that holds when it is copied
	if final := r.Record.Value(r.Record.Final); len(final) <= maxPinned && words.Sayable(final) {
		pin = "final " + words.Quote(final)
	}
	if r.Record.Program.OnlyEffects() {
		pin = "effects " + words.Number(r.Audit.Effects)
	}
	switch {
	case len(r.Claims) == 0 && len(r.Record.Program.Resources) == 0 && !r.Inconclusive() && pin != "":
		p.Para(page.Bold.Say("Claims"), page.Say("  none; `expect "+pin+"` would pin this result"))
	case len(r.Claims) == 0, o.Full || slices.ContainsFunc(r.Claims, func(c study.Claim) bool { return !Holds(&c) }):
		Claims(p, r.Claims, o)
	default:
		p.Para(page.Bold.Say("Claims"), page.Say("  "), page.Good.Say(allHold(len(r.Claims))))
	}
}

// maxPinned is the longest value, in bytes, that a run without claims is offered as one: it fits on a line of a narrow terminal.
const maxPinned = 45

func allHold(n int) string {
	if n == 1 {
		return "1 holds"
	}
	return words.Number(n) + " hold"
}

// Claims says how many of a file's claims hold, and lists those that do not; with --full it lists all of them.
func Claims(p *page.Page, list []study.Claim, o words.Options) { ClaimsIn(p, list, o, words.CellName) }

// ClaimsIn does so for a block whose cells or members have names of their own.
func ClaimsIn(p *page.Page, list []study.Claim, o words.Options, named func([]study.Value) string) {
	if len(list) == 0 || o.Quiet && !slices.ContainsFunc(list, func(c study.Claim) bool { return !Holds(&c) }) {
		return
	}
	verdict, tone := ClaimsVerdict(list)
	p.Section(page.Bold.Say("Claims"), page.Say("  "), tone.Say(verdict))
	g := p.Table("", "", "")
	g.Most = page.DefaultWidth // claims are read as one line
	if tone == page.Bad {
		g.Most = 60 // and what is wrong with them beside it
	}
	for i := range list {
		c := &list[i]
		if !o.Full && (Holds(c) || c.Unchecked) {
			continue
		}
		text := page.Say(ClaimText(c))
		word, tone, why := Judged(c, named)
		g.Row(tone.Say(word), text, page.Say(why))
		if c.Proposed != "" && !c.OK && !c.Unchecked && !c.Inconclusive {
			g.Row(page.Say(""), page.Say(""), page.Say("true in every cell: "+c.Proposed))
		}
	}
	replays(p, list)
}

// ClaimsVerdict says in a few words how claims came out. Its tone is page.Bad if any fails or is undecided.
func ClaimsVerdict(list []study.Claim) (says string, tone page.Tone) {
	var failed, unchecked, undecided, unjudged int
	for _, c := range list {
		switch {
		case c.Unchecked:
			unchecked++
		case c.Inconclusive:
			undecided++
		case c.Unjudged != "":
			unjudged++
		case c.Failed():
			failed++
		}
	}
	switch {
	case failed > 0:
		return words.Grouped(failed) + " of " + words.Grouped(len(list)) + " fail", page.Bad
	case undecided > 0 && slices.ContainsFunc(list, func(c study.Claim) bool { return c.Held != nil }):
		return words.Grouped(undecided) + " of " + words.Grouped(len(list)) + " undecided, since not every member was looked at", page.Bad
	case undecided > 0:
		return "undecided, since a limit was reached", page.Bad
	case unchecked > 0:
		return "not checked, since the command line overrides the file", page.Plain
	case unjudged > 0 && unjudged == len(list):
		return words.Grouped(unjudged) + " " + words.NotJudged, page.Plain
	case unjudged > 0:
		return allHold(len(list)-unjudged) + ", " + words.Grouped(unjudged) + " " + words.NotJudged, page.Plain
	}
	return allHold(len(list)), page.Good
}

// Judged gives the word for how a claim came out, and says why if it does not hold.
func Judged(c *study.Claim, named func([]study.Value) string) (word string, tone page.Tone, why string) {
	switch {
	case c.Unchecked:
		return "unchecked", page.Dim, ""
	case c.Inconclusive:
		return "UNDECIDED", page.Bad, claimWhy(c, named)
	case c.Unjudged != "":
		return words.NotJudged, page.Dim, c.Unjudged
	case !c.OK:
		return "FAILS", page.Bad, claimWhy(c, named)
	case c.Vacuous != "":
		return "VACUOUS", page.Bad, "it could not have failed: " + c.Vacuous
	}
	return "ok", page.Good, ""
}

// replays gives the commands that tell the story of the first cell in which a claim fails, each once.
func replays(p *page.Page, list []study.Claim) {
	var commands []string
	for i := range list {
		if r := list[i].Replay; r != "" && !slices.Contains(commands, r) {
			commands = append(commands, r)
		}
	}
	for i, r := range commands {
		if i == 0 {
			p.Para(page.Say("To see the first such cell as a run:"))
		}
		p.Draw(page.Say("    " + r))
	}
}

// ClaimText gives a claim as its file has it.
func ClaimText(c *study.Claim) string {
	if c.Expect == nil {
		return "expect"
	}
	return c.Expect.Source
}

func claimWhy(c *study.Claim, named func([]study.Value) string) string {
	var parts []string
	switch {
	case c.Held != nil && c.Got != "":
		parts = append(parts, c.Got)
	case c.Got != "":
		parts = append(parts, "got: "+c.Got)
	}
	type same struct { // cells in which the same was there instead
		got   string
		cells []string
	}
	var all []same
	for _, f := range c.Cells {
		if c.Held != nil {
			which := "for example "
			if f.Smallest {
				which = "the smallest is "
			}
			parts = append(parts, which+named(f.At)+words.Prefixed(", in which ", Forgotten(f.Run)))
			continue
		}
		at := slices.IndexFunc(all, func(s same) bool { return s.got == f.Got })
		if at < 0 {
			at = len(all)
			all = append(all, same{got: f.Got})
		}
		all[at].cells = append(all[at].cells, named(f.At))
	}
	var cells []string
	for _, s := range all {
		if s.got == c.Got {
			cells = append(cells, strings.Join(s.cells, "; "))
		} else {
			cells = append(cells, s.got+" with "+strings.Join(s.cells, "; "))
		}
	}
	if more := c.Broken - int64(len(c.Cells)); more > 0 && len(cells) > 0 {
		cells = append(cells, "and "+words.Grouped(more)+" more")
	}
	if c.Broken > 0 {
		parts = append(parts, "fails in "+words.Grouped(c.Broken)+" of "+words.Count(c.Of, "cell")+words.Prefixed(": ", strings.Join(cells, "; ")))
		if len(c.Cells) > 0 {
			parts = append(parts, words.Prefixed(words.Plural(int(min(c.Broken, 2)), "", "in the first, "), Forgotten(c.Cells[0].Run)))
		}
	}
	if c.Expect != nil {
		parts = append(parts, words.SourceLine(int32(c.Expect.Span.Start.Line)))
	}
	return words.Join(parts, "; ")
}
