package golden

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"dlock/internal/testutil/effort"
)

func TestCompareText(t *testing.T) {
	if d := CompareText([]byte("a\r\nb\r\n"), []byte("a\nb\n")); d != nil {
		t.Errorf("CRLF differs from LF: %+v", d)
	}
	if d := CompareText([]byte("a\n  b\n"), []byte("a\n  c\n")); d.ColourOnly || d.Want != "b" || d.Got != "c" {
		t.Errorf("a changed line: %+v", d)
	}
	if d := CompareText([]byte("a\n"), []byte("\x1b[31ma\x1b[0m\n")); !d.ColourOnly || !strings.Contains(d.Diff, "+<red>a</>") {
		t.Errorf("a changed colour: %+v", d)
	}
}

func TestVisible(t *testing.T) {
	tests := []struct{ in, want string }{
		{"plain\n", "plain\n"},
		{"\x1b[31mred\x1b[0m", "<red>red</>"},
		{"\x1b[38;5;32;1mblue\x1b[0;25;0;22m", "<blue bold>blue</>"},
		{"\x1b[1;4;97;41mx\x1b[m", "<bold underline bright-white on-red>x</>"},
		{"\x1b[38;5;7mx", "<colour-7>x"},
		{"\x1b[2J\x1b]0;title\x07", `\x1b[2J\x1b]0;title\a`},
		{"\x1b[31", `\x1b[31`},
		{"ä → \u202e\xff", `ä → \u202e\xff`},
		{"\uFFFD", "\uFFFD"},
	}
	for _, tt := range tests {
		if got := Visible(tt.in); got != tt.want {
			t.Errorf("Visible(%q) = %q, want %q", tt.in, got, tt.want)
		}
	}
}

func TestHugeTranscriptsNeedNoQuadraticTable(t *testing.T) {
	var a, b strings.Builder
	for i := range 50_000 {
		fmt.Fprintf(&a, "%6d  A  read  value %d\n", i, i%7)
		fmt.Fprintf(&b, "%6d  A  read  value %d\n", i+1, i%5)
	}
	var d *TextDifference
	bytes := effort.Allocated(func() { d = CompareText([]byte(a.String()), []byte(b.String())) })
	if d == nil || bytes > 50*uint64(a.Len()) {
		t.Errorf("difference %v after allocating %d bytes for texts of %d", d != nil, bytes, a.Len())
	}
}

func TestPath(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.MkdirAll("scenarios/incidents", 0o755); err != nil {
		t.Fatal(err)
	}
	tests := []struct{ cd, dir, script, root, want string }{
		{".", "", "scenarios/pause.dlk", "", "golden/pause.txt"},
		{".", "", "./scenarios/incidents/x.dlk", "scenarios", "golden/incidents/x.txt"},
		{"scenarios", "", "pause.dlk", ".", "../golden/pause.txt"},
		{"scenarios", "", "incidents/x.dlk", ".", "../golden/incidents/x.txt"},
		{"scenarios/incidents", "", "x.dlk", "", "../../golden/incidents/x.txt"},
		{"scenarios/incidents", "", "../pause.dlk", "", "../../golden/pause.txt"},
		{".", "", "mine/x.dlk", "mine", "mine/golden/x.txt"},
		{".", "", "x.dlk", "", "golden/x.txt"},
		{".", "g", "a/b/x.dlk", "a", "g/b/x.txt"},
		{".", "g", "a/b/x.dlk", "", "g/x.txt"},
	}
	home, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	for _, tt := range tests {
		t.Chdir(filepath.Join(home, tt.cd))
		if got := (Layout{Dir: tt.dir}).Path(filepath.FromSlash(tt.script), tt.root); filepath.ToSlash(got) != tt.want {
			t.Errorf("in %s: Path(%q, %q) = %q, want %q", tt.cd, tt.script, tt.root, got, tt.want)
		}
	}
}

func TestOrphans(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, name := range []string{"scenarios/a.dlk", "golden/a.txt", "golden/old.txt", "golden/sub/older.txt", "golden/note.md",
		"mine/b.dlk", "mine/golden/b.txt", "mine/golden/gone.txt", "foreign/golden/theirs.txt", ".cache/scenarios/x", ".cache/golden/x.txt"} {
		write(t, name, "")
	}
	known := map[string]string{"golden/a.txt": "scenarios/a.dlk", "mine/golden/b.txt": "mine/b.dlk"}
	tests := []struct {
		root string
		want []string
	}{
		{".", []string{"golden/old.txt", "golden/sub/older.txt", "mine/golden/gone.txt"}},
		{"scenarios", []string{"golden/old.txt", "golden/sub/older.txt"}},
		{"mine", []string{"mine/golden/gone.txt"}},
	}
	for _, tt := range tests {
		here := map[string]string{}
		for g, s := range known {
			if tt.root == "." || strings.HasPrefix(s, tt.root) {
				here[filepath.FromSlash(g)] = filepath.FromSlash(s)
			}
		}
		got, err := Layout{}.Orphans(tt.root, here)
		if err != nil || !samePaths(got, tt.want) {
			t.Errorf("Orphans(%q) = %q, %v, want %q", tt.root, got, err, tt.want)
		}
	}
}

// A golden whose script lies there is no orphan, whatever was tested: what is called one may be removed.
func TestAGoldenWithAScriptIsNoOrphan(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, name := range []string{"scenarios/a.dlk", "job.dlk", "golden/job.txt", "scenarios/sub/b.dlk", "golden/sub/b.txt",
		"golden/gone.txt", "golden/sub/job.txt", "golden/x.dlk", "golden/golden/x.txt"} {
		write(t, name, "")
	}
	got, err := Layout{}.Orphans("scenarios", nil)
	if want := []string{"golden/gone.txt", "golden/sub/job.txt"}; err != nil || !samePaths(got, want) {
		t.Errorf("Orphans = %q, %v, want %q", got, err, want)
	}
	write(t, "scenarios/job.dlk", "")
	t.Chdir("scenarios")
	if got, want := (Layout{}).Owners(filepath.FromSlash("../golden/job.txt")), []string{"../scenarios/job.dlk", "../job.dlk"}; !samePaths(got, want) {
		t.Errorf("Owners = %q, want %q", got, want)
	}
}

func samePaths(got, want []string) bool {
	return slices.EqualFunc(got, want, func(g, w string) bool { return filepath.ToSlash(g) == w })
}

func write(t *testing.T, name, text string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(name, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}

func TestLoad(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "a.txt", "text")
	if got, err := Load("a.txt"); err != nil || !bytes.Equal(got, []byte("text")) {
		t.Errorf("Load = %q, %v", got, err)
	}
	if _, err := Load("none.txt"); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a missing golden: %v", err)
	}
	if _, err := Load("."); err == nil {
		t.Error("a folder loads")
	}
	if err := os.Truncate("a.txt", MaxSize+1); err != nil {
		t.Fatal(err)
	}
	if _, err := Load("a.txt"); err == nil {
		t.Error("a huge file loads")
	}
}
