package cli

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/internal/report/words"
	"dlock/internal/source/display"
	"dlock/internal/study"
	"dlock/internal/study/override"
	"dlock/internal/study/selection"
)

// passed refuses a file of which there is nothing to run, since all that was asked for are families of many members.
func (a *app) passed(s *source, file *study.File) error {
	var open []study.Passed
	for _, it := range file.Items {
		if it.Passed == nil {
			return nil
		}
		open = append(open, *it.Passed)
	}
	return allOpen(s, open)
}

// allOpen says of which blocks there is nothing to run.
func allOpen(s *source, open []study.Passed) error {
	switch len(open) {
	case 0:
		return nil
	case 1:
		return leftOpen(s, &open[0])
	}
	var names []string
	for _, p := range open {
		names = append(names, strconv.Quote(p.Name))
	}
	return fmt.Errorf("%s: %s leave holes open: check every member with `dlock explore %s`, or take one block with --run and close it with --set",
		display.Path(s.name), words.List(names, "and"), dsl.ShellFile(s.name))
}

// refuseOpen refuses what passed refuses, for a command that does not run the file by itself: the block of that name, or a
// file all of whose runs are families.
func refuseOpen(s *source, over []compile.Override, run string) error {
	st, ds := study.New(s.script, over)
	if st == nil || ds.HasErrors() {
		return nil // they are shown by who asked
	}
	left := st.Left()
	if run != "" {
		left = slices.DeleteFunc(left, func(p study.Passed) bool { return p.Name != run })
	} else if slices.ContainsFunc(s.script.Blocks, func(b *dsl.Block) bool {
		return b.Kind != dsl.SweepBlock && !slices.ContainsFunc(left, func(p study.Passed) bool { return p.Name == b.Name })
	}) {
		return nil
	}
	return allOpen(s, left)
}

// leftOpen says how to close a family, or to check all of it.
func leftOpen(s *source, open *study.Passed) error {
	var names, closable, set []string
	known := append(override.LetNames(s.script), dsl.SettingNames()...)
	for _, h := range open.Open {
		if h.In >= 0 && slices.Contains(known, open.Open[h.In].Name) {
			continue // it goes with its line, which is left out by name
		}
		names = append(names, h.Name)
		if slices.Contains(known, h.Name) {
			closable, set = append(closable, h.Name), append(set, "--set "+h.Name+"="+h.Text(h.Values[0]))
		}
	}
	only := ""
	if len(selection.Names(s.script, dsl.ExploreBlock)) > 1 {
		only = " --run " + dsl.ShellWord(open.Name)
	}
	what, check := display.Path(s.name), "check every member with `dlock explore "+dsl.ShellFile(s.name)+only+"`"
	if open.Name != "" {
		what += fmt.Sprintf(": %q", open.Name)
	}
	hint := check
	switch {
	case len(set) == len(names) && len(set) == 1:
		hint = "close it with " + set[0] + ", or " + check
	case len(set) == len(names):
		hint = "close them with " + strings.Join(set, " ") + ", or " + check
	case len(set) > 0:
		hint = "--set can close only " + words.List(closable, "and") + ", so " + check
	}
	return fmt.Errorf("%s leaves %s open: %s", what, words.List(names, "and"), hint)
}
