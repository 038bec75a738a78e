package cli

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/internal/report/family"
	"dlock/internal/source/thousands"
	"dlock/internal/study"
)

func (a *app) matrixCommand() *cobra.Command {
	var over, with []string
	var causes bool
	var format string
	cmd := &cobra.Command{
		Use:   "matrix [FILE…] --over NAME=A,B,…",
		Short: "Show which configuration survives which schedule, as a table",
		Long: `Each cell has the final value and the broken laws of a run under a configuration. The row "safe runs" counts,
for each configuration, the runs that keep every law of safety.

Several --over give every combination. Each --with adds one configuration: as-is, or settings (fencing=on,fence-at=read). There,
guard=version and guard=lock make the resource check every write. Runs with the same results share a row. Without a FILE, the
command takes the folder scenarios, or else this folder. --causes prints where the fault lies, and what undoes it.`,
		Example: `  dlock matrix scenarios --over fencing=off,on,strict
  dlock matrix scenarios --causes --with as-is --with fencing=on --with guard=version`,
		ValidArgsFunction: completeFiles,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(over) == 0 && len(with) == 0 {
				return fmt.Errorf("dlock matrix needs --over or --with, as in `%s`", firstExample(cmd))
			}
			a.warnOfCommas(over)
			columns, err := columnsOf(over, with)
			if err != nil {
				return err
			}
			if len(args) == 0 {
				args = defaultDir()
			}
			found, err := a.someInputs(args)
			if err != nil {
				return err
			}
			grid, err := a.matrix(cmd.Context(), found, columns, causes)
			if err != nil || len(grid.Rows)+len(grid.Without) == 0 {
				return err // without a row, what is wrong with the scripts has been told
			}
			if format == "markdown" {
				return family.MatrixMarkdown(a.buffered, grid, a.options(false))
			}
			return family.Matrix(a.buffered, grid, a.options(false))
		},
	}
	cmd.Flags().StringArrayVar(&over, "over", nil, "a let or a setting, and its values, as in fencing=off,on or lease=5..20:5; can be repeated: `NAME=VALUES`")
	cmd.Flags().StringArrayVar(&with, "with", nil, "one configuration, as in fencing=on,fence-at=read; can be repeated: `NAME=VALUE,…`")
	cmd.Flags().BoolVar(&causes, "causes", false, "show where the fault is in the first configuration, and which of the others prevent the harm")
	completeAxes(cmd)
	addFormat(cmd, &format, "text", "markdown")
	return cmd
}

// asIs names the configuration that changes nothing.
const asIs = "as-is"

// columnsOf gives the configurations of a table: every combination of the axes, and then each single one.
func columnsOf(axes, single []string) ([][]compile.Override, error) {
	var all [][]compile.Override
	if len(axes) > 0 {
		var err error
		if all, err = configurations(axes); err != nil {
			return nil, err
		}
	}
	for _, text := range single {
		var column []compile.Override
		if found := thousands.Find(text); len(found) > 0 {
			return nil, fmt.Errorf("--with %s: the number %s has a comma, which separates settings; write %s", text, found[0].Text, found[0].Plain())
		}
		if text != asIs {
			for part := range strings.SplitSeq(text, ",") {
				o, err := override(part)
				if err != nil {
					return nil, fmt.Errorf("--with %w", err)
				}
				bare := slices.DeleteFunc(dsl.GuardWords(), func(w string) bool { return w == "before" })
				if o.Name == guardName && !slices.Contains(bare, o.Value) {
					return nil, fmt.Errorf("--with guard must be %s, not %q", strings.Join(bare, " or "), o.Value)
				}
				column = append(column, o)
			}
		}
		if err := setOnce(column); err != nil {
			return nil, fmt.Errorf("--with %s: %w", text, err)
		}
		all = append(all, column)
	}
	if len(all) > maxConfigurations {
		return nil, fmt.Errorf("a table has at most %d configurations", maxConfigurations)
	}
	return all, nil
}

// guardName is what --with calls a guard on every write. It is no setting: a guard stands on a line.
const guardName = "guard"

// guarded takes the guards out of a configuration and puts them on the script.
func guarded(s *dsl.Script, over []compile.Override) (*dsl.Script, []compile.Override) {
	var rest []compile.Override
	var guards []string
	for _, o := range over {
		if o.Name == guardName {
			guards = append(guards, o.Value)
		} else {
			rest = append(rest, o)
		}
	}
	if len(guards) > 0 {
		s = study.Guarded(s, guards...)
	}
	return s, rest
}

