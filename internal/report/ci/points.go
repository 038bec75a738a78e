// Package ci says in the formats of others what dlock test found: JUnit XML, TAP, and GitHub's annotations and step summary.
package ci

import (
	"fmt"
	"slices"
	"strings"

	"dlock/internal/report"
)

// Results is what a test found.
type Results struct {
	Files   []report.Tested
	Orphans []string // goldens without a script
}

// each gives the points of one script after the other, and then those of the goldens that have none.
func (r *Results) each(tell func(name string, points []point)) {
	for i := range r.Files {
		tell(r.Files[i].File, points(&r.Files[i]))
	}
	for _, o := range r.Orphans {
		tell(o, []point{{name: "the golden has a script", state: fails, says: "its script is gone; `dlock test --prune` removes it"}})
	}
}

// state is how a point of a test came out.
type state uint8

const (
	holds state = iota
	fails
	unknown // it could not be found out
	skipped // it cannot be run or observed on a real lock
)

func (s state) bad() bool { return s == fails || s == unknown }

// point is one thing that was tested.
type point struct {
	name  string
	state state
	line  int    // of the script; 0 if no line has it
	says  string // why it does not hold, in one line
	more  string // what proves it, in several lines
	run   string // in which it fails
	tick  *int64 // at which; nil if no single event decides
}

// points lists what was tested of a script, in the order of the file.
func points(f *report.Tested) []point {
	var all []point
	for _, d := range f.Diagnostics {
		if d.Severity != "error" {
			continue
		}
		p := point{name: "the script has no error " + d.Code, state: unknown, line: d.Line, says: d.Summary}
		for _, text := range []string{d.Detail, d.Hint} {
			if text != "" {
				p.more += text + "\n"
			}
		}
		all = append(all, p)
	}
	if f.Error != "" {
		all = append(all, point{name: "the script runs to its end", state: unknown, says: f.Error})
	}
	for _, r := range f.Runs {
		if r.Skipped != "" {
			all = append(all, point{name: claimName(r, "it is replayed"), state: skipped, says: "not run: " + r.Skipped})
		}
		for _, c := range r.Claims {
			p := point{name: claimName(r, c.Text), line: c.Line}
			if c.NotJudged != "" {
				p.state, p.says = skipped, "not judged: "+c.NotJudged
			} else if !c.OK {
				p.state, p.says, p.run, p.tick = fails, c.Why, r.Name, c.T
			}
			all = append(all, p)
		}
	}
	if f.Golden.State != "" {
		failing := slices.ContainsFunc(all, func(p point) bool { return p.state == fails })
		all = append(all, goldenPoint(f, failing))
	}
	return all
}

func claimName(r report.TestedClaims, text string) string {
	if r.Name == "" {
		return text
	}
	return fmt.Sprintf("%s %q: %s", r.Kind, r.Name, text)
}

// goldenPoint tells of the golden. With a failing claim, none can be recorded.
func goldenPoint(f *report.Tested, failing bool) point {
	p := point{name: "the transcript equals " + f.Golden.File}
	switch d := f.Golden.Difference; {
	case f.Golden.State == "missing" && failing:
		p.state, p.says = fails, "there is no such golden yet"
	case f.Golden.State == "missing":
		p.state, p.says = fails, "there is no such golden yet; `dlock test --update` records it"
	case f.Golden.Outdated && d == nil:
		p.name = "the results match " + f.Golden.File // the text may differ
	case d != nil:
		p.state, p.line, p.says = fails, d.Line, d.Says
		p.more = "golden  " + d.Want + "\nnow     " + d.Got + "\n"
		if d.Line > 0 {
			p.run, p.tick = d.Run, &d.T
		}
	}
	return p
}

// place is the line of the script, as other tools write it, in a line of its own.
func (p *point) place(name string) string {
	if p.line == 0 {
		return ""
	}
	return fmt.Sprintf("%s:%d\n", name, p.line)
}

// oneLine joins the lines of a text.
func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }
