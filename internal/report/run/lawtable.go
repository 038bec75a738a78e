package run

import (
	"dlock/audit"
	"dlock/engine"
	"dlock/internal/report/page"
	"dlock/internal/report/words"
)

// laws lists the broken laws, gravest first, with what broke them; those that hold are named with --full only.
func (t *Teller) laws(p *page.Page, o words.Options) {
	broken, kept := t.Laws()
	ok := "ok"
	if t.Record.Limit != engine.NoLimit {
		ok = "ok so far" // what comes after the limit is not known
	}
	if len(broken) == 0 && !o.Full && t.Real == nil {
		p.Section(page.Bold.Say("Laws"), page.Say("  "), page.Good.Say(ok), page.Say("  all "+words.Number(len(kept))))
		return
	}
	p.Section(page.Bold.Say("Laws"))
	g := p.Table("", "", "")
	for _, l := range broken {
		g.Row(words.BrokenWord(l, " "+words.Number(t.Audit.Counts[l])), page.Say(l.String()), page.Say(t.Breach(l)))
	}
	switch {
	case t.Real != nil:
		if len(kept) > 0 {
			g.Row(page.Good.Say(ok), page.Say(words.Count(len(kept), "law")), page.Say(words.LawList(kept)))
		}
		g.Row(page.Dim.Say(words.NotJudged), page.Say(words.Count(len(t.Unjudged()), "law")), page.Say(words.LawList(t.Unjudged())))
	case !o.Full:
	case len(broken) == 0:
		g.Row(page.Good.Say(ok), page.Say("all "+words.Number(len(kept))), page.Say(words.LawList(kept)))
	case len(kept) > 0:
		g.Row(page.Good.Say(ok), page.Say(words.Number(len(kept))+" others"), page.Say(words.LawList(kept)))
	}
}

// Laws gives the laws that the run breaks and those that it keeps, the gravest first.
func (t *Teller) Laws() (broken, kept []audit.Law) {
	for _, l := range words.Gravest(append(audit.Beside(t.Record.Program), t.Unjudged()...)...) {
		if t.Audit.Counts[l] > 0 {
			broken = append(broken, l)
		} else {
			kept = append(kept, l)
		}
	}
	return broken, kept
}

// Breach says how a law is broken first, and how often it is.
func (t *Teller) Breach(l audit.Law) string {
	says := words.Meaning(l)
	if f := t.First(l); f != nil {
		says = t.finding(f)
	}
	if n := t.Audit.Counts[l]; n > 1 {
		says += " (the first of " + words.Number(n) + ")"
	}
	return says
}

// Lines gives the lines of the file that a finding of the whole run is about.
func (t *Teller) Lines(f *audit.Finding) []int32 {
	if len(t.parts) > 0 {
		if t, f = t.partOf(f); t == nil {
			return []int32{}
		}
	}
	return t.FindingJSON(f).Lines
}
