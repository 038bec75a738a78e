// Package disk is the one place where dlock writes to disk. A file is at every moment the old one or the new one, also
// for a process that is killed: the new text is written beside it and flushed, and one rename puts it in place.
package disk

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"dlock/internal/source/display"
)

// File is a file to be written.
type File struct {
	Path string
	Text []byte
}

// Replace writes all files and removes the paths in remove, or ends with an error and leaves everything as it was. A
// process that is killed meanwhile may have replaced some of them; each is then the old one or the new one. A file that
// already has its text is left alone. A symbolic link stays, and the file that it points to is replaced; permissions stay.
// Folders that are missing are made. The error names the file.
//
// What a killed dlock left behind in the same folders is removed first. Left names what looks like it and is kept,
// because it may be the only copy of a file or another dlock may be writing it.
func Replace(set []File, remove []string) (left []string, err error) {
	var all folders
	defer func() { all.close() }()
	var done []step
	defer func() {
		for _, s := range slices.Backward(done) {
			err = errors.Join(err, s.finish(err != nil))
		}
	}()
	for _, f := range set {
		s, e := begin(f.Path)
		if e != nil {
			return all.left, e
		}
		all.enter(filepath.Dir(s.path))
		if i := slices.IndexFunc(done, func(d step) bool { return d.path == s.path }); i >= 0 && !bytes.Equal(done[i].text, f.Text) {
			return all.left, fmt.Errorf("%s cannot be written with two texts at once", s.path)
		} else if i >= 0 || s.has(f.Text) {
			continue
		}
		if e := s.prepare(f.Text); e != nil {
			return all.left, e
		}
		done = append(done, s)
	}
	for i := range done {
		if e := done[i].swap(); e != nil {
			return all.left, e
		}
	}
	for i := range done {
		if e := readBack(done[i].path, done[i].text); e != nil {
			return all.left, e
		}
	}
	for _, path := range remove {
		all.enter(filepath.Dir(path))
		s, e := takeAway(path)
		if e != nil {
			return all.left, e
		}
		done = append(done, s)
	}
	if len(done) == 0 {
		return all.left, nil
	}
	return all.left, all.flush()
}

// Create writes a file that must not be there yet; otherwise the error is fs.ErrExist. Half a file is never seen under
// its name. Folders that are missing are made.
func Create(path string, text []byte) (left []string, err error) {
	if _, err := os.Lstat(path); err == nil {
		return nil, &fs.PathError{Op: "create", Path: path, Err: fs.ErrExist}
	}
	if err := makeFolders(filepath.Dir(path)); err != nil {
		return nil, err
	}
	var all folders
	defer func() { all.close() }()
	all.enter(filepath.Dir(path))
	fresh, err := writeBeside(path, text, newMode)
	if err != nil {
		return all.left, err
	}
	// A link takes no name that is taken. Where there are no links, a rename has to do.
	err = os.Link(fresh, path)
	switch {
	case errors.Is(err, fs.ErrExist):
		err = &fs.PathError{Op: "create", Path: path, Err: fs.ErrExist}
	case err != nil:
		err = os.Rename(fresh, path)
	}
	if e := os.Remove(fresh); !errors.Is(e, fs.ErrNotExist) {
		err = errors.Join(err, e)
	}
	if err != nil {
		return all.left, err
	}
	return all.left, all.flush()
}

// Probe tells why a folder takes no new file. It tries with an empty file, which is gone again.
func Probe(dir string) error {
	var all folders
	defer func() { all.close() }()
	all.enter(dir)
	probe, err := temporary(dir, newMode)
	if err != nil {
		return err
	}
	return errors.Join(probe.Close(), os.Remove(probe.Name()))
}

// newMode is that of a file that was not there; the umask takes from it.
const newMode fs.FileMode = 0o644

// step is one change of the set, with what is needed to undo it.
type step struct {
	path    string
	mode    fs.FileMode
	exists  bool
	text    []byte
	fresh   string // the new text, waiting; "" once renamed or for a removal
	kept    string // the old file under a second name until the whole set is in place; "" if there was none
	swapped bool
}

