package cli

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"
)

// files is cobra's check of arguments where at least one file is needed.
func files(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		return fmt.Errorf("%s needs a file, a folder or - for standard input, as in `%s`", cmd.CommandPath(), firstExample(cmd))
	}
	return nil
}

// oneFile is cobra's check of arguments where exactly one file is needed.
func oneFile(cmd *cobra.Command, args []string) error {
	if len(args) != 1 {
		return fmt.Errorf("%s needs one file, as in `%s`", cmd.CommandPath(), firstExample(cmd))
	}
	return nil
}

func firstExample(cmd *cobra.Command) string {
	line, _, _ := strings.Cut(cmd.Example, "\n")
	return strings.TrimSpace(line)
}
