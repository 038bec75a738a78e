package run

import (
	"slices"
	"strings"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/report/words"
	"dlock/internal/study"
	"dlock/internal/trace/facts"
)

// innocent is the sentence that most runs here come to.
func (t *Teller) innocent() string {
	if len(t.Record.Leases) == 0 {
		return "The lock is not at fault: nobody ever had a lease."
	}
	if s := t.letInElsewhere(); s != "" {
		return s
	}
	return "The lock is not at fault: no server promised itself to two clients at once."
}

// letInElsewhere tells of a lock that let two clients in, where that is not what did the harm. It is "" for a lock that did not.
func (t *Teller) letInElsewhere() string {
	if f := t.LetIn(); f != nil {
		return "The lock failed too, but not where this harm was done: " + t.Finding(f) + t.because(f) + "."
	}
	return ""
}

// blame words the place of the fault that the audit gives, and what else is wrong with the tokens.
func (t *Teller) blame() string {
	numbers := ""
	if f := t.First(audit.TokenRegress); f != nil {
		numbers = "Its tokens do not rise, so a fence could not rely on them: " + t.Finding(f) + "."
	}
	if s := t.ungranted(); s != "" {
		return words.Join([]string{t.innocent(), s + t.advice(), numbers}, " ")
	}
	switch t.Audit.Fault {
	case audit.FaultLock:
		return t.lockFault()
	case audit.FaultTokens:
		return "The fault is in the tokens: the lock's numbers do not rise from grant to grant, so no fence can rely on them" + t.regressed() + "." + t.advice()
	case audit.FaultResource:
		return words.Join([]string{t.innocent(), t.resourceFault(), numbers}, " ")
	case audit.FaultIntrusion:
		return words.Join([]string{t.innocent(), "No write was stale.", t.intrusion() + t.advice(), numbers}, " ")
	case audit.FaultSnapshot:
		return words.Join([]string{t.innocent(), "No write was stale.", t.snapshotFault() + t.advice(), numbers}, " ")
	case audit.FaultRepeat:
		return words.Join([]string{t.innocent(), t.repeated() + t.advice(), numbers}, " ")
	case audit.FaultBypass:
		return words.Join([]string{t.bypass(), t.turnedAway(), numbers}, " ")
	}
	if s := t.turnedAway(); s != "" {
		return "The data is safe. " + s
	}
	switch kept := t.kept(); {
	case numbers != "":
		return words.Join([]string{t.innocent(), numbers}, " ")
	case kept != "":
		return kept
	case t.LastRefused() != engine.None && len(t.Record.Leases) > 0:
		return t.innocent()
	case t.Contested() && merge(t.waiting()...).rank > rankWait:
		return "The lock worked: no server promised itself to two clients at once."
	}
	return ""
}

// regressed adds the token that did not rise and did the harm.
func (t *Teller) regressed() string {
	if f := t.HarmfulRegress(); f != nil {
		return " (" + t.Finding(f) + ")"
	}
	return ""
}

// lockFault tells how the lock let in the two clients of the harm, with the cause of that very finding.
func (t *Teller) lockFault() string {
	if f := t.LockFailure(); f != nil {
		return "The fault is the lock's: " + t.Finding(f) + t.because(f) + "."
	}
	return lockIsAtFault
}

const lockIsAtFault = "The fault is the lock's: it let two clients in at once."

// snapshotFault says which old copy a read-modify-write worked on. A read after the grant is the first remedy where the lost
// write was there to be read.
func (t *Teller) snapshotFault() string {
	s := "The fault is in the read-modify-write: "
	f := t.OldCopy()
	if f == nil {
		return s + "it worked on an old copy."
	}
	lost, by := facts.At(t.Record.Writes, f.Index), facts.At(t.Record.Writes, f.By)
	if lost == nil || by == nil {
		return s + "it worked on an old copy."
	}
	if early := t.earlyRead(by); early != "" {
		return s + early
	}
	who := t.Client(by.Client)
	if g := t.MissedRead(lost, by); g != nil {
		return s + who + " " + t.neverRead(by) + " after its grant at " + t.Tick(g.Heard.Tick) + ". Put a `read` between the grant and the append."
	}
	return s + who + " worked on an old copy, and a token check on writes does not see that."
}

