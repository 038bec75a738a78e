package why

import (
	"slices"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/source/numbers"
	"dlock/internal/source/stepfield"
	"dlock/internal/study"
)

// editor makes one repair in a draft.
type editor struct {
	*draft
	change      *Change
	run         *study.Run
	step, other *node // those that the change names
}

var edits = map[ChangeKind]func(*editor){
	Watchdog:     (*editor).setLeases,
	Keepalive:    (*editor).setLeases,
	LongerTTL:    (*editor).setLeases,
	ShorterTTL:   (*editor).setLeases,
	OwnID:        (*editor).separateOwners,
	OwnSession:   (*editor).separateOwners,
	AddRelease:   (*editor).addRelease,
	RetryRelease: (*editor).addRelease,
	ExitRelease:  (*editor).addRelease,
	LateRelease:  (*editor).moveRelease,
	LockOrder:    (*editor).orderLocks,
	ReadLocked:   (*editor).moveRead,
	TakeLock:     (*editor).takeLock,
	Retry:        (*editor).retryForever,
	IfGranted:    func(e *editor) { e.step.gate(0) },
	NoRecreate:   func(e *editor) { e.step.Recreate = false },
	Drop:         func(e *editor) { e.step.remove() },
}

// program returns the program of a run with the change made.
func (c *Change) program(run *study.Run) *engine.Program {
	p := run.Record.Program
	edit := edits[c.Kind]
	if edit == nil {
		return c.apply(p)
	}
	d := newDraft(p)
	parts := []Change{*c}
	if c.Line == 0 && (c.Kind == ReadLocked || c.Kind == LateRelease) {
		parts = everywhere(run, c.Kind)
	}
	for i := range parts {
		part := &parts[i]
		if e := (editor{d, part, run, d.find(&p.Steps[part.step]), d.find(&p.Steps[part.other])}); part.Line == 0 || e.step != nil && e.other != nil {
			edit(&e)
		}
	}
	if c.Gated {
		d.gateGranted(run.Record)
	}
	return d.program()
}

// setLeases changes every lease of one ttl, since clients usually share their configuration.
func (e *editor) setLeases() {
	c := e.change
	for _, n := range e.all() {
		switch {
		case n.TTL != c.ttl || n.InSession || n.Verb != engine.Acquire && n.Verb != engine.Connect && n.Verb != engine.Renew:
		case c.Kind == LongerTTL:
			n.TTL = c.Ticks
		case c.Kind == ShorterTTL:
			if n.TTL = c.Ticks; n.Watchdog > c.Ticks/3 || c.ttl == engine.Forever && n.Verb == engine.Connect {
				n.Watchdog = fraction(c.Ticks, 1, 3)
			}
		case n.Verb != engine.Renew:
			n.Watchdog = c.Ticks
		}
	}
}

func (e *editor) retryForever() {
	stepfield.SetRetry(&e.step.Step, e.change.Ticks)
	e.step.RetryUntil = engine.Forever
}

func (e *editor) separateOwners() {
	p := e.run.Record.Program
	shared, connects := sharedOwners(p), map[int32]bool{}
	for _, n := range e.all() {
		connects[n.Client] = connects[n.Client] || n.Verb == engine.Connect
	}
	for _, n := range e.all() {
		if n.InSession && shared[n.Owner] && !connects[n.Client] {
			connect, like := n.derive(engine.Connect), leaseStep(p, &n.Step)
			connect.Lock, connect.TTL, connect.Watchdog, connects[n.Client] = 0, like.TTL, like.Watchdog, true
			n.in.insert(n.index(), connect, n.At)
		}
	}
	e.Sessions = nil
	for _, n := range e.all() {
		if shared[n.Owner] && n.own() && (connects[n.Client] || !n.Verb.OfSession() && n.Verb != engine.KeepaliveStop) {
			n.Owner, n.As = n.Client, false
		} else if shared[n.Owner] && n.As {
			n.remove() // it only served another client's session
		}
		if n.Verb == engine.Connect {
			e.Sessions = append(e.Sessions, n.Owner)
		}
	}
	slices.Sort(e.Sessions)
	e.Sessions = slices.Compact(e.Sessions)
}

