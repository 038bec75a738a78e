package doctest

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"dlock/dsl"
	"dlock/internal/disk"
	"dlock/internal/report"
	"dlock/internal/scripttest"
	"dlock/internal/scripttest/golden"
	"dlock/internal/source/display"
)

// Command runs dlock in the working directory, writes both of its streams to out and returns the exit code.
type Command func(args []string, out io.Writer) int

// runner runs a document's commands in a scratch directory, so that they do not change the user's files.
type runner struct {
	command Command
	scratch *disk.Scratch
}

// Test runs the examples of a document and stores the result in v. With recording, it returns the document with the actual
// output, or nil if nothing changes. It changes the working directory while a command runs.
func Test(v *scripttest.Result, text []byte, recording bool, dlock Command) (_ []byte, err error) {
	if len(text) > dsl.MaxFileSize { // the rest was not read: it would go untested, and --update would drop it
		return nil, fmt.Errorf("a document may have at most %d MiB; split it", dsl.MaxFileSize>>20)
	}
	doc, err := Read(string(text))
	if err != nil {
		return nil, err
	}
	scratch, err := disk.NewScratch()
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, scratch.Remove()) }()
	d := &runner{dlock, scratch}
	if err := d.layOut(); err != nil {
		return nil, err
	}
	block := report.TestedClaims{Kind: "console", Claims: []report.TestedClaim{}}
	printed := map[int][]string{}
	for i := range doc.Examples {
		e := &doc.Examples[i]
		if e.File != "" {
			if err := d.scratch.Write(e.File, []byte(e.Text)); err != nil {
				return nil, fmt.Errorf("line %d: %w", e.Line, err)
			}
			continue
		}
		v.Claimed++
		got, err := d.run(e.Command)
		if err == nil {
			if err = e.Check(got); err != nil && recording && e.Whole() {
				printed[i], err = got, nil
			}
		}
		claim := report.TestedClaim{Line: e.Line, Text: e.Command, OK: err == nil}
		if err != nil {
			claim.Why = err.Error()
			v.Outcome = max(v.Outcome, scripttest.Fails)
			v.Says += fmt.Sprintf("line %d: %s: %s\nit prints:\n%s", e.Line, display.Text(e.Command), display.Text(claim.Why), display.Indent(display.Text(strings.Join(got, "\n"))+"\n"))
		}
		block.Claims = append(block.Claims, claim)
	}
	v.Runs = []report.TestedClaims{block}
	if len(printed) == 0 {
		return nil, nil
	}
	updated, err := doc.With(printed)
	if err != nil {
		return nil, err
	}
	return []byte(updated), nil
}

// layOut copies the scripts of this folder with their goldens.
func (d *runner) layOut() error {
	names, _, err := golden.Scripts(".", golden.MaxWalked)
	if err != nil {
		return err
	}
	for _, name := range names {
		transcript := golden.Layout{}.Path(name, "")
		for _, n := range []string{name, transcript, golden.TracePath(transcript)} {
			if err := d.copy(n); err != nil && !errors.Is(err, fs.ErrNotExist) {
				return err
			}
		}
	}
	return nil
}

func (d *runner) copy(name string) error {
	text, err := os.ReadFile(name)
	if err != nil {
		return err
	}
	return d.scratch.Write(name, text)
}

// run gives the lines that a command prints on either stream. Only dlock and cat are run.
func (d *runner) run(command string) ([]string, error) {
	command, wantsCode := strings.CutSuffix(command, "; echo $?")
	args, err := Words(strings.Replace(command, "go run ./cmd/dlock ", "dlock ", 1))
	if err != nil {
		return nil, err
	}
	if err := d.bring(args); err != nil {
		return nil, err
	}
	var out bytes.Buffer
	code := 0
	switch {
	case len(args) > 0 && args[0] == "dlock":
		if code, err = d.dlock(args[1:], &out); err != nil {
			return nil, err
		}
	case len(args) == 2 && args[0] == "cat":
		text, err := os.ReadFile(filepath.Join(d.scratch.Dir, args[1]))
		if err != nil {
			return nil, err
		}
		out.Write(text)
	default:
		return nil, errors.New("only dlock and cat are run")
	}
	lines := Trimmed(strings.Split(out.String(), "\n"))
	if wantsCode {
		return append(lines, fmt.Sprint(code)), nil
	}
	if code != 0 {
		return lines, fmt.Errorf("exit code %d", code)
	}
	return lines, nil
}

// bring copies files that a command names and that are no scripts.
func (d *runner) bring(args []string) error {
	for _, arg := range args[min(len(args), 1):] {
		if info, err := os.Stat(arg); err != nil || !info.Mode().IsRegular() || !filepath.IsLocal(arg) {
			continue
		}
		if _, err := os.Stat(filepath.Join(d.scratch.Dir, arg)); err == nil {
			continue
		}
		if err := d.copy(arg); err != nil {
			return err
		}
	}
	return nil
}

// dlock runs a command line of dlock in the scratch directory, as it would run by itself without a terminal.
func (d *runner) dlock(args []string, out *bytes.Buffer) (code int, err error) {
	here, err := os.Getwd()
	if err != nil {
		return 0, err
	}
	if err := os.Chdir(d.scratch.Dir); err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, os.Chdir(here)) }()
	return d.command(args, out), nil
}
