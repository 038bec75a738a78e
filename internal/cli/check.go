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
	"dlock/dsl/compile"
	"dlock/internal/disk"
	"dlock/internal/report"
	"dlock/internal/report/ci"
	"dlock/internal/source/lineend"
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
		ValidArgsFunction: completeFiles,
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
				files = append(files, report.Checked{File: filepath.ToSlash(in.name), Diagnostics: a.takeFaults()})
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

// fixRounds is how often a file is looked at again: a word that is right can show that the next one is not.
const fixRounds = 10

// fix writes the words that the hints of the checker propose.
func (a *app) fix(found []input) error {
	for _, in := range found {
		if in.name == stdinName {
			return errors.New("--fix writes files: standard input cannot be fixed")
		}
		text, err := a.read(in.name)
		if err != nil {
			continue // told when it is checked
		}
		fixed, all := text, 0
		for range fixRounds {
			script, ds := compile.Parse(in.name, fixed)
			if !ds.HasErrors() {
				_, more := study.Open(script, nil)
				ds = append(ds, more...)
			}
			next, n := dsl.Fixed(fixed, ds)
			if n == 0 {
				break
			}
			fixed, all = next, all+n
		}
		if all == 0 {
			continue
		}
		if err := a.write([]disk.File{{Path: in.name, Text: fixed}}, nil); err != nil {
			return err
		}
		a.flush()
		fmt.Fprintf(a.err, "fixed %s in %s\n", count(all, "word"), shown(in.name))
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
	parts := []string{count(c.files, "file"), "no errors"}
	if c.errors > 0 {
		parts[1] = count(c.errors, "error")
	}
	if c.warnings > 0 {
		parts = append(parts, count(c.warnings, "warning"))
	}
	if c.unreadable > 0 {
		parts = append(parts, fmt.Sprintf("%d unreadable", c.unreadable))
	}
	line := strings.Join(parts, ", ") + "\n"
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
				text, err := a.read(in.name)
				if err != nil {
					a.fail(err)
					continue
				}
				s := &source{name: filepath.ToSlash(in.name), text: text}
				out, ds := dsl.Format(text, s.name)
				if err := cmd.Context().Err(); err != nil {
					return err // and no file is written
				}
				if !a.diagnose(s, ds) {
					continue
				}
				out = lineend.Like(text, out)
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
					a.printf("%s", printable(string(diff.Diff(s.name+".orig", text, s.name, out))))
				case list || check:
					a.printf("%s\n", shown(in.name))
					if check { // standard output stays a plain list of files
						line, reason := layoutDifference(string(text), string(out))
						a.flush()
						fmt.Fprintf(a.err, "%s:%d: %s\n", shown(in.name), line, printable(reason))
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

// layoutDifference returns the first line at which a text differs from its formatted form, and how.
func layoutDifference(text, formatted string) (line int, reason string) {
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
	case got == standard && got == have[i]:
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
