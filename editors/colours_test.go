// Package editors writes and tests what colours schedules in editors. It has no code of its own.
package editors

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"dlock/dsl"
)

//go:generate go test -run ^TestColoursAreFresh$ . -update

var update = flag.Bool("update", false, "write the files that colour schedules")

// look is how a kind of text is marked: by a scope of TextMate, by a group of Vim that takes the colour of a general one, and by a
// capture of tree-sitter.
type look struct{ scope, group, like, capture string }

var looks = map[string]look{
	"lines":        {"keyword.control.line", "dlkLine", "Statement", "keyword.control"},
	"verbs":        {"support.function.verb", "dlkVerb", "Function", "function"},
	"after a verb": {"keyword.other.suffix", "dlkSuffix", "Keyword", "keyword"},
	"outcomes":     {"constant.language.outcome", "dlkOutcome", "Constant", "constant"},
	"settings":     {"support.type.setting", "dlkSetting", "Type", "type"},
	"laws":         {"entity.name.type.law", "dlkLaw", "Special", "type.builtin"},
	"claims":       {"keyword.other.claim", "dlkClaim", "Keyword", "keyword"},
	"profiles":     {"constant.language.profile", "dlkProfile", "Constant", "constant"},
	"others":       {"keyword.other.word", "dlkWord", "Keyword", "keyword"},
	"comment":      {"comment.line.number-sign", "dlkComment", "Comment", "comment"},
	"text":         {"string.quoted.double", "dlkText", "String", "string"},
	"number":       {"constant.numeric", "dlkNumber", "Number", "constant.numeric"},
	"server":       {"variable.language.server", "dlkServer", "Identifier", "variable.builtin"},
}

// rule marks what one of its words, or a pattern that both engines read alike, finds.
type rule struct {
	look
	words []string
	shape string
}

// rules lists what is marked. Where two begin at one place the first counts, so lost-update stands before lost.
func rules() []rule {
	all := []rule{{look: looks["comment"], shape: `(#|//).*`}}
	var plain []rule
	for _, g := range dsl.Vocabulary() {
		var long, short []string
		for _, w := range g.Words {
			if strings.Contains(w.Text, "-") {
				long = append(long, w.Text)
			} else {
				short = append(short, w.Text)
			}
		}
		if long != nil {
			all = append(all, rule{look: looks[g.Name], words: long})
		}
		if short != nil {
			plain = append(plain, rule{look: looks[g.Name], words: short})
		}
	}
	return append(append(all, plain...), rule{look: looks["server"], shape: `s[0-9]+`}, rule{look: looks["number"], shape: `[0-9]([.][0-9]|[0-9_a-zµ])*`})
}

const made = "made by `go generate ./editors` of the words of the language; do not edit"

func textMate(t *testing.T) []byte {
	t.Helper()
	type pattern struct {
		Name  string `json:"name"`
		Match string `json:"match"`
	}
	patterns := []pattern{{looks["text"].scope + ".dlk", `"(?:\\.|[^"\\\n])*"?`}}
	for _, r := range rules() {
		match := r.shape
		if r.words != nil {
			match = "(?:" + strings.ReplaceAll(strings.Join(r.words, "|"), " ", `[ \t]+`) + ")"
		}
		if r.look != looks["comment"] {
			// A part of a name such as api-server or pod-0 has no colour of its own. Nor has a part of lease-1, which `fmt` spaces out.
			match = `(?<!\w[-.])\b` + match + `\b(?![-.]\w)`
		}
		patterns = append(patterns, pattern{r.scope + ".dlk", match})
	}
	var out bytes.Buffer
	e := json.NewEncoder(&out)
	e.SetEscapeHTML(false)
	e.SetIndent("", "  ")
	if err := e.Encode(struct {
		Comment   string    `json:"comment"`
		Name      string    `json:"name"`
		ScopeName string    `json:"scopeName"`
		Patterns  []pattern `json:"patterns"`
	}{made, "dlk", "source.dlk", patterns}); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

func vim() []byte {
	var out bytes.Buffer
	fmt.Fprintf(&out, "\" Colours of dlock schedules, %s.\nif exists('b:current_syntax')\n  finish\nendif\n\n", made)
	fmt.Fprint(&out, "syntax iskeyword 48-57,65-90,95,97-122,181,192-255\n") // the letters of names
	// A name such as api-server is consumed whole, so that its parts get no colours.
	fmt.Fprintln(&out, `syntax match dlkName /\<\k\+\%([-.]\k\+\)\+/ transparent contains=NONE`)
	all := rules()
	slices.Reverse(all) // in Vim the last rule counts
	for _, r := range all {
		match := strings.NewReplacer("+", `\+`, "(", `\%(`, ")", `\)`, "|", `\|`, "/", `\/`).Replace(r.shape)
		if r.words != nil {
			match = `\%(` + strings.ReplaceAll(strings.Join(r.words, `\|`), " ", `[ \t]\+`) + `\)`
		}
		if r.look != looks["comment"] {
			match = `\<` + match + `\>\%([-.]\k\)\@!`
		}
		fmt.Fprintf(&out, "syntax match %s /%s/\n", r.group, match)
	}
	fmt.Fprintf(&out, "syntax match %s /\"\\%%(\\\\.\\|[^\"\\\\]\\)*\"\\?/\n\n", looks["text"].group)
	var links []string
	for _, l := range looks {
		links = append(links, fmt.Sprintf("highlight default link %s %s\n", l.group, l.like))
	}
	slices.Sort(links)
	fmt.Fprintf(&out, "%s\nlet b:current_syntax = 'dlk'\n", strings.Join(links, ""))
	return out.Bytes()
}

// highlights gives the query for tree-sitter. No word has two captures, since editors differ in which of them counts.
func highlights() []byte {
	var out bytes.Buffer
	fmt.Fprintf(&out, "; Colours of dlock schedules, %s.\n", made)
	for _, node := range []string{"comment", "text", "number"} {
		fmt.Fprintf(&out, "(%s) @%s\n", node, looks[node].capture)
	}
	fmt.Fprintf(&out, "((word) @%[1]s (#match? @%[1]s \"^s[0-9]+$\"))\n", looks["server"].capture)
	for _, r := range rules() {
		if r.words != nil {
			words := strings.ReplaceAll(strings.Join(r.words, " "), " ", `" "`)
			fmt.Fprintf(&out, "((word) @%[1]s (#any-of? @%[1]s \"%s\"))\n", r.capture, words)
		}
	}
	return out.Bytes()
}

// After a change of the language: go generate ./editors
func TestColoursAreFresh(t *testing.T) {
	for _, g := range dsl.Vocabulary() {
		if looks[g.Name].scope == "" {
			t.Errorf("the words of %q have no look", g.Name)
		}
	}
	for name, want := range map[string][]byte{
		"vscode/syntaxes/dlk.tmLanguage.json": textMate(t),
		"vim/syntax/dlk.vim":                  vim(),
		"tree-sitter/queries/highlights.scm":  highlights(),
	} {
		path := filepath.FromSlash(name)
		if *update {
			if err := os.WriteFile(path, want, 0o644); err != nil {
				t.Fatal(err)
			}
		}
		got, err := os.ReadFile(path)
		if err != nil || !bytes.Equal(bytes.ReplaceAll(got, []byte("\r\n"), []byte("\n")), want) {
			t.Errorf("%s is not fresh (%v): go generate ./editors", name, err)
		}
	}
}
