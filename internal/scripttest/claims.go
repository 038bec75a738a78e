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
		s := it.Status()
		if s.Inconclusive {
			fail(Unknown, "%s%s\n", prefix(s.Name), family.Unfinished(it))
			continue
		}
		n += len(s.Claims)
		for _, c := range s.Claims {
			line := ""
			if c.Expect.Span.Start.Line > 0 {
				line = fmt.Sprintf("line %d: ", c.Expect.Span.Start.Line)
			}
			switch {
			case c.Unjudged != "":
				n--
			case c.Unchecked:
			case !c.OK:
				fail(Fails, "%s%s%s fails: %s\n", line, prefix(s.Name), page.Safe(c.Expect.Source), page.Safe(c.Got))
				if c.Replay != "" {
					fail(Fails, "  in %s; the first by itself: %s\n", words.Count(int(c.Broken), "cell"), page.Safe(c.Replay))
				}
			case c.Vacuous != "":
				fail(Fails, "%s%s%s is vacuous, it could not have failed: %s\n", line, prefix(s.Name), page.Safe(c.Expect.Source), page.Safe(c.Vacuous))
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
