package cli

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"dlock/internal/scripttest/golden"
	"dlock/internal/testutil/effort"
)

// invoke runs a command line in the working directory.
func invoke(t *testing.T, args ...string) (code int, stdout, stderr string) {
	t.Helper()
	var out, err bytes.Buffer
	code = Main(args, Streams{In: strings.NewReader(""), Out: &out, Err: &err, Env: func(string) (string, bool) { return "", false }})
	return code, out.String(), err.String()
}

func put(t *testing.T, name, text string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(name, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}

func TestTheHeaviestStatusCounts(t *testing.T) {
	tests := []struct {
		seen []status
		want status
	}{
		{nil, ok},
		{[]status{ok, inconclusive}, inconclusive},
		{[]status{inconclusive, refuted}, refuted},
		{[]status{unusable, refuted, inconclusive}, unusable},
		{[]status{broken, unusable}, broken},
	}
	for _, tt := range tests {
		a := newApp(Streams{})
		for _, s := range tt.seen {
			a.end(s)
		}
		if a.worst != tt.want {
			t.Errorf("%v end with %d, want %d", tt.seen, a.worst, tt.want)
		}
	}
}

func TestAPanicIsOneMessageAndCode4(t *testing.T) {
	code := Main([]string{"check", "-"}, Streams{In: panicReader{}, Out: io.Discard, Err: io.Discard, Env: os.LookupEnv})
	if code != int(broken) {
		t.Errorf("exit code %d, want %d", code, broken)
	}
}

type panicReader struct{}

func (panicReader) Read([]byte) (int, error) { panic("out of order") }

func TestWhatCannotBeReadIsReportedAndTheRestGoesOn(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "a.dlk", "at 0 A acquire ttl 5\n")
	code, out, errs := invoke(t, "check", "none.dlk", "a.dlk")
	if code != int(unusable) || !strings.Contains(errs, "none.dlk") || !strings.Contains(out, "1 file, no errors") {
		t.Errorf("code %d\n%s\n%s", code, out, errs)
	}
}

func TestABrokenPipeIsQuiet(t *testing.T) {
	for _, gone := range []error{syscall.EPIPE, io.ErrClosedPipe, fmt.Errorf("write: %w", syscall.EPIPE)} {
		var errs bytes.Buffer
		code := Main([]string{"explain"}, Streams{In: strings.NewReader(""), Out: failing{gone}, Err: &errs, Env: os.LookupEnv})
		if code != 0 || errs.Len() > 0 {
			t.Errorf("%v: code %d, %q", gone, code, &errs)
		}
	}
}

func TestAFullDiskIsNot(t *testing.T) {
	var errs bytes.Buffer
	code := Main([]string{"explain"}, Streams{In: strings.NewReader(""), Out: failing{syscall.ENOSPC}, Err: &errs, Env: os.LookupEnv})
	if code != int(unusable) || !strings.Contains(errs.String(), "cannot write the output") {
		t.Errorf("code %d, %q", code, &errs)
	}
}

type failing struct{ err error }

func (f failing) Write([]byte) (int, error) { return 0, f.err }

func TestWalk(t *testing.T) {
	effort.Unix(t, "symbolic links")
	t.Chdir(t.TempDir())
	for _, name := range []string{"s/b.dlk", "s/a.dlk", "s/sub/c.dlk", "s/.hidden/x.dlk", "s/node_modules/x.dlk", "s/.x.dlk", "s/note.txt", "s/named.dlk/d.dlk", "s/X.DLK", "s/.Y.DLK"} {
		put(t, name, "")
	}
	for link, target := range map[string]string{"s/loop": "..", "s/sub/up": "..", "s/dead.dlk": "nowhere", "s/link.dlk": "a.dlk"} {
		if err := os.Symlink(target, link); err != nil {
			t.Fatal(err)
		}
	}
	got, passed, err := golden.Scripts("s", golden.MaxWalked)
	want := []string{"s/a.dlk", "s/b.dlk", "s/link.dlk", "s/named.dlk/d.dlk", "s/sub/c.dlk"}
	for i := range got {
		got[i] = filepath.ToSlash(got[i])
	}
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("walk = %q, %v, want %q", got, err, want)
	}
	if len(passed) != 1 || filepath.ToSlash(passed[0]) != "s/X.DLK" {
		t.Errorf("walk passes over %q", passed)
	}
}

func TestFilesHaveOneOrderAndOneSpellingOnEverySystem(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "s/a2.dlk", "at  0 A read\n")
	put(t, "s/a/b.dlk", "at  0 A read\n")
	if _, out, _ := invoke(t, "fmt", "--check", "s"); out != "s/a/b.dlk\ns/a2.dlk\n" {
		t.Errorf("got %q", out)
	}
}

