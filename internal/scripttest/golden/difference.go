package golden

import (
	"bytes"
	"fmt"
	"strings"
)

// maxDiffLines is how much of a text diff is shown.
const maxDiffLines = 120

// Equal reports whether a transcript equals its golden byte for byte, apart from CRLF.
func Equal(want, got []byte) bool {
	return bytes.Equal(want, got) || bytes.Equal(LF(want), LF(got))
}

// TextDifference is how a transcript differs from its golden as text. All of it is safe to print.
type TextDifference struct {
	ColourOnly bool
	Want, Got  string // the first line that differs, without colours
	Diff       string // unified, with colours as names
}

// CompareText returns the difference between two transcripts, or nil if they are Equal.
func CompareText(want, got []byte) *TextDifference {
	if Equal(want, got) {
		return nil
	}
	w, g := string(LF(want)), string(LF(got))
	d := &TextDifference{ColourOnly: plain(w) == plain(g)}
	for a, b := plain(w), plain(g); d.Want == d.Got && (a != "" || b != ""); {
		d.Want, a, _ = strings.Cut(a, "\n")
		d.Got, b, _ = strings.Cut(b, "\n")
	}
	if d.Want == d.Got {
		d.Want, d.Got = "", ""
	}
	d.Want, d.Got = strings.TrimSpace(d.Want), strings.TrimSpace(d.Got)
	show := Visible
	if Visible(w) == Visible(g) { // two codes with one name, such as two ways to end a colour
		show = spelled
	}
	d.Diff = unified(show(w), show(g))
	if lines := strings.SplitAfter(d.Diff, "\n"); len(lines) > maxDiffLines+1 {
		d.Diff = strings.Join(lines[:maxDiffLines], "") + fmt.Sprintf("… and %d more lines\n", len(lines)-1-maxDiffLines)
	}
	return d
}
