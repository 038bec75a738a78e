package cli

import (
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"dlock/internal/report/page"
	"dlock/internal/share"
	"dlock/internal/share/link"
	"dlock/internal/source/display"
)

func (a *app) extractCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "extract FILE",
		Short: "Give back the schedule that a report, a figure or a link was made of",
		Long: `The schedule comes back byte for byte. A report of several schedules holds all of them; --file chooses one.

A transcript holds its schedule if "dlock run --source" printed it, without blanks at the ends of lines. Some programs take
the schedule out of a picture when they make that smaller.`,
		Example: `  dlock extract docs/pause.svg
  dlock extract docs/pause.svg -o again.dlk`,
		Args: oneFile,
	}
	a.givesBack(cmd)
	return cmd
}

// givesBack makes a command of one that is given what holds a schedule.
func (a *app) givesBack(cmd *cobra.Command) {
	var out, file string
	var force bool
	cmd.Flags().StringVarP(&out, "output", "o", "", "write the schedule to `FILE`, not to standard output")
	cmd.Flags().StringVar(&file, "file", "", "of several schedules, the one of this `NAME`")
	addForce(cmd, &force)
	cmd.RunE = func(_ *cobra.Command, args []string) error {
		text, name, err := a.holder(args[0])
		if err != nil {
			return err
		}
		one, err := share.Extract(text, file)
		if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		if there, err := os.ReadFile(out); err != nil || string(there) != one { // the same text again does no harm
			if err := checkOutput(out, args, force); err != nil {
				return err
			}
		}
		return a.giveText(one, out)
	}
}

// maxHolder is how large a page or a picture may be that a schedule is looked for in, in bytes.
const maxHolder = 64 << 20

// holder gives the text of a file, or an argument that names none: it is a link then.
func (a *app) holder(arg string) (text, name string, err error) {
	if _, err := os.Stat(arg); err != nil && arg != stdinName {
		if _, wrong := link.Read(arg); errors.Is(wrong, link.ErrNone) {
			return "", "", fmt.Errorf("%s: %w; and it is no link, which has #1. and then many letters", display.Path(arg), display.Cause(err))
		}
		return arg, "the link", nil
	}
	return a.readHolder(arg)
}

// readHolder gives the text of a file that may hold a schedule, and what messages call it.
func (a *app) readHolder(arg string) (text, name string, err error) {
	if name = display.Path(arg); arg == stdinName {
		name = "standard input"
	}
	all, err := a.readAtMost(arg, maxHolder+1)
	if len(all) > maxHolder {
		return "", "", fmt.Errorf("%s has more than %d MiB, and is no page of dlock", name, maxHolder>>20)
	}
	return string(all), name, err
}

// giveText hands a schedule over byte for byte. On a terminal it shows what it cannot print: a stranger's text could otherwise
// move the cursor or change the title of the window.
func (a *app) giveText(text, out string) error {
	if out != "" && out != stdinName || !isTerminal(a.outFile) {
		return a.output(out, []byte(text))
	}
	for line := range strings.Lines(text) {
		parts := strings.Split(strings.TrimRight(line, "\r\n"), "\t")
		for i := range parts {
			parts[i] = page.Safe(parts[i])
		}
		a.printf("%s\n", strings.Join(parts, "\t"))
	}
	return nil
}
