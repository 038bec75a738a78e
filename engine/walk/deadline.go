package walk

import "dlock/engine"

// A snapshot holds the renewal deadlines and leaves out the queue items that check them, which restoring a timer creates again.

// timerMask returns the holes of the "when lost" blocks that a deadline may still run.
func (w *Walk) timerMask() (mask uint64) {
	for c := range int32(len(w.world.Clients)) {
		for lock := range w.locks {
			t := w.liveTimer(c, lock)
			if t.Armed {
				mask |= w.masks[t.Step]
			}
			if t.Grant != engine.None {
				mask |= w.masks[t.Grant]
			}
		}
	}
	return mask
}

// keepTimed marks the clients with a running deadline as active.
func (w *Walk) keepTimed(l *liveSet) {
	for c := range int32(len(w.world.Clients)) {
		for lock := range w.locks {
			l.active[c] = l.active[c] || w.world.Timer(c, lock).Armed
		}
	}
}

func (w *Walk) liveTimer(client, lock int32) engine.Timer {
	if !w.live.active[client] {
		return engine.Timer{Grant: engine.None}
	}
	return w.world.Timer(client, lock)
}

func (w *Walk) saveTimers(out *writer) {
	for n := range int32(len(w.world.Clients)) {
		for lock := range w.locks {
			t := w.liveTimer(w.alike.inClient(n), lock)
			out.flags(t.Armed, t.Trying, t.Queued, t.Grant != engine.None)
			if t.Grant != engine.None {
				out.num(int64(w.alike.step(w.p, t.Grant)))
			}
			if t.Armed {
				out.num(int64(w.alike.step(w.p, t.Step)))
				out.tick(t.Reading)
			}
		}
	}
}

func (w *Walk) loadTimers(r *reader) {
	for c := range int32(len(w.world.Clients)) {
		for lock := range w.locks {
			f := r.byte()
			t := engine.Timer{Armed: f&1 != 0, Trying: f&2 != 0, Queued: f&4 != 0, Grant: engine.None}
			if f&8 != 0 {
				t.Grant = int32(r.num())
			}
			if t.Armed {
				t.Step, t.Reading = int32(r.num()), r.tick()
			}
			w.world.RestoreTimer(c, lock, t)
		}
	}
}
