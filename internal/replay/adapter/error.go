package adapter

import (
	"fmt"
	"strconv"
	"strings"
	"sync"
	"unicode"
)

// Error is the misbehaviour of an adapter's build or client. A server's failure is an ordinary error,
// because another try may succeed.
type Error struct {
	Adapter string
	Process string // "client A"
	Problem string // "exited with status 1"
	Stderr  string // the last lines
}

// Error returns the problem and the end of stderr.
func (e *Error) Error() string {
	return fmt.Sprintf("adapter %s: %s %s%s", e.Adapter, e.Process, e.Problem, quoteOutput("stderr", e.Stderr))
}

func quoteOutput(stream, text string) string {
	if text == "" {
		return ""
	}
	return "\n  the end of its " + stream + ":\n    " + strings.ReplaceAll(text, "\n", "\n    ")
}

const (
	tailBytes = 4 << 10
	tailLines = 20
	maxStderr = 16 << 20
)

// tail keeps the end of a program's output.
type tail struct {
	flooded chan struct{} // closed after maxStderr bytes

	mu    sync.Mutex
	end   []byte
	total int64
}

// Write never fails.
func (t *tail) Write(p []byte) (int, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.total <= maxStderr && t.total+int64(len(p)) > maxStderr {
		close(t.flooded)
	}
	t.total += int64(len(p))
	t.end = append(t.end, p[max(0, len(p)-tailBytes):]...)
	t.end = append(t.end[:0], t.end[max(0, len(t.end)-tailBytes):]...)
	return len(p), nil
}

// String returns the last lines, safe to print.
func (t *tail) String() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	lines := strings.Split(strings.TrimSpace(string(t.end)), "\n")
	lines = lines[max(0, len(lines)-tailLines):]
	for i, line := range lines {
		lines[i] = strings.TrimRight(printable(line), " ")
	}
	return strings.Join(lines, "\n")
}

// printable replaces the characters that would break a line or control a terminal.
func printable(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsGraphic(r) {
			return r
		}
		return ' '
	}, text)
}

// clip returns at most n characters of text, safe to print.
func clip(text string, n int) string {
	runes := []rune(printable(text))
	if len(runes) > n {
		return string(runes[:n]) + "..."
	}
	return string(runes)
}

// excerpt quotes the start of text.
func excerpt(text string) string {
	const size = 120
	more := ""
	if len(text) > size {
		text, more = text[:size], "..."
	}
	if text != printable(text) {
		return strconv.Quote(text) + more
	}
	return "`" + text + "`" + more
}
