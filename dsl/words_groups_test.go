package dsl

import (
	"io/fs"
	"os"
	"regexp"
	"strings"
	"testing"

	"dlock/scenarios"
)

// An editor that colours by the vocabulary knows every word of the grammar and of every example.
func TestVocabularyIsWhole(t *testing.T) {
	known := map[string]bool{}
	literals := map[string]bool{}
	for _, file := range []string{"grammar.go", "parse_items.go", "parse_formula.go"} {
		grammar, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, line := range regexp.MustCompile(`(parser:|case |skip\(|expect\(|parseNumberOr\().*`).FindAll(grammar, -1) {
			for _, m := range regexp.MustCompile(`['"]([a-z][a-z-]*)['"]`).FindAllSubmatch(line, -1) {
				literals[string(m[1])] = true
			}
		}
	}
	for _, g := range Vocabulary() {
		for _, w := range g.Words {
			if known[w.Text] {
				t.Errorf("%q is there twice", w.Text)
			}
			known[w.Text] = true
			for part := range strings.FieldsSeq(w.Text) {
				if !isLanguageWord(part) && !literals[part] {
					t.Errorf("%q is no word of the language", w.Text)
				}
				delete(literals, part)
			}
		}
	}
	for w := range literals {
		t.Errorf("the grammar has %q, the vocabulary has not", w)
	}
	err := fs.WalkDir(scenarios.Files, ".", func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		text, err := fs.ReadFile(scenarios.Files, path)
		for _, tok := range scan(string(text)) {
			if (tok.Type == tokKeyword || tok.Type == tokHyphen || tok.Type == tokLogic) && !known[tok.Value] {
				t.Errorf("%s: %q is missing", path, tok.Value)
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
