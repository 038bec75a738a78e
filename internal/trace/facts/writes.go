package facts

import (
	"slices"
	"strings"

	"dlock/audit"
	"dlock/engine"
)

// LostForGood gives the first lost update whose text is not in what is left, or else the first one.
func (t *Trace) LostForGood() *audit.Finding {
	for i := range t.Audit.Findings {
		if f := &t.Audit.Findings[i]; f.Law == audit.LostUpdate && !t.IsLeft(f.Index) {
			return f
		}
	}
	return t.First(audit.LostUpdate)
}

// IsLeft tells whether the text of a write is to be seen in what is left. It may have come back with a copy of its client's.
func (t *Trace) IsLeft(write int32) bool {
	w := At(t.Record.Writes, write)
	if w == nil {
		return false
	}
	v := At(t.Record.Values, w.Value)
	return v != nil && v.Text != "" && strings.Contains(t.Record.Value(t.Record.Final), v.Text)
}

// LastReplaced gives the last accepted write that put its own value in the place of an earlier write's, nil if none did.
// That is no lost update, since it never looked at what was there, but neither is everything that was written still there.
func (t *Trace) LastReplaced() *engine.WriteOp {
	var last *engine.WriteOp
	for i := range t.Record.Writes {
		w := &t.Record.Writes[i]
		if w.Accepted && w.Verb == engine.Write && w.Version > 1 && (last == nil || last.Applied.Before(w.Applied)) {
			last = w
		}
	}
	return last
}

// WroteTwice gives the first accepted append whose client never heard of it and appended the same text again, with the next such
// append that was accepted; nil if there is none.
func (t *Trace) WroteTwice() (first, again *engine.WriteOp) {
	type deed struct {
		client int32
		text   string
	}
	unheard := map[deed]*engine.WriteOp{}
	for i := range t.Record.Writes {
		w := &t.Record.Writes[i]
		if w.Verb != engine.Append || !w.Accepted {
			continue
		}
		key := deed{w.Client, t.Record.Values[w.Value].Text}
		if u := unheard[key]; u != nil {
			return u, w
		}
		if w.Heard == engine.Forever {
			unheard[key] = w
		}
	}
	return nil, nil
}

// ReplacedBy gives the first accepted write of another client that put its own value in the place of a write's, nil if none did.
func (t *Trace) ReplacedBy(w *engine.WriteOp) *engine.WriteOp {
	var first *engine.WriteOp
	for i := range t.Record.Writes {
		o := &t.Record.Writes[i]
		if o.Accepted && o.Verb == engine.Write && o.Client != w.Client && w.Applied.Before(o.Applied) &&
			(first == nil || o.Applied.Before(first.Applied)) {
			first = o
		}
	}
	return first
}

// LastRead finds the read that a write's copy came from.
func (t *Trace) LastRead(w *engine.WriteOp) *engine.ReadOp {
	var found *engine.ReadOp
	for i := range t.Record.Reads {
		r := &t.Record.Reads[i]
		if r.Client == w.Client && r.Version == w.Base && r.Heard != engine.Forever && r.Heard <= w.Sent.Tick {
			found = r
		}
	}
	return found
}

// unread gives the grant that an append was made under if its client took no copy since: it neither read nor heard that a write
// of its own was accepted. It is nil otherwise, and where its client was never granted the lock.
func (t *Trace) unread(w *engine.WriteOp) *engine.Grant {
	g := t.GrantOf(w)
	if g == nil || w.Verb != engine.Append {
		return nil
	}
	for i := range t.Record.Reads {
		if r := &t.Record.Reads[i]; r.Client == w.Client && r.Heard != engine.Forever && g.Heard.Tick <= r.Heard && r.Heard <= w.Sent.Tick {
			return nil
		}
	}
	for i := range t.Record.Writes {
		if o := &t.Record.Writes[i]; o.Client == w.Client && o.Accepted && o.Verb != engine.Do && o.Heard != engine.Forever && g.Heard.Tick <= o.Heard &&
			o.Heard <= w.Sent.Tick && o != w {
			return nil
		}
	}
	return g
}

