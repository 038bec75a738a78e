package run

import (
	"cmp"

	"dlock/dsl"
	"dlock/engine"
	"dlock/internal/report/words"
	"dlock/internal/trace/facts"
)

// Happened tells one event.
func (t *Teller) Happened(e *engine.Event) Happening {
	s := t.Step(e.Step)
	h := Happening{From: e.At.Tick, To: e.At.Tick, Outcome: e.Outcome.String(), At: e.At, Event: e, By: t,
		Line: words.PlaceOf(t.Record.Program, e.Line).Line}
	h.Who, h.What = t.actor(e, s), t.action(e, s)
	t.explainEvent(e, s, &h)
	h.gist = cmp.Or(h.gist, h.Why)
	h.repeatedWhy, h.Why = h.Why, t.timed(h.Why, e)
	if repeatsTimes(e, h.repeatedWhy) {
		h.repeatedWhy = h.Why
	}
	return h
}

// repeatsTimes reports whether a row of repetitions keeps what timed adds to its reason.
func repeatsTimes(e *engine.Event, why string) bool { return heardLater(e) || why == "" }

// explainEvent fills in the outcome and the reason of a row.
func (t *Teller) explainEvent(e *engine.Event, s *engine.Step, h *Happening) {
	if t.Real == nil || !t.explainReal(e, s, h) {
		t.explainOutcome(e, s, h)
	}
}

// explainOutcome fills in the row of an event that the engine decided.
func (t *Teller) explainOutcome(e *engine.Event, s *engine.Step, h *Happening) {
	switch e.Outcome {
	case engine.Sent:
		if s.Wait && e.Verb == engine.Acquire {
			t.queued(e, h)
		} else {
			h.Why = t.underway(e)
		}
	case engine.Unheard:
		switch {
		case e.Verb.Writes():
			h.Why = t.writeUnheard(e)
		case e.Verb == engine.Renew && !e.Background && s.GiveUp > 0 && e.At.Tick >= e.Sent+s.GiveUp:
			h.gist, h.Why = "it times out", "it times out: "+unheard(e)
		default:
			h.gist = "no answer comes"
			h.Why = "no answer comes: " + unheard(e)
		}
	default:
		t.explain(e, s, h)
	}
	plain := h.Why
	if t.explainPolicy(e, s, h); h.Why != plain && e.Outcome != engine.Granted {
		h.gist = "" // the policy has replaced the reason
	}
}

// timed appends to a reason when the request was sent and when its answer was heard, if those are other ticks than the event's.
func (t *Teller) timed(why string, e *engine.Event) string {
	if e.Outcome != engine.Sent && e.Sent < e.At.Tick {
		why = words.Join([]string{why, "sent at " + t.Tick(e.Sent)}, "; ")
	}
	if heardLater(e) {
		why = words.Join([]string{why, "heard at " + t.Tick(e.Heard)}, "; ")
	}
	return why
}

func heardLater(e *engine.Event) bool { return e.Heard != engine.Forever && e.Heard > e.At.Tick }

// Unanswered describes the consequence of a request, other than a write, whose answer never comes.
func (t *Teller) Unanswered(e *engine.Event) string { return t.timed(unheard(e), e) }

// unheard says what an answer that never comes leaves behind.
func unheard(e *engine.Event) string {
	switch e.Verb {
	case engine.Read:
		return "its copy stays as it was"
	case engine.Release:
		return "it gave up the lock anyway"
	case engine.Disconnect:
		return "it gave up its session anyway"
	case engine.Connect:
		return "it does not know of its session"
	default:
		return "its belief does not change"
	}
}

