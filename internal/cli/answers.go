package cli

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"dlock/internal/scripttest/golden"
)

// answer is a file that somebody handed in. Nobody who did is passed over: what cannot be graded has its fault.
type answer struct {
	path, name string // as it is opened, and shown
	fault      error
}

// handedIn lists the answers that arguments name: files, and everything below folders, sorted by name. A link in a folder is not
// followed, since it may lead to what others wrote or to a file without end. The key is no answer.
func handedIn(args []string, key string) ([]answer, error) {
	var all []answer
	for _, arg := range args {
		name, info, err := findFile(arg)
		switch {
		case err != nil:
			return nil, err
		case !info.IsDir():
			all = append(all, answer{path: name, name: name})
		default:
			below, err := answersBelow(filepath.Clean(name), key, maxWalked-len(all))
			if err != nil {
				return nil, err
			}
			all = append(all, below...)
		}
	}
	if len(args) == 1 {
		for i := range all { // the folder says nothing about who handed it in
			if rel, err := filepath.Rel(args[0], all[i].path); err == nil && rel != "." {
				all[i].name = rel
			}
		}
	}
	if len(all) == 0 {
		return nil, failf(refuted, "nobody has handed in a file below %s", shown(args[0]))
	}
	return all, nil
}

func answersBelow(dir, key string, most int) ([]answer, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return []answer{{dir, dir, cause(err)}}, nil // it is told in the answer's row
	}
	var all []answer
	for _, e := range entries {
		name := filepath.Join(dir, e.Name())
		one := answer{path: name, name: name}
		switch {
		case golden.Hidden(e.Name()), e.Name() == "__MACOSX": // what systems and archives leave
			continue
		case e.IsDir():
			below, err := answersBelow(name, key, most-len(all))
			if err != nil {
				return nil, err
			}
			if len(below) == 0 {
				below = []answer{{name, name, errors.New("the folder is empty")}}
			}
			all = append(all, below...)
			continue
		case sameFile(name, key):
			continue
		case e.Type()&os.ModeSymlink != 0:
			one.fault = errors.New("it is a link to another file, which is not followed")
		case !e.Type().IsRegular():
			one.fault = errors.New("it is no file with a text")
		case !isScript(name):
			one.fault = fmt.Errorf("its name does not end with %s", golden.ScriptExt)
		}
		if all = append(all, one); len(all) > most {
			return nil, fmt.Errorf("more than %d files were handed in", maxWalked)
		}
	}
	return all, nil
}

// read gives the text of an answer.
func (h *answer) read() ([]byte, error) {
	if h.fault != nil {
		return nil, h.fault
	}
	f, err := os.Open(h.path)
	if err != nil {
		return nil, cause(err)
	}
	defer f.Close() //nolint:errcheck // nothing was written
	text, err := io.ReadAll(io.LimitReader(f, maxAnswer+1))
	if len(text) > maxAnswer {
		return nil, fmt.Errorf("it has more than %d bytes", maxAnswer)
	}
	if err == nil && len(bytes.TrimSpace(text)) == 0 {
		err = errors.New("the file is empty")
	}
	return text, cause(err)
}