func TestWalkHasALimit(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "s/a.dlk", "")
	put(t, "s/sub/b.dlk", "")
	if got, _, err := golden.Scripts("s", 3); err != nil || len(got) != 2 {
		t.Errorf("3 files and folders: %q, %v", got, err)
	}
	got, _, err := golden.Scripts("s", 2)
	if want := "s: more than 2 files and folders are below it; name a smaller folder"; err == nil || got != nil || err.Error() != want {
		t.Errorf("one too many: %q, %v, want %s", got, err, want)
	}
}

func TestMessagesCarryNoControlCharacters(t *testing.T) {
	t.Chdir(t.TempDir())
	_, out, errs := invoke(t, "check", "evil\x1b]0;title\x07\u202e.dlk")
	if all := out + errs; strings.ContainsAny(all, "\x1b\x07\u202e") {
		t.Errorf("%q", all)
	}
}

func TestInterruptedIsInconclusive(t *testing.T) {
	a := newApp(Streams{Out: io.Discard, Err: io.Discard})
	a.fail(fmt.Errorf("cell 7: %w", context.Canceled))
	if a.worst != inconclusive {
		t.Errorf("ends with %d", a.worst)
	}
	a = newApp(Streams{Out: io.Discard, Err: io.Discard})
	a.fail(errors.New("any other"))
	if a.worst != unusable {
		t.Errorf("ends with %d", a.worst)
	}
}

// A script in the root of a project shares the folder of its goldens with the folder scenarios.
func TestGoldensOfTwoFoldersDoNotMeet(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "scenarios/a.dlk", starter)
	put(t, "job.dlk", starter)
	for _, args := range [][]string{{"test", "--update"}, {"test", "--update", "job.dlk"}, {"test"}, {"test", "--prune"}, {"test", "job.dlk"}} {
		if code, out, err := invoke(t, args...); code != 0 {
			t.Fatalf("%q ends with %d\n%s%s", args, code, out, err)
		}
	}
	put(t, "scenarios/job.dlk", starter)
	for _, args := range [][]string{{"test"}, {"test", "scenarios"}, {"test", "--update", "scenarios"}, {"test", "scenarios/job.dlk"}} {
		if code, out, err := invoke(t, args...); code != 0 {
			t.Errorf("%q ends with %d\n%s%s", args, code, out, err)
		}
	}
	for _, args := range [][]string{{"test", "job.dlk"}, {"test", "--update", "job.dlk"}} {
		const want = "job.dlk has no golden of its own, since golden/job.txt is that of scenarios/job.dlk; rename it, or name a folder for goldens with --golden"
		if code, _, err := invoke(t, args...); code != int(unusable) || !strings.Contains(err, want) {
			t.Errorf("%q ends with %d: %s", args, code, err)
		}
	}
	if code, _, err := invoke(t, "test", "."); code != int(unusable) || !strings.Contains(err, "golden/job.txt is that of scenarios/job.dlk") {
		t.Errorf("a test of both ends with %d: %s", code, err)
	}
	t.Chdir("scenarios")
	if err := os.Remove("../job.dlk"); err != nil {
		t.Fatal(err)
	}
	if code, out, err := invoke(t, "test", "--update"); code != 0 {
		t.Errorf("within scenarios it ends with %d\n%s%s", code, out, err)
	}
}

const openStall = "let stall = any 0..3\nat 0 A acquire ttl 2\nat 1 + stall A append \"A\"\n"

