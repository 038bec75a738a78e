package cli

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"dlock/internal/scripttest/golden"
)

func TestStarterHolds(t *testing.T) {
	t.Chdir(t.TempDir())
	if code, out, errs := invoke(t, "new", "mine"); code != 0 || out != "mine.dlk\nnext: dlock run mine.dlk\n" || errs != "" {
		t.Fatalf("new: code %d\n%s%s", code, out, errs)
	}
	for _, args := range [][]string{{"check", "mine.dlk"}, {"fmt", "--check", "mine.dlk"}, {"run", "mine.dlk", "--strict"}, {"test", "--update"}, {"test"}} {
		if code, out, errs := invoke(t, args...); code != 0 || errs != "" {
			t.Errorf("%q: code %d\n%s%s", args, code, out, errs)
		}
	}
	_, out, _ := invoke(t, "run", "mine.dlk")
	for _, want := range []string{"A lock serves two workers", `"AB"`} {
		if !strings.Contains(out, want) {
			t.Errorf("its run does not say %q:\n%s", want, out)
		}
	}
	if strings.Contains(out, "dlock test") {
		t.Errorf("its run shows words for who edits the file:\n%s", out)
	}
	if code, _, errs := invoke(t, "new", "mine"); code != int(unusable) || !strings.Contains(errs, "mine.dlk exists and was not changed") {
		t.Errorf("new over a file: code %d, %s", code, errs)
	}
}

func TestNew(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "file", "")
	put(t, "CAPITALS.DLK", "")
	tests := []struct {
		args string
		code status
		say  string
	}{
		{"new sub/dir/x", ok, "sub/dir/x.dlk\nnext: dlock run sub/dir/x.dlk\n"},
		{"new y --from pause", ok, "y.dlk\nnext: dlock run y.dlk\n"},
		{"new z --from explore/fence", ok, "z.dlk\n"},
		{"new w --from fence", ok, "w.dlk\n"},
		{"new u --from scenarios/pause.dlk", ok, "u.dlk\n"},
		{"new v --from paus", unusable, `--from: there is no example "paus"; did you mean "pause"?`},
		{"new v --from ", unusable, `there is no example ""`},
		{"new file/x", unusable, " directory"},
		{"new CAPITALS.DLK", unusable, "ends with .dlk in lower case"},
		{"new", unusable, "as in `dlock new mine`"},
		{"new a b", unusable, "as in `dlock new mine`"},
	}
	for _, tt := range tests {
		code, out, errs := invoke(t, strings.Split(tt.args, " ")...)
		if code != int(tt.code) || !strings.Contains(out+errs, tt.say) {
			t.Errorf("dlock %s ends with %d: %s%s", tt.args, code, out, errs)
		}
	}
	if _, out, _ := invoke(t, "new", "it's mine"); out != "it's mine.dlk\nnext: dlock run 'it'\\''s mine.dlk'\n" {
		t.Errorf("the next step cannot be pasted: %s", out)
	}
	if _, err := os.Stat("v.dlk"); err == nil {
		t.Error("a file was written although its example is unknown")
	}
	want, err := os.ReadFile("u.dlk")
	if err != nil {
		t.Fatal(err)
	}
	if got, err := os.ReadFile("y.dlk"); err != nil || string(got) != string(want) {
		t.Errorf("two names of one example give different files, %v", err)
	}
}

// What is part of the program is what the repository has.
func TestExamplesAreTheScenarios(t *testing.T) {
	root, err := filepath.Abs(filepath.Join("..", "..", "scenarios"))
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	if code, out, errs := invoke(t, "examples", "--write", "deep/scenarios"); code != 0 || !strings.Contains(out, "next: dlock run deep/scenarios/") {
		t.Fatalf("code %d\n%s%s", code, out, errs)
	}
	read := func(dir string) map[string]string {
		files := map[string]string{}
		err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
			if err != nil || d.IsDir() || filepath.Ext(path) != ".dlk" {
				return err
			}
			rel, err := filepath.Rel(dir, path)
			if err != nil {
				return err
			}
			text, err := os.ReadFile(path)
			files[rel] = string(text)
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
		return files
	}
	have, want := read("deep/scenarios"), read(root)
	if len(have) != len(want) || len(want) == 0 {
		t.Errorf("%d examples were written, and there are %d scenarios", len(have), len(want))
	}
	_, list, _ := invoke(t, "examples")
	for name, text := range want {
		if have[name] != text {
			t.Errorf("%s is missing or differs", name)
		}
		word := strings.TrimSuffix(filepath.ToSlash(name), ".dlk")
		if !strings.Contains(list, "  "+word+" ") {
			t.Errorf("the list lacks %s:\n%s", word, list)
		}
		if code, out, _ := invoke(t, "examples", word); code != 0 || out != text {
			t.Errorf("dlock examples %s ends with %d and prints something else", word, code)
		}
	}
	if code, out, errs := invoke(t, "check", "deep"); code != 0 || errs != "" {
		t.Errorf("check: %d\n%s%s", code, out, errs)
	}
}

