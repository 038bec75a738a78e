package walk

import "dlock/engine"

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
	w.touch = w.touch[:0]
	for _, r := range w.ready {
		t := w.touches(&w.world.Queue[r])
		if t.more {
			return false
		}
		w.touch = append(w.touch, t)
	}
	for i := range w.touch {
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

// touch is what a piece of work looks at and changes beside its own client. With more, it is not known.
type touch struct {
	reads, writes things
	more          bool
}

// things is a set of parts of the world, as bits: for each lock itself and who believes to have it together with whom, since a
// belief that ends before another begins is not the same as after it; and each resource.
type things uint64

const allBeliefs things = (1<<engine.MaxLocks - 1) << engine.MaxLocks

// about is what a step names, as sets.
type about struct {
	prompt                           bool // it takes no time and nothing follows it in its tick
	lock, beliefs, resource, guarded things
}

// aboutSteps lists what is the same in all states.
func aboutSteps(p *engine.Program, list []about) []about {
	list = resize(list, len(p.Steps))
	for i := range p.Steps {
		s := &p.Steps[i]
		a := about{prompt: prompt(p, s), lock: 1 << s.Lock, beliefs: 1 << (engine.MaxLocks + s.Lock), resource: 1 << (2*engine.MaxLocks + s.Of)}
		for r := range int32(p.ResourceCount()) {
			if p.GuardOf(r) == s.Lock {
				a.guarded |= 1 << (2*engine.MaxLocks + r)
			}
		}
		list[i] = a
	}
	return list
}

// touches gives what a piece does as things stand. A client's own lease changes by nobody else's work while owners are
// checked, each client has an id of its own and no clock is touched: then asking for it is no look at the lock.
func (w *Walk) touches(it *engine.Item) touch {
	step := it.Of
	switch it.Kind {
	case engine.ItemStep:
	case engine.ItemPoll:
		step = w.world.Trials[it.Of].Step
		if it.Tick > w.world.Trials[it.Of].Until || it.Tick > w.world.Horizon {
			return touch{more: true}
		}
	default:
		return touch{more: true}
	}
	of := &w.about[step]
	if !of.prompt {
		return touch{more: true}
	}
	var t touch
	s := &w.p.Steps[step]
	set := w.p.SettingsOf(s.Lock)
	switch s.Verb {
	case engine.Acquire:
		t.reads = of.lock
		if set.Reentrant {
			t.reads |= of.beliefs // a refusal ends one
		}
		if !w.refused(s, it.Tick) {
			t.writes = of.lock | of.beliefs
			if set.FenceAt == engine.FenceAtGrant {
				t.writes |= of.guarded
			}
			t.more = s.Also.Len() > 0 || w.uses.deadlines // a deadline may pass in the tick of its grant
		}
	case engine.Release:
		t.reads = of.beliefs
		if !w.empty(s, it.Tick) {
			t.reads, t.writes = of.lock|of.beliefs, of.lock
		}
	case engine.Renew:
		t.reads, t.writes = of.lock, of.lock|of.beliefs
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
	case engine.Notice:
		t.reads = of.beliefs
	case engine.Assume:
		t.writes = of.beliefs
	case engine.WatchdogStop:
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
	if s.Steal || !w.uses.ownLease && w.p.SettingsOf(s.Lock).Judge != engine.JudgeObserved {
		return false
	}
	cuts := w.world.Cuts[int(s.Client)*(len(w.world.Servers)+1):]
	for sv, end := w.parts(s.Lock); sv < end; sv++ {
		srv := &w.world.Servers[sv]
		if srv.Crash != engine.None || w.uses.cuts && cuts[sv] != 0 || !srv.Live || srv.Due <= now || srv.Owner == s.Owner {
			return false
		}
		if over, seen := w.lastSight(s.Client, sv); seen && w.world.Clients[s.Client].Clock.At(now) >= over {
			return false
		}
	}
	return true
}

// empty tells whether a release would find nothing of its client's to give back, and the client relies on nothing any more.
func (w *Walk) empty(s *engine.Step, now engine.Tick) bool {
	if !w.uses.ownLease {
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

// prompt tells whether a step takes no time and no step of its blocks may fall into its own tick.
func prompt(p *engine.Program, s *engine.Step) bool {
	for b := s.Blocks.Lo; b < s.Blocks.Hi; b++ {
		for c := p.Blocks[b].Steps.Lo; c < p.Blocks[b].Steps.Hi; c++ {
			if p.Steps[c].At < 1 {
				return false
			}
		}
	}
	return s.Messages.Len() == 0
}
