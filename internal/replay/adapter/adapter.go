// Package adapter runs the programs of a real lock: it reads an adapter's manifest, builds it, starts its servers
// and clients, and speaks the JSON-lines protocol.
//
// Every program runs under a supervisor, a copy of the current executable that ends the program and its
// descendants when dlock asks or dies. A context bounds only the start of a server or client: always close them.
package adapter

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"time"
)

// Adapter is a folder with a valid manifest. It is safe for concurrent use.
type Adapter struct {
	Dir                   string // absolute
	Name, Profile         string
	Settings              map[string]string
	Server                *ServerSpec   // nil for a lock without a server
	Tick, MinTTL, TTLStep time.Duration // 0 if the manifest has none

	// How long a client may take to answer hello, and a server to become ready.
	HelloTimeout, ReadyTimeout time.Duration

	needs         []need
	build, client []string

	building sync.Mutex
	built    bool
	buildDir string
	path     string // PATH for the adapter's programs

	probing sync.Mutex
	info    *Info
}

// Load reads the manifest in dir. It starts no program.
func Load(dir string) (*Adapter, error) {
	if err := supported(); err != nil {
		return nil, err
	}
	if filepath.Base(dir) == manifestName {
		dir = filepath.Dir(dir)
	}
	data, err := readManifest(dir)
	if err != nil {
		return nil, err
	}
	a, err := parseManifest(data)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", filepath.Join(dir, manifestName), err)
	}
	if a.Dir, err = filepath.Abs(dir); err != nil {
		return nil, err
	}
	a.Name = cmp.Or(a.Name, printable(filepath.Base(a.Dir)))
	a.HelloTimeout, a.ReadyTimeout = 15*time.Second, 90*time.Second
	return a, nil
}

func readManifest(dir string) ([]byte, error) {
	const hint = "an adapter is a folder with an " + manifestName + "; `dlock new NAME --adapter go|python|node` writes one"
	if info, err := os.Stat(dir); errors.Is(err, fs.ErrNotExist) || err == nil && !info.IsDir() {
		return nil, fmt.Errorf("there is no folder %q: %s", dir, hint)
	}
	name := filepath.Join(dir, manifestName)
	// Opening a named pipe would block.
	if info, err := os.Stat(name); errors.Is(err, fs.ErrNotExist) || err == nil && !info.Mode().IsRegular() {
		return nil, fmt.Errorf("there is no file %s: %s", name, hint)
	}
	f, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer closeAll(f)
	return io.ReadAll(io.LimitReader(f, maxManifest+1))
}

// closeAll closes what has no buffered writes to lose.
func closeAll(closers ...io.Closer) {
	for _, c := range closers {
		_ = c.Close()
	}
}
