// Package family tells how many runs came out: sweeps, explore blocks, runs side by side and the matrix of configurations, as text,
// JSON and CSV. The story of a single run it leaves to the package run.
package family

import (
	"fmt"
	"io"
	"math/big"
	"slices"
	"strings"

	"dlock/audit"
	"dlock/dsl"
	"dlock/internal/report/page"
	"dlock/internal/report/run"
	"dlock/internal/report/words"
	"dlock/internal/study"
)

// Explore writes only what was explored of a file, with the smallest witness of each of some laws, or of the gravest law
// that is broken if there are none of them. It returns the first error of w.
func Explore(w io.Writer, f *study.File, only []audit.Law, o words.Options) error {
	return explorePages(f, only, o).Print(w, o.Terminal)
}

// ExploreMarkdown writes what Explore writes, as Markdown. It returns the first error of w.
func ExploreMarkdown(w io.Writer, f *study.File, only []audit.Law, o words.Options) error {
	return explorePages(f, only, o).Markdown(w)
}

func explorePages(f *study.File, only []audit.Law, o words.Options) *page.Page {
	p := &page.Page{}
	if f.Script != nil {
		words.Titled(p, f.Script, o)
		words.About(p, f.Script.About)
	}
	told := ""
	for _, item := range f.Items {
		if item.Explore != nil {
			ExplorePage(p, item.Explore, only, &told, o)
		}
	}
	if !o.Full && told != "" {
		p.Prose(page.Dim.Say("--full also shows outcomes, borders, each smallest member's events and its text as a file, which --emit FILE writes."))
	}
	return p
}

func exploreName(blockName string) string {
	if blockName == "" {
		return "explore"
	}
	return "explore " + words.QuotedName(blockName)
}

// PassedPage tells of an explore block that was not explored.
func PassedPage(p *page.Page, b *study.Passed) {
	p.Heading(page.Bold.Say(exploreName(b.Name)))
	var open []string
	for i := range b.Open {
		open = append(open, b.Open[i].Name)
	}
	p.Para(page.Say("Not run, because " + words.List(open, "and") + words.Plural(len(open), " is", " are") + " open. `dlock explore` tries every value."))
}

// QuietExplore says in a line how often each law is broken.
func QuietExplore(p *page.Page, e *study.Explore, o words.Options) {
	p.Heading(page.Bold.Say(exploreName(e.Name)))
	incomplete(p, e)
	if e.Members.Sign() == 0 {
		run.ClaimsIn(p, e.Claims, o, choicesOf(e))
		return
	}
	broken := lawsWhere(words.Gravest(), func(l audit.Law) bool { return e.Broken[l].Sign() > 0 })
	said := brokenIn(broken, func(l audit.Law) string { return study.Grouped(e.Broken[l]) })
	p.Para(page.Say(Members(e.Members) + ": " + said + "."))
	run.ClaimsIn(p, e.Claims, o, choicesOf(e))
}

// Members writes a count of members.
func Members(n *big.Int) string {
	if n.IsInt64() && n.Int64() == 1 {
		return "1 member"
	}
	return study.Grouped(n) + " members"
}

// incomplete says first of all that not everything was looked at.
func incomplete(p *page.Page, e *study.Explore) {
	horizonNote(p, shortHorizon(e))
	if e.Stopped == "" {
		return
	}
	of := words.Plural(int(min(e.Slices, 2)), "1 slice", study.Grouped(big.NewInt(e.Slices))+" slices")
	done := study.Grouped(big.NewInt(e.Done))
	said := fmt.Sprintf(": %s after %s of %s. What follows covers the members of those slices only.", e.Stopped, done, of)
	switch {
	case e.Partial && e.Slices == 1:
		said = fmt.Sprintf(": %s before every member was checked. What follows covers the checked members only.", e.Stopped)
	case e.Partial:
		said = fmt.Sprintf(": %s after %s of %s and a part of the next one. What follows covers the checked members only.", e.Stopped, done, of)
	case e.Done == 0 && e.Slices == 1:
		said = fmt.Sprintf(": %s before the only slice was finished. Nothing is known about its members.", e.Stopped)
	case e.Done == 0:
		said = fmt.Sprintf(": %s before any of %s was finished. Nothing is known about the members.", e.Stopped, of)
	}
	p.Para(page.Bad.Say("INCOMPLETE"), page.Say(said))
}

