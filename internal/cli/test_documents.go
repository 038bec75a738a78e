package cli

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"dlock/dsl"
	"dlock/internal/disk"
	"dlock/internal/report"
	"dlock/internal/scripttest"
	"dlock/internal/scripttest/doctest"
	"dlock/internal/scripttest/golden"
)

const documentExt = ".md"

// insideDocument is set for the commands of a document, so that a document that tests itself comes to an end.
const insideDocument = "DLOCK_DOCUMENT"

// splitDocuments parts the arguments of a test into scripts and documents.
func splitDocuments(args []string) (scripts, documents []string) {
	for _, arg := range args {
		if strings.EqualFold(filepath.Ext(arg), documentExt) && !isDir(arg) {
			documents = append(documents, arg)
		} else {
			scripts = append(scripts, arg)
		}
	}
	return scripts, documents
}

// documentUsage finds flags that mean nothing for documents.
func (a *app) documentUsage(f testFlags) error {
	if _, inside := a.env(insideDocument); inside {
		return errors.New("a document is not tested from within a document")
	}
	for flag, given := range map[string]bool{"--run": f.run != "", "--shard": f.shard != "", "--prune": f.prune, "--golden": f.dir != ""} {
		if given {
			return fmt.Errorf("%s is about scripts; test documents by themselves", flag)
		}
	}
	return nil
}

// testDocuments runs the examples of documents, and with --update writes what the commands print.
func (a *app) testDocuments(ctx context.Context, names []string, f testFlags, all *tests) error {
	commands, failed, written := 0, 0, 0
	for _, name := range names {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		v := &verdict{Result: scripttest.Start(name, ""), in: input{name: name}}
		text, err := a.testDocument(v, f.update) //nolint:contextcheck // its commands begin as processes do
		if err != nil {
			v.Refuse(scripttest.Unreadable, message(err))
		}
		all.documents = append(all.documents, v)
		commands += v.Claimed
		if text != nil {
			if err := a.write([]disk.File{{Path: name, Text: text}}, nil); err != nil {
				return err
			}
			written++
			a.printf("updated  %s\n", shown(name))
		}
		a.end(v.status())
		if v.Outcome != scripttest.Holds {
			failed++
			a.printf("FAIL  %s\n%s", shown(name), indent(v.Says))
			a.flush()
		}
	}
	all.done = true
	switch {
	case failed > 0:
		a.printf("FAIL  %d of %s failed; %s in all\n", failed, count(len(names), "document"), count(commands, "command"))
	case f.update:
		a.printf("%s written, %d unchanged\n", count(written, "document"), len(names)-written)
	default:
		a.printf("ok    %s, %s\n", count(len(names), "document"), count(commands, "command"))
	}
	return nil
}

// documentTest is a document whose commands run in a folder of their own, so that they can change nothing.
type documentTest struct {
	a    *app
	name string
	desk *disk.Scratch
}

func (a *app) testDocument(v *verdict, recording bool) (text []byte, err error) {
	desk, err := disk.NewScratch()
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, desk.Remove()) }()
	d := &documentTest{a, v.in.name, desk}
	return d.test(v, recording)
}

// test runs the examples. With recording, it gives the text with what the commands print, or nil if it stays as it is.
func (d *documentTest) test(v *verdict, recording bool) ([]byte, error) {
	text, err := d.a.read(d.name)
	if err != nil {
		return nil, err
	}
	if len(text) > dsl.MaxFileSize { // the rest was not read: it would go untested, and --update would drop it
		return nil, fmt.Errorf("a document may have at most %d MiB; split it", dsl.MaxFileSize>>20)
	}
	doc, err := doctest.Read(string(text))
	if err != nil {
		return nil, err
	}
	if err := d.layOut(); err != nil {
		return nil, err
	}
	block := report.TestedClaims{Kind: "console", Claims: []report.TestedClaim{}}
	printed := map[int][]string{}
	for i := range doc.Examples {
		e := &doc.Examples[i]
		if e.File != "" {
			if err := d.desk.Write(e.File, []byte(e.Text)); err != nil {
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
			v.Says += fmt.Sprintf("line %d: %s: %s\nit prints:\n%s", e.Line, printable(e.Command), printable(claim.Why), indent(printable(strings.Join(got, "\n"))+"\n"))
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
func (d *documentTest) layOut() error {
	names, _, err := walk(".", maxWalked)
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

func (d *documentTest) copy(name string) error {
	text, err := os.ReadFile(name)
	if err != nil {
		return err
	}
	return d.desk.Write(name, text)
}

// run gives the lines that a command prints on either stream. Only dlock and cat are run.
func (d *documentTest) run(command string) ([]string, error) {
	command, wantsCode := strings.CutSuffix(command, "; echo $?")
	args, err := doctest.Words(strings.Replace(command, "go run ./cmd/dlock ", "dlock ", 1))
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
		text, err := os.ReadFile(filepath.Join(d.desk.Dir, args[1]))
		if err != nil {
			return nil, err
		}
		out.Write(text)
	default:
		return nil, errors.New("only dlock and cat are run")
	}
	lines := doctest.Trimmed(strings.Split(out.String(), "\n"))
	if wantsCode {
		return append(lines, fmt.Sprint(code)), nil
	}
	if code != 0 {
		return lines, fmt.Errorf("exit code %d", code)
	}
	return lines, nil
}

// bring copies files that a command names and that are no scripts.
func (d *documentTest) bring(args []string) error {
	for _, arg := range args[min(len(args), 1):] {
		if info, err := os.Stat(arg); err != nil || !info.Mode().IsRegular() || !filepath.IsLocal(arg) {
			continue
		}
		if _, err := os.Stat(filepath.Join(d.desk.Dir, arg)); err == nil {
			continue
		}
		if err := d.copy(arg); err != nil {
			return err
		}
	}
	return nil
}

// dlock runs a command line of dlock on the desk, as it would run by itself without a terminal.
func (d *documentTest) dlock(args []string, out *bytes.Buffer) (code int, err error) {
	here, err := os.Getwd()
	if err != nil {
		return 0, err
	}
	if err := os.Chdir(d.desk.Dir); err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, os.Chdir(here)) }()
	env := func(name string) (string, bool) { return "1", name == insideDocument }
	return Main(slices.Clone(args), Streams{In: strings.NewReader(""), Out: out, Err: out, Env: env}), nil
}
