package facts

import (
	"dlock/audit"
	"dlock/engine"
)

// End is how a run ended for its data. Of several harms the gravest counts.
type End uint8

// The ends of a run.
const (
	Unharmed    End = iota // no write was lost, stale or refused
	Refused                // the resource did not take a write
	Lost                   // a write vanished under one that was computed without it
	Overwritten            // a write was accepted after one with a higher token
)

// Outcome is the end of a run with the writes that brought it about.
type Outcome struct {
	End     End
	Write   int32          // the write that did the harm, or the last one that was refused; None if it is not known
	Over    int32          // the write that it came after; None if there is none
	Finding *audit.Finding // the harm; nil if there is none
}

// Outcome gives how the run ended for its data.
func (t *Trace) Outcome() Outcome {
	if f := t.First(audit.StaleWrite); f != nil {
		return t.harm(Overwritten, f, f.Index, f.By)
	}
	if f := t.LostForGood(); f != nil {
		return t.harm(Lost, f, f.By, f.Index)
	}
	if i := t.LastRefused(); i != engine.None {
		return Outcome{Refused, i, engine.None, nil}
	}
	return Outcome{Unharmed, engine.None, engine.None, nil}
}

func (t *Trace) harm(end End, f *audit.Finding, write, over int32) Outcome {
	if At(t.Record.Writes, write) == nil || At(t.Record.Writes, over) == nil {
		write, over = engine.None, engine.None
	}
	return Outcome{end, write, over, f}
}

// Standing is how a client stood with the lock when a write of its own landed.
type Standing uint8

// The standings of a writer.
const (
	Held         Standing = iota // it held the lock
	LowerToken                   // it held the lock, with a lower token than the write before
	LaterGrant                   // it had the lower token, although it was granted the lock later
	LandedLate                   // the write was under way when the lock was gone
	KnewBetter                   // it had been told that it does not hold the lock
	AssumedIt                    // it believed without a grant
	NeverGranted                 // it had never been granted the lock
	Promised                     // a server's promise to it still ran: the lock is at fault
	TooLate                      // its lease was over
)

// Standing gives how the client of an outcome's write stood with the lock.
func (t *Trace) Standing(o Outcome) Standing {
	w := &t.Record.Writes[o.Write]
	switch {
	case o.End == Overwritten && t.OutOfOrder(w, &t.Record.Writes[o.Over]):
		return LaterGrant
	case t.Writers[o.Write].Unlocked == nil && o.End == Overwritten:
		return LowerToken
	case t.Writers[o.Write].Unlocked == nil:
		return Held
	case w.Sent.Tick < w.Applied.Tick:
		return LandedLate
	case t.Knew(w) != nil:
		return KnewBetter
	case t.Assumed(w.Client, w.Sent) != nil:
		return AssumedIt
	case !t.EverGranted(w):
		return NeverGranted
	case t.Promised(w.Client, w.Applied):
		return Promised
	}
	return TooLate
}

// OtherLost gives a lost update that a stale write did not make, nil if there is none.
func (t *Trace) OtherLost(stale *audit.Finding) *audit.Finding {
	return Find(t.Audit.Findings, func(f *audit.Finding) bool {
		return f.Law == audit.LostUpdate && f.By != stale.Index && At(t.Record.Writes, f.Index) != nil && At(t.Record.Writes, f.By) != nil
	})
}
