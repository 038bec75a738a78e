package study

import (
	"testing"

	"dlock/audit"
)

func TestRemedyMustKeepProgress(t *testing.T) {
	before := audit.Report{Grants: 2, Writes: 2, Effects: 2}
	for name, c := range map[string]struct {
		change func(*audit.Report)
		want   bool
	}{
		"one write refused": {func(r *audit.Report) { r.Writes = 1 }, true},
		"no grant":          {func(r *audit.Report) { r.Grants = 0 }, false},
		"no write":          {func(r *audit.Report) { r.Writes = 0 }, false},
		"no effect":         {func(r *audit.Report) { r.Effects = 0 }, false},
		"deadlock":          {func(r *audit.Report) { r.Counts[audit.Deadlock] = 1 }, false},
		"starvation":        {func(r *audit.Report) { r.Counts[audit.Starvation] = 1 }, false},
		"lost update":       {func(r *audit.Report) { r.Counts[audit.LostUpdate] = 1 }, false},
	} {
		after := before
		c.change(&after)
		if got := cures(&before, &after); got != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}
