package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/internal/disk"
	"dlock/internal/report"
	"dlock/internal/report/words"
	"dlock/internal/scripttest/golden"
	"dlock/internal/share"
	"dlock/internal/share/examples"
	"dlock/internal/share/link"
	"dlock/internal/source/display"
	"dlock/internal/study"
)

// stdinName is how standard input is named, on the command line and in what is printed.
const stdinName = "-"

// input is a script to be read.
type input struct {
	name string // as it is shown and opened
	root string // the folder argument below which it was found; "" if it was named itself
}

// defaultDir is where scripts are looked for when none is named: the folder "scenarios" if there is one, else here.
func defaultDir() []string {
	if isDir("scenarios") {
		return []string{"scenarios"}
	}
	return []string{"."}
}

// passedOver names the scripts of this folder that a command without a file did not look at, since defaultDir is another folder;
// done says what the command does, as in "tested". It is "" if there is none.
func passedOver(command, done string) string {
	dir := defaultDir()[0]
	names := scriptsIn(".")
	if dir == "." || len(names) == 0 {
		return ""
	}
	verb, they := words.Are(len(names)), words.Plural(len(names), "it was", "they were")
	return fmt.Sprintf("%s %s not below %s, so %s not %s; `dlock %s .` takes the whole folder\n", words.List(few(names), "and"), verb, dir, they, done, command)
}

// scriptsIn lists the scripts directly in a folder, for hints.
func scriptsIn(dir string) (names []string) {
	entries, _ := os.ReadDir(dir) // an unreadable folder gives no hint
	for _, e := range entries {
		if name := e.Name(); filepath.Ext(name) == golden.ScriptExt && !golden.Hidden(name) && !isDir(filepath.Join(dir, name)) {
			names = append(names, name)
		}
	}
	return names
}

// few makes the names of files ready to be shown; only the first ones of many are named.
func few(names []string) []string {
	const most = 5
	var all []string
	for _, n := range names[:min(len(names), most)] {
		all = append(all, display.Path(n))
	}
	if more := len(names) - len(all); more > 0 {
		all = append(all, fmt.Sprintf("%d more", more))
	}
	return all
}

// inputs finds the scripts that the arguments mean: in the order of the arguments, sorted within a folder, none twice.
// What cannot be read is reported and passed over.
func (a *app) inputs(args []string) []input {
	var found []input
	seen := map[string]bool{}
	add := func(in input) {
		if !seen[in.name] {
			seen[in.name] = true
			found = append(found, in)
		}
	}
	for _, arg := range args {
		if arg == stdinName {
			add(input{name: stdinName})
			continue
		}
		arg, info, err := findFile(arg)
		switch {
		case err != nil:
			a.fail(err)
		case !info.IsDir():
			add(input{name: filepath.Clean(arg)})
		default:
			root := filepath.Clean(arg)
			names, passed, err := golden.Scripts(root, golden.MaxWalked)
			if err != nil {
				a.fail(err)
			}
			for _, n := range passed {
				a.eprintf("dlock: %s is skipped: the name of a script ends with %s in lower case\n", display.Path(n), golden.ScriptExt)
			}
			for _, n := range names {
				add(input{name: n, root: root})
			}
		}
	}
	return found
}

// findFile looks at what an argument names. The ending of a script may be left out; where there is no such file, one with a
// similar name is offered, or the example of that name.
func findFile(arg string) (string, fs.FileInfo, error) {
	info, err := os.Stat(arg)
	if err != nil && share.IsLink(arg) { // it may be too long for the name of a file
		return arg, nil, errLink
	}
	if !errors.Is(err, fs.ErrNotExist) {
		return arg, info, err
	}
	if long := arg + golden.ScriptExt; filepath.Ext(arg) != golden.ScriptExt {
		if info, err := os.Stat(long); err == nil && !info.IsDir() {
			return long, info, nil
		}
	}
	if near := similar(arg); near != "" {
		err = fmt.Errorf("%s: %w; did you mean %s?", display.Path(arg), display.Cause(err), display.Path(near))
	} else if e, none := examples.Find(bare(filepath.Base(arg))); none == nil {
		file := bare(arg) + golden.ScriptExt
		err = fmt.Errorf("%s: %w; `dlock examples %s -o %s` writes the example of this name", display.Path(arg), display.Cause(err), e.Name, dsl.ShellFile(file))
	} else if hint := newHint(); hint != "" {
		err = fmt.Errorf("%s: %w%s", display.Path(arg), display.Cause(err), hint)
	}
	return arg, nil, err
}

