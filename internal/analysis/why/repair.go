package why

import (
	"slices"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/source/numbers"
	"dlock/internal/study"
)

// The repairs to what clients do.
const (
	Watchdog     ChangeKind = "watchdog every"
	Keepalive    ChangeKind = "keepalive every"
	LongerTTL    ChangeKind = "longer ttl"
	ShorterTTL   ChangeKind = "shorter ttl"
	Retry        ChangeKind = "retry every"
	LockOrder    ChangeKind = "one lock order"
	ReadLocked   ChangeKind = "read after the grant"
	OwnID        ChangeKind = "an owner id per client"
	OwnSession   ChangeKind = "a session per client"
	AddRelease   ChangeKind = "add a release"
	RetryRelease ChangeKind = "release again"
	ExitRelease  ChangeKind = "release before exiting"
	LateRelease  ChangeKind = "release after the write"
	IfGranted    ChangeKind = "go on only if granted"
	TakeLock     ChangeKind = "acquire first"
	NoRecreate   ChangeKind = "no recreate"
	Drop         ChangeKind = "drop"
)

// mostLines bounds how many lines are edited or tested one by one.
const mostLines = 32

// proposer collects the repairs that fit an answer. Whether they help is for the reruns to show.
type proposer struct {
	run *study.Run
	rec *engine.Record
	out []Change
}

func repairs(run *study.Run, a *Answer) []Change {
	p := proposer{run: run, rec: run.Record}
	if len(cycle(run)) > 1 {
		p.add(Change{Kind: LockOrder})
	}
	if shared := sharedOwners(p.rec.Program); slices.ContainsFunc(p.rec.Program.Sessions, func(id int32) bool { return shared[id] }) {
		p.add(Change{Kind: OwnSession})
	} else if len(shared) > 0 {
		p.add(Change{Kind: OwnID})
	}
	for _, e := range chainEvents(p.rec, a.Chain) {
		switch s := &p.rec.Program.Steps[e.Step]; {
		case e.Verb == engine.Acquire:
			p.acquire(a, e)
		case e.Verb.Writes() && e.Index >= 0:
			p.write(e)
		case s.Recreate:
			p.at(e.Step, Change{Kind: NoRecreate})
		case e.Verb == engine.Assume:
			p.takeLock(e)
		}
		if !e.Background && optional(e.Verb) {
			p.at(e.Step, Change{Kind: Drop, Verb: e.Verb})
		}
	}
	for _, kind := range [...]ChangeKind{ReadLocked, LateRelease} {
		if slices.ContainsFunc(p.out, func(c Change) bool { return c.Kind == kind }) && len(everywhere(run, kind)) > 1 {
			p.add(Change{Kind: kind})
		}
	}
	return p.out
}

// everywhere lists the repairs of a kind for all writes of a run, since clients usually run the same code.
func everywhere(run *study.Run, kind ChangeKind) []Change {
	p, seen := proposer{run: run, rec: run.Record}, map[int32]bool{}
	for i := range p.rec.Events {
		if e := &p.rec.Events[i]; e.Outcome != engine.Sent && e.Verb.Writes() && e.Index >= 0 && !seen[e.Step] && len(seen) < mostLines {
			seen[e.Step] = true
			p.write(e)
		}
	}
	return slices.DeleteFunc(p.out, func(c Change) bool { return c.Kind != kind })
}

// optional reports whether a verb is a choice of a client or an operator. Nobody can repair a system by leaving out a crash.
func optional(v engine.Verb) bool {
	return slices.Contains([]engine.Verb{engine.Release, engine.Renew, engine.Assume, engine.WatchdogStop, engine.KeepaliveStop, engine.Disconnect, engine.ServerRevoke}, v)
}

// chainEvents returns the last event of each step and verb of a chain, for at most mostLines of them.
func chainEvents(rec *engine.Record, chain []Link) []*engine.Event {
	var out []*engine.Event
	for _, l := range chain {
		if l.Kind != LinkEvent {
			continue
		}
		e := &rec.Events[l.Index]
		if i := slices.IndexFunc(out, func(o *engine.Event) bool { return o.Step == e.Step && o.Verb == e.Verb }); i >= 0 {
			out[i] = e
		} else if len(out) < mostLines {
			out = append(out, e)
		}
	}
	return out
}

