// Package enclosure writes below a transcript what it was made of, and reads that back. It runs nothing.
//
//	Made of this schedule; `dlock verify` checks it
//	  file "job.dlk"
//	  width 100
//	  wording 1
//	  set "stall=3"
//	  | at 0 A acquire ttl 10
//
// A line of the schedule with a character that nobody sees stands in quotes behind a ! in place of the bar.
package enclosure

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"dlock/internal/report/page"
)

const heading = "Made of this schedule; `dlock verify` checks it"

// Enclosure is all that a transcript depends on.
type Enclosure struct {
	File    string   // what the schedule was called
	Width   int      // of the page, in columns
	Wording int      // the version of the transcript's text; 0 from before there was one
	Run     string   // the only run that is shown; "" for all
	Set     []string // NAME=VALUE
	Quiet   bool
	Full    bool
	Source  string // the schedule; it comes back with LF as its line ends, and without blanks before them
}

// String gives the text that follows a transcript.
func (e *Enclosure) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "\n%s\n  file %q\n  width %d\n", heading, e.File, e.Width)
	if e.Wording > 0 {
		fmt.Fprintf(&b, "  wording %d\n", e.Wording)
	}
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

// Lines gives the lines of a transcript without what copying changes: dlock's colours, blanks at their ends, empty lines around them.
func Lines(transcript string) []string {
	lines := trimmed(page.Unpainted(transcript))
	for len(lines) > 0 && lines[0] == "" {
		lines = lines[1:]
	}
	return lines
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

// Read parts a text into the Lines of its transcript and its enclosure. The text may be indented or quoted as a whole, or stand between the fences of
// Markdown. The error is ErrNone, or says what is damaged.
func Read(text string) ([]string, *Enclosure, error) {
	if strings.HasPrefix(text, "\xff\xfe") {
		return nil, nil, errors.New("it is in UTF-16; save it as UTF-8")
	}
	if !strings.Contains(text, heading) {
		return nil, nil, ErrNone
	}
	lines := unfenced(Lines(text))
	for at, line := range slices.Backward(lines) { // the title of a schedule may look like the heading
		if strings.TrimLeft(line, margin) != heading {
			continue
		}
		prefix := strings.TrimSuffix(line, heading)
		for i := range lines {
			if lines[i] == strings.TrimRight(prefix, " \t") { // an empty line of a quote
				lines[i] = ""
			}
			lines[i] = strings.TrimPrefix(lines[i], prefix)
		}
		e, err := read(lines[at:])
		return Lines(strings.Join(lines[:at], "\n")), e, err
	}
	return nil, nil, ErrNone
}

// margin holds the characters with which Markdown and mail indent or quote a line.
const margin = " \t>"

// unfenced removes a Markdown fence around all of the lines. Text outside a fence stays, so that it cannot pass as verified.
func unfenced(lines []string) []string {
	last := len(lines) - 1
	if last < 1 {
		return lines
	}
	const listMarkers = "-+*.)0123456789"
	opening, closing := strings.TrimLeft(lines[0], margin+listMarkers), strings.TrimLeft(lines[last], margin)
	for _, fence := range []string{"```", "~~~"} {
		if strings.HasPrefix(opening, fence) && strings.HasPrefix(closing, fence) && strings.Trim(closing, fence[:1]) == "" {
			return lines[1:last]
		}
	}
	return lines
}

// read takes only what String would write, so that no line can tell a reader something else than it tells dlock.
func read(lines []string) (*Enclosure, error) {
	e := &Enclosure{}
	var source strings.Builder
	for _, line := range lines {
		word, rest, _ := strings.Cut(strings.TrimLeft(line, " "), " ")
		text, _ := strconv.Unquote(rest) // what is wrong shows below
		switch word {
		case "|":
			source.WriteString(rest + "\n")
		case "!":
			source.WriteString(text + "\n")
		case "file":
			e.File = text
		case "run":
			e.Run = text
		case "set":
			e.Set = append(e.Set, text)
		case "width":
			e.Width, _ = strconv.Atoi(rest)
		case "wording":
			e.Wording, _ = strconv.Atoi(rest)
		case "quiet":
			e.Quiet = true
		case "full":
			e.Full = true
		}
	}
	e.Source = source.String()
	want := Lines(e.String())
	for i, line := range lines {
		if i == len(want) || line != want[i] {
			return nil, fmt.Errorf("the schedule that it carries is damaged at the line %.60q; copy the transcript again, with nothing behind it", line)
		}
	}
	return e, nil
}
