// Command dlock-site writes the playground as files that any server can hand out, or as one file that opens by itself. It needs Go,
// which builds the core as WASM, and xz, which packs it.
//
//	go run ./cmd/dlock-site -o site
//	go run ./cmd/dlock-site -o . --one-file
package main

import (
	"bytes"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"dlock/internal/disk"
	"dlock/internal/web"
	"dlock/internal/web/play"
)

func main() {
	out := flag.String("o", "site", "the `folder` to write to")
	whole := flag.Bool("one-file", false, "put everything into one file, playground.html")
	flag.Parse()
	if flag.NArg() > 0 {
		flag.Usage()
		os.Exit(2)
	}
	files, oneFile, err := site(context.Background())
	if *whole {
		files = []disk.File{oneFile}
	}
	if err == nil {
		for i := range files {
			files[i].Path = filepath.Join(*out, files[i].Path)
		}
		_, err = disk.Replace(files, nil)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "dlock-site:", err)
		os.Exit(1)
	}
	for _, f := range files {
		_, _ = fmt.Fprintf(os.Stdout, "%s  %d kB\n", f.Path, (len(f.Text)+999)/1000)
	}
}

// site makes the playground in its two forms.
func site(ctx context.Context) (served []disk.File, oneFile disk.File, err error) {
	root, err := run(ctx, "go", "env", "GOROOT")
	if err != nil {
		return nil, oneFile, err
	}
	loader, err := os.ReadFile(filepath.Join(strings.TrimSpace(string(root)), "lib", "wasm", "wasm_exec.js"))
	if err != nil {
		return nil, oneFile, err
	}
	core, err := core(ctx)
	if err != nil {
		return nil, oneFile, err
	}
	// The page has no server that could make up a nonce, and nothing in it from others could use one: it only tells the browser
	// that the editor's own styles are meant.
	p := web.Playground{Worker: string(loader), Nonce: "editor", Answer: play.Ask(ctx, []byte(web.First().Text), play.Query{Do: play.Play})}
	var page, whole bytes.Buffer
	err = errors.Join(p.Write(&page), p.WriteWith(&whole, core))
	return []disk.File{{Path: "index.html", Text: page.Bytes()}, {Path: web.CoreFile, Text: core}}, disk.File{Path: "playground.html", Text: whole.Bytes()}, err
}

// core builds the core and packs it. Without inlining it is a fifth smaller.
func core(ctx context.Context) ([]byte, error) {
	if _, err := exec.LookPath("xz"); err != nil {
		return nil, errors.New("the program xz is not on the PATH; install the package xz-utils or xz")
	}
	dir, err := os.MkdirTemp("", "dlock-site-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir) //nolint:errcheck // the system clears its own folder
	file := filepath.Join(dir, "core.wasm")
	if _, err := run(ctx, "go", "build", "-trimpath", "-ldflags=-s -w", "-gcflags=all=-l", "-o", file, "dlock/cmd/dlock-wasm"); err != nil {
		return nil, err
	}
	// Instructions of WASM begin at any byte (pb), and follow from the byte before them (lc).
	return run(ctx, "xz", "--stdout", "--threads=1", "--check=crc32", "--lzma2=preset=7,nice=128,pb=0,lc=4", file)
}

func run(ctx context.Context, name string, args ...string) ([]byte, error) {
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Stderr = os.Stderr
	if args[0] == "build" {
		cmd.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm")
	}
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("%s %s: %w", name, strings.Join(args, " "), err)
	}
	return out, nil
}
