package run

import (
	"dlock/audit"
	"dlock/dsl"
	"dlock/engine"
	"dlock/internal/report/words"
	"dlock/internal/trace/facts"
)

// account says at length what happened to the data of a run and where the fault lies, for a reader who has never heard of
// fencing. verdict says the same in a sentence or two.
func (t *Teller) account() string {
	if t.Record.Limit != engine.NoLimit {
		return t.Verdict()
	}
	return t.compose(t.data(), t.blame()).text
}

// data says what the final value is and how it came about.
func (t *Teller) data() string {
	if !t.writesValue() {
		return t.lastHeldBack()
	}
	final := t.finalValue()
	switch o := t.Outcome(); o.End {
	case facts.Overwritten:
		return t.overwritten(final, o.Finding)
	case facts.Lost:
		return t.forgotten(final, o.Finding)
	case facts.Refused:
		return t.refused(final, o.Write) + t.refusedCopy(o.Write)
	}
	return words.Join([]string{t.quietData(), t.lastHeldBack()}, " ")
}

// finalValue starts most verdicts.
func (t *Teller) finalValue() string {
	return "The final value is " + words.Value(t.Record.Value(t.Record.Final))
}

// quietData says what the final value is where no write was lost, late or refused.
func (t *Teller) quietData() string {
	final := t.finalValue()
	switch w := t.LastReplaced(); {
	case t.Audit.Writes == 0 && t.NeverLanded():
		return "No write landed. " + final + ", as at the start."
	case t.Audit.Writes == 0:
		return "No write was sent. " + final + ", as at the start."
	case w != nil:
		return final + ", after " + words.Count(t.Audit.Writes, "write") + ". " + t.Client(w.Client) + "'s `write` at " + t.Tick(w.Applied.Tick) +
			" replaced what was there."
	case t.Audit.Writes == 1:
		return final + ", from the one write that was accepted."
	}
	s := final + ", after " + words.Count(t.Audit.Writes, "write") + "."
	if first, again := t.WroteTwice(); first != nil {
		return s + " " + t.Client(first.Client) + " never learned that its write of " + t.Tick(first.Applied.Tick) + " was accepted, and wrote the same again at " +
			t.Tick(again.Applied.Tick) + "."
	}
	return s + " No write was lost."
}

// overwritten tells of a stale write: who was overtaken, and how it came to write all the same.
func (t *Teller) overwritten(final string, f *audit.Finding) string {
	late, by := facts.At(t.Record.Writes, f.Index), facts.At(t.Record.Writes, f.By)
	if late == nil || by == nil {
		return final + ", after a stale write."
	}
	a, b := t.Client(late.Client), t.Client(by.Client)
	when := t.Tick(late.Applied.Tick)
	if a == b {
		return final + ". At " + when + " a write of " + a + " with token " + words.Number(late.Token) + " landed on top of its own with token " +
			words.Number(by.Token) + " of " + t.Tick(by.Applied.Tick) + "."
	}
	if t.OutOfOrder(late, by) {
		return final + ". At " + when + " " + a + "'s write was accepted with token " + words.Number(late.Token) + " after " + b + "'s with token " +
			words.Number(by.Token) + " of " + t.Tick(by.Applied.Tick) + ", although " + a + " was granted the lock later than " + b + "."
	}
	said := []string{final + ".", t.howLate(late) + "."}
	if t.Writers[f.By].Unlocked != nil {
		said = append(said, b+" wrote at "+t.Tick(by.Applied.Tick)+".")
	} else {
		said = append(said, b+" got the lock and wrote at "+t.Tick(by.Applied.Tick)+".")
	}
	gone := t.Replaced(f.Index, f.By)
	verb := "wrote"
	if gone {
		verb = "wrote over " + b + "'s work"
	}
	what := a + " " + verb
	switch k := t.Knew(late); {
	case late.Sent.Tick < late.Applied.Tick && gone:
		what = t.landed(late) + " and replaced " + b + "'s work"
	case late.Sent.Tick < late.Applied.Tick:
		what = t.landed(late)
	case t.Assumed(late.Client, late.Sent) != nil:
		what = a + " believed without a grant that it held the lock and " + verb
	case t.Believes(late.Client, late.Sent):
		what = a + " still believed that it held the lock and " + verb
	case k != nil:
		what = a + " " + verb + ", although it knew that it did not hold the lock (" + t.told(k) + ")"
	}
	if r := t.LastRead(late); r != nil && late.Verb == engine.Append {
		what += ": its value comes from its read at " + t.Tick(r.Applied.Tick)
		if late.Base >= by.Version {
			what += ", which has " + b + "'s work in it"
		}
	}
	said = append(said, "At "+when+" "+what+".")
	if n := t.Audit.Counts[audit.StaleWrite] - 1; n > 0 {
		said = append(said, words.Count(n, "more write")+" "+words.Plural(int(min(n, 2)), "was", "were")+" stale, too.")
	}
	return words.Join(append(said, t.otherLost(f)), " ")
}

