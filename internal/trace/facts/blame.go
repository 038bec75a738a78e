package facts

import (
	"cmp"
	"slices"

	"dlock/audit"
	"dlock/engine"
)

// LetIn gives the gravest finding of a lock that let two clients in at once, nil if it never did.
func (t *Trace) LetIn() *audit.Finding {
	return cmp.Or(t.First(audit.DoubleHold), t.First(audit.Overlap))
}

// LockFailure gives how the lock let in the two clients of the harm that the outcome is about, or else its gravest finding; nil if
// none is listed.
func (t *Trace) LockFailure() *audit.Finding {
	for _, harm := range [...]*audit.Finding{t.First(audit.StaleWrite), t.LostForGood(), t.First(audit.DoneTwice)} {
		if harm == nil {
			continue
		}
		if f := audit.LetIn(t.Record, t.Audit, harm); f != nil {
			return f
		}
	}
	return t.LetIn()
}

// Overtaken gives a lost update whose write was made under an older grant than the one that vanished: the resource could have known.
func (t *Trace) Overtaken() *audit.Finding {
	for i := range t.Audit.Findings {
		f := &t.Audit.Findings[i]
		if f.Law != audit.LostUpdate {
			continue
		}
		by, lost := At(t.Record.Writes, f.By), At(t.Record.Writes, f.Index)
		if by == nil || lost == nil {
			continue
		}
		if x, y := t.GrantOf(by), t.GrantOf(lost); x != nil && y != nil && x.Cast.Before(y.Cast) {
			return f
		}
	}
	return nil
}

// OldCopy gives the lost update that the read-modify-write is to blame for: the one that counts for good, unless a client without the
// lock brought it about.
func (t *Trace) OldCopy() *audit.Finding {
	f := t.LostForGood()
	if f == nil || !audit.Intruded(t.Record, t.Audit, f) {
		return f
	}
	for i := range t.Audit.Findings {
		if o := &t.Audit.Findings[i]; o.Law == audit.LostUpdate && !audit.Intruded(t.Record, t.Audit, o) {
			return o
		}
	}
	return f
}

// KeptOut is an attempt that was refused although nobody held the lock, by votes that a failed attempt had not given back.
type KeptOut struct {
	Attempt  *engine.Attempt
	By       int32   // the client of the failed attempt
	Servers  []int32 // that it still had, ascending
	UnderWay bool    // the other attempt had not failed yet
}

// KeptOut gives the first such attempt among the first n, nil if there is none.
func (t *Trace) KeptOut(n int) *KeptOut {
	for i := range min(len(t.Record.Attempts), n) {
		a := &t.Record.Attempts[i]
		if !Failed(a) {
			continue
		}
		k, blocked := KeptOut{Attempt: a, By: engine.None}, int32(0)
		for _, v := range t.Votes[i] {
			v := &t.Record.Votes[v]
			if v.Kind != engine.VoteNo || v.Holder < 0 {
				continue
			}
			l := t.LivingAt(v.Server, v.Holder, v.Applied)
			if l == nil || l.Client != v.Holder || !Failed(At(t.Record.Attempts, l.Attempt)) || t.SomeoneHolds(v.Applied.Tick) {
				continue
			}
			blocked++
			if k.By == engine.None || k.By == l.Client {
				k.By, k.Servers = l.Client, append(k.Servers, v.Server)
				k.UnderWay = k.UnderWay || v.Applied.Before(t.Record.Attempts[l.Attempt].Decided)
			}
		}
		if blocked > 0 && int(a.Yes+blocked) >= t.Settings().Quorum {
			slices.Sort(k.Servers)
			return &k
		}
	}
	return nil
}

// Spared gives what kept a write past the lock from doing harm: another client's write, computed without it, that was refused; or
// else the last grant that another client had heard of before it landed. Both are nil if nobody could have been hurt.
func (t *Trace) Spared(w *engine.WriteOp) (refused *engine.WriteOp, rival *engine.Grant) {
	for i := range t.Record.Writes {
		o := &t.Record.Writes[i]
		if o.Client != w.Client && !o.Accepted && o.Reason == engine.ReasonVersion && w.Applied.Before(o.Applied) && o.Base < w.Version {
			return o, nil
		}
	}
	for i := range t.Record.Grants {
		if g := &t.Record.Grants[i]; g.Client != w.Client && g.Heard.Before(w.Applied) && (rival == nil || rival.Heard.Before(g.Heard)) {
			rival = g
		}
	}
	return nil, rival
}

// Harm returns the finding about a repeated effect, a stale write or a lost update that a verdict starts with, or nil.
func (t *Trace) Harm() *audit.Finding {
	if f := t.First(audit.DoneTwice); f != nil {
		return f
	}
	return t.Outcome().Finding
}

// Ungranted returns the one of the harm's two writes whose client acted without a grant, or nil.
func (t *Trace) Ungranted() *engine.WriteOp {
	f := t.Harm()
	if f == nil || f.Client == f.Other {
		return nil
	}
	for _, i := range [...]int32{f.Index, f.By} {
		if w := t.UnlockedWrite(i); w != nil && (t.Assumed(w.Client, w.Sent) != nil || len(t.Record.Grants) > 0 && !t.EverGranted(w)) {
			return w
		}
	}
	return nil
}

// EarlyRead returns the read and the grant of a write whose copy was read before that grant and was out of date by then; else nil.
func (t *Trace) EarlyRead(w *engine.WriteOp) (*engine.ReadOp, *engine.Grant) {
	r, g := t.LastRead(w), t.GrantOf(w)
	if r == nil || g == nil || !slices.ContainsFunc(t.Record.Writes, func(o engine.WriteOp) bool {
		return o.Accepted && o.Verb != engine.Do && r.Applied.Before(o.Applied) && o.Applied.Before(g.Heard)
	}) {
		return nil, nil
	}
	return r, g
}
