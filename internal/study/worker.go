package study

import (
	"context"

	"dlock/audit"
	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
)

// worker computes cells one after the other in memory of its own, which it uses again for each.
type worker struct {
	*sweeper
	binder  *compile.Binder
	machine *engine.Machine
	auditor audit.Auditor
	rec     engine.Record
	rep     audit.Report
	judge   judge
	cell    []int64
	tally   tally
	covered bool   // the cell's story ends within the engine's limits
	final   string // of the cell before: neighbours often end alike
}

func newWorker(sw *sweeper) *worker {
	w := &worker{sweeper: sw, binder: sw.plan.Binder(), machine: engine.NewMachine(), cell: make([]int64, len(sw.plan.Axes))}
	w.judge = judge{rec: &w.rec, rep: &w.rep}
	w.tally.claims = make([]claimTally, len(sw.claims))
	w.tally.slices = make([][][audit.NumLaws]int64, len(sw.plan.Axes))
	for a := range sw.plan.Axes {
		if n := sw.plan.Axes[a].Len(); n <= MaxKeptCells {
			w.tally.slices[a] = make([][audit.NumLaws]int64, n)
		}
	}
	return w
}

// work does chunks until there are none left.
func (w *worker) work(ctx context.Context, out *stream) {
	for ctx.Err() == nil && w.tally.fault == nil {
		if out != nil && !out.enter(ctx) {
			return
		}
		c := w.next.Add(1) - 1
		lo := c * w.chunk
		hi := min(lo+w.chunk, w.plan.Cells)
		if lo >= hi {
			return
		}
		var cells []Cell
		switch {
		case w.kept != nil:
			cells = w.kept[lo:hi]
		case out != nil:
			cells = make([]Cell, hi-lo)
		}
		if cells != nil {
			w.furnish(cells)
		}
		done := w.doChunk(ctx, lo, hi, cells)
		if cells != nil {
			clear(cells[done:])
		}
		if out != nil {
			out.put(c, cells[:done])
		}
	}
}

// reportEvery is after how much work, a few milliseconds, a worker reports progress and checks for an interrupt.
const reportEvery = 20_000

// doChunk computes the cells from lo to hi, into cells unless that is nil, and returns how many it finished.
func (w *worker) doChunk(ctx context.Context, lo, hi int64, cells []Cell) int64 {
	i := lo
	for i < hi && ctx.Err() == nil {
		from, work := i, int64(0)
		for ; i < hi && work < reportEvery; i++ {
			var into *Cell
			if cells != nil {
				into = &cells[i-lo]
			}
			w.do(i, into)
			if w.tally.fault == nil {
				work += workOf(&w.rec)
			}
		}
		w.progress.add(i - from)
		if w.maxWork > 0 && w.progress.work.Add(work) > w.maxWork {
			w.stop(ErrWork)
		}
	}
	w.tally.done += i - lo
	return i - lo
}

// furnish gives the cells of a chunk their lists, out of one piece each.
func (w *worker) furnish(cells []Cell) {
	axes, clients := len(w.plan.Axes), len(w.plan.Clients())
	values, blocked := make([]Value, len(cells)*axes), make([]int64, len(cells)*clients)
	for i := range cells {
		cells[i].At = values[i*axes : (i+1)*axes : (i+1)*axes]
		cells[i].Blocked = blocked[i*clients : (i+1)*clients : (i+1)*clients]
	}
}

// run computes a cell into the worker's record and report.
func (w *worker) run(i int64) bool {
	w.plan.Cell(i, w.cell)
	prog, ds := w.binder.BindShort(w.cell)
	if prog == nil {
		w.tally.fault, w.tally.faultAt = ds, i
		return false
	}
	w.covered = runCell(w.binder, prog, w.machine, &w.rec)
	w.auditor.Judge(&w.rec, &w.rep)
	return true
}

func (w *worker) at(i int64) []Value {
	w.plan.Cell(i, w.cell)
	return w.plan.At(w.cell)
}

