package cli

import (
	"bytes"
	"embed"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"dlock/dsl"
	"dlock/internal/disk"
	"dlock/internal/source/display"
)

// The underscore hides the Go template, a main package, from `go install ./...`.
//
//go:embed _templates
var templates embed.FS

var adapterLanguages = []string{"go", "python", "node"}

// newAdapter writes an adapter and a schedule for it into dir. If any of the files exists, it writes none.
func (a *app) newAdapter(dir, language string) error {
	if !slices.Contains(adapterLanguages, language) {
		return fmt.Errorf("--adapter: there is no template for %q; choose one of %s", language, strings.Join(adapterLanguages, ", "))
	}
	dir = filepath.Clean(dir)
	files, err := adapterFiles(dir, language)
	if err != nil {
		return err
	}
	for _, f := range files {
		if _, err := os.Lstat(f.Path); err == nil {
			return fmt.Errorf("%s exists; nothing was written", display.Path(f.Path))
		}
		if err := disk.Creatable(f.Path); err != nil {
			return fmt.Errorf("cannot write %s: %w", display.Path(f.Path), err)
		}
	}
	for _, f := range files {
		left, err := disk.Create(f.Path, f.Text)
		a.leftBehind(left)
		if err != nil {
			return err
		}
		a.printf("%s\n", display.Path(f.Path))
	}
	a.printf("next: dlock test %[1]s --on %[1]s\n", dsl.ShellFile(dir))
	return nil
}

func adapterFiles(dir, language string) ([]disk.File, error) {
	abs, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}
	name := filepath.Base(abs)
	if strings.ContainsFunc(name, func(r rune) bool { return !strconv.IsPrint(r) }) || strings.ToValidUTF8(name, "") != name {
		return nil, fmt.Errorf("%q cannot be the name of an adapter: it has a character that cannot be printed", name)
	}
	sources, err := fs.Glob(templates, "_templates/"+language+"-adapter/*")
	if err != nil {
		return nil, err
	}
	var files []disk.File
	for _, source := range append(sources, "_templates/lease.dlk") {
		text, err := templates.ReadFile(source)
		if err != nil {
			return nil, err
		}
		// Go and JSON quote printable text alike.
		text = bytes.ReplaceAll(text, []byte(`"NAME"`), []byte(strconv.Quote(name)))
		files = append(files, disk.File{Path: filepath.Join(dir, path.Base(source)), Text: text})
	}
	if language == "go" {
		// A folder with a go.mod cannot be embedded.
		files = append(files, disk.File{Path: filepath.Join(dir, "go.mod"), Text: []byte("module adapter\n\ngo 1.22\n")})
	}
	return files, nil
}
