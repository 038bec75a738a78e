package cli

import (
	"github.com/spf13/cobra"

	"dlock/dsl"
	"dlock/internal/report"
)

func (a *app) listCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "list [FILE…]",
		Short: "List scripts with their titles and runs",
		Long:  "Without a file, it lists the folder scenarios, or this folder if there is no such folder.",
		Example: `  dlock list
  dlock list scenarios/explore`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				args = defaultDir()
			}
			found, err := a.someInputs(args)
			if err != nil {
				return err
			}
			var scripts []*dsl.Script
			for _, in := range found {
				if s := a.script(in.name); s != nil {
					scripts = append(scripts, s.script)
				}
				if err := cmd.Context().Err(); err != nil {
					return err
				}
			}
			return report.List(a.buffered, scripts, a.terminal(a.outFile))
		},
	}
}
