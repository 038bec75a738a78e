package facts

import (
	"slices"

	"dlock/audit"
	"dlock/engine"
)

// GrantOf gives the grant that a write was made under, nil if its client had heard of none.
func (t *Trace) GrantOf(w *engine.WriteOp) *engine.Grant {
	var found *engine.Grant
	for i := range t.Record.Grants {
		if g := &t.Record.Grants[i]; g.Client == w.Client && g.Heard.Before(w.Sent) && (found == nil || found.Heard.Before(g.Heard)) {
			found = g
		}
	}
	return found
}

// OwnGrantAfter tells whether a write's client was granted the lock after another grant and before it sent the write.
func (t *Trace) OwnGrantAfter(w *engine.WriteOp, other *engine.Grant) bool {
	return Find(t.Record.Grants, func(g *engine.Grant) bool {
		return g.Client == w.Client && other.Cast.Before(g.Cast) && g.Heard.Before(w.Sent)
	}) != nil
}

// EverGranted tells whether a client was granted the lock before it sent a write, or came to believe so in another way.
func (t *Trace) EverGranted(w *engine.WriteOp) bool {
	return t.GrantOf(w) != nil ||
		slices.ContainsFunc(t.Record.Beliefs, func(b engine.Belief) bool {
			return b.Client == w.Client && b.By != engine.Assume && b.Start.Before(w.Sent)
		})
}

// GrantedLater tells whether a client hears of a grant, or learns that it holds the lock, at a tick or after it.
func (t *Trace) GrantedLater(client int32, from engine.Tick) bool {
	return slices.ContainsFunc(t.Record.Grants, func(g engine.Grant) bool { return g.Client == client && g.Heard.Tick >= from }) ||
		slices.ContainsFunc(t.Record.Beliefs, func(b engine.Belief) bool { return b.Client == client && b.Learned() && b.Start.Tick >= from })
}

// OutOfOrder tells whether a write with a lower token was made under the later grant.
func (t *Trace) OutOfOrder(w, higher *engine.WriteOp) bool {
	x, y := t.GrantOf(w), t.GrantOf(higher)
	return x != nil && y != nil && y.Cast.Before(x.Cast) && x.Token == w.Token && y.Token == higher.Token
}

// grantLine gives the line of the last grant that a client had heard by a tick, 0 for none.
func (t *Trace) grantLine(client int32, when engine.Tick) int32 {
	line := int32(0)
	for i := range t.Record.Grants {
		if g := &t.Record.Grants[i]; g.Client == client && g.Heard.Tick <= when {
			line = g.Line
		}
	}
	return line
}

// HeardYes counts the votes that an attempt's client had heard when it was decided; others may have been under way.
func (t *Trace) HeardYes(a *engine.Attempt, index int32) int32 {
	n := int32(0)
	for _, v := range t.Votes[index] {
		if v := &t.Record.Votes[v]; (v.Kind == engine.VoteYes || v.Kind == engine.VoteAgain) && !v.Lost && v.Heard <= a.Decided.Tick {
			n++
		}
	}
	return n
}

// Contested tells whether something was written and at least two clients asked for the lock: only then has it had work to do.
func (t *Trace) Contested() bool {
	for i := range t.Record.Trials {
		if t.Record.Trials[i].Client != t.Record.Trials[0].Client {
			return t.Audit.Writes+t.Audit.Effects > 0
		}
	}
	return false
}

// Livelock tells whether the lock was granted again and again, and no write that was made under it was accepted.
func (t *Trace) Livelock() bool {
	return t.Audit.Writes+t.Audit.Effects == 0 && t.Audit.Wasted >= minLivelock
}

// HarmfulRegress gives the token that did not rise and did the harm: that of the later grant of the two whose numbers were
// compared. It is nil if it is not among the findings.
func (t *Trace) HarmfulRegress() *audit.Finding {
	for i := range t.Audit.Findings {
		f := &t.Audit.Findings[i]
		var g *engine.Grant
		switch f.Law {
		case audit.StaleWrite, audit.RefusedHolder, audit.LostUpdate: // in a lost update the later grant is that of the write that vanished
			if w := At(t.Record.Writes, f.Index); w != nil {
				g = t.GrantOf(w)
			}
		}
		if g == nil {
			continue
		}
		for k := range t.Audit.Findings {
			if r := &t.Audit.Findings[k]; r.Law == audit.TokenRegress && At(t.Record.Grants, r.Index) == g {
				return r
			}
		}
	}
	return nil
}

// minLivelock is how many wasted grants are "again and again".
const minLivelock = 3

// Failed tells whether an attempt was refused; whether it is asked again does not matter.
func Failed(a *engine.Attempt) bool {
	return a != nil && (a.Outcome == engine.Denied || a.Outcome == engine.Waiting)
}
