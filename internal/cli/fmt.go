package cli

import (
	"bytes"
	"errors"
	"fmt"
	"path/filepath"

	"github.com/rogpeppe/go-internal/diff"
	"github.com/spf13/cobra"

	"dlock/dsl"
	"dlock/internal/disk"
	"dlock/internal/source/charset"
	"dlock/internal/source/display"
	"dlock/internal/source/layout"
	"dlock/internal/source/lineend"
)

func (a *app) fmtCommand() *cobra.Command {
	var write, list, diffs, check bool
	cmd := &cobra.Command{
		Use:   "fmt [FILE…]",
		Short: "Print scripts in the standard layout, or rewrite them",
		Long:  `Without a file, it formats standard input to standard output. A script with syntax errors is not changed.`,
		Example: `  dlock fmt -w scenarios
  dlock fmt --check scenarios
  dlock fmt --diff scenarios/pause.dlk`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if check && write {
				return errors.New("--check changes nothing and -w writes; leave one of them out")
			}
			if len(args) == 0 {
				args = []string{stdinName}
			}
			found, err := a.someInputs(args)
			if err != nil {
				return err
			}
			var formed []disk.File
			changed := 0
			for _, in := range found {
				if in.name == stdinName && write {
					return fmt.Errorf("-w cannot write to standard input")
				}
				text, err := a.readRaw(in.name)
				if err != nil {
					a.fail(err)
					continue
				}
				s := &source{name: filepath.ToSlash(in.name), text: dsl.Normalise(text)}
				out, ds := dsl.Format(text, s.name)
				if err := cmd.Context().Err(); err != nil {
					return err // and no file is written
				}
				if !a.diagnose(s, ds) {
					continue
				}
				out = lineend.Like(s.text, out)
				same := bytes.Equal(text, out)
				formed = append(formed, disk.File{Path: in.name, Text: out})
				if !same {
					changed++
				}
				switch {
				case !write && !list && !diffs && !check:
					a.printf("%s", out)
				case same:
				case diffs:
					if decoded := charset.Decode(text); !bytes.Equal(decoded, text) {
						a.printf("%s: %s\n", display.Path(in.name), layout.Recoded)
						text = decoded
					}
					a.printf("%s", display.Text(string(diff.Diff(s.name+".orig", text, s.name, out))))
				case list || check:
					a.printf("%s\n", display.Path(in.name))
					if check { // standard output stays a plain list of files
						line, reason := layout.Difference(string(text), string(out))
						a.eprintf("%s:%d: %s\n", display.Path(in.name), line, display.Text(reason))
					}
				}
			}
			if check && changed > 0 {
				a.end(refuted)
			}
			if write {
				return a.write(formed, nil)
			}
			return nil
		},
	}
	cmd.Flags().BoolVarP(&write, "write", "w", false, "write the result back to the files: all of them, or none if one cannot be written")
	cmd.Flags().BoolVarP(&list, "list", "l", false, "list the files whose layout is not standard")
	cmd.Flags().BoolVarP(&diffs, "diff", "d", false, "print what would change")
	cmd.Flags().BoolVar(&check, "check", false, "list the files whose layout is not standard; exit code 1 if there is one")
	return cmd
}
