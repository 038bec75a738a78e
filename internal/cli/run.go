package cli

import (
	"context"
	"errors"
	"slices"

	"github.com/spf13/cobra"

	"dlock/dsl/compile"
	"dlock/internal/report/family"
	"dlock/internal/source/display"
	"dlock/internal/study"
	"dlock/internal/study/override"
	"dlock/internal/study/selection"
)

func (a *app) runCommand() *cobra.Command {
	var over overrides
	var on realFlags
	var run, format string
	var quiet, strict, withSource bool
	cmd := &cobra.Command{
		Use:   "run FILE…",
		Short: "Run schedules and show what happens",
		Long: `It runs every run and every sweep of the files. A claim of the file is not checked where a flag sets a value: the claim
was made about other values. Flags that choose one of a sweep's own cells run that cell, and check its claims. An explore block runs only if --set gives every open value; otherwise use dlock explore.

With --on DIR, the runs are replayed on a real lock through the adapter in DIR, and judged by what the clients see.

Exit code 1 if a claim fails or cannot fail, 3 if a limit was reached or a replay is inconclusive. A run without claims ends with 0, even if it
breaks a law, unless --strict.`,
		Example: `  dlock run scenarios/pause.dlk
  dlock run scenarios/pause.dlk --run fenced
  dlock run scenarios/pause.dlk --set stall=3 --fencing strict
  dlock run - < scenarios/pause.dlk`,
		RunE: func(cmd *cobra.Command, args []string) error {
			switch {
			case quiet && a.full:
				return errors.New("--quiet and --full exclude each other")
			case quiet && format == "json":
				return errors.New("--format json always prints everything; leave out --quiet, or take another format")
			}
			found, err := a.someInputs(args)
			if err != nil {
				return err
			}
			if withSource && (format != "text" || len(found) > 1) {
				return errors.New("--source is for the transcript of one file, as text")
			}
			p := a.printer(format, quiet)
			if on.given() {
				on.Strict = strict
				return a.runOn(cmd.Context(), found, over.list, run, p, &on)
			}
			p.source = withSource
			return a.run(cmd.Context(), found, over.list, run, p, strict)
		},
	}
	over.register(cmd)
	addRun(cmd, &run, "only the run or sweep called `NAME`")
	a.addFull(cmd)
	addFormat(cmd, &format, "text", "json", "markdown")
	cmd.Flags().BoolVarP(&quiet, "quiet", "q", false, "only the result, and the claims that fail")
	cmd.Flags().BoolVar(&strict, "strict", false, "exit code 1 also if a run breaks a law of safety")
	cmd.Flags().BoolVar(&withSource, "source", false, "print the schedule below the transcript, so that dlock verify can check it")
	on.register(cmd, "source")
	a.addWatch(cmd)
	return cmd
}

func (a *app) run(ctx context.Context, found []input, over []compile.Override, run string, p *printer, strict bool) error {
	var known []string
	p.opts.Files = len(found) > 1
	for _, in := range found {
		s := a.script(in.name)
		if s == nil {
			p.refuse(a.refused())
			continue
		}
		if known = append(known, selection.Names(s.script)...); run != "" && selection.Block(s.script, run) == nil {
			continue
		}
		a.flush() // an interrupt must not lose the files before this one
		file, err := a.studyWith(ctx, s, over, study.Options{Runs: selection.Only(run), RunsOnly: true, Remedies: a.full && p.format != "json"})
		if err != nil {
			if ctx.Err() != nil && file != nil && len(file.Items) > 0 {
				p.add(file)
			}
			return errors.Join(p.close(), err) // the files before this one are finished
		}
		if file == nil {
			p.refuse(a.refused())
			continue
		}
		a.takeFaults() // mere warnings
		if err := a.passed(s, file); err != nil {
			p.sum.files++
			a.fail(err)
			continue
		}
		a.judge(s.name, file, strict)
		p.add(file)
		if p.source {
			a.printf("%s", enclosed(s, over, run, p.opts))
		}
	}
	if run != "" && !slices.Contains(known, run) && a.worst == ok {
		return selection.Unknown(run, known)
	}
	p.summary()
	return p.close()
}

// study runs what a script says; nil if it has errors. Running it is what finds the errors of single cells.
func (a *app) study(ctx context.Context, s *source, over []compile.Override, only []string) (*study.File, error) {
	return a.studyWith(ctx, s, over, study.Options{Runs: only, RunsOnly: true})
}

// studyWith is study for a command that wants more than the runs.
func (a *app) studyWith(ctx context.Context, s *source, over []compile.Override, o study.Options) (*study.File, error) {
	if err := override.Check(s.script, s.text, over, o.Runs); err != nil {
		return nil, err
	}
	st, ds := study.New(s.script, over)
	if !a.diagnose(s, ds) {
		return nil, nil //nolint:nilnil // the diagnostics have been shown
	}
	defer a.watch(&o)()
	o.Jobs = workers(0)
	file, err := st.Do(ctx, o)
	if errors.Is(err, context.Canceled) {
		return file, cutOff(s, err) // with the blocks that are finished
	}
	return file, err
}

// judge sets the exit code from the blocks of a file.
func (a *app) judge(name string, file *study.File, strict bool) {
	for _, it := range file.Items {
		s := it.Status()
		a.unfinished(display.Block(name, s.Name), it)
		if s.Failed || strict && s.Unsafe {
			a.end(refuted)
		}
	}
}

// unfinished reports a block if it stopped early.
func (a *app) unfinished(label string, it study.Item) {
	if it.Status().Inconclusive {
		a.fail(failf(inconclusive, "%s: %s", label, family.Unfinished(it)))
	}
}

// singleRuns runs a script for a command about single runs: all of them, or the one of a name. There is no file if it has errors, which
// were shown.
func (a *app) singleRuns(ctx context.Context, s *source, name string, over []compile.Override) (*study.File, error) {
	only, err := selection.Single(s.script, name, over)
	if err != nil {
		return nil, err
	}
	file, err := a.study(ctx, s, over, only)
	if err != nil || file == nil {
		return nil, err
	}
	return file, a.passed(s, file)
}