func TestExamplesAreWrittenOverNothing(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "mine.dlk", "of mine")
	put(t, "d/pause.dlk", "of mine")
	for _, args := range []string{"examples pause -o mine.dlk", "examples --write d", "examples crash pause --write d"} {
		if code, _, errs := invoke(t, strings.Fields(args)...); code != int(unusable) || !strings.Contains(errs, "differs from the example, so nothing was written") {
			t.Errorf("dlock %s ends with %d: %s", args, code, errs)
		}
	}
	if entries, err := os.ReadDir("d"); err != nil || len(entries) != 1 {
		t.Errorf("d holds %v, %v", entries, err)
	}
	for range 2 { // what is there already is no obstacle
		if code, out, errs := invoke(t, "examples", "pause", "-o", "new.dlk"); code != 0 || out != "new.dlk\nnext: dlock run new.dlk\n" {
			t.Errorf("it ends with %d: %s%s", code, out, errs)
		}
	}
	tests := []struct{ args, say string }{
		{"examples paus", `there is no example "paus"; did you mean "pause"?`},
		{"examples fense", `did you mean "fence"?`},
		{"examples zzzzzzzzz", "`dlock examples` lists them"},
		{"examples -o x", "-o writes one example"},
		{"examples pause -o x --write y", "leave one of them out"},
		{"examples pause --output=", "--output needs a value"},
		{"examples --write=", "--write needs a value"},
	}
	for _, tt := range tests {
		if code, out, errs := invoke(t, strings.Fields(tt.args)...); code != int(unusable) || out != "" || !strings.Contains(errs, tt.say) {
			t.Errorf("dlock %s ends with %d: %s%s", tt.args, code, out, errs)
		}
	}
}

// Paths in a list can be copied, whatever the width; so can the names of examples.
func TestListsKeepNamesWhole(t *testing.T) {
	root := filepath.Join("..", "..")
	t.Chdir(root)
	names, _, err := golden.Scripts("scenarios", golden.MaxWalked)
	if err != nil || len(names) == 0 {
		t.Fatal(names, err)
	}
	for _, width := range []string{"40", "60", "80", "100"} {
		_, out, _ := invoke(t, "list", "scenarios", "--width", width)
		_, examples, _ := invoke(t, "examples", "--width", width)
		listed, shown := strings.Fields(out), strings.Fields(examples)
		for _, n := range names {
			name := filepath.ToSlash(n)
			if !slices.Contains(listed, name) {
				t.Errorf("at %s columns the list has no %s", width, name)
			}
			if word := strings.TrimSuffix(strings.TrimPrefix(name, "scenarios/"), ".dlk"); !slices.Contains(shown, word) {
				t.Errorf("at %s columns the examples have no %s", width, word)
			}
		}
	}
}

func TestCapitalsAreNotPassedOverInSilence(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "d/a.dlk", starter)
	put(t, "d/X.DLK", starter)
	for _, command := range []string{"run", "check", "list"} {
		code, _, errs := invoke(t, command, "d")
		if code != 0 || !strings.Contains(errs, "d/X.DLK is skipped: the name of a script ends with .dlk in lower case") {
			t.Errorf("dlock %s ends with %d: %s", command, code, errs)
		}
	}
}

// Who has the program without the repository meets the scenarios' names in its documents.
func TestAMissingExampleIsOffered(t *testing.T) {
	for _, name := range []string{"scenarios/pause.dlk", "pause", "fence"} {
		t.Chdir(t.TempDir())
		for _, command := range []string{"run", "why"} {
			code, _, errs := invoke(t, command, name)
			_, offer, found := strings.Cut(errs, "`dlock ")
			offer, _, _ = strings.Cut(offer, "`")
			if code != int(unusable) || !found {
				t.Fatalf("dlock %s %s ends with %d: %s", command, name, code, errs)
			}
			if command == "run" {
				continue
			}
			code, out, errs := invoke(t, strings.Fields(offer)...)
			if code != 0 {
				t.Errorf("dlock %s ends with %d: %s", offer, code, errs)
			}
			followNext(t, out)
			if code, _, errs := invoke(t, "check", name); code != 0 {
				t.Errorf("then dlock check %s ends with %d: %s", name, code, errs)
			}
		}
	}
}

// followNext runs the command that a page names as the next step.
func followNext(t *testing.T, page string) {
	t.Helper()
	_, command, found := strings.Cut(page, "\nnext: dlock ")
	if !found {
		t.Errorf("there is no next step in %q", page)
		return
	}
	if code, _, errs := invoke(t, strings.Fields(command)...); code != 0 {
		t.Errorf("dlock %s ends with %d: %s", strings.TrimSpace(command), code, errs)
	}
}

func TestTheNextStepWorks(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, example := range []string{"pause", "grid", "fence", "guard", "every-pause", "explore/recheck", "lock-delay"} {
		_, out, _ := invoke(t, "new", "x/"+filepath.Base(example), "--from", example)
		followNext(t, out)
	}
}
