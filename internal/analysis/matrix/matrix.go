// Package matrix runs schedules under several configurations and tabulates the results.
package matrix

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"dlock/audit"
	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/internal/study"
	"dlock/internal/study/override"
)

// Grid is a table of scenarios by configurations.
type Grid struct {
	Columns [][]string // the configurations, each a list of NAME=VALUE
	Rows    []Row
	// Causes makes another table: where the fault of each scenario lies in its first cell, and which of the other
	// configurations undo the harm; sorted by the fault.
	Causes bool
	// Without lists the scenarios that have no run to show.
	Without []string
	// Done of Total runs are in the table: fewer after an interrupt.
	Done, Total int
	Limited     bool // some run reached a limit
}

// Row is one scenario, or those runs of it that come out alike, under every configuration of its Grid.
type Row struct {
	Name  string
	Title string
	Runs  []string // none: the scenario is one run
	Cells []Cell
}

// Cell is one scenario under one configuration.
type Cell struct {
	Final  string
	Counts [audit.NumLaws]int64
	// Deeds is set for a run that has effects and writes no value: they are counted in its place.
	Deeds   bool
	Effects int64
	Fault   audit.Fault
	Note    string // why there is no result; "" if there is one
}

// maxTried bounds the runs of a table together, so that a large folder under many configurations ends.
const maxTried = 100_000

// Source is a parsed script with its text.
type Source struct {
	Script *dsl.Script
	Text   []byte
}

// Of runs every run of every script under every configuration, or the first run alone if it is a table of causes.
// Runs of one script that come out alike in all columns, as those do that differ only in what the columns set, share a row.
// If ctx is cancelled after the first run, it returns the finished rows and no error.
func Of(ctx context.Context, scripts []Source, columns [][]compile.Override, causes bool, progress func(done, total int64)) (*Grid, error) {
	grid := &Grid{Causes: causes}
	for _, over := range columns {
		var parts []string
		for _, o := range over {
			parts = append(parts, o.Name+"="+o.Value)
		}
		if len(parts) == 0 {
			parts = []string{override.AsIs}
		}
		grid.Columns = append(grid.Columns, parts)
	}
	type rowOf struct {
		s   Source
		run string // "" for a script without blocks
	}
	var rows []rowOf
	for _, s := range scripts {
		runs := runsOf(s.Script)
		if len(runs) == 0 {
			grid.Without = append(grid.Without, s.Script.File)
		}
		for i, r := range runs {
			if i == 0 || !causes {
				rows = append(rows, rowOf{s, r})
			}
		}
	}
	if len(rows) > maxTried/len(columns) {
		return nil, fmt.Errorf("%d runs under %d configurations are too many for a table", len(rows), len(columns))
	}
	grid.Total = len(rows)
	useless := make([]error, len(columns)) // why no row so far takes a configuration
	taken := make([]bool, len(columns))
	for i, r := range rows {
		row := Row{Name: r.s.Script.File, Title: r.s.Script.Title}
		if r.run != "" {
			row.Runs = []string{r.run}
		}
		for j, over := range columns {
			cell, err := grid.cell(ctx, r.s, over, row.Runs)
			var no *noPlaceError
			switch {
			case errors.As(err, &no):
				useless[j] = fmt.Errorf("no schedule takes %s: %w", strings.Join(grid.Columns[j], ","), no)
			case errors.Is(err, context.Canceled) && i > 0:
				return grid, nil
			case err != nil:
				return nil, err
			default:
				taken[j] = true
			}
			row.Cells = append(row.Cells, cell)
			progress(int64(i*len(columns)+j+1), int64(len(rows)*len(columns)))
		}
		grid.Done++
		alike := slices.IndexFunc(grid.Rows, func(o Row) bool { return o.Name == row.Name && slices.Equal(o.Cells, row.Cells) })
		if alike >= 0 {
			grid.Rows[alike].Runs = append(grid.Rows[alike].Runs, row.Runs...)
			continue
		}
		grid.Rows = append(grid.Rows, row)
	}
	for j, err := range useless {
		if err != nil && !taken[j] {
			return nil, err
		}
	}
	return grid, nil
}

// noPlaceError says why a script cannot be run under a configuration.
type noPlaceError struct{ summary string }

// Error gives the summary of the first fault.
func (e *noPlaceError) Error() string { return e.summary }

// runsOf lists the runs of a script, one without a name if it has no blocks.
func runsOf(s *dsl.Script) []string {
	if len(s.Blocks) == 0 {
		return []string{""}
	}
	var names []string
	for _, b := range s.Blocks {
		if b.Kind == dsl.RunBlock {
			names = append(names, b.Name)
		}
	}
	return names
}

// cell runs one script under one configuration. A configuration that the script has no place for is noted in the table,
// since not every script has every let, and is a noPlaceError too.
func (g *Grid) cell(ctx context.Context, s Source, over []compile.Override, only []string) (Cell, error) {
	script, over := guarded(s.Script, over)
	if text, _ := override.Misfit(s.Script, s.Text, over, only); text != "" {
		return Cell{Note: text}, &noPlaceError{text}
	}
	st, ds := study.New(script, over)
	if st == nil {
		for _, d := range ds {
			if d.Severity != dsl.Error {
				continue
			}
			why := d.Summary
			if err := override.CheckNames(script, over); err != nil {
				why = err.Error() // with what to do, which has no room in the table
			}
			return Cell{Note: d.Summary}, &noPlaceError{why}
		}
	}
	file, err := st.Do(ctx, study.Options{Runs: only})
	if err != nil {
		return Cell{}, err
	}
	r := file.Items[0].Run
	if r.Inconclusive() {
		g.Limited = true
		return Cell{Note: "a limit was reached"}, nil
	}
	return Cell{Final: r.Record.FinalText(), Counts: r.Audit.Counts, Fault: r.Audit.Fault,
		Deeds: r.Record.Program.OnlyEffects(), Effects: r.Audit.Effects}, nil
}
