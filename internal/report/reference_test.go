package report

import (
	"io"
	"strings"
	"testing"

	"dlock/dsl"
	"dlock/internal/report/page"
	"dlock/internal/testutil/reporttest"
)

func TestList(t *testing.T) {
	got := reporttest.Text(t, func(w io.Writer) error {
		return List(w, []*dsl.Script{
			{File: "pause.dlk", Title: "a pause", About: "Line one.\nLine two.", Blocks: []*dsl.Block{
				{Kind: dsl.RunBlock, Name: "unfenced"}, {Kind: dsl.SweepBlock, Name: "servers"}, {Kind: dsl.RunBlock, Name: "fenced"}}},
			{File: "bare.dlk"},
		}, page.Terminal{})
	})
	want := `  pause.dlk  a pause
             Line one.
             run "unfenced", "fenced"; sweep "servers"
  bare.dlk
`
	if got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestExplain(t *testing.T) {
	code := dsl.CodePage{Code: "D012", Title: "no closing quote", Text: "A text ends on\nits own line.\n\nWrong:\n\n```dlk\nscenario \"a\n  at 0\n```\n\n- one\n- two\n"}
	got := reporttest.Text(t, func(w io.Writer) error { return Explain(w, code, page.Terminal{}) })
	want := "D012  no closing quote\n\nA text ends on its own line.\n\nWrong:\n\n  scenario \"a\n    at 0\n\n- one\n\n- two\n"
	if got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
	for _, c := range dsl.Codes() {
		if got := reporttest.Text(t, func(w io.Writer) error { return Explain(w, c, page.Terminal{}) }); !strings.HasPrefix(got, c.Code+"  ") || strings.Contains(got, "```") {
			t.Errorf("%s:\n%s", c.Code, got)
		}
	}
}
