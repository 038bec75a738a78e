package run

import (
	"strings"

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
	h.Why = strings.TrimPrefix(t.writeReason(e.Index, w, s), "; ") // without a token, the first clause is empty
	if w.Accepted {
		h.gist = t.token(w.Token)
	} else if w.Reason == engine.ReasonStale {
		h.gist = lowerToken(w)
	}
}

func lowerToken(w *engine.WriteOp) string {
	return "token " + words.Number(w.Token) + " is lower than " + words.Number(w.Highest)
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
	why := t.token(w.Token)
	b := t.Writers[index]
	if b.Stale != nil {
		why += ", although token " + words.Number(b.Stale.Applied) + " was applied"
		if by := facts.At(t.Record.Writes, b.Stale.By); by != nil {
			why += " at " + t.Tick(by.Applied.Tick)
		}
		why += ": a stale write"
	}
	if b.Again != nil {
		why += "; " + t.before(b.Again)
	}
	if n := len(b.Lost); b.Stale != nil {
		return why
	} else if n > 0 {
		why += "; "
		if lost := facts.At(t.Record.Writes, b.Lost[0].Index); lost != nil {
			why += t.Client(lost.Client) + "'s write of " + t.Tick(lost.Applied.Tick)
			if t.IsLeft(b.Lost[0].Index) {
				why += " vanishes"
			} else {
				why += " is lost"
			}
		}
		if n > 1 {
			why += " with " + words.Count(n-1, "more write")
		}
	} else if w.Verb == engine.Append {
		why += "; the value is now " + words.Value(t.Record.Value(w.Value))
	}
	if b.Unlocked != nil && len(b.Lost) == 0 && t.Shares(w.Client, w.Applied.Tick) {
		why += "; " + t.Client(w.Client) + " only shares the lock"
	} else if b.Unlocked != nil && len(b.Lost) == 0 {
		why += "; " + t.Client(w.Client) + " does not hold the lock"
		if hold := t.lostHold(w.Client, w.Applied.Tick, w.Token); hold != "" {
			why += ": " + hold
		}
	}
	return why
}

func (t *Teller) rejection(index int32, w *engine.WriteOp, s *engine.Step) string {
	token := t.token(w.Token)
	switch w.Reason {
	case engine.ReasonStale:
		why := lowerToken(w) + ", "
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
		return "the value has changed since version " + words.Number(w.Base) + ", which " + t.Client(w.Client) + " computed from"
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
	if why == facts.NoSessionEnd {
		return "had not heard how long the session lasts"
	}
	switch why {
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
