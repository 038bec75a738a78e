package study_test

import (
	"slices"
	"testing"

	"dlock/internal/testutil/reporttest"
)

func TestRerunExtendsOnlyADefaultHorizon(t *testing.T) {
	const schedule = "at 0 A acquire ttl 10\nat 1 B acquire ttl 10 retry every 7\n"
	for setting, grants := range map[string]int{"": 2, "horizon 100\n": 1} {
		r := reporttest.Studied(t, setting+schedule).Items[0].Run
		p := *r.Record.Program
		p.Steps = slices.Clone(p.Steps)
		p.Steps[0].TTL = 900
		again, _ := r.Rerun(&p)
		if got := len(again.Record.Grants); got != grants {
			t.Errorf("with %q: %d grants, want %d", setting, got, grants)
		}
	}
}
