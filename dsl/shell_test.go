package dsl_test

import (
	"os/exec"
	"testing"

	"dlock/dsl"
	"dlock/internal/testutil/effort"
)

func TestShellFile(t *testing.T) {
	for name, want := range map[string]string{
		"a/b-1.dlk":       "a/b-1.dlk",
		"-":               "-",
		"-dash.dlk":       "./-dash.dlk",
		"x$(touch y).dlk": "'x$(touch y).dlk'",
		"it's.dlk":        `'it'\''s.dlk'`,
		"- a.dlk":         "'./- a.dlk'",
		"ü b.dlk":         "'ü b.dlk'",
		"a\x1b[2J'\n\xff": `$'a\x1b[2J\'\x0a\xff'`,
		"":                "''",
	} {
		if got := dsl.ShellFile(name); got != want {
			t.Errorf("%q: %s, want %s", name, got, want)
		}
	}
}

// What a shell makes of a word is the word again.
func TestAShellReadsShellWords(t *testing.T) {
	bash := effort.Program(t, "bash")
	for _, word := range []string{"a b", "$(echo x)`echo y`", `it's "so" \n`, "a\x1b[2J'\\\n\xff0", "!x *?~", "\u202eab"} {
		out, err := exec.CommandContext(t.Context(), bash, "-c", "printf %s "+dsl.ShellWord(word)).Output()
		if err != nil || string(out) != word {
			t.Errorf("%q became %q, %v", word, out, err)
		}
	}
}
