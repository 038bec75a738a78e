package cli

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"dlock/internal/scripttest/doctest"
)

func TestDocumentsShowWhatCommandsPrint(t *testing.T) {
	t.Chdir(filepath.Join("..", ".."))
	names, err := filepath.Glob(filepath.Join("docs", "*.md"))
	if err != nil || len(names) == 0 {
		t.Fatal(names, err)
	}
	for _, name := range append(names, "README.md") {
		t.Run(name, func(t *testing.T) {
			if code, out, errs := invoke(t, "test", name); code != 0 {
				t.Errorf("%s%s", out, errs)
			}
		})
	}
}

// The picture of the README is what `dlock figure` draws.
func TestThePictureOfTheReadmeIsFresh(t *testing.T) {
	t.Chdir(filepath.Join("..", ".."))
	_, want, _ := invoke(t, "figure", "scenarios/pause.dlk")
	if got, err := os.ReadFile(filepath.Join("docs", "pause.svg")); err != nil || string(got) != want {
		t.Errorf("%v: run `go run ./cmd/dlock figure scenarios/pause.dlk -o docs/pause.svg`", err)
	}
}

// The page of docs/sharing.md is what `dlock report` writes. People mail such pages around, so it has a budget.
func TestThePageOfTheDocumentsIsFresh(t *testing.T) {
	t.Chdir(filepath.Join("..", ".."))
	_, want, _ := invoke(t, "report", "scenarios/pause.dlk")
	if got, err := os.ReadFile(filepath.Join("docs", "pause.html")); err != nil || string(got) != want {
		t.Errorf("%v: run `go run ./cmd/dlock report scenarios/pause.dlk -o docs/pause.html`", err)
	}
	if n := len(want); n > 60_000 {
		t.Errorf("the page has %d bytes", n)
	}
}

// The introductory pages work with an installed dlock, outside the repository.
func TestIntroductionsNeedNoRepository(t *testing.T) {
	for _, name := range []string{"README.md", "docs/tutorial.md", "docs/teaching.md"} {
		t.Run(name, func(t *testing.T) {
			text, err := os.ReadFile(filepath.Join("..", "..", name))
			if err != nil {
				t.Fatal(err)
			}
			t.Chdir(t.TempDir())
			if code, _, errs := invoke(t, "examples", "--write", "scenarios"); code != 0 {
				t.Fatal(errs)
			}
			if err := os.WriteFile("page.md", text, 0o600); err != nil {
				t.Fatal(err)
			}
			if code, out, errs := invoke(t, "test", "page.md"); code != 0 {
				t.Errorf("%s%s", out, errs)
			}
		})
	}
}

// The set-up is two commands: one does the main job, which the first block shows, and one runs the tests.
func TestReadmeSetUp(t *testing.T) {
	text, err := os.ReadFile(filepath.Join("..", "..", "README.md"))
	if err != nil {
		t.Fatal(err)
	}
	doc, err := doctest.Read(string(text))
	if err != nil {
		t.Fatal(err)
	}
	_, setUp, _ := strings.Cut(string(text), "```sh\n")
	setUp, _, _ = strings.Cut(setUp, "```")
	first := slices.IndexFunc(doc.Examples, func(e doctest.Example) bool { return e.Command != "" })
	if first < 0 {
		t.Fatal("README.md shows no command")
	}
	if want := doc.Examples[first].Command + "\ngo test ./...\n"; setUp != want {
		t.Errorf("the first block is\n%s\nand not what is shown below it, and the tests:\n%s", setUp, want)
	}
	mod, err := os.ReadFile(filepath.Join("..", "..", "go.mod"))
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(mod)) {
		if version, is := strings.CutPrefix(line, "go "); is && !strings.Contains(string(text), "[Go](https://go.dev/dl/) "+strings.TrimSpace(version)+" or newer") {
			t.Errorf("README.md does not name Go %s", version)
		}
	}
}
