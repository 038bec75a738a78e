// Package examples looks up the schedules that are embedded in the binary.
package examples

import (
	"cmp"
	"fmt"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"dlock/dsl"
	"dlock/internal/scripttest/golden"
	"dlock/scenarios"
)

// Example is an embedded schedule.
type Example struct {
	Name string // its path in scenarios, without the extension
	Text []byte
}

// All lists the examples by depth and name: those at the top are the ones to begin with.
func All() (all []Example) {
	err := fs.WalkDir(scenarios.Files, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		text, err := scenarios.Files.ReadFile(name)
		all = append(all, Example{strings.TrimSuffix(name, golden.ScriptExt), text})
		return err
	})
	if err != nil {
		panic(err) // embedded files are always readable
	}
	slices.SortFunc(all, func(a, b Example) int {
		return cmp.Or(strings.Count(a.Name, "/")-strings.Count(b.Name, "/"), strings.Compare(a.Name, b.Name))
	})
	return all
}

// Find returns an example by its name, its base name or its path in the repository.
func Find(word string) (Example, error) {
	name := strings.TrimPrefix(strings.TrimSuffix(filepath.ToSlash(word), golden.ScriptExt), "scenarios/")
	switch fit := slices.DeleteFunc(All(), func(e Example) bool { return e.Name != name && path.Base(e.Name) != name }); {
	case len(fit) > 1 && fit[0].Name != name: // an exact match sorts first
		return Example{}, fmt.Errorf("there are several examples %q: %s and %s", word, fit[0].Name, fit[1].Name)
	case len(fit) > 0:
		return fit[0], nil
	}
	hint := "`dlock examples` lists them"
	if n := dsl.Nearest(name, Names()); n != "" {
		hint = fmt.Sprintf("did you mean %q?", n)
	}
	return Example{}, fmt.Errorf("there is no example %q; %s", word, hint)
}

// Names lists the names and base names.
func Names() (names []string) {
	for _, e := range All() {
		names = append(names, e.Name, path.Base(e.Name))
	}
	return slices.Compact(names)
}
