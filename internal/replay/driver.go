package replay

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"dlock/engine"
	"dlock/internal/replay/adapter"
	"dlock/internal/sim/horizon"
)

// driver is one try of a replay. Once the processes have started, one goroutine owns all of its state.
type driver struct {
	lock     *Lock
	p        *engine.Program
	model    *engine.Record // the simulation of p; it decides how long to wait, never an outcome
	quiet    engine.Tick
	options  Options
	clock    clock
	firstTry bool

	servers    []*server
	processes  []*process
	clients    []*process // the current one of each client
	background sync.WaitGroup
	incoming   chan message
	done       <-chan struct{}

	world    engine.World
	rec      *engine.Record
	now      engine.Tick
	deadline time.Time     // for the work that is due now
	slowest  time.Duration // the longest prompt request or oversleep, as a measure of the load
	news     engine.Tick   // when something last happened that is no mere repetition
	applied  int           // events of the record whose faults were injected
	current  *engine.Step  // the last one that had its turn
	unsent   []int32       // operations
	inbox    []message     // received, and not yet given to the engine
	timers   []timer       // in order
	faults   []*messageFault
	leases   map[holding]lease
	notes    []string
	err      error // the first one; it ends the try
}

// timer is the end of a pause or a delay. It has its turn among the steps of its tick by its line.
type timer struct {
	tick  engine.Tick
	line  int32
	fire  func()
	minor bool // the story does not wait for it
}

func newDriver(l *Lock, p *engine.Program, o Options, c clock, firstTry bool) *driver {
	return &driver{lock: l, p: p, model: engine.Run(p), quiet: horizon.Quiet(p), options: o, clock: c, firstTry: firstTry,
		incoming: make(chan message, 256), rec: &engine.Record{}, leases: map[holding]lease{}}
}

func (d *driver) replay(ctx context.Context) (*Result, error) {
	dir, remove, err := adapter.TempDir()
	if err != nil {
		return nil, err
	}
	defer remove()
	ctx, cancel := context.WithCancel(ctx)
	defer d.stopCluster()
	defer cancel()
	d.done = ctx.Done()
	if err := d.startCluster(ctx, dir); err != nil {
		return nil, err
	}
	d.world.BeginRemote(d.lock.application(d.p, explicitHorizon(d.p, d.options.Until)), d.rec, d)
	if len(d.world.Queue) > 0 {
		d.now = d.world.Queue[0].Tick
	}
	d.clock.first, d.clock.start = d.now, time.Now()
	for d.err == nil && d.rec.Limit == engine.NoLimit && d.step() {
		d.injectFaults(ctx)
		d.sendRequests()
	}
	if d.checkServers(); d.err != nil {
		return nil, d.err
	}
	return d.finish(), nil
}

// step does the next piece of work or waits for it, and reports whether the story goes on.
func (d *driver) step() bool {
	d.drain()
	next, work := d.nextWork()
	if end := d.end(); next > end {
		next, work = end, nil
	}
	due := d.clock.timeOf(next)
	if work == nil && d.expectsMore() {
		due = due.Add(d.clock.tick / 3)
	}
	if wait := time.Until(due); wait > 0 {
		// Short sleeps reveal a stalled machine, on which the library may have missed a renewal.
		wake := time.Now().Add(min(wait, d.clock.tolerance()))
		d.receive(wake)
		d.slowest = max(d.slowest, time.Since(wake))
		d.checkTime(wake.Add(d.clock.tolerance()))
		return true
	}
	d.now = next
	if work == nil {
		if slices.ContainsFunc(d.rec.Trials, func(t engine.Trial) bool { return t.End == engine.TrialOpen }) {
			d.requireServers()
		}
		return false
	}
	d.extendDeadline(due)
	work()
	d.checkTime(d.deadline)
	return true
}

// nextWork returns what is due first. Within a tick, messages that have arrived come before steps.
func (d *driver) nextWork() (engine.Tick, func()) {
	next := timer{tick: engine.Forever}
	if q := d.world.Queue; len(q) > 0 {
		next = timer{tick: q[0].Tick, line: q[0].Line, fire: d.doItem}
	}
	if len(d.timers) > 0 && !next.before(d.timers[0]) {
		t := d.timers[0]
		next = timer{tick: t.tick, fire: func() { d.timers = d.timers[1:]; t.fire() }}
	}
	first := -1
	for i := range d.inbox {
		if m := &d.inbox[i]; !m.from.paused && (first < 0 || m.tick < d.inbox[first].tick) {
			first = i
		}
	}
	if first < 0 || d.inbox[first].tick > next.tick {
		return next.tick, next.fire
	}
	m := d.inbox[first]
	return max(m.tick, d.now), func() {
		d.inbox = slices.Delete(d.inbox, first, first+1)
		d.deliver(&m)
	}
}

func (t timer) before(o timer) bool { return t.tick < o.tick || t.tick == o.tick && t.line < o.line }

func (d *driver) schedule(t timer) {
	i := slices.IndexFunc(d.timers, t.before)
	if i < 0 {
		i = len(d.timers)
	}
	d.timers = slices.Insert(d.timers, i, t)
}

func (d *driver) doItem() {
	it := d.world.Remove(0)
	if !repeats(&it) {
		d.news = d.now
	}
	if it.Kind == engine.ItemStep || it.Kind == engine.ItemEvery {
		d.current = &d.p.Steps[it.Of]
	}
	d.world.Do(it)
}

// receive waits for one message.
func (d *driver) receive(until time.Time) {
	select {
	case m := <-d.incoming:
		d.accept(&m)
	case <-d.done:
		d.fail(context.Canceled)
	case <-time.After(time.Until(until)):
	}
}

func (d *driver) drain() {
	for range len(d.incoming) {
		m := <-d.incoming
		d.accept(&m)
	}
}

// await receives messages until a request is answered. With nil it uses all the time.
func (d *driver) await(r *request, until time.Time) {
	for d.err == nil && (r == nil || r.answer == nil) && time.Now().Before(until) {
		d.receive(until)
	}
	d.drain()
}

// grace returns until when the next step waits for something that may take for ever. It leaves time for the rest of the tick.
func (d *driver) grace() time.Time { return time.Now().Add(time.Until(d.deadline) * 2 / 5) }

func (d *driver) extendDeadline(from time.Time) {
	if t := from.Add(d.clock.tolerance()); t.After(d.deadline) {
		d.deadline = t
	}
}

func (d *driver) checkTime(deadline time.Time) {
	if late := time.Since(deadline); late > 0 {
		d.overrun("the replay fell %v behind", (late + d.clock.tolerance()).Round(time.Millisecond))
	}
}

func (d *driver) fail(err error) {
	if d.err == nil {
		d.err = err
	}
}

func (d *driver) overrun(format string, args ...any) {
	d.fail(fmt.Errorf("at %s, %s", d.clock.format(d.now), fmt.Sprintf(format, args...)))
}

// doubt reports what a busy machine or the library may have caused. If it recurs with a longer tick, it is taken as the library's doing.
func (d *driver) doubt(format string, args ...any) {
	if d.firstTry {
		d.overrun(format, args...)
	}
}

const maxNotes = 40

func (d *driver) note(s *engine.Step, format string, args ...any) {
	text := fmt.Sprintf("line %d: %s", d.p.Source(s.Line).Line, fmt.Sprintf(format, args...))
	if len(d.notes) >= maxNotes {
		text = "further notes are omitted"
	}
	if !slices.Contains(d.notes, text) {
		d.notes = append(d.notes, text)
	}
}
