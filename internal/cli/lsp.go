package cli

import (
	"errors"
	"runtime/debug"

	"github.com/spf13/cobra"

	"dlock/internal/lsp"
)

func (a *app) lspCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "lsp",
		Short: "Answer an editor, which shows errors and the outcome of each line",
		Long: `An editor starts it and talks to it on standard input and output, in the Language Server Protocol. docs/editors.md says how to
set up an editor.`,
		Example: `  dlock lsp < /dev/null`,
		Args:    cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			info, _ := debug.ReadBuildInfo()
			err := lsp.Serve(cmd.Context(), a.in, a.out, version(info))
			if errors.Is(err, lsp.ErrNoShutdown) {
				a.end(refuted)
				return nil
			}
			return err
		},
	}
	cmd.Flags().Bool("stdio", true, "talk on standard input and output, which it always does; many editors ask for it")
	return cmd
}
