package editors

import (
	"encoding/json"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"dlock/dsl"
	"dlock/internal/testutil/effort"
	"dlock/scenarios"
)

// sample is what an engine is asked: which mark the characters of a text have. Lines and columns count from 1, columns in bytes.
type sample struct {
	File   string   `json:"file"`
	Text   string   `json:"text"`
	Places [][2]int `json:"places"`

	want  []string // the kind of text, "" for a name
	words []string
}

// odd has what no example has: texts and comments with words, signs and quotes of each other, and subtractions.
const odd = `let stall = 9 - lease-lease # "at 9" acquire
at stall-1 A append "# at \" 1" # no text"
at 2 A write "é \\" if valid
at 3 A give up +1 lost-update-1
at 4 A append "open at # s1
at 5 A read
at 1m30.5s pod-0..pod-2, api-server, read.1, Zoëy, atëx, web-7d9f8-x2k pause for 30_000ms // at "1"
at 1s..2s A write "//" if valid
`

// samples are the examples, the odd text, and every word of the language on a line of its own.
func samples(t *testing.T) []*sample {
	t.Helper()
	kinds := map[string]string{}
	var every []string
	for _, g := range dsl.Vocabulary() {
		for _, w := range g.Words {
			every = append(every, w.Text)
			for part := range strings.FieldsSeq(w.Text) {
				kinds[part] = g.Name
			}
		}
	}
	texts := map[string]string{"odd.dlk": odd, "words.dlk": strings.Join(every, "\n")}
	for _, pattern := range []string{"*.dlk", "*/*.dlk"} {
		found, err := fs.Glob(scenarios.Files, pattern)
		if err != nil {
			t.Fatal(err)
		}
		for _, name := range found {
			text, err := fs.ReadFile(scenarios.Files, name)
			if err != nil {
				t.Fatal(err)
			}
			texts[strings.ReplaceAll(name, "/", "-")] = string(text)
		}
	}
	var out []*sample
	for _, name := range slices.Sorted(maps.Keys(texts)) {
		out = append(out, read(t, name, texts[name], kinds))
	}
	return out
}

var (
	piece = regexp.MustCompile(`"(?:\\.|[^"\\\n])*"?|#.*|//.*|\d(?:\.\d|\w)*|[\pL_](?:[-.]?[\pL\w])*`)
	// A name is told where it is written first: let NAME, steps NAME(NAME, NAME), maybe NAME at.
	naming = regexp.MustCompile(`(?m)^ *(?:let +(\w+)|steps +(\w+(?:\([^)]*\))?)|maybe +(\w+) +(?:at|every))`)
)

// read says of each piece of a text what it is. A piece that is neither of the language nor a name is an error.
func read(t *testing.T, file, text string, kinds map[string]string) *sample {
	t.Helper()
	script, _ := dsl.Parse(file, []byte(text))
	names := map[string]bool{}
	for _, c := range script.Clients {
		names[c] = true
	}
	for _, l := range script.Locks {
		names[l.Name] = true
	}
	for _, r := range script.Resources {
		names[r.Name] = true
	}
	for _, m := range naming.FindAllStringSubmatch(text, -1) {
		for _, n := range regexp.MustCompile(`\w+`).FindAllString(strings.Join(m[1:], " "), -1) {
			names[n] = true
		}
	}
	s := &sample{File: file, Text: text}
	add := func(line, from, to int, kind, word string) {
		s.Places = append(s.Places, [2]int{line + 1, from + 1}, [2]int{line + 1, to})
		s.want, s.words = append(s.want, kind, kind), append(s.words, word, word)
	}
	for n, line := range strings.Split(text, "\n") {
		for _, at := range piece.FindAllStringIndex(line, -1) {
			word := line[at[0]:at[1]]
			kind, known := kinds[word]
			switch {
			case word[0] == '"':
				kind = "text"
			case word[0] == '#' || word[0] == '/':
				kind = "comment"
			case '0' <= word[0] && word[0] <= '9':
				kind = "number"
			case strings.Trim(word, "0123456789") == "s" && word != "s":
				kind = "server"
			case known, names[word]:
			case strings.Contains(word, "-"): // a subtraction without spaces looks like a name
			default:
				t.Errorf("%s:%d: %q is neither a name nor in the vocabulary", file, n+1, word)
			}
			add(n, at[0], at[1], kind, word)
		}
	}
	return s
}

// compare asks an engine, which reads the samples from a file and writes its marks to another, and checks each mark.
func compare(t *testing.T, mark func(look) string, engine func(from, to string) *exec.Cmd) {
	t.Helper()
	all := samples(t)
	dir := t.TempDir()
	from, to := filepath.Join(dir, "samples.json"), filepath.Join(dir, "marks.json")
	question, err := json.Marshal(all)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(from, question, 0o600); err != nil {
		t.Fatal(err)
	}
	out, err := engine(from, to).CombinedOutput()
	if err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	answer, err := os.ReadFile(to)
	if err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	var marks [][]string
	if err := json.Unmarshal(answer, &marks); err != nil || len(marks) != len(all) {
		t.Fatalf("%d answers to %d samples: %v", len(marks), len(all), err)
	}
	for i, s := range all {
		for j, kind := range s.want {
			want := ""
			if kind != "" {
				want = mark(looks[kind])
			}
			if got := marks[i][j]; got != want {
				t.Errorf("%s:%d:%d: %q is marked %q, want %q", s.File, s.Places[j][0], s.Places[j][1], s.words[j], got, want)
			}
		}
	}
}

// The engine of VS Code marks every word of the language, and no name.
func TestTextMate(t *testing.T) {
	effort.Slow(t, "it colours every example")
	node := effort.Node(t, "vscode")
	compare(t, func(l look) string { return l.scope + ".dlk" }, func(from, to string) *exec.Cmd {
		return exec.CommandContext(t.Context(), node, "vscode/test/marks.js", from, to)
	})
}

// Vim's syntax, here in Neovim, marks the same.
func TestVimSyntax(t *testing.T) {
	effort.Slow(t, "it colours every example")
	nvim := effort.Program(t, "nvim")
	compare(t, func(l look) string { return l.group }, func(from, to string) *exec.Cmd {
		cmd := exec.CommandContext(t.Context(), nvim, "--headless", "--clean", "-n", "--cmd", "set runtimepath^=vim", "-S", "testdata/marks.vim")
		cmd.Env = append(os.Environ(), "FROM="+from, "TO="+to, "HOME="+t.TempDir())
		return cmd
	})
}

// The grammar of Helix and Zed, here in Neovim, parses every sample and marks the same.
func TestTreeSitter(t *testing.T) {
	effort.Slow(t, "it colours every example")
	nvim, parser := effort.Program(t, "nvim"), filepath.Join(t.TempDir(), "dlk.so")
	build := exec.CommandContext(t.Context(), effort.Program(t, "cc"), "-shared", "-fPIC", "-o", parser, "tree-sitter/src/parser.c")
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	compare(t, func(l look) string { return l.capture }, func(from, to string) *exec.Cmd {
		cmd := exec.CommandContext(t.Context(), nvim, "--headless", "--clean", "-n", "-c", "luafile testdata/marks.lua", "-c", "cquit")
		cmd.Env = append(os.Environ(), "FROM="+from, "TO="+to, "PARSER="+parser, "HOME="+t.TempDir())
		return cmd
	})
}
