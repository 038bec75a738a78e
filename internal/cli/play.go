package cli

import (
	"errors"
	"fmt"
	"net"
	"path/filepath"
	"strconv"

	"github.com/spf13/cobra"

	"dlock/internal/source/display"
	"dlock/internal/web/serve"
)

// playPort is where the playground is, so that a page that is open finds dlock again.
const playPort = 8437

func (a *app) playCommand() *cobra.Command {
	port := playPort
	cmd := &cobra.Command{
		Use:   "play [FILE]",
		Short: "Open a playground in the browser: type, and see what happens",
		Long: `It prints an address for your browser. The page runs a schedule while you type, and steps through it. It sends nothing to
anybody: dlock itself answers, and only this machine reaches it. From another machine, forward any local port to it, as with ssh -L.

With a file, the page follows what you save in your own editor. The page never writes to the file.`,
		Example: `  dlock play
  dlock play scenarios/pause.dlk`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) > 1 {
				return errors.New("dlock play opens one file")
			}
			return nil
		},
		ValidArgsFunction: completeFiles,
		RunE: func(cmd *cobra.Command, args []string) error {
			var file *serve.File
			if len(args) == 1 {
				text, err := a.oneText(args[0])
				if err != nil {
					return err
				}
				file = &serve.File{Name: filepath.ToSlash(args[0]), Read: func() ([]byte, error) { return text, nil }}
				if args[0] != stdinName {
					name, _, _ := findFile(args[0])
					file.Read = func() ([]byte, error) { return a.read(name) }
				}
			}
			var config net.ListenConfig
			l, err := config.Listen(cmd.Context(), "tcp", net.JoinHostPort("127.0.0.1", strconv.Itoa(port)))
			if err != nil && !cmd.Flags().Changed("port") { // another playground may be open
				l, err = config.Listen(cmd.Context(), "tcp", "127.0.0.1:0")
			}
			if err != nil {
				return fmt.Errorf("port %d cannot be used: %w", port, display.Cause(err))
			}
			a.printf("The playground is at http://%s/ until you press Ctrl+C.\n", l.Addr())
			a.flush()
			a.stays = true
			return serve.Run(cmd.Context(), l, file)
		},
	}
	cmd.Flags().IntVar(&port, "port", port, "the port of the address")
	return cmd
}
