package run

import (
	"dlock/audit"
	"dlock/engine"
	"dlock/internal/report/words"
	"dlock/internal/trace/facts"
)

// Verdict names the incident of a run, then its cause. account says the same at length.
func (t *Teller) Verdict() string {
	if len(t.parts) > 0 {
		return words.Join(t.verdicts(), " ")
	}
	return t.verdict().text
}

func (t *Teller) verdict() passage {
	if l := t.Record.Limit; l != engine.NoLimit {
		return passage{rankHarm, "The run stopped early at a limit (" + words.LimitWord(l) + "). Its end is not known." + t.shorter()}
	}
	if t.Real != nil {
		return t.realVerdict()
	}
	return t.compose(t.briefData(), t.briefFault())
}

// shorter says how a run that a limit stopped can come to its end, where polls or renewals fill it.
func (t *Teller) shorter() string {
	rec := t.Record
	if t.part != nil {
		rec = t.part.whole
	}
	switch polls, most := facts.Repeats(rec); {
	case polls:
		return " Stop the polls earlier: with `horizon N`, or with `until T` after `retry every`."
	case most:
		return " Stop the renewals earlier, with `horizon N`."
	}
	return ""
}

// briefData says what the final value is, and which write made it wrong or was kept from doing so.
func (t *Teller) briefData() string {
	if !t.writesValue() {
		return t.lastHeldBack()
	}
	o, final := t.Outcome(), t.finalValue()
	switch {
	case o.End == facts.Overwritten && o.Write == engine.None:
		return final + ", after a stale write."
	case o.End == facts.Lost && o.Write == engine.None:
		return final + ", and a write is lost."
	case o.End == facts.Overwritten:
		return words.Join([]string{final + ": " + t.wrote(o) + t.over(o) + ".", t.otherLost(o.Finding)}, " ")
	case o.End == facts.Lost:
		return final + ": " + t.wrote(o) + t.over(o) + "."
	case o.End == facts.Refused:
		return final + ": " + t.briefRefusal(o.Write) + "." + t.refusedCopy(o.Write)
	}
	return words.Join([]string{t.quietData(), t.lastHeldBack()}, " ")
}

// briefRefusal says which write the resource refused last, and why.
func (t *Teller) briefRefusal(i int32) string {
	w := &t.Record.Writes[i]
	s := "the resource "
	if many := t.refusedOften(i); many != "" {
		s += many
	} else {
		s += "refused " + t.Client(w.Client) + "'s write at " + t.Tick(w.Applied.Tick) + ", because " + t.refusalOf(i)
	}
	if t.Writers[i].Refused != nil {
		s += ", although " + t.Client(w.Client) + " held the lock"
	}
	return s
}

// refusedOften says how many writes of a write's client were refused, and why the last one was; "" if it is the only one.
func (t *Teller) refusedOften(i int32) string {
	w := &t.Record.Writes[i]
	n, mixed := t.Refusals(i)
	if n < 2 {
		return ""
	}
	last := ", the last at "
	if mixed {
		last = " for different reasons; the last was refused at "
	}
	return "refused " + t.Client(w.Client) + "'s writes " + words.Grouped(n) + " times" + last + t.Tick(w.Applied.Tick) + ", because " + t.refusalOf(i)
}

// wrote says that a client wrote, and how it stood with the lock.
func (t *Teller) wrote(o facts.Outcome) string {
	w := &t.Record.Writes[o.Write]
	who, when := t.Client(w.Client), " at "+t.Tick(w.Applied.Tick)
	switch t.Standing(o) {
	case facts.LaterGrant:
		return who + ", which was granted the lock later, wrote with the lower token" + when
	case facts.LowerToken:
		return who + " wrote with the lower token" + when
	case facts.LandedLate:
		return t.landed(w) + " late" + when
	case facts.KnewBetter:
		return who + " knew that it did not hold the lock (" + t.told(t.Knew(w)) + "), but wrote" + when
	case facts.AssumedIt:
		return who + " believed without a grant that it held the lock, and wrote" + when
	case facts.NeverGranted:
		if t.GrantedLater(w.Client, w.Sent.Tick) {
			return who + " wrote" + when + " before it was granted the lock"
		}
		return who + " wrote" + when + " without ever being granted the lock"
	case facts.TooLate:
		return who + " wrote late" + when
	}
	if w.Sent.Tick < w.Applied.Tick {
		return t.landed(w) + when
	}
	return who + " wrote" + when
}

// landed says of a write that was under way for a while that it landed.
func (t *Teller) landed(w *engine.WriteOp) string {
	return t.Client(w.Client) + "'s write, sent at " + t.Tick(w.Sent.Tick) + ", landed"
}

// over says which write a write came after, and whether it replaced it.
func (t *Teller) over(o facts.Outcome) string {
	w, before := &t.Record.Writes[o.Write], &t.Record.Writes[o.Over]
	whose := t.Client(before.Client) + "'s"
	if w.Client == before.Client {
		whose = "its own"
	}
	if t.Replaced(o.Write, o.Over) {
		return " and replaced " + whose + " write of " + t.Tick(before.Applied.Tick)
	}
	return ", after " + whose + " write of " + t.Tick(before.Applied.Tick)
}

// briefFault names the place of the fault.
func (t *Teller) briefFault() string {
	if s := t.ungranted(); s != "" {
		return words.Join([]string{s, t.letInElsewhere()}, " ")
	}
	switch t.Audit.Fault {
	case audit.FaultLock:
		if t.part != nil && !t.part.blames {
			return ""
		}
		return t.lockFault()
	case audit.FaultTokens:
		return words.Join([]string{"The fault is in the tokens: they do not rise from grant to grant" + t.regressed() + ".", t.letInElsewhere()}, " ")
	case audit.FaultResource:
		return words.Join([]string{t.resourceFault(), t.letInElsewhere()}, " ")
	case audit.FaultIntrusion:
		return words.Join([]string{t.intrusion(), t.letInElsewhere()}, " ")
	case audit.FaultSnapshot:
		return words.Join([]string{t.snapshotFault(), t.letInElsewhere()}, " ")
	case audit.FaultRepeat:
		return words.Join([]string{t.repeated(), t.letInElsewhere()}, " ")
	case audit.FaultBypass:
		return t.bypass()
	}
	return t.turnedAway()
}
