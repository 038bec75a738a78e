package disk

import (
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

func write(t *testing.T, name, text string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(name, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}

// tree lists every file below the working directory with its text.
func tree(t *testing.T) string {
	t.Helper()
	var b strings.Builder
	err := filepath.WalkDir(".", func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		text, err := os.ReadFile(path)
		fmt.Fprintf(&b, "%s=%s ", filepath.ToSlash(path), text)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestReplaceWritesAll(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "a.txt", "old")
	write(t, "gone.txt", "x")
	files := []File{{"a.txt", []byte("new")}, {"deep/er/b.txt", []byte("b")}}
	if _, err := Replace(files, []string{"gone.txt"}); err != nil {
		t.Fatal(err)
	}
	if got, want := tree(t), "a.txt=new deep/er/b.txt=b "; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestReplaceWritesThroughALink(t *testing.T) {
	effort.Unix(t, "symbolic links")
	t.Chdir(t.TempDir())
	write(t, "real/r.txt", "old")
	if err := os.Symlink("real/r.txt", "link.txt"); err != nil {
		t.Fatal(err)
	}
	if _, err := Replace([]File{{"link.txt", []byte("new")}}, nil); err != nil {
		t.Fatal(err)
	}
	if got, want := tree(t), "link.txt=new real/r.txt=new "; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestReplaceWritesNothingIfOneFails(t *testing.T) {
	tests := map[string]struct {
		also   string // a file that lies there
		files  []File
		remove []string
	}{
		"a folder in the way": {"b.txt/x", []File{{"a.txt", []byte("new")}, {"b.txt", nil}}, nil},
		"a file for a folder": {"d", []File{{"a.txt", []byte("new")}, {"d/b.txt", nil}}, nil},
		"nothing to remove":   {"other", []File{{"a.txt", []byte("new")}, {"new.txt", nil}}, []string{"gone.txt", "never.txt"}},
		"the same file twice": {"other", []File{{"a.txt", []byte("1")}, {"a.txt", []byte("2")}}, nil},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			write(t, "a.txt", "old")
			write(t, "gone.txt", "x")
			write(t, tt.also, "")
			before := tree(t)
			if _, err := Replace(tt.files, tt.remove); err == nil {
				t.Error("no error")
			}
			if after := tree(t); after != before {
				t.Errorf("left %q, was %q", after, before)
			}
		})
	}
}

func TestReplaceKeepsPermissions(t *testing.T) {
	effort.Unix(t, "modes of files")
	t.Chdir(t.TempDir())
	write(t, "a.txt", "old")
	for _, mode := range []fs.FileMode{0o600, 0o664, 0o755} {
		if err := os.Chmod("a.txt", mode); err != nil {
			t.Fatal(err)
		}
		if _, err := Replace([]File{{"a.txt", []byte(mode.String())}}, nil); err != nil {
			t.Fatal(err)
		}
		info, err := os.Stat("a.txt")
		if err != nil || info.Mode().Perm() != mode {
			t.Errorf("mode %v became %v, %v", mode, info.Mode(), err)
		}
	}
}

// A file that has its text already is not written, so that it may lie in a folder that takes nothing.
func TestReplaceLeavesAloneWhatIsRight(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "a.txt", "same")
	before, err := os.Stat("a.txt")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := Replace([]File{{"a.txt", []byte("same")}}, nil); err != nil {
		t.Fatal(err)
	}
	if after, err := os.Stat("a.txt"); err != nil || !os.SameFile(before, after) {
		t.Errorf("it was replaced: %v", err)
	}
}

func TestCreateTakesNoNameThatIsTaken(t *testing.T) {
	t.Chdir(t.TempDir())
	if _, err := Create("a.txt", []byte("first")); err != nil {
		t.Fatal(err)
	}
	if _, err := Create("a.txt", []byte("second")); !errors.Is(err, fs.ErrExist) {
		t.Errorf("a name that is taken: %v", err)
	}
	effort.Unix(t, "symbolic links")
	if err := os.Symlink("nowhere", "link"); err != nil {
		t.Fatal(err)
	}
	if _, err := Create("link", []byte("third")); !errors.Is(err, fs.ErrExist) {
		t.Errorf("a link that leads nowhere: %v", err)
	}
	if _, err := Create("new/deep/b.txt", []byte("fourth")); err != nil {
		t.Errorf("folders that are missing: %v", err)
	}
	if err := os.Remove("link"); err != nil {
		t.Fatal(err)
	}
	if got := tree(t); got != "a.txt=first new/deep/b.txt=fourth " {
		t.Errorf("left %q", got)
	}
}

// What a killed process left is removed unless it may be the only copy of a file; other names are nobody's business.
func TestTidy(t *testing.T) {
	t.Chdir(t.TempDir())
	all := []string{".dlock-1-1.tmp", ".dlock-1-1.tmp.kept", ".dlock-2.tmp", ".dlock-2.tmp.old", ".dlock-notes", "x.tmp"}
	plant := func() {
		for _, name := range all {
			write(t, name, "left")
		}
	}
	names := func() (out []string) {
		entries, err := os.ReadDir(".")
		if err != nil {
			t.Fatal(err)
		}
		for _, e := range entries {
			out = append(out, e.Name())
		}
		return out
	}
	plant()
	left, err := Replace([]File{{"a.txt", []byte("new")}}, nil)
	if _, sure := tryLock(t, "."); !sure { // no locks here: all are named, none is removed
		if err != nil || len(left) != 4 {
			t.Errorf("named %q, %v", left, err)
		}
		return
	}
	if want := []string{".dlock-2.tmp.old"}; err != nil || !slices.Equal(left, want) {
		t.Errorf("named %q, %v, want %q", left, err, want)
	}
	if got, want := names(), []string{".dlock-2.tmp.old", ".dlock-notes", "a.txt", "x.tmp"}; !slices.Equal(got, want) {
		t.Errorf("left %q, want %q", got, want)
	}

	// While another process writes in the folder, its files stay.
	var other folders
	other.enter(".")
	plant()
	if left, err := Replace([]File{{"a.txt", []byte("newer")}}, nil); err != nil || len(left) != 1 {
		t.Errorf("named %q, %v", left, err)
	}
	if got := names(); len(got) != len(all)+1 {
		t.Errorf("left %q", got)
	}
	other.close()
	if left, err := Replace([]File{{"a.txt", []byte("newer")}}, nil); err != nil || len(left) != 1 {
		t.Errorf("a write that changes nothing tidies too: %q, %v", left, err)
	}
	if got := names(); len(got) != 4 {
		t.Errorf("left %q", got)
	}
}

func tryLock(t *testing.T, dir string) (alone, sure bool) {
	t.Helper()
	f, err := os.Open(dir)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close() //nolint:errcheck // it was read only
	return lock(f)
}
