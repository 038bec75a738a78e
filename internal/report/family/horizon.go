package family

import (
	"dlock/internal/report/page"
	"dlock/internal/report/run"
	"dlock/internal/report/words"
	"dlock/internal/study"
)

// cutCell names the first cell of a sweep whose result the horizon decided; "" if there is none.
func cutCell(s *study.Sweep) string {
	if s.Cut == nil {
		return ""
	}
	return "The horizon decides a result, first in the cell " + words.CellName(s.Cut.At) + ". " + run.Cutoff(s.Cut.Cutoff, s.Clients, words.Unit{Millis: s.Millis})
}

// shortHorizon warns of a horizon that may decide the results of a family; "" if it does not.
func shortHorizon(e *study.Explore) string {
	h := e.ShortHorizon
	if h == nil {
		return ""
	}
	return "`horizon " + unitOf(e).Tick(h.At) + "` may cut members short: later retries and renewals were not explored. `horizon " +
		unitOf(e).Tick(h.Enough) + "` leaves every client time for its turn."
}

func horizonNote(p *page.Page, text string) {
	if text != "" {
		p.Para(page.Say(text))
	}
}
