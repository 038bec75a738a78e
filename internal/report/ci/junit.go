package ci

import (
	"encoding/xml"
	"fmt"
	"io"
	"strings"

	"dlock/internal/report/page"
)

type jSuites struct {
	XMLName  xml.Name `xml:"testsuites"`
	Name     string   `xml:"name,attr"`
	Tests    int      `xml:"tests,attr"`
	Failures int      `xml:"failures,attr"`
	Errors   int      `xml:"errors,attr"`
	Suites   []jSuite `xml:"testsuite"`
}

type jSuite struct {
	Name     string  `xml:"name,attr"`
	Tests    int     `xml:"tests,attr"`
	Failures int     `xml:"failures,attr"`
	Errors   int     `xml:"errors,attr"`
	Skipped  int     `xml:"skipped,attr,omitempty"`
	Cases    []jCase `xml:"testcase"`
}

type jCase struct {
	Class   string  `xml:"classname,attr"`
	Name    string  `xml:"name,attr"`
	File    string  `xml:"file,attr,omitempty"`
	Failure *jFault `xml:"failure"`
	Error   *jFault `xml:"error"`
	Skipped *jFault `xml:"skipped"`
}

type jFault struct {
	Message string `xml:"message,attr"`
	Text    string `xml:",chardata"`
}

// JUnit writes one test suite for each script, as Jenkins, GitLab and others read them. There are no times in it, so that the same
// files give the same text. Path returns the file attribute of a script's cases; with nil they have none. It returns the first error of w.
func JUnit(w io.Writer, r *Results, path func(string) string) error {
	out := jSuites{Name: "dlock"}
	names := caseNames{}
	add := func(name string, points []point) {
		s := jSuite{Name: page.Safe(name), Tests: len(points)}
		file := ""
		if path != nil {
			file = page.Safe(path(name))
		}
		for _, p := range points {
			c := jCase{Class: s.Name, Name: names.unique(s.Name, page.Safe(p.name)), File: file}
			fault := &jFault{page.Safe(oneLine(p.says)), safeLines(p.place(name) + p.says + "\n" + p.more)}
			switch p.state {
			case fails:
				c.Failure = fault
				s.Failures++
			case skipped:
				c.Skipped = fault
				s.Skipped++
			case unknown:
				c.Error = fault
				s.Errors++
			}
			s.Cases = append(s.Cases, c)
		}
		out.Suites = append(out.Suites, s)
		out.Tests, out.Failures, out.Errors = out.Tests+s.Tests, out.Failures+s.Failures, out.Errors+s.Errors
	}
	r.each(add)
	if _, err := io.WriteString(w, xml.Header); err != nil {
		return err
	}
	enc := xml.NewEncoder(w)
	enc.Indent("", "  ")
	if err := enc.Encode(out); err != nil {
		return err
	}
	_, err := io.WriteString(w, "\n")
	return err
}

// caseNames counts the uses of each pair of class and name. GitLab keeps only one case of a pair, which can hide a failure.
type caseNames map[[2]string]int

// unique numbers a repeated name. Unlike a line number, the count survives unrelated edits, so a case keeps its history.
func (used caseNames) unique(class, name string) string {
	key := [2]string{class, name}
	free := key
	for used[free] > 0 {
		used[key]++
		free[1] = fmt.Sprintf("%s (%d)", name, used[key])
	}
	used[free] = 1
	return free[1]
}

// safeLines spells out what could act on a terminal, and keeps the lines.
func safeLines(text string) string {
	var b strings.Builder
	for l := range strings.Lines(text) {
		b.WriteString(page.Safe(strings.TrimSuffix(l, "\n")) + "\n")
	}
	return b.String()
}