// ExplorePage tells of an explore block: the counts, then the smallest member that does the gravest harm. The proof at length is for
// --full. What a member is, is said where it differs from what was told before.
func ExplorePage(p *page.Page, e *study.Explore, only []audit.Law, told *string, o words.Options) {
	var head []string
	for _, v := range words.ShownSettings(e.Settings) {
		if v.Name == "servers" {
			head = append(head, words.Count(v.N, "server"))
			continue
		}
		head = append(head, v.Name+" "+words.SettingText(v))
	}
	p.Heading(page.Bold.Say(exploreName(e.Name)), page.Say(words.Prefixed("  ", strings.Join(head, ", "))))
	incomplete(p, e)
	if o.Full {
		holesTable(p, e)
	}
	if e.Members.Sign() == 0 {
		run.ClaimsIn(p, e.Claims, o, choicesOf(e))
		return
	}
	said := checkedMembers(e)
	if is := memberIs(e); is != *told {
		said = words.Join([]string{said, is}, " ")
		*told = is
	}
	if o.Full {
		said = words.Join([]string{said, slicesOf(e)}, " ")
	}
	p.Para(page.Say(said))
	exploreLaws(p, e, o.Full && e.Border != nil && len(e.Border.Axes) > 1)
	border(p, e, o)
	if o.Full {
		outcomes(p, e)
	}
	for _, w := range shownWitnesses(e, only) {
		witness(p, e, w, o)
	}
	for _, l := range only {
		if e.Broken[l].Sign() == 0 && e.Stopped == "" {
			p.Section(page.Bold.Say("No member breaks " + l.String()))
		}
	}
	run.ClaimsIn(p, e.Claims, o, choicesOf(e))
}

// exploreLaws says in how many members each law is broken; with a map, also its sign there.
func exploreLaws(p *page.Page, e *study.Explore, signed bool) {
	g := p.Table("", "", "", "")
	for _, k := range exploreKey(e) {
		g.Row(page.Say(k.Sign), k.Often, page.Say(k.Law), page.Say(k.Says))
	}
	kept := lawsWhere(words.Gravest(e.Beside...), func(l audit.Law) bool { return e.Broken[l].Sign() == 0 })
	if len(kept) > 0 {
		word := "ok in all"
		if e.Stopped != "" {
			word = "ok so far"
		}
		g.Row(page.Say(""), page.Good.Say(word), page.Say(words.Count(len(kept), "law")), page.Say(words.LawList(kept)))
	}
	if !signed {
		g.DropFirst()
	}
}

// outcomes lists the classes: what is left, with which laws broken, in how many members.
func outcomes(p *page.Page, e *study.Explore) {
	if len(e.Classes) == 0 {
		return
	}
	p.Section(page.Bold.Say("Outcomes"), page.Say("  the final value and the broken laws, with the smallest member that ends like that"))
	g := p.Table(">members", "final", "laws broken", "smallest member")
	for i := range min(len(e.Classes), words.MaxRows) {
		c := &e.Classes[i]
		broken := lawsWhere(words.Gravest(), c.Broken.Has)
		laws := page.Say(words.LawList(broken))
		switch {
		case len(broken) == 0:
			laws = page.Good.Say("none")
		case slices.ContainsFunc(broken, func(l audit.Law) bool { return l.Kind() == audit.Safety }):
			laws = page.Bad.Say(words.LawList(broken))
		}
		smallest := words.Blank
		if c.Witness != nil {
			smallest = choicesText(e, c.Witness.Choices)
		}
		g.Row(page.Say(study.Grouped(c.Members)), page.Say(words.Value(c.Final)), laws, page.Say(smallest))
	}
	words.More(p, len(e.Classes), "outcome")
}

// choicesOf names the members of a block.
func choicesOf(e *study.Explore) func([]study.Value) string {
	return func(at []study.Value) string { return choicesText(e, at) }
}

// choicesText writes what was chosen in a member.
func choicesText(e *study.Explore, choices []study.Value) string {
	if len(choices) == 0 {
		if e.Ties {
			return "one order of the ties"
		}
		return "the only member"
	}
	parts := make([]string, len(choices))
	for i, v := range choices {
		hole := slices.IndexFunc(e.Holes, func(h study.Hole) bool { return h.Name == v.Name })
		switch {
		case hole >= 0 && e.Holes[hole].Kind == dsl.MaybeHole && v.N == 0:
			parts[i] = "no " + v.Name
		case hole >= 0 && e.Holes[hole].Kind == dsl.MaybeHole:
			parts[i] = v.Name + " there"
		default:
			parts[i] = v.Name + " " + v.Text()
		}
	}
	return strings.Join(parts, ", ")
}

func unitOf(e *study.Explore) words.Unit { return words.Unit{Millis: e.Millis} }

// tickWord names the time within which events tie.
func tickWord(e *study.Explore) string { return unitOf(e).Either("tick", "millisecond") }
