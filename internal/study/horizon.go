package study

import (
	"cmp"

	"dlock/audit"
	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/sim/horizon"
	"dlock/internal/sim/rerun"
)

// CutoffOf returns what the horizon cut off a run of b's program; nil if nothing that matters. covered is the result of b.ExtendHorizon.
func CutoffOf(b *compile.Binder, covered bool, rec *engine.Record, rep *audit.Report) *rerun.Cutoff {
	switch {
	case b.SetsHorizon():
		return cmp.Or(rerun.CheckHorizon(rec, rep, b.LastClaimTick()), rerun.Unsettled(rec))
	case covered:
		return rerun.Unsettled(rec)
	case rec.Limit != engine.NoLimit:
		return nil
	}
	return &rerun.Cutoff{At: rec.Program.Settings.Horizon}
}

// runCell runs the program that b.BindShort returned, and again if its story needs a later horizon. Most cells need one run.
func runCell(b *compile.Binder, prog *engine.Program, m *engine.Machine, rec *engine.Record) (covered bool) {
	m.Run(prog, rec)
	if !horizon.Reached(rec) {
		return true
	}
	short := prog.Settings.Horizon
	covered = b.ExtendHorizon()
	if prog.Settings.Horizon != short {
		m.Run(prog, rec)
	}
	return covered
}

// CutCell is a cell of a sweep whose result the horizon decided.
type CutCell struct {
	At     []Value
	Cutoff *rerun.Cutoff
	index  int64
}

// noteCutoff keeps the worker's first cut cell. A worker takes cells in ascending order, so one of the workers has the first of all.
func (w *worker) noteCutoff(i int64) {
	if w.tally.cut != nil {
		return
	}
	if c := CutoffOf(w.binder, w.covered, &w.rec, &w.rep); c != nil {
		w.tally.cut = &CutCell{At: w.at(i), Cutoff: c, index: i}
	}
}

// ShortHorizon is a horizon, set by the user, that may end members of a family before their story does.
type ShortHorizon struct{ At, Enough engine.Tick }

// shortHorizon compares the horizon of each slice with the estimated end of its story.
func shortHorizon(p *compile.Plan) *ShortHorizon {
	b, fam := p.Binder(), p.Family()
	if !b.SetsHorizon() {
		return nil
	}
	var short *ShortHorizon
	choice := make([]int64, len(fam.Holes()))
	for i := range fam.Slices() {
		fam.Slice(i, choice)
		prog, _ := b.BindSlice(choice) // Compile has checked every slice
		if end := horizon.Estimate(prog, b.LastClaimTick()); end > prog.Settings.Horizon && (short == nil || end > short.Enough) {
			short = &ShortHorizon{At: prog.Settings.Horizon, Enough: end}
		}
	}
	return short
}
