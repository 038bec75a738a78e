package engine

// detectDeadlock fails a queued request that is part of a cycle in the wait-for graph.
func (w *World) detectDeadlock(id int32) {
	if !w.stands(id) || !w.inCycle(id) {
		return
	}
	o := &w.Ops[id]
	w.leave(id, PlaceDeadlock)
	if !o.Decided {
		w.rec.Attempts[o.Attempt].Victim = true
	}
	if w.reaches(o) {
		w.decideLater(id)
	}
}

// inCycle reports whether a queued request waits, directly or not, for a lease of its own owner. A request waits for the owners of
// conflicting leases and for the request in front of it.
func (w *World) inCycle(start int32) bool {
	waits, front := map[int32][]int32{}, map[int32]int32{}
	for _, queue := range w.Waiters {
		w.Work += len(queue) / placesPerRequest
		for i, id := range queue {
			if waits[w.Ops[id].Owner] = append(waits[w.Ops[id].Owner], id); i > 0 {
				front[id] = queue[i-1]
			}
		}
	}
	seen := map[int32]bool{}
	for todo := []int32{start}; len(todo) > 0; todo = todo[1:] {
		o := &w.Ops[todo[0]]
		if seen[o.ID] {
			continue
		}
		seen[o.ID] = true
		if id, ok := front[o.ID]; ok && !w.upgrading(o) {
			todo = append(todo, id)
		}
		for _, owner := range w.blockers(o) {
			if owner == w.Ops[start].Owner {
				return true
			}
			todo = append(todo, waits[owner]...)
			delete(waits, owner)
		}
	}
	return false
}

// blockers returns the owners whose leases conflict with a request. A semaphore has none, since any of its holders can free a permit.
func (w *World) blockers(o *Op) (owners []int32) {
	set := w.p.SettingsOf(o.Lock)
	if set.Permits > 1 {
		return nil
	}
	for sv, end := w.parts(o.Lock); sv < end; sv++ {
		for part := sv; part != None; part = w.next(part) {
			if s := &w.Servers[part]; s.Crash == None && w.placeFreeAt(part, o, 0) > w.Now.Tick {
				owners = append(owners, s.Owner)
			}
		}
	}
	return owners
}
