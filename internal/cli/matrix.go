package cli

import (
	"fmt"

	"github.com/spf13/cobra"

	"dlock/internal/analysis/matrix"
	matrixpage "dlock/internal/analysis/matrix/report"
)

func (a *app) matrixCommand() *cobra.Command {
	var over, with []string
	var on realFlags
	var causes bool
	var format string
	cmd := &cobra.Command{
		Use:   "matrix [FILE…] --over NAME=A,B,…",
		Short: "Show which configuration survives which schedule, as a table",
		Long: `Each cell has the final value and the broken laws of a run under a configuration. The row "safe runs" counts,
for each configuration, the runs that keep every law of safety.

Several --over give every combination. Each --with adds one configuration: as-is, or settings (fencing=on,fence-at=read). There,
guard=version and guard=lock make the resource check every write. Runs with the same results share a row. Without a FILE, the
command takes the folder scenarios, or else this folder. --causes prints where the fault lies, and what undoes it.

Each --on DIR, in place of these flags, adds a column for a real lock. A cell then says whether the claims of a file hold on it.`,
		Example: `  dlock matrix scenarios --over fencing=off,on,strict
  dlock matrix scenarios --causes --with as-is --with fencing=on --with guard=version`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				args = defaultDir()
			}
			if on.given() {
				return a.matrixOn(cmd.Context(), args, &on, format)
			}
			if len(over) == 0 && len(with) == 0 {
				return fmt.Errorf("dlock matrix needs --over or --with, as in %s", usageHint(cmd))
			}
			a.warnOfCommas(over)
			columns, err := matrix.Columns(over, with)
			if err != nil {
				return err
			}
			found, err := a.someInputs(args)
			if err != nil {
				return err
			}
			var scripts []matrix.Source
			for _, in := range found {
				if s := a.script(in.name); s != nil {
					scripts = append(scripts, matrix.Source{Script: s.script, Text: s.text})
				}
			}
			bar := a.progress("runs")
			grid, err := matrix.Of(cmd.Context(), scripts, columns, causes, bar.at)
			bar.stop()
			if err != nil || len(grid.Rows)+len(grid.Without) == 0 {
				return err // without a row, what is wrong with the scripts has been told
			}
			if grid.Done < grid.Total {
				a.partial(grid.Done, grid.Total, "runs")
			}
			if grid.Limited {
				a.end(inconclusive)
			}
			if format == "markdown" {
				return matrixpage.Markdown(a.buffered, grid, a.options(false))
			}
			return matrixpage.Print(a.buffered, grid, a.options(false))
		},
	}
	cmd.Flags().StringArrayVar(&over, "over", nil, "a let or a setting, and its values, as in fencing=off,on or lease=5..20:5; can be repeated: `NAME=VALUES`")
	cmd.Flags().StringArrayVar(&with, "with", nil, "one configuration, as in fencing=on,fence-at=read; can be repeated: `NAME=VALUE,…`")
	cmd.Flags().BoolVar(&causes, "causes", false, "show where the fault is in the first configuration, and which of the others prevent the harm")
	completeSet(cmd, "over")
	addFormat(cmd, &format, "text", "markdown")
	on.register(cmd, "over", "with", "causes")
	return cmd
}