// errLink refuses a link where a file is needed.
var errLink = errors.New("this is a link and no file; `dlock open LINK -o FILE` writes the schedule in it, and LINK needs quotes")

// bare takes the ending of a script off a name, or what may be meant for it: x.dl, x.txt.
func bare(name string) string { return strings.TrimSuffix(name, filepath.Ext(name)) }

// similar gives the script beside a missing one whose name is nearest to it, or the one of that name in the folder
// scenarios; "" if there is none.
func similar(arg string) string {
	dir, base := filepath.Split(arg)
	stem := bare(base)
	for _, in := range []string{dir, filepath.Join(dir, "scenarios")} {
		var stems []string
		for _, name := range scriptsIn(cmp.Or(in, ".")) {
			stems = append(stems, bare(name))
		}
		if slices.Contains(stems, stem) {
			return filepath.Join(in, stem+golden.ScriptExt)
		}
		if n := dsl.Nearest(stem, stems); n != "" {
			return filepath.Join(in, n+golden.ScriptExt)
		}
	}
	return ""
}

// someInputs is inputs where no script at all is an error.
func (a *app) someInputs(args []string) ([]input, error) {
	found := a.inputs(args)
	if len(found) == 0 && a.worst == ok {
		return nil, failf(refuted, "there is no %s file below %s%s", golden.ScriptExt, display.Path(strings.Join(args, " ")), newHint())
	}
	return found, nil
}

// read returns a script's normalised text, which the offsets of its syntax tree refer to.
func (a *app) read(name string) ([]byte, error) {
	text, err := a.readRaw(name)
	return dsl.Normalise(text), err
}

// readRaw returns a file's bytes: at most one byte more than a script may have, so that nothing larger is ever held and the
// parser still sees that it is too large.
func (a *app) readRaw(name string) ([]byte, error) {
	text, err := a.readAtMost(name, dsl.MaxFileSize+1)
	if err != nil {
		return nil, err
	}
	return text, share.CheckSchedule(name, text)
}

// readAtMost returns the first bytes of a file or of standard input.
func (a *app) readAtMost(name string, limit int64) (text []byte, err error) {
	if name == stdinName {
		text, err = io.ReadAll(io.LimitReader(a.in, limit))
	} else {
		text, err = disk.ReadAtMost(name, limit)
	}
	if p, is := errors.AsType[*fs.PathError](err); err != nil && (!is || p.Op != "open") {
		return nil, fmt.Errorf("cannot read %s: %w", display.Path(name), display.Cause(err))
	}
	return text, err
}

// script reads and parses a file; nil, once its diagnostics have been shown, if it cannot be run. Mere warnings wait for
// what the values of the script have to say, so that a file is spoken about once.
func (a *app) script(name string) *source {
	text, err := a.read(name)
	if err != nil {
		a.fail(err)
		return nil
	}
	return a.parsed(filepath.ToSlash(name), text)
}

// parsed is script for a text that is there already.
func (a *app) parsed(name string, text []byte) *source {
	s := &source{name: name, text: dsl.Normalise(text)}
	s.script, s.warnings = compile.Parse(s.name, s.text)
	if s.warnings.HasErrors() {
		a.diagnose(s, nil)
		return nil
	}
	return s
}

// source is a parsed script with its text.
type source struct {
	name   string
	text   []byte
	script *dsl.Script
	// warnings are those about its form, until they are shown.
	warnings dsl.Diagnostics
	// said holds the warnings that have been shown: under many configurations each is said once.
	said map[dsl.Diagnostic]bool
}

