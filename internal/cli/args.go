package cli

import (
	"fmt"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"dlock/internal/scripttest/golden"
)

// withScriptArgs derives the check and the completion of FILE arguments from the usage line, unless the command has its own check.
func withScriptArgs(cmd *cobra.Command) *cobra.Command {
	checks := map[string]cobra.PositionalArgs{"FILE": oneFile, "FILE…": files, "[FILE…]": cobra.ArbitraryArgs}
	if use := strings.Fields(cmd.Use); cmd.Args == nil && len(use) > 1 && checks[use[1]] != nil {
		cmd.Args, cmd.ValidArgsFunction = checks[use[1]], completeFiles
	}
	return cmd
}

// files is cobra's check of arguments where at least one file is needed.
func files(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		return fmt.Errorf("%s needs a file, a folder or - for standard input, as in %s", cmd.CommandPath(), usageHint(cmd))
	}
	return nil
}

// oneFile is cobra's check of arguments where exactly one file is needed.
func oneFile(cmd *cobra.Command, args []string) error {
	if len(args) != 1 {
		return fmt.Errorf("%s needs one file, as in %s", cmd.CommandPath(), usageHint(cmd))
	}
	return nil
}

// usageHint quotes a command's first example, with FILE in place of any path that does not exist here.
func usageHint(cmd *cobra.Command) string {
	line, _, _ := strings.Cut(cmd.Example, "\n")
	args := strings.Fields(line)
	for i, arg := range args {
		if _, err := os.Stat(arg); err != nil && (strings.Contains(arg, "/") || arg == "scenarios") {
			args[i] = "FILE"
		}
	}
	return "`" + strings.Join(args, " ") + "`" + newHint()
}

// newHint returns a line that suggests dlock new, unless there is a schedule below the working directory.
func newHint() string {
	const most = 1000 // files to look at: an error message must not wait for a large tree
	if found, _, err := golden.Scripts(".", most); err != nil || len(found) > 0 {
		return ""
	}
	return "\nThere is no schedule here yet; `dlock new mine` writes one."
}
