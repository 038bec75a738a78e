package run

import (
	"dlock/audit"
	"dlock/engine"
	"dlock/internal/report/words"
	"dlock/internal/trace/facts"
)

// effect names what a `do` asks for, in quotes.
func (t *Teller) effect(w *engine.WriteOp) string {
	if name := facts.At(t.Record.Program.Effects, w.Effect); name != nil {
		return words.Value(*name)
	}
	return "an effect"
}

// deed names a write in a sentence about its client: "A's write", `A's "invoice 7"`.
func (t *Teller) deed(w *engine.WriteOp) string {
	if w.Verb == engine.Do {
		return t.Client(w.Client) + "'s " + t.effect(w)
	}
	return t.Client(w.Client) + "'s write"
}

// did says that a client wrote, or what it did.
func (t *Teller) did(w *engine.WriteOp) string {
	if w.Verb == engine.Do {
		return "did " + t.effect(w)
	}
	return "wrote"
}

// effects says what became of the effects of a run: which one was done again, or refused, or how many there were. It is "" for a
// schedule without any.
func (t *Teller) effects() string {
	if t.Audit.Effects == 0 && !t.hasStep(engine.Do) {
		return ""
	}
	if f := t.First(audit.DoneTwice); f != nil {
		return t.twice(f)
	}
	last, asked := t.LastRefusedEffect(), facts.Find(t.Record.Writes, func(w *engine.WriteOp) bool { return w.Verb == engine.Do }) != nil
	said := words.Count(t.Audit.Effects, "effect") + " " + words.Plural(int(min(t.Audit.Effects, 2)), "was", "were") + " carried out, none of them twice."
	switch {
	case t.Audit.Effects == 0 && !asked:
		said = "Nothing was done."
	case t.Audit.Effects == 0:
		said = "Nothing of what was asked for was done."
	case t.Audit.Effects == 1:
		for i := range t.Record.Writes {
			if w := &t.Record.Writes[i]; w.Verb == engine.Do && w.Accepted {
				said = t.effect(w) + " was done once, by " + t.Client(w.Client) + " at " + t.Tick(w.Applied.Tick) + "."
			}
		}
	}
	if last == engine.None {
		return said
	}
	w := &t.Record.Writes[last]
	when := " At " + t.Tick(w.Applied.Tick) + " "
	if w.Reason == engine.ReasonOnce {
		return said + when + t.Client(w.Client) + " asked for " + t.effect(w) + " again, and the resource knew that it was done (guard once)."
	}
	return said + when + "the resource refused " + t.deed(w) + ", because " + t.refusalOf(last) + "."
}

// twice tells of an effect that was done again.
func (t *Teller) twice(f *audit.Finding) string {
	w, by := facts.At(t.Record.Writes, f.Index), facts.At(t.Record.Writes, f.By)
	if w == nil || by == nil {
		return "An effect was done twice."
	}
	s := t.effect(w) + " was done twice, by " + t.Client(by.Client) + " at " + t.Tick(by.Applied.Tick) + " and "
	if f.Client != f.Other {
		s += "by " + t.Client(w.Client) + " "
	}
	s += "at " + t.Tick(w.Applied.Tick) + "."
	if n := t.Audit.Counts[audit.DoneTwice] - 1; n > 0 {
		s += " There " + words.Plural(int(min(n, 2)), "is", "are") + " " + words.Count(n, "more repetition") + "."
	}
	return s
}

// repeated says how an effect came to be asked for again, and why no token tells.
func (t *Teller) repeated() string {
	f := t.First(audit.DoneTwice)
	if f == nil {
		return ""
	}
	by := facts.At(t.Record.Writes, f.By)
	if _, pair := t.twoHolders(); pair != nil && pair.T <= f.T && !t.GuardedOnce(f.Index) {
		return "The second token is no lower, so no fence would stop the repetition."
	}
	s := "The fault is in the repetition: "
	switch {
	case by == nil:
		return s + "the resource does not know what it has done."
	case f.Client == f.Other && by.Heard == engine.Forever:
		s += t.Client(f.Client) + " heard no answer and asked again"
	case f.Client == f.Other:
		s += t.Client(f.Client) + " asked again"
	default:
		s += t.Client(f.Client) + " did not know that " + t.Client(f.Other) + " had done it"
	}
	if t.GuardedOnce(f.Index) {
		return s + ", and the resource had forgotten it."
	}
	return s + ", and its token is no lower, so no fence tells."
}

// doneAgain words a finding of done-twice.
func (t *Teller) doneAgain(f *audit.Finding) string {
	w, by := facts.At(t.Record.Writes, f.Index), facts.At(t.Record.Writes, f.By)
	switch {
	case w == nil || by == nil:
		return "an effect is carried out again"
	case f.Client == f.Other:
		return t.Client(f.Client) + " does " + t.effect(w) + " at " + t.Tick(f.T) + " again, after " + t.Tick(by.Applied.Tick)
	}
	return t.Client(f.Client) + " does " + t.effect(w) + " at " + t.Tick(f.T) + ", which " + t.Client(f.Other) + " did at " + t.Tick(by.Applied.Tick)
}

// whyAgain says in a clause how an effect came to be carried out again.
func (t *Teller) whyAgain(f *audit.Finding) string {
	if w := t.UnlockedWrite(f.Index); w != nil {
		return words.Prefixed(", though ", t.ofClient(w.Client, w.Applied.Tick, w.Token))
	}
	if by := facts.At(t.Record.Writes, f.By); by != nil && f.Client == f.Other && by.Heard == engine.Forever {
		return ", since it heard no answer"
	}
	return ""
}

// before tells, on the line of an effect that is done again, who did it the time before.
func (t *Teller) before(f *audit.Finding) string {
	by := facts.At(t.Record.Writes, f.By)
	if by == nil {
		return "done twice"
	}
	who := t.Client(by.Client)
	if by.Client == f.Client {
		who = "it"
	}
	return who + " did it at " + t.Tick(by.Applied.Tick) + ": done twice"
}

// acceptedWord is what became of a write, or of an effect, that the resource did not refuse.
func acceptedWord(w *engine.WriteOp) string {
	if w.Verb == engine.Do {
		return "done"
	}
	return "accepted"
}

// notSent says of a client that its own condition held a write or an effect back.
func (t *Teller) notSent(e *engine.Event) string {
	if e.Verb == engine.Do {
		return "did not ask for " + t.effect(&engine.WriteOp{Effect: t.Step(e.Step).Text})
	}
	return "did not send its write"
}