func (t *Teller) explain(e *engine.Event, s *engine.Step, h *Happening) {
	switch e.Verb {
	case engine.Acquire:
		t.explainAcquire(e, h)
	case engine.Renew, engine.Release, engine.Check:
		t.explainAsk(e, h)
	case engine.Connect, engine.Keepalive, engine.Disconnect:
		t.explainSession(e, h)
	case engine.KeepaliveStop:
		h.Outcome, h.Why = "stopped", "nothing keeps the session any more"
	case engine.Read:
		if r := facts.At(t.Record.Reads, e.Index); r != nil {
			h.Outcome = words.Value(t.Record.Value(r.Value))
			h.Why = "version " + t.Counter(r.Version)
		}
	case engine.Append, engine.Write, engine.Do:
		t.explainWrite(e, s, h)
	case engine.Pause:
		if p := facts.At(t.Record.Pauses, e.Index); p != nil {
			h.Outcome, h.Why = "paused", "executes nothing in "+t.Interval(p.Start.Tick, p.End)
		}
	case engine.Notice:
		h.Outcome, h.Why = "knows", "that it no longer holds the lock"
	case engine.Assume:
		h.Outcome, h.Why = "believes", "that it holds the lock, without a grant"
		if t.Begun(e) == nil {
			h.Why = "that it holds the lock, as before"
		}
	case engine.Crash:
		h.Outcome, h.Why = "gone", "its later steps do not happen"
		if f := facts.At(t.Record.Faults, e.Index); f != nil && f.End.Tick != engine.Forever {
			h.Why = "none of its steps happen before its restart at " + t.Tick(f.End.Tick)
		}
	case engine.ClientRestart:
		h.Outcome, h.Why = "up", "with an empty memory"
	case engine.WatchdogStop:
		h.Outcome, h.Why = "stopped", "nothing renews the lease any more"
	default:
		t.explainFault(e, s, h)
	}
}

func (t *Teller) explainFault(e *engine.Event, s *engine.Step, h *Happening) {
	switch e.Verb {
	case engine.ServerCrash:
		several := len(t.Servers(s)) > 1
		h.Outcome, h.Why = "down", "answers nothing"
		if several {
			h.Why = "answer nothing"
		}
		switch {
		case s.Frozen && several:
			h.Why += ", and their clocks stand until they are up again"
		case s.Frozen:
			h.Why += ", and its clock stands until it is up again"
		}
	case engine.ServerRestart:
		h.Outcome = "up"
		h.Why = [...]string{"with all it knew", "without its lease", "without its lease and its token counter"}[s.Restart]
		if len(t.Servers(s)) > 1 {
			h.Why = [...]string{"with all they knew", "without their leases", "without their leases and their token counters"}[s.Restart]
		}
	case engine.ServerClock, engine.ClientClock:
		h.Outcome = "jumps"
		switch r := s.ClockRate; {
		case s.ClockStop:
			h.Outcome, h.Why = "frozen", "no lease ends by this clock"
			if e.Verb == engine.ClientClock {
				h.Why = "its own clock no longer moves"
			}
		case r.Ticks > r.Per:
			h.Outcome, h.Why = "fast", t.perWorld(r)
		case r.Ticks < r.Per:
			h.Outcome, h.Why = "slow", t.perWorld(r)
		case r != engine.Rate{}:
			h.Outcome, h.Why = "in step", "with the world again"
		}
	case engine.ServerRevoke:
		h.Outcome, h.Why = "unlocked", "by force; the holder is not told"
	case engine.ResourceForget:
		if h.Outcome, h.Why = "forgets", "the highest token it has seen"; len(t.Record.Program.Effects) > 0 {
			h.Why += ", and what it has done"
		}
	case engine.Cut:
		h.Outcome, h.Why = "cut off", t.severed(s)
	case engine.Heal:
		h.Outcome = "connected"
	default:
		h.Outcome, h.Why = "done", dsl.VerbMeaning(e.Verb.String())
	}
}

// severed says which messages a cut loses.
func (t *Teller) severed(s *engine.Step) string {
	var ends []string
	if s.Servers.Len() > 0 {
		ends = append(ends, words.ServerList(t.Servers(s)))
	}
	if s.Resource {
		ends = append(ends, "the resource")
	}
	if len(ends) == 0 {
		return "all its messages are lost"
	}
	return "messages between " + t.Client(s.Client) + " and " + words.List(ends, "or") + " are lost"
}

// perWorld says how much a clock with a rate counts.
func (t *Teller) perWorld(r engine.Rate) string {
	return t.Length(engine.Tick(r.Ticks)) + " for every " + t.Tick(engine.Tick(r.Per)) + " of the world"
}
