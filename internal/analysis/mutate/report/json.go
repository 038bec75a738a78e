package report

import (
	"io"

	"dlock/internal/analysis/mutate"
	"dlock/internal/report/page"
	"dlock/internal/report/words"
)

type jsonFiles struct {
	Dlock int        `json:"dlock"`
	Files []jsonFile `json:"files"`
}

type jsonFile struct {
	File     string         `json:"file"`
	Scenario string         `json:"scenario"`
	Unit     string         `json:"unit,omitempty"` // of all times; absent for ticks
	Percent  int            `json:"percent"`        // noticed of alters
	Noticed  int            `json:"noticed"`
	Alters   int            `json:"alters"`  // changes that alter a final value or the count of a law
	Changes  int            `json:"changes"` // that there are; more than are listed if a limit was reached
	Failing  int            `json:"failing"` // claims that fail without any change
	Missing  []jsonProposal `json:"missing"`
	Mutants  []jsonMutant   `json:"mutants"`
	// Partial is there if a limit or an interrupt left something out.
	Partial bool `json:"partial,omitempty"`
	// Diagnostics is there only for a script that cannot be run.
	Diagnostics []words.Diagnostic `json:"diagnostics,omitempty"`
}

type jsonProposal struct {
	Block   string `json:"block"` // "" for a file without blocks
	Claim   string `json:"claim"`
	Notices []int  `json:"notices"` // places in mutants
}

type jsonMutant struct {
	Kind    string           `json:"kind"` // "moved", "dropped", "swapped", "turned"
	Line    int              `json:"line"`
	Was     string           `json:"was"`
	Is      string           `json:"is"`
	Other   int              `json:"other,omitempty"` // swapped: the other line
	Fate    string           `json:"fate"`            // "noticed", "unnoticed", "harmless", "illegal", "undecided"
	Differs []jsonDifference `json:"differs,omitempty"`
}

type jsonDifference struct {
	Block string `json:"block"`
	About string `json:"about"` // "final" or a law
	Was   string `json:"was"`
	Is    string `json:"is"`
	At    string `json:"at,omitempty"`    // of a sweep the first cell, of the final value of a family which one
	Cells int    `json:"cells,omitempty"` // of a sweep: how many
}

// JSON writes everything that is known of some files. It returns the first error of w.
func JSON(w io.Writer, files []*mutate.File) error {
	out := jsonFiles{Dlock: words.JsonVersion, Files: []jsonFile{}}
	for _, f := range files {
		noticed, of := f.Score()
		file := jsonFile{File: f.Script.File, Scenario: f.Script.Title, Percent: Percent(f), Noticed: noticed, Alters: of, Changes: f.Changes, Failing: f.Failing,
			Missing: []jsonProposal{}, Mutants: []jsonMutant{}, Partial: f.Short(), Unit: words.Unit{Millis: f.Script.Millis}.Symbol()}
		if len(f.Diagnostics) > 0 {
			file.Percent, file.Diagnostics = 0, words.DiagnosticsJSON(f.Diagnostics)
		}
		for _, c := range f.Missing {
			file.Missing = append(file.Missing, jsonProposal{f.Blocks[c.Block].Name, c.Text, c.Notices})
		}
		for i := range f.Mutants {
			m := &f.Mutants[i]
			one := jsonMutant{Kind: m.Kind.String(), Line: m.Line, Was: m.Was, Is: m.Is, Other: m.Other, Fate: m.Fate.String()}
			for _, d := range m.Differs {
				about := "final"
				if !d.Final {
					about = d.Law.String()
				}
				one.Differs = append(one.Differs, jsonDifference{f.Blocks[d.Block].Name, about, d.Was, d.Is, d.At, d.Cells})
			}
			file.Mutants = append(file.Mutants, one)
		}
		out.Files = append(out.Files, file)
	}
	return page.WriteJSON(w, out)
}
