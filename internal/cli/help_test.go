package cli

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"dlock/internal/testutil/effort"

	"github.com/spf13/cobra"
)

// commandsToHelp lists the command lines that print a help page.
func commandsToHelp() [][]string {
	pages := [][]string{nil, {"--help"}}
	for _, c := range Tree().Commands() {
		if c.IsAvailableCommand() {
			pages = append(pages, []string{c.Name(), "--help"})
		}
	}
	return pages
}

func TestHelpIsFolded(t *testing.T) {
	for _, page := range commandsToHelp() {
		for _, width := range []int{60, 80, 100} {
			args := append(slices.Clone(page), "--width", fmt.Sprint(width))
			_, out, errs := invoke(t, args...)
			if out == "" || errs != "" {
				t.Errorf("dlock %q prints %q and says %q", args, out, errs)
			}
			for line := range strings.Lines(out) {
				line = strings.TrimSuffix(line, "\n")
				if utf8.RuneCountInString(line) > width || strings.HasSuffix(line, " ") {
					t.Errorf("dlock %q prints a line of %d columns: %q", args, utf8.RuneCountInString(line), line)
				}
			}
		}
		_, narrow, _ := invoke(t, append(slices.Clone(page), "--width", "80")...)
		if _, out, _ := invoke(t, page...); out != narrow {
			t.Errorf("dlock %q is not folded at 80 columns where nobody says otherwise", page)
		}
	}
}

// What a page shows must not depend on its width.
func TestFoldingLosesNothing(t *testing.T) {
	words := func(s string) string { return strings.Join(strings.Fields(strings.ReplaceAll(s, "\\\n", "")), " ") }
	for _, page := range commandsToHelp() {
		_, wide, _ := invoke(t, append(slices.Clone(page), "--width", "200")...)
		_, narrow, _ := invoke(t, append(slices.Clone(page), "--width", "60")...)
		if words(wide) != words(narrow) {
			t.Errorf("dlock %q differs at 60 and 200 columns:\n%s\n%s", page, narrow, wide)
		}
	}
}

func TestHelpHasOneSentenceThenExamplesThenFlags(t *testing.T) {
	for _, c := range Tree().Commands() {
		if strings.ContainsAny(c.Short, ".;") {
			t.Errorf("%s: %q is not one sentence without its full stop", c.Name(), c.Short)
		}
		_, out, _ := invoke(t, c.Name(), "--help")
		at := 0
		for _, part := range []string{c.Short[:5], "\nUsage\n", "\nExamples\n", "\nFlags\n", "\nFlags of every command\n"} {
			i := strings.Index(out[at:], part)
			if i < 0 {
				t.Errorf("%s: there is no %q in its place in\n%s", c.Name(), part, out)
				break
			}
			at += i
		}
	}
}

func TestEveryCommandIsInOneGroup(t *testing.T) {
	var grouped []string
	for _, g := range commandGroups {
		grouped = append(grouped, g.commands...)
	}
	slices.Sort(grouped)
	root := Tree()
	want := commandNames(root)
	if !slices.Contains(want, "help") {
		want = append(want, "help") // cobra adds it when it runs
	}
	slices.Sort(want)
	if !slices.Equal(grouped, want) {
		t.Errorf("the groups hold %q, want %q", grouped, want)
	}
}

// Every example in the help runs as it stands, in the folder of the repository, in the order in which help shows them.
func TestExamplesOfHelpRun(t *testing.T) {
	effort.Slow(t, "several of them run every scenario")
	desk := t.TempDir()
	copyOf(t, filepath.Join("..", ".."), desk)
	t.Chdir(desk)
	root := Tree()
	root.InitDefaultHelpCmd()
	for _, g := range commandGroups {
		for _, name := range g.commands {
			c, _, err := root.Find([]string{name})
			if err != nil {
				t.Fatal(err)
			}
			runExamples(t, c)
		}
	}
}

func runExamples(t *testing.T, c *cobra.Command) {
	t.Helper()
	if c.Example == "" {
		t.Errorf("%s has no example", c.Name())
	}
	if c.Name() == "play" {
		return // it goes on until an interrupt
	}
	for line := range strings.Lines(c.Example) {
		line = strings.TrimSpace(line)
		if code, out, err := runShell(line); err != nil || code != 0 || out == "" && !strings.Contains(line, ">") && c.Name() != "fmt" && c.Name() != "lsp" {
			t.Errorf("%s: `%s` ends with %d, %v:\n%s", c.Name(), line, code, err, out)
		}
	}
}

// runShell runs one command line: blanks, quotes, a star, "< FILE" and "> FILE", and "source <(…)", which is not sourced.
func runShell(line string) (code int, out string, err error) {
	if inner, is := strings.CutPrefix(line, "source <("); is {
		line = strings.TrimSuffix(inner, ")")
	}
	line, target, _ := strings.Cut(line, " > ")
	line, source, _ := strings.Cut(line, " < ")
	var in []byte
	if source != "" {
		if in, err = os.ReadFile(source); err != nil {
			return 0, "", err
		}
	}
	var args []string
	for _, word := range shellParts(line) {
		words := []string{strings.Trim(word, `'"`)}
		if strings.Contains(word, "*") {
			if words, err = filepath.Glob(word); err != nil || len(words) == 0 {
				return 0, "", fmt.Errorf("%s: nothing is called so, %w", word, err)
			}
		}
		args = append(args, words...)
	}
	if len(args) == 0 || args[0] != "dlock" {
		return 0, "", fmt.Errorf("it is no dlock command")
	}
	var stdout, stderr bytes.Buffer
	code = Main(args[1:], Streams{In: bytes.NewReader(in), Out: &stdout, Err: &stderr, Env: func(string) (string, bool) { return "", false }})
	if target != "" {
		return code, stderr.String(), os.WriteFile(target, stdout.Bytes(), 0o644)
	}
	return code, stdout.String() + stderr.String(), nil
}

