package cli

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"dlock/dsl/compile"
	"dlock/internal/replay/judge"
	"dlock/internal/replay/proxy"
	"dlock/internal/source/display"
	"dlock/internal/study"
	"dlock/internal/study/override"
	"dlock/internal/study/selection"
)

// realFlags select real locks in place of the simulation.
type realFlags struct {
	dirs    []string
	cut     string
	partial bool // a refused run is mentioned, and is no error
	judge.Options
}

func (f *realFlags) given() bool { return len(f.dirs) > 0 }

// The limits of --tick.
const (
	minTick = 10 * time.Millisecond
	maxTick = time.Minute
)

// register adds the flags to a command whose RunE is set. simulated names the flags that --on excludes.
func (f *realFlags) register(cmd *cobra.Command, simulated ...string) {
	flags := cmd.Flags()
	flags.StringArrayVar(&f.dirs, "on", nil, "replay on a real lock, starting the programs of the adapter in `DIR`")
	flags.DurationVar(&f.Replay.Tick, "tick", 0, "with --on: a tick lasts `DURATION`, as in 200ms")
	flags.Lookup("tick").DefValue = "0"
	flags.BoolVar(&f.Replay.Cold, "cold", false, "with --on: do not warm up the clients")
	addChoice(cmd, &f.cut, "cut", "hold", "with --on: a cut holds bytes until heal, or closes connections", "hold", "close")
	run := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := f.validate(cmd, simulated); err != nil {
			return err
		}
		return run(cmd, args)
	}
}

func (f *realFlags) validate(cmd *cobra.Command, simulated []string) error {
	changed := cmd.Flags().Changed
	for _, name := range []string{"tick", "cold", "cut"} {
		if changed(name) && !f.given() {
			return fmt.Errorf("--%s is about a real lock and needs --on DIR", name)
		}
	}
	if i := slices.IndexFunc(simulated, changed); i >= 0 && f.given() {
		return fmt.Errorf("--%s is about the simulation and excludes --on", simulated[i])
	}
	switch {
	case slices.Contains(f.dirs, ""):
		return errors.New("--on needs the folder of an adapter")
	case len(f.dirs) > 1 && cmd.Name() != "matrix":
		return errors.New("--on can be given once; `dlock matrix` compares several adapters")
	case changed("tick") && (f.Replay.Tick < minTick || f.Replay.Tick > maxTick):
		return errors.New("--tick must be between 10ms and 1m")
	}
	if f.Replay.Cut = proxy.Hold; f.cut == "close" {
		f.Replay.Cut = proxy.Close
	}
	return nil
}

// openLock is the only way from the command line to an adapter's programs.
func (a *app) openLock(ctx context.Context, dir string, o judge.Options) (*judge.Judge, error) {
	if _, inside := a.env(insideDocument); inside {
		return nil, errors.New("--on starts programs, which a document may not do")
	}
	if !a.attention.hold() { // after an interrupt, the processes must end before dlock does
		return nil, context.Canceled
	}
	defer a.attention.release()
	defer a.task(func(time.Duration) string { return "building and starting " + display.Path(dir) }).stop()
	j, err := judge.Open(ctx, dir, o)
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	return j, err
}

// replay is Judge.Replay that an interrupt does not abandon.
func (a *app) replay(ctx context.Context, j *judge.Judge, plans []*judge.Plan, each func(int, *study.File, error) bool) error {
	if !a.attention.hold() {
		return context.Canceled
	}
	defer a.attention.release()
	a.flush()
	bar := a.progress("scripts")
	defer bar.stop()
	bar.at(0, int64(len(plans)))
	return j.Replay(ctx, plans, func(i int, file *study.File, err error) bool {
		defer a.flush()
		bar.at(int64(i+1), int64(len(plans)))
		return each(i, file, err)
	})
}

// reportRefusals reports each refused run once. That is an error in a file that was named itself; in a folder, the output lists them.
func (a *app) reportRefusals(j *judge.Judge, in input, plan *judge.Plan, partial bool) {
	for _, n := range plan.Refused() {
		if in.root != "" && !partial || slices.Contains(a.refusals, n) {
			continue
		}
		a.refusals = append(a.refusals, n)
		code := unusable
		if partial {
			code = ok
		}
		a.fail(failf(code, "%s cannot run on %s: %s", display.Block(in.name, n.Name), j.Name, n.Reason))
	}
}

func hasRun(file *study.File) bool {
	return slices.ContainsFunc(file.Items, func(it study.Item) bool { return it.Run != nil })
}

// replayFiles replays the runs of files, or only the named run, and hands the results to show in order.
func (a *app) replayFiles(ctx context.Context, found []input, over []compile.Override, run string, on *realFlags, show func(*source, *study.File)) error {
	var sources []*source
	var inputs []input
	var known []string
	for _, in := range found {
		s := a.script(in.name)
		if s == nil {
			continue
		}
		if known = append(known, selection.Names(s.script)...); run != "" && selection.Block(s.script, run) == nil {
			continue
		}
		if err := override.Check(s.script, s.text, over, selection.Only(run)); err != nil {
			return err
		}
		sources, inputs = append(sources, s), append(inputs, in)
	}
	if len(sources) == 0 {
		if a.worst == ok {
			return selection.Unknown(run, known)
		}
		return nil
	}
	j, err := a.openLock(ctx, on.dirs[0], on.Options)
	if err != nil {
		return err
	}
	plans := make([]*judge.Plan, len(sources))
	for i, s := range sources {
		plan, ds := j.Plan(s.script, over, func(name string) bool { return run == "" || name == run })
		if a.diagnose(s, ds) {
			plans[i] = plan
			a.reportRefusals(j, inputs[i], plan, on.partial)
		}
	}
	replayed := false
	err = a.replay(ctx, j, plans, func(i int, file *study.File, err error) bool {
		if err != nil {
			a.fail(fmt.Errorf("%s: %w", display.Path(sources[i].name), err))
			return true
		}
		replayed = replayed || hasRun(file)
		a.reportRefusals(j, inputs[i], plans[i], on.partial)
		a.judge(sources[i].name, file, on.Strict)
		show(sources[i], file)
		return true
	})
	if err == nil && !replayed && a.worst == ok {
		a.fail(failf(refuted, "nothing was replayed on %s", j.Name))
	}
	return err
}

// runOn is dlock run on a real lock.
func (a *app) runOn(ctx context.Context, found []input, over []compile.Override, run string, p *printer, on *realFlags) error {
	p.opts.Files = len(found) > 1
	err := a.replayFiles(ctx, found, over, run, on, func(_ *source, file *study.File) { p.add(file) })
	for _, f := range a.faults {
		if f.Diagnostics.HasErrors() {
			p.refuse(f)
		}
	}
	a.faults = nil
	return errors.Join(p.close(), err)
}
