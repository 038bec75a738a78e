package cli

import (
	"fmt"
	"sync"
	"time"

	"dlock/internal/source/display"
)

const (
	// A command that is done sooner than this needs no progress.
	progressAfter = time.Second
	progressEvery = 100 * time.Millisecond
)

// progress shows on a terminal how far a long command has come; elsewhere it shows nothing.
type progress struct {
	mu    sync.Mutex
	out   *sink // nil: nowhere
	what  string
	next  time.Time
	shown bool
}

func (a *app) progress(what string) *progress {
	p := &progress{what: what, next: time.Now().Add(progressAfter)}
	if isTerminal(a.errFile) {
		p.out = a.err
	}
	return p
}

// at may be called from several goroutines.
func (p *progress) at(done, total int64) {
	p.show(func() string {
		return fmt.Sprintf("%d of %d %s (%d %%)", done, total, p.what, int(100*float64(done)/float64(max(total, 1))))
	})
}

// show redraws the line if it is due.
func (p *progress) show(line func() string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.out == nil {
		return
	}
	now := time.Now()
	if now.Before(p.next) {
		return
	}
	p.next, p.shown = now.Add(progressEvery), true
	fmt.Fprintf(p.out, "\r%s\x1b[K", line())
}

// stop clears the line. It may be called twice.
func (p *progress) stop() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.shown {
		fmt.Fprint(p.out, "\r\x1b[K")
		p.shown = false
	}
}

// notice prints a line on standard error, in place of any progress line. It does not change the exit code.
func (a *app) notice(text string) {
	erase := ""
	if isTerminal(a.errFile) {
		erase = "\r\x1b[K"
	}
	fmt.Fprintf(a.err, "%sdlock: %s\n", erase, display.Text(text))
}