// begin looks at a file that is to be written, and makes its folder.
func begin(path string) (step, error) {
	s := step{path: path, mode: newMode}
	if target, err := filepath.EvalSymlinks(path); err == nil {
		s.path = target
	}
	switch info, err := os.Lstat(s.path); {
	case errors.Is(err, fs.ErrNotExist):
	case err != nil:
		return step{}, err
	case !info.Mode().IsRegular():
		return step{}, fmt.Errorf("%s is not a file", s.path)
	default:
		s.mode, s.exists = info.Mode().Perm(), true
	}
	return s, makeFolders(filepath.Dir(s.path))
}

// has tells whether the file already holds the text.
func (s *step) has(text []byte) bool {
	if info, err := os.Stat(s.path); err != nil || info.Size() != int64(len(text)) {
		return false
	}
	return readBack(s.path, text) == nil
}

// prepare lays the new text and the old file down beside the file.
func (s *step) prepare(text []byte) (err error) {
	s.text = text
	if s.fresh, err = writeBeside(s.path, text, s.mode); err != nil || !s.exists {
		return err
	}
	if err = errors.Join(os.Chmod(s.fresh, s.mode), s.keep()); err != nil {
		return errors.Join(err, os.Remove(s.fresh))
	}
	return nil
}

// keep gives the old file a second name, or copies it where the file system has no links.
func (s *step) keep() error {
	name := s.fresh + keptExt
	if err := os.Link(s.path, name); err == nil {
		s.kept = name
		return nil
	}
	old, err := os.ReadFile(s.path)
	if err != nil {
		return err
	}
	s.kept, err = writeBeside(s.path, old, s.mode)
	return err
}

// swap puts the new file in place.
func (s *step) swap() error {
	if err := os.Rename(s.fresh, s.path); err != nil {
		return err
	}
	s.fresh, s.swapped = "", true
	return nil
}

// takeAway removes a file, but keeps it under another name until the whole set is in place.
func takeAway(path string) (step, error) {
	if _, err := os.Lstat(path); err != nil {
		return step{}, err
	}
	kept, err := writeBeside(path, nil, newMode)
	if err != nil {
		return step{}, err
	}
	if err := os.Rename(path, kept); err != nil {
		return step{}, errors.Join(err, os.Remove(kept))
	}
	return step{path: path, kept: kept, swapped: true}, nil
}

// finish removes the second names, and with undo brings the old state back.
func (s *step) finish(undo bool) error {
	var errs []error
	if s.fresh != "" {
		errs = append(errs, os.Remove(s.fresh))
	}
	switch {
	case undo && s.swapped && s.kept != "":
		errs = append(errs, os.Rename(s.kept, s.path))
		if err := os.Remove(s.kept); !errors.Is(err, fs.ErrNotExist) { // a rename from one name of a file to another does nothing
			errs = append(errs, err)
		}
	case undo && s.swapped:
		errs = append(errs, os.Remove(s.path))
	case s.kept != "":
		errs = append(errs, os.Remove(s.kept))
	}
	return errors.Join(errs...)
}

// writeBeside writes text to a new file in path's folder, flushes it to disk, reads it back and gives its name; the file
// is gone again if anything fails.
func writeBeside(path string, text []byte, mode fs.FileMode) (string, error) {
	tmp, err := temporary(filepath.Dir(path), mode)
	if err != nil {
		return "", &fs.PathError{Op: "write", Path: path, Err: display.Cause(err)} // the name of the temporary file tells nobody anything
	}
	name := tmp.Name()
	_, err = tmp.Write(text)
	err = errors.Join(err, tmp.Sync(), tmp.Close())
	if err == nil {
		err = readBack(name, text)
	}
	if err != nil {
		return "", errors.Join(fmt.Errorf("%s: %w", path, err), os.Remove(name))
	}
	return name, nil
}

func readBack(path string, want []byte) error {
	got, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	if !bytes.Equal(got, want) {
		return fmt.Errorf("%s: what was written is not what is read back", path)
	}
	return nil
}
