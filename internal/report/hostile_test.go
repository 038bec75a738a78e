package report

import (
	"io"
	"slices"
	"strings"
	"testing"
	"unicode"

	"dlock/dsl"
	"dlock/engine"
	"dlock/internal/analysis/matrix"
	matrixreport "dlock/internal/analysis/matrix/report"
	"dlock/internal/report/family"
	"dlock/internal/report/page"
	"dlock/internal/report/words"
	"dlock/internal/study"
	"dlock/internal/testutil/reporttest"
)

// hostile is text that tries to leave its place in every format.
const hostile = "x\x1b[2J\x1b]0;t\a\u202e\u009b\xff\r\n| # ``` <b>&</b> `q` \"\\"

// hostileFile has hostile text wherever a file may hold any.
func hostileFile() *study.File {
	w := reporttest.NewWorld("A", "B")
	w.P.Settings.Initial = hostile
	w.P.Owners = append(append([]string{}, w.P.Owners...), hostile)
	w.At(0, "A", engine.Acquire, func(s *engine.Step) { s.TTL, s.Owner = 5, 2 }).At(1, "A", engine.Read, nil).Appends(2, "A", hostile)
	w.At(3, "A", engine.Write, func(s *engine.Step) { s.Text = w.Text(hostile) })
	r := w.Run(hostile, study.Value{Name: "n", N: 1})
	for i := range r.Settings {
		if r.Settings[i].Name == "initial" {
			r.Settings[i].Str = true
		}
	}
	r.Claims = []study.Claim{{Expect: &dsl.Expect{Source: hostile}, Got: hostile}, {Expect: &dsl.Expect{Source: hostile}, OK: true, Vacuous: hostile}}
	sweep := reporttest.SweepOf([]string{"n"}, 2, reporttest.NoLaw)
	sweep.Name, sweep.Kept[0].Final = hostile, hostile
	f := reporttest.FileOf(r)
	f.Script.File, f.Script.Title, f.Script.About, f.Script.Clients = hostile, hostile, hostile, []string{"A", "B"}
	f.Script.Blocks = []*dsl.Block{{Kind: dsl.RunBlock, Name: hostile}}
	f.Items = append(f.Items, study.Item{Sweep: sweep})
	return f
}

// outputs lists every text that this package makes of a file.
func outputs(f *study.File, o words.Options) map[string]func(w io.Writer) error {
	var runs []*study.Run
	for _, item := range f.Items {
		if item.Run != nil {
			runs = append(runs, item.Run, item.Run)
		}
	}
	labels := []string{f.Script.File, f.Script.Title}
	grid := &matrix.Grid{Columns: slices.Collect(slices.Chunk(labels, 1)), Rows: []matrix.Row{{Name: f.Script.File, Cells: []matrix.Cell{{Final: hostile}, {Note: hostile}}}}}
	quiet := o
	quiet.Quiet = true
	return map[string]func(w io.Writer) error{
		"transcript": func(w io.Writer) error { return Transcript(w, f, o) },
		"quiet":      func(w io.Writer) error { return Transcript(w, f, quiet) },
		"sweeps":     func(w io.Writer) error { return family.SweepText(w, f, o) },
		"compare":    func(w io.Writer) error { return family.Compare(w, runs, labels, o) },
		"matrix":     func(w io.Writer) error { return matrixreport.Print(w, grid, o) },
		"list":       func(w io.Writer) error { return List(w, []*dsl.Script{f.Script}, o.Terminal) },
		"explain":    func(w io.Writer) error { return Explain(w, dsl.CodePage{Code: "D001", Text: hostile}, o.Terminal) },
		"json":       func(w io.Writer) error { return JSON(w, []*study.File{f}) },
		"csv":        func(w io.Writer) error { return family.SweepCSV(w, []*study.File{f}) },
		"markdown":   func(w io.Writer) error { return Markdown(w, f, o) },
		"compare.md": func(w io.Writer) error { return family.CompareMarkdown(w, runs, labels, o) },
		"sweeps.md":  func(w io.Writer) error { return family.SweepMarkdown(w, f, o) },
		"matrix.md":  func(w io.Writer) error { return matrixreport.Markdown(w, grid, o) },
		"diagnostics": func(w io.Writer) error {
			return Diagnostics(w, hostileDiagnostics(), hostileSources(), o.Terminal)
		},
		"diagnostics, 0": func(w io.Writer) error { return Diagnostics(w, nil, nil, page.Terminal{}) },
	}
}

func hostileDiagnostics() dsl.Diagnostics {
	end := dsl.Pos{Offset: len(hostile), Line: 1, Col: 20}
	return dsl.Diagnostics{{Code: "D001", Summary: hostile, Detail: hostile, Hint: hostile,
		Span: dsl.Span{File: hostile, Start: dsl.Pos{Offset: 2, Line: 1, Col: 3}, End: end}}}
}

func hostileSources() map[string][]byte { return map[string][]byte{hostile: []byte(hostile)} }

func TestHostileTextIsHarmless(t *testing.T) {
	for name, write := range outputs(hostileFile(), words.Options{}) {
		got := reporttest.Text(t, write)
		for i, r := range got {
			if r != '\n' && !unicode.IsPrint(r) {
				t.Errorf("%s lets %U through: …%q", name, r, got[max(0, i-20):i])
				break
			}
		}
		if strings.HasSuffix(name, ".md") && (strings.Contains(got, "<b>") || strings.Contains(got, "x\\x1b[2J\\x1b]0;t\\x07\\u202e\\u009b\\xff\\x0d\\n| #")) {
			t.Errorf("%s lets markup through:\n%s", name, got)
		}
	}
}
