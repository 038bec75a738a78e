package adapter

import (
	"context"
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"sync"
	"time"
)

const buildTimeout = 20 * time.Minute

// Build checks that the needed programs are installed and runs the build command. After a success it does nothing.
func (a *Adapter) Build(ctx context.Context) error {
	a.building.Lock()
	defer a.building.Unlock()
	if a.built {
		return nil
	}
	if mentions("{build}", append(a.Server.commands(), a.build, a.client)...) {
		var err error
		if a.buildDir, err = claimBuildDir(a.Dir); err != nil {
			return fmt.Errorf("adapter %s: cannot create its build folder: %w", a.Name, err)
		}
	}
	if err := a.findPrograms(); err != nil {
		return err
	}
	if len(a.build) > 0 {
		if err := a.runBuild(ctx); err != nil {
			return err
		}
	}
	a.built = true
	return nil
}

func (a *Adapter) runBuild(ctx context.Context) error {
	// Builds take turns, because some write into the adapter's own folder.
	folder, err := os.Open(a.Dir)
	if err != nil {
		return err
	}
	defer closeAll(folder)
	for !tryLock(folder) {
		if err := sleep(ctx, 20*time.Millisecond); err != nil {
			return err
		}
	}
	limited, cancel := context.WithTimeoutCause(ctx, buildTimeout, fmt.Errorf("did not finish within %v", buildTimeout))
	defer cancel()
	output, err := run(limited, a.command(a.build, nil))
	if err != nil && ctx.Err() == nil {
		return &Error{Adapter: a.Name, Process: "the build", Problem: err.Error(), Stderr: output}
	}
	return ctx.Err()
}

// buildDirs holds the locks of this process's build folders until it exits.
var buildDirs = struct {
	sync.Mutex
	open map[string]*os.File
}{open: map[string]*os.File{}}

// claimBuildDir returns the first of an adapter's cache folders that no other dlock is using.
// With a shared one, a build would replace the files that another dlock is running.
func claimBuildDir(adapterDir string) (string, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	sum := sha256.Sum256([]byte(adapterDir))
	base := filepath.Join(cache, "dlock", "adapters", fmt.Sprintf("%x", sum[:8]))
	buildDirs.Lock()
	defer buildDirs.Unlock()
	for i := 0; ; i++ {
		dir := filepath.Join(base, strconv.Itoa(i))
		if err := os.MkdirAll(dir, 0o755); err != nil {
			return "", err
		}
		if buildDirs.open[dir] != nil {
			return dir, nil
		}
		f, err := os.OpenFile(dir+".lock", os.O_CREATE|os.O_RDWR, 0o644)
		if err != nil {
			return "", err
		}
		if tryLock(f) {
			buildDirs.open[dir] = f
			return dir, nil
		}
		closeAll(f)
	}
}

func sleep(ctx context.Context, d time.Duration) error {
	select {
	case <-time.After(d):
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}
