package report

import (
	"dlock/internal/report/page"
	"dlock/internal/report/words"
)

// The results of a schedule on a real lock.
const (
	Pass         = "pass"
	Fail         = "FAIL"
	Skipped      = "skipped"
	Inconclusive = "inconclusive"
	Error        = "error"
)

// Adapter is a column of results, one for each schedule.
type Adapter struct {
	Name, Library string
	Cells         []Cell
}

// Cell is a result, with the reason unless it is a plain pass.
type Cell struct{ Result, Why string }

// Adapters returns the table of schedules and adapters, followed by each adapter's library and reasons.
func Adapters(schedules []string, adapters []Adapter) *page.Page {
	tones := map[string]page.Tone{Fail: page.Bad, Skipped: page.Dim, Error: page.Bad}
	p, head := &page.Page{}, []string{"schedule"}
	for _, a := range adapters {
		head = append(head, words.Name(a.Name))
	}
	table := p.Table(head...)
	for i, name := range schedules {
		row := []page.Span{page.Say(name)}
		for _, a := range adapters {
			row = append(row, tones[a.Cells[i].Result].Say(a.Cells[i].Result))
		}
		table.Row(row...)
	}
	for _, a := range adapters {
		p.Section(page.Bold.Say(a.Name+":"), page.Say(" "+a.Library))
		var reasons *page.Table
		for i, c := range a.Cells {
			if c.Why == "" {
				continue
			}
			if reasons == nil {
				reasons = p.Table("schedule", "result", "why")
			}
			reasons.Row(page.Say(schedules[i]), tones[c.Result].Say(c.Result), page.Say(c.Why))
		}
	}
	return p
}
