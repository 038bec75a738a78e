package margin

import (
	"cmp"
	"slices"
	"strconv"

	"dlock/audit"
	"dlock/engine"
)

// world is a run with its audit, as verdicts are read from it.
type world struct {
	rec    *engine.Record
	aud    *audit.Report
	writes []write         // in the order of time
	byLine map[int32][]int // into writes
	final  string

	undecided bool // its story does not end within the limits of the engine
}

// write is a write that its client came to, sent or not.
type write struct {
	client int32
	does   string // the name of an effect
	line   int32
	nth    int
	at     engine.Moment
	State
}

func newWorld(rec *engine.Record, aud *audit.Report) *world {
	w := &world{rec: rec, aud: aud, byLine: map[int32][]int{}, writes: make([]write, 0, len(rec.Writes))}
	w.undecided = rec.Limit != engine.NoLimit
	w.final = w.rec.FinalText()
	for i := range w.rec.Writes {
		o := &w.rec.Writes[i]
		st := State{Fate: Refused, Reason: o.Reason, T: o.Applied.Tick}
		switch {
		case o.Accepted:
			st.Fate = Accepted
		case o.Applied.Tick == engine.Forever:
			st.Fate = Adrift
		}
		w.writes = append(w.writes, write{client: o.Client, does: effectOf(w.rec, o), line: o.Line, at: o.Sent, State: st})
	}
	for i := range w.rec.Events {
		if e := &w.rec.Events[i]; e.Outcome == engine.Skipped {
			w.writes = append(w.writes, write{client: e.Client, does: heldBack(w.rec, e), line: e.Line, at: e.At, State: State{Fate: Skipped, Reason: e.Reason, T: e.At.Tick}})
		}
	}
	slices.SortStableFunc(w.writes, func(a, b write) int {
		return cmp.Or(cmp.Compare(a.at.Tick, b.at.Tick), cmp.Compare(a.at.Seq, b.at.Seq))
	})
	for i := range w.writes {
		o := &w.writes[i]
		o.nth = len(w.byLine[o.line])
		w.byLine[o.line] = append(w.byLine[o.line], i)
	}
	return w
}

func (w *world) client(i int32) string {
	if i < 0 || int(i) >= len(w.rec.Program.Clients) {
		return ""
	}
	return w.rec.Program.Clients[i]
}

// state reads one side of a verdict.
func (w *world) state(v *Verdict) State {
	switch v.Subject {
	case OfLaw:
		return w.law(v.Law)
	case OfFinal:
		return State{Final: w.final}
	}
	if same := w.byLine[v.row]; v.Nth < len(same) {
		return w.writes[same[v.Nth]].State
	}
	return State{Fate: Absent, T: engine.Forever}
}

func (w *world) law(l audit.Law) State {
	st := State{Count: w.aud.Counts[l]}
	for i := range w.aud.Findings {
		f := &w.aud.Findings[i]
		if f.Law != l {
			continue
		}
		st.First = &Finding{Client: w.client(f.Client), Other: w.client(f.Other), T: f.T, End: f.End}
		if l == audit.UnlockedWrite || l == audit.RefusedHolder || l == audit.DoneTwice {
			st.First.Does = effectOf(w.rec, &w.rec.Writes[f.Index])
		}
		if l == audit.Overlap {
			st.First.Server = "s" + strconv.Itoa(int(f.Server)+1)
		}
		break
	}
	return st
}

// verdicts lists what can flip: the laws of safety, those others that are broken, the final value, the writes.
func (s *scan) verdicts(base *world) {
	out := &s.out.Verdicts
	beside := audit.Beside(base.rec.Program)
	for l := range audit.NumLaws {
		if l.Kind() == audit.Safety && !slices.Contains(beside, l) || base.aud.Counts[l] > 0 {
			*out = append(*out, Verdict{Subject: OfLaw, Law: l})
		}
	}
	if !base.rec.Program.OnlyEffects() {
		*out = append(*out, Verdict{Subject: OfFinal})
	}
	for i := range base.writes {
		if i == MaxWrites {
			s.out.Unlisted = len(base.writes) - i
			break
		}
		o := &base.writes[i]
		read := base.rec.Program.Source(o.line)
		*out = append(*out, Verdict{Subject: OfWrite, Client: base.client(o.client), Does: o.does, Line: read.Line, Use: read.Use, Nth: o.nth, row: o.line})
	}
	for i := range *out {
		(*out)[i].Now = base.state(&(*out)[i])
	}
}

// effectOf gives the name of the effect that a write of the record is, "" for one of a value.
func effectOf(rec *engine.Record, w *engine.WriteOp) string {
	if w.Verb != engine.Do {
		return ""
	}
	return rec.Program.Effects[w.Effect]
}

// heldBack is effectOf for one that its client did not ask for.
func heldBack(rec *engine.Record, e *engine.Event) string {
	if e.Verb != engine.Do {
		return ""
	}
	return rec.Program.TextOf(&rec.Program.Steps[e.Step])
}
