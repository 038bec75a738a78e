package replay

import (
	"slices"
	"time"

	"dlock/engine"
)

// minPatience is the least wait for an answer that is likely to come. A library's timeouts and backoff do not scale with the tick.
const minPatience = 3 * time.Second

// repeats reports whether an item is a retry or a renewal, which can go on for ever.
func repeats(it *engine.Item) bool { return it.Kind == engine.ItemPoll || it.Kind == engine.ItemRenew }

func (d *driver) isRetry(o *engine.Op) bool {
	return o.Verb == engine.Acquire && o.Sent.Tick > d.rec.Trials[d.world.Trials[o.Trial].Record].First && d.p.Steps[o.Step].Retry > 0
}

// end returns the tick at which the story ends if nothing new happens.
func (d *driver) end() engine.Tick {
	end := max(d.now, d.options.Until)
	for i := range d.world.Queue {
		if it := &d.world.Queue[i]; !repeats(it) && !d.isOrphan(it) {
			end = max(end, it.Tick)
		}
	}
	for _, t := range d.timers {
		if !t.minor {
			end = max(end, t.tick)
		}
	}
	for _, pr := range d.clients {
		unread := slices.ContainsFunc(d.inbox, func(m message) bool { return m.from == pr })
		if until := d.world.Clients[pr.client].PausedUntil; pr.paused && (unread || len(pr.pending) > 0 || until <= d.model.Last) {
			end = max(end, until)
		}
		end = max(end, d.awaitsAnswer(pr), d.awaitsLoss(pr))
	}
	for i := range d.inbox {
		if m := &d.inbox[i]; m.request == nil || !m.request.op.Background && (m.Outcome == "granted" || !d.isRetry(&m.request.op)) {
			end = max(end, m.tick)
		}
	}
	for i := range d.world.Trials {
		end = max(end, d.awaitsGrant(&d.world.Trials[i]))
	}
	return end
}

// isOrphan reports whether an item is in a block of a client that has crashed.
func (d *driver) isOrphan(it *engine.Item) bool {
	return it.Client != engine.None && d.clients[it.Client].dead && !d.world.Restarts(it)
}

// expectsMore reports whether a library may still say something in the last tick.
func (d *driver) expectsMore() bool {
	return slices.ContainsFunc(d.clients, func(pr *process) bool { return len(pr.pending) > 0 || d.awaitsLoss(pr) > 0 })
}

// patience returns how long to wait for something: two lease times if it is likely to happen, else one.
func (d *driver) patience(likely bool) engine.Tick {
	if likely {
		return min(max(d.quiet, d.clock.ticks(minPatience)), d.clock.ticks(maxLength))
	}
	// What the simulation rules out is not worth more than the story so far.
	return min(d.quiet/2, max(d.news-d.clock.first, d.clock.ticks(minPatience))) + d.clock.ticks(d.clock.tick)
}

func (d *driver) awaitsAnswer(pr *process) engine.Tick {
	for _, r := range pr.pending {
		if !r.op.Background && !persists(r.step) {
			return max(d.news, r.op.Sent.Tick+r.step.GiveUp) + d.patience(!d.cutOff(pr.client))
		}
	}
	return 0
}

// awaitsLoss returns until when a holder that renews in the background may take to notice a loss.
func (d *driver) awaitsLoss(pr *process) (end engine.Tick) {
	for lock, step := range pr.grants {
		if step == engine.None || d.world.Standing(pr.client, int32(lock)).Belief == engine.None {
			continue
		}
		if s := &d.p.Steps[step]; s.Watchdog == 0 && !s.InSession {
			continue
		}
		ended := engine.Open
		for i := range d.model.Beliefs {
			if b := &d.model.Beliefs[i]; b.Client == pr.client && b.Lock == int32(lock) {
				ended = b.Ended
			}
		}
		if likely := ended != engine.Open; likely || len(d.cutsOf(pr.client)) > d.p.Settings.Servers-d.p.Settings.Quorum {
			end = max(end, min(d.news+d.patience(likely), d.world.Horizon))
		}
	}
	return end
}

