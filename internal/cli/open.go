package cli

import (
	"errors"

	"github.com/spf13/cobra"
)

func (a *app) openCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "open LINK",
		Short: "Give back the schedule that a link holds",
		Long: `LINK is what "dlock share" or a playground made, a file that holds it, or - for standard input. Put a link in quotes, since a
shell takes # and & for itself.`,
		Example: `  dlock open '#1.SixRMFBwVEhMLizNLEpVKCnJUTA04AIEAAD__w'
  dlock open '#1.SixRMFBwVEhMLizNLEpVKCnJUTA04AIEAAD__w' -o lock.dlk`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) != 1 || args[0] == "" {
				return errors.New("dlock open needs one link; put it in quotes, since a shell takes # and & for itself")
			}
			return nil
		},
	}
	a.givesBack(cmd)
	return cmd
}
