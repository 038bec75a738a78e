package why

import (
	"cmp"
	"slices"

	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/sim/horizon"
	"dlock/internal/source/numbers"
	"dlock/internal/study"
)

// VariationKind says how a nearby schedule differs from the original one.
type VariationKind uint8

// The kinds, in the order in which they are tried.
const (
	Unvaried     VariationKind = iota
	PauseLength                // a pause lasts Ticks
	HolderCrash                // the client crashes once it is granted, and the others keep asking
	DelayedWrite               // a write is sent while its client holds the lock, and takes Ticks
	LaterStep                  // a step and what follows it come Ticks later
	NewPause                   // the client pauses for Ticks before a write
	Arrival                    // all that a client does moves by Ticks
	ClockJump                  // a clock jumps by Ticks
)

// Variation describes one nearby schedule.
type Variation struct {
	Kind   VariationKind
	Step   int32 // of the original program
	Ticks  engine.Tick
	Others engine.Tick // the clients that come after the step's client arrive so much later

	was engine.Tick // PauseLength: the original length; DelayedWrite: how much earlier the write may be sent
}

// mostOfAKind bounds the nearby schedules of each kind, and mostAligned those that one step gets from the ticks of the chain.
const (
	mostOfAKind = 32
	mostAligned = 12
)

// neighbourhood collects the variations of the steps of a chain.
type neighbourhood struct {
	run    *study.Run
	events []*engine.Event
	unit   engine.Tick
	far    engine.Tick // longer than the story, and than any time that a repair sets
	out    []Variation
}

// variations lists the schedules near a run. They are the same for every repair.
func variations(run *study.Run, w *Whole) []Variation {
	rec := run.Record
	var chain []Link
	for i := range w.Chain {
		chain = append(chain, w.Chain[i].Link)
	}
	var longest engine.Tick
	for i := range w.Changes {
		if c := &w.Changes[i]; len(c.Undoes) > 0 {
			longest = max(longest, c.Change.Ticks, c.Change.Settings.LockDelay)
		}
	}
	n := neighbourhood{run: run, events: chainEvents(rec, chain), unit: numbers.Unit(rec.Program), out: []Variation{{}},
		far: min(numbers.RoundUp(numbers.Extent(rec)+longest+1), compile.MaxTick/8)}
	// After a crash the others wait whatever the lock order is, so it says nothing about a cycle.
	crashes := len(cycle(run)) < 2 && run.Audit.Counts != [len(run.Audit.Counts)]int64{}
	arrived := map[int32]bool{}
	for _, e := range n.events {
		n.vary(e)
		if e.Outcome == engine.Granted && crashes {
			n.add(Variation{Kind: HolderCrash, Step: e.Step})
		}
		if e.Client != engine.None && !arrived[e.Client] && (e.Verb == engine.Acquire || e.Verb == engine.Assume || e.Verb.Writes()) {
			if arrived[e.Client] = true; len(arrived) > 1 || len(rec.Program.Clients) == 1 {
				for _, by := range append(n.aligned(e.Client, e.Sent), n.far) {
					n.add(Variation{Kind: Arrival, Step: e.Step, Ticks: by})
				}
			}
		}
	}
	slices.SortStableFunc(n.out, func(a, b Variation) int { return cmp.Compare(a.Kind, b.Kind) })
	return n.out
}

func (n *neighbourhood) add(v Variation) {
	same := 0
	for _, o := range n.out {
		if o.Kind == v.Kind {
			same++
		}
	}
	if same < mostOfAKind && !slices.Contains(n.out, v) {
		n.out = append(n.out, v)
	}
}

// outlast adds variations that last longer than any timeout: one for rivals that keep asking, and one for those that ask once.
func (n *neighbourhood) outlast(v Variation) {
	v.Ticks = 2 * n.far
	n.add(v)
	v.Others = n.far
	n.add(v)
}

