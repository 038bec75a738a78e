package adapter

import (
	"crypto/rand"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
)

// tempRoot is the parent of temporary folders. A cleaner process removes it at the end of a pipe that dlock
// and the supervisors hold open: after the last program that could write there, however dlock ends.
type tempRoot struct {
	path    string
	pipe    *os.File
	cleaner *exec.Cmd
	users   int
}

var tempRoots = struct {
	sync.Mutex
	in map[string]*tempRoot
}{in: map[string]*tempRoot{}}

type tempDir struct {
	path   string
	root   *tempRoot
	remove func()
}

// TempDir creates a temporary folder that is removed by remove, or when dlock dies.
func TempDir() (dir string, remove func(), err error) {
	d, err := newTempDir(false)
	if err != nil {
		return "", nil, err
	}
	return d.path, d.remove, nil
}

func newTempDir(nobody bool) (_ *tempDir, err error) {
	defer func() {
		if err != nil {
			err = fmt.Errorf("cannot create a temporary folder: %w", err)
		}
	}()
	base, err := filepath.Abs(os.TempDir())
	if err != nil {
		return nil, err
	}
	if nobody && !openToAll(base) {
		base = "/tmp"
	}
	root, err := acquireRoot(base)
	if err != nil {
		return nil, err
	}
	d := &tempDir{root: root}
	d.remove = sync.OnceFunc(func() {
		_ = removeTree(d.path) // the cleaner tries again
		root.release()
	})
	if d.path, err = os.MkdirTemp(root.path, ""); err == nil && nobody {
		err = os.Chown(d.path, nobodyID, nobodyID)
	}
	if err != nil {
		d.remove()
		return nil, err
	}
	return d, nil
}

func acquireRoot(base string) (*tempRoot, error) {
	tempRoots.Lock()
	defer tempRoots.Unlock()
	if r := tempRoots.in[base]; r != nil {
		r.users++
		return r, nil
	}
	end, pipe, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	defer closeAll(end)
	// The cleaner starts first, so the folder never exists without it.
	r := &tempRoot{path: filepath.Join(base, "dlock-"+rand.Text()[:13]), pipe: pipe, users: 1}
	r.cleaner = helper(cleanerName, r.path)
	r.cleaner.Stdin = end
	if err = r.cleaner.Start(); err == nil {
		err = os.Mkdir(r.path, 0o700)
	}
	if err == nil {
		err = os.Chmod(r.path, 0o711) // an unprivileged server passes through
	}
	if err != nil {
		r.close()
		return nil, err
	}
	tempRoots.in[base] = r
	return r, nil
}

func (r *tempRoot) release() {
	tempRoots.Lock()
	defer tempRoots.Unlock()
	if r.users--; r.users == 0 {
		delete(tempRoots.in, filepath.Dir(r.path))
		r.close()
	}
}

func (r *tempRoot) close() {
	closeAll(r.pipe)
	if r.cleaner.Wait() != nil {
		_ = os.Remove(r.path)
	}
}

// openToAll reports whether every user can reach dir.
func openToAll(dir string) bool {
	info, err := os.Stat(dir)
	return err == nil && info.Mode()&0o001 != 0 && (dir == filepath.Dir(dir) || openToAll(filepath.Dir(dir)))
}

// removeTree is os.RemoveAll that also removes read-only folders.
func removeTree(dir string) error {
	if os.RemoveAll(dir) == nil {
		return nil
	}
	_ = filepath.WalkDir(dir, func(path string, entry fs.DirEntry, _ error) error {
		if entry != nil && entry.IsDir() {
			_ = os.Chmod(path, 0o700)
		}
		return nil
	})
	return os.RemoveAll(dir)
}
