// Package display formats file names, user text and system errors for messages, identically on every platform.
package display

import (
	"errors"
	"io/fs"
	"path/filepath"
	"strconv"
	"strings"
)

// Path returns a name from outside as it may be printed: control characters are spelled out, and a path has slashes on every system.
func Path(name string) string {
	name = filepath.ToSlash(name)
	if q := strconv.Quote(name); strings.Contains(q, `\`) {
		return q[1 : len(q)-1]
	}
	return name
}

// Text spells out the control characters of a message that may hold text from outside.
func Text(text string) string {
	lines := strings.Split(text, "\n")
	for i, l := range lines {
		if strings.ContainsFunc(l, func(r rune) bool { return !strconv.IsPrint(r) && r != '\t' }) {
			q := strconv.Quote(l)
			lines[i] = strings.ReplaceAll(q[1:len(q)-1], `\"`, `"`)
		}
	}
	return strings.Join(lines, "\n")
}

// Block names a block of a file, or the file alone if the block has no name.
func Block(file, run string) string {
	if run == "" {
		return Path(file)
	}
	return Path(file) + ", " + strconv.Quote(run)
}

// Indent aligns the lines of a text with what follows "FAIL  ".
func Indent(text string) string {
	var b strings.Builder
	for l := range strings.Lines(text) {
		b.WriteString("      " + l)
	}
	return b.String()
}

// Cause takes the name of a file off an error of the operating system. A missing file has the same words on every system.
func Cause(err error) error {
	var p *fs.PathError
	switch {
	case !errors.As(err, &p):
		return err
	case errors.Is(err, fs.ErrNotExist):
		return missingError{}
	}
	return p.Err
}

type missingError struct{}

func (missingError) Error() string { return "no such file or directory" }

func (missingError) Unwrap() error { return fs.ErrNotExist }
