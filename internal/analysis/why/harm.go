package why

import (
	"slices"

	"dlock/audit"
	"dlock/internal/study"
)

// Harm is what an answer explains: a broken law, with the law's value, or a symptom that no law covers.
type Harm uint8

// The symptoms.
const (
	RejectedWrite = Harm(audit.NumLaws) + iota // guard version rejected the holder's write
	LongWait                                   // a client was kept out of a lock that nobody used
	FailedClaim                                // a claim that is not about a law
	numHarms
)

// Counts says how often each harm occurs in a run.
type Counts [numHarms]int64

// Law returns the law that a harm breaks; false for a symptom.
func (h Harm) Law() (audit.Law, bool) { return audit.Law(h), h < RejectedWrite }

// String returns the name used in text and JSON.
func (h Harm) String() string {
	if law, ok := h.Law(); ok {
		return law.String()
	}
	return [...]string{"rejected-write", "long-wait", "failed-claim"}[h-RejectedWrite]
}

// Sign returns the letter used in tables.
func (h Harm) Sign() string {
	if law, ok := h.Law(); ok {
		return law.Sign()
	}
	return [...]string{"x", "z", "c"}[h-RejectedWrite]
}

func (h Harm) is(laws ...audit.Law) bool { return slices.Contains(laws, audit.Law(h)) }

// class groups harms of similar severity; 0 is damage to the data. A repair is judged by the most severe class that it undoes, so that
// a fence is not refuted by a late write that hurts nobody.
func (h Harm) class() int {
	return slices.Index([]bool{
		h.is(audit.StaleWrite, audit.LostUpdate, audit.DoneTwice),
		h.is(audit.Overlap, audit.DoubleHold),
		h.is(audit.UnlockedWrite),
		h.is(audit.TokenRegress, audit.RefusedHolder),
		h.is(audit.DoubleBelief),
		h < RejectedWrite,
		h < FailedClaim,
		true,
	}, true)
}

// count measures a run by every law, and by the symptoms that are being explained.
func count(original *study.Run, answers []Answer, run *study.Run) Counts {
	var n Counts
	copy(n[:], run.Audit.Counts[:])
	for i := range answers {
		switch a := &answers[i]; a.Harm {
		case RejectedWrite:
			n[a.Harm] = int64(len(rejectedWrites(run)))
		case LongWait:
			if _, ticks := longestStall(run.Record); 4*ticks > 3*a.Stall { // a repair has to save a quarter of the wait
				n[a.Harm] = 1
			}
		case FailedClaim:
			n[a.Harm] = int64(len(original.FalseClaims(run)))
		}
	}
	return n
}
