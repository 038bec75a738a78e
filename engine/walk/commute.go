package walk

import (
	"dlock/engine"
	"dlock/internal/sim/walkhook"
)

// standsAlone looks for a ready piece of work of which it does not matter when in the tick it is done: it and each of the
// others leave the same world in either order. Of the n! orders of n such pieces, n of them differ only in its place, so it
// may go first and stand for n. That is sound only if every actor has one piece in this tick and none brings another.
// The piece is moved to the front of the ready ones.
func (w *Walk) standsAlone(now engine.Tick) bool {
	due := 0
	for i := range w.world.Queue {
		if w.world.Queue[i].Tick == now {
			due++
		}
	}
	if due != len(w.ready) {
		return false
	}
	// What looks harmless now may not be so after another piece has changed the lock.
	changed, known := w.touchAll(0)
	if known && changed != 0 {
		_, known = w.touchAll(changed)
	}
	if !known {
		return false
	}
	for i := range w.movable() {
		x, alone := w.touch[i], true
		for k := range w.touch {
			o := w.touch[k]
			alone = alone && (k == i || x.writes&(o.reads|o.writes) == 0 && x.reads&o.writes == 0)
		}
		if alone {
			w.ready[0], w.ready[i] = w.ready[i], w.ready[0]
			return true
		}
	}
	return false
}

// movable returns how many of the ready pieces may be taken without a fork.
func (w *Walk) movable() int {
	if w.reduction == walkhook.ReduceFirst {
		return 1
	}
	return len(w.ready)
}

// touchAll fills in what the ready pieces touch if some locks may change in this tick, and returns the locks that they change.
func (w *Walk) touchAll(changing things) (changed things, known bool) {
	w.touch = w.touch[:0]
	for _, r := range w.ready {
		t := w.touches(&w.world.Queue[r], changing)
		if t.more {
			return 0, false
		}
		w.touch, changed = append(w.touch, t), changed|t.writes&allLocks
	}
	return changed, changed == 0 || !w.uses.watches && !w.wakesSomebody()
}

// wakesSomebody reports whether a grant to a waiter could add work to this tick, or change the work that the waiter has in it.
func (w *Walk) wakesSomebody() bool {
	for _, queue := range w.world.Waiters {
		for _, id := range queue {
			o := &w.world.Ops[id]
			if !w.about[o.Step].prompt || w.uses.deadlines && o.Session == 0 || w.world.Clients[o.Client].PausedUntil > w.world.Queue[0].Tick {
				return true
			}
			for _, r := range w.ready {
				if it := &w.world.Queue[r]; it.Client == o.Client && !w.background(it) {
					return true
				}
			}
		}
	}
	return false
}

// touch is what a piece of work looks at and changes beside its own client. With more, it is not known.
type touch struct {
	reads, writes things
	more          bool
}

// things is a set of parts of the world, as bits: for each lock itself and who believes to have it together with whom, since a
// belief that ends before another begins is not the same as after it; and each resource.
type things uint64

const (
	allLocks   things = 1<<engine.MaxLocks - 1
	allBeliefs        = allLocks << engine.MaxLocks
)

// about is what a step names, as sets.
type about struct {
	prompt                           bool // it takes no time and nothing follows it in its tick
	promptDenial                     bool // the same if it is denied
	lock, beliefs, resource, guarded things
}

// aboutSteps lists what is the same in all states.
func aboutSteps(p *engine.Program, list []about) []about {
	list = resize(list, len(p.Steps))
	for i := range p.Steps {
		s := &p.Steps[i]
		a := about{prompt: prompt(p, s, ^uint32(0)), promptDenial: prompt(p, s, 1<<engine.Denied),
			lock: 1 << s.Lock, beliefs: 1 << (engine.MaxLocks + s.Lock), resource: 1 << (2*engine.MaxLocks + s.Of)}
		for r := range int32(p.ResourceCount()) {
			if p.GuardOf(r) == s.Lock && p.SettingsOf(s.Lock).FenceAt == engine.FenceAtGrant {
				a.guarded |= 1 << (2*engine.MaxLocks + r)
			}
		}
		list[i] = a
	}
	return list
}

