package show

import (
	"slices"
	"strconv"
	"strings"

	"dlock/internal/report/family"
	"dlock/internal/report/page"
	"dlock/internal/report/words"
	"dlock/internal/study"
)

// Map is a sweep or a family: in which of its cells which law is broken.
type Map struct {
	Name   string  `json:"name"`
	Title  string  `json:"title"`
	Says   string  `json:"says"`
	Axes   []Axis  `json:"axes"`  // one or two, the last one from left to right; none if there is nothing to draw
	Cells  string  `json:"cells"` // by cell, the last axis varying fastest, its place among Signs as a digit to the base 36
	Signs  []Sign  `json:"signs"`
	Claims []Claim `json:"claims"`
	// Runs are those of single cells, which Show.Runs has too.
	Runs []CellRun `json:"runs,omitempty"`
}

// Axis is what varies in one direction of a map.
type Axis struct {
	Name   string   `json:"name"`
	Values []string `json:"values"`
}

// Sign is what a cell shows, and what it means.
type Sign struct {
	Sign  string `json:"sign"`
	Often string `json:"often,omitempty"` // how many cells or members it is about
	Law   string `json:"law,omitempty"`
	Says  string `json:"says,omitempty"`
	Tone  string `json:"tone,omitempty"` // bad, or nothing
}

// CellRun is a cell that has a run. A family without a border has one whose cell is -1.
type CellRun struct {
	Cell int    `json:"cell"`
	Run  string `json:"run"` // its name
}

// sweepOf gives the map of a sweep, and its cells that were run.
func sweepOf(s *study.Sweep) (Map, []Run) {
	m := mapOf(s.Name, family.SweepChart(s), s.Claims)
	var runs []Run
	for i := range s.Samples {
		c := &s.Samples[i]
		runs = append(runs, memberRun(&m, c.Run, c.Cell, words.CellName(s.Kept[c.Cell].At)))
	}
	return m, runs
}

// exploreOf gives the map of a family, and its smallest member that breaks the gravest law.
func exploreOf(e *study.Explore) (Map, []Run) {
	m := mapOf(e.Name, family.ExploreChart(e), e.Claims)
	w := family.GravestWitness(e, nil)
	if w == nil {
		return m, nil
	}
	cell := -1
	if len(m.Axes) > 0 { // each open number is an axis
		cell = 0
		for i := range e.Border.Axes {
			values := e.Border.Axes[i].Values
			at := slices.IndexFunc(values, func(v study.Value) bool {
				return slices.ContainsFunc(w.Choices, func(c study.Value) bool { return c.Name == v.Name && c.N == v.N })
			})
			cell = cell*len(values) + max(at, 0)
		}
	}
	return m, []Run{memberRun(&m, w.Run, cell, "smallest that breaks "+w.Law.String())}
}

// memberRun gives a cell or a member as a run of its own, and leads to it.
func memberRun(m *Map, r *study.Run, cell int, name string) Run {
	out := runOf(r)
	out.Of, out.Title = m.Name, page.Safe(name)
	out.Name = words.Join([]string{m.Name, out.Title}, ": ")
	m.Runs = append(m.Runs, CellRun{cell, out.Name})
	return out
}

func mapOf(name string, c *family.Chart, claims []study.Claim) Map {
	m := Map{Name: page.Safe(name), Title: c.Title, Says: c.Says, Axes: []Axis{}, Signs: []Sign{}, Claims: claimsOf(claims)}
	for i := range c.Axes {
		a := Axis{Name: page.Safe(c.Axes[i].Name)}
		for _, v := range c.Axes[i].Values {
			a.Values = append(a.Values, page.Safe(v.Text()))
		}
		m.Axes = append(m.Axes, a)
	}
	for _, k := range c.Key {
		s := Sign{Sign: k.Sign, Often: page.Cell{k.Often}.String(), Law: k.Law, Says: k.Says}
		if k.Harm {
			s.Tone = "bad"
		}
		m.Signs = append(m.Signs, s)
	}
	var cells strings.Builder
	for _, sign := range c.Signs {
		at := slices.IndexFunc(m.Signs, func(s Sign) bool { return s.Sign == sign })
		cells.WriteString(strconv.FormatInt(int64(at), 36)) // a map has no more signs: two for each law, and a few
	}
	m.Cells = cells.String()
	return m
}

// explainOnce lets the first map of a file say what a law is.
func explainOnce(maps []Map) {
	said := map[string]bool{}
	for i := range maps {
		for k := range maps[i].Signs {
			if s := &maps[i].Signs[k]; said[s.Says] && s.Law != "none" {
				s.Says = ""
			} else {
				said[s.Says] = true
			}
		}
	}
}
