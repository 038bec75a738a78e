package report

import (
	"io"
	"testing"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/report/family"
	"dlock/internal/report/page"
	"dlock/internal/report/words"
	"dlock/internal/study"
	"dlock/internal/testutil/reporttest"
)

func BenchmarkPause(b *testing.B) {
	f := reporttest.PauseFile()
	for b.Loop() {
		if err := Transcript(io.Discard, f, words.Options{Terminal: page.Terminal{Palette: page.NewPalette(true)}}); err != nil {
			b.Fatal(err)
		}
	}
}

// BenchmarkLongRun has two clients that take turns at every tick, and a third whose writes are all refused.
func BenchmarkLongRun(b *testing.B) {
	w := reporttest.NewWorld("A", "B", "C")
	w.P.Settings.Fencing = engine.FencingOn
	every := func(s *engine.Step) { s.Repeat, s.K, s.Last, s.TTL = engine.Every, 2, 100_000, 1 }
	w.At(0, "A", engine.Acquire, every).At(1, "B", engine.Acquire, every)
	for _, c := range []string{"A", "B", "C"} {
		w.At(2, c, engine.Write, func(s *engine.Step) { every(s); s.Text = w.Text("x") })
	}
	f := reporttest.FileOf(w.Run(""))
	for b.Loop() {
		if err := Transcript(io.Discard, f, words.Options{}); err != nil {
			b.Fatal(err)
		}
	}
}

func BenchmarkSweepJSON(b *testing.B) {
	f := reporttest.SweepFile(reporttest.SweepOf([]string{"lease", "stall"}, 100, func(at []int64) map[audit.Law]int64 {
		return map[audit.Law]int64{audit.StaleWrite: at[0] % 2}
	}))
	for b.Loop() {
		if err := family.SweepJSON(io.Discard, []*study.File{f}); err != nil {
			b.Fatal(err)
		}
	}
}
