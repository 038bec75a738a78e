package cli

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"dlock/internal/analysis/mutate"
	mutatepage "dlock/internal/analysis/mutate/report"
	"dlock/internal/source/display"
)

func (a *app) mutateCommand() *cobra.Command {
	var atLeast, jobs int
	var format string
	cmd := &cobra.Command{
		Use:   "mutate FILE…",
		Short: "Find out whether the claims of a schedule would notice a change, and which are missing",
		Long: `It makes small changes to the schedule, one at a time, and runs what comes out. Each number becomes one more and one less, each line is dropped, neighbouring lines of one tick change places, and each setting gets its other words. In a file with large times, each time also moves by a power of ten: by 1000 where leases are 30000. Claims stay as they are.

A change counts if it alters a final value or how often a law is broken, in any run, cell or family of the file. A changed schedule with an error does not count. The score is how many of the changes that count make a claim fail.

Exit code 1 if a score is below --at-least, and 3 if a limit or an interrupt left changes untried.`,
		Example: `  dlock mutate scenarios/pause.dlk
  dlock mutate scenarios/pause.dlk --full
  dlock mutate scenarios/pause.dlk --at-least 90`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if atLeast < 0 || atLeast > 100 {
				return errors.New("--at-least must be a percentage from 0 to 100")
			}
			found, err := a.someInputs(args)
			if err != nil {
				return err
			}
			var all []*mutate.File
			for _, in := range found {
				f, err := a.mutate(cmd.Context(), in.name, workers(jobs))
				if errors.Is(err, context.Canceled) && len(all) > 0 { // the JSON of the earlier files is still to be written
					a.fail(err)
					break
				}
				if err != nil {
					return err
				}
				if f == nil {
					if bad := a.refused(); bad != nil {
						all = append(all, &mutate.File{Script: bad.Script, Diagnostics: bad.Diagnostics})
					}
					continue
				}
				a.takeFaults() // mere warnings
				if percent := mutatepage.Percent(f); percent < atLeast && !f.Interrupted {
					a.end(refuted)
				}
				if format == "json" {
					all = append(all, f)
					continue
				}
				o := a.options(false)
				o.Files = len(found) > 1
				if err := mutatepage.Print(a.buffered, f, o); err != nil {
					return err
				}
			}
			if format == "json" {
				return mutatepage.JSON(a.buffered, all)
			}
			return nil
		},
	}
	cmd.Flags().IntVar(&atLeast, "at-least", 0, "end with exit code 1 if the claims notice fewer: `PERCENT`")
	cmd.Flags().IntVar(&jobs, "jobs", 0, "how many changes are tried at once; 0 means one for each core")
	a.addFull(cmd)
	addFormat(cmd, &format, "text", "json")
	return cmd
}

// mutate tries the changes of a file; nil if it has errors, which were shown.
func (a *app) mutate(ctx context.Context, name string, jobs int) (*mutate.File, error) {
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	s := a.script(name)
	if s == nil {
		return nil, nil //nolint:nilnil // the diagnostics have been shown
	}
	bar := a.progress("changes of " + display.Path(s.name))
	defer bar.stop()
	f, ds, err := mutate.Of(ctx, s.name, s.text, mutate.Options{Jobs: jobs, Progress: a.searching(bar)})
	bar.stop()
	if err != nil || !a.diagnose(s, ds) || f == nil {
		return nil, err
	}
	if f.Short() {
		a.fail(failf(inconclusive, "%s: %s; %s", display.Path(s.name), stopReason(ctx), unseen(f)))
	}
	return f, nil
}

// unseen says what a limit left out.
func unseen(f *mutate.File) string {
	if n := f.Changes - len(f.Mutants); n > 0 {
		return fmt.Sprintf("%d of %d changes were not tried", n, f.Changes)
	}
	if f.Interrupted {
		return "no claims to add were looked for"
	}
	for _, b := range f.Blocks {
		if b.Limited {
			return fmt.Sprintf("%s %q was not looked at", b.Kind, b.Name)
		}
	}
	return fmt.Sprintf("what %d changes alter is not known", f.Count(mutate.Undecided))
}
