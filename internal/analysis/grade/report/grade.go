// Package report says which claims of a key hold in the answers of others: as text, CSV and JSON.
package report

import (
	"cmp"
	"io"
	"slices"
	"strings"

	"dlock/dsl"
	"dlock/engine"
	"dlock/internal/analysis/grade"
	"dlock/internal/report/page"
	"dlock/internal/report/run"
	"dlock/internal/report/words"
)

// Sheet is what came of all answers.
type Sheet struct {
	Key     *grade.Key
	Answers []Answer
}

// Answer is one answer in words. It needs no record any more, so a sheet can have any number of them.
type Answer struct {
	File  string `json:"file"`
	Held  int    `json:"held"`            // claims that hold
	Of    int    `json:"of"`              // claims of the key
	Fault string `json:"fault,omitempty"` // why it could not be graded; then there are no marks
	Marks []Mark `json:"claims"`          // in the order of the key
}

// Mark says of a claim whether it holds, and if not, what was there instead.
type Mark struct {
	Holds bool        `json:"holds"`
	Got   string      `json:"got"`
	Run   string      `json:"run"`   // of the answer, in which it was decided; "" in a file without runs
	With  page.Object `json:"with"`  // what a sweep of the key had set there
	Event *Event      `json:"event"` // which decided it; null where no single event does
	with  string      // With, for people
}

// Event is what happened, in the words of a transcript.
type Event struct {
	T engine.Tick `json:"t"`
	words.Place
	Says string `json:"says"`
	Unit string `json:"unit,omitempty"` // of T; an answer may have units although its key has none
}

// Refused is an answer that could not be graded.
func Refused(file, fault string, key *grade.Key) Answer {
	return Answer{File: page.Safe(file), Of: len(key.Claims), Fault: page.Safe(fault), Marks: []Mark{}}
}

// Tell words the marks of an answer.
func Tell(file string, marks []*grade.Mark) Answer {
	out := Answer{File: page.Safe(file), Of: len(marks)}
	for _, m := range marks {
		told := Mark{Holds: m.Holds, Got: page.Safe(m.Got), With: words.ValuesJSON(m.At), with: words.CellName(m.At)}
		switch {
		case m.Vacuous:
			told.Got = page.Safe("it could not have failed: " + m.Got)
		case m.Wrong != nil:
			told.Got = page.Safe("it cannot run so: " + Fault(m.Wrong))
		}
		if m.Run != nil {
			told.Run = m.Run.Name
		}
		if m.Event != engine.None {
			t, e := run.Tell(m.Run).Teller(m.Event)
			h := t.Happened(e)
			told.Event = &Event{e.At.Tick, words.PlaceOf(m.Run.Record.Program, e.Line), page.Safe(words.Join([]string{h.Who, h.What, h.Outcome, h.Why}, " ")), t.Symbol()}
		}
		if m.Holds {
			out.Held++
		}
		out.Marks = append(out.Marks, told)
	}
	return out
}

// Fault says what is wrong with a script in one line: its first error, and how many more there are.
func Fault(ds dsl.Diagnostics) string {
	var first *dsl.Diagnostic
	more := 0
	for i := range ds {
		switch {
		case ds[i].Severity != dsl.Error:
		case first == nil:
			first = &ds[i]
		default:
			more++
		}
	}
	if first == nil {
		return ""
	}
	s := first.Summary // its hint is for who writes the file
	if line := first.Span.Start.Line; line > 0 {
		s = "line " + words.Number(line) + ": " + s
	}
	if more > 0 {
		s += " (and " + words.Count(more, "more error") + ")"
	}
	return s
}

// claim names a claim of the key with the block that it stands in.
func claim(c *grade.Claim) string {
	if c.Block == nil {
		return c.Source
	}
	return c.Source + " in " + c.Block.Kind.String() + " " + words.QuotedName(c.Block.Name)
}

// why says what was there in place of a claim, and which event decided that.
func (m *Mark) why() string { return words.Join([]string{m.Got, m.decided()}, "; ") }

// decided tells the event that decided a claim, and where: "" if no single one did.
func (m *Mark) decided() string {
	if m.Event == nil {
		return ""
	}
	place := words.Join([]string{words.Prefixed("line ", m.Event.String()), m.where()}, ", ")
	if place != "" {
		place = " (" + place + ")"
	}
	return "at " + words.UnitNamed(m.Event.Unit).Tick(m.Event.T) + " " + m.Event.Says + place
}

// where names the run and the values in which a claim was decided.
func (m *Mark) where() string {
	name := ""
	if m.Run != "" {
		name = words.QuotedName(m.Run)
	}
	return words.Join([]string{name, m.with}, " with ")
}

// Print writes a table with a row for each answer, in which claims that fail for one reason stand together, or with --full with a row for
// each claim; and then how many answers fulfil each claim. It returns the first error of w.
func Print(w io.Writer, s *Sheet, o words.Options) error {
	p := &page.Page{}
	p.Title(page.Bold.Say(words.ScriptTitle(s.Key.Script)))
	p.Para(page.Say(words.Count(len(s.Answers), "answer") + " against " + words.Count(len(s.Key.Claims), "claim") + " of " + s.Key.Script.File))
	p.Space()
	what := "what fails"
	if o.Full {
		what = "claim"
	}
	g := p.Table("answer", "holds", what, "why")
	g.Most = 30
	for i := range s.Answers {
		a := &s.Answers[i]
		tone := page.Good
		if a.Held < a.Of {
			tone = page.Bad
		}
		name, held := page.Bold.Say(a.File), tone.Say(words.Number(a.Held)+" of "+words.Number(a.Of))
		for _, r := range s.rows(a, o.Full) {
			g.Row(name, held, page.Say(r.claims), page.Say(r.why))
			name, held = page.Say(""), page.Say("")
		}
	}
	if len(s.Answers) > 1 {
		p.Section(page.Bold.Say("Claims"))
		g := p.Table(">holds in", "claim")
		for i, n := range s.held() {
			g.Row(page.Say(words.Number(n)+" of "+words.Number(len(s.Answers))), page.Say(claim(&s.Key.Claims[i])))
		}
	}
	return p.Print(w, o.Terminal)
}

// reason is why some claims fail in an answer.
type reason struct{ claims, why string }

// rows gives the reasons why claims fail in an answer, or what came of each claim. There is at least one row.
func (s *Sheet) rows(a *Answer, full bool) []reason {
	if a.Fault != "" {
		return []reason{{"not graded", a.Fault}}
	}
	var rows []reason
	for i := range a.Marks {
		m := &a.Marks[i]
		text := strings.TrimPrefix(s.Key.Claims[i].Source, "expect ")
		switch {
		case full && m.Holds:
			rows = append(rows, reason{text, words.Join([]string{"holds", m.decided()}, "; ")})
		case full:
			rows = append(rows, reason{text, "FAILS: " + m.why()})
		case !m.Holds:
			why := cmp.Or(m.decided(), words.Join([]string{m.Got, m.where()}, " in "))
			if at := slices.IndexFunc(rows, func(r reason) bool { return r.why == why }); at >= 0 {
				rows[at].claims += ", " + text
				continue
			}
			rows = append(rows, reason{text, why})
		}
	}
	if len(rows) == 0 {
		rows = []reason{{}}
	}
	return rows
}

// held counts, by claim, the answers in which it holds.
func (s *Sheet) held() []int {
	n := make([]int, len(s.Key.Claims))
	for _, a := range s.Answers {
		for i := range a.Marks {
			if a.Marks[i].Holds {
				n[i]++
			}
		}
	}
	return n
}
