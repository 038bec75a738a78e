package why

import (
	"testing"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/study"
	"dlock/internal/testutil/randprog"
)

func TestSearchStopsAtTheWorkLimit(t *testing.T) {
	stopped := 0
	for seed := range uint64(10) {
		rec := engine.Run(randprog.New(seed, randprog.Basic))
		reruns := 0
		s := Search{At: Anywhen, work: MaxWork, Progress: func(int64, int64) { reruns++ }}
		r, err := s.Explain(t.Context(), &study.Run{Record: rec, Audit: audit.Judge(rec)})
		if err != nil || reruns > 1 || r.Short != (len(r.Answers) > 0) {
			t.Errorf("seed %d: %d reruns for %d answers, short: %v, %v", seed, reruns, len(r.Answers), r.Short, err)
		}
		stopped += reruns
	}
	if stopped == 0 {
		t.Error("no program breaks a law")
	}
}
