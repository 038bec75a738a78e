package family

import (
	"cmp"
	"io"
	"slices"
	"strings"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/report/page"
	"dlock/internal/report/run"
	"dlock/internal/report/words"
	"dlock/internal/study"
)

// Compare writes how runs of one schedule differ. What is the same is said once. What differs stands side by side if
// the width allows it, and one below the other if not. Labels names the runs. It returns the first error of w.
func Compare(w io.Writer, runs []*study.Run, labels []string, o words.Options) error {
	return comparison(runs, labels, o).Print(w, o.Terminal)
}

// CompareMarkdown writes what Compare writes, as Markdown. It returns the first error of w.
func CompareMarkdown(w io.Writer, runs []*study.Run, labels []string, o words.Options) error {
	return comparison(runs, labels, o).Markdown(w)
}

// minSide is the narrowest column in which a run stands beside another.
const minSide = 24

// compared is one line of several runs: the same step, or what it came to in each of them.
type compared struct {
	run.Happening                  // in the first run that has it; another may end at another tick
	order         int              // where it stands within its tick
	in            []*run.Happening // by run; nil where it does not happen
}

func comparison(runs []*study.Run, labels []string, o words.Options) *page.Page {
	p := &page.Page{}
	names := make([]string, len(runs))
	for i := range runs {
		if names[i] = "run " + words.Number(i+1); i < len(labels) {
			names[i] = words.Name(labels[i])
		}
	}
	p.Title(page.Bold.Say(strings.Join(names, " | ")))
	if len(runs) == 0 {
		return p
	}
	if same := commonSettings(runs); same != "" {
		p.Para(page.Say("The same in all runs: " + same + "."))
	}
	p.Para(lockHistory(runs, names)...)
	u := words.UnitOf(runs[0].Record.Program)
	lines, cut := align(runs)
	different := slices.DeleteFunc(slices.Clone(lines), func(c compared) bool { return c.same() })
	p.Section(page.Bold.Say("What differs"))
	rows := differences(u, runs, different)
	if len(rows) == 0 {
		var more int
		rows, more = untold(u, runs)
		if len(rows) == 0 {
			p.Para(page.Say("Nothing: the runs are the same, line by line."))
			return p
		}
		p.Para(page.Say("The events are the same, but the lock's leases or votes differ" + unlisted(more) + ":"))
	}
	if side := (o.Room() - factWidth(rows) - page.Gap*len(runs)) / len(runs); side >= minSide {
		sideBySide(u, p, rows, names, side)
	} else {
		oneBelowTheOther(u, p, rows, names)
	}
	if cut {
		p.Para(page.Say("Only the first " + words.Number(run.MaxLines) + " lines of each run are compared."))
	}
	if n := len(lines) - len(different); n > 0 {
		p.Para(page.Say(words.Count(n, "other line") + " " + words.Are(n) + " the same in all runs."))
	}
	return p
}

// fact is one thing that differs.
type fact struct {
	tick, who, what string
	in              []page.Cell
}

// factWidth is what the columns before the runs take.
func factWidth(facts []fact) int {
	tick, who, what := len("tick"), len("who"), len("what")
	for _, f := range facts {
		tick, who, what = max(tick, page.Width(f.tick)), max(who, page.Width(f.who)), max(what, page.Width(f.what))
	}
	return tick + who + min(what, page.Widest) + 2*page.Gap
}

