package cli

import (
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"dlock/dsl"
)

var writeCard = flag.Bool("update", false, "write docs/card.md")

// cardPages is how many lines the card may have: three printed pages.
const cardPages = 3 * 60

// docs/card.md is what `dlock explain card` prints. After a change of the language: go test ./internal/cli -run Card -update
func TestCardIsFresh(t *testing.T) {
	code, card, errs := invoke(t, "explain", "card")
	if code != 0 || errs != "" {
		t.Fatalf("exit code %d: %s", code, errs)
	}
	if n := strings.Count(card, "\n"); n > cardPages {
		t.Errorf("the card has %d lines, at most %d fit on three pages", n, cardPages)
	}
	path := filepath.Join("..", "..", "docs", "card.md")
	want := "# Reference card\n\n`dlock explain WORD` documents each keyword, and [language.md](language.md) has the full rules.\n" +
		"A bar separates alternatives, and brackets mark optional parts.\n\n```console\n$ dlock explain card\n" + card + "```\n"
	if *writeCard {
		if err := os.WriteFile(path, []byte(want), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	got, err := os.ReadFile(path)
	if err != nil || strings.ReplaceAll(string(got), "\r\n", "\n") != want {
		t.Errorf("docs/card.md is not what `dlock explain card` prints (%v): go test ./internal/cli -run Card -update", err)
	}
}

// Every setting, verb, suffix, guard, measure, law and word that starts a line is on the card.
func TestCardIsWhole(t *testing.T) {
	var forms []string
	for _, part := range dsl.Card() {
		for _, e := range part.Entries {
			if e.Means == "" {
				t.Errorf("%q has no meaning", e.Form)
			}
			forms = append(forms, " "+strings.NewReplacer("[", "", "]", "", "(", " ", "}", "").Replace(e.Form)+" ")
		}
	}
	all := strings.Join(forms, "")
	for _, g := range dsl.TopicGroups() {
		for _, word := range g.Names {
			if g.Name == "ideas" || g.Name == "outcomes" || word == "expect" || word == "vacuous" {
				continue
			}
			if !strings.Contains(all, " "+word+" ") {
				t.Errorf("%s (%s) is not on the card", word, g.Name)
			}
		}
	}
	for _, word := range dsl.GuardWords() {
		if !strings.Contains(all, " guard "+word+" ") {
			t.Errorf("guard %s is not on the card", word)
		}
	}
}