// MissedRead gives the grant after which a read would have shown a client the write that its append made vanish, nil if it did
// read, or if the write landed later.
func (t *Trace) MissedRead(lost, by *engine.WriteOp) *engine.Grant {
	if g := t.unread(by); g != nil && lost.Applied.Before(g.Heard) {
		return g
	}
	return nil
}

// LastRefused gives the last write that the resource refused.
func (t *Trace) LastRefused() int32 { return t.lastRefused(false) }

// LastRefusedEffect is LastRefused for effects.
func (t *Trace) LastRefusedEffect() int32 { return t.lastRefused(true) }

func (t *Trace) lastRefused(effect bool) int32 {
	last := engine.None
	for i := range t.Record.Writes {
		if w := &t.Record.Writes[i]; !w.Accepted && (w.Verb == engine.Do) == effect && w.Applied.Tick != engine.Forever &&
			(last == engine.None || t.Record.Writes[last].Applied.Before(w.Applied)) {
			last = int32(i)
		}
	}
	return last
}

// Refusals counts the refused writes of a write's client, and tells whether they were refused for different reasons.
func (t *Trace) Refusals(i int32) (n int, mixed bool) {
	w := &t.Record.Writes[i]
	for k := range t.Record.Writes {
		if o := &t.Record.Writes[k]; o.Client == w.Client && !o.Accepted && o.Verb != engine.Do && o.Applied.Tick != engine.Forever {
			n++
			mixed = mixed || o.Reason != w.Reason
		}
	}
	return n, mixed
}

// LaterAccepted tells whether the client of a refused write had one accepted afterwards.
func (t *Trace) LaterAccepted(w *engine.WriteOp) bool {
	return Find(t.Record.Writes, func(o *engine.WriteOp) bool {
		return o.Client == w.Client && o.Accepted && o.Verb != engine.Do && w.Applied.Before(o.Applied)
	}) != nil
}

// NeverLanded tells whether writes were sent, and none of them landed.
func (t *Trace) NeverLanded() bool {
	sent := false
	for i := range t.Record.Writes {
		if w := &t.Record.Writes[i]; w.Verb != engine.Do {
			if sent = true; w.Applied.Tick != engine.Forever {
				return false
			}
		}
	}
	return sent
}

// HeldBackWrites gives the last event in which a client did not send its write, and how many such events there are.
func (t *Trace) HeldBackWrites() (last int32, n int) {
	for i := range t.Record.Events {
		if t.Record.Events[i].Outcome == engine.Skipped {
			last = int32(i)
			n++
		}
	}
	return last, n
}

// Replaced tells whether a write made another one vanish.
func (t *Trace) Replaced(by, lost int32) bool {
	return slices.ContainsFunc(t.Writers[by].Lost, func(l *audit.Finding) bool { return l.Index == lost })
}

// Applied finds the accepted write before index that carried a token.
func (t *Trace) Applied(index int32, token int64) (engine.Tick, bool) {
	landed, applied := t.Record.Writes[index].Applied, t.accepted[token]
	n, _ := slices.BinarySearchFunc(applied, landed, Order)
	if n == 0 {
		return 0, false
	}
	return applied[n-1].Tick, true
}

// UnlockedWrite gives a write if its client was not the holder, nil otherwise.
func (t *Trace) UnlockedWrite(i int32) *engine.WriteOp {
	if w := At(t.Record.Writes, i); w != nil && t.Writers[i].Unlocked != nil {
		return w
	}
	return nil
}

// Forgets tells whether the resource loses its highest token in the schedule.
func (t *Trace) Forgets() bool {
	return slices.ContainsFunc(t.Record.Program.Steps, func(s engine.Step) bool { return s.Verb == engine.ResourceForget })
}

// WritesFrom reports whether a client sends a write or an effect at or after a tick.
func (t *Trace) WritesFrom(client int32, from engine.Tick) bool {
	sent := Places(t.Sent, client)
	return len(sent) > 0 && t.Record.Writes[sent[len(sent)-1]].Sent.Tick >= from
}
