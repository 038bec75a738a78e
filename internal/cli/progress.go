package cli

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"dlock/internal/source/display"
)

const (
	// A command that has been silent for less than this needs no progress.
	progressAfter = time.Second
	progressEvery = 100 * time.Millisecond
)

// statusLine shows on a terminal how far a long command has come. A timer redraws it, so that it also moves during one long step.
// A nil statusLine shows nothing.
type statusLine struct {
	mu      sync.Mutex
	out     *sink
	columns int
	tasks   []*progress // the outermost first
	quiet   time.Time   // since when nothing else was printed
	shown   bool
	timer   *time.Timer
}

// progress is a task on the status line.
type progress struct {
	line        *statusLine
	began       time.Time
	describe    func(elapsed time.Duration) string
	done, total int64
}

// progress starts a task that counts things.
func (a *app) progress(what string) *progress {
	p := &progress{}
	p.describe = func(time.Duration) string {
		if p.total <= 1 {
			return ""
		}
		return fmt.Sprintf("%d of %d %s (%d %%)", p.done, p.total, what, int(100*float64(p.done)/float64(p.total)))
	}
	return a.status.start(p)
}

// task starts a task that describes itself.
func (a *app) task(describe func(elapsed time.Duration) string) *progress {
	return a.status.start(&progress{describe: describe})
}

func (l *statusLine) start(p *progress) *progress {
	if l == nil {
		return p
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	p.line, p.began = l, time.Now()
	if l.tasks = append(l.tasks, p); l.timer == nil {
		l.quiet, l.timer = p.began, time.AfterFunc(progressAfter, func() { l.draw(time.Now()) })
	} else {
		l.timer.Reset(progressEvery)
	}
	return p
}

// at may be called from several goroutines.
func (p *progress) at(done, total int64) {
	if p.line == nil {
		return
	}
	p.line.mu.Lock()
	defer p.line.mu.Unlock()
	p.done, p.total = done, total
}

// stop ends the task. It may be called twice.
func (p *progress) stop() {
	l := p.line
	if l == nil {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.tasks = slices.DeleteFunc(l.tasks, func(o *progress) bool { return o == p }); len(l.tasks) == 0 {
		l.erase()
	}
}

func (l *statusLine) draw(now time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.tasks) == 0 {
		return
	}
	l.timer.Reset(progressEvery)
	if now.Sub(l.quiet) < progressAfter {
		return
	}
	parts := []string{now.Sub(l.tasks[0].began).Round(time.Second).String()}
	for _, p := range l.tasks {
		elapsed := now.Sub(p.began)
		if text := p.describe(elapsed); text != "" && elapsed >= progressAfter {
			parts = append(parts, text)
		}
	}
	if len(parts) == 1 {
		parts = append(parts, "running")
	}
	// A line that wraps could not be redrawn.
	fmt.Fprintf(l.out, "\r%.*s\x1b[K", l.columns-1, strings.Join(parts, "  "))
	l.shown = true
}

// yield clears the line for other output.
func (l *statusLine) yield() {
	if l == nil {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.quiet = time.Now()
	l.erase()
}

func (l *statusLine) erase() {
	if l.shown {
		fmt.Fprint(l.out, "\r\x1b[K")
		l.shown = false
	}
}

// notice prints a line on standard error. It does not change the exit code.
func (a *app) notice(text string) { fmt.Fprintf(a.err, "dlock: %s\n", display.Text(text)) }