// aligned returns the shifts that put a tick just before, at or just after an event of another client, the smallest first. Results
// change only where two events change places.
func (n *neighbourhood) aligned(client int32, tick engine.Tick) []engine.Tick {
	shifts := []engine.Tick{-n.unit, n.unit}
	for _, e := range n.events {
		if by := e.At.Tick - tick; e.Client != client && max(by, -by) < n.far {
			shifts = append(shifts, by-1, by, by+1)
		}
	}
	slices.SortFunc(shifts, func(a, b engine.Tick) int { return cmp.Or(cmp.Compare(max(a, -a), max(b, -b)), cmp.Compare(a, b)) })
	shifts = slices.DeleteFunc(slices.Compact(shifts), func(by engine.Tick) bool { return by == 0 })
	return shifts[:min(len(shifts), mostAligned)]
}

func (n *neighbourhood) vary(e *engine.Event) {
	rec := n.run.Record
	switch s := &rec.Program.Steps[e.Step]; {
	case e.Verb == engine.Pause:
		end := rec.Pauses[e.Index].End
		was := end - e.At.Tick
		if i := slices.IndexFunc(n.events, func(o *engine.Event) bool { return o.Client == e.Client && o.Verb.Writes() && o.Sent >= end }); i >= 0 {
			end = n.events[i].At.Tick
		}
		for _, by := range append(n.aligned(e.Client, end), was) {
			if was+by > 0 {
				n.add(Variation{Kind: PauseLength, Step: e.Step, Ticks: was + by, was: was})
			}
		}
		n.outlast(Variation{Kind: PauseLength, Step: e.Step, was: was})
	case e.Verb.Writes():
		n.write(e)
	case s.ClockBy != 0:
		n.add(Variation{Kind: ClockJump, Step: e.Step, Ticks: 2 * n.far * engine.Tick(cmp.Compare(s.ClockBy, 0))})
	case e.Outcome == engine.Granted:
		n.overrun(e)
	}
}

// write delays a write. Only where the incident is a write that landed after the hold does the delay outlast every lease; elsewhere
// that would be another incident.
func (n *neighbourhood) write(e *engine.Event) {
	h := lastHold(n.run, e.Client, e.At)
	if h == engine.None || n.run.Audit.Holders[h].End > e.At.Tick {
		n.add(Variation{Kind: DelayedWrite, Step: e.Step, Ticks: 1})
		return
	}
	hold := &n.run.Audit.Holders[h]
	v := Variation{Kind: DelayedWrite, Step: e.Step, was: max(e.Sent-(hold.Start+hold.End)/2, 0)}
	for _, by := range append([]engine.Tick{0}, n.aligned(e.Client, e.At.Tick)...) {
		if v.Ticks = v.was + e.At.Tick - e.Sent + by; v.Ticks > 0 {
			n.add(v)
		}
	}
	if !n.released(h) {
		n.outlast(v)
		n.outlast(Variation{Kind: NewPause, Step: e.Step})
	}
}

// released reports whether a release, and not time, ended a hold.
func (n *neighbourhood) released(hold int32) bool {
	end := n.run.Audit.Holders[hold].End
	return slices.ContainsFunc(n.run.Record.Leases, func(l engine.Lease) bool {
		return l.End.Tick == end && (l.Ended == engine.ByRelease || l.Ended == engine.ByOther)
	})
}

// overrun postpones the first thing that a client does after its hold has ended: its work, or its partition, lasts longer.
func (n *neighbourhood) overrun(grant *engine.Event) {
	h := lastHold(n.run, grant.Client, grant.At)
	if h == engine.None || n.released(h) {
		return
	}
	for i := range n.run.Record.Events {
		e := &n.run.Record.Events[i]
		if e.Client == grant.Client && !e.Background && e.Sent > n.run.Audit.Holders[h].End {
			if e.Verb != engine.Acquire {
				n.outlast(Variation{Kind: LaterStep, Step: e.Step})
			}
			return
		}
	}
}

