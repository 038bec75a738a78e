//go:build unix

package cli

import (
	"bytes"
	"errors"
	"io"
	"os"
	"strings"
	"syscall"
	"testing"
	"time"

	"dlock/internal/testutil/effort"
)

// interrupting interrupts this process while its text is read, and lets the command wait for longer than patience.
type interrupting struct{ text io.Reader }

func (r interrupting) Read(p []byte) (int, error) {
	n, err := r.text.Read(p)
	if errors.Is(err, io.EOF) {
		if err := syscall.Kill(os.Getpid(), syscall.SIGINT); err != nil {
			return n, err
		}
		time.Sleep(patience + 300*time.Millisecond)
	}
	return n, err
}

// An interrupt is answered at once, and what was cut off prints no result.
func TestInterruptedCommandsPrintNoResult(t *testing.T) {
	effort.Slow(t, "it waits for the patience of seven commands")
	for _, command := range []string{"check", "fmt", "list", "run", "why", "explore", "sweep"} {
		var out, err bytes.Buffer
		in := interrupting{strings.NewReader("at  0  A acquire ttl 5\n")}
		code := Main([]string{command, "-"}, Streams{In: in, Out: &out, Err: &err, Env: func(string) (string, bool) { return "", false }})
		want := "dlock: " + cutShort + "\n"
		if code != int(inconclusive) || out.Len() > 0 || err.String() != want {
			t.Errorf("dlock %s ends with %d, prints %q and says %q", command, code, out.String(), err.String())
		}
	}
}
