package family

import (
	"dlock/internal/report/words"
	"dlock/internal/study"
	"dlock/internal/testutil/reporttest"
	"errors"
	"io"
	"testing"
)

// familyText gives what is told of the sweeps and explore blocks of a file.
func familyText(t *testing.T, f *study.File, o words.Options) string {
	t.Helper()
	return reporttest.Text(t, func(w io.Writer) error { return errors.Join(SweepText(w, f, o), Explore(w, f, nil, o)) })
}
