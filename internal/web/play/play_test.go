package play

import (
	"encoding/json"
	"io/fs"
	"slices"
	"strings"
	"testing"

	"dlock/dsl"
	"dlock/internal/source/duration"
	"dlock/internal/study"
	"dlock/internal/testutil/effort"
	"dlock/scenarios"
)

func example(tb testing.TB, name string) []byte {
	tb.Helper()
	text, err := scenarios.Files.ReadFile(name + ".dlk")
	if err != nil {
		tb.Fatal(err)
	}
	return text
}

// Every example has an answer, and its numbers stand where the answer says.
func TestExamples(t *testing.T) {
	err := fs.WalkDir(scenarios.Files, ".", func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		text := example(t, strings.TrimSuffix(path, ".dlk"))
		a := Ask(t.Context(), text, Query{Do: Play, File: path})
		if a.Error != "" || a.Show == nil || len(a.Show.Runs)+len(a.Blocks) == 0 {
			t.Errorf("%s: nothing to see: %q, %v", path, a.Error, a.Faults)
		}
		lines := strings.Split(string(text), "\n")
		for _, n := range a.Numbers {
			line := []rune(lines[n.Line-1])
			got := string(line[n.Column-1 : n.Column-1+n.Length])
			if value, unit, err := duration.Parse(got); err != nil || value != n.Value || value != 0 && (unit > 0) != (n.Unit == "ms") {
				t.Errorf("%s:%d:%d: %s is %d, and %q stands there", path, n.Line, n.Column, n.Name, n.Value, got)
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestFaults(t *testing.T) {
	a := Ask(t.Context(), []byte("at 0 A acqire ttl 10\n"), Query{Do: Play, File: "x.dlk"})
	if a.Show != nil || len(a.Faults) != 1 {
		t.Fatalf("got %+v", a)
	}
	if f := a.Faults[0]; f.Line != 1 || f.Column != 8 || f.EndColumn != 14 || f.Severity != "error" || !strings.Contains(f.Hint, "acquire") {
		t.Errorf("got %+v", f)
	}
	large := []byte(strings.Repeat("#", dsl.MaxFileSize+1))
	if a := Ask(t.Context(), large, Query{Do: Play}); len(a.Faults) != 1 || a.Faults[0].Code != dsl.CodeFileTooLarge {
		t.Errorf("a text that is too large: %+v", a.Faults)
	}
	if a := Ask(t.Context(), nil, Query{Do: "dance"}); a.Error == "" {
		t.Error("an unknown question has an answer")
	}
}

// A text is asked about after each key, so most of those texts are broken. None is a fault of dlock.
func TestHalfATextHasAnAnswer(t *testing.T) {
	text := example(t, "two-locks")
	for cut := 0; cut < len(text); cut += len(text)/effort.Of(300) + 1 {
		a := Ask(t.Context(), text[:cut], Query{Do: Play, File: "x.dlk"})
		broken := slices.ContainsFunc(a.Faults, func(f Fault) bool { return f.Severity == "error" })
		if a.Error != "" || broken == (a.Show != nil) {
			t.Fatalf("the first %d bytes: error %q, %d faults, shown: %v", cut, a.Error, len(a.Faults), a.Show != nil)
		}
	}
}

func TestBlocks(t *testing.T) {
	sweep := Ask(t.Context(), example(t, "pause"), Query{Do: Compute, Block: "more servers do not help"})
	if !strings.Contains(sweep.HTML, "<table>") || len(sweep.Show.Runs) != 0 {
		t.Errorf("a sweep: %d runs, %s", len(sweep.Show.Runs), sweep.HTML)
	}
	progress := &study.Progress{}
	family := Ask(t.Context(), example(t, "explore/every-pause"), Query{Do: Compute, Block: "every pause, arrival and order", Progress: progress})
	if len(family.Show.Runs) == 0 || !strings.Contains(family.Show.Runs[0].Name, "stale-write") || family.Show.Runs[0].Tone != "bad" {
		t.Errorf("a family shows no run that breaks a law: %+v", family.Show.Runs)
	}
	if p := ProgressOf(progress); p.Members != 1832 {
		t.Errorf("%d members were decided", p.Members)
	}
	if a := Ask(t.Context(), example(t, "pause"), Query{Do: Compute, Block: "none"}); a.Error == "" {
		t.Error("a block that is not there has an answer")
	}
}

func TestFormat(t *testing.T) {
	if a := Ask(t.Context(), []byte("at  0 A   read"), Query{Do: Format}); a.Text != "at 0 A read\n" || a.Faults != nil {
		t.Errorf("got %+v", a)
	}
	if a := Ask(t.Context(), []byte("run {"), Query{Do: Format}); a.Text != "" || a.Faults == nil {
		t.Errorf("got %+v", a)
	}
}

// BenchmarkKey is what a page waits for after each key.
func BenchmarkKey(b *testing.B) {
	text := example(b, "pause")
	for b.Loop() {
		if _, err := json.Marshal(Ask(b.Context(), text, Query{Do: Play})); err != nil {
			b.Fatal(err)
		}
	}
}
