// Package doctest reads and runs the examples of a Markdown document: files, and sessions with what their commands print.
package doctest

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// Elision is a line of a session that stands for any lines, or none.
const Elision = "…"

const bom = "\ufeff"

// Document is a Markdown text with its examples, in the order of the text.
type Document struct {
	Examples []Example
	lines    []string // with their line ends
}

// Example is a file or a command.
type Example struct {
	Line int // counted from 1: of the command, or of the first line of the file
	// File names a block marked "dlk NAME". Commands after it can use it.
	File string
	Text string // of the file
	// Command is a line of a block marked "console", without the "$ " that it begins with. Want are the lines below it.
	Command string
	Want    []string
	fence   *fence
}

// Read finds the examples of a text. The error names the line.
func Read(text string) (*Document, error) {
	if strings.HasPrefix(text, "\xff\xfe") || strings.HasPrefix(text, "\xfe\xff") {
		return nil, errors.New("it is in UTF-16; save it as UTF-8")
	}
	d := &Document{lines: strings.SplitAfter(text, "\n")}
	for _, f := range findFences(strings.ReplaceAll(strings.TrimPrefix(text, bom), "\r\n", "\n")) {
		if err := d.block(f); err != nil {
			return nil, err
		}
	}
	return d, nil
}

// block adds the examples of a fenced block.
func (d *Document) block(f *fence) error {
	kind, name, _ := strings.Cut(strings.ReplaceAll(f.info, "\t", " "), " ")
	isFile := kind == "dlk" && name != ""
	// At the top level, an unclosed block of any language would hide all later examples.
	if !f.closed && (!f.nested || isFile || kind == "console") {
		return fmt.Errorf("line %d: the block that begins here has no end", f.line)
	}
	if isFile {
		d.Examples = append(d.Examples, Example{Line: f.line + 1, File: strings.TrimSpace(name), Text: strings.Join(f.body, "\n") + "\n"})
	}
	if kind != "console" {
		return nil
	}
	var last *Example
	for i, line := range f.body {
		if command, is := strings.CutPrefix(line, "$ "); is {
			d.Examples = append(d.Examples, Example{Line: f.line + i + 1, Command: command, fence: f})
			last = &d.Examples[len(d.Examples)-1]
			continue
		}
		if last == nil {
			return fmt.Errorf("line %d: a console block starts with a command, as in `$ dlock run a.dlk`, not with %q", f.line+i+1, line)
		}
		last.Want = append(last.Want, line)
	}
	return nil
}

// Check tells why the lines that a command prints are not those below it.
func (e *Example) Check(got []string) error { return excerpt(e.Want, got) }

// Whole tells whether all that the command prints is below it, so that it can be written anew.
func (e *Example) Whole() bool { return !slices.Contains(e.Want, Elision) }

// Trimmed drops blanks at line ends and empty lines at both ends, which nobody sees.
func Trimmed(lines []string) []string {
	out := make([]string, len(lines))
	for i, line := range lines {
		out[i] = strings.TrimRight(line, " \r")
	}
	for len(out) > 0 && out[0] == "" {
		out = out[1:]
	}
	for len(out) > 0 && out[len(out)-1] == "" {
		out = out[:len(out)-1]
	}
	return out
}

// excerpt tells why want is not an excerpt of got: its stretches between elisions must be found in order, the first at the
// beginning and the last at the end.
func excerpt(want, got []string) error {
	got = Trimmed(got)
	var parts [][]string
	rest := Trimmed(want)
	for {
		i := slices.Index(rest, Elision)
		if i < 0 {
			parts = append(parts, rest)
			break
		}
		parts, rest = append(parts, rest[:i]), rest[i+1:]
	}
	from := 0
	for i, part := range parts {
		at := find(got[from:], part, i == 0, i == len(parts)-1)
		if at < 0 {
			return fmt.Errorf("it does not print, in this place:\n%s", strings.Join(part, "\n"))
		}
		from += at + len(part)
	}
	return nil
}

// find gives the first place at which part stands in lines as a whole, or -1. At the start it must be the first line, at
// the end its last line must be the last.
func find(lines, part []string, start, end bool) int {
	last := len(lines) - len(part)
	for at := 0; at <= last; at++ {
		if start && at > 0 {
			break
		}
		if end && at < last {
			continue
		}
		if slices.Equal(lines[at:at+len(part)], part) {
			return at
		}
	}
	return -1
}