// otherLost names a lost update that a stale write did not make.
func (t *Teller) otherLost(stale *audit.Finding) string {
	f := t.OtherLost(stale)
	if f == nil {
		return ""
	}
	lost, by := &t.Record.Writes[f.Index], &t.Record.Writes[f.By]
	return t.Client(lost.Client) + "'s write at " + t.Tick(lost.Applied.Tick) + " is lost, too: " + t.Client(by.Client) + "'s write at " +
		t.Tick(by.Applied.Tick) + " replaced it."
}

// told says how a client learned that it does not hold the lock.
func (t *Teller) told(b *engine.Belief) string {
	when := " at " + t.Tick(b.End.Tick)
	switch b.Ended {
	case engine.ByNotice:
		return "notice" + when
	case engine.ByNo:
		return "its check said no" + when
	case engine.ByLost:
		return "its renewal came back lost" + when
	case engine.BySession:
		return "it heard that its session was over" + when
	case engine.ByDeadline:
		return "it gave up by its own clock" + when
	case engine.ByWatch:
		return "its watch reported the loss" + when
	case engine.ByRefusal:
		return "the resource refused its write" + when
	}
	return "it released" + when
}

// howLate says how a client lost the lock before its write landed.
func (t *Teller) howLate(w *engine.WriteOp) string {
	who := t.Client(w.Client)
	s, end := t.holdEnd(t.named(w.Client), w.Client, w.Applied.Tick, w.Token)
	if s == "" {
		return who + " wrote with token " + words.Number(w.Token) + " although a higher token was in use"
	}
	if end != engine.Forever && t.Paused(w.Client, end) {
		s += " while " + who + " was paused"
	}
	return s
}

// forgotten tells of a lost update that no token shows.
func (t *Teller) forgotten(final string, f *audit.Finding) string {
	lost, by := facts.At(t.Record.Writes, f.Index), facts.At(t.Record.Writes, f.By)
	if lost == nil || by == nil {
		return final + ", and a write is lost."
	}
	a, b := t.Client(lost.Client), t.Client(by.Client)
	s := final + ". " + a + "'s write at " + t.Tick(lost.Applied.Tick) + " is lost: "
	if t.IsLeft(f.Index) {
		s = final + ". " + a + "'s write at " + t.Tick(lost.Applied.Tick) + " vanished, although its text is there: "
	}
	landed := ", and its write landed at " + t.Tick(by.Applied.Tick) + "."
	switch r, n := t.LastRead(by), t.MissedRead(lost, by); {
	case a == b:
		return s + "its write of " + t.Tick(by.Applied.Tick) + " was computed from an older copy."
	case n != nil && r != nil:
		return s + b + " appended to the copy of its read at " + t.Tick(r.Applied.Tick) + " and " + t.neverRead(by) + " after its grant at " + t.Tick(n.Heard.Tick) + landed
	case n != nil:
		return s + b + " " + t.neverRead(by) + " after its grant at " + t.Tick(n.Heard.Tick) + " and appended to an old copy" + landed
	case r != nil:
		return s + b + " appended to the copy of its read at " + t.Tick(r.Applied.Tick) + ", from before " + a + "'s write" + landed
	case by.Base == 0:
		return s + b + " " + t.neverRead(by) + ", so it appended to the first value" + landed
	}
	return s + b + " appended to what it had written before" + landed
}