// do computes a cell and counts what is in it; into is nil if nobody wants the cell itself.
func (w *worker) do(i int64, into *Cell) {
	if !w.run(i) {
		return
	}
	t := &w.tally
	ok := false
	if w.rec.Limit != engine.NoLimit {
		if t.limited == 0 {
			t.limitedAt = i
		}
		t.limited++
	} else {
		ok = w.judgeClaims(i)
		w.countLaws(i)
		w.noteCutoff(i)
	}
	if into == nil {
		return
	}
	if len(w.rec.Program.Resources) > 0 {
		w.final = w.rec.FinalText()
	} else if !w.judge.sameValue(w.rec.Final, w.final) {
		w.final = w.judge.text(w.rec.Final)
	}
	into.Final, into.Counts, into.OK, into.Limit = w.final, w.rep.Counts, ok, w.rec.Limit
	for a := range into.At {
		into.At[a] = w.plan.Axes[a].Of(w.cell[a])
	}
	for c := range into.Blocked {
		into.Blocked[c] = int64(w.rep.Blocked[c])
	}
}

// countLaws counts the laws that are broken in a cell, over all cells and for each value of each axis.
func (w *worker) countLaws(i int64) {
	t := &w.tally
	if w.rep.Clean() {
		t.clean++
	}
	if w.rep.Counts == [audit.NumLaws]int64{} {
		t.unbroken++
		return
	}
	for l, n := range w.rep.Counts {
		if n > 0 {
			t.broken[l]++
		}
	}
	for a := len(t.slices) - 1; a >= 0; a-- {
		n := int64(w.plan.Axes[a].Len())
		if t.slices[a] != nil {
			slice := &t.slices[a][i%n]
			for l, n := range w.rep.Counts {
				if n > 0 {
					slice[l]++
				}
			}
		}
		i /= n
	}
}

func (w *worker) judgeClaims(i int64) bool {
	ok := true
	for k := range w.claims {
		c, t, v := &w.claims[k], &w.tally.claims[k], w.binder.Claim(k)
		if c.expect.Iff != nil {
			t.wasTrue = t.wasTrue || v.Iff
			t.wasFalse = t.wasFalse || !v.Iff
		}
		holds := w.judge.holds(c, v)
		if w.said[k] != nil {
			w.said[k][i] = holds == v.Iff
		}
		if !holds {
			ok = false
			if t.broken < MaxFailures {
				t.first[t.broken] = i
			}
			t.broken++
			continue
		}
		if t.meaningful || c.expect.Iff != nil {
			continue
		}
		if why := w.judge.vacuous(c, v); why == meaningful {
			t.meaningful = true
		} else if t.why == meaningful {
			t.why, t.whyAt = why, i
		}
	}
	return ok
}

// verdict makes the claim of a sweep out of what was counted. It computes the first few cells that break it once more,
// to say what was there instead.
func (w *worker) verdict(k int, t *claimTally, limited bool) Claim {
	c := &w.claims[k]
	out := Claim{Expect: c.expect, Unchecked: w.plan.Overridden, Broken: t.broken, Of: w.plan.Cells, OK: t.broken == 0 && !limited}
	out.Inconclusive = t.broken == 0 && limited
	for _, i := range t.first[:min(t.broken, MaxFailures)] {
		if w.run(i) {
			out.Cells = append(out.Cells, Failure{At: w.plan.At(w.cell), Got: w.judge.got(c, w.binder.Claim(k))})
		}
	}
	if len(out.Cells) > 0 && c.expect.Kind == dsl.ClaimLaw && c.law == audit.DoubleBelief {
		b := w.plan.Binder() // the worker's own is used again, and a run keeps its program
		w.plan.Cell(t.first[0], w.cell)
		if prog, _ := b.BindShort(w.cell); prog != nil {
			out.Cells[0].Run = judged(w.plan, b, prog, true)
		}
	}
	switch {
	case len(out.Cells) > 0:
		out.Got = out.Cells[0].Got
	case !out.OK:
	case c.expect.Iff != nil && (!t.wasTrue || !t.wasFalse):
		out.Vacuous = oneTruth.String()
	case c.expect.Iff == nil && !t.meaningful:
		out.Vacuous = t.why.String()
	}
	return out
}