// What a command reads it does not write over, and what it cannot write it says before it works.
func TestTargetsAreCheckedBeforeTheWork(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "f.dlk", openStall)
	put(t, "part.json", "{}")
	put(t, "folder/x", "")
	link := os.Symlink
	if runtime.GOOS == "windows" {
		link = os.Link // every user may make these
	}
	if err := link("f.dlk", "link.dlk"); err != nil {
		t.Fatal(err)
	}
	tests := []struct{ args, say string }{
		{"explore f.dlk --emit f.dlk", "--emit f.dlk would write over what is read"},
		{"explore f.dlk --emit ./link.dlk", "--emit ./link.dlk would write over what is read"},
		{"explore f.dlk --checkpoint f.dlk", "--checkpoint f.dlk would write over what is read"},
		{"explore f.dlk --shard 1/2 --out f.dlk", "--out f.dlk would write over what is read"},
		{"explore f.dlk --resume part.json --emit part.json", "--emit part.json would write over what is read"},
		{"explore f.dlk --emit x.dlk --checkpoint x.dlk", "--emit x.dlk would write over what is read"},
		{"explore f.dlk --shard 1/2 --out x --checkpoint x", "--checkpoint and --out name the same file, x"},
		{"shrink f.dlk --keep stale-write -o f.dlk", "-o f.dlk would write over what is read"},
		{"explore f.dlk --emit none/x.dlk", "--emit cannot write none/x.dlk: there is no folder none"},
		{"explore f.dlk --checkpoint none/x", "--checkpoint cannot write none/x: there is no folder none"},
		{"explore f.dlk --shard 1/2 --out part.json/x", "--out cannot write part.json/x: "},
		{"shrink f.dlk --keep stale-write -o folder", "-o cannot write folder: it is not a file"},
		{"shrink f.dlk --keep stale-write -o none/a/x.dlk", "-o cannot write none/a/x.dlk: there is no folder none/a"},
		{"explore f.dlk --emit /proc/self/x.dlk", "--emit cannot write /proc/self/x.dlk: "},
	}
	for _, tt := range tests {
		code, out, err := invoke(t, strings.Fields(tt.args)...)
		if code != int(unusable) || out != "" || !strings.Contains(err, tt.say) || strings.Contains(err, ".tmp") {
			t.Errorf("dlock %s ends with %d, prints %q and says %s", tt.args, code, out, err)
		}
	}
	for name, want := range map[string]string{"f.dlk": openStall, "part.json": "{}"} {
		if text, err := os.ReadFile(name); err != nil || string(text) != want {
			t.Errorf("%s is %q now, %v", name, text, err)
		}
	}
	if _, err := os.Stat("none"); err == nil {
		t.Error("a folder was made")
	}
}

// A file of a person's is not written over, and one of dlock's own is.
func TestOnlyOwnFilesAreWrittenOver(t *testing.T) {
	t.Chdir(t.TempDir())
	const mine = "at 0 A acquire ttl 5\n"
	put(t, "f.dlk", openStall)
	put(t, "one.dlk", "at 0 A acquire ttl 2\nat 3 A append \"A\"\n")
	for _, args := range []string{"explore f.dlk --emit", "explore f.dlk --shard 1/1 --out", "explore f.dlk --checkpoint", "shrink one.dlk --keep unlocked-write -o"} {
		put(t, "mine", mine)
		write := append(strings.Fields(args), "mine")
		code, _, err := invoke(t, write...)
		if text, _ := os.ReadFile("mine"); code != int(unusable) || !strings.Contains(err, "would write over mine, which dlock did not write") || string(text) != mine {
			t.Errorf("dlock %s mine ends with %d, says %s and leaves %q", args, code, err, text)
		}
		for _, again := range [][]string{append(slices.Clone(write), "--force"), write} {
			code, _, err := invoke(t, again...)
			if text, _ := os.ReadFile("mine"); code != 0 || string(text) == mine || (strings.HasSuffix(args, "--emit") || strings.HasSuffix(args, "-o")) && !strings.Contains(err, "wrote mine\n") {
				t.Errorf("dlock %s ends with %d, says %s and leaves %q", strings.Join(again, " "), code, err, text)
			}
		}
	}
}

// A script that goes on to read what --emit wrote must hear that it was not written.
func TestNothingToEmitIsNoSuccess(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "f.dlk", openStall)
	put(t, "old.dlk", "of before")
	if code, _, err := invoke(t, "explore", "f.dlk", "--law", "overlap", "--emit", "old.dlk", "--force"); code != int(refuted) || !strings.Contains(err, "old.dlk was not written") {
		t.Errorf("it ends with %d: %s", code, err)
	}
}

// A run of a family says what it leaves out, and a file of families names all of them.
func TestRunOfFamilies(t *testing.T) {
	t.Chdir(t.TempDir())
	const steps = "at 0 A acquire ttl 5\nat 0 B acquire ttl 5\n"
	put(t, "ties.dlk", "let n = 1\n"+steps+"explore \"x\" {\nties any\nlet n = any 1..2\nat n A read\n}\n")
	put(t, "open.dlk", steps+"explore \"one\" {\nat any 1..2 A read\n}\nexplore \"two\" {\nat any 1..3 A read\n}\n")
	if code, out, err := invoke(t, "run", "ties.dlk", "--set", "n=1"); code != 0 || !strings.Contains(out, "This run has the file's own order only") {
		t.Errorf("it ends with %d and prints %s%s", code, out, err)
	}
	if code, _, err := invoke(t, "run", "open.dlk"); code != int(unusable) || !strings.Contains(err, "\"one\" and \"two\" leave holes open: check every member with `dlock explore open.dlk`") {
		t.Errorf("it ends with %d and says %s", code, err)
	}
}

// A block is named as its file has it, or as the shell can write it.
func TestNamesWithEscapes(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "f.dlk", `run "a\nb\\c" {`+"\nat 0 A acquire ttl 5\n}\nrun \"other\" {\nat 0 A read\n}\n")
	for _, name := range []string{`a\nb\\c`, "a\nb\\c"} {
		if code, out, err := invoke(t, "run", "f.dlk", "--run", name); code != 0 || !strings.Contains(out, `run "a\nb\\c"`) || strings.Contains(out, "other") {
			t.Errorf("--run %q ends with %d and prints %s%s", name, code, out, err)
		}
	}
}

