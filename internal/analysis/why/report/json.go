package report

import (
	"dlock/audit"
	"io"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/analysis/why"
	"dlock/internal/report/page"
	"dlock/internal/report/run"
	"dlock/internal/report/words"
	"dlock/internal/study"
	"dlock/internal/trace/facts"
)

type jsonWhy struct {
	Name     string       `json:"name"`
	Kind     string       `json:"kind"` // "why"
	Line     int          `json:"line"`
	Limit    string       `json:"limit"` // the limit that stopped the run early, "" for none; such a run has no answers
	Settings page.Object  `json:"settings"`
	Lets     page.Object  `json:"lets"`
	Final    string       `json:"final"`
	Verdict  string       `json:"verdict"`
	Fault    string       `json:"fault"`
	Counts   page.Object  `json:"counts"`  // of every law, whichever was asked about
	Answers  []jsonAnswer `json:"answers"` // one for each broken law that was asked about, the gravest first
	Chain    []jsonCause  `json:"chain"`   // all chains in one
	Changes  []jsonChange `json:"changes"` // each change once

	Symptoms []jsonSymptom `json:"symptoms,omitempty"`
	Nearby   int           `json:"nearby,omitempty"` // schedules in which each helping change was tested

	Partial   bool `json:"partial,omitempty"`   // the work limit or an interrupt left changes untried
	Undecided int  `json:"undecided,omitempty"` // changes whose run reached a limit
}

// jsonCause is a link with the laws that it leads to, and those that it breaks.
type jsonCause struct {
	jsonLink
	Leads  []string `json:"leads"`
	Breaks []string `json:"breaks"`
}

// jsonChange is a change with what it does to all the laws that were asked about.
type jsonChange struct {
	jsonChanged
	Undoes []string `json:"undoes"`
	Leaves []string `json:"leaves"`
	New    []string `json:"new"` // laws that are broken only now
	Final  string   `json:"final"`
	Says   string   `json:"says"`

	Lockout        bool     `json:"lockout,omitempty"`
	Robust         *bool    `json:"robust,omitempty"` // absent unless it helps and was tested
	Held           []string `json:"held,omitempty"`
	Fails          string   `json:"fails,omitempty"`
	Counterexample string   `json:"counterexample,omitempty"`
}

// jsonSymptom is a harm that no law covers.
type jsonSymptom struct {
	Name string `json:"name"`
	Says string `json:"says"`
}

type jsonAnswer struct {
	Law     string      `json:"law"`
	Count   int64       `json:"count"`   // how often it is broken
	Finding run.Finding `json:"finding"` // the first time, which chain and reruns are about
	Chain   []jsonLink  `json:"chain"`
	Reruns  []jsonRerun `json:"reruns"`
}

// jsonLink is what led to a finding: an entry of a list that the JSON of the same run has.
type jsonLink struct {
	T           engine.Tick `json:"t"`
	words.Place             // 0 if no line did it
	Actor       string      `json:"actor"`
	Of          string      `json:"of"`             // "events"; "leases", one that ends; "holders", one that holds no longer
	Index       int32       `json:"index"`          // in that list, from 0
	Lock        string      `json:"lock,omitempty"` // of several: the list is that of its part
	Says        string      `json:"says"`
}

// jsonChanged says what a change is.
type jsonChanged struct {
	Change      string      `json:"change"`
	Set         page.Object `json:"set"`            // what to set for the same rerun; empty if the change is to a step
	Lock        string      `json:"lock,omitempty"` // of several: the one that it is set for; without it, for all
	words.Place             // of the step that is changed, 0 for no single one
}

// jsonRerun is the same schedule with one change.
type jsonRerun struct {
	jsonChanged
	Count  int64      `json:"count"`
	Final  string     `json:"final"`
	Gone   []string   `json:"gone"`   // other laws that are no longer broken
	New    []string   `json:"new"`    // laws that are broken only now
	Before *run.Event `json:"before"` // the event that shows the difference as it was, null if it did not happen
	After  *run.Event `json:"after"`  // and as it is in the rerun
	Says   string     `json:"says"`
}

// JSON writes what Why writes as indented JSON, each law by itself, with every rerun. It returns the first error of w.
func JSON(w io.Writer, s *dsl.Script, runs []Explained) error {
	out := words.Head(&study.File{Script: s})
	for i := range runs {
		out.Runs = append(out.Runs, whyJSON(&runs[i]))
	}
	return words.WriteFiles(w, []words.File{out})
}

