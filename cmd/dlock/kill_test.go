//go:build unix

package main

import (
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"dlock/internal/testutil/effort"
)

// The program is killed at random moments while it writes. Every file is then the old one or the new one, whole, and the
// next run leaves nothing of its own behind.
func TestAKilledProgramLosesNoFile(t *testing.T) {
	effort.Slow(t, "it starts and kills dozens of processes")
	dlock, err := exec.LookPath("dlock")
	if err != nil {
		t.Fatal(err)
	}
	const kills = 12
	scripts := []string{"a.dlk", "b.dlk", "c.dlk"}
	goldens := []string{"golden/a.txt", "golden/b.txt", "golden/c.txt", "golden/a.trace", "golden/b.trace", "golden/c.trace"}
	const formed = "at 0 A acquire ttl 5\nat 2 A write \"x\"\n"
	put := func(dir, text string) {
		for _, s := range scripts {
			if err := os.WriteFile(filepath.Join(dir, s), []byte(text), 0o644); err != nil {
				t.Fatal(err)
			}
		}
	}
	tests := map[string]struct {
		args  []string
		write []string
		reset func(dir string, kill int) // makes that there is something to write
	}{
		"fmt -w": {[]string{"fmt", "-w", "."}, scripts, func(dir string, _ int) {
			put(dir, strings.Replace(formed, "at 2", "at   2", 1))
		}},
		"test --update": {[]string{"test", "--update", "."}, goldens, func(dir string, kill int) {
			put(dir, strings.Replace(formed, "x", string(rune('x'+kill%2)), 1))
		}},
		"shrink -o": {[]string{"shrink", "a.dlk", "--keep", "unlocked-write", "-o", "out"}, []string{"out"}, func(dir string, kill int) {
			put(dir, "at 0 A acquire ttl 5\nat 7 A write \""+string(rune('x'+kill%2))+"\"\n")
		}},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			rng := rand.New(rand.NewPCG(3, 4))
			start := func() *exec.Cmd {
				cmd := exec.Command(dlock, tt.args...) //nolint:noctx // it ends by itself or is killed
				cmd.Dir, cmd.Env = dir, append(os.Environ(), "CI=")
				if err := cmd.Start(); err != nil {
					t.Fatal(err)
				}
				return cmd
			}
			read := func() (texts []string) {
				for _, w := range tt.write {
					text, err := os.ReadFile(filepath.Join(dir, w))
					if err != nil {
						t.Fatal(err)
					}
					texts = append(texts, string(text))
				}
				return texts
			}
			finish := func() []string {
				if err := start().Wait(); err != nil {
					t.Fatal(err)
				}
				return read()
			}
			tt.reset(dir, 0)
			began := time.Now()
			versions := finish()
			took := time.Since(began)
			tt.reset(dir, 1)
			versions = append(versions, finish()...)
			tt.reset(dir, 0)
			versions = append(versions, read()...)
			for kill := range kills {
				tt.reset(dir, kill)
				cmd := start()
				time.Sleep(time.Duration(rng.Int64N(int64(3*took/2) + 1)))
				if err := cmd.Process.Kill(); err == nil {
					_ = cmd.Wait() // it was killed, or was done before
				}
				for i, text := range read() {
					if !slices.Contains(versions, text) {
						t.Fatalf("kill %d: %s is neither the old one nor the new one:\n%s", kill, tt.write[i], text)
					}
				}
			}
			finish()
			err := filepath.WalkDir(dir, func(path string, _ os.DirEntry, err error) error {
				if strings.HasPrefix(filepath.Base(path), ".dlock-") {
					t.Errorf("%s is left behind", path)
				}
				return err
			})
			if err != nil {
				t.Error(err)
			}
		})
	}
}
