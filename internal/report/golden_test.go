package report

import (
	"io"
	"testing"

	"dlock/audit"
	"dlock/dsl"
	"dlock/engine"
	"dlock/internal/report/family"
	"dlock/internal/report/page"
	"dlock/internal/report/words"
	"dlock/internal/study"
	"dlock/internal/testutil/reporttest"
)

// faultyWorld has one of everything that can go wrong in it.
func faultyWorld() *reporttest.World {
	w := reporttest.NewWorld("A", "B", "worker")
	w.P.ServerIDs = []int32{2, 0, 1, 3, 4, 0}
	server := func(s *engine.Step) { s.Client, s.Servers = engine.None, engine.Span{Lo: 0, Hi: 1} }
	w.Acquire(0, "A", 8, 0)
	w.At(1, "", engine.ServerCrash, server).At(2, "", engine.ServerClock, func(s *engine.Step) { server(s); s.ClockBy = 20 })
	w.Acquire(2, "B", 10, 2)
	w.At(3, "A", engine.Check, nil)
	w.At(4, "", engine.ServerRestart, func(s *engine.Step) { server(s); s.Restart = engine.RestartEmpty })
	w.P.Messages = []engine.Message{{Plus: true, At: 7}, {Reply: true, Lost: true}}
	w.At(5, "A", engine.Append, func(s *engine.Step) { s.Text, s.Messages = w.Text("A"), engine.Span{Lo: 0, Hi: 1} })
	w.At(6, "A", engine.Renew, func(s *engine.Step) { s.TTL = 3 })
	w.At(7, "worker", engine.Cut, func(s *engine.Step) { s.Servers, s.Resource = engine.Span{Lo: 1, Hi: 5}, true })
	w.Acquire(7, "worker", 5, 0)
	w.At(9, "B", engine.Read, nil).Appends(10, "B", "B")
	w.At(11, "worker", engine.Heal, nil)
	w.At(12, "B", engine.Append, func(s *engine.Step) { s.Text, s.If = w.Text("b"), engine.CondChecked })
	w.At(13, "B", engine.Release, func(s *engine.Step) { s.Messages = engine.Span{Lo: 1, Hi: 2} })
	w.At(14, "", engine.ResourceForget, func(s *engine.Step) { s.Client = engine.None })
	return w.At(15, "A", engine.Notice, nil).At(16, "A", engine.Crash, nil)
}

// TestTexts compares whole texts with files that a person has read.
func TestTexts(t *testing.T) {
	pause := reporttest.PauseFile()
	staircase := reporttest.SweepOf([]string{"lease", "stall"}, 12, func(at []int64) map[audit.Law]int64 {
		switch {
		case at[1] > at[0]:
			return map[audit.Law]int64{audit.StaleWrite: 1, audit.LostUpdate: 1, audit.DoubleBelief: 1}
		case at[1] == at[0]:
			return map[audit.Law]int64{audit.LostUpdate: 1, audit.DoubleBelief: 1}
		}
		return nil
	})
	staircase.Claims = []study.Claim{
		{Expect: &dsl.Expect{Source: "expect no lost-update", Span: dsl.Span{Start: dsl.Pos{Line: 4}}}, Got: "lost-update 1", Broken: 78, Of: 120,
			Cells: []study.Failure{{At: staircase.Kept[0].At, Got: "lost-update 1"}}, Replay: "dlock run a.dlk --run s --set lease=0 --set stall=0"},
		{Expect: &dsl.Expect{Source: "expect no overlap"}, OK: true, Vacuous: "no two clients ever asked one server"},
	}
	row := reporttest.SweepOf([]string{"servers"}, 4, func(at []int64) map[audit.Law]int64 {
		return map[audit.Law]int64{audit.StaleWrite: at[0] % 2}
	})
	cube := reporttest.SweepOf([]string{"a", "b", "c"}, 2, func(at []int64) map[audit.Law]int64 {
		return map[audit.Law]int64{audit.Overlap: at[0] * at[2]}
	})
	runs := []*study.Run{reporttest.PauseRun("", engine.FencingOff), reporttest.PauseRun("", engine.FencingOn)}
	labels := []string{"fencing=off", "fencing=on"}
	reporttest.SameAsFiles(t, map[string]func(w io.Writer) error{
		"pause.txt": func(w io.Writer) error { return Transcript(w, pause, words.Options{}) },
		"pause.colour.txt": func(w io.Writer) error {
			return Transcript(w, pause, words.Options{Terminal: page.Terminal{Palette: page.NewPalette(true)}})
		},
		"pause.quiet.txt": func(w io.Writer) error { return Transcript(w, pause, words.Options{Quiet: true}) },
		"pause.md":        func(w io.Writer) error { return Markdown(w, pause, words.Options{}) },
		"faults.txt": func(w io.Writer) error {
			return Transcript(w, reporttest.FileOf(faultyWorld().Run("")), words.Options{})
		},
		"sweeps.txt": func(w io.Writer) error {
			return family.SweepText(w, reporttest.SweepFile(row, staircase, cube), words.Options{})
		},
		"sweeps.md": func(w io.Writer) error {
			return family.SweepMarkdown(w, reporttest.SweepFile(row, staircase, cube), words.Options{})
		},
		"sweeps.csv":  func(w io.Writer) error { return family.SweepCSV(w, []*study.File{reporttest.SweepFile(row, cube)}) },
		"compare.txt": func(w io.Writer) error { return family.Compare(w, runs, labels, words.Options{}) },
		"compare.small.txt": func(w io.Writer) error {
			return family.Compare(w, runs, labels, words.Options{Terminal: page.Terminal{Width: 60}})
		},
		"compare.md": func(w io.Writer) error { return family.CompareMarkdown(w, runs, labels, words.Options{}) },
	})
}
