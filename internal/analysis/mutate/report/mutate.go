// Package report says which changes of a schedule its claims notice, and which claims are missing: as text and as JSON.
package report

import (
	"io"
	"slices"

	"dlock/dsl"
	"dlock/internal/analysis/mutate"
	"dlock/internal/report/page"
	"dlock/internal/report/words"
)

// Percent gives how many of the changes that alter something are noticed, rounded down: only a file in which each is noticed has 100.
// So has one in which nothing alters anything.
func Percent(f *mutate.File) int {
	noticed, of := f.Score()
	if of == 0 {
		return 100
	}
	return 100 * noticed / of
}

// Print writes the score and the claims that are missing, and with Options.Full each change that goes unnoticed. It returns the first
// error of w.
func Print(w io.Writer, f *mutate.File, o words.Options) error {
	p := &page.Page{}
	words.Titled(p, f.Script, o)
	noticed, of := f.Score()
	tone := page.Good
	if noticed < of {
		tone = page.Bad
	}
	if of == 0 && f.Short() {
		stopped := "A limit was reached"
		if f.Interrupted {
			stopped = "The search was interrupted"
		}
		p.Para(page.Say(stopped + " before any change altered a final value or how often a law is broken."))
	} else if of == 0 {
		p.Para(page.Say("No change alters a final value or how often a law is broken, so there is nothing to notice."))
	} else {
		p.Para(page.Say("The claims notice "), tone.Say(words.Number(noticed)+" of "+words.Number(of)),
			page.Say(" changes that alter a final value or how often a law is broken: "+words.Number(Percent(f))+" %."))
	}
	if len(f.Mutants) < f.Changes {
		p.Para(page.Say("Tried only " + words.Number(len(f.Mutants)) + " of " + words.Count(f.Changes, "change") + "."))
	}
	if f.Failing > 0 {
		p.Para(page.Bad.Say(words.Count(f.Failing, "claim") + " " + words.Plural(f.Failing, "fails", "fail") + " already, and " + words.Plural(f.Failing, "notices", "notice") + " nothing; `dlock run` shows why. Mend " + words.Plural(f.Failing, "it", "them") + " first: claims to add are proposed when every claim holds."))
	}
	missing(p, f)
	beyond := mutants(f, nothingNotices(f))
	if f.Failing > 0 || f.Interrupted {
		beyond = nil // none was looked for
	}
	if len(beyond) > 0 {
		p.Section(page.Bold.Say("Changes for which no claim was found"))
		p.Para(page.Say(whyNone(f, beyond)))
		changes(p, f, beyond, o.Full)
	}
	if o.Full || f.Interrupted {
		var open []*mutate.Mutant
		for i := range f.Mutants {
			if m := &f.Mutants[i]; m.Fate == mutate.Unnoticed && !slices.Contains(beyond, m) {
				open = append(open, m)
			}
		}
		if len(open) > 0 {
			p.Section(page.Bold.Say("Changes that go unnoticed"))
			changes(p, f, open, o.Full)
		}
		tried(p, f)
	}
	return p.Print(w, o.Terminal)
}

// missing lists the claims to add.
func missing(p *page.Page, f *mutate.File) {
	if len(f.Missing) == 0 {
		return
	}
	p.Section(page.Bold.Say("Claims to add"))
	g := p.Table("in", "claim", ">notices", "such as")
	g.Most = 60 // a claim that is folded cannot be copied
	for i := range f.Missing {
		c := &f.Missing[i]
		m := &f.Mutants[c.Notices[0]]
		g.Row(page.Say(block(&f.Blocks[c.Block])), page.Bold.Say(c.Text), page.Say(words.Number(len(c.Notices))), page.Say(changed(m)))
	}
	if f.Blocks[0].Name == "" {
		g.DropFirst()
	}
}

// block names a run, a sweep or a family; "" for a file without blocks.
func block(b *mutate.Block) string {
	if b.Name == "" {
		return ""
	}
	return b.Kind.String() + " " + words.QuotedName(b.Name)
}

// changed says what a change does, and where.
func changed(m *mutate.Mutant) string {
	line := words.Number(m.Line)
	switch m.Kind {
	case mutate.Dropped:
		return "without line " + line + ": " + m.Was
	case mutate.Swapped:
		return "lines " + line + " and " + words.Number(m.Other) + " swapped"
	}
	return "line " + line + ": " + m.Was + " → " + m.Is
}

// altered says what is different in a block.
func altered(f *mutate.File, d *mutate.Difference) string {
	b := &f.Blocks[d.Block]
	what := "final"
	if !d.Final {
		what = d.Law.String()
	}
	if d.Members {
		if d.Final {
			what += " " + d.At
		}
		return words.Join([]string{block(b), what + " in " + d.Was + " → " + d.Is + " members"}, ": ")
	}
	s := words.Join([]string{block(b), what + " " + d.Was + " → " + d.Is}, ": ")
	if d.At != "" {
		s += " with " + d.At
		if d.Cells > 1 {
			s += ", and " + words.Count(d.Cells-1, "more cell")
		}
	}
	return s
}

// whyNone says why no claim was found that notices some changes.
func whyNone(f *mutate.File, list []*mutate.Mutant) string {
	var kinds [3]bool
	for _, m := range list {
		b := &f.Blocks[m.Differs[0].Block]
		if b.Kind == dsl.ExploreBlock && b.Name == "" {
			return "A claim that counts members belongs in an explore block, and this file has none."
		}
		kinds[b.Kind] = true
	}
	if kinds[dsl.SweepBlock] {
		return "No simple condition tells in which cells it is so."
	}
	return "What could be claimed could not fail in the schedule as it is."
}

// nothingNotices lists the changes that go unnoticed and that no claim to add notices.
func nothingNotices(f *mutate.File) []int {
	var all []int
	for i := range f.Mutants {
		if f.Mutants[i].Fate == mutate.Unnoticed && !slices.ContainsFunc(f.Missing, func(c mutate.Proposal) bool { return slices.Contains(c.Notices, i) }) {
			all = append(all, i)
		}
	}
	return all
}

func mutants(f *mutate.File, which []int) []*mutate.Mutant {
	var all []*mutate.Mutant
	for _, i := range which {
		all = append(all, &f.Mutants[i])
	}
	return all
}

// maxShort is how many changes are listed without --full.
const maxShort = 5

func changes(p *page.Page, f *mutate.File, list []*mutate.Mutant, full bool) {
	g := p.Table("change", "what it alters")
	for i, m := range list {
		if i == maxShort && !full {
			p.Para(page.Dim.Say("and " + words.Count(len(list)-i, "more change") + "; --full lists them"))
			return
		}
		g.Row(page.Say(changed(m)), page.Say(altered(f, &m.Differs[0])))
	}
}

// tried says what came of the changes that do not count.
func tried(p *page.Page, f *mutate.File) {
	p.Para(page.Dim.Say(words.Count(len(f.Mutants), "change") + " tried: " + words.Number(f.Count(mutate.Harmless)) + " alter nothing, " +
		words.Number(f.Count(mutate.Illegal)) + " are errors."))
}
