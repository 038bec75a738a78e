package family

import (
	"dlock/internal/report/page"
	"dlock/internal/report/run"
	"dlock/internal/report/words"
	"dlock/internal/study"
	"io"
)

// SweepJSON writes what JSON writes, with only the sweeps of each file. It returns the first error of w.
func SweepJSON(w io.Writer, files []*study.File) error {
	return words.WriteItems(w, files, func(out *words.File, item study.Item) {
		if item.Sweep != nil {
			out.Runs = append(out.Runs, SweepObject(item.Sweep))
		}
	})
}

type jsonSweep struct {
	Name    string       `json:"name"`
	Kind    string       `json:"kind"` // "sweep"
	Line    int          `json:"line"`
	Axes    []jsonAxis   `json:"axes"`
	Size    int64        `json:"size"`
	Clean   int64        `json:"clean"`   // cells in which no law of safety is broken
	Broken  page.Object  `json:"broken"`  // by law: cells in which it is broken
	Limited int64        `json:"limited"` // cells that a limit stopped early
	Cells   []jsonCell   `json:"cells"`   // empty if there are too many to keep
	Expects []run.Expect `json:"expects"`
	Cutoff  string       `json:"cutoff,omitempty"` // what the horizon decided
}

type jsonAxis struct {
	Name   string `json:"name"`
	Values []any  `json:"values"`
}

type jsonCell struct {
	At      page.Object `json:"at"`
	Final   string      `json:"final"`
	Counts  page.Object `json:"counts"`
	Blocked page.Object `json:"blocked"` // by client
	OK      bool        `json:"ok"`
	Limit   string      `json:"limit"`
}

// SweepObject gives a sweep as JSON has it.
func SweepObject(s *study.Sweep) any {
	out := jsonSweep{Name: s.Name, Kind: "sweep", Line: s.Line, Size: s.Cells, Clean: s.Clean, Limited: s.Limited, Broken: words.CountsJSON(&s.Broken, s.Beside),
		Axes: axesJSON(s.Axes), Cells: make([]jsonCell, len(s.Kept)), Expects: run.ExpectsJSON(s.Claims), Cutoff: cutCell(s)}
	for i := range s.Kept {
		c := &s.Kept[i]
		cell := jsonCell{At: words.ValuesJSON(c.At), Final: words.Plain(c.Final), Counts: words.CountsJSON(&c.Counts, s.Beside), OK: c.OK, Limit: words.LimitWord(c.Limit), Blocked: page.Object{}}
		for j, n := range c.Blocked {
			if j >= len(s.Clients) {
				break
			}
			var blocked any
			if n >= 0 {
				blocked = n
			}
			cell.Blocked = append(cell.Blocked, page.Member{Key: s.Clients[j], Value: blocked})
		}
		out.Cells[i] = cell
	}
	return out
}

func axesJSON(axes []study.Axis) []jsonAxis {
	out := make([]jsonAxis, len(axes))
	for i, a := range axes {
		out[i] = jsonAxis{Name: a.Name, Values: make([]any, len(a.Values))}
		for j, v := range a.Values {
			out[i].Values[j] = words.ValueJSON(v)
		}
	}
	return out
}
