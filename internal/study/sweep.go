package study

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"

	"dlock/audit"
	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
)

// Cells are dealt out in chunks: large enough that dealing costs nothing, small enough that all workers end together.
const (
	maxChunk      = 512
	chunksPerJob  = 16
	chunksWaiting = 4 // per job: how far the workers may run ahead of Options.Each
)

// sweeper is what the workers of one sweep share.
type sweeper struct {
	plan     *compile.Plan
	claims   []statement
	chunk    int64
	next     atomic.Int64 // the chunk to deal out
	kept     []Cell       // all of them, or none
	said     [][]bool     // by claim and cell, whether what it says is so; nil where nobody asks
	progress *progress
	maxWork  int64
	stop     context.CancelCauseFunc
}

// sweep computes every cell. Which worker does which cell changes nothing: counts add up in any order, and what names
// cells goes by their numbers.
func sweep(ctx context.Context, p *compile.Plan, o Options, keep bool, progress *progress) (*Sweep, error) {
	s := &Sweep{Name: p.Name, Line: p.Line, Axes: axesOf(p), Clients: p.Clients(), Cells: p.Cells, Beside: audit.Beside(p.Outline()),
		Millis: p.Outline().Millis, Settings: fixedSettings(p)}
	jobs := int64(max(o.Jobs, 1))
	sw := &sweeper{plan: p, claims: statements(p), progress: progress, maxWork: o.MaxWork}
	sw.said = noted(p, sw.claims, keep)
	sw.chunk = min(max(p.Cells/(jobs*chunksPerJob), 1), maxChunk)
	jobs = min(jobs, (p.Cells+sw.chunk-1)/sw.chunk)
	if keep {
		s.Kept = make([]Cell, p.Cells)
		sw.kept = s.Kept
	}
	workers := make([]*worker, jobs)
	for i := range workers {
		workers[i] = newWorker(sw)
	}
	var stream *stream
	var joined stretcher
	switch {
	case s.Kept != nil:
	case o.Each != nil:
		stream = newStream(int(jobs)*chunksWaiting, o.Each)
	case len(s.Axes) == 1:
		stream = newStream(int(jobs)*chunksWaiting, joined.add)
	}
	// A worker that panics stops the others, which may be waiting for the chunk that it had.
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	sw.stop = stop
	var wg sync.WaitGroup
	for _, w := range workers {
		wg.Go(func() {
			if err := guarded(func() { w.work(ctx, stream) }); err != nil {
				stop(err)
			}
		})
	}
	wg.Wait()
	total := workers[0].tally
	for _, w := range workers[1:] {
		total.merge(&w.tally)
	}
	if ctx.Err() != nil {
		return nil, sw.stopped(s, &total, o.Each, context.Cause(ctx))
	}
	if total.fault != nil {
		return nil, &ScriptError{total.fault}
	}
	if o.Each != nil {
		for i := range s.Kept {
			o.Each(s.Kept[i])
		}
	}
	if !joined.many {
		s.Stretches = joined.out
	}
	s.Broken, s.Clean, s.Unbroken, s.Limited = total.broken, total.clean, total.unbroken, total.limited
	for a := range s.Axes {
		s.Axes[a].Broken = total.slices[a]
	}
	s.Cut = total.cut
	if total.limited > 0 {
		s.LimitedAt = workers[0].at(total.limitedAt)
	}
	proposer := proposer{plan: p}
	for i := range sw.claims {
		c := workers[0].verdict(i, &total.claims[i], total.limited > 0)
		if sw.said[i] != nil && c.Broken > 0 && total.limited == 0 {
			c.Proposed = proposer.propose(i, c.Expect, sw.said[i])
		}
		s.Claims = append(s.Claims, c)
	}
	if o.Samples {
		s.Samples = samples(p, s.Kept)
	}
	return s, nil
}

// samples runs the first cell for each law that is the gravest one in some cell, and the first one that breaks none.
func samples(p *compile.Plan, cells []Cell) []Sample {
	var out []Sample
	var seen [audit.NumLaws + 1]bool
	for i := range cells {
		l := gravest(&cells[i].Counts)
		if seen[l] || cells[i].Limit != engine.NoLimit {
			continue
		}
		seen[l] = true
		b, at := p.Binder(), make([]int64, len(p.Axes))
		p.Cell(int64(i), at)
		if prog, _ := b.BindShort(at); prog != nil { // it was run before
			out = append(out, Sample{i, judged(p, b, prog, true)})
		}
	}
	return out
}

// gravest gives the gravest law that is broken, audit.NumLaws for none.
func gravest(counts *[audit.NumLaws]int64) audit.Law {
	found := audit.NumLaws
	for l := range audit.NumLaws {
		if counts[l] > 0 && (found == audit.NumLaws || l.Rank() < found.Rank()) {
			found = l
		}
	}
	return found
}