// configurations makes every combination of the axes; the first one varies slowest.
func configurations(axes []string) ([][]compile.Override, error) {
	all := [][]compile.Override{nil}
	for _, text := range axes {
		axis, err := study.ParseAxis(text)
		if err != nil {
			return nil, fmt.Errorf("--over %w", err)
		}
		if err := setOnce(append(slices.Clone(all[0]), compile.Override{Name: axis.Name})); err != nil {
			return nil, fmt.Errorf("--over %s: %w", text, err)
		}
		var values []string
		for _, it := range axis.Items {
			if it.Word != "" {
				values = append(values, it.Word)
				continue
			}
			if it.Lo > it.Hi {
				return nil, fmt.Errorf("--over the range %d..%d is empty", it.Lo, it.Hi)
			}
			// An unsigned distance cannot overflow, however far apart the bounds lie.
			for n, last := uint64(0), (uint64(it.Hi)-uint64(it.Lo))/uint64(axis.Step); n <= last && len(values) <= maxConfigurations; n++ {
				values = append(values, strconv.FormatInt(it.Lo+int64(n*uint64(axis.Step)), 10))
			}
		}
		var more [][]compile.Override
		for _, before := range all {
			for _, v := range values {
				more = append(more, append(slices.Clone(before), compile.Override{Name: axis.Name, Value: v}))
			}
		}
		if all = more; len(all) > maxConfigurations {
			return nil, fmt.Errorf("a table has at most %d configurations; `dlock sweep` takes more", maxConfigurations)
		}
	}
	return all, nil
}

// maxTried bounds the runs of a table together, so that a large folder under many configurations ends.
const maxTried = 100_000

// rowOf is a script with the run that a row is about.
type rowOf struct {
	s   *source
	run string // "" for a script without blocks
}

// matrix runs every run of every script under every configuration, or the first run alone if it is a table of causes.
// Runs of one script that come out alike in all columns, as those do that differ only in what the columns set, share a row.
func (a *app) matrix(ctx context.Context, found []input, columns [][]compile.Override, causes bool) (*family.Grid, error) {
	grid := &family.Grid{Causes: causes}
	for _, over := range columns {
		var parts []string
		for _, o := range over {
			parts = append(parts, o.Name+"="+o.Value)
		}
		if len(parts) == 0 {
			parts = []string{asIs}
		}
		grid.Columns = append(grid.Columns, strings.Join(parts, ","))
	}
	var rows []rowOf
	for _, in := range found {
		s := a.script(in.name)
		if s == nil {
			continue
		}
		runs := runsOf(s.script)
		if len(runs) == 0 {
			grid.Without = append(grid.Without, s.name)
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
	bar := a.progress("runs")
	defer bar.stop()
	useless := make([]error, len(columns)) // why no row so far takes a configuration
	taken := make([]bool, len(columns))
	for i, r := range rows {
		row := family.GridRow{Name: r.s.name, Title: r.s.script.Title}
		if r.run != "" {
			row.Runs = []string{r.run}
		}
		for j, over := range columns {
			cell, err := a.cell(ctx, r.s, over, row.Runs)
			var no *noPlaceError
			switch {
			case errors.As(err, &no):
				useless[j] = fmt.Errorf("no schedule takes %s: %w", grid.Columns[j], no)
			case errors.Is(err, context.Canceled) && i > 0:
				bar.stop()
				a.partial(i, len(rows), "runs")
				return grid, nil
			case err != nil:
				return nil, err
			default:
				taken[j] = true
			}
			row.Cells = append(row.Cells, cell)
			bar.at(int64(i*len(columns)+j+1), int64(len(rows)*len(columns)))
		}
		alike := slices.IndexFunc(grid.Rows, func(o family.GridRow) bool { return o.Name == row.Name && slices.Equal(o.Cells, row.Cells) })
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
func (a *app) cell(ctx context.Context, s *source, over []compile.Override, only []string) (family.GridCell, error) {
	script, over := guarded(s.script, over)
	if text, _ := misfit(s, over, only); text != "" {
		return family.GridCell{Note: text}, &noPlaceError{text}
	}
	st, ds := study.New(script, over)
	if st == nil {
		for _, d := range ds {
			if d.Severity != dsl.Error {
				continue
			}
			why := d.Summary
			if err := knownNames(script, over); err != nil {
				why = err.Error() // with what to do, which has no room in the table
			}
			return family.GridCell{Note: d.Summary}, &noPlaceError{why}
		}
	}
	file, err := st.Do(ctx, study.Options{Runs: only})
	if err != nil {
		return family.GridCell{}, err
	}
	r := file.Items[0].Run
	if r.Inconclusive() {
		a.end(inconclusive)
		return family.GridCell{Note: "a limit was reached"}, nil
	}
	return family.GridCell{Final: r.Record.FinalText(), Counts: r.Audit.Counts, Fault: r.Audit.Fault,
		Deeds: r.Record.Program.OnlyEffects(), Effects: r.Audit.Effects}, nil
}
