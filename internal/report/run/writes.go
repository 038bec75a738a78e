package run

import (
	"dlock/dsl"
	"dlock/engine"
	"dlock/internal/report/page"
	"dlock/internal/report/words"
	"dlock/internal/trace/facts"
)

// explainWrite says why a write was accepted, refused or held back.
func (t *Teller) explainWrite(e *engine.Event, s *engine.Step, h *Happening) {
	if e.Outcome == engine.Skipped {
		h.gist, h.Why = "not sent", t.heldBack(e)
		return
	}
	w := facts.At(t.Record.Writes, e.Index)
	if w == nil {
		return
	}
	h.Outcome, h.Tone = t.verdictWord(e.Index), t.WriteTone(e.Index)
	h.Why = t.writeReason(e.Index, w, s)
	if w.Accepted {
		h.gist = t.token(w.Token)
	} else if w.Reason == engine.ReasonStale {
		h.gist = t.lowerToken(w)
	}
}

func (t *Teller) lowerToken(w *engine.WriteOp) string {
	return "token " + t.Counter(w.Token) + " is lower than " + t.Counter(w.Highest)
}

// verdictWord is the one word that a fenced run and an unfenced run differ by.
func (t *Teller) verdictWord(index int32) string {
	switch w := &t.Record.Writes[index]; {
	case t.UnderWay(index):
		return "not known"
	case w.Applied.Tick == engine.Forever:
		return "never landed"
	case w.Accepted && w.Verb == engine.Do:
		return "DONE"
	case w.Accepted:
		return "ACCEPTED"
	case w.Reason == engine.ReasonOnce:
		return "done"
	default:
		return "REJECTED"
	}
}

// WriteTone is bad for a write that did harm or was refused wrongly, good for one that was rightly refused.
func (t *Teller) WriteTone(index int32) page.Tone {
	b := t.Writers[index]
	w := &t.Record.Writes[index]
	switch {
	case b.Stale != nil, len(b.Lost) > 0, b.Refused != nil, b.Unlocked != nil, b.Again != nil:
		return page.Bad
	case !w.Accepted && w.Applied.Tick != engine.Forever:
		return page.Good
	}
	return page.Plain
}

func (t *Teller) writeReason(index int32, w *engine.WriteOp, s *engine.Step) string {
	if !w.Accepted {
		return t.rejection(index, w, s)
	}
	b, clauses := t.Writers[index], []string{t.token(w.Token)}
	if b.Stale != nil {
		clauses[0] += ", although token " + t.Counter(b.Stale.Applied) + " was applied at " + t.Tick(t.Record.Writes[b.Stale.By].Applied.Tick) + ": a stale write"
	}
	if b.Again != nil {
		clauses = append(clauses, t.before(b.Again))
	}
	switch {
	case b.Stale != nil:
	case len(b.Lost) > 0:
		lost, fate := &t.Record.Writes[b.Lost[0].Index], " is lost"
		if t.IsLeft(b.Lost[0].Index) {
			fate = " vanishes"
		}
		if n := len(b.Lost); n > 1 {
			fate += " with " + words.Count(n-1, "more write")
		}
		clauses = append(clauses, t.Client(lost.Client)+"'s write of "+t.Tick(lost.Applied.Tick)+fate)
	default:
		if w.Verb == engine.Append {
			clauses = append(clauses, "the value is now "+words.Value(t.Record.Value(w.Value)))
		}
		if b.Unlocked != nil && t.Shares(w.Client, w.Applied.Tick) {
			clauses = append(clauses, t.Client(w.Client)+" only shares the lock")
		} else if b.Unlocked != nil {
			clauses = append(clauses, t.Client(w.Client)+" does not hold the lock"+words.Prefixed(": ", t.lostHold(w.Client, w.Applied.Tick, w.Token)))
		}
	}
	return words.Join(clauses, "; ")
}

