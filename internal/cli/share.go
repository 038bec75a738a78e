package cli

import (
	"errors"
	"fmt"
	"strings"
	"unicode"

	"github.com/spf13/cobra"

	"dlock/dsl"
	"dlock/internal/share/link"
	"dlock/internal/source/display"
)

func (a *app) shareCommand() *cobra.Command {
	var site string
	at := int64(link.NoTick)
	atFlag := &timeFlag{tick: &at}
	cmd := &cobra.Command{
		Use:   "share FILE",
		Short: "Print a link that holds a whole schedule",
		Long: `The text of the schedule is in the link itself. Nothing is uploaded, and whoever has the link can read the schedule.

dlock knows no address of its own. Without --site it prints the part from the # on: put it behind the address of a playground,
or hand it to "dlock open".`,
		Example: `  dlock share scenarios/pause.dlk
  dlock share scenarios/pause.dlk --at 16 --site https://example.org/play/`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if cmd.Flags().Changed("site") {
				if err := checkSite(site); err != nil {
					return fmt.Errorf("--site: %w", err)
				}
			}
			text, err := a.oneText(args[0])
			if err != nil {
				return err
			}
			if script, ds := dsl.Parse(args[0], text); !ds.HasErrors() { // a broken schedule may be shared too
				if err := atFlag.check(script); err != nil {
					return err
				}
			}
			a.printf("%s%s\n", site, link.Link{Text: text, Tick: at})
			if site == "" && isTerminal(a.outFile) {
				a.eprintf("Put it behind the address of a playground, or hand it to `dlock open`, in quotes.\n")
			}
			return nil
		},
	}
	cmd.Flags().StringVar(&site, "site", "", "the address of the playground that opens the link: `URL`")
	cmd.Flags().Var(atFlag, "at", "open the schedule at this tick")
	return cmd
}

// checkSite refuses what a link cannot be put behind.
func checkSite(site string) error {
	switch {
	case site == "":
		return errors.New("it needs an address")
	case strings.Contains(site, "#"):
		return fmt.Errorf("%s has a # already; leave out what begins there", display.Path(site))
	case strings.ContainsFunc(site, func(r rune) bool { return unicode.IsSpace(r) || !unicode.IsPrint(r) }):
		return fmt.Errorf("%q is no address: it has a blank or a character that nobody sees", site)
	}
	return nil
}
