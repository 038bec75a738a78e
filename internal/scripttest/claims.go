package scripttest

import (
	"fmt"

	"dlock/internal/report/family"
	"dlock/internal/report/page"
	"dlock/internal/report/words"
	"dlock/internal/study"
)

// claims counts the claims of a file and reports those that fail or are vacuous, and runs that reached a limit.
func claims(file *study.File, fail func(Outcome, string, ...any)) int {
	n := 0
	for _, it := range file.Items {
		var name string
		var all []study.Claim
		switch r, w, e := it.Run, it.Sweep, it.Explore; {
		case r != nil && r.Inconclusive():
			fail(Unknown, "%sa limit was reached at tick %d; what comes after is not known\n", prefix(r.Name), r.Record.Last)
			continue
		case r != nil:
			name, all = r.Name, r.Claims
		case e != nil && e.Inconclusive():
			fail(Unknown, "%s%s\n", prefix(e.Name), family.NotAll(e))
			continue
		case e != nil:
			name, all = e.Name, e.Claims
		case w.Inconclusive():
			fail(Unknown, "%sa limit was reached in %d of %d cells; what comes after is not known\n", prefix(w.Name), w.Limited, w.Cells)
			continue
		default:
			name, all = w.Name, w.Claims
		}
		n += len(all)
		for _, c := range all {
			line := ""
			if c.Expect.Span.Start.Line > 0 {
				line = fmt.Sprintf("line %d: ", c.Expect.Span.Start.Line)
			}
			switch {
			case c.Unchecked:
			case !c.OK:
				fail(Fails, "%s%s%s fails: %s\n", line, prefix(name), page.Safe(c.Expect.Source), page.Safe(c.Got))
				if c.Replay != "" {
					fail(Fails, "  in %s; the first by itself: %s\n", words.Count(int(c.Broken), "cell"), page.Safe(c.Replay))
				}
			case c.Vacuous != "":
				fail(Fails, "%s%s%s is vacuous, it could not have failed: %s\n", line, prefix(name), page.Safe(c.Expect.Source), page.Safe(c.Vacuous))
			}
		}
	}
	return n
}

func prefix(run string) string {
	if run == "" {
		return ""
	}
	return fmt.Sprintf("%q: ", run)
}
