package cli

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"io"
	"strings"

	"dlock/internal/report"
	"dlock/internal/report/words"
	"dlock/internal/study"
)

// printer collects or prints files in one of the formats.
type printer struct {
	out    *bufio.Writer
	page   func(io.Writer, *study.File, words.Options) error
	json   func(io.Writer, []*study.File) error
	sum    tally
	format string
	opts   words.Options
	files  []*study.File
	errs   []error
	any    bool
	source bool // a transcript carries its schedule
}

func (a *app) printer(format string, quiet bool) *printer {
	p := &printer{out: a.buffered, page: report.Transcript, json: report.JSON, format: format, opts: a.options(quiet)}
	if format == "markdown" {
		p.page = report.Markdown
	}
	return p
}

// add prints a file, or keeps it where the format is one document.
func (p *printer) add(f *study.File) {
	p.sum.files++
	if f.Failed() {
		p.sum.failed++
	} else if f.Inconclusive() {
		p.sum.inconclusive++
	}
	if p.format == "json" {
		p.files = append(p.files, f)
		return
	}
	if p.any {
		fmt.Fprintf(p.out, "\n")
	}
	p.any = true
	p.errs = append(p.errs, p.page(p.out, f, p.opts))
}

// refuse keeps a script with errors for JSON; elsewhere standard error alone tells of it.
func (p *printer) refuse(f *study.File) {
	p.sum.errors++
	if p.format == "json" && f != nil {
		p.files = append(p.files, f)
	}
}

func (p *printer) close() error {
	if p.format == "json" && len(p.files) > 0 {
		p.errs = append(p.errs, p.json(p.out, p.files))
	}
	return errors.Join(p.errs...)
}

// summary prints the last line after several files.
func (p *printer) summary() {
	if p.opts.Files && p.format != "json" {
		fmt.Fprintf(p.out, "\n%s\n", p.sum)
	}
}

// tally counts the files of one command.
type tally struct {
	files, failed, inconclusive, errors int
	closed                              int // those of a folder that leave nothing open, for explore
}

// String says how they came out, as the last line after several files.
func (t tally) String() string {
	results := some(t.failed, "with claims that fail") + some(t.inconclusive, "inconclusive") + some(t.errors, "with errors")
	s := count(t.files+t.errors, "file") + ": " + cmp.Or(strings.TrimPrefix(results, ", "), "no claim fails")
	if t.closed > 0 {
		s += fmt.Sprintf("; %s with nothing open", count(t.closed, "other file"))
	}
	return s
}

// some continues a list with a count, unless that is 0.
func some(n int, what string) string {
	if n == 0 {
		return ""
	}
	return fmt.Sprintf(", %d %s", n, what)
}
