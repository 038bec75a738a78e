package dsl

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"
)

// The files that docs/CONTRIBUTING.md sends people to are there.
func TestRecipesNameFiles(t *testing.T) {
	doc, err := os.ReadFile("../docs/CONTRIBUTING.md")
	if err != nil {
		t.Fatal(err)
	}
	files := regexp.MustCompile("`([A-Za-z_/]+(?:/|\\.(?:go|md)))`").FindAllSubmatch(doc, -1)
	if len(files) < 25 {
		t.Errorf("%d files are named", len(files))
	}
	for _, m := range files {
		if _, err := os.Stat(filepath.Join("..", string(m[1]))); err != nil {
			t.Error(err)
		}
	}
}
