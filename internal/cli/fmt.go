package cli

import (
	"bytes"
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/rogpeppe/go-internal/diff"
	"github.com/spf13/cobra"

	"dlock/dsl"
	"dlock/internal/disk"
	"dlock/internal/source/charset"
	"dlock/internal/source/display"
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
		ValidArgsFunction: completeFiles,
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
						a.printf("%s: %s\n", display.Path(in.name), recoded)
						text = decoded
					}
					a.printf("%s", display.Text(string(diff.Diff(s.name+".orig", text, s.name, out))))
				case list || check:
					a.printf("%s\n", display.Path(in.name))
					if check { // standard output stays a plain list of files
						line, reason := layoutDifference(string(text), string(out))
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

const recoded = "the standard encoding is UTF-8 with LF or CRLF line ends"

// layoutDifference returns the first line at which a text differs from its formatted form, and how.
func layoutDifference(text, formatted string) (line int, reason string) {
	if string(charset.Decode([]byte(text))) != text {
		return 1, recoded
	}
	have := strings.SplitAfter(strings.TrimPrefix(text, lineend.BOM), "\n")
	want := strings.SplitAfter(strings.TrimPrefix(formatted, lineend.BOM), "\n")
	i := 0
	for i < len(have)-1 && i < len(want)-1 && have[i] == want[i] {
		i++
	}
	got, standard := strings.TrimRight(have[i], "\r\n"), strings.TrimRight(want[i], "\r\n")
	switch {
	case strings.TrimSpace(got) == "" && (standard != "" || want[i] == ""):
		reason = "an extra blank line"
	case have[i] == standard:
		reason = "no line break at the end of the file"
	case got == standard:
		reason = "the file mixes LF and CRLF line ends"
	case strings.TrimRight(got, " \t") == standard:
		reason = "white space at the end of the line"
	default:
		reason = "the standard layout is `" + standard + "`"
	}
	return i + 1, reason
}
