package family

import (
	"dlock/internal/report/page"
	"dlock/internal/report/words"
	"dlock/internal/testutil/reporttest"
	"io"
	"strings"
	"testing"
)

func TestWaitsOfASweep(t *testing.T) {
	got := reporttest.Narrowed(reporttest.Text(t, func(w io.Writer) error {
		return SweepText(w, reporttest.Studied(t, `
let length = 3
at 0 A acquire ttl length
at 1 B acquire ttl 1 on s1..s3
at 2 C acquire ttl 1 retry every 1 until 5
at 9 D acquire ttl 1 on s1 s2 retry every 1
sweep "waits" over length in 1, 3, 300 {
  expect at 0 A granted
}
`), words.Options{})
	}))
	for _, want := range []string{`3 "" 1 1 1 denied 1 for ever`, `300 "" 1 1 . denied never for ever`} {
		if !strings.Contains(got, want) {
			t.Errorf("no %q in\n%s", want, got)
		}
	}
}

// The equal cells of a long sweep with one axis stand in one row each.
func TestLongSweepJoinsEqualCells(t *testing.T) {
	got := reporttest.Narrowed(reporttest.Text(t, func(w io.Writer) error {
		return SweepText(w, reporttest.Studied(t, `
let stall = 1
at 0         A acquire ttl 10
at 1         A read
at 1 + stall A append "A"
at 2 + stall A release
at 3         B acquire ttl 10 retry every 1 {
  +1  read
  +2  append "B"
}
sweep "long" over stall in 1..20000 {
  expect no overlap
}
`), words.Options{})
	}))
	for _, want := range []string{`1..8 "AB" . . . . 0..7`, `11 "B" . 1 1 1 7`, `12..20000 "A" 1 1 1 1 7`} {
		if !strings.Contains(got, want) {
			t.Errorf("no %q in\n%s", want, got)
		}
	}
}

// A sweep of more cells than are kept is shown by its slices, and claims that fit on a line stand on one.
func TestLargeSweepShowsSlices(t *testing.T) {
	got := reporttest.Text(t, func(w io.Writer) error {
		return SweepText(w, reporttest.Studied(t, `
let stall = 1
let gap = 1
at 0         A acquire ttl 10
at 1         A read
at 1 + stall A append "A"
at 12 + gap  B acquire ttl 10
at 13 + gap  B append "B"
sweep "large" over stall in 1..2000 by gap in 0..5 {
  expect stale-write iff stall > 12 + gap and stall + 1 > 13 + gap and 1 == 1 and 2 == 2
}
`), words.Options{Full: true})
	})
	for _, want := range []string{
		"Too many cells to show one by one; --format csv lists them. By slices:",
		"and 1,900 more slices; take fewer values to see them",
		"  ok  expect stale-write iff stall > 12 + gap and stall + 1 > 13 + gap and 1 == 1 and 2 == 2\n",
	} {
		if !strings.Contains(got, want) {
			t.Errorf("no %q in\n%s", want, got)
		}
	}
	for _, want := range []string{"stall 13 6 1 6 6 6", "gap 5 2,000 1,983 2,000 1,992 2,000"} {
		if !strings.Contains(reporttest.Narrowed(got), want) {
			t.Errorf("no %q in\n%s", want, got)
		}
	}
}

// A map that is too wide for all of its headings keeps some of them, each above the right end of its column.
func TestWideMapDropsHeadings(t *testing.T) {
	got := reporttest.Text(t, func(w io.Writer) error {
		return SweepText(w, reporttest.Studied(t, `
let stall = 1
let x = 1
at 0         A acquire ttl 10
at 1 + stall A append "A"
sweep "wide" over x in 1, 2 by stall in 1995..2100 {
  expect unlocked-write
  expect at 0 A granted iff x > 0 and x + stall > 0
}
`), words.Options{Full: true})
	})
	if want := "  x  stall\n  1995  1998  2001  2004"; !strings.Contains(got, want) {
		t.Errorf("no\n%s in\n%s", want, got)
	}
	for _, line := range strings.Split(got, "\n") {
		if page.Width(line) > page.DefaultWidth {
			t.Errorf("%d columns: %s", page.Width(line), line)
		}
	}
}