// touches gives what a piece does as things stand. A client's own lease changes by nobody else's work while owners are
// checked and each client has an id of its own: then asking for it is no look at the lock.
func (w *Walk) touches(it *engine.Item, changing things) touch {
	step := it.Of
	switch it.Kind {
	case engine.ItemStep:
	case engine.ItemPoll:
		step = w.world.Trials[it.Of].Step
		if !w.open(it.Of) || it.Tick > w.world.Trials[it.Of].Until || it.Tick > w.world.Horizon {
			return touch{more: true}
		}
	default:
		return touch{more: !w.background(it)}
	}
	of, s := &w.about[step], &w.p.Steps[step]
	refused := s.Verb == engine.Acquire && changing&of.lock == 0 && !w.uses.fairness && w.refused(s, it.Tick)
	if !of.prompt && !(refused && of.promptDenial) {
		return touch{more: true}
	}
	var t touch
	set := w.p.SettingsOf(s.Lock)
	switch s.Verb {
	case engine.Acquire:
		t.reads = of.lock
		if set.Reentrant {
			t.reads |= of.beliefs // a refusal ends one
		}
		if !refused {
			t.writes = of.lock | of.beliefs | of.guarded
			t.more = s.Also.Len() > 0 || w.uses.deadlines && !s.InSession // a deadline may pass in the tick of its grant
		}
		t.more = t.more || s.InSession && !w.sessionLives(s, it.Tick) || s.Wait && (s.RetryUntil != engine.Forever || it.Tick >= w.world.Horizon)
	case engine.Release:
		t.reads = of.beliefs
		if !w.empty(s, it.Tick) {
			t.reads, t.writes = of.lock|of.beliefs, of.lock
		}
		if t.writes != 0 && w.uses.queues || w.uses.nesting { // the lock may pass on, or be downgraded
			t.writes |= of.beliefs | of.guarded
		}
	case engine.Renew:
		t.reads, t.writes = of.lock, of.lock|of.beliefs|of.guarded
		t.more = w.uses.deadlines
	case engine.Check:
		t.reads = of.lock | of.beliefs
		if w.wishes(s.Client, s.Lock) {
			t.writes = of.beliefs // a yes begins one
		}
	case engine.Read:
		t.reads = of.resource
		if set.FenceAt >= engine.FenceAtRead {
			t.writes = of.resource
		}
	case engine.Append, engine.Write, engine.Do:
		t.reads, t.writes = of.resource, of.resource
		if !w.uses.ownLease {
			t.reads |= of.lock
		}
		if set.Fencing != engine.FencingOff || s.Guards&engine.GuardLock != 0 {
			t.reads |= of.beliefs // a refusal ends one
		}
		t.more = s.Guards&^(engine.GuardVersion|engine.GuardLock|engine.GuardBefore|engine.GuardOnce) != 0 // what another guard looks at is not known here
	case engine.Connect:
		t.more = !w.background(it)
	case engine.Notice:
		t.reads = of.beliefs
	case engine.Assume:
		t.writes, t.more = of.beliefs, w.uses.nesting // an upgrade may bypass the queue
	case engine.Pause:
		t.more = w.uses.watches || w.uses.queues && w.standing(s.Client, false)
	case engine.WatchdogStop, engine.KeepaliveStop:
		t.more = w.uses.watches
	default:
		t.more = true
	}
	if w.beliefsAside {
		t.reads &^= allBeliefs
		t.writes &^= allBeliefs
	}
	return t
}

// refused tells whether an acquire would be turned away by every server it asks, now and as long as nothing changes the
// lock: then it changes nothing but its client.
func (w *Walk) refused(s *engine.Step, now engine.Tick) bool {
	if s.Steal || s.Wait || w.uses.places || !w.uses.ownLease && w.p.SettingsOf(s.Lock).Judge != engine.JudgeObserved {
		return false
	}
	for sv, end := w.parts(s.Lock); sv < end; sv++ {
		srv := &w.world.Servers[sv]
		if !w.reaches(s.Client, sv) || !srv.Held || srv.Owner == s.Owner || !w.closedAt(srv, now) {
			return false
		}
		if over, seen := w.lastSight(s.Client, sv); seen && w.world.Clients[s.Client].Clock.At(now) >= over {
			return false
		}
	}
	return true
}

// closedAt reports whether a server's lease, or the lock-delay after it, lasts beyond the start of a tick.
func (w *Walk) closedAt(s *engine.Server, now engine.Tick) bool {
	end := s.Ended
	if s.Live {
		end = s.Due
	}
	return s.Live && now < end || !w.uses.clocks && now < end+w.p.SettingsOf(s.Lock).LockDelay
}

// empty tells whether a release would find nothing of its client's to give back, and the client relies on nothing any more.
func (w *Walk) empty(s *engine.Step, now engine.Tick) bool {
	if !w.uses.ownLease || w.uses.places {
		return false
	}
	for sv, end := w.parts(s.Lock); sv < end; sv++ {
		if p := w.world.LastPromise(s.Client, sv); p != engine.None && w.rec.Promises[p].End.Tick > now {
			return false
		}
		if srv := &w.world.Servers[sv]; srv.Live && srv.Due > now && srv.Owner == w.world.Standing(s.Client, s.Lock).Owner {
			return false
		}
	}
	return true
}

// prompt tells whether a step takes no time and no step of its blocks for some outcomes may fall into its own tick.
func prompt(p *engine.Program, s *engine.Step, outcomes uint32) bool {
	for b := s.Blocks.Lo; b < s.Blocks.Hi; b++ {
		for c := p.Blocks[b].Steps.Lo; c < p.Blocks[b].Steps.Hi; c++ {
			if p.Blocks[b].On&outcomes != 0 && p.Steps[c].At < 1 {
				return false
			}
		}
	}
	return s.Messages.Len() == 0
}
