package disk

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"dlock/internal/testutil/effort"
)

// writerEnv names the folder in which this binary, run again, writes until it is killed.
const writerEnv = "DLOCK_TEST_WRITER"

const (
	writerFiles = 3
	writerSize  = 20_000
)

func TestMain(m *testing.M) {
	if dir := os.Getenv(writerEnv); dir != "" {
		writeForEver(dir)
	}
	os.Exit(m.Run())
}

// writerText is one of the two texts that a file of the writer has.
func writerText(file, turn int) []byte {
	return bytes.Repeat([]byte{byte('a' + 2*file + turn%2)}, writerSize)
}

func writerName(dir string, file int) string { return filepath.Join(dir, fmt.Sprintf("%d.txt", file)) }

func writerSet(dir string, turn int) []File {
	set := make([]File, writerFiles)
	for i := range set {
		set[i] = File{writerName(dir, i), writerText(i, turn)}
	}
	return set
}

func writeForEver(dir string) {
	for turn := 0; ; turn++ {
		if _, err := Replace(writerSet(dir, turn), nil); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		if turn == 0 {
			fmt.Println("writing")
		}
	}
}

// A process that replaces files without end is killed again and again. Meanwhile and afterwards each file is the old one
// or the new one, whole, and the next write leaves nothing else in the folder.
func TestAKilledWriterLosesNothing(t *testing.T) {
	effort.Unix(t, "signals")
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	if _, err := Replace(writerSet(dir, 0), nil); err != nil {
		t.Fatal(err)
	}
	whole := func(when string) {
		for i := range writerFiles {
			got, err := os.ReadFile(writerName(dir, i))
			if err != nil || !bytes.Equal(got, writerText(i, 0)) && !bytes.Equal(got, writerText(i, 1)) {
				t.Fatalf("%s: file %d is neither the old one nor the new one: %d bytes, %v", when, i, len(got), err)
			}
		}
	}
	rng := rand.New(rand.NewPCG(1, 2))
	leftBehind := 0
	for kill := range 50 {
		cmd := exec.Command(self, "-test.run=^$") //nolint:noctx // it is killed below
		cmd.Env = append(os.Environ(), writerEnv+"="+dir)
		var errs bytes.Buffer
		cmd.Stderr = &errs
		out, err := cmd.StdoutPipe()
		if err != nil {
			t.Fatal(err)
		}
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		if _, err := out.Read(make([]byte, 8)); err != nil {
			t.Fatalf("the writer does not write: %v %s", err, errs.String())
		}
		for end := time.Now().Add(time.Duration(rng.IntN(10_000)) * time.Microsecond); time.Now().Before(end); {
			whole("while it writes")
		}
		if err := cmd.Process.Kill(); err != nil {
			t.Fatal(err)
		}
		if err := cmd.Wait(); err == nil || strings.HasPrefix(err.Error(), "exit") {
			t.Fatalf("the writer ended by itself: %v %s", err, errs.String())
		}
		whole(fmt.Sprintf("after kill %d", kill))
		leftBehind += strays(t, dir)
		if kill%2 == 1 { // after every other kill the next writer is the one that tidies
			continue
		}
		if _, err := Replace(writerSet(dir, kill), nil); err != nil {
			t.Fatal(err)
		}
		if n := strays(t, dir); n > 0 {
			if entries, err := os.ReadDir(dir); err == nil {
				t.Fatalf("the next write leaves %d more files: %v", n, entries)
			}
		}
	}
	if leftBehind == 0 {
		t.Error("no kill came while something was being written: this shows nothing")
	}
}

// strays counts what else is in the folder.
func strays(t *testing.T, dir string) int {
	t.Helper()
	entries, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	return len(entries) - writerFiles
}
