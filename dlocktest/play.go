package dlocktest

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/internal/report"
	"dlock/internal/report/page"
	"dlock/internal/study"
)

// Result is what came of a schedule.
type Result struct {
	Title string      `json:"scenario"`
	Runs  []RunResult `json:"runs"` // the runs and sweeps, in the order of the file
	// JSON is the whole record, as `dlock run --json` prints it.
	JSON json.RawMessage `json:"-"`
}

// RunResult is what came of one run, or of all cells of a sweep.
type RunResult struct {
	Name     string           `json:"name"` // "" in a file without run blocks
	Kind     string           `json:"kind"` // "run" or "sweep"
	Final    string           `json:"final"`
	Verdict  string           `json:"verdict"`  // what happened, in a sentence or two
	Counts   map[string]int64 `json:"counts"`   // how often each law is broken, by its name; nil for a sweep
	Findings []Finding        `json:"findings"` // of a run, the gravest law first
	Claims   []Claim          `json:"expects"`
}

// Finding is a place where a law is broken.
type Finding struct {
	Law    string `json:"law"`
	Tick   int64  `json:"t"`
	Client string `json:"client"`
	Line   int    `json:"line"` // of the schedule, from 1
	Says   string `json:"says"`
}

// Claim is what the schedule expects.
type Claim struct {
	Text string `json:"text"`
	OK   bool   `json:"ok"`
	Got  string `json:"got"` // why it fails
	Line int    `json:"line"`
}

// Run gives the run of a name, or nil.
func (r *Result) Run(name string) *RunResult {
	for i := range r.Runs {
		if r.Runs[i].Name == name {
			return &r.Runs[i]
		}
	}
	return nil
}

// Play runs a schedule. A text with errors gives an error that says, as `dlock check` does, where they are and what to do.
// Explore blocks are passed over.
func Play(ctx context.Context, schedule string) (*Result, error) {
	const name = "schedule"
	text := dsl.Normalise([]byte(schedule))
	script, ds := compile.Parse(name, text)
	if ds.HasErrors() {
		return nil, faults(ds, name, text)
	}
	st, ds := study.New(script, nil)
	if st == nil {
		return nil, faults(ds, name, text)
	}
	file, err := st.Do(ctx, study.Options{RunsOnly: true})
	if err != nil {
		return nil, err
	}
	var b bytes.Buffer
	if err := report.JSON(&b, []*study.File{file}); err != nil {
		return nil, err
	}
	r := &Result{JSON: b.Bytes()}
	return r, json.Unmarshal(b.Bytes(), r)
}

func faults(ds dsl.Diagnostics, name string, text []byte) error {
	var b bytes.Buffer
	if err := report.Diagnostics(&b, ds, map[string][]byte{name: text}, page.Terminal{Width: page.DefaultWidth}); err != nil {
		return err
	}
	return errors.New(b.String())
}
