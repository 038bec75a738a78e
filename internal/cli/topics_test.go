package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"dlock/dsl"
)

// Every example that `dlock explain` shows about a word runs, and each of its claims holds and could have failed.
func TestTopicExamplesHold(t *testing.T) {
	dir := t.TempDir()
	names := dsl.TopicNames()
	for _, name := range names {
		page, found := dsl.TopicOf(name)
		_, rest, begun := strings.Cut(page.Text, "```dlk\n")
		example, _, ended := strings.Cut(rest, "```")
		if !found || !begun || !ended {
			t.Fatalf("%s has no example", name)
		}
		if err := os.WriteFile(filepath.Join(dir, name+".dlk"), []byte(example), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	t.Setenv("CI", "")
	if code, out, errs := invoke(t, "test", "--update", dir); code != 0 {
		t.Errorf("the examples:\n%s%s", out, errs)
	}
	// Nothing is said about them but what they are there to show.
	code, out, errs := invoke(t, "check", dir)
	if code != 0 || errs != "" || strings.Contains(out, "has no claim") || strings.Contains(out, "have no claim") {
		t.Errorf("the examples:\n%s%s", out, errs)
	}
}

// Every word that says in a transcript what came of a step has a page, or a near one.
func TestTranscriptWordsHavePages(t *testing.T) {
	for _, word := range append(dsl.OutcomeWords(), "waiting", "sent", "down", "up", "taken", "freed", "frozen", "runs",
		"runs out", "cut off", "unlocked", "jumps", "paused", "gone", "knows", "forgets", "connected", "stopped") {
		if code, _, errs := invoke(t, append([]string{"explain"}, strings.Fields(word)...)...); code != 0 {
			t.Errorf("dlock explain %s: %s", word, errs)
		}
	}
}