// lastHeldBack tells of the last write that its client did not send, and how many more there were.
func (t *Teller) lastHeldBack() string {
	i, n := t.HeldBackWrites()
	if n == 0 {
		return ""
	}
	e := &t.Record.Events[i]
	s := "At " + t.Tick(e.At.Tick) + " " + t.Client(e.Client) + " " + t.notSent(e) + ", because "
	why, b := t.Invalid(e)
	switch {
	case e.Reason == engine.ReasonValue:
		s += t.copyWas(e, "was") + "."
	case e.Reason != engine.ReasonUnchecked && why == facts.NoEnd:
		s += "a check had not told it how long its lease lasts."
	case e.Reason != engine.ReasonUnchecked && why == facts.OverByClock:
		s += "its lease was over by its own clock."
	case e.Reason != engine.ReasonUnchecked && why == facts.Unfounded:
		s += "it believed without a grant that it held the lock."
	case e.Reason != engine.ReasonUnchecked && why == facts.NoGrant:
		s += "it had heard of no grant."
	case e.Reason != engine.ReasonUnchecked:
		s += "it " + t.withoutLease(why, b) + "."
	case t.Checked(e):
		s += "its last check did not say yes."
	default:
		s += "it had heard no answer to a check."
	}
	if n > 1 {
		s += " " + words.Count(n-1, "earlier write") + " " + words.Plural(n-1, "was", "were") + " not sent either."
	}
	return s
}

// refused tells of the last write that the resource did not take, and how many it refused before.
func (t *Teller) refused(final string, i int32) string {
	w := &t.Record.Writes[i]
	who := t.Client(w.Client)
	s := final + ". "
	if why, end := t.holdEnd(pronoun, w.Client, w.Applied.Tick, w.Token); why != "" && end != engine.Forever && t.Writers[i].Refused == nil &&
		!t.Audit.Holds(w.Client, w.Applied.Tick) {
		s += t.howLate(w) + ". "
	}
	many := t.refusedOften(i)
	if many != "" {
		s += "The resource " + many
	} else {
		s += "At " + t.Tick(w.Applied.Tick) + " the resource refused " + who + "'s write, because " + t.refusalOf(i)
	}
	switch {
	case t.Writers[i].Refused != nil:
		s += ", although " + who + " held the lock."
	case w.Heard == engine.Forever:
		s += ". " + who + " does not learn of it."
	case t.LaterAccepted(w):
		s += ". " + who + " was told, and a later write of it was accepted."
	case many != "" || t.LastReplaced() != nil:
		s += ". " + who + " is told."
	default:
		s += ". " + who + " is told and can start again. No finished work is lost."
	}
	return s
}

// refusalOf says why the resource refused a write.
func (t *Teller) refusalOf(i int32) string {
	w := &t.Record.Writes[i]
	switch w.Reason {
	case engine.ReasonStale:
		if at, ok := t.Applied(i, w.Highest); ok {
			return "its token " + words.Number(w.Token) + " is lower than token " + words.Number(w.Highest) + ", applied at " + t.Tick(at)
		}
		return "its token " + words.Number(w.Token) + " is lower than token " + words.Number(w.Highest) + ", which the resource knows"
	case engine.ReasonStrict:
		return "its token " + words.Number(w.Token) + " was already used (fencing strict)"
	case engine.ReasonVersion:
		return "the value had changed since " + t.Client(w.Client) + " took its copy (guard version)"
	case engine.ReasonLock:
		return t.Client(w.Client) + " did not hold the lock when it landed (guard lock)"
	case engine.ReasonBefore:
		return "it came after its deadline (guard before)"
	}
	if g := w.Reason.Guard(); g != "" {
		return dsl.GuardRefusal(g) + " (guard " + g + ")"
	}
	return "it was not allowed"
}