func (p *proposer) add(c Change) {
	if c.Lock, c.Settings = engine.None, p.rec.Program.Settings; !slices.Contains(p.out, c) {
		p.out = append(p.out, c)
	}
}

func (p *proposer) at(step int32, c Change) {
	c.step, c.Line = step, p.rec.Program.Steps[step].Line
	p.add(c)
}

// last returns a client's last event that fits; nil if none does.
func (p *proposer) last(client int32, fits func(*engine.Event) bool) *engine.Event {
	for i := len(p.rec.Events) - 1; i >= 0; i-- {
		if e := &p.rec.Events[i]; e.Client == client && !e.Background && fits(e) {
			return e
		}
	}
	return nil
}

// acquire proposes other terms for the lease that an acquire got, or another reaction to its denial.
func (p *proposer) acquire(a *Answer, e *engine.Event) {
	prog := p.rec.Program
	s, unit := &prog.Steps[e.Step], numbers.Unit(prog)
	waits := a.Harm >= LongWait || a.Finding.Law.Kind() == audit.Liveness
	if e.Outcome != engine.Granted && !waits {
		p.at(e.Step, Change{Kind: IfGranted})
	}
	if a.Harm >= LongWait && !s.Wait && (e.Outcome == engine.Denied && a.Harm == FailedClaim || s.Retry > unit) {
		p.at(e.Step, Change{Kind: Retry, Ticks: unit})
	}
	i := slices.IndexFunc(p.rec.Leases, func(l engine.Lease) bool {
		return (l.Line == s.Line || e.Index >= 0 && p.rec.Attempts[e.Index].Again && l.Client == s.Client) &&
			l.Start.Tick < a.Finding.T && l.Ended != engine.ByRelease && l.Ended != engine.ByHandback
	})
	if i < 0 {
		return
	}
	if waits && len(cycle(p.run)) < 2 || a.Harm.is(audit.DoubleBelief) {
		p.release(e)
	}
	lease, renewal := leaseStep(prog, s), Watchdog
	if s.InSession {
		renewal = Keepalive
	}
	ttl := lease.TTL
	if waits && (ttl != engine.Forever || s.InSession) {
		short := min(ttl, a.Finding.T-p.rec.Leases[i].Start.Tick)
		if a.Stall > 0 {
			short = min(short, a.Stall)
		}
		if short = fraction(short, 1, 3); short < ttl {
			p.add(Change{Kind: ShorterTTL, Ticks: short, ttl: ttl})
		}
	}
	if ttl == engine.Forever || waits && a.Harm != FailedClaim || p.rec.Leases[i].End.Tick > a.Finding.T {
		return
	}
	if period := fraction(ttl, 1, 3); lease.Watchdog == 0 || lease.Watchdog > ttl/3+1 {
		p.add(Change{Kind: renewal, Ticks: period, ttl: ttl})
	}
	for _, longer := range [...]engine.Tick{2 * ttl, 2 * ttl * (numbers.Extent(p.rec)/max(ttl, 1) + 1)} {
		p.add(Change{Kind: LongerTTL, Ticks: max(longer, 1), ttl: ttl})
	}
}

// fraction returns a part of a duration, at least 1, rounded down to a number that people would write.
func fraction(t, numerator, denominator engine.Tick) engine.Tick {
	t = t * numerator / denominator
	for _, step := range [...]engine.Tick{60_000, 1000, 100} {
		if t >= 2*step {
			return t / step * step
		}
	}
	return max(t, 1)
}

// leaseStep returns the step that has the ttl and the renewals of an acquire: itself, or the connect of its session.
func leaseStep(p *engine.Program, acquire *engine.Step) *engine.Step {
	for i := range p.Steps {
		s := &p.Steps[i]
		if acquire.InSession && s.Verb == engine.Connect && (acquire.As && s.Owner == acquire.Owner || !acquire.As && s.Client == acquire.Client) {
			return s
		}
	}
	return acquire
}

