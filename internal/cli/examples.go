package cli

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"dlock/dsl"
	"dlock/internal/disk"
	"dlock/internal/report"
	"dlock/internal/scripttest/golden"
	"dlock/internal/share/examples"
	"dlock/internal/source/display"
)

func completeExamples(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
	return examples.Names(), cobra.ShellCompDirectiveNoFileComp
}

func (a *app) examplesCommand() *cobra.Command {
	var dir, out string
	cmd := &cobra.Command{
		Use:   "examples [NAME…]",
		Short: "List the example schedules, or print or write them",
		Long: `The examples are part of the program. Without a name, the command lists them, or with --write it writes all of them. With
names, it prints those, or writes them. A file that exists with other text is never changed.`,
		Example: `  dlock examples
  dlock examples pause
  dlock examples pause -o my-pause.dlk
  dlock examples --write lessons`,
		ValidArgsFunction: completeExamples,
		RunE: func(cmd *cobra.Command, args []string) error {
			for _, f := range []string{"write", "output"} {
				if flag := cmd.Flags().Lookup(f); flag.Changed && flag.Value.String() == "" {
					return fmt.Errorf("--%s needs a value", f)
				}
			}
			switch {
			case dir != "" && out != "":
				return errors.New("--write takes a folder and -o a file; leave one of them out")
			case out == "-":
				return errors.New("without -o the example goes to standard output; -o ./- names a file called -")
			case out != "" && len(args) != 1:
				return errors.New("-o writes one example: name it, as in `dlock examples pause -o my-pause.dlk`")
			}
			if out != "" {
				if err := scriptName(out); err != nil {
					return fmt.Errorf("-o: %w", err)
				}
			}
			var chosen []examples.Example
			if len(args) == 0 {
				chosen = examples.All()
			}
			for _, name := range args {
				e, err := examples.Find(name)
				if err != nil {
					return err
				}
				chosen = append(chosen, e)
			}
			switch {
			case out != "":
				return a.writeExamples([]disk.File{{Path: out, Text: chosen[0].Text}})
			case dir != "":
				var files []disk.File
				for _, e := range chosen {
					files = append(files, disk.File{Path: filepath.Join(dir, filepath.FromSlash(e.Name)+golden.ScriptExt), Text: e.Text})
				}
				return a.writeExamples(files)
			case len(args) == 0:
				return a.listExamples(cmd.Context(), chosen)
			}
			for i, e := range chosen {
				if i > 0 {
					a.printf("\n")
				}
				a.printf("%s", e.Text)
			}
			return nil
		},
	}
	cmd.Flags().StringVar(&dir, "write", "", "write the examples to the folder `DIR`")
	cmd.Flags().StringVarP(&out, "output", "o", "", "write the example to `FILE`")
	return cmd
}

func (a *app) listExamples(ctx context.Context, all []examples.Example) error {
	var lines []report.Entry
	for _, e := range all {
		s, _ := dsl.Parse(e.Name, e.Text)
		if err := ctx.Err(); err != nil {
			return err
		}
		entry := report.Entry{Name: e.Name}
		if s != nil {
			entry.Means = s.Title
		}
		lines = append(lines, entry)
	}
	return report.Entries(a.buffered, lines, "`dlock examples NAME` prints one; `dlock examples --write DIR` writes them all.", a.terminal(a.outFile))
}

// writeExamples writes all files or none. One that is there already with the same text counts as written.
func (a *app) writeExamples(files []disk.File) error {
	var missing []disk.File
	for _, f := range files {
		old, err := os.ReadFile(f.Path)
		switch {
		case errors.Is(err, fs.ErrNotExist):
			missing = append(missing, f)
		case err != nil:
			return err
		case !bytes.Equal(old, f.Text):
			return fmt.Errorf("%s exists and differs from the example, so nothing was written", display.Path(f.Path))
		}
	}
	if err := a.write(missing, nil); err != nil {
		return err
	}
	if len(files) == 1 {
		a.printf("%s\n", display.Path(files[0].Path))
	} else {
		a.printf("%s in %s\n", count(len(files), "schedule"), display.Path(filepath.Dir(files[0].Path)))
	}
	a.next(files[0])
	return nil
}

// next says what to do with a new file: run it, unless it holds nothing but families.
func (a *app) next(file disk.File) {
	verb := "run"
	s := &source{name: file.Path, text: file.Text}
	if s.script, _ = dsl.Parse(s.name, s.text); s.script != nil && refuseOpen(s, nil, "") != nil {
		verb = "explore"
	}
	a.printf("next: dlock %s %s\n", verb, dsl.ShellFile(file.Path))
}
