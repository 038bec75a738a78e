package main

import (
	"io/fs"
	"os"
	"os/exec"
	"regexp"
	"runtime"
	"strings"
	"testing"
)

// The diagram has every folder of internal, and the page names only paths that exist. The linter checks the layering.
func TestArchitectureMatchesTheTree(t *testing.T) {
	root := os.DirFS("../..")
	doc, err := fs.ReadFile(root, "docs/architecture.md")
	if err != nil {
		t.Fatal(err)
	}
	_, diagram, _ := strings.Cut(string(doc), "```mermaid")
	diagram, _, _ = strings.Cut(diagram, "```")
	folders, err := fs.ReadDir(root, "internal")
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range folders {
		if f.IsDir() && f.Name() != "testutil" && !strings.Contains(diagram, "internal/"+f.Name()) {
			t.Errorf("the diagram lacks internal/%s", f.Name())
		}
	}
	paths := regexp.MustCompile(`\b(?:internal|cmd|dsl|engine|audit)(?:/[\w-]+)+(?:\.go)?`)
	for _, path := range paths.FindAllString(string(doc), -1) {
		if _, err := fs.Stat(root, path); err != nil {
			t.Error(err)
		}
	}
}

// A schedule in an editor, a browser or a Go test must not be able to start an adapter.
func TestOnlyTheCommandLineImportsReplay(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("Wine has no go command; the test runs on the other systems")
	}
	list := exec.CommandContext(t.Context(), "go", "list", "-e", "-f", "{{.ImportPath}} {{.Deps}}", "./...")
	list.Dir = "../.."
	out, err := list.Output()
	if err != nil {
		t.Fatal(err)
	}
	allowed := regexp.MustCompile(`^dlock/(cmd/dlock(-man)?|internal/cli|internal/replay(/.*)?)$`)
	for line := range strings.Lines(string(out)) {
		name, deps, _ := strings.Cut(line, " ")
		if strings.Contains(deps, "dlock/internal/replay") && !allowed.MatchString(name) {
			t.Errorf("%s depends on internal/replay", name)
		}
	}
}
