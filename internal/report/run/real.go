package run

import (
	"cmp"
	"slices"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/report/page"
	"dlock/internal/report/words"
	"dlock/internal/study"
	"dlock/internal/trace/facts"
)

// The record of a real lock has no votes or leases. This file replaces every sentence that would be derived from them or from the
// model's settings.

// HasTokens reports whether grants carry fencing tokens.
func (t *Teller) HasTokens() bool { return t.Real == nil || t.Real.Tokens }

// token names a token, or returns "" where there are none.
func (t *Teller) token(n int64) string {
	if !t.HasTokens() {
		return ""
	}
	return "token " + t.Counter(n)
}

// Unjudged returns the laws that are neither known to be broken nor known to hold, gravest first.
func (t *Teller) Unjudged() []audit.Law {
	if t.Real == nil {
		return nil
	}
	return slices.DeleteFunc(words.Gravest(audit.Beside(t.Record.Program)...), func(l audit.Law) bool {
		return t.Real.Laws[l] == study.Visible || t.Audit.Counts[l] > 0
	})
}

// explainReal fills in the row of an event that involves the real lock. It returns false for the events that dlock decides itself.
func (t *Teller) explainReal(e *engine.Event, s *engine.Step, h *Happening) bool {
	if e.Cause != engine.Open {
		h.What, h.Why = cmp.Or(t.Record.NameOf(e), "lock"), "reported by the library"
		if s.Verb == engine.Connect {
			h.What = "session"
		}
		return true
	}
	switch e.Verb {
	case engine.Acquire, engine.Renew, engine.Release, engine.Check, engine.Connect, engine.Keepalive, engine.Disconnect:
		t.explainAnswer(e, h)
	case engine.ServerRestart:
		if h.Outcome, h.Why = "up", "with its data folder"; s.Restart != engine.RestartKept {
			h.Why = "with an empty data folder"
		}
	case engine.Cut:
		h.Outcome = "cut off"
	default:
		return false
	}
	return true
}

func (t *Teller) explainAnswer(e *engine.Event, h *Happening) {
	switch e.Outcome {
	case engine.Granted:
		h.Why = t.token(e.Token)
	case engine.Sent:
		h.Why, h.Calm = "no answer yet", true
	case engine.Waiting:
		h.Why, h.Calm = "it tries again", true
	case engine.Unheard:
		h.Why = "an error or no answer: the result is unknown"
	case engine.Denied:
		if a := facts.At(t.Record.Attempts, e.Index); e.Verb == engine.Acquire && a != nil && a.GaveUp {
			h.Why = "an error or no answer: the result is unknown"
		} else if e.Verb == engine.Acquire && slices.ContainsFunc(t.Record.Trials, func(tr engine.Trial) bool { return tr.End == engine.TrialHorizon && tr.Ended == e.At }) {
			h.Why = "still asking when the replay ends"
		}
	}
}

// realFinding returns the sentence for a law whose usual one needs the servers' state, and "" for the others.
func (t *Teller) realFinding(f *audit.Finding) string {
	switch {
	case t.Real == nil:
	case f.Law == audit.DoubleHold:
		return t.Client(f.Client) + " is granted the lock at " + t.Tick(f.T) + ", while " + t.Client(f.Other) + "'s grant is still valid" + t.beyond(f)
	case f.Law == audit.Starvation:
		return t.Client(f.Client) + " still asks at " + t.Tick(f.T) + " and was never granted the lock"
	}
	return ""
}

// realVerdict states what was observed. It names no cause and no remedy, since only a simulation could confirm them.
func (t *Teller) realVerdict() passage {
	var said []string
	o := t.Outcome()
	switch {
	case !t.writesValue():
	case o.Write == engine.None:
		said = append(said, t.finalValue()+".")
	case o.End == facts.Refused:
		said = append(said, t.finalValue()+": "+t.briefRefusal(o.Write)+".")
	default:
		w := &t.Record.Writes[o.Write]
		said = append(said, t.finalValue()+": "+t.Client(w.Client)+" wrote at "+t.Tick(w.Applied.Tick)+t.over(o)+".")
	}
	if i, n := t.HeldBackWrites(); n > 0 {
		e := &t.Record.Events[i]
		said = append(said, "At "+t.Tick(e.At.Tick)+" "+t.Client(e.Client)+" "+t.notSent(e)+".")
	}
	for _, l := range []audit.Law{audit.DoneTwice, audit.DoubleHold, audit.TokenRegress, audit.Starvation, audit.DoubleBelief, audit.UnlockedWrite} {
		if f := t.First(l); f != nil {
			said = append(said, t.Finding(f)+".")
			break
		}
	}
	if len(said) == 0 {
		said = append(said, "The library reported "+words.Count(t.Audit.Grants, "grant")+", and no violation was seen.")
	}
	return passage{rankHarm, words.Join(said, " ")}
}

// Comparison says where a real lock first differs from its model.
func Comparison(r *study.Real) string {
	switch d := r.Difference; {
	case r.Model == "":
		return "Not compared with the simulation, which reached a limit."
	case d == nil:
		return "The clients see the same outcomes as in " + r.Model + "."
	case r.OutcomeDifference == nil:
		return deviation("First difference from "+r.Model, d) + " Only times differ."
	case *r.OutcomeDifference != *d:
		return deviation("First difference from "+r.Model, d) + " " + deviation("First different outcome", r.OutcomeDifference)
	}
	return deviation("First difference from "+r.Model, r.Difference)
}

func deviation(title string, d *study.Deviation) string {
	return title + " (line " + words.Number(d.Line) + "): " + d.Real + "; simulated: " + d.Model + "."
}

// RealNotes returns the paragraphs that follow the verdict of a replay; none for a simulation.
func RealNotes(r *study.Real) []string {
	if r == nil {
		return nil
	}
	notes := []string{Comparison(r)}
	if r.Confirmed {
		notes = append(notes, "A second replay confirmed the failure.")
	}
	for _, n := range r.Notes {
		notes = append(notes, "Note: "+page.Safe(n))
	}
	return notes
}

// RealJSON is what JSON adds for a run on a real lock.
type RealJSON struct {
	Adapter    string           `json:"adapter"`
	Library    string           `json:"library"`
	TickMillis int64            `json:"tick-ms"`
	Tokens     bool             `json:"tokens"`
	Confirmed  bool             `json:"confirmed"`
	Model      string           `json:"model"`
	Difference *study.Deviation `json:"difference"`
	Outcome    *study.Deviation `json:"outcome-difference"`
	Notes      []string         `json:"notes"`
}

// RealObject returns the JSON of a replay, or nil for a simulation.
func RealObject(r *study.Real) *RealJSON {
	if r == nil {
		return nil
	}
	return &RealJSON{r.Adapter, r.Library, r.TickMillis, r.Tokens, r.Confirmed, r.Model, r.Difference, r.OutcomeDifference, append([]string{}, r.Notes...)}
}

// hideUnjudged replaces with null the numbers that were not observed, since 0 would read as "holds".
func (t *Teller) hideUnjudged(n *Numbers) {
	n.Measures.Idle = nil
	if t.Audit.Fault == audit.FaultNone {
		n.Fault = words.NotJudged
	}
	unjudged := words.LawNames(t.Unjudged())
	for i := range n.Counts {
		if slices.Contains(unjudged, n.Counts[i].Key) {
			n.Counts[i].Value = nil
		}
	}
}
