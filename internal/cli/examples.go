package cli

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"dlock/dsl"
	"dlock/internal/disk"
	"dlock/internal/report"
	"dlock/internal/scripttest/golden"
	"dlock/internal/source/display"
	"dlock/scenarios"
)

// example is a schedule that is part of the program.
type example struct {
	name string // as it is called: its path in scenarios, without the ending
	text []byte
}

// file gives the example's path below a folder.
func (e *example) file(dir string) string {
	return filepath.Join(dir, filepath.FromSlash(e.name)+golden.ScriptExt)
}

// examples lists all, sorted: those at the top first, as they are the ones to begin with.
func examples() ([]example, error) {
	var all []example
	err := fs.WalkDir(scenarios.Files, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		text, err := scenarios.Files.ReadFile(name)
		all = append(all, example{strings.TrimSuffix(name, golden.ScriptExt), text})
		return err
	})
	slices.SortFunc(all, func(a, b example) int {
		if deep := strings.Count(a.name, "/") - strings.Count(b.name, "/"); deep != 0 {
			return deep
		}
		return strings.Compare(a.name, b.name)
	})
	return all, err
}

// exampleNamed finds an example by its name, which may lack its folder or have what its path in the repository has.
func exampleNamed(word string) (*example, error) {
	all, err := examples()
	if err != nil {
		return nil, err
	}
	name := strings.TrimPrefix(strings.TrimSuffix(filepath.ToSlash(word), golden.ScriptExt), "scenarios/")
	var fit []*example
	for i := range all {
		switch {
		case all[i].name == name:
			return &all[i], nil
		case path.Base(all[i].name) == name:
			fit = append(fit, &all[i])
		}
	}
	switch len(fit) {
	case 1:
		return fit[0], nil
	case 0:
		hint := "`dlock examples` lists them"
		if n := dsl.Nearest(name, exampleNames()); n != "" {
			hint = fmt.Sprintf("did you mean %q?", n)
		}
		return nil, fmt.Errorf("there is no example %q; %s", word, hint)
	}
	return nil, fmt.Errorf("there are several examples %q: %s and %s", word, fit[0].name, fit[1].name)
}

// exampleNames lists the names, and those in folders also without their folder.
func exampleNames() []string {
	all, err := examples()
	if err != nil {
		return nil
	}
	var names []string
	for _, e := range all {
		names = append(names, e.name)
		if base := path.Base(e.name); base != e.name {
			names = append(names, base)
		}
	}
	return names
}

func completeExamples(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
	return exampleNames(), cobra.ShellCompDirectiveNoFileComp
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
			chosen, err := chosenExamples(args)
			if err != nil {
				return err
			}
			switch {
			case out != "":
				return a.writeExamples([]disk.File{{Path: out, Text: chosen[0].text}})
			case dir != "":
				var files []disk.File
				for _, e := range chosen {
					files = append(files, disk.File{Path: e.file(dir), Text: e.text})
				}
				return a.writeExamples(files)
			case len(args) == 0:
				return a.listExamples(cmd.Context(), chosen)
			}
			for i, e := range chosen {
				if i > 0 {
					a.printf("\n")
				}
				a.printf("%s", e.text)
			}
			return nil
		},
	}
	cmd.Flags().StringVar(&dir, "write", "", "write the examples to the folder `DIR`")
	cmd.Flags().StringVarP(&out, "output", "o", "", "write the example to `FILE`")
	return cmd
}

// chosenExamples are the examples of these names, or all where there are none.
func chosenExamples(names []string) ([]example, error) {
	if len(names) == 0 {
		return examples()
	}
	var chosen []example
	for _, n := range names {
		e, err := exampleNamed(n)
		if err != nil {
			return nil, err
		}
		chosen = append(chosen, *e)
	}
	return chosen, nil
}

func (a *app) listExamples(ctx context.Context, all []example) error {
	var lines []report.Entry
	for _, e := range all {
		s, _ := dsl.Parse(e.name, e.text)
		if err := ctx.Err(); err != nil {
			return err
		}
		entry := report.Entry{Name: e.name}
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