// apply returns the variation of p, which is the program of rec with or without a repair.
func (v *Variation) apply(rec *engine.Record, p *engine.Program) *engine.Program {
	if v.Kind == Unvaried {
		return p
	}
	d, s := newDraft(p), &rec.Program.Steps[v.Step]
	if v.Others > 0 {
		first := d.arrivals()
		d.arrive(v.Others, func(client int32) bool { return client != s.Client && first[client] >= first[s.Client] })
	}
	if v.Kind == Arrival {
		d.arrive(v.Ticks, func(client int32) bool { return client == s.Client })
	} else if n := d.find(s); n != nil {
		v.edit(d, n, numbers.Unit(rec.Program))
	}
	d.gateGranted(rec)
	d.renumber()
	return horizon.With(d.program(), min(p.Settings.Horizon+max(v.Ticks, 0), compile.MaxTick))
}

func (v *Variation) edit(d *draft, n *node, unit engine.Tick) {
	later := slices.DeleteFunc(n.following(), func(o *node) bool { return !o.own() })
	switch v.Kind {
	case PauseLength:
		n.PauseFor = v.Ticks
		d.shift(v.Ticks-v.was, slices.DeleteFunc(later, func(o *node) bool { return o.At < n.At+v.was })...)
	case HolderCrash:
		n.when(engine.Granted).insert(0, n.derive(engine.Crash), 0)
		for _, o := range d.all() {
			if o.Verb == engine.Acquire && o.Client != n.Client && o.Retry == 0 && !o.Wait && o.K == 0 && o.Messages.Len() == 0 {
				o.Retry = unit
			}
		}
	case DelayedWrite:
		early := d.sendEarlier(n, v.was)
		d.Messages = append(d.Messages, engine.Message{Plus: true, At: v.Ticks})
		n.Messages = engine.Span{Lo: int32(len(d.Messages)) - 1, Hi: int32(len(d.Messages))}
		d.shift(v.Ticks-early, later...)
	case LaterStep:
		d.shift(v.Ticks, append(later, n)...)
	case NewPause:
		pause := n.derive(engine.Pause)
		pause.PauseFor = v.Ticks
		n.in.insert(n.index(), pause, n.At)
		d.shift(v.Ticks, append(later, n)...)
	case ClockJump:
		if n.ClockBy != 0 {
			n.ClockBy = v.Ticks
		}
	}
}

// sendEarlier moves a write forward by at most some ticks, with the steps that it would overtake, and returns by how many. The client's
// pauses go: the write's delay takes their place.
func (d *draft) sendEarlier(write *node, ticks engine.Tick) engine.Tick {
	if ticks == 0 {
		return 0
	}
	for _, n := range d.all() {
		if n.Verb == engine.Pause && n.Client == write.Client {
			n.remove()
		}
	}
	from, to := write.At, max(write.At-ticks, 0)
	for _, n := range write.in.steps[:write.index()+1] {
		if n.Client == write.Client && n.own() && to < n.At && n.At <= from {
			n.At = to
		}
	}
	return from - to
}

// arrivals returns the tick of each client's first step.
func (d *draft) arrivals() map[int32]engine.Tick {
	first := map[int32]engine.Tick{}
	for _, n := range d.top.steps {
		if at, ok := first[n.Client]; n.own() && n.Verb != engine.Connect && (!ok || n.At < at) {
			first[n.Client] = n.At
		}
	}
	return first
}

// arrive moves everything that some clients do, and their deadlines. Connects and faults stop at tick 0.
func (d *draft) arrive(by engine.Tick, moves func(client int32) bool) {
	for _, n := range d.top.steps {
		if n.Client == engine.None || !moves(n.Client) {
			continue
		}
		if d.shift(by, n); n.Verb == engine.Connect || !n.own() {
			n.At = max(n.At, 0)
		}
		for _, o := range descend(nil, n) {
			if o.Guards&engine.GuardBefore != 0 && !o.BeforePlus {
				o.Before += by
			}
		}
	}
}
