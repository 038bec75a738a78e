package ci

import (
	"bytes"
	"fmt"
	"io"
	"strings"

	"dlock/internal/report/page"
)

// TAP writes version 13 of the Test Anything Protocol, a point for each claim and each golden. Readers of version 14
// accept it, while prove rejects a version that it does not know. It returns the first error of w.
func TAP(w io.Writer, r *Results) error {
	var b bytes.Buffer
	n := 0
	r.each(func(name string, points []point) {
		for _, p := range points {
			n++
			if p.state == skipped {
				fmt.Fprintf(&b, "ok %d - %s # SKIP %s\n", n, description(name+": "+p.name), description(p.says))
				continue
			}
			word := "ok"
			if p.state != holds {
				word = "not ok"
			}
			fmt.Fprintf(&b, "%s %d - %s\n", word, n, description(name+": "+p.name))
			if p.state != holds {
				fmt.Fprintf(&b, "  ---\n  message: |\n%s  ...\n", block(p.place(name)+p.says+"\n"+p.more))
			}
		}
	})
	_, err := fmt.Fprintf(w, "TAP version 13\n1..%d\n%s", n, b.Bytes())
	return err
}

// description escapes what has a meaning for TAP.
func description(text string) string {
	return strings.NewReplacer(`\`, `\\`, "#", `\#`).Replace(page.Safe(oneLine(text)))
}

// block is a literal block of YAML. Its first line sets the indentation, so it must not start with a space.
func block(text string) string {
	var b strings.Builder
	for l := range strings.Lines(safeLines(strings.TrimSpace(text) + "\n")) {
		b.WriteString("    " + l)
	}
	return b.String()
}
