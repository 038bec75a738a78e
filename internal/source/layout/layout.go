// Package layout explains how a text differs from its formatted form.
package layout

import (
	"strings"

	"dlock/internal/source/charset"
	"dlock/internal/source/lineend"
)

// Recoded is the reason for a text in another encoding.
const Recoded = "the standard encoding is UTF-8 with LF or CRLF line ends"

// Difference returns the first line at which a text differs from its formatted form, and how.
func Difference(text, formatted string) (line int, reason string) {
	if string(charset.Decode([]byte(text))) != text {
		return 1, Recoded
	}
	have := strings.SplitAfter(strings.TrimPrefix(text, lineend.BOM), "\n")
	want := strings.SplitAfter(strings.TrimPrefix(formatted, lineend.BOM), "\n")
	i := 0
	for i < len(have)-1 && i < len(want)-1 && have[i] == want[i] {
		i++
	}
	got, standard := strings.TrimRight(have[i], "\r\n"), strings.TrimRight(want[i], "\r\n")
	switch {
	case strings.TrimSpace(got) == "" && (standard != "" || want[i] == ""):
		reason = "an extra blank line"
	case have[i] == standard:
		reason = "no line break at the end of the file"
	case got == standard:
		reason = "the file mixes LF and CRLF line ends"
	case strings.TrimRight(got, " \t") == standard:
		reason = "white space at the end of the line"
	default:
		reason = "the standard layout is `" + standard + "`"
	}
	return i + 1, reason
}