func (e *editor) addRelease() {
	for lock := range e.LocksOf(&e.other.Step) {
		n, release := e.step, e.step.derive(engine.Release)
		switch release.Lock = lock; {
		case e.change.Kind == ExitRelease:
			n.in.insert(n.index(), release, n.At)
		case n != e.other:
			n.in.insert(n.index()+1, release, max(n.At, n.Last)+e.change.Ticks)
		case e.change.outcome == engine.Granted:
			n.when(engine.Granted).push(release, e.change.Ticks)
		default:
			n.when(engine.Denied).push(release, e.change.Ticks)
		}
	}
}

func (e *editor) moveRelease() {
	release, write := e.step, e.other
	if slices.Contains(descend(nil, release), write) {
		return
	}
	release.remove()
	release.Line = write.Line // which orders it within a tick
	write.in.insert(write.index()+1, release, max(write.At, write.Last)+e.change.Ticks+1)
}

// moveRead reads first thing after the grant. The old read stays if other steps depend on it.
func (e *editor) moveRead() {
	read := e.other.derive(engine.Read)
	read.Of, read.Lock = e.step.Of, e.step.Lock
	if e.step.Verb == engine.Read && len(e.step.blocks) == 0 {
		e.step.remove()
	}
	e.other.when(engine.Granted).insert(0, read, 0)
}

func (e *editor) takeLock() {
	n, acquire := e.step, e.step.derive(engine.Acquire)
	acquire.Lock, acquire.TTL = e.other.Lock, leaseStep(e.run.Record.Program, &e.other.Step).TTL
	n.in.insert(n.index(), acquire, n.At)
	if n.Verb == engine.Assume {
		n.remove()
	}
	acquire.gate(0)
}

// orderLocks makes the clients of a cycle take their locks in the order of declaration.
func (e *editor) orderLocks() {
	circle := cycle(e.run)
	for i, w := range circle {
		first, second := e.pair(w, circle[(i+len(circle)-1)%len(circle)].Lock)
		if first == nil || second == nil || slices.Contains(descend(nil, second), first) {
			continue
		}
		second.gate(0)
		if first.in == second.in {
			first.gate(0)
			first.when(engine.Granted).push(second, max(second.At-first.At, 0))
		}
		if first.Retry == 0 && !first.Wait {
			first.Retry, first.Wait = second.Retry, second.Wait
		}
		if first.Lock > second.Lock {
			e.swapLocks(first, second)
		}
		e.releaseAfter(second, second.Lock, first.Lock)
	}
}

// pair returns the acquire by which a waiting client got the lock that it holds, and the one in which it waits.
func (e *editor) pair(w audit.Wait, held int32) (first, second *node) {
	for _, n := range e.all() {
		switch {
		case n.Verb != engine.Acquire || n.Client != w.Client:
		case n.Line == w.Line:
			second = n
		case n.Lock == held && (first == nil || second == nil):
			first = n
		}
	}
	return first, second
}

// swapLocks takes the inner lock first. The other one follows at once, since the work in between needs it.
func (e *editor) swapLocks(outer, inner *node) {
	outer.Lock, inner.Lock, outer.Shared, inner.Shared = inner.Lock, outer.Lock, inner.Shared, outer.Shared
	work := inner.when(engine.Granted)
	for _, n := range work.steps {
		n.At += inner.At
	}
	for _, n := range slices.Clone(inner.in.steps) {
		if n != inner && inner.in.on != 0 {
			work.push(n, n.At)
		}
	}
	inner.At = 0
}

// releaseAfter adds the releases that a schedule leaves out because its client never got that far.
func (e *editor) releaseAfter(acquire *node, locks ...int32) {
	var end engine.Tick
	for _, n := range descend(nil, acquire)[1:] {
		end += n.At
	}
	for _, lock := range locks {
		if !slices.ContainsFunc(e.all(), func(n *node) bool {
			return n.Verb == engine.Release && n.Client == acquire.Client && slices.Contains(slices.Collect(e.LocksOf(&n.Step)), lock)
		}) {
			release := acquire.derive(engine.Release)
			release.Lock = lock
			acquire.when(engine.Granted).push(release, end+numbers.Unit(e.run.Record.Program))
		}
	}
}
