package adapter

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// need is a program that an adapter requires.
type need struct {
	Program string   `json:"program"`
	Install string   `json:"install"`
	Search  []string `json:"search"` // patterns of folders to try after PATH
}

// MissingError says that a program which the manifest needs is not installed.
type MissingError struct{ Adapter, Program, Install string }

// Error says what to install.
func (e *MissingError) Error() string {
	text := fmt.Sprintf("adapter %s needs %s, which was not found", e.Adapter, printable(e.Program))
	if e.Install == "" {
		return text + "; install it and put it on PATH"
	}
	return text + "; to install it: " + printable(e.Install)
}

// findPrograms sets the adapter's PATH, and reports every missing program at once.
func (a *Adapter) findPrograms() error {
	a.path = os.Getenv("PATH")
	var missing []error
	for _, n := range a.needs {
		program := n.Program
		if strings.Contains(program, "/") {
			program = a.resolve(program)
		}
		if executable(program) {
			continue
		}
		if dir := a.search(n); dir != "" {
			a.path = strings.TrimSuffix(dir+":"+a.path, ":")
		} else {
			missing = append(missing, &MissingError{Adapter: a.Name, Program: n.Program, Install: n.Install})
		}
	}
	return errors.Join(missing...)
}

func (a *Adapter) search(n need) string {
	for _, pattern := range n.Search {
		dirs, _ := filepath.Glob(a.resolve(pattern)) // a malformed pattern matches nothing
		// The highest version comes first: 15 before 9.
		slices.SortFunc(dirs, func(x, y string) int { return cmp.Or(len(y)-len(x), strings.Compare(y, x)) })
		for _, dir := range dirs {
			if executable(filepath.Join(dir, n.Program)) {
				return dir
			}
		}
	}
	return ""
}

// resolve makes a path of the manifest absolute.
func (a *Adapter) resolve(path string) string {
	path = a.expand([]string{path}, nil)[0]
	if home, err := os.UserHomeDir(); err == nil && strings.HasPrefix(path, "~/") {
		return filepath.Join(home, path[2:])
	}
	if filepath.IsAbs(path) {
		return path
	}
	return filepath.Join(a.Dir, path)
}

func executable(program string) bool {
	_, err := exec.LookPath(program)
	return err == nil
}
