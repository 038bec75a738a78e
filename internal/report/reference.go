package report

import (
	"io"
	"slices"
	"strings"

	"dlock/dsl"
	"dlock/internal/report/page"
	"dlock/internal/report/words"
)

// Explain writes the page of a code of the diagnostics. It returns the first error of w.
func Explain(w io.Writer, code dsl.CodePage, on page.Terminal) error {
	return codePage(code).Print(w, on)
}

func codePage(c dsl.CodePage) *page.Page {
	p := &page.Page{}
	p.Title(page.Bold.Say(c.Code + "  " + c.Title))
	var text []string
	flush := func() {
		if len(text) > 0 {
			p.Prose(page.Say(strings.Join(text, " ")))
		}
		text = nil
	}
	fenced := false
	for _, line := range strings.Split(c.Text, "\n") {
		switch {
		case strings.HasPrefix(line, "```"):
			flush()
			if fenced = !fenced; fenced {
				p.Draw(page.Say(""))
			}
		case fenced:
			p.Draw(page.Say(line))
		case strings.TrimSpace(line) == "":
			flush()
		case strings.HasPrefix(line, "- "):
			flush()
			text = append(text, line)
		default:
			text = append(text, strings.TrimSpace(line))
		}
	}
	flush()
	return p
}

// Topics writes which words have a page, by kind, and how the codes are listed. It returns the first error of w.
func Topics(w io.Writer, groups []dsl.TopicGroup, codes string, on page.Terminal) error {
	p := &page.Page{}
	g := p.Table("", "")
	for _, t := range groups {
		g.Row(page.Bold.Say(t.Name), page.Say(strings.Join(t.Names, ", ")))
	}
	p.Prose(page.Say("`dlock explain WORD` has the page of a word, `dlock explain D012` that of a diagnostic; `dlock explain " + codes + "` lists the codes."))
	return p.Print(w, on)
}

// Card writes the whole language on a page. It returns the first error of w.
func Card(w io.Writer, parts []dsl.CardPart, on page.Terminal) error {
	p := &page.Page{}
	for _, part := range parts {
		p.Section(page.Bold.Say(part.Name))
		head := []string{"", "", ""}
		if !slices.ContainsFunc(part.Entries, func(e dsl.CardEntry) bool { return e.With != "" }) {
			head = head[:2]
		}
		g := p.Table(head...)
		g.Most = page.DefaultWidth / 2
		for _, e := range part.Entries {
			g.Row([]page.Span{page.Say(e.Form), page.Say(e.Means), page.Dim.Say(e.With)}[:len(head)]...)
		}
	}
	return p.Print(w, on)
}

// List writes what files there are: their titles, the first line of what they say about themselves, and their blocks.
// Paths stay whole, so that they can be copied. It returns the first error of w.
func List(w io.Writer, scripts []*dsl.Script, on page.Terminal) error {
	longest := 0
	for _, s := range scripts {
		longest = max(longest, page.Width(words.Name(s.File)))
	}
	p := &page.Page{}
	if longest > on.Columns()/2 {
		for _, s := range scripts {
			p.Draw(page.Say(words.Name(s.File)))
			for _, line := range listed(s) {
				nested(p, line)
			}
		}
		return p.Print(w, on)
	}
	if len(scripts) == 0 {
		return nil
	}
	g := p.Table("", "")
	g.First = longest
	for _, s := range scripts {
		lines := listed(s)
		if len(lines) == 0 {
			lines = []page.Cell{nil}
		}
		for i, line := range lines {
			file := ""
			if i == 0 {
				file = words.Name(s.File)
			}
			g.Cells(page.Cell{page.Say(file)}, line)
		}
	}
	return p.Print(w, on)
}

// nested adds a table of one column that is set in by one step more.
func nested(p *page.Page, line page.Cell) { p.Table("", "").Cells(nil, line) }

// listed is what a list says about a script.
func listed(s *dsl.Script) []page.Cell {
	var lines []page.Cell
	if s.Title != "" {
		lines = append(lines, page.Cell{page.Bold.Say(words.Name(s.Title))})
	}
	if about, _, _ := strings.Cut(s.About, "\n"); about != "" {
		lines = append(lines, page.Cell{page.Say(about)})
	}
	if blocks := blockNames(s); blocks != "" {
		lines = append(lines, page.Cell{page.Dim.Say(blocks)})
	}
	return lines
}

// Entry is a line of a list: a name, and what it stands for.
type Entry struct{ Name, Means string }

// Entries writes a list of names and what they stand for, and a last sentence. It returns the first error of w.
func Entries(w io.Writer, list []Entry, last string, on page.Terminal) error {
	longest := 0
	for _, e := range list {
		longest = max(longest, page.Width(words.Name(e.Name)))
	}
	p := &page.Page{}
	if longest > on.Columns()/2 {
		for _, e := range list {
			p.Draw(page.Say(words.Name(e.Name)))
			nested(p, page.Cell{page.Say(words.Name(e.Means))})
		}
		p.Prose(page.Say(last))
		return p.Print(w, on)
	}
	g := p.Table("", "")
	g.First = longest
	for _, e := range list {
		g.Row(page.Say(words.Name(e.Name)), page.Say(words.Name(e.Means)))
	}
	p.Prose(page.Say(last))
	return p.Print(w, on)
}

func blockNames(s *dsl.Script) string {
	var parts []string
	for _, kind := range []dsl.BlockKind{dsl.RunBlock, dsl.SweepBlock, dsl.ExploreBlock} {
		var names []string
		for _, b := range s.Blocks {
			if b.Kind == kind {
				names = append(names, words.QuotedName(b.Name))
			}
		}
		if len(names) > 0 {
			parts = append(parts, kind.String()+" "+strings.Join(names, ", "))
		}
	}
	return strings.Join(parts, "; ")
}
