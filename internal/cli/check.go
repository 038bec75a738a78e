package cli

import (
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"dlock/dsl"
	"dlock/internal/disk"
	"dlock/internal/report"
	"dlock/internal/report/ci"
	"dlock/internal/report/words"
	"dlock/internal/source/display"
	"dlock/internal/study"
)

func (a *app) checkCommand() *cobra.Command {
	var quiet, fix bool
	var format string
	cmd := &cobra.Command{
		Use:   "check [FILE…]",
		Short: "Find the errors in scripts without running them",
		Long: `Each error shows its place, the reason and what to do about it. Without a file, the command checks the folder
scenarios, or this folder if there is no such folder.

With --fix, words that are nearly right are replaced by those that the hints propose.

Exit code 2 if there are errors. Warnings alone end with 0.`,
		Example: `  dlock check
  dlock check --fix scenarios
  dlock check scenarios/pause.dlk`,
		RunE: func(cmd *cobra.Command, args []string) error {
			beside := ""
			if len(args) == 0 {
				args, beside = defaultDir(), passedOver("check", "checked")
			}
			found, err := a.someInputs(args)
			if err != nil {
				return err
			}
			if fix {
				if err := a.fix(found); err != nil {
					return err
				}
			}
			sum := checked{files: len(found)}
			var files []report.Checked
			for _, in := range found {
				before := a.told
				s := a.script(in.name)
				if s == nil && a.told == before {
					sum.unreadable++
					continue
				}
				if s != nil {
					_, ds := study.Open(s.script, nil)
					if err := cmd.Context().Err(); err != nil {
						return err
					}
					if a.diagnose(s, ds) && unclaimed(s.script) {
						sum.unclaimed = append(sum.unclaimed, s.name)
					}
				}
				files = append(files, report.Checked{File: filepath.ToSlash(in.name), Millis: s != nil && s.script.Millis, Diagnostics: a.takeFaults()})
			}
			if err := cmd.Context().Err(); err != nil {
				return err // an interrupted check has not seen all
			}
			switch format {
			case "json":
				return report.CheckJSON(a.buffered, files)
			case "sarif":
				return ci.SARIF(a.buffered, files, a.fromRoot)
			}
			if !quiet && sum.unreadable < sum.files {
				sum.told = a.told
				a.printf("%s%s", sum.String(), beside)
			}
			return nil
		},
	}
	cmd.Flags().BoolVarP(&quiet, "quiet", "q", false, "print only errors and warnings")
	cmd.Flags().BoolVar(&fix, "fix", false, "write the words that the hints propose into the files")
	addFormat(cmd, &format, "text", "json", "sarif")
	return cmd
}

// fix writes the words that the hints of the checker propose.
func (a *app) fix(found []input) error {
	for _, in := range found {
		if in.name == stdinName {
			return errors.New("--fix writes files: standard input cannot be fixed")
		}
		text, err := a.readRaw(in.name)
		if err != nil {
			continue // told when it is checked
		}
		fixed, all := study.Fix(in.name, text)
		if all == 0 {
			continue
		}
		if err := a.write([]disk.File{{Path: in.name, Text: fixed}}, nil); err != nil {
			return err
		}
		a.eprintf("fixed %s in %s\n", count(all, "word"), display.Path(in.name))
	}
	return nil
}

// checked is what a check of some files found.
type checked struct {
	files, unreadable int
	told
	unclaimed []string // files without an error and without a claim
}

// String counts it in a line, and names the files that claim nothing.
func (c checked) String() string {
	line := count(c.files, "file") + cmp.Or(some(c.errors, words.Plural(c.errors, "error", "errors")), ", no errors") +
		some(c.warnings, words.Plural(c.warnings, "warning", "warnings")) + some(c.unreadable, "unreadable") + "\n"
	names := few(c.unclaimed)
	switch len(c.unclaimed) {
	case 0:
		return line
	case 1:
		return line + names[0] + " has no claim; " + claimHint
	}
	return line + fmt.Sprintf("%d files have no claim: %s; %s", len(c.unclaimed), strings.Join(names, ", "), claimHint)
}

const claimHint = "a line such as `expect no overlap` says what must be true\n"

// unclaimed tells whether a script does something and claims nothing.
func unclaimed(s *dsl.Script) bool {
	steps, claims := len(s.Steps), len(s.Expects)
	for _, b := range s.Blocks {
		steps, claims = steps+len(b.Steps), claims+len(b.Expects)
	}
	return steps > 0 && claims == 0
}

func count(n int, what string) string {
	if n == 1 {
		return "1 " + what
	}
	return fmt.Sprintf("%d %ss", n, what)
}
