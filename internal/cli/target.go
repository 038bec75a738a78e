package cli

import (
	"context"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"dlock/internal/disk"
	"dlock/internal/share"
	"dlock/internal/source/display"
)

// target is a file that a command is to write.
type target struct {
	flag, path string // no path: the flag was not given
}

// checkTargets finds, before any work is done, what speaks against writing the files that the flags name: that one of
// them is read by the same command, that two are one, or that its folder is missing or takes no file. The folder is
// tried with an empty file, which is gone again. Without force, a file that dlock did not write speaks against it too.
func checkTargets(targets []target, read []string, force bool) error {
	var before []target
	for _, t := range targets {
		if t.path == "" {
			continue
		}
		for _, name := range read {
			if disk.SameFile(t.path, name) {
				return fmt.Errorf("%s %s would write over what is read; name another file", t.flag, display.Path(t.path))
			}
		}
		for _, b := range before {
			if disk.SameFile(t.path, b.path) {
				return fmt.Errorf("%s and %s name the same file, %s", b.flag, t.flag, display.Path(t.path))
			}
		}
		before = append(before, t)
		if err := disk.Writable(t.path); err != nil {
			return fmt.Errorf("%s cannot write %s: %w", t.flag, display.Path(t.path), err)
		}
		own, err := share.Replaceable(t.path)
		if err != nil {
			return fmt.Errorf("%s cannot read %s: %w", t.flag, display.Path(t.path), display.Cause(err))
		}
		if !own && !force {
			return fmt.Errorf("%s would write over %s, which dlock did not write; name another file, or add --force", t.flag, display.Path(t.path))
		}
	}
	return nil
}

// addForce registers --force for a command that writes files.
func addForce(cmd *cobra.Command, force *bool) {
	cmd.Flags().BoolVar(force, "force", false, "write over a file even if dlock did not write it")
}

// write replaces and removes files, all or none.
func (a *app) write(set []disk.File, remove []string) error {
	if !a.attention.hold() {
		return context.Canceled
	}
	defer a.attention.release()
	left, err := disk.Replace(set, remove)
	a.leftBehind(left)
	return err
}

// leftBehind names files that a killed dlock may have left, each once.
func (a *app) leftBehind(names []string) {
	for _, name := range names {
		a.mu.Lock()
		known := slices.Contains(a.left, name)
		a.left = append(a.left, name)
		a.mu.Unlock()
		if !known {
			fmt.Fprintf(a.err, "dlock: a dlock that was killed left %s behind; it may hold the only copy of a file: look at it, then remove it\n", display.Path(name))
		}
	}
}

// checkOutput is checkTargets for the flag -o, where - means standard output.
func checkOutput(path string, read []string, force bool) error {
	if path == stdinName {
		return nil
	}
	return checkTargets([]target{{"-o", path}}, read, force)
}

// output writes a command's result to a file, or to standard output if path is empty or -.
func (a *app) output(path string, text []byte) error {
	if path == "" || path == stdinName {
		a.printf("%s", text)
		return nil
	}
	if err := a.write([]disk.File{{Path: path, Text: text}}, nil); err != nil {
		return err
	}
	a.eprintf("wrote %s\n", display.Path(path))
	return nil
}
