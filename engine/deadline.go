package engine

// timer is a client's renewal deadline for a lock or a session.
type timer struct {
	client, lock, session int32 // lock is None for a session
	step                  int32 // whose "when lost" block runs
	reading               Tick  // of the client's clock at the deadline
	queued                Tick  // of the item that looks at it next
	pending               bool  // there is such an item
	armed                 bool
	trying                bool // a background renewal was sent since the last successful answer
}

func (w *World) startTimers() {
	w.timers, w.nextWatch = w.timers[:0], 0
	if w.p.Settings.Deadline != DeadlineOff {
		w.timers = resize(w.timers, len(w.Standings)+len(w.Links))
		clear(w.timers)
	}
}

func (w *World) timerOf(client, lock, session int32) int32 {
	if session > 0 {
		lock = int32(w.p.LockCount()) + session - 1
	}
	return lock*int32(len(w.Clients)) + client
}

// resetDeadline starts the deadline anew after a successful answer about a lease or a session.
func (w *World) resetDeadline(o *Op, step int32, ttl Tick) {
	if len(w.timers) == 0 {
		return
	}
	id, set := w.timerOf(o.Client, o.Lock, o.Session), w.p.SettingsOf(o.Lock)
	t := &w.timers[id]
	t.client, t.lock, t.session, t.step, t.trying = o.Client, o.Lock, o.Session, step, false
	if o.Session > 0 {
		t.lock, set = None, &w.p.Settings
	}
	if t.armed = set.Leases && ttl != Forever; !t.armed {
		return
	}
	switch w.p.Settings.Deadline {
	case DeadlineEarly:
		ttl = 2 * ttl / 3
	case DeadlineLate:
		ttl += 2 * ttl / 3
	case DeadlineFixed:
		ttl = w.p.Steps[step].Watchdog + w.p.Settings.DeadlineAfter
	}
	w.setTimer(id, ttl)
}

// startTrying starts a fixed deadline with the first background renewal after a successful one.
func (w *World) startTrying(client, lock, session int32) {
	if w.p.Settings.Deadline != DeadlineFixed {
		return
	}
	id := w.timerOf(client, lock, session)
	if t := &w.timers[id]; t.armed && !t.trying {
		t.trying = true
		w.setTimer(id, w.p.Settings.DeadlineAfter)
	}
}

func (w *World) setTimer(id int32, after Tick) {
	t := &w.timers[id]
	t.reading = w.Clients[t.client].Clock.At(w.Now.Tick) + after
	w.queueTimer(id)
}

// firesAt returns the tick at which a timer's client notices the deadline.
func (w *World) firesAt(t *timer) Tick {
	c := &w.Clients[t.client]
	return max(c.Clock.Reaches(t.reading, w.Now.Tick), c.PausedUntil)
}

// queueTimer makes sure that a timer is looked at in time. An earlier item will do, so most renewals queue nothing.
func (w *World) queueTimer(id int32) {
	t := &w.timers[id]
	at := w.firesAt(t)
	if at > MaxTick || t.pending && t.queued <= at {
		return
	}
	t.queued, t.pending = at, true
	w.Push(Item{Tick: at, Line: -1, Server: id, Client: None, Kind: ItemDeadline, Of: id}) // ordered by id, not by when it was queued
}

// reclockTimers looks at a client's deadlines again after its clock changed.
func (w *World) reclockTimers(client int32) {
	for id := int(client); id < len(w.timers); id += len(w.Clients) {
		if w.timers[id].armed {
			w.queueTimer(int32(id))
		}
	}
}

// renewing reports whether a client renews a session in the background, or for session 0 a lock.
func (w *World) renewing(client, lock, session int32) bool {
	if session > 0 {
		return w.link(client, session).Beat != 0
	}
	return w.Standing(client, lock).Watchdog != 0
}

// disarm cancels the deadline of a lock.
func (w *World) disarm(client, lock int32) {
	if len(w.timers) > 0 {
		w.timers[w.timerOf(client, lock, 0)].armed = false
	}
}

// checkDeadline lets a client give up if its deadline has passed.
func (w *World) checkDeadline(id int32) {
	t := &w.timers[id]
	if t.queued != w.Now.Tick {
		return
	}
	t.pending = false
	switch renewing := w.renewing(t.client, t.lock, t.session); {
	case !t.armed, t.session > 0 && w.link(t.client, t.session).ValidUntil == NoLease:
	case w.firesAt(t) > w.Now.Tick:
		w.queueTimer(id)
	case renewing && w.Now.Tick > w.Horizon: // the horizon stopped the renewals, not a failure
	case renewing && !t.trying && w.p.Settings.Deadline == DeadlineFixed: // a pause put off the renewal that starts the deadline
		w.setTimer(id, max(w.p.Steps[t.step].Watchdog, 1)+w.p.Settings.DeadlineAfter)
	case t.session > 0:
		w.abandonSession(t.client, t.session, t.step, ByDeadline)
	default:
		w.abandonLock(t.client, t.lock, t.step, ByDeadline)
	}
}

// moreDeadlines reports whether an item is a deadline that is followed by another in its tick. Every holder whose deadline is due gives
// up before a lock passes on or a watch fires.
func (w *World) moreDeadlines(it *Item) bool {
	return it.Kind == ItemDeadline && len(w.Queue) > 0 && w.Queue[0].Kind == ItemDeadline && w.Queue[0].Tick == it.Tick
}
