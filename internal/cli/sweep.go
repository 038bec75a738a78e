package cli

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"dlock/dsl/compile"
	"dlock/internal/report/family"
	"dlock/internal/study"
	"dlock/internal/study/selection"
)

// maxListed is how many cells are listed one by one: about what a spreadsheet takes, and a few hundred MiB of memory.
const maxListed = 1_000_000

// cellList takes the cells of sweeps that are too large for study to keep, for the formats that list every cell.
type cellList struct {
	cells []study.Cell
	full  context.CancelFunc
}

func (l *cellList) add(c study.Cell) {
	if len(l.cells) == maxListed {
		l.full()
		return
	}
	l.cells = append(l.cells, c)
}

// hand gives every sweep of a file its cells, which came in order, and returns those that are left.
func (l *cellList) hand(file *study.File) []study.Cell {
	rest := l.cells
	for _, it := range file.Items {
		if it.Sweep != nil {
			n := min(int(it.Sweep.Cells), len(rest))
			it.Sweep.Kept, rest = rest[:n], rest[n:]
		}
	}
	return rest
}

func (a *app) sweepCommand() *cobra.Command {
	var over []string
	var run, format string
	var jobs int
	cmd := &cobra.Command{
		Use:   "sweep FILE [--over NAME=VALUES]…",
		Short: "Run a schedule for every value of its numbers and settings",
		Long: `Without --over, it runs the sweeps of the file. With --over, it sweeps other values: in the run that --run names, or in
the part of the file outside all runs. The values of the first --over change slowest. The claims of the file are not
checked in such a sweep.

For a claim that fails it prints the command that runs the first such cell. why, margin and shrink take the same --run and --set.`,
		Example: `  dlock sweep scenarios/pause.dlk
  dlock sweep scenarios/pause.dlk --run unfenced --over lease=1..25 --over stall=2..29:3
  dlock sweep scenarios/pause.dlk --run unfenced --over fencing=off,on --csv`,
		RunE: func(cmd *cobra.Command, args []string) error {
			a.warnOfCommas(over)
			var axes []compile.AxisSpec
			for _, text := range over {
				axis, err := study.ParseAxis(text)
				if err != nil {
					return fmt.Errorf("--over %w", err)
				}
				axes = append(axes, axis)
			}
			s, err := a.oneScript(args[0])
			if err != nil || s == nil {
				return err
			}
			opts := study.Options{Jobs: workers(jobs)}
			listed := format == "csv" || format == "json"
			ctx, cancel := context.WithCancel(cmd.Context())
			defer cancel()
			list := &cellList{full: cancel}
			if listed {
				opts.Each = list.add
			}
			file, err := a.sweep(ctx, s, axes, run, opts)
			if len(list.cells) == maxListed && err != nil && cmd.Context().Err() == nil {
				return fmt.Errorf("the sweep has more than the %d cells that --format %s lists; take fewer values, or --format text", maxListed, format)
			}
			if errors.Is(err, context.Canceled) && file != nil {
				return errors.Join(a.printInterrupted(file, list, format, err), cutOff(s, err))
			}
			if err != nil || file == nil {
				return err
			}
			if listed {
				list.hand(file)
			}
			a.judge(s.name, file, false)
			return a.printSweep(file, format)
		},
	}
	cmd.Flags().StringArrayVar(&over, "over", nil, "a let or a setting, and its values, as in lease=1..25, stall=2..29:3 or fencing=off,on; can be repeated: `NAME=VALUES`")
	addRun(cmd, &run, "run only the sweep called `NAME`; with --over, sweep the run of that name")
	cmd.Flags().IntVar(&jobs, "jobs", 0, "how many cells run at once; 0 means one for each core")
	a.addFull(cmd)
	addFormat(cmd, &format, "text", "json", "csv", "markdown")
	completeSet(cmd, "over")
	return cmd
}

func (a *app) sweep(ctx context.Context, s *source, axes []compile.AxisSpec, run string, opts study.Options) (*study.File, error) {
	open := study.New
	if len(axes) > 0 {
		open = study.Open // what is left open may be what --over varies
	}
	st, ds := open(s.script, nil)
	if !a.diagnose(s, ds) {
		return nil, nil //nolint:nilnil // the diagnostics have been shown
	}
	bar := a.progress("cells")
	defer bar.stop()
	opts.Progress = bar.at
	var err error
	if opts.Runs, err = selection.Sweeps(s.script, run, axes); err != nil {
		return nil, err
	}
	if len(axes) == 0 {
		return st.Do(ctx, opts)
	}
	sw, err := st.Sweep(ctx, axes, opts)
	bar.stop()
	var bad *study.ScriptError
	if errors.As(err, &bad) {
		a.diagnose(s, bad.Diagnostics)
		return nil, nil //nolint:nilnil // the diagnostics have been shown
	}
	if errors.Is(err, context.Canceled) {
		return &study.File{Script: s.script}, err
	}
	if err != nil {
		return nil, err
	}
	return &study.File{Script: s.script, Items: []study.Item{{Sweep: sw}}}, nil
}

// printInterrupted prints the finished sweeps of a file. CSV has no totals, so it also lists the finished cells of the next one.
func (a *app) printInterrupted(file *study.File, list *cellList, format string, cause error) error {
	a.attention.hold()
	if format == "csv" || format == "json" {
		rest := list.hand(file)
		var stopped *study.StoppedError
		if format == "csv" && errors.As(cause, &stopped) {
			stopped.Sweep.Kept = rest
			file.Items = append(file.Items, study.Item{Sweep: stopped.Sweep})
		}
	}
	if len(file.Items) == 0 {
		return nil
	}
	return a.printSweep(file, format)
}

func (a *app) printSweep(file *study.File, format string) error {
	files := []*study.File{file}
	switch format {
	case "json":
		return family.SweepJSON(a.buffered, files)
	case "csv":
		return family.SweepCSV(a.buffered, files)
	case "markdown":
		return family.SweepMarkdown(a.buffered, file, a.options(false))
	}
	return family.SweepText(a.buffered, file, a.options(false))
}