// release proposes a release at the end of the work that follows an acquire whose lease was never released.
func (p *proposer) release(acquire *engine.Event) {
	end, unit := acquire, numbers.Unit(p.rec.Program)
	var healed engine.Tick
	hindered := false
	for i := range p.rec.Events {
		e := &p.rec.Events[i]
		if e.Verb == engine.ServerRestart || e.Verb == engine.Heal && e.Client == acquire.Client {
			healed = e.At.Tick
		}
		if e.Client != acquire.Client || e.Background || !acquire.At.Before(e.At) {
			continue
		}
		if e.Verb == engine.Crash || e.Verb == engine.ClientRestart {
			p.at(e.Step, Change{Kind: ExitRelease, other: acquire.Step})
			return
		}
		hindered = hindered || e.Verb == engine.Cut || e.Verb == engine.Pause || e.Verb == engine.WatchdogStop || e.Verb == engine.KeepaliveStop
		if e.Verb.AtResource() || e.Verb == engine.Release || e.Verb == engine.Renew || e.Verb == engine.Notice {
			end = e
		}
	}
	steps := p.rec.Program.Steps
	switch {
	case end.Verb == engine.Release && steps[end.Step].Lock == steps[acquire.Step].Lock:
		p.at(end.Step, Change{Kind: RetryRelease, other: acquire.Step, Ticks: max(healed-end.Sent, 0) + 1})
	case end == acquire && hindered: // a leader has no end of its work
	case end == acquire:
		p.at(end.Step, Change{Kind: AddRelease, other: acquire.Step, outcome: end.Outcome, Ticks: unit})
	default:
		p.at(end.Step, Change{Kind: AddRelease, other: acquire.Step, Ticks: end.At.Tick - end.Sent})
	}
}

// write proposes to bring a write, and the read that it is based on, under the lock.
func (p *proposer) write(e *engine.Event) {
	w, steps := &p.rec.Writes[e.Index], p.rec.Program.Steps
	grant := p.last(e.Client, func(o *engine.Event) bool {
		return o.Outcome == engine.Granted && o.At.Before(w.Sent) && p.rec.Attempts[o.Index].Lock == steps[e.Step].Lock
	})
	if grant == nil {
		p.takeLock(e)
		return
	}
	switch read := lastRead(p.rec, w); {
	case read != engine.None && p.rec.Events[read].At.Before(grant.At):
		p.at(p.rec.Events[read].Step, Change{Kind: ReadLocked, other: grant.Step})
	case read == engine.None && (e.Verb == engine.Append || w.Reason == engine.ReasonVersion):
		p.at(e.Step, Change{Kind: ReadLocked, other: grant.Step})
	}
	if release := p.last(e.Client, func(o *engine.Event) bool {
		return o.Verb == engine.Release && grant.At.Before(o.At) && o.At.Before(w.Applied)
	}); release != nil {
		p.at(release.Step, Change{Kind: LateRelease, other: e.Step, Ticks: e.At.Tick - e.Sent})
	}
}

// takeLock proposes that a client which never asks for a lock does so like the others.
func (p *proposer) takeLock(e *engine.Event) {
	steps := p.rec.Program.Steps
	asks := func(s engine.Step) bool { return s.Verb == engine.Acquire && s.Lock == steps[e.Step].Lock }
	if i := slices.IndexFunc(steps, asks); i >= 0 && p.last(e.Client, func(o *engine.Event) bool { return asks(steps[o.Step]) }) == nil {
		first := slices.IndexFunc(steps, func(s engine.Step) bool {
			return s.Client == e.Client && (s.Verb.AtResource() || s.Verb == engine.Assume)
		})
		p.at(int32(first), Change{Kind: TakeLock, other: int32(i)})
	}
}

// sharedOwners returns the owner ids under which several clients act.
func sharedOwners(p *engine.Program) map[int32]bool {
	user, shared := map[int32]int32{}, map[int32]bool{}
	for i := range p.Steps {
		if s := &p.Steps[i]; s.Verb == engine.Acquire || s.Verb == engine.Connect || s.As {
			if client, ok := user[s.Owner]; ok && client != s.Client {
				shared[s.Owner] = true
			}
			user[s.Owner] = s.Client
		}
	}
	return shared
}
