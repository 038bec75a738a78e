package report

import (
	"dlock/engine"
	"dlock/internal/analysis/margin"
	"dlock/internal/report/page"
	"dlock/internal/report/words"
	"io"
)

type jsonMargins struct {
	Dlock    int             `json:"dlock"`
	File     string          `json:"file"`
	Scenario string          `json:"scenario"`
	Unit     string          `json:"unit,omitempty"` // of all times; absent for ticks
	MaxShift engine.Tick     `json:"maxShift"`
	Runs     []jsonMarginRun `json:"runs"`
	Skipped  int             `json:"skipped,omitempty"` // runs that were not begun
}

type jsonMarginRun struct {
	Name      string        `json:"name"`
	Kind      string        `json:"kind"` // "margin"
	Line      int           `json:"line"`
	Limit     string        `json:"limit"` // the limit that stopped the run itself, "" for none
	Lets      page.Object   `json:"lets"`
	Numbers   int           `json:"numbers"`   // how many can be moved
	Moved     int           `json:"moved"`     // how many were
	Reach     engine.Tick   `json:"reach"`     // up to which every shift was tried, either way
	Range     engine.Tick   `json:"range"`     // up to which shifts were sampled
	Undecided int           `json:"undecided"` // shifts whose run reached a limit
	Unlisted  int           `json:"unlisted"`  // writes that were not looked at
	Verdicts  []jsonVerdict `json:"verdicts"`
	CutAt     *engine.Tick  `json:"cutAt,omitempty"` // the horizon, if it decided a result
}

type jsonVerdict struct {
	About string      `json:"about"`           // "law", "final" or "write"
	Law   string      `json:"law,omitempty"`   // law
	Write *jsonFiring `json:"write,omitempty"` // write
	Now   jsonState   `json:"now"`
	Flips []jsonFlip  `json:"flips"` // the smallest shift first
}

type jsonFiring struct {
	Client string `json:"client"`
	Does   string `json:"does,omitempty"` // the name of an effect
	words.Place
	Nth int `json:"nth"` // which firing of its line, from 0
}

type jsonState struct {
	Broken *int64  `json:"broken,omitempty"` // law: how often
	Final  *string `json:"final,omitempty"`  // final
	Fate   string  `json:"fate,omitempty"`   // write: "accepted", "rejected", "skipped", "never arrived" or "not made"
	Reason string  `json:"reason,omitempty"`
	T      *int64  `json:"t,omitempty"`
}

type jsonFlip struct {
	Name  string      `json:"name"` // a let or a setting; "" for a number that stands in a line
	Kind  string      `json:"kind"` // "let", "setting", or the words before the number: "at", "after", "ttl", "pause for"
	Line  int         `json:"line"`
	Lock  string      `json:"lock,omitempty"` // whose own setting it is
	Now   engine.Tick `json:"now"`
	To    engine.Tick `json:"to"`
	Shift engine.Tick `json:"shift"`
	Then  jsonState   `json:"then"`
	Says  string      `json:"says"`
}

// JSON writes what Margins writes as indented JSON, with every number that flips a verdict. It returns the first
// error of w.
func JSON(w io.Writer, f *margin.File) error {
	u := words.Unit{Millis: f.Script.Millis}
	out := jsonMargins{Dlock: words.JsonVersion, File: f.Script.File, Scenario: f.Script.Title, Unit: u.Symbol(),
		MaxShift: margin.MaxShift, Runs: []jsonMarginRun{}, Skipped: f.Skipped}
	for _, r := range f.Runs {
		run := jsonMarginRun{
			Name: r.Name, Kind: "margin", Line: r.Line, Limit: words.LimitWord(r.Limit), Lets: words.ValuesJSON(r.Lets), Numbers: r.Knobs,
			Moved: r.Moved, Reach: r.Reach, Range: r.Range, Undecided: r.Undecided, Unlisted: r.Unlisted, Verdicts: []jsonVerdict{},
		}
		if r.Cutoff != nil {
			run.CutAt = &r.Cutoff.At
		}
		for i := range r.Verdicts {
			run.Verdicts = append(run.Verdicts, verdictJSON(u, &r.Verdicts[i]))
		}
		out.Runs = append(out.Runs, run)
	}
	return page.WriteJSON(w, out)
}

func verdictJSON(u words.Unit, v *margin.Verdict) jsonVerdict {
	out := jsonVerdict{Now: stateJSON(v.Subject, &v.Now), Flips: []jsonFlip{}}
	switch v.Subject {
	case margin.OfLaw:
		out.About, out.Law = "law", v.Law.String()
	case margin.OfFinal:
		out.About = "final"
	default:
		out.About, out.Write = "write", &jsonFiring{v.Client, v.Does, words.Place{Line: v.Line, Use: v.Use}, v.Nth}
	}
	for i := range v.Flips {
		f := &v.Flips[i]
		out.Flips = append(out.Flips, jsonFlip{
			Name: f.Knob.Name, Kind: knobKind(f.Knob), Line: f.Knob.Line, Lock: f.Knob.Lock, Now: f.Knob.Value, To: f.To, Shift: f.Shift,
			Then: stateJSON(v.Subject, &f.Then), Says: marginSays(u, v, f),
		})
	}
	return out
}

func knobKind(k *margin.Knob) string {
	switch {
	case k.Name == "":
		return k.Place.Kind.String()
	case k.Setting:
		return "setting"
	}
	return "let"
}

func stateJSON(about margin.Subject, s *margin.State) jsonState {
	switch about {
	case margin.OfLaw:
		return jsonState{Broken: &s.Count}
	case margin.OfFinal:
		final := words.Plain(s.Final)
		return jsonState{Final: &final}
	}
	out := jsonState{Fate: s.Fate.String(), Reason: s.Reason.String()}
	if s.T != engine.Forever {
		t := int64(s.T)
		out.T = &t
	}
	return out
}
