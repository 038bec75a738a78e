package cli

import (
	"testing"

	"dlock/internal/study"
)

func TestSummaryCountsUnfinishedFiles(t *testing.T) {
	p := &printer{format: "json"}
	for limited := range int64(2) {
		p.add(&study.File{Items: []study.Item{{Sweep: &study.Sweep{Limited: limited, Claims: []study.Claim{{OK: false}}}}}})
	}
	if got, want := p.sum.String(), "2 files: 1 with claims that fail, 1 inconclusive"; got != want {
		t.Errorf("%s, want %s", got, want)
	}
}
