package report

import (
	"dlock/audit"
	"dlock/engine"
	"dlock/internal/analysis/why"
	"dlock/internal/report/run"
	"dlock/internal/study"
)

// Explained is a run with the answers about its broken laws.
type Explained struct {
	why.Result
	Run  *study.Run
	Only []audit.Law // the laws that were asked about; none: all
	At   engine.Tick // of the breaches that were asked about, or why.Anywhen

	after map[rerunEvent]renderedEvent
}

// rerunEvent identifies the event that shows what a change does.
type rerunEvent struct {
	change why.Change
	shown  study.EventPair
}

type renderedEvent struct {
	text string
	json *run.Event
}

// Observe is the why.Search.Observe for this run. It renders the few events that the report needs from a rerun, whose record is too large
// to keep until the report is written.
func (e *Explained) Observe(again *study.Run, reruns []why.Rerun) {
	if e.after == nil {
		e.after = map[rerunEvent]renderedEvent{}
	}
	var t *explainer
	for i := range reruns {
		r := &reruns[i]
		if r.Shown.B == engine.None {
			continue
		}
		if t == nil {
			t = &explainer{Teller: run.Tell(again)}
		}
		of, event := t.event(r.Shown.B)
		if event == nil {
			continue
		}
		same := r.Shown.A != engine.None && e.Run.Record.Events[r.Shown.A].Outcome == event.Outcome
		json := of.EventJSON(event)
		e.after[rerunEvent{r.Change, r.Shown}] = renderedEvent{of.changedEvent(event, same), &json}
	}
}
