package layout

import (
	"fmt"
	"testing"

	"dlock/dsl"
	"dlock/internal/source/lineend"
)

func TestLayoutDifference(t *testing.T) {
	for text, want := range map[string]string{
		"at 0 A read\r\n# x\r\n":      "",
		"\ufeffat 0 A read\r\n":       "",
		"# x\r\nat 0  A read\r\n":     "2: the standard layout is `at 0 A read`",
		"# x\r\n# y\nat 0 A read\r\n": "2: the file mixes LF and CRLF line ends",
		"at 0 A read":                 "1: no line break at the end of the file",
		"at 0 A read \n":              "1: white space at the end of the line",
		"at 0 A read\n\n":             "2: an extra blank line",
		"\n":                          "1: an extra blank line",
	} {
		out, _ := dsl.Format([]byte(text), "")
		got := ""
		if formatted := string(lineend.Like([]byte(text), out)); formatted != text {
			line, reason := Difference(text, formatted)
			got = fmt.Sprintf("%d: %s", line, reason)
		}
		if got != want {
			t.Errorf("%q: %q, want %q", text, got, want)
		}
	}
}