func differences(u words.Unit, runs []*study.Run, lines []compared) []fact {
	var facts []fact
	for _, c := range lines {
		f := fact{tick: u.Stretch(c.From, c.To), who: page.Safe(c.Who), what: page.Safe(c.What)}
		apart := slices.ContainsFunc(c.in, func(h *run.Happening) bool { return h != nil && h.To != c.To })
		if apart {
			f.tick = u.Tick(c.From)
		}
		for _, h := range c.in {
			if h == nil {
				f.in = append(f.in, page.Cell{page.Dim.Say("does not happen")})
				continue
			}
			cell := page.Cell{h.Tone.Say(h.Outcome)}
			if apart && h.To != h.From {
				cell = page.Cell{page.Say(u.Stretch(h.From, h.To) + " "), h.Tone.Say(h.Outcome)}
			}
			if h.Why != "" {
				cell = append(cell, page.Say("  "+h.Why))
			}
			f.in = append(f.in, cell)
		}
		facts = append(facts, f)
	}
	if !sameFinal(runs) {
		f := fact{what: "final value"}
		for _, r := range runs {
			f.in = append(f.in, page.Cell{page.Bold.Say(words.Value(r.Record.FinalText()))})
		}
		facts = append(facts, f)
	}
	if !sameLaws(runs) {
		f := fact{what: "laws broken"}
		for _, r := range runs {
			f.in = append(f.in, brokenCell(&r.Audit.Counts))
		}
		facts = append(facts, f)
	}
	return facts
}

// untold tells how the lock's history differs if every event is the same: by its leases (a denied attempt may have another
// token), or only by the record of votes.
func untold(u words.Unit, runs []*study.Run) (facts []fact, more int) {
	most, votes := 0, false
	for _, r := range runs[1:] {
		d := study.Diff(runs[0], r)
		votes = votes || !d.Lock
	}
	for _, r := range runs {
		most = max(most, len(r.Record.Leases))
	}
	for i := range most {
		var f fact
		told := map[string]bool{}
		for _, r := range runs {
			if i >= len(r.Record.Leases) {
				f.in, told[""] = append(f.in, page.Cell{page.Dim.Say("no such lease")}), true
				continue
			}
			l := &r.Record.Leases[i]
			lives := "token " + words.Number(l.Token) + ", " + u.Interval(l.Start.Tick, l.End.Tick) + " on " + words.ServerList([]int32{l.Server})
			if f.who == "" {
				f.tick, f.who, f.what = u.Tick(l.Start.Tick), page.Safe(r.Record.Program.Clients[l.Client]), "lease"
			}
			f.in, told[lives] = append(f.in, page.Cell{page.Say(lives)}), true
		}
		if len(told) == 1 {
			continue
		}
		if len(facts) == maxUntold {
			more++
			continue
		}
		facts = append(facts, f)
	}
	if len(facts) == 0 && votes {
		f := fact{what: "votes"}
		for i := range runs {
			words := "as in the first"
			if d := study.Diff(runs[0], runs[i]); !d.Lock {
				words = "cast or heard differently"
			}
			f.in = append(f.in, page.Cell{page.Say(words)})
		}
		facts = append(facts, f)
	}
	return facts, more
}

// unlisted says how many leases more there are than stand below.
func unlisted(more int) string {
	if more == 0 {
		return ""
	}
	return " (" + words.Grouped(more) + " more not listed)"
}

// maxUntold is how many leases are listed that differ where nothing else does: the first few show what it is about.
const maxUntold = 10

// brokenCell lists the laws that are broken, or says that none is.
func brokenCell(counts *[audit.NumLaws]int64) page.Cell {
	var parts []string
	for _, l := range words.Gravest() {
		if n := counts[l]; n > 0 {
			part := l.String() + " " + words.Number(n)
			if l.Kind() == audit.BeliefKind {
				part += " (noted)"
			}
			parts = append(parts, part)
		}
	}
	if len(parts) == 0 {
		return page.Cell{page.Good.Say("none")}
	}
	return page.Cell{page.Say(strings.Join(parts, ", "))}
}

func sideBySide(u words.Unit, p *page.Page, facts []fact, names []string, side int) {
	g := p.Table(append([]string{">" + u.TimeWord(), "who", "what"}, names...)...)
	g.Most = max(side, minSide)
	for _, f := range facts {
		g.Cells(append([]page.Cell{{page.Say(f.tick)}, {page.Say(f.who)}, {page.Say(f.what)}}, f.in...)...)
	}
}