// What cannot be meant is refused, whichever command it is said to.
func TestContradictionsAreUsage(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "f.dlk", "let stall = 3\nat 0 A acquire ttl 5\nat stall A release\nrun \"one\" {\n}\nrun \"two\" {\n}\nsweep \"three\" over stall in 1..2 {\n}\n")
	put(t, "open.dlk", openStall)
	tests := []struct {
		args []string
		say  string
	}{
		{[]string{"compare", "f.dlk", "stall=3,stall=4", "two"}, "stall=3,stall=4: stall is set twice"},
		{[]string{"compare", "f.dlk", "one,stall=3,stall=3", "two"}, "stall is set twice"},
		{[]string{"compare", "f.dlk", "nix", "two"}, `there is no run "nix"; there is "one", "two"`},
		{[]string{"compare", "f.dlk", "three", "two"}, `"three" is a sweep`},
		{[]string{"why", "f.dlk", "--run", "three"}, `"three" is a sweep, and this command is about one run; choose a cell, as in --set`},
		{[]string{"matrix", "f.dlk", "--with", "stall=3,stall=4"}, "stall is set twice"},
		{[]string{"matrix", "f.dlk", "--over", "stall=3", "--over", "stall=4"}, "stall is set twice"},
		{[]string{"matrix", "f.dlk", "--with", "zz=1"}, "no schedule takes zz=1: "},
		{[]string{"matrix", "f.dlk", "--over", "fencing=on,zz"}, "no schedule takes fencing=zz: "},
		{[]string{"matrix", "f.dlk", "--causes", "--with", "zz=1"}, "no schedule takes zz=1: "},
		{[]string{"run", "f.dlk", "--json", "--format", "text"}, "json was asked for before; leave one of them out"},
		{[]string{"run", "f.dlk", "--markdown", "--json"}, "--json: markdown was asked for before; leave one of them out"},
		{[]string{"fmt", "--check", "-w", "f.dlk"}, "--check changes nothing and -w writes"},
		{[]string{"explore", "open.dlk", "--law", ""}, `there is no law ""`},
		{[]string{"explore", "open.dlk", "--law", "overlap,"}, `there is no law ""`},
		{[]string{"why", "f.dlk", "--law", ""}, `there is no law ""`},
		{[]string{"run", "f.dlk", "--set", "stall=99999999999999999999"}, "stall cannot be 99999999999999999999: the number is too large"},
		{[]string{"run", "f.dlk", "--set", "servers=99999999999999999999"}, "servers cannot be 99999999999999999999: the number is too large"},
		{[]string{"sweep", "f.dlk", "--over", "stall=1..99999999999999999999"}, "99999999999999999999 is too large a number"},
		{[]string{"explore", "open.dlk", "--limit", "99999999999999999999"}, "--limit cannot be 99999999999999999999: it is too large"},
	}
	for _, tt := range tests {
		code, out, err := invoke(t, tt.args...)
		if code != int(unusable) || out != "" || !strings.Contains(err, tt.say) {
			t.Errorf("dlock %q ends with %d, prints %q and says %s", tt.args, code, out, err)
		}
	}
	// A configuration that some schedule takes is noted where it has no place.
	put(t, "other.dlk", "let zz = 1\nat zz A acquire ttl 5\n")
	if code, out, err := invoke(t, "matrix", ".", "--with", "zz=1"); code != 0 || !strings.Contains(out, "the file has no let or setting") {
		t.Errorf("it ends with %d: %s%s", code, out, err)
	}
}

// What is held back is finished, and the user hears meanwhile that the interrupt arrived.
func TestWhatIsHeldIsFinished(t *testing.T) {
	for _, held := range []bool{true, false} {
		var out, errs bytes.Buffer
		a := newApp(Streams{Out: &out, Err: &errs})
		ctx, cancel := context.WithCancel(t.Context())
		finished := a.finish(ctx, func(context.Context) error {
			if held {
				a.attention.hold()
				defer a.attention.release()
			}
			cancel()
			time.Sleep(patience + 300*time.Millisecond)
			return nil
		})
		want := map[bool]string{true: "dlock: stopping; a second interrupt ends it at once\n", false: "dlock: " + cutShort + "\n"}[held]
		if finished != held || errs.String() != want {
			t.Errorf("held %v: finished %v, says %q", held, finished, errs.String())
		}
		if !held && a.attention.hold() {
			t.Error("a command that was left behind may still begin to write")
		}
	}
}
