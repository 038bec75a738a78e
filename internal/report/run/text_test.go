package run

import (
	"dlock/internal/report/page"
	"dlock/internal/report/words"
	"dlock/internal/study"
	"dlock/internal/testutil/reporttest"
	"io"
	"testing"
)

// runText gives what is told of the runs of a file.
func runText(t *testing.T, f *study.File, o words.Options) string {
	t.Helper()
	p := &page.Page{}
	for _, item := range f.Items {
		Page(p, item.Run, o)
	}
	return reporttest.Text(t, func(w io.Writer) error { return p.Print(w, o.Terminal) })
}
