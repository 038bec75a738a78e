package cli

import (
	"errors"
	"io"

	"dlock/internal/report"
	"dlock/internal/report/words"
	"dlock/internal/study"
)

// printer collects or prints files in one of the formats.
type printer struct {
	out    io.Writer
	format string
	opts   words.Options
	files  []*study.File
	errs   []error
	any    bool
	source bool // a transcript carries its schedule
}

func (a *app) printer(format string, quiet bool) *printer {
	return &printer{out: a.buffered, format: format, opts: a.options(quiet)}
}

// add prints a file, or keeps it where the format is one document.
func (p *printer) add(f *study.File) {
	if p.format == "json" {
		p.files = append(p.files, f)
		return
	}
	if p.any {
		io.WriteString(p.out, "\n") //nolint:errcheck // the sink keeps the error
	}
	p.any = true
	write := report.Transcript
	if p.format == "markdown" {
		write = report.Markdown
	}
	p.errs = append(p.errs, write(p.out, f, p.opts))
}

// refuse keeps a script with errors for JSON; elsewhere standard error alone tells of it.
func (p *printer) refuse(f *study.File) {
	if p.format == "json" && f != nil {
		p.files = append(p.files, f)
	}
}

func (p *printer) close() error {
	if p.format == "json" && len(p.files) > 0 {
		p.errs = append(p.errs, report.JSON(p.out, p.files))
	}
	return errors.Join(p.errs...)
}
