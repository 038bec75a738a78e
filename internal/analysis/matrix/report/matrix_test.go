package report

import (
	"io"
	"strings"
	"testing"

	"dlock/audit"
	"dlock/internal/analysis/matrix"
	"dlock/internal/report/page"
	"dlock/internal/report/words"
	"dlock/internal/testutil/reporttest"
)

func gridOf(columns ...string) *matrix.Grid {
	g := &matrix.Grid{Rows: []matrix.Row{{Name: "pause.dlk"}, {Name: "handover.dlk"}}}
	for i := range columns {
		g.Columns = append(g.Columns, strings.Split(columns[i], ","))
		broken := matrix.Cell{Final: "A"}
		broken.Counts[audit.StaleWrite], broken.Counts[audit.DoubleBelief] = 1, 2
		if i > 0 {
			broken = matrix.Cell{Note: "no let `stall`"}
		}
		g.Rows[0].Cells = append(g.Rows[0].Cells, broken)
		g.Rows[1].Cells = append(g.Rows[1].Cells, matrix.Cell{Final: "AB"})
	}
	return g
}

func TestMatrix(t *testing.T) {
	three := reporttest.Text(t, func(w io.Writer) error {
		return Print(w, gridOf("fencing=off", "stall=3"), words.Options{Terminal: page.Terminal{Width: 80}})
	})
	want := `  scenario      fencing=off                     stall=3
  pause.dlk     "A" stale-write, double-belief  no let ` + "`stall`" + `
  handover.dlk  "AB" ok                         "AB" ok
  safe runs     1 of 2                          1 of 1
`
	if three != want {
		t.Errorf("two columns:\n%s", three)
	}
	stuck := gridOf("fencing=off", "fencing=on")
	for i := range stuck.Columns {
		stuck.Rows[1].Cells[i].Counts[audit.Deadlock] = 1
		stuck.Rows[1].Cells[i].Counts[audit.Starvation] = 1
	}
	const note = "A run is safe if it breaks no law of safety; deadlock and starvation are laws of another kind."
	if got := reporttest.Text(t, func(w io.Writer) error { return Print(w, stuck, words.Options{Terminal: page.Terminal{Width: 100}}) }); !strings.Contains(got, note) {
		t.Errorf("a deadlock counts as safe, and nothing says so:\n%s", got)
	}
	named := gridOf("fencing=off", "stall=3")
	named.Rows[0].Runs = []string{"unfenced", "fenced and called by a name that is longer than the room"}
	named.Rows[1].Runs = []string{"a run"}
	named.Without = []string{"grid.dlk", "lease.dlk"}
	want = `  scenario                                    fencing=off                     stall=3
  pause.dlk
    "unfenced", "fenced and called by a name  "A" stale-write, double-belief  no let ` + "`stall`" + `
    that is longer than the room"
  handover.dlk
    "a run"                                   "AB" ok                         "AB" ok
  safe runs                                   1 of 3                          1 of 1

2 scenarios without a run are left out; ` + "`dlock sweep` or `dlock explore`" + ` shows grid.dlk and lease.dlk.
`
	if got := reporttest.Text(t, func(w io.Writer) error { return Print(w, named, words.Options{Terminal: page.Terminal{Width: 120}}) }); got != want {
		t.Errorf("runs with names:\n%s\nwant\n%s", got, want)
	}
	md := reporttest.Text(t, func(w io.Writer) error { return Markdown(w, named, words.Options{}) })
	if !strings.Contains(md, `| handover.dlk: "a run" | "AB" **ok** |`) || !strings.Contains(md, "grid.dlk and lease.dlk") {
		t.Errorf("Markdown:\n%s", md)
	}
	signs := reporttest.Text(t, func(w io.Writer) error { return Print(w, gridOf("a", "b", "c", "d", "e"), words.Options{}) })
	if !strings.Contains(signs, `"A" Sb`) || !strings.Contains(signs, "S  stale-write") || strings.Contains(signs, "O  overlap") {
		t.Errorf("signs:\n%s", signs)
	}
	list := reporttest.Text(t, func(w io.Writer) error {
		return Print(w, gridOf(strings.Split(strings.Repeat("servers=3,lease=5 ", 12), " ")...), words.Options{})
	})
	if strings.Count(list, "servers=3,lease=5") != 24 || !strings.Contains(list, "stale-write, double-belief") {
		t.Errorf("list:\n%s", list)
	}
	for name, s := range map[string]string{"columns": three, "signs": signs, "list": list} {
		for _, line := range strings.Split(s, "\n") {
			if page.Width(line) > page.DefaultWidth {
				t.Errorf("%s: %d columns: %s", name, page.Width(line), line)
			}
		}
	}
	if md := reporttest.Text(t, func(w io.Writer) error { return Markdown(w, gridOf("x"), words.Options{}) }); !strings.Contains(md, `| pause.dlk | "A" **stale-write, double-belief** |`) {
		t.Errorf("Markdown:\n%s", md)
	}
}

// A path stays whole, however wide the page is, and has a line of its own where there is no room beside it.
func TestMatrixPaths(t *testing.T) {
	for _, columns := range []int{1, 3, 12} {
		for _, causes := range []bool{false, true} {
			for _, width := range []int{60, 100} {
				g := gridOf(strings.Fields(strings.Repeat("fencing=on ", columns))...)
				g.Causes = causes
				g.Rows[0].Name = "a-folder/" + strings.Repeat("another/", 9) + "pause.dlk"
				g.Rows[1].Name = "scenarios/of-some-length/handover.dlk"
				g.Rows[1].Runs = []string{"a run"}
				got := reporttest.Text(t, func(w io.Writer) error { return Print(w, g, words.Options{Terminal: page.Terminal{Width: width}}) })
				for _, r := range g.Rows {
					if strings.Count(got, r.Name) != 1 {
						t.Errorf("%d columns, causes %v, width %d: no %s in\n%s", columns, causes, width, r.Name, got)
					}
				}
			}
		}
	}
}
