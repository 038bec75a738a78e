package cli

import (
	"encoding/csv"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"dlock/internal/testutil/effort"
)

const gradedBy = "at 0 A acquire ttl 9\nat 1 A append \"A\"\nexpect final \"A\"\nexpect at 1 A accepted\n"

// Whatever somebody hands in is one row, and everybody else is graded.
func TestNoAnswerStopsTheOthers(t *testing.T) {
	effort.Unix(t, "symbolic links, and control characters in names")
	t.Chdir(t.TempDir())
	put(t, "key.dlk", gradedBy)
	put(t, "in/key.dlk", gradedBy)
	put(t, "in/zoe/answer.dlk", gradedBy)
	put(t, "in/wrong.DLK", "at 0 A acquire ttl 9\nat 1 A append \"B\"\n")
	put(t, "in/=cmd|' /c calc'!A1.dlk", "at 0 A aquire ttl 9\n\nat 1 A reed\n")
	put(t, "in/-\x1b[2J\n.dlk", "at 0 A acquire ttl 0/0\n")
	put(t, "in/blank.dlk", " \n\n")
	put(t, "in/huge.dlk", strings.Repeat("# much\n", 10_000))
	put(t, "in/family.dlk", "at any 0..999999 A acquire ttl any 0..999999\n")
	put(t, "in/notes.txt", gradedBy)
	put(t, "in/.hidden/x.dlk", "")
	if err := os.Mkdir(filepath.Join("in", "nobody"), 0o755); err != nil {
		t.Fatal(err)
	}
	for name, target := range map[string]string{"loop": ".", "copy.dlk": "zoe/answer.dlk", "endless.dlk": "/dev/zero"} {
		if err := os.Symlink(target, filepath.Join("in", name)); err != nil {
			t.Fatal(err)
		}
	}
	want := [][]string{
		{"'-\\x1b[2J\\n.dlk", "0", "line 1: division by zero"},
		{"'=cmd|' /c calc'!A1.dlk", "0", "line 1: `aquire` is not a verb (and 1 more error)"},
		{"blank.dlk", "0", "the file is empty"},
		{"copy.dlk", "0", "it is a link to another file, which is not followed"},
		{"endless.dlk", "0", "it is a link to another file, which is not followed"},
		{"family.dlk", "0", "line 1: a number is left open"},
		{"huge.dlk", "0", "it has more than 65536 bytes"},
		{"key.dlk", "2", ""},
		{"loop", "0", "it is a link to another file, which is not followed"},
		{"nobody", "0", "the folder is empty"},
		{"notes.txt", "0", "its name does not end with .dlk"},
		{"wrong.DLK", "1", ""},
		{"zoe/answer.dlk", "2", ""},
	}
	code, out, errs := invoke(t, "grade", "in", "--against", "key.dlk", "--format", "csv")
	if code != 1 || errs != "" || strings.Count(out, "\n") != strings.Count(out, "\r\n") {
		t.Errorf("%d, %q, %q", code, out, errs)
	}
	rows, err := csv.NewReader(strings.NewReader(out)).ReadAll()
	if err != nil || len(rows) != len(want)+1 {
		t.Fatalf("%v, %d rows:\n%s", err, len(rows), out)
	}
	for i, w := range want {
		if got := rows[i+1]; !slices.Equal([]string{got[0], got[1], got[3]}, w) || got[2] != "2" {
			t.Errorf("%q, want %q", got, w)
		}
	}
	if why := rows[12][4]; why != `fails: the final value is "B"; at 1 A append "B" ACCEPTED token 1; the value is now "B" (line 2)` {
		t.Errorf("wrong.DLK %s", why)
	}
	// A file that lies beside the answers is the key itself, and nobody's answer.
	if _, out, _ := invoke(t, "grade", "in", "--against", "in/key.dlk", "--csv"); strings.Contains(out, "\nkey.dlk") {
		t.Errorf("the key was graded:\n%s", out)
	}
	if again, out, _ := invoke(t, "grade", "in", "--against", "key.dlk"); again != 1 || strings.Contains(out, "\x1b") || !strings.Contains(out, "1 of 2") {
		t.Errorf("%d\n%s", again, out)
	}
}

func TestGradeAsJSON(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "key.dlk", gradedBy+"run \"x\" {\nexpect grants 1\n}\n")
	put(t, "a.dlk", "at 0 A acquire ttl 9\nat 1 A append \"B\"\n")
	code, out, errs := invoke(t, "grade", "a.dlk", "--against", "key.dlk", "--json")
	var got struct {
		Key    string
		Claims []struct {
			Line, Holds int
			Text, Block string
		}
		Answers []struct {
			File     string
			Held, Of int
			Claims   []struct {
				Holds bool
				Got   string
				Event *struct{ T, Line int }
			}
		}
	}
	if err := json.Unmarshal([]byte(out), &got); err != nil || code != 1 || errs != "" {
		t.Fatalf("%v, %d, %q", err, code, errs)
	}
	if len(got.Claims) != 3 || len(got.Answers) != 1 || len(got.Answers[0].Claims) != 3 {
		t.Fatalf("%+v", got)
	}
	marks := got.Answers[0].Claims
	if got.Key != "key.dlk" || got.Claims[2].Block != "x" || got.Claims[1].Holds != 1 || got.Answers[0].Held != 1 ||
		marks[0].Holds || marks[0].Event == nil || marks[0].Event.Line != 2 || marks[0].Event.T != 1 || marks[2].Got != `the answer has no run "x"` || marks[2].Event != nil {
		t.Errorf("%s", out)
	}
}

func TestGradeNeedsAKey(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "a.dlk", gradedBy)
	put(t, "bare.dlk", "at 0 A acquire ttl 9\n")
	put(t, "odd.dlk", "at 0 A aquire ttl 9\n")
	put(t, "none/.keep", "")
	for _, tt := range []struct {
		args, want string
		code       int
	}{
		{"a.dlk", "needs a key", 2},
		{"a.dlk --against bare", "bare.dlk: it claims nothing", 2},
		{"a.dlk --against odd.dlk", "`aquire` is not a verb", 2},
		{"a.dlk --against none", "is a folder", 2},
		{"none --against a.dlk", "nobody has handed in a file below none", 1},
		{"nothing --against a.dlk", "no such file", 2},
	} {
		if code, out, errs := invoke(t, append([]string{"grade"}, strings.Fields(tt.args)...)...); code != tt.code || out != "" || !strings.Contains(errs, tt.want) {
			t.Errorf("grade %s: %d, %q, %q", tt.args, code, out, errs)
		}
	}
}
