// Package show gives what a page shows of a file: pictures, steps and states as plain data, in the words of the transcript. A page
// that draws it knows steps and cells, and no locks.
package show

import (
	"dlock/dsl"
	"dlock/internal/report/page"
	"dlock/internal/report/run"
	"dlock/internal/report/words"
	"dlock/internal/study"
)

// Version is that of the data.
const Version = 1

// Show is what a page shows of one file. All of its texts but Source are safe: no character in them can act on a terminal or turn the
// reading direction. None is escaped for HTML.
type Show struct {
	Version int    `json:"dlock"`
	File    string `json:"file"`
	Title   string `json:"title"`
	About   string `json:"about"`          // the file's first comment
	Source  string `json:"source"`         // the file's text, byte for byte
	Unit    string `json:"unit,omitempty"` // of all times; absent for ticks
	Runs    []Run  `json:"runs"`           // those of the file, then those of single cells and members
	Maps    []Map  `json:"maps"`
}

// Run is one run of the file.
type Run struct {
	Name     string    `json:"name"`
	Title    string    `json:"title"`
	Of       string    `json:"of,omitempty"`   // the map that it is a cell or a member of
	Unit     string    `json:"unit,omitempty"` // of all times; absent for ticks
	Settings string    `json:"settings"`
	Verdict  string    `json:"verdict"` // a line for each of several resources
	Tone     string    `json:"tone"`    // of the verdict: good, bad or plain
	Pictures []Picture `json:"pictures"`
	Steps    []Step    `json:"steps"`
	Left     int       `json:"left,omitempty"` // events behind the last step, which a page has no room for
	Cells    []Cell    `json:"cells"`
	Laws     []Law     `json:"laws"`               // the broken ones, the gravest first
	Kept     []string  `json:"kept"`               // the others
	Unjudged []string  `json:"unjudged,omitempty"` // laws that cannot be observed on a real lock
	Claims   []Claim   `json:"claims"`
	Wrong    string    `json:"wrong,omitempty"` // how many claims fail or are undecided, if any does
	// Open is the step to begin with: where the gravest law breaks, else the one by which a claim fails, else the first one.
	Open    int     `json:"open"`
	Numbers Numbers `json:"numbers"`

	asked map[*dsl.Ask]bool // the questions of the file about this run, and whether a step has them
}

// Picture shows some steps of a run.
type Picture struct {
	SVG  string `json:"svg"`
	From int    `json:"from"` // the first of the steps
	// Scale has pairs of a tick and its x in the image; between two pairs x is linear.
	Scale [][2]float64 `json:"scale"`
	Lanes [2]float64   `json:"lanes"` // the y between which the lanes lie
}

// Step is a row of the transcript.
type Step struct {
	T       int64     `json:"t"`
	To      int64     `json:"to,omitempty"` // the last tick, where the row tells several events
	Line    int32     `json:"line,omitempty"`
	Who     string    `json:"who"`
	What    string    `json:"what"`
	Outcome string    `json:"outcome,omitempty"`
	Why     string    `json:"why,omitempty"`
	Tone    string    `json:"tone,omitempty"` // of the outcome: good, bad, dim or nothing
	Ask     *Question `json:"ask,omitempty"`  // of a step that decides something
}

// Question asks for the outcome of a step before that is shown. Why it came out so is what the step says.
type Question struct {
	Text    string   `json:"text"`
	Choices []string `json:"choices"`
	Right   int      `json:"right"` // which of them
}

// Cell is a place in a table of the state, and what stands there after each step.
type Cell struct {
	Group   string   `json:"group"`  // the table
	Name    string   `json:"name"`   // the row
	Column  string   `json:"column"` // the column
	Changes []Change `json:"changes"`
}

// Change is what stands in a cell from a step on, -1 being the time before the first one.
type Change struct {
	Step int    `json:"s"`
	Text string `json:"v"`
	Tone string `json:"k,omitempty"`
}

// Law is a law that a run breaks.
type Law struct {
	Name  string  `json:"name"`
	Says  string  `json:"says"`
	Kind  string  `json:"kind"` // broken, or noted if it does no harm by itself
	Step  int     `json:"step"` // by which it is broken first
	Lines []int32 `json:"lines"`
}

// Claim is an expect of the file.
type Claim struct {
	Text string `json:"text"`
	Word string `json:"word"` // how it came out: ok, FAILS, VACUOUS, UNDECIDED, unchecked or not judged
	OK   bool   `json:"holds"`
	Says string `json:"says,omitempty"` // why it does not hold
	Line int    `json:"line"`
	// Step is the one that decides a claim that does not hold: -1 if no single one does, 0 for a claim that holds.
	Step int `json:"step,omitempty"`
}

// Numbers are those that `dlock run --format json` has.
type Numbers struct {
	Final string `json:"final"`
	run.Numbers
}

// Of gives what a page shows of a file; source is its text.
func Of(f *study.File, source []byte) *Show {
	s := &Show{Version: Version, File: page.Safe(f.Script.File), Title: words.ScriptTitle(f.Script), About: about(f.Script.About), Source: string(source),
		Unit: words.Unit{Millis: f.Script.Millis}.Symbol(), Runs: []Run{}, Maps: []Map{}}
	var members []Run
	for _, it := range f.Items {
		var m Map
		var runs []Run
		switch {
		case it.Run != nil:
			s.Runs = append(s.Runs, runOf(it.Run))
			continue
		case it.Sweep != nil:
			m, runs = sweepOf(it.Sweep)
		case it.Explore != nil:
			m, runs = exploreOf(it.Explore)
		default:
			continue
		}
		s.Maps, members = append(s.Maps, m), append(members, runs...)
	}
	explainOnce(s.Maps)
	s.Runs = append(s.Runs, members...)
	return s
}

var tones = [...]string{page.Plain: "", page.Good: "good", page.Bad: "bad", page.Bold: "bold", page.Dim: "dim"}