func whyJSON(e *Explained) jsonWhy {
	r, t := e.Run, newExplainer(e)
	rec := r.Record
	out := jsonWhy{
		Name: r.Name, Kind: "why", Line: r.Line, Limit: words.LimitWord(rec.Limit), Settings: words.SettingsJSON(r.Settings), Lets: words.ValuesJSON(r.Lets),
		Final: words.Plain(rec.FinalText()), Verdict: t.Verdict(), Fault: words.FaultWord(r.Audit.Fault), Counts: words.CountsJSON(&r.Audit.Counts, audit.Beside(rec.Program)),
		Answers: []jsonAnswer{}, Chain: []jsonCause{}, Changes: []jsonChange{}, Partial: e.Short, Undecided: e.Undecided, Nearby: len(e.Nearby),
	}
	answers := e.byGravity()
	for i := range answers {
		a := &answers[i]
		if _, ok := a.Harm.Law(); !ok {
			out.Symptoms = append(out.Symptoms, jsonSymptom{a.Harm.String(), t.symptom(a)})
			continue
		}
		answer := jsonAnswer{Law: a.Harm.String(), Count: a.Count, Finding: t.FindingJSON(&a.Finding), Chain: []jsonLink{}, Reruns: []jsonRerun{}}
		for j := range a.Chain {
			answer.Chain = append(answer.Chain, t.linkJSON(&a.Chain[j]))
		}
		for j := range a.Reruns {
			answer.Reruns = append(answer.Reruns, t.rerunJSON(&a.Reruns[j]))
		}
		out.Answers = append(out.Answers, answer)
	}
	w := why.Together(answers)
	for i := range w.Chain {
		c := &w.Chain[i]
		out.Chain = append(out.Chain, jsonCause{t.linkJSON(&c.Link), names(c.Leads), names(c.Breaks)})
	}
	for i := range w.Changes {
		out.Changes = append(out.Changes, t.changeJSON(&w.Changes[i]))
	}
	return out
}

func (t *explainer) changeJSON(c *why.Tried) jsonChange {
	out := jsonChange{jsonChanged: t.changedJSON(c.Rerun), Undoes: names(c.Undoes), Leaves: names(c.Leaves), New: words.LawNames(c.New),
		Final: words.Plain(c.Final), Says: t.outcome(c.Rerun).String(), Lockout: c.Lockout}
	if c.Nearby != nil {
		robust := c.Robust()
		out.Robust, out.Held = &robust, names(c.Nearby.Held)
		if x := c.Nearby.Counterexample; x != nil {
			out.Fails = t.failure(x)
			out.Counterexample = "scenario " + compile.Quote(out.Change+": "+out.Fails) + "\n\n" + x.Source
		}
	}
	return out
}

func (t *explainer) linkJSON(l *why.Link) jsonLink {
	out := jsonLink{T: l.At.Tick, Place: words.PlaceOf(t.Record.Program, l.Line), Index: l.Index, Says: t.link(l)}
	switch part := t.Part(l.Of); l.Kind {
	case why.LinkHold:
		out.Of = "holders"
		if h := facts.At(part.Audit.Holders, l.Index); h != nil {
			out.Actor = t.Client(h.Client)
		}
	case why.LinkLease:
		out.Of = "leases"
		if l := facts.At(part.Record.Leases, l.Index); l != nil {
			out.Actor = t.Client(l.Client)
		}
	case why.LinkEvent:
		out.Of = "events"
		if of, e := t.event(l.Index); e != nil {
			out.Actor = of.Happened(e).Who
		}
	}
	if l.Kind != why.LinkEvent && len(t.Audit.Parts) > 0 {
		out.Lock = t.Part(l.Of).Lock()
	}
	return out
}

func (t *explainer) changedJSON(r *why.Rerun) jsonChanged {
	c := &r.Change
	out := jsonChanged{Change: t.change(r), Set: page.Object{}, Place: words.PlaceOf(t.Record.Program, c.Line)}
	if c.Line > 0 {
		out.Change += " on line " + words.StepOn(t.Record.Program, c.Line)
	}
	if c.Lock != engine.None {
		out.Lock = t.Record.Program.Locks[c.Lock].Name
	}
	if name, v := setting(c); name != "" {
		out.Set = append(out.Set, page.Member{Key: name, Value: v})
	}
	switch {
	case c.Fenced:
		out.Set = append(out.Set, page.Member{Key: "fencing", Value: "on"})
	case c.Kind == "servers": // the majority of them, whatever the quorum was
		out.Set = append(out.Set, page.Member{Key: "quorum", Value: int64(c.Settings.Quorum)})
	}
	return out
}

func (t *explainer) rerunJSON(r *why.Rerun) jsonRerun {
	out := jsonRerun{jsonChanged: t.changedJSON(r), Count: r.Count, Final: words.Plain(r.Final), Gone: words.LawNames(r.Gone), New: words.LawNames(r.New)}
	if of, e := t.event(r.Shown.A); e != nil {
		before := of.EventJSON(e)
		out.Before = &before
	}
	out.After = t.explained.after[rerunEvent{r.Change, r.Shown}].json
	out.Says = t.outcome(r).String()
	return out
}
