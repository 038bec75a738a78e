package run

import (
	"dlock/dsl"
	"dlock/internal/report/page"
	"dlock/internal/report/words"
	"dlock/internal/study"
)

// Expect is the JSON of a claim.
type Expect struct {
	Line      int           `json:"line"`
	Text      string        `json:"text"`
	OK        bool          `json:"ok"`
	Unchecked bool          `json:"unchecked"`
	Undecided bool          `json:"undecided"`            // a limit stopped the run before it could be judged
	NotJudged string        `json:"not-judged,omitempty"` // why it is unchecked on a real lock
	Vacuous   string        `json:"vacuous"`
	Got       string        `json:"got"`
	Broken    int64         `json:"broken"`            // sweep: cells in which it fails
	Members   string        `json:"members,omitempty"` // explore: members in which what it says is so
	Cells     []jsonFailure `json:"cells,omitempty"`
	Proposed  string        `json:"proposed,omitempty"` // sweep: the claim with a condition that is true in every cell
	Replay    string        `json:"replay,omitempty"`   // sweep: the command that runs the first of these cells by itself
}

type jsonFailure struct {
	At  page.Object `json:"at"`
	Got string      `json:"got"`
}

// ExpectsJSON gives claims as JSON has them.
func ExpectsJSON(list []study.Claim) []Expect {
	out := make([]Expect, len(list))
	for i, c := range list {
		x := c.Expect
		if x == nil {
			x = &dsl.Expect{}
		}
		out[i] = Expect{Line: x.Span.Start.Line, Text: x.Source, OK: c.OK, Unchecked: c.Unchecked || c.Unjudged != "", NotJudged: c.Unjudged, Undecided: c.Inconclusive,
			Vacuous: c.Vacuous, Got: c.Got, Broken: c.Broken, Proposed: c.Proposed, Replay: c.Replay}
		if c.Held != nil {
			out[i].Members = c.Held.String()
		}
		for _, f := range c.Cells {
			out[i].Cells = append(out[i].Cells, jsonFailure{words.ValuesJSON(f.At), f.Got})
		}
	}
	return out
}
