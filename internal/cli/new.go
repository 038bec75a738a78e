package cli

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"dlock/internal/disk"
	"dlock/internal/scripttest/golden"
	"dlock/internal/share/examples"
	"dlock/internal/source/display"
)

// starter is what dlock new writes. What stands above the title describes the schedule in every transcript.
const starter = `# A lock serves two workers, one after the other.
#
# A holds the lock while it reads the shared value and appends its letter. B asks again every tick, and is granted the lock
# when A releases it. B reads after its grant, so it sees A's letter and keeps it: "AB".
scenario "two workers take turns"

# Five lock servers; three of them are a quorum. The resource does not check fencing tokens.
servers 5
fencing off

# A name for a number that matters. "dlock run FILE --set lease=2" tries another one.
let lease = 10

# "at 0" is tick 0. Each line says who does what, and when.
at 0 A acquire ttl lease
at 1 A read
at 2 A append "A"
at 3 A release

# The lines in the block happen after B's grant: "+1" is one tick later.
at 1 B acquire ttl lease retry every 1 {
  +1  read
  +2  append "B"
  +3  release
}

# Claims. "dlock test" fails if one of them is false.
expect no overlap
expect no lost-update
expect final "AB"
expect at 2 A holds
`

func (a *app) newCommand() *cobra.Command {
	var from, language string
	cmd := &cobra.Command{
		Use:   "new NAME",
		Short: "Write a first schedule, or an adapter for a real lock",
		Long:  "It writes NAME.dlk, and makes the folder of NAME if there is none. With --adapter it writes a working adapter for --on into the folder NAME. A file that exists is never changed.",
		Example: `  dlock new mine
  dlock new my-pause --from pause
  dlock new my-lock --adapter python`,
		ValidArgsFunction: cobra.NoFileCompletions,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) != 1 || args[0] == "" || args[0] == stdinName {
				return fmt.Errorf("dlock new needs one name, as in `dlock new mine`")
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			if cmd.Flags().Changed("adapter") {
				if cmd.Flags().Changed("from") {
					return errors.New("--adapter and --from cannot be used together")
				}
				return a.newAdapter(args[0], language)
			}
			text := []byte(starter)
			if cmd.Flags().Changed("from") {
				e, err := examples.Find(from)
				if err != nil {
					return fmt.Errorf("--from: %w", err)
				}
				text = e.Text
			}
			if err := scriptName(args[0]); err != nil {
				return err
			}
			name := filepath.Clean(args[0])
			if filepath.Ext(name) != golden.ScriptExt {
				name += golden.ScriptExt
			}
			left, err := disk.Create(name, text)
			a.leftBehind(left)
			if errors.Is(err, fs.ErrExist) {
				return fmt.Errorf("%s exists and was not changed", display.Path(name))
			}
			if err != nil {
				return err
			}
			a.printf("%s\n", display.Path(name))
			a.next(disk.File{Path: name, Text: text})
			return nil
		},
	}
	cmd.Flags().StringVar(&from, "from", "", "start from the example `NAME`; `dlock examples` lists them")
	register(cmd, "from", completeExamples)
	cmd.Flags().StringVar(&language, "adapter", "", "write an adapter in `LANGUAGE`: go, python or node")
	complete(cmd, "adapter", adapterLanguages...)
	return cmd
}

// scriptName tells why a new script cannot have a name: it is that of a folder, or no folder search or shell would take it
// for a script.
func scriptName(path string) error {
	base := filepath.Base(path)
	stem := strings.TrimSuffix(base, golden.ScriptExt)
	var why string
	switch {
	case path == "" || os.IsPathSeparator(path[len(path)-1]) || base == "." || base == "..":
		why = "it is a folder"
	case strings.Trim(stem, ".") == "" || strings.HasPrefix(base, "."):
		why = "a name that begins with a dot is hidden"
	case strings.HasPrefix(base, "-"):
		why = "a name that begins with - looks like a flag"
	case strings.TrimSpace(stem) != stem:
		why = "it begins or ends with a space"
	case strings.ContainsFunc(base, func(r rune) bool { return !strconv.IsPrint(r) }):
		why = "it has a character that cannot be printed"
	case golden.IsScript(base) && stem == base:
		why = fmt.Sprintf("the name of a script ends with %s in lower case", golden.ScriptExt)
	default:
		return nil
	}
	return fmt.Errorf("%q cannot be the name of a script: %s; a name is a word such as mine", path, why)
}
