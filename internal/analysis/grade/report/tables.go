package report

import (
	"encoding/csv"
	"io"

	"dlock/internal/report/page"
	"dlock/internal/report/words"
)

// CSV writes a row for each answer, as RFC 4180 has it: file, claims that hold, claims of the key, why it could not be graded, and a
// column for each claim. It returns the first error of w.
func CSV(w io.Writer, s *Sheet) error {
	out := csv.NewWriter(w)
	out.UseCRLF = true
	head := []string{"answer", "holds", "of", "fault"}
	for i := range s.Key.Claims {
		head = append(head, claim(&s.Key.Claims[i]))
	}
	if err := page.WriteCSV(out, head); err != nil {
		return err
	}
	for _, a := range s.Answers {
		row := []string{a.File, words.Number(a.Held), words.Number(a.Of), a.Fault}
		for i := range s.Key.Claims {
			switch {
			case i >= len(a.Marks):
				row = append(row, "")
			case a.Marks[i].Holds:
				row = append(row, "holds")
			default:
				row = append(row, "fails: "+a.Marks[i].why())
			}
		}
		if err := page.WriteCSV(out, row); err != nil {
			return err
		}
	}
	out.Flush()
	return out.Error()
}

// sheet is the JSON of a Sheet.
type sheet struct {
	Dlock   int      `json:"dlock"`
	Key     string   `json:"key"`
	Unit    string   `json:"unit,omitempty"` // of all times; absent for ticks
	Claims  []asked  `json:"claims"`
	Answers []Answer `json:"answers"`
}

type asked struct {
	Line  int    `json:"line"`
	Text  string `json:"text"`
	Block string `json:"block"` // of the key; "" for the top level
	Holds int    `json:"holds"` // answers in which it holds
}

// JSON writes everything that a sheet has. It returns the first error of w.
func JSON(w io.Writer, s *Sheet) error {
	out := sheet{Dlock: words.JsonVersion, Key: s.Key.Script.File, Unit: words.Unit{Millis: s.Key.Script.Millis}.Symbol(), Claims: []asked{}, Answers: s.Answers}
	held := s.held()
	for i, c := range s.Key.Claims {
		a := asked{Line: c.Span.Start.Line, Text: c.Source, Holds: held[i]}
		if c.Block != nil {
			a.Block = c.Block.Name
		}
		out.Claims = append(out.Claims, a)
	}
	return page.WriteJSON(w, out)
}
