// Package enclosure writes below a transcript what it was made of, and reads that back. It runs nothing.
//
//	Made of this schedule; `dlock verify` checks it
//	  file "job.dlk"
//	  width 100
//	  set "stall=3"
//	  | at 0 A acquire ttl 10
//
// A line of the schedule with a character that nobody sees stands in quotes behind a ! in place of the bar.
package enclosure

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"
)

const heading = "Made of this schedule; `dlock verify` checks it"

// Enclosure is all that a transcript depends on.
type Enclosure struct {
	File   string   // what the schedule was called
	Width  int      // of the page, in columns
	Run    string   // the only run that is shown; "" for all
	Set    []string // NAME=VALUE
	Quiet  bool
	Full   bool
	Source string // the schedule; it comes back with LF as its line ends, and without blanks before them
}

// String gives the text that follows a transcript.
func (e *Enclosure) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "\n%s\n  file %q\n  width %d\n", heading, e.File, e.Width)
	if e.Run != "" {
		fmt.Fprintf(&b, "  run %q\n", e.Run)
	}
	for _, s := range e.Set {
		fmt.Fprintf(&b, "  set %q\n", s)
	}
	if e.Quiet {
		b.WriteString("  quiet\n")
	}
	if e.Full {
		b.WriteString("  full\n")
	}
	for _, line := range trimmed(e.Source) {
		switch {
		case line == "":
			b.WriteString("  |\n")
		case !utf8.ValidString(line) || strings.ContainsFunc(line, func(r rune) bool { return r != '\t' && !strconv.IsPrint(r) }):
			fmt.Fprintf(&b, "  ! %q\n", line)
		default:
			b.WriteString("  | " + line + "\n")
		}
	}
	return b.String()
}

// Lines gives the lines of a transcript without what copying changes: colours, blanks at their ends, empty lines at the end.
func Lines(transcript string) []string {
	return trimmed(regexp.MustCompile("\x1b\\[[0-9;]*m").ReplaceAllString(transcript, ""))
}

func trimmed(text string) []string {
	var lines []string
	for line := range strings.Lines(strings.TrimRight(strings.TrimPrefix(text, "\ufeff"), " \t\r\n")) {
		lines = append(lines, strings.TrimRight(line, " \t\r\n"))
	}
	return lines
}

// ErrNone says that a text has no enclosure.
var ErrNone = errors.New("it carries no schedule; `dlock run --source FILE` prints a transcript that does")

// Read parts a text into the Lines of its transcript and its enclosure. The error is ErrNone, or names a line that is damaged.
func Read(text string) ([]string, *Enclosure, error) {
	if !strings.Contains(text, heading) {
		return nil, nil, ErrNone
	}
	lines := Lines(text)
	for at, line := range slices.Backward(lines) { // the title of a schedule may look like the heading
		if line != heading {
			continue
		}
		e := &Enclosure{}
		var source strings.Builder
		for i := at + 1; i < len(lines); i++ {
			if !e.take(lines[i], &source) {
				return nil, nil, fmt.Errorf("line %d is no part of the schedule that the transcript carries; copy the transcript again, with nothing behind it", i+1)
			}
		}
		e.Source = source.String()
		return trimmed(strings.Join(lines[:at], "\n")), e, nil
	}
	return nil, nil, ErrNone
}

// take reads one line, and tells whether it is one of an enclosure.
func (e *Enclosure) take(line string, source *strings.Builder) bool {
	word, rest, _ := strings.Cut(strings.TrimLeft(line, " "), " ")
	text, err := strconv.Unquote(rest)
	switch word {
	case "|":
		source.WriteString(rest + "\n")
		return true
	case "!":
		source.WriteString(text + "\n")
	case "file":
		e.File = text
	case "run":
		e.Run = text
	case "set":
		e.Set = append(e.Set, text)
	case "width":
		e.Width, err = strconv.Atoi(rest)
	case "quiet":
		e.Quiet = true
		return rest == ""
	case "full":
		e.Full = true
		return rest == ""
	default:
		return false
	}
	return err == nil
}
