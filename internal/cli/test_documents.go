package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"strings"

	"dlock/internal/disk"
	"dlock/internal/scripttest"
	"dlock/internal/scripttest/doctest"
	"dlock/internal/source/display"
)

const documentExt = ".md"

// insideDocument is set for the commands of a document, so that a document that tests itself comes to an end.
const insideDocument = "DLOCK_DOCUMENT"

// splitDocuments parts the arguments of a test into scripts and documents.
func splitDocuments(args []string) (scripts, documents []string) {
	for _, arg := range args {
		if strings.EqualFold(filepath.Ext(arg), documentExt) && !isDir(arg) {
			documents = append(documents, arg)
		} else {
			scripts = append(scripts, arg)
		}
	}
	return scripts, documents
}

// documentUsage finds flags that mean nothing for documents.
func (a *app) documentUsage(f testFlags) error {
	if _, inside := a.env(insideDocument); inside {
		return errors.New("a document is not tested from within a document")
	}
	for flag, given := range map[string]bool{"--on": f.on.given(), "--run": f.run != "", "--shard": f.shard != "", "--prune": f.prune, "--golden": f.dir != ""} {
		if given {
			return fmt.Errorf("%s is about scripts; test documents by themselves", flag)
		}
	}
	return nil
}

// testDocuments runs the examples of documents, and with --update writes what the commands print.
func (a *app) testDocuments(ctx context.Context, names []string, f testFlags, all *tests) error {
	commands, failed, written := 0, 0, 0
	for _, name := range names {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		v := scripttest.Start(name, "")
		text, err := a.readRaw(name)
		if err == nil {
			text, err = doctest.Test(v, text, f.update, documentCommand)
		}
		if err != nil {
			v.Refuse(scripttest.Unreadable, message(err))
		}
		all.Documents = append(all.Documents, v)
		commands += v.Claimed
		if err == nil && text != nil {
			if err := a.write([]disk.File{{Path: name, Text: text}}, nil); err != nil {
				return err
			}
			written++
			a.printf("updated  %s\n", display.Path(name))
		}
		a.end(statusOf(v))
		if v.Outcome != scripttest.Holds {
			failed++
			a.printf("FAIL  %s\n%s", display.Path(name), display.Indent(v.Says))
			a.flush()
		}
	}
	all.done = true
	switch {
	case failed > 0:
		a.printf("FAIL  %d of %s failed; %s in all\n", failed, count(len(names), "document"), count(commands, "command"))
	case f.update:
		a.printf("%s written, %d unchanged\n", count(written, "document"), len(names)-written)
	default:
		a.printf("ok    %s, %s\n", count(len(names), "document"), count(commands, "command"))
	}
	return nil
}

// documentCommand runs a command of a document, without a terminal or the user's environment.
func documentCommand(args []string, out io.Writer) int {
	env := func(name string) (string, bool) { return "1", name == insideDocument }
	return Main(args, Streams{In: strings.NewReader(""), Out: out, Err: out, Env: env})
}