func (t *Teller) rejection(index int32, w *engine.WriteOp, s *engine.Step) string {
	token := t.token(w.Token)
	switch w.Reason {
	case engine.ReasonStale:
		why := t.lowerToken(w) + ", "
		if at, ok := t.Applied(index, w.Highest); ok {
			why += "applied at " + t.Tick(at)
		} else {
			why += "which the resource knows"
		}
		if t.Writers[index].Refused != nil {
			return why + ", although " + t.Client(w.Client) + " holds the lock"
		}
		return why + ": the fence holds"
	case engine.ReasonStrict:
		return token + " was already used by an accepted write (fencing strict)"
	case engine.ReasonVersion:
		return "the value has changed since version " + t.Counter(w.Base) + ", which " + t.Client(w.Client) + " computed from"
	case engine.ReasonLock:
		return "the resource asks the lock, and " + t.Client(w.Client) + " does not hold it"
	case engine.ReasonOnce:
		return "the resource did it before, and does not do it again"
	case engine.ReasonBefore:
		deadline := s.Before
		if s.BeforePlus {
			deadline += w.Sent.Tick
		}
		return "it lands at " + t.Tick(w.Applied.Tick) + ", which is not before " + t.Tick(deadline)
	}
	if g := w.Reason.Guard(); g != "" {
		return dsl.GuardRefusal(g)
	}
	if w.Applied.Tick == engine.Forever {
		return "lost on the way"
	}
	return token
}

func (t *Teller) heldBack(e *engine.Event) string {
	who := t.Client(e.Client)
	switch e.Reason {
	case engine.ReasonValue:
		return "not sent: " + t.copyWas(e, "is")
	case engine.ReasonUnchecked:
		if !t.Checked(e) {
			return "not sent: " + who + " has heard no answer to a check"
		}
		return "not sent: " + who + "'s last check did not say yes"
	case engine.ReasonInvalid:
		if t.Real != nil {
			return "not sent: " + who + " does not consider its lock valid"
		}
		switch why, b := t.Invalid(e); why {
		case facts.NoEnd:
			return "not sent: a check does not tell " + who + " how long its lease lasts"
		case facts.OverByClock:
			return "not sent: by " + who + "'s own clock its lease is over"
		default:
			return "not sent: " + who + " " + t.withoutLease(why, b)
		}
	}
	return "not sent"
}

// copyWas says why `if value` or `unless value` skipped a step; verb is "is" or "was".
func (t *Teller) copyWas(e *engine.Event, verb string) string {
	test := t.Step(e.Step).IfValue
	if !test.Unless {
		verb += " not"
	}
	return "its copy " + verb + " " + words.Value(t.Record.Program.Texts[test.Text])
}

// withoutLease says of a client why it has no lease by its own reckoning; b is the belief that ended.
func (t *Teller) withoutLease(why facts.Invalidity, b *engine.Belief) string {
	switch why {
	case facts.NoSessionEnd:
		return "had not heard how long the session lasts"
	case facts.Unfounded:
		return "believes without a grant that it holds the lock"
	case facts.NoGrant:
		return "has heard of no grant"
	}
	when := " at " + t.Tick(b.End.Tick)
	switch b.Ended {
	case engine.ByRelease:
		return "had released the lock" + when
	case engine.ByDeadline:
		return "had given up the lock by its own clock" + when
	case engine.ByCrash:
		return "had crashed" + when + " and forgotten its lease"
	}
	return "was told" + when + " that it had lost the lock"
}

// writeUnheard says what became of a write whose client never learns it.
func (t *Teller) writeUnheard(e *engine.Event) string {
	w := facts.At(t.Record.Writes, e.Index)
	who := t.Client(e.Client)
	switch {
	case w == nil || w.Applied.Tick == engine.Forever:
		return "lost on the way: it never lands"
	case w.Accepted:
		return "the answer is lost: " + who + " does not learn that it was " + acceptedWord(w)
	default:
		return "the answer is lost: " + who + " does not learn that it was rejected"
	}
}