// Flags that other tools have taught are taken, or answered with the right one.
func TestFamiliarFlags(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "x.dlk", starter)
	put(t, "CAPITALS.DLK", starter)
	put(t, "gaps.dlk", openStall)
	same := []struct{ given, means string }{
		{"run x.dlk --json", "run x.dlk --format json"},
		{"run --markdown x.dlk", "run --format markdown x.dlk"},
		{"why x.dlk --json", "why x.dlk --format json"},
		{"explore gaps.dlk --json", "explore gaps.dlk --format json"},
		{"sweep x.dlk --over lease=3..5 --csv", "sweep x.dlk --over lease=3..5 --format csv"},
		{"run x.dlk --color always --no-color", "run x.dlk --color never"},
		{"run x.dlk --colour always", "run x.dlk --color always"},
		{"x.dlk", "run x.dlk"},
		{"x.dlk --quiet", "run x.dlk --quiet"},
		{"--width 60 --no-color x.dlk", "run x.dlk --width 60 --color never"},
		{"CAPITALS.DLK", "run CAPITALS.DLK"},
		{"--version", "version"},
		{"-v", "version"},
	}
	for _, tt := range same {
		code, out, errs := invoke(t, strings.Fields(tt.given)...)
		wantCode, want, wantErrs := invoke(t, strings.Fields(tt.means)...)
		if code != wantCode || out != want || errs != wantErrs || out == "" {
			t.Errorf("dlock %s ends with %d and prints %q, %q, not as dlock %s", tt.given, code, out, errs, tt.means)
		}
	}
	answered := []struct{ given, say string }{
		{"run x.dlk --csv", "dlock run has no flag --csv; dlock grade, dlock sweep have it"},
		{"list --json", "dlock check, dlock compare, dlock explore, dlock"},
		{"run x.dlk -v", "--full shows everything"},
		{"run x.dlk --verbose", "--full shows everything"},
		{"run x.dlk --version", "`dlock version` prints the version"},
		{"check x.dlk --version", "`dlock version` prints the version"},
		{"run x.dlk --silent", "did you mean --quiet?"},
		{"run x.dlk -o out.txt", "`> FILE` behind the command"},
		{"test x.dlk -j 4", "did you mean --jobs?"},
		{"run x.dlk --seed 7", "nothing in a run is random"},
		{"run x.dlk --law overlap", "dlock explore, dlock why have it"},
		{"run x.dlk --servrs 3", "did you mean --servers?"},
		{"run x.dlk --zzzzzz", "`dlock run --help` lists the flags"},
		{"run x.dlk --json=5", "it takes no value"},
		{"run x.dlk --width 7", "it must be a number from 40 to 200"},
		{"run x.dlk --width wide", "it must be a number from 40 to 200"},
		{"run x.dlk --width", "needs an argument"},
		{"-", "did you mean `dlock run -`?"},
		{"gaps", "did you mean `dlock run gaps`?"},
		{"rum", "did you mean `dlock run`?"},
		{"zzzzzz", "`dlock help` lists the commands"},
	}
	for _, tt := range answered {
		code, out, errs := invoke(t, strings.Fields(tt.given)...)
		if code != int(unusable) || out != "" || !strings.Contains(errs, tt.say) || strings.Count(errs, "\n") != 1 {
			t.Errorf("dlock %s ends with %d, prints %q and says %s", tt.given, code, out, errs)
		}
	}
}

func TestWidthFoldsPages(t *testing.T) {
	t.Chdir(filepath.Join("..", ".."))
	for _, command := range []string{"run scenarios/crash.dlk", "why scenarios/pause.dlk", "list", "explain D012", "explain", "compare scenarios/pause.dlk unfenced fenced"} {
		for _, width := range []int{60, 140} {
			_, out, errs := invoke(t, append(strings.Fields(command), "--width", fmt.Sprint(width))...)
			widest := 0
			for line := range strings.Lines(out) {
				widest = max(widest, utf8.RuneCountInString(strings.TrimSuffix(line, "\n")))
			}
			if out == "" || widest > width {
				t.Errorf("dlock %s --width %d prints %d columns\n%s", command, width, widest, errs)
			}
		}
	}
}

// dlock alone shows where to start, and is no success: a script whose command is an empty variable must not pass.
func TestDlockAlone(t *testing.T) {
	code, out, errs := invoke(t)
	if code != int(unusable) || errs != "" || !strings.Contains(out, "dlock new mine") || strings.Count(out, "\n") > 20 {
		t.Errorf("it ends with %d and prints\n%s%s", code, out, errs)
	}
}

// copyOf puts what commands read or write into a folder of its own, so that no document can change the repository.
func copyOf(t *testing.T, root, desk string) {
	t.Helper()
	for _, dir := range []string{"scenarios", "golden", "docs"} {
		if err := os.CopyFS(filepath.Join(desk, dir), os.DirFS(filepath.Join(root, dir))); err != nil {
			t.Fatal(err)
		}
	}
}