// intrusion says who wrote without the lock while the holder worked on its copy.
func (t *Teller) intrusion() string {
	s := "The fault is a write without the lock"
	f := t.LostForGood()
	if f == nil {
		return s + "."
	}
	lost, by := facts.At(t.Record.Writes, f.Index), facts.At(t.Record.Writes, f.By)
	if lost == nil || by == nil {
		return s + "."
	}
	s += ": " + t.Client(lost.Client) + " wrote at " + t.Tick(lost.Applied.Tick)
	if lost.Sent.Tick < lost.Applied.Tick {
		s = "The fault is a write without the lock: " + t.landed(lost) + " at " + t.Tick(lost.Applied.Tick)
	}
	s += " while " + t.Client(by.Client) + " held the lock"
	if why, _ := t.holdEnd(t.named(lost.Client), lost.Client, lost.Applied.Tick, lost.Token); why != "" {
		s += " (" + why + ")"
	}
	if t.Settings().Fencing != engine.FencingOff {
		s += ". A token check on writes does not see that"
	}
	return s + "."
}

// advice names the remedies that keep the very same schedule from doing harm. Each has been tried.
func (t *Teller) advice() string {
	fence := ""
	if t.Settings().Fencing == engine.FencingOff {
		fence = "fencing on and "
	}
	has := func(r study.Remedy) bool { return slices.Contains(t.remedies, r) }
	var with []string
	switch {
	case has(study.FenceAtRead) && has(study.FenceAtGrant):
		with = append(with, "with "+fence+"fence-at read or grant")
	case has(study.FenceAtRead):
		with = append(with, "with "+fence+study.FenceAtRead.String())
	case has(study.FenceAtGrant):
		with = append(with, "with "+fence+study.FenceAtGrant.String())
	}
	if has(study.TokensOrdered) {
		with = append(with, "with "+study.TokensOrdered.String())
	}
	if has(study.GuardVersion) {
		with = append(with, "with "+study.GuardVersion.String()+" on every append")
	}
	if has(study.GuardOnce) {
		with = append(with, "with "+study.GuardOnce.String()+" on every `do`")
	}
	if len(with) == 0 {
		return ""
	}
	return " The same schedule does no harm " + strings.Join(with, ", or ") + "."
}

// bypass tells of a write past the lock that did no harm.
func (t *Teller) bypass() string {
	f := t.First(audit.UnlockedWrite)
	if f == nil {
		return "A write went past the lock. It did no harm."
	}
	w := facts.At(t.Record.Writes, f.Index)
	s := "But at " + t.Tick(f.T) + " " + t.Client(f.Client) + " wrote without holding the lock"
	if w != nil {
		s = "But at " + t.Tick(f.T) + " " + t.Client(f.Client) + " " + t.did(w) + " without holding the lock"
		if w.Verb != engine.Do && w.Sent.Tick < w.Applied.Tick {
			s = "But " + t.landed(w) + " at " + t.Tick(f.T) + ", when " + t.Client(f.Client) + " did not hold the lock"
		}
		if k := t.Knew(w); k != nil {
			s = "But " + t.Client(f.Client) + " knew that it did not hold the lock (" + t.told(k) + ") and " + t.did(w) + " at " + t.Tick(f.T)
		}
	}
	if t.Shares(f.Client, f.T) {
		return "But at " + t.Tick(f.T) + " " + t.Client(f.Client) + " wrote, though it only shares the lock. " + t.unharmed(f)
	}
	s += words.Prefixed(": ", t.lostHold(f.Client, f.T, f.Token))
	if w != nil && t.Assumed(w.Client, w.Sent) != nil {
		s += ", and believed without a grant that it held it"
	}
	return s + ". " + t.unharmed(f)
}

// turnedAway says that the fence kept the holder from its work.
func (t *Teller) turnedAway() string {
	f := t.First(audit.RefusedHolder)
	switch {
	case f == nil:
		return ""
	case f.Applied == f.Token:
		return "Under fencing strict a lease is good for one write only."
	}
	return "The fence kept the holder from its work: " + t.Finding(f) + "."
}

