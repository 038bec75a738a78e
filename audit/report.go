// Package audit judges a finished run: which laws it broke, who held the lock and when, and where the fault lies.
// It reads the record and nothing else; it shares no code with the engine rules that it judges, and it prints nothing.
//
// The entry points are [Judge], which returns a [Report] with a count for each [Law] and its findings, and [Auditor.Judge] for many records
// without allocation.
package audit

import "dlock/engine"

// MaxFindings is how many findings are kept for each law; counts are exact beyond it. A list that long tells a reader
// nothing new, and the pairs of overlapping leases can be the square of the leases.
const MaxFindings = 100

// Finding is one breach of a law. Fields that a law has no use for are zero, or engine.None for clients, servers and lines.
type Finding struct {
	Law     Law
	T       engine.Tick // when it happened, or began
	End     engine.Tick // where it ended, for overlap, double-hold and double-belief: the intersection is [T, End)
	Line    int32       // the source line of the step that completed it
	Client  int32       // who did it
	Other   int32       // the other client of a pair, or whose write vanished under Client's
	Server  int32       // overlap
	Lock    int32       // which it is about, or which guards Of
	Of      int32       // the resource, for laws about writes
	Token   int64       // the token of the write, grant or promise
	Applied int64       // the higher token that was there before (stale-write, token-regress, refused-holder); done-twice: that of the time before
	Index   int32       // into Record.Writes for stale-write, unlocked-write, done-twice, refused-holder and the vanished write of lost-update; Promises for overlap (the later one); Grants for token-regress; Trials for starvation and deadlock; Attempts for orphan
	By      int32       // lost-update: the write that made it vanish; overlap: the earlier promise; stale-write: the write with the higher token; done-twice: the time before
}

// Interval is a stretch [Start, End) of one client's, End being engine.Forever if it has none.
type Interval struct {
	Client int32
	Lock   int32
	Start  engine.Tick
	End    engine.Tick
}

// Fault says where the fault of a run lies.
type Fault uint8

// The places. FaultNone: no law of safety is broken.
const (
	FaultNone      Fault = iota
	FaultLock            // the lock itself let two clients hold it: overlap or double-hold
	FaultTokens          // the lock handed out tokens that do not rise, and that is what did the harm
	FaultResource        // the lock is innocent; the resource took a write that it had no way to refuse
	FaultIntrusion       // the holder's read-modify-write was right, and a client without the lock wrote in between
	FaultSnapshot        // the lock is innocent and no write was stale: a read-modify-write worked on an old copy
	FaultRepeat          // an effect was asked for again, and the resource could not tell by the token
	FaultBypass          // a write was accepted without the lock and did no harm: nobody was there to be hurt
)

// Report is what the audit found in one run.
type Report struct {
	Counts   [NumLaws]int64
	Findings []Finding // by law, then in order of time
	// Holders are the stretches in which a client's leases lived, by the servers' own clocks, on a quorum of servers that
	// were up: by start, then client. Stretches that are empty (no whole tick) are left out.
	Holders []Interval
	// Blocked has, for each client, the ticks from its first try to its first grant; -1 if it never asked or never got it.
	Blocked []engine.Tick
	Idle    engine.Tick
	Grants  int64
	Writes  int64 // accepted
	Effects int64 // carried out
	Wasted  int64 // grants under which their client sent writes, none of which was accepted
	Fault   Fault

	// Parts judges each resource and its lock alone, by resource, where there are several. The report itself then sums them up:
	// laws of a lock count once for each lock, starvation counts clients and deadlock the run, whichever locks they are about, and
	// nobody is blocked by all locks at once.
	Parts []*Part
	// Circle is who waits for whom in a deadlock over several locks, each for the next, and the last for the first.
	Circle []Wait
}

// Part is a resource and its lock, with what the audit found there.
type Part struct {
	Record engine.Part
	Report Report
}

// Wait is a client that waits for ever for a lock, and one that has it.
type Wait struct {
	Client int32
	Lock   int32
	Holder int32
	Line   int32 // where it asks
}

// Clean tells whether no law of safety is broken.
func (r *Report) Clean() bool {
	for l, n := range r.Counts {
		if n > 0 && Law(l).Kind() == Safety {
			return false
		}
	}
	return true
}
