package cli

import (
	"context"
	"errors"
	"runtime/debug"

	"github.com/spf13/cobra"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/analysis/why"
	whypage "dlock/internal/analysis/why/report"
	"dlock/internal/sim/rerun"
	"dlock/internal/source/display"
	"dlock/internal/study"
)

func (a *app) whyCommand() *cobra.Command {
	var over overrides
	var run, law, format string
	at := int64(why.Anywhen)
	atFlag := &timeFlag{tick: &at}
	cmd := &cobra.Command{
		Use:   "why FILE",
		Short: "Show what led to each broken law, and which single change helps",
		Long: `The events that led to the broken laws stand in one list, with their ticks and source lines. Then the schedule runs again, each
time with one repair. Each repair that helps is tested in nearby schedules: it holds in all, or comes with a counterexample, which
--format json has as a complete file. A long wait, a holder's rejected write and a false claim are explained too.
--full lists the changes that do not help, and marks which event leads to which law.
If a law is broken several times, the list is about the first time, or about the
tick that --at names. The exit code is 3 if a limit or an interrupt left changes untried.`,
		Example: `  dlock why scenarios/pause.dlk
  dlock why scenarios/pause.dlk --run unfenced --law stale-write`,
		RunE: func(cmd *cobra.Command, args []string) error {
			var laws []audit.Law
			if cmd.Flags().Changed("law") {
				var err error
				if laws, err = parseLaws(law); err != nil {
					return err
				}
			}
			s, err := a.oneScript(args[0])
			if err != nil || s == nil {
				return err
			}
			if err := atFlag.check(s.script); err != nil {
				return err
			}
			file, err := a.singleRuns(cmd.Context(), s, run, over.list)
			if err != nil || file == nil {
				return err
			}
			defer collectEagerly(file)()
			runs, err := a.explain(cmd.Context(), file, laws, engine.Tick(at))
			if err != nil {
				return err
			}
			switch format {
			case "json":
				return whypage.JSON(a.buffered, file.Script, runs)
			case "markdown":
				return whypage.Markdown(a.buffered, file.Script, runs, a.options(false))
			}
			return whypage.Print(a.buffered, file.Script, runs, a.options(false))
		},
	}
	over.register(cmd)
	addRun(cmd, &run, "only the run of this name, or with --set one cell of the sweep")
	cmd.Flags().StringVar(&law, "law", "", "explain only this law")
	cmd.Flags().Var(atFlag, "at", "explain what is broken at this tick, in place of each law's first time")
	complete(cmd, "law", lawWords()...)
	a.addFull(cmd)
	addFormat(cmd, &format, "text", "json", "markdown")
	return cmd
}

// collectEagerly makes the garbage collector run more often if a file has a large run, until restore is called. Each rerun leaves a
// record of the same size behind. Records hold no pointers, so collecting them costs little.
func collectEagerly(file *study.File) (restore func()) {
	const large, percent = 200_000, 10 // a record of tens of megabytes; growth of the heap between collections
	for _, it := range file.Items {
		if it.Run != nil && rerun.Cost(it.Run.Record, it.Run.Audit) > large {
			usual := debug.SetGCPercent(percent)
			return func() { debug.SetGCPercent(usual) }
		}
	}
	return func() {}
}

// explain answers for the runs of a file; its sweeps are not about single runs.
func (a *app) explain(ctx context.Context, file *study.File, laws []audit.Law, at engine.Tick) ([]whypage.Explained, error) {
	var runs []whypage.Explained
	bar := a.progress(workUnits)
	defer bar.stop()
	search := why.Search{Only: laws, At: at, Progress: a.searching(bar)}
	for _, it := range file.Items {
		if it.Run == nil {
			continue
		}
		a.unfinished(display.Block(file.Script.File, it.Run.Name), it)
		if it.Run.Failed() {
			a.end(refuted)
		}
		e := whypage.Explained{Run: it.Run, Only: laws, At: at}
		search.Observe = e.Observe
		var err error
		if e.Result, err = search.Explain(ctx, it.Run); err == nil {
			search.Stress(ctx, it.Run, &e.Result)
		}
		bar.stop()
		switch {
		case err != nil && len(runs) == 0:
			return nil, err
		case err != nil:
			a.fail(err)
			return runs, nil
		case e.Short:
			a.fail(failf(inconclusive, "%s: %s; not every change was tried", display.Block(file.Script.File, it.Run.Name), stopReason(ctx)))
		}
		runs = append(runs, e)
	}
	if len(runs) == 0 {
		return nil, errors.New("the file has no run; dlock why explains a run, or one cell of a sweep: name the sweep with --run and choose the cell with --set")
	}
	return runs, nil
}
