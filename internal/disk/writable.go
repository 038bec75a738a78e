package disk

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"dlock/internal/source/display"
)

// SameFile tells whether two names are those of one file.
func SameFile(a, b string) bool {
	if filepath.Clean(a) == filepath.Clean(b) {
		return true
	}
	x, err1 := os.Stat(a)
	y, err2 := os.Stat(b)
	return err1 == nil && err2 == nil && os.SameFile(x, y)
}

// Writable tells why a file cannot be written, without the name of the file.
func Writable(path string) error {
	if path == "-" {
		return errors.New("a file name is needed here, and ./- names a file called -")
	}
	if target, err := filepath.EvalSymlinks(path); err == nil {
		path = target
	}
	switch info, err := os.Stat(path); {
	case err == nil && !info.Mode().IsRegular():
		return errors.New("it is not a file")
	case err != nil && !errors.Is(err, fs.ErrNotExist):
		return display.Cause(err)
	}
	dir := filepath.Dir(path)
	switch info, err := os.Stat(dir); {
	case errors.Is(err, fs.ErrNotExist):
		return fmt.Errorf("there is no folder %s", display.Path(dir))
	case err != nil:
		return display.Cause(err)
	case !info.IsDir():
		return fmt.Errorf("%s is not a folder", display.Path(dir))
	}
	return display.Cause(Probe(dir))
}

// Creatable tells why a file cannot be written whose folders are made if they are missing, without the name of the file.
func Creatable(path string) error {
	for {
		dir := filepath.Dir(path)
		info, err := os.Stat(dir)
		switch {
		case err == nil && !info.IsDir():
			return fmt.Errorf("%s is not a folder", display.Path(dir))
		case err == nil || dir == path:
			return Writable(path)
		}
		path = dir // what would be made in the folder above
	}
}