func oneBelowTheOther(u words.Unit, p *page.Page, facts []fact, names []string) {
	g := p.Table(">"+u.TimeWord(), "who", "what", "in", "")
	for _, f := range facts {
		for i, c := range f.in {
			row := []page.Cell{{}, {}, {}, {page.Say(names[i])}, c}
			if i == 0 {
				row = []page.Cell{{page.Say(f.tick)}, {page.Say(f.who)}, {page.Say(f.what)}, {page.Say(names[i])}, c}
			}
			g.Cells(row...)
		}
	}
}

// commonSettings lists the settings that are worth a word and the lets that have the same value in every run.
func commonSettings(runs []*study.Run) string {
	common := func(values []study.Value, of func(*study.Run) []study.Value) []study.Value {
		return slices.DeleteFunc(slices.Clone(values), func(v study.Value) bool {
			return slices.ContainsFunc(runs, func(r *study.Run) bool { return !slices.Contains(of(r), v) })
		})
	}
	r := *runs[0]
	r.Settings = common(r.Settings, func(r *study.Run) []study.Value { return r.Settings })
	r.Lets = common(r.Lets, func(r *study.Run) []study.Value { return r.Lets })
	return words.Headline(&r)
}

// lockHistory says whether the lock itself did the same in every run.
func lockHistory(runs []*study.Run, names []string) []page.Span {
	var other []string
	for i, r := range runs[1:] {
		if d := study.Diff(runs[0], r); !d.Lock {
			other = append(other, names[i+1])
		}
	}
	rec := runs[0].Record
	if len(other) > 0 {
		return []page.Span{page.Say("Compared with " + names[0] + ", the lock's history "), page.Bold.Say("differs"), page.Say(" in " + words.List(other, "and") + ".")}
	}
	yes := 0
	for i := range rec.Votes {
		if k := rec.Votes[i].Kind; k == engine.VoteYes || k == engine.VoteAgain {
			yes++
		}
	}
	return []page.Span{page.Say("The lock's history is "), page.Bold.Say("identical"), page.Say(": " + words.Count(len(rec.Attempts), "attempt") + ", " +
		words.Votes(int32(yes), int32(len(rec.Votes))) + ", " + words.Count(len(rec.Leases), "lease") + ", " + words.Count(len(rec.Grants), "grant") +
		", with the same " + words.UnitOf(rec.Program).TimeWord() + "s and tokens.")}
}

func sameFinal(runs []*study.Run) bool {
	first := runs[0].Record.FinalText()
	return !slices.ContainsFunc(runs, func(r *study.Run) bool { return r.Record.FinalText() != first })
}

func sameLaws(runs []*study.Run) bool {
	return !slices.ContainsFunc(runs, func(r *study.Run) bool { return r.Audit.Counts != runs[0].Audit.Counts })
}

func (c *compared) same() bool {
	for _, h := range c.in {
		if h == nil || h.Outcome != c.in[0].Outcome || h.Why != c.in[0].Why || h.To != c.in[0].To {
			return false
		}
	}
	return true
}

// align brings the lines of several runs together: lines of the same tick, actor and deed are one, the first with the
// first, the second with the second. It tells whether a run has more lines than it looked at.
func align(runs []*study.Run) (lines []compared, cut bool) {
	type key struct {
		from      engine.Tick
		who, what string
		nth       int
	}
	at := map[key]int{}
	for i, r := range runs {
		seen := map[key]int{}
		story, left := run.Tell(r).Story(run.MaxLines)
		cut = cut || left > 0
		for order, h := range story {
			k := key{from: h.From, who: h.Who, what: h.What}
			seen[k]++
			k.nth = seen[k]
			j, ok := at[k]
			if !ok {
				j = len(lines)
				at[k] = j
				lines = append(lines, compared{Happening: h, order: order, in: make([]*run.Happening, len(runs))})
			}
			lines[j].in[i] = &h
		}
	}
	slices.SortStableFunc(lines, func(a, b compared) int {
		return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.order, b.order))
	})
	return lines, cut
}