// awaitsGrant returns until when a client that waits or retries may still succeed or give up.
func (d *driver) awaitsGrant(tr *engine.Retrying) engine.Tick {
	s, t := &d.p.Steps[tr.Step], &d.rec.Trials[tr.Record]
	if t.End != engine.TrialOpen || !persists(s) {
		return 0
	}
	limit := tr.Until
	if s.Tries > 0 {
		limit = min(limit, t.First+min(s.Tries, engine.MaxTick/max(s.Retry, 1))*s.Retry)
	}
	starves := slices.ContainsFunc(d.model.Trials, func(m engine.Trial) bool { return m.Step == tr.Step && m.End == engine.TrialHorizon })
	end := d.news + d.patience(!starves)
	if d.clock.length(limit-t.First) < maxLength {
		end = max(end, limit+d.patience(false))
	}
	return min(end, d.world.Horizon)
}

// finish closes the record, and gives it the shape that a simulation of the whole program has.
func (d *driver) finish() *Result {
	d.noteHits()
	d.closeRequests()
	for i := range d.world.Trials {
		d.closeTrial(&d.world.Trials[i])
	}
	d.world.Finish()
	d.rec.Program = d.p
	d.rec.Events = slices.DeleteFunc(d.rec.Events, d.answeredAtOnce)
	result := &Result{Record: d.rec, Tick: d.clock.tick, End: d.now, Notes: d.notes}
	if d.p.Millis {
		result.Tolerance = d.clock.tolerance()
	}
	return result
}

// closeRequests ends the requests that are still open. It is too late for their blocks.
func (d *driver) closeRequests() {
	for id := range int32(len(d.world.Ops)) {
		o := d.world.Ops[id]
		s, c := &d.p.Steps[o.Step], &d.world.Clients[o.Client]
		if o.Decided || o.Verb.AtResource() || o.Background || persists(s) || c.Crashed || c.Life != o.Life {
			continue
		}
		d.note(s, "%s's %v had no answer by the end, at %s", d.p.Clients[o.Client], o.Verb, d.clock.format(d.now))
		if o.Verb == engine.Acquire {
			d.rec.Attempts[o.Attempt].Outcome = engine.Unheard
			d.closingEvent(&o, engine.Unheard, o.Attempt).Heard = engine.Forever
		} else {
			d.world.Complete(d.now, id, engine.Unheard, 0)
		}
	}
}

func (d *driver) closeTrial(tr *engine.Retrying) {
	s, t, o := &d.p.Steps[tr.Step], &d.rec.Trials[tr.Record], &d.world.Ops[tr.Op]
	if t.Retry = persists(s); !t.Retry {
		return
	}
	switch {
	case t.End == engine.TrialOpen:
		index := engine.None
		if !o.Decided {
			index = o.Attempt
		}
		t.End, t.Ended = engine.TrialHorizon, d.closingEvent(o, engine.Denied, index).At
		if a := &d.rec.Attempts[o.Attempt]; !o.Decided {
			a.Outcome, a.Decided = engine.Denied, t.Ended
		}
		d.note(s, "%s was still waiting at the end, at %s", d.p.Clients[o.Client], d.clock.format(d.now))
	case t.End != engine.TrialDenied:
	case s.Tries > 0, t.Ended.Tick+s.Retry >= tr.Until:
		t.End = engine.TrialUntil
	case t.Ended.Tick+s.Retry >= d.world.Horizon:
		t.End = engine.TrialHorizon
	}
}

func (d *driver) closingEvent(o *engine.Op, outcome engine.Outcome, index int32) *engine.Event {
	d.rec.Last = d.now
	d.rec.Events = append(d.rec.Events, engine.Event{At: engine.Moment{Tick: d.now, Seq: d.world.Now.Seq + 1}, Verb: o.Verb, Outcome: outcome,
		Client: o.Client, Step: o.Step, Line: o.Line, Sent: o.Sent.Tick, Heard: d.now, Index: index})
	return &d.rec.Events[len(d.rec.Events)-1]
}

// answeredAtOnce reports whether an event is the send of a request that took no time.
func (d *driver) answeredAtOnce(e engine.Event) bool {
	switch {
	case e.Outcome != engine.Sent, e.Verb.AtResource():
		return false
	case e.Verb == engine.Acquire:
		return d.rec.Attempts[e.Index].Decided.Tick == e.Sent
	}
	return d.rec.Asks[e.Index].Decided.Tick == e.Sent
}
