package grade

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"dlock/internal/disk"
	"dlock/internal/scripttest/golden"
	"dlock/internal/source/display"
)

// maxAnswer is the size limit of a submission in bytes. A run of such a file ends within seconds and takes at most 1 GiB.
const maxAnswer = 64 << 10

// Submission is a file that somebody handed in. Nobody who did is passed over: what cannot be graded has its fault.
type Submission struct {
	Path, Name string // as it is opened, and shown
	fault      error
}

// Submissions lists the files below dir except the key. It fails if there are more than most.
func Submissions(dir, key string, most int) ([]Submission, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return []Submission{{dir, dir, display.Cause(err)}}, nil // it is told in the answer's row
	}
	var all []Submission
	for _, e := range entries {
		name := filepath.Join(dir, e.Name())
		one := Submission{Path: name, Name: name}
		switch {
		case golden.Hidden(e.Name()), e.Name() == "__MACOSX": // what systems and archives leave
			continue
		case e.IsDir():
			below, err := Submissions(name, key, most-len(all))
			if err != nil {
				return nil, err
			}
			if len(below) == 0 {
				below = []Submission{{name, name, errors.New("the folder is empty")}}
			}
			all = append(all, below...)
			continue
		case disk.SameFile(name, key):
			continue
		case e.Type()&os.ModeSymlink != 0:
			one.fault = errors.New("it is a link to another file, which is not followed")
		case !e.Type().IsRegular():
			one.fault = errors.New("it is no file with a text")
		case !golden.IsScript(name):
			one.fault = fmt.Errorf("its name does not end with %s", golden.ScriptExt)
		}
		if all = append(all, one); len(all) > most {
			return nil, fmt.Errorf("more than %d files were handed in", golden.MaxWalked)
		}
	}
	return all, nil
}

// Read returns the text of an answer.
func (h *Submission) Read() ([]byte, error) {
	if h.fault != nil {
		return nil, h.fault
	}
	f, err := os.Open(h.Path)
	if err != nil {
		return nil, display.Cause(err)
	}
	defer f.Close() //nolint:errcheck // nothing was written
	text, err := io.ReadAll(io.LimitReader(f, maxAnswer+1))
	if len(text) > maxAnswer {
		return nil, fmt.Errorf("it has more than %d bytes", maxAnswer)
	}
	if err == nil && len(bytes.TrimSpace(text)) == 0 {
		err = errors.New("the file is empty")
	}
	return text, display.Cause(err)
}
