package lsp

import (
	"io/fs"
	"slices"
	"strings"
	"testing"

	"dlock/internal/testutil/effort"
	"dlock/scenarios"
)

// cursor analyses a text in which ; is a line break and ^ marks the cursor.
func cursor(marked string) (*analysis, *place) {
	before, after, _ := strings.Cut(strings.ReplaceAll(marked, ";", "\n"), "^")
	return analyse(newText("a", 1, before+after)), &place{Position: newText("", 0, before).end()}
}

func applied(a *analysis, edit workspaceEdit) string {
	lines := slices.Clone(a.lines)
	for _, e := range slices.Backward(edit.Changes[a.uri]) {
		l := lines[e.Range.Start.Line]
		lines[e.Range.Start.Line] = l[:offset(l, e.Range.Start.Character)] + e.NewText + l[offset(l, e.Range.End.Character):]
	}
	return strings.Join(lines, ";")
}

func TestRename(t *testing.T) {
	for _, c := range []struct{ text, to, want string }{ // an empty want is a refusal
		{"let ^ttl = 10;at 0 A acquire ttl ttl", "x", "let x = 10;at 0 A acquire ttl x"},
		{"let ttl = 10;at 0 A acquire ^ttl ttl", "x", ""},
		{"\ufefflet gap = 1;let lease = 5;at lease-^gap A read", "x", "\ufefflet x = 1;let lease = 5;at lease-x A read"},
		{"let ^A = 1;at A A read", "x", "let x = 1;at x A read"},
		{"let ^strict = 1;fencing strict;at any 0..strict A read", "x", "let x = 1;fencing strict;at any 0..x A read"},
		{`let n = 1;at n A read;run "a" {;let ^n = 2;}`, "x", `let x = 1;at x A read;run "a" {;let x = 2;}`},
		{`run "a" {;let ^n = 2;};run "b" {;let n = 2;}`, "x", `run "a" {;let x = 2;};run "b" {;let n = 2;}`},
		{"let n = 1;steps f(^n) {;+n read;};at 0 A use f(n)", "x", "let n = 1;steps f(x) {;+x read;};at 0 A use f(n)"},
		{"let ^n = 1;steps f(k) {;+n + k read;};at 0 A use f(1)", "k", ""},
		{`at 0 ^A write "A";at 1 B release as "A"`, "x", `at 0 x write "A";at 1 B release as "x"`},
		{"lock ^l;at 0 A acquire l ttl 1;expect at 0 A holds l", "x", "lock x;at 0 A acquire x ttl 1;expect at 0 A holds x"},
		{"at 0 W1..W3 read;at 1 ^W2 read", "x", ""},
		{"let ^n = 1;at n A read (", "x", ""},
		{"let ^n = 1;at n A read", "until", ""},
		{"let ^n = 1;at n A read", "servers", ""},
		{"let pod = 2;at pod-1 ^pod-1 read;at 3 cut pod-1", "Zoë.2", "let pod = 2;at pod-1 Zoë.2 read;at 3 cut Zoë.2"},
		{`lock ^l;at 0 A acquire "l" ttl 1;at 1 A write "l" to l`, `"a:1"`, `lock "a:1";at 0 A acquire "a:1" ttl 1;at 1 A write "l" to "a:1"`},
		{"AT\u00a00 ^A WRITE “A”;at 1 A read // A", "x", `at 0 x write "A";at 1 x read # A`},
		{"let ^n = 1;at n A read", "n-1", ""},
		{"at 0 ^A crash", "s1", ""},
		{"at 0 ^A read", "acquire", ""},
		{"at 0 ^A read", "queue", "at 0 queue read"},
	} {
		a, p := cursor(c.text)
		p.NewName = c.to
		result, err := rename(t.Context(), a, p)
		got := ""
		if edit, ok := result.(workspaceEdit); ok {
			got = applied(a, edit)
		}
		if got != c.want {
			t.Errorf("%s to %s: %q (%v), want %q", c.text, c.to, got, err, c.want)
		}
	}
}

// A rename that misses a use or hits a keyword causes an error, and is refused.
func TestEveryNameOfTheExamplesCanBeRenamed(t *testing.T) {
	effort.Slow(t, "it compiles every example once for each name")
	err := fs.WalkDir(scenarios.Files, ".", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".dlk") {
			return err
		}
		src, err := fs.ReadFile(scenarios.Files, path)
		a := analyse(newText(path, 1, string(src)))
		for i, o := range a.occurrences() {
			if o.Definition != i || o.InRange {
				continue
			}
			if _, err := rename(t.Context(), a, &place{Position: a.at(o.Span.Start), NewName: "renamed"}); err != nil {
				t.Errorf("%s: %v", path, err)
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestDefinitionIsTheInnermost(t *testing.T) {
	for text, line := range map[string]int{
		`let n = 1;run "a" {;let n = 2;at ^n A read;}`: 2,
		`run "a" {;let n = 2;};let n = 1;at ^n A read`: 3,
		"let n = 1;steps f(n) {;+^n read;}":            1,
		"expect ^A token 1;at 0 A acquire ttl 1":       1,
	} {
		a, p := cursor(text)
		result, _ := definition(t.Context(), a, p)
		if at, ok := result.(location); !ok || at.Range.Start.Line != line {
			t.Errorf("%s: %v, want line %d", text, result, line)
		}
	}
}

func TestEditsKeepByteOrderMarkAndLineEnds(t *testing.T) {
	a, p := cursor("\ufeffat 0 A relase\r\n")
	result, _ := actions(t.Context(), a, p)
	if fixes, _ := result.([]codeAction); len(fixes) != 1 || applied(a, fixes[0].Edit) != "\ufeffat 0 A release;" {
		t.Errorf("quick fixes: %v", result)
	}
	a, p = cursor("at 0  A read\r\n")
	result, _ = format(t.Context(), a, p)
	if edits, _ := result.([]textEdit); len(edits) != 1 || edits[0].NewText != "at 0 A read\r\n" {
		t.Errorf("formatting: %v", result)
	}
}
