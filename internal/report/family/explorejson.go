package family

import (
	"io"
	"slices"

	"dlock/audit"
	"dlock/dsl"
	"dlock/internal/report/page"
	"dlock/internal/report/run"
	"dlock/internal/report/words"
	"dlock/internal/study"
)

// The JSON of an explore block. Counts of members are strings: they can be longer than what a number of JSON is safe for.
type jsonExplore struct {
	Name     string       `json:"name"`
	Kind     string       `json:"kind"` // "explore"
	Line     int          `json:"line"`
	Settings page.Object  `json:"settings"`
	Holes    []jsonHole   `json:"holes"`
	Ties     bool         `json:"ties"`
	Complete bool         `json:"complete"`
	Stopped  string       `json:"stopped"` // why it is not complete
	How      string       `json:"how"`     // "counted" or "walked"
	Slices   int64        `json:"slices"`
	Done     int64        `json:"done"` // slices
	Members  string       `json:"members"`
	Clean    string       `json:"clean"`  // members in which no law of safety is broken
	Broken   page.Object  `json:"broken"` // by law: members in which it is broken
	Classes  []jsonClass  `json:"classes"`
	Witness  page.Object  `json:"witness"` // by law that is broken: the smallest member
	Border   *jsonBorder  `json:"border"`  // null if there is none to draw
	Expects  []run.Expect `json:"expects"`
	Cutoff   string       `json:"cutoff,omitempty"` // what the horizon may have decided
}

type jsonHole struct {
	Name   string `json:"name"`
	Kind   string `json:"kind"` // "number", "server", "maybe"
	Line   int    `json:"line"`
	Values string `json:"values"`
	Count  int    `json:"count"`
	Late   bool   `json:"late"` // it is decided as the search goes, not value by value
}

type jsonClass struct {
	Final   string      `json:"final"`
	Broken  []string    `json:"broken"`
	Members string      `json:"members"`
	Choices page.Object `json:"choices"` // of its smallest member
}

type jsonWitness struct {
	Choices page.Object `json:"choices"`
	Away    int32       `json:"away"` // choices that are not the first value of their hole
	Harm    int64       `json:"harm"` // the tick at which the law is first broken
	Events  int         `json:"events"`
	Final   string      `json:"final"`
	Verdict string      `json:"verdict"`
	InPlace bool        `json:"in-place"` // the source is the file with its holes filled in
	Source  string      `json:"source"`
}

type jsonBorder struct {
	Axes  []jsonAxis       `json:"axes"`
	Cells []jsonBorderCell `json:"cells"`
}

type jsonBorderCell struct {
	At      page.Object `json:"at"`
	Members string      `json:"members"`
	Broken  page.Object `json:"broken"` // the laws that some member breaks
}

// ExploreObject gives an explore block with the witnesses of some laws, or of all that are broken if there are none of them.
func ExploreObject(e *study.Explore, only []audit.Law) any {
	out := jsonExplore{
		Name: e.Name, Kind: "explore", Line: e.Line, Settings: words.SettingsJSON(e.Settings), Holes: make([]jsonHole, len(e.Holes)),
		Ties: e.Ties, Complete: e.Stopped == "", Stopped: e.Stopped, How: "counted", Slices: e.Slices, Done: e.Done,
		Members: e.Members.String(), Clean: e.Clean.String(), Broken: page.Object{}, Classes: make([]jsonClass, len(e.Classes)),
		Witness: page.Object{}, Expects: run.ExpectsJSON(e.Claims), Cutoff: shortHorizon(e),
	}
	if e.Walked {
		out.How = "walked"
	}
	for i := range e.Holes {
		h := &e.Holes[i]
		kind := map[dsl.HoleKind]string{dsl.NumberHole: "number", dsl.ServerHole: "server", dsl.MaybeHole: "maybe"}[h.Kind]
		out.Holes[i] = jsonHole{Name: h.Name, Kind: kind, Line: h.Line, Values: holeValues(h), Count: len(h.Values), Late: h.Late}
	}
	for _, l := range words.Laws(e.Beside...) {
		out.Broken = append(out.Broken, page.Member{Key: l.String(), Value: e.Broken[l].String()})
	}
	for i := range e.Classes {
		c := &e.Classes[i]
		broken := words.LawNames(lawsWhere(words.Laws(), c.Broken.Has))
		out.Classes[i] = jsonClass{Final: words.Plain(c.Final), Broken: broken, Members: c.Members.String(), Choices: page.Object{}}
		if c.Witness != nil {
			out.Classes[i].Choices = words.ValuesJSON(c.Witness.Choices)
		}
	}
	for i := range e.Smallest {
		w := &e.Smallest[i]
		if len(only) > 0 && !slices.Contains(only, w.Law) {
			continue
		}
		rec := w.Run.Record
		out.Witness = append(out.Witness, page.Member{Key: w.Law.String(), Value: jsonWitness{
			Choices: words.ValuesJSON(w.Choices), Away: w.Away, Harm: int64(w.Harm), Events: len(rec.Events), Final: words.Plain(rec.FinalText()),
			Verdict: run.Tell(w.Run).Verdict(), InPlace: w.InPlace, Source: w.Source,
		}})
	}
	if b := e.Border; b != nil {
		out.Border = borderJSON(b)
	}
	return out
}

func borderJSON(b *study.Border) *jsonBorder {
	out := &jsonBorder{Axes: axesJSON(b.Axes), Cells: make([]jsonBorderCell, len(b.Cells))}
	for i := range b.Cells {
		c := &b.Cells[i]
		rest := i
		at := make(page.Object, len(b.Axes))
		for a := len(b.Axes) - 1; a >= 0; a-- {
			values := b.Axes[a].Values
			at[a] = page.Member{Key: b.Axes[a].Name, Value: values[rest%len(values)].N}
			rest /= len(values)
		}
		cell := jsonBorderCell{At: at, Members: c.Members.String(), Broken: page.Object{}}
		for _, l := range words.Laws() {
			if n := c.Broken[l]; n != nil {
				cell.Broken = append(cell.Broken, page.Member{Key: l.String(), Value: n.String()})
			}
		}
		out.Cells[i] = cell
	}
	return out
}

// ExploreJSON writes what JSON writes, with only the explore blocks of each file and the witnesses of some laws, or of all
// that are broken if there are none of them. It returns the first error of w.
func ExploreJSON(w io.Writer, files []*study.File, only []audit.Law) error {
	return words.WriteItems(w, files, func(out *words.File, item study.Item) {
		if item.Explore != nil {
			out.Runs = append(out.Runs, ExploreObject(item.Explore, only))
		}
	})
}