// kept tells of a client that was refused although nobody held the lock. It looks at as many attempts as a transcript has lines.
func (t *Teller) kept() string {
	k := t.KeptOut(MaxLines)
	if k == nil {
		return ""
	}
	refused := "At " + t.Tick(k.Attempt.Decided.Tick) + " " + t.Client(k.Attempt.Client) + " was refused although nobody held the lock: " + t.Client(k.By)
	if k.UnderWay {
		return refused + "'s attempt, which failed too, was still under way and had " + words.ServerList(k.Servers) + "."
	}
	return refused + "'s failed attempt had not given back " + words.ServerList(k.Servers) + "."
}

// resourceFault says what the resource could have known.
func (t *Teller) resourceFault() string {
	if f := t.First(audit.StaleWrite); f != nil {
		s := "The fault is the resource's: it accepted token " + words.Number(f.Token) + " after token " + words.Number(f.Applied)
		switch {
		case t.Settings().Fencing != engine.FencingOff:
			return s + ", because it no longer knew the higher one."
		case t.Forgets(): // a fence would have been forgotten too
			return s + ", and compares no tokens (fencing off)."
		}
		return s + ", because it compares no tokens (fencing off)."
	}
	if f := t.Overtaken(); f != nil {
		return "The fault is the resource's: it accepted the write of " + t.Client(f.Client) + ", although " + t.Client(f.Other) +
			" had been granted the lock since and had written, and it compares no tokens (fencing off)."
	}
	if f := t.RepeatedLate(); f != nil {
		s := "The fault is the resource's: it did this with token " + words.Number(f.Token) + " after token " + words.Number(f.Applied)
		if t.Settings().Fencing != engine.FencingOff {
			return s + ", because it no longer knew the higher one."
		}
		return s + ", and compares no tokens (fencing off)."
	}
	return "The fault is the resource's: it accepted a write from a client that was not the holder."
}

// earlyRead says that a write's copy was read before its client had the lock, or returns "".
func (t *Teller) earlyRead(w *engine.WriteOp) string {
	r, g := t.EarlyRead(w)
	if r == nil {
		return ""
	}
	return t.Client(w.Client) + " read at " + t.Tick(r.Applied.Tick) + ", before it had the lock at " + t.Tick(g.Heard.Tick) +
		". Move the `read` after the grant."
}

// refusedCopy adds the cause of a refusal by guard version, if it is an early read.
func (t *Teller) refusedCopy(write int32) string {
	if w := &t.Record.Writes[write]; w.Reason == engine.ReasonVersion {
		return words.Prefixed(" ", t.earlyRead(w))
	}
	return ""
}

// unharmed says why a write past the lock did no harm: who could have been hurt by it, and what that client did not do.
func (t *Teller) unharmed(f *audit.Finding) string {
	w := facts.At(t.Record.Writes, f.Index)
	if w == nil {
		return "It did no harm."
	}
	if w.Verb == engine.Do {
		return "Nobody else did the same."
	}
	if o := t.ReplacedBy(w); o != nil {
		return t.Client(o.Client) + "'s `write` at " + t.Tick(o.Applied.Tick) + " then replaced what it wrote."
	}
	refused, rival := t.Spared(w)
	switch {
	case refused != nil:
		return "It did no harm only because " + t.Client(refused.Client) + "'s write at " + t.Tick(refused.Applied.Tick) +
			", which was computed without it, was refused (guard version)."
	case rival == nil && t.OthersTold(w):
		return "It did no harm."
	case rival == nil:
		return "It did no harm: nobody else had been granted the lock."
	case t.OwnGrantAfter(w, rival):
		return "It did no harm: nobody else had been granted the lock since its own grant."
	}
	who := t.Client(rival.Client)
	return "It did no harm only because " + who + ", which was granted the lock at " + t.Tick(rival.Heard.Tick) +
		", had written nothing since and afterwards wrote nothing that was computed without it."
}
