//go:build long

package main

import (
	"encoding/ascii85"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"dlock/internal/disk"
	"dlock/internal/testutil/effort"
	"dlock/internal/testutil/webtest"
	"dlock/internal/web"
)

// What a visitor waits for, in bytes. The core has the size that Go's compiler gives it.
const (
	maxCore = 2_090_000 // packed, as it goes over the wire; it misses its budget of 1.9 MB (docs/performance.md)
	maxPage = 700_000   // before the server packs it
	maxRest = 247_500   // of the page as one file, without its core
)

// TestSite builds the site, holds it to its size and lets a browser do with it what people do.
func TestSite(t *testing.T) {
	webtest.Wanted(t)
	effort.Program(t, "xz")
	dir := t.TempDir()
	files, oneFile, err := site(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	core := files[slices.IndexFunc(files, func(f disk.File) bool { return f.Path == web.CoreFile })]
	maxFile := maxRest + ascii85.MaxEncodedLen(len(core.Text))
	for _, f := range append(files, oneFile) {
		limit := map[string]int{"index.html": maxPage, web.CoreFile: maxCore, "playground.html": maxFile}[f.Path]
		t.Logf("%s: %d bytes", f.Path, len(f.Text))
		if len(f.Text) > limit {
			t.Errorf("%s has %d bytes, more than %d", f.Path, len(f.Text), limit)
		}
		if err := os.WriteFile(filepath.Join(dir, f.Path), f.Text, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	served := httptest.NewServer(http.FileServer(http.Dir(dir)))
	defer served.Close()
	t.Run("served", func(t *testing.T) {
		webtest.Run(t, "playground/test", "DLOCK_PLAYGROUND="+served.URL+"/", "DLOCK_KIND=site")
	})
	t.Run("opened", func(t *testing.T) {
		file := url.URL{Scheme: "file", Path: filepath.ToSlash(filepath.Join(dir, "playground.html"))}
		webtest.Run(t, "playground/test", "DLOCK_PLAYGROUND="+file.String(), "DLOCK_KIND=file")
	})
}
