package export

import (
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"dlock/internal/report/page"
	"dlock/internal/report/run"
	"dlock/internal/study"
	"dlock/internal/testutil/effort"
)

// sparse is of how many runs the slow tools read one.
var sparse = 80 / effort.Of(8)

// exported writes runs of the examples to files: the first one, and then one of so many.
func exported(t *testing.T, every int, ext string, write func(io.Writer, string, *study.Run) error) []string {
	t.Helper()
	dir := t.TempDir()
	var files []string
	for i, r := range allRuns(t) {
		if i%every != 0 {
			continue
		}
		file := filepath.Join(dir, strconv.Itoa(i)+ext)
		text := written(t, func(w io.Writer) error { return write(w, r.title, r.Run) })
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		files = append(files, file)
	}
	return files
}

func output(t *testing.T, name string, args ...string) (string, error) {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), name, args...).CombinedOutput()
	return string(out), err
}

func TestMermaidReadsItsDiagrams(t *testing.T) {
	effort.Slow(t, "Mermaid takes seconds to start")
	effort.Node(t, "tools")
	files := exported(t, 1, ".mmd", Mermaid)
	if out, err := output(t, "node", append([]string{"tools/mermaid.js"}, files...)...); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
	if err := os.WriteFile(files[0], []byte("sequenceDiagram\n  A->>B\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if out, err := output(t, "node", "tools/mermaid.js", files[0]); err == nil {
		t.Errorf("it reads everything: %s", out)
	}
}

func TestPlantUMLReadsItsDiagrams(t *testing.T) {
	effort.Slow(t, "PlantUML takes seconds to start")
	effort.Program(t, "plantuml")
	files := exported(t, sparse, ".puml", PlantUML)
	if out, err := output(t, "plantuml", append([]string{"-failfast2", "-checkonly"}, files...)...); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
	if err := os.WriteFile(files[0], []byte("@startuml\nA => B => C\n@enduml\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if out, err := output(t, "plantuml", "-failfast2", "-checkonly", files[0]); err == nil {
		t.Errorf("it reads everything: %s", out)
	}
}

// asciinema plays on a terminal only, which script provides.
func TestAsciinemaPlaysItsRecordings(t *testing.T) {
	effort.Slow(t, "asciinema starts once for each recording")
	effort.Program(t, "asciinema")
	effort.Program(t, "script")
	for i, file := range exported(t, sparse, ".cast", Asciicast) {
		out, err := output(t, "script", "-qec", "asciinema cat '"+file+"'", os.DevNull)
		r := allRuns(t)[sparse*i]
		var p page.Page
		run.Events(&p, run.Tell(r.Run))
		shown := text(&p, page.Terminal{Width: castWidth, Palette: page.NewPalette(true)})
		if err != nil || !strings.Contains(strings.ReplaceAll(out, "\r", ""), shown) {
			t.Errorf("%s: %v\n%s", r.title, err, out)
		}
	}
}
