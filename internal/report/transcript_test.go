package report

import (
	"dlock/internal/report/words"
	"dlock/internal/study"
	"dlock/internal/testutil/reporttest"
	"io"
	"strings"
	"testing"
)

func transcript(t *testing.T, f *study.File, o words.Options) string {
	t.Helper()
	return reporttest.Text(t, func(w io.Writer) error { return Transcript(w, f, o) })
}

func TestDescriptionKeepsIndentedLines(t *testing.T) {
	got := transcript(t, reporttest.Studied(t, "# One.\n#\n# Two lines\n# of text:\n#\n#     a > b,\n#       and c\n#\n# Three.\nat 0 A acquire ttl 1\n"), words.Options{})
	if want := "  One.\n  Two lines of text:\n      a > b,\n        and c\n  Three.\n"; !strings.Contains(got, want) {
		t.Errorf("no\n%s in\n%s", want, got)
	}
}