func axesOf(p *compile.Plan) []Axis {
	axes := make([]Axis, len(p.Axes))
	for i := range p.Axes {
		a := &p.Axes[i]
		axes[i] = Axis{Name: a.Name, Values: make([]Value, a.Len())}
		for k := range axes[i].Values {
			axes[i].Values[k] = a.Value(k)
		}
	}
	return axes
}

// tally is what one worker counted.
type tally struct {
	broken    [audit.NumLaws]int64
	slices    [][][audit.NumLaws]int64 // by axis and value; nil for an axis that is too long
	done      int64
	clean     int64
	unbroken  int64
	limited   int64
	limitedAt int64
	cut       *CutCell
	claims    []claimTally
	fault     dsl.Diagnostics
	faultAt   int64
}

// claimTally is what one worker saw of a claim.
type claimTally struct {
	broken            int64
	first             [MaxFailures]int64 // the lowest cells that break it
	meaningful        bool               // it could have failed in some cell
	why               vacuity            // and why it could not in whyAt, the lowest of the others
	whyAt             int64
	wasTrue, wasFalse bool // values of its condition
}

func (t *tally) merge(o *tally) {
	for l := range t.broken {
		t.broken[l] += o.broken[l]
	}
	for a := range t.slices {
		for v := range t.slices[a] {
			for l := range t.slices[a][v] {
				t.slices[a][v][l] += o.slices[a][v][l]
			}
		}
	}
	t.done += o.done
	t.clean += o.clean
	t.unbroken += o.unbroken
	if o.limited > 0 && (t.limited == 0 || o.limitedAt < t.limitedAt) {
		t.limitedAt = o.limitedAt
	}
	t.limited += o.limited
	if o.cut != nil && (t.cut == nil || o.cut.index < t.cut.index) {
		t.cut = o.cut
	}
	if o.fault != nil && (t.fault == nil || o.faultAt < t.faultAt) {
		t.fault, t.faultAt = o.fault, o.faultAt
	}
	for i := range t.claims {
		t.claims[i].merge(&o.claims[i])
	}
}

func (t *claimTally) merge(o *claimTally) {
	first := slices.Concat(t.first[:min(t.broken, MaxFailures)], o.first[:min(o.broken, MaxFailures)])
	slices.Sort(first)
	copy(t.first[:], first)
	t.broken += o.broken
	t.meaningful = t.meaningful || o.meaningful
	if o.why != meaningful && (t.why == meaningful || o.whyAt < t.whyAt) {
		t.why, t.whyAt = o.why, o.whyAt
	}
	t.wasTrue, t.wasFalse = t.wasTrue || o.wasTrue, t.wasFalse || o.wasFalse
}

// stream hands chunks on in order. A worker enters before it takes a chunk, and only so many chunks are inside at a time:
// the memory does not grow with the cells.
type stream struct {
	room    chan struct{}
	mu      sync.Mutex
	waiting map[int64][]Cell
	next    int64
	each    func(Cell)
}

func newStream(room int, each func(Cell)) *stream {
	return &stream{room: make(chan struct{}, room), waiting: map[int64][]Cell{}, each: each}
}

func (s *stream) enter(ctx context.Context) bool {
	select {
	case s.room <- struct{}{}:
		return true
	case <-ctx.Done():
		return false
	}
}

// put gives a chunk in, and hands on every chunk whose turn has come.
func (s *stream) put(chunk int64, cells []Cell) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.waiting[chunk] = cells
	for {
		ready, ok := s.waiting[s.next]
		if !ok {
			return
		}
		delete(s.waiting, s.next)
		s.next++
		<-s.room
		for _, c := range ready {
			s.each(c)
		}
	}
}

// progress adds up what is done over all workers.
type progress struct {
	mu          sync.Mutex
	done, total int64
	work        atomic.Int64 // of all sweeps, where there is a limit
	tell        func(done, total int64)
}

func newProgress(tell func(done, total int64), plans []*compile.Plan) *progress {
	p := &progress{tell: tell}
	for _, plan := range plans {
		p.total += plan.Cells
	}
	return p
}

func (p *progress) add(n int64) {
	if p.tell == nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.done += n
	p.tell(p.done, p.total)
}

// fixedSettings returns the settings that no axis changes.
func fixedSettings(p *compile.Plan) []Value {
	b, cell := p.Binder(), make([]int64, len(p.Axes))
	p.Cell(0, cell)
	if prog, _ := b.BindShort(cell); prog == nil {
		return nil // the worker of the first cell reports the error
	}
	return slices.DeleteFunc(b.Settings(), func(v Value) bool { return p.Varies(v.Name) })
}
