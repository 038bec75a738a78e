package share

import (
	"os"
	"path/filepath"
	"testing"

	"dlock/internal/web"
)

func TestReplaceable(t *testing.T) {
	path := filepath.Join(t.TempDir(), "out")
	for text, want := range map[string]bool{
		"": true, `{"dlock":3}`: true, web.Begins: true, `scenario "the smallest member that breaks overlap"`: true, `scenario "mine"`: false, "<!doctype html>": false,
	} {
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		if got, err := Replaceable(path); got != want || err != nil {
			t.Errorf("%q: %t, %v", text, got, err)
		}
	}
}
