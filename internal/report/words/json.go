package words

import (
	"dlock/audit"
	"dlock/dsl"
	"dlock/engine"
	"dlock/internal/report/page"
	"dlock/internal/study"
	"io"
	"slices"
)

// JsonVersion is the version of the JSON that this package writes. Keys may be added within a version; one that goes or
// changes its meaning makes a new one.
const JsonVersion = 1

// File is the JSON of a file: what it says about itself, and an object for each of its blocks.
type File struct {
	Dlock    int      `json:"dlock"`
	File     string   `json:"file"`
	Scenario string   `json:"scenario"`
	About    string   `json:"about"`
	Unit     string   `json:"unit,omitempty"` // of all times; absent for ticks
	Runs     []any    `json:"runs"`           // jsonRun, jsonSweep and jsonExplore
	NotRun   []NotRun `json:"not-run,omitempty"`
	// Diagnostics is there only for a script that cannot be run.
	Diagnostics []Diagnostic `json:"diagnostics,omitempty"`
}

// Head is what is said of a file itself.
func Head(f *study.File) File {
	out := File{Dlock: JsonVersion, Runs: []any{}}
	if s := f.Script; s != nil {
		out.File, out.Scenario, out.About = s.File, s.Title, s.About
		out.Unit = Unit{Millis: s.Millis}.Symbol()
	}
	if len(f.Diagnostics) > 0 {
		out.Diagnostics = DiagnosticsJSON(f.Diagnostics)
	}
	return out
}

// WriteFiles writes one file as an object, any other number of them as a list.
func WriteFiles(w io.Writer, all []File) error {
	if len(all) == 1 {
		return page.WriteJSON(w, all[0])
	}
	return page.WriteJSON(w, all)
}

// ValuesJSON gives lets or settings as an object.
func ValuesJSON(values []study.Value) page.Object {
	o := make(page.Object, len(values))
	for i, v := range values {
		o[i] = page.Member{Key: v.Name, Value: ValueJSON(v)}
	}
	return o
}

// SettingsJSON gives settings as an object, without those that few schedules have and that are at their default.
func SettingsJSON(values []study.Value) page.Object {
	return ValuesJSON(slices.DeleteFunc(slices.Clone(values), func(v study.Value) bool {
		rule := dsl.RuleOfSetting(v.Name)
		return rule != nil && rule.Rare && v.AtDefault(0)
	}))
}

// ValueJSON gives a word as a string and anything else as a number.
func ValueJSON(v study.Value) any {
	if v.Str || v.Word != "" {
		return v.Word
	}
	return v.N
}

// CountsJSON gives the counts of the laws as an object, but for those that it is not about.
func CountsJSON(counts *[audit.NumLaws]int64, beside []audit.Law) page.Object {
	var o page.Object
	for _, l := range Laws(beside...) {
		o = append(o, page.Member{Key: l.String(), Value: counts[l]})
	}
	return o
}

// Finite gives a tick, or null for one that never comes.
func Finite(t engine.Tick) *int64 {
	if t == engine.Forever {
		return nil
	}
	n := int64(t)
	return &n
}

// Diagnostic is the JSON of what is wrong with a script.
type Diagnostic struct {
	Code      string `json:"code"`
	Severity  string `json:"severity"` // "error" or "warning"
	Summary   string `json:"summary"`
	Detail    string `json:"detail"`
	Hint      string `json:"hint"`
	Line      int    `json:"line"`
	Column    int    `json:"column"` // in characters, from 1
	EndLine   int    `json:"end-line"`
	EndColumn int    `json:"end-column"` // behind the last character
}

// DiagnosticsJSON gives diagnostics as JSON has them.
func DiagnosticsJSON(ds dsl.Diagnostics) []Diagnostic {
	out := make([]Diagnostic, len(ds))
	for i, d := range ds {
		out[i] = Diagnostic{d.Code, d.Severity.String(), d.Summary, d.Detail, d.Hint,
			d.Span.Start.Line, d.Span.Start.Col, d.Span.End.Line, d.Span.End.Col}
	}
	return out
}

// WriteItems writes files with what add puts in for each of their blocks.
func WriteItems(w io.Writer, files []*study.File, add func(*File, study.Item)) error {
	all := make([]File, len(files))
	for i, f := range files {
		all[i] = Head(f)
		for _, item := range f.Items {
			add(&all[i], item)
		}
	}
	return WriteFiles(w, all)
}
