package why

import (
	"slices"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/study"
)

// place is where a finding is looked into: the run as the finding's lock and resource see it, and the finding as it is there. Where
// there is one lock and one resource, that is the run itself.
type place struct {
	run     *study.Run
	finding *audit.Finding
	part    *audit.Part // nil for the run itself
}

func placeOf(run *study.Run, f *audit.Finding) place {
	if f.Law == audit.Starvation || f.Law == audit.Deadlock {
		if p := run.Audit.LockPart(run.Record.AskedLast(f.Index)); p != nil { // of the locks that an acquire takes, the one that it waits for
			g := *f
			g.Index = trialOf(&p.Record.Record, f.Client, f.Line)
			return placeIn(p, &g)
		}
	}
	if p, g := run.Audit.PartOf(f); p != nil {
		return placeIn(p, g)
	}
	return place{run: run, finding: f}
}

func placeIn(p *audit.Part, f *audit.Finding) place {
	return place{run: &study.Run{Record: &p.Record.Record, Audit: &p.Report}, finding: f, part: p}
}

// whole gives links of the place as links of the run.
func (p *place) whole(run *study.Run, links []Link) []Link {
	if p.part == nil {
		return links
	}
	for i := range links {
		l := &links[i]
		if l.Kind == LinkEvent {
			l.Index = p.part.Record.From.Events[l.Index]
			continue
		}
		l.Of = run.Audit.LockPart(p.part.Record.Lock).Record.Resource
	}
	for _, l := range links {
		if l.Kind != LinkEvent {
			continue
		}
		if i := refusal(run.Record, l.Index); i != engine.None {
			e := &run.Record.Events[i]
			links = append(links, Link{Kind: LinkEvent, At: e.At, Line: e.Line, Index: i})
		}
	}
	return links
}

// refusal gives the event for which a client handed back a lock: another lock of the same acquire was refused. It is None for any
// other event.
func refusal(rec *engine.Record, event int32) int32 {
	back := &rec.Events[event]
	if back.Verb != engine.Release || !back.Background {
		return engine.None
	}
	for i := event - 1; i >= 0; i-- {
		if e := &rec.Events[i]; e.Verb == engine.Acquire && e.Client == back.Client && e.Step == back.Step {
			return i
		}
	}
	return engine.None
}

// follow gives the chain of a finding, in order of time.
func follow(run *study.Run, f *audit.Finding) []Link {
	places := []place{placeOf(run, f)}
	if f.Law == audit.Deadlock && len(run.Audit.Circle) > 0 {
		places = places[:0]
		for _, w := range run.Audit.Circle {
			p := run.Audit.LockPart(w.Lock)
			places = append(places, placeIn(p, &audit.Finding{Law: f.Law, Index: trialOf(&p.Record.Record, w.Client, w.Line)}))
		}
	}
	var links []Link
	for _, p := range places {
		t := tracer{run: p.run, rec: p.run.Record}
		t.finding(p.finding)
		links = append(links, p.whole(run, t.links)...)
	}
	slices.SortFunc(links, inOrder)
	return slices.Compact(links)
}

// trialOf gives the last trial of a client on a line.
func trialOf(rec *engine.Record, client, line int32) int32 {
	last := engine.None
	for i := range rec.Trials {
		if t := &rec.Trials[i]; t.Client == client && t.Line == line {
			last = int32(i)
		}
	}
	return last
}

// locksOf lists the locks whose own settings may undo a finding: the one that it is about, or those of a circle of waiting. It is empty
// where there are no several locks.
func locksOf(run *study.Run, f *audit.Finding) []int32 {
	if run.Record.Program.LockCount() == 1 {
		return nil
	}
	if f.Law != audit.Deadlock || len(run.Audit.Circle) == 0 {
		return []int32{f.Lock}
	}
	var locks []int32
	for _, w := range run.Audit.Circle {
		locks = append(locks, w.Lock)
	}
	slices.Sort(locks)
	return slices.Compact(locks)
}