// diagnose shows diagnostics on standard error and tells whether the script can be run.
func (a *app) diagnose(s *source, ds dsl.Diagnostics) bool {
	ds = slices.Concat(s.warnings, ds).Sort()
	s.warnings = nil
	ds = slices.DeleteFunc(ds, func(d dsl.Diagnostic) bool { return s.said[d] })
	if len(ds) == 0 {
		return true
	}
	if s.said == nil {
		s.said = map[dsl.Diagnostic]bool{}
	}
	for _, d := range ds {
		if d.Severity == dsl.Error {
			a.told.errors++
		} else {
			a.told.warnings++
			s.said[d] = true
		}
	}
	sound := !ds.HasErrors()
	// What is about a value from a flag has no place in the file: it is told like any other fault of a flag.
	ds = slices.DeleteFunc(ds, func(d dsl.Diagnostic) bool {
		if d.Span.File == "" {
			a.fail(errors.New(words.Join([]string{d.Summary, d.Hint}, "; ")))
		}
		return d.Span.File == ""
	})
	if len(ds) > 0 {
		a.faults = append(a.faults, &study.File{Script: cmp.Or(s.script, &dsl.Script{File: s.name}), Diagnostics: ds})
	}
	a.flush()
	err := report.Diagnostics(a.err, ds, map[string][]byte{s.name: s.text}, a.terminal(a.errFile))
	if err != nil {
		a.fail(err)
	}
	if !sound {
		a.end(unusable)
	}
	return sound
}

// takeFaults gives what diagnose has shown since it was last asked.
func (a *app) takeFaults() dsl.Diagnostics {
	var all dsl.Diagnostics
	for _, f := range a.faults {
		all = append(all, f.Diagnostics...)
	}
	a.faults = nil
	return all.Sort()
}

// refused gives the script that was refused last, as JSON tells of it; nil if it could not be read.
func (a *app) refused() *study.File {
	defer func() { a.faults = nil }()
	if n := len(a.faults); n > 0 && a.faults[n-1].Diagnostics.HasErrors() {
		return a.faults[n-1]
	}
	return nil
}

// tellRefused prints the errors of a script as JSON for a command of one file, which has printed nothing then.
func (a *app) tellRefused(cmd *cobra.Command, _ []string) error {
	format := cmd.Flags().Lookup("format")
	if format == nil || format.Value.String() != "json" {
		return nil
	}
	if f := a.refused(); f != nil {
		return report.JSON(a.buffered, []*study.File{f})
	}
	return nil
}

func isDir(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.IsDir()
}

// inputNames returns the paths of scripts.
func inputNames(found []input) (names []string) {
	for _, in := range found {
		names = append(names, in.name)
	}
	return names
}

// onePath resolves an argument that must be a single file or standard input.
func onePath(arg string) (string, error) {
	if arg == stdinName {
		return arg, nil
	}
	name, info, err := findFile(arg)
	if err == nil && info.IsDir() {
		err = fmt.Errorf("%s is a folder; this command takes one file", display.Path(name))
	}
	return name, err
}

// oneScript reads and parses a single file. It returns nil if the script has errors, which were shown.
func (a *app) oneScript(arg string) (*source, error) {
	name, err := onePath(arg)
	if err != nil {
		return nil, err
	}
	return a.script(name), nil
}

// oneText reads a schedule without looking for faults: whoever asks for help sends a file that does not run.
func (a *app) oneText(name string) ([]byte, error) {
	name, err := onePath(name)
	if err != nil {
		return nil, err
	}
	text, err := a.read(name)
	switch {
	case err != nil:
		return nil, err
	case len(text) > link.MaxText:
		return nil, fmt.Errorf("%s is too large: a schedule has at most %d bytes", display.Path(name), link.MaxText)
	case !utf8.Valid(text):
		return nil, fmt.Errorf("%s is no text in UTF-8", display.Path(name))
	}
	return text, nil
}
