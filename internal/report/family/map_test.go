package family

import (
	"io"
	"strings"
	"testing"

	"dlock/internal/report/page"
	"dlock/internal/report/words"
	"dlock/internal/study"
	"dlock/internal/testutil/reporttest"
)

// axisOf is an axis of the values 0 to n-1.
func axisOf(name string, n int64) *study.Axis {
	a := &study.Axis{Name: name}
	for i := range n {
		a.Values = append(a.Values, study.Value{Name: name, N: i})
	}
	return a
}

// Without --full a map has few rows and no more columns than fit, and says so; equal neighbours are one row; every sign that is shown is
// that of its cell.
func TestMapsAreShort(t *testing.T) {
	draw := func(rows, columns int64, o words.Options, cell func(y, x int) string) string {
		p := &page.Page{}
		drawMap(p, axisOf("y", rows), axisOf("x", columns), o, func(y, x int) (string, bool) { return cell(y, x), false })
		return reporttest.Text(t, func(w io.Writer) error { return p.Print(w, o.Terminal) })
	}
	diagonal := func(y, x int) string {
		if y == x {
			return "S"
		}
		return "."
	}
	step := func(y, _ int) string {
		if y < 7 {
			return "."
		}
		return "S"
	}
	short := draw(40, 10, words.Options{}, step)
	if lines := strings.Count(short, "\n"); lines != 4 || !strings.Contains(short, " 0..6  . .") || !strings.Contains(short, "7..39  S S") {
		t.Errorf("%d lines:\n%s", lines, short)
	}
	some := draw(40, 40, words.Options{Terminal: page.Terminal{Width: 60}}, diagonal)
	if lines := strings.Count(some, "\n"); lines != 16 || !strings.Contains(some, "12 of 40 rows and 26 of 40 columns are shown") {
		t.Errorf("%d lines:\n%s", lines, some)
	}
	all := draw(40, 40, words.Options{Terminal: page.Terminal{Width: 60}, Full: true}, diagonal)
	if lines, signs := strings.Count(all, "\n"), strings.Count(all, "S"); lines != 85 || signs != 40 || strings.Contains(all, "--full") {
		t.Errorf("%d lines, %d signs:\n%s", lines, signs, all)
	}
	if got := pick([]int{0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10}, 3); got[0] != 0 || got[1] != 5 || got[2] != 10 {
		t.Errorf("picked %v", got)
	}
}

// Neighbouring cells that say the same are one row. Where that is not enough, waiting is a range.
func TestRowsFold(t *testing.T) {
	values := axisOf("d", 40).Values
	rows := func(final func(i int) string, wait func(i int) int64) (all []sweepRow) {
		for i := range 40 {
			w := wait(i)
			all = append(all, sweepRow{from: i, to: i + 1, cells: []page.Span{page.Say(words.Number(int64(i))), page.Say(final(i)), page.Say(words.Number(w)), {}}, waits: [][2]int64{{w, w}}})
		}
		return all
	}
	show := func(rows []sweepRow) string {
		var s []string
		for _, r := range rows {
			s = append(s, page.Cell{r.cells[0], page.Say(" "), r.cells[1], page.Say(" "), r.cells[2]}.String())
		}
		return strings.Join(s, "; ")
	}
	ab := func(i int) string { return map[bool]string{true: "A", false: "B"}[i < 30] }
	for want, got := range map[string][]sweepRow{
		"0..29 A 5; 30..39 B 5":             rows(ab, func(int) int64 { return 5 }),
		"0..19 A 0; 20..29 A 1; 30..39 B 1": rows(ab, func(i int) int64 { return int64(i / 20) }),
		"0..29 A 0..29; 30..39 B 30..39":    rows(ab, func(i int) int64 { return int64(i) }),
	} {
		if s := show(foldRows(got, &study.Sweep{Axes: []study.Axis{{Values: values}}}, 2)); s != want {
			t.Errorf("%q, want %q", s, want)
		}
	}
}

// A folded table fits the page, too: its labels and ranges are wider than single values.
func TestFoldedTableFits(t *testing.T) {
	f := reporttest.Studied(t, `
let wake = 3
at 0        A acquire ttl 10 watchdog every 4
at 1        A read
at 2        A pause for wake
at 3 + wake A append "A"
at 4        B acquire ttl 10 retry every 1 {
  +0  read
  +1  append "B"
}
sweep "x" over wake in 3..40 {
}
`)
	for columns := 60; columns <= page.DefaultWidth; columns++ {
		got := reporttest.Text(t, func(w io.Writer) error {
			return SweepText(w, f, words.Options{Terminal: page.Terminal{Width: columns}})
		})
		for line := range strings.Lines(got) {
			if page.Width(strings.TrimSuffix(line, "\n")) > columns {
				t.Errorf("%d columns of %d: %q", page.Width(line), columns, line)
			}
		}
		if !strings.Contains(got, "..") {
			t.Errorf("nothing is folded:\n%s", got)
		}
	}
}

// Where no law is broken, a map tells cells with another final value apart.
func TestMapShowsAnotherFinalValue(t *testing.T) {
	got := reporttest.Narrowed(reporttest.Text(t, func(w io.Writer) error {
		return SweepText(w, reporttest.Studied(t, `
let n = 1
let m = 1
at 0      A acquire ttl 50
at 1      A append "a"
at 1 + n  A append "b" if valid
at 90     A release
sweep "late" over n in 40..55 by m in 1..2 {
  expect no overlap
}
`), words.Options{})
	}))
	for _, want := range []string{"40..48 . .", "49..55 : :", `In the cells with . the final value is "ab", in those with : it is another one.`} {
		if !strings.Contains(got, want) {
			t.Errorf("no %q in\n%s", want, got)
		}
	}
}
