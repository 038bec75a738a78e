package cli

import (
	"cmp"
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/analysis/margin"
	marginpage "dlock/internal/analysis/margin/report"
	"dlock/internal/source/display"
	"dlock/internal/study/selection"
)

func (a *app) marginCommand() *cobra.Command {
	var over overrides
	var run, format string
	cmd := &cobra.Command{
		Use:   "margin FILE",
		Short: "Show by how many ticks each verdict of a run was decided",
		Long: fmt.Sprintf(`For each verdict of a run the command finds the smallest change of one number that flips it. The verdicts are the laws of safety, the other laws that are broken, the final value and each write. One number moves at a time,
either way. Every shift of up to %d ticks is tried. In a file with larger times, longer shifts are sampled and each flip is narrowed to the tick. A let is one number, however often it is used. The exit code is 3 if a limit was reached first.`, margin.MaxShift),
		Example: `  dlock margin scenarios/pause.dlk
  dlock margin scenarios/pause.dlk --run fenced --format json`,
		RunE: func(cmd *cobra.Command, args []string) error {
			s, err := a.oneScript(args[0])
			if err != nil || s == nil {
				return err
			}
			return a.margin(cmd.Context(), s, over.list, run, format)
		},
	}
	over.register(cmd)
	addRun(cmd, &run, "only the run of this name, or with --set one cell of the sweep")
	addFormat(cmd, &format, "text", "json")
	return cmd
}

func (a *app) margin(ctx context.Context, s *source, over []compile.Override, run, format string) error {
	if err := cmp.Or(selection.CheckSingle(s.script, s.text, over, run), refuseOpen(s, over, run)); err != nil {
		return err
	}
	bar := a.progress(workUnits)
	defer bar.stop()
	f, ds := margin.Of(ctx, s.name, s.text, margin.Options{Run: run, Over: over, Progress: a.searching(bar)})
	bar.stop()
	if !a.diagnose(s, ds) || f == nil {
		return nil
	}
	write := func() error { return marginpage.Print(a.buffered, f, a.terminal(a.outFile)) }
	if format == "json" {
		write = func() error { return marginpage.JSON(a.buffered, f) }
	}
	if err := write(); err != nil {
		return err
	}
	for _, r := range f.Runs {
		switch {
		case !r.Short():
		case r.Limit != engine.NoLimit:
			a.fail(failf(inconclusive, "%s: the run reached a limit, so its verdicts are not known", display.Block(s.name, r.Name)))
		default:
			a.fail(failf(inconclusive, "%s: %s; not every shift was tried", display.Block(s.name, r.Name), stopReason(ctx)))
		}
	}
	if f.Skipped > 0 {
		return failf(inconclusive, "%s: %s; %d of %d runs were not examined", display.Path(s.name), stopReason(ctx), f.Skipped, f.Skipped+len(f.Runs))
	}
	return nil
}

// workUnits labels the progress of a search whose length is not known beforehand.
const workUnits = "units of work at most"

// stopReason says why a search ended early.
func stopReason(ctx context.Context) string {
	if ctx.Err() != nil {
		return "interrupted"
	}
	return "a limit was reached"
}
