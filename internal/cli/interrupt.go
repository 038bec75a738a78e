package cli

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"strings"
	"sync"
	"time"

	"dlock/audit"
	"dlock/internal/source/display"
	"dlock/internal/study"
)

const (
	// patience is how long an interrupted command may take to end by itself.
	patience = 700 * time.Millisecond
	// glance is how often an interrupted command is looked at.
	glance = 20 * time.Millisecond
)

// attention is what an interrupt finds. Parsing, compiling and printing a huge file do not look up, so the command runs
// beside the one who waits for it, and an interrupt leaves it behind. What must not be cut off holds it back: files that
// are being written, and the results of a search that was stopped.
type attention struct {
	mu   sync.Mutex
	held int
	left bool // the command has been left behind
}

// hold keeps an interrupt from leaving the command behind until release. It is false if that has happened.
func (h *attention) hold() bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	if !h.left {
		h.held++
	}
	return !h.left
}

func (h *attention) release() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.held--
}

// leave leaves the command behind, unless something holds it back.
func (h *attention) leave() bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.left = h.held == 0
	return h.left
}

func (h *attention) isHeld() bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.held > 0
}

// finish runs a command to its end. It is false if an interrupt came and the command was left behind.
func (a *app) finish(ctx context.Context, command func(context.Context) error) bool {
	ctx, interrupt := context.WithCancel(ctx)
	defer interrupt()
	go a.guardMemory(ctx, interrupt)
	done := make(chan struct{})
	go func() {
		defer close(done)
		defer func() {
			if fault := recover(); fault != nil {
				a.blame(fault, debug.Stack())
			}
		}()
		if err := command(ctx); err != nil {
			a.fail(err)
		}
	}()
	select {
	case <-done:
		return true
	case <-ctx.Done():
	}
	look := time.NewTicker(glance)
	defer look.Stop()
	said := false
	for heard, free := time.Now(), time.Now(); ; {
		select {
		case <-done:
			return true
		case <-look.C:
		}
		switch held := a.attention.isHeld(); {
		case held:
			if free = time.Now(); !said && time.Since(heard) > patience {
				said = true
				fmt.Fprintf(a.err, "dlock: stopping; a second interrupt ends it at once\n")
			}
		case time.Since(free) > patience && a.attention.leave():
			a.out.silent.Store(true)
			fmt.Fprintf(a.err, "dlock: %s\n", cutShort)
			a.err.silent.Store(true)
			a.end(inconclusive)
			return false
		}
	}
}

// searching is a search's progress. From its first step on the search looks up, and what it has found is worth printing.
func (a *app) searching(bar *progress) func(done, total int64) {
	var once sync.Once
	return func(done, total int64) {
		once.Do(func() { a.attention.hold() })
		bar.at(done, total)
	}
}

// cutOff returns the error for an interrupt among the runs and sweeps of a file. It sums up the sweep that was under way.
func cutOff(s *source, err error) error {
	var stopped *study.StoppedError
	if !errors.As(err, &stopped) {
		return failf(inconclusive, "%s: %s", display.Path(s.name), cutShort)
	}
	sw := stopped.Sweep
	lines := []string{fmt.Sprintf("%s: interrupted; %d of %d cells were run, and the rest is not known", display.Block(s.name, sw.Name), stopped.Done, sw.Cells)}
	for l := range audit.NumLaws {
		if n := sw.Broken[l]; n > 0 {
			lines = append(lines, fmt.Sprintf("%s is broken in %d of them", l, n))
		}
	}
	if sw.Limited > 0 {
		lines = append(lines, fmt.Sprintf("a limit was reached in %d of them", sw.Limited))
	}
	if len(lines) == 1 && stopped.Done > 0 {
		lines = append(lines, "none of them breaks a law")
	}
	for i := range sw.Claims {
		lines = append(lines, fmt.Sprintf("the claim on line %d fails in %d of them", sw.Claims[i].Expect.Span.Start.Line, sw.Claims[i].Broken))
	}
	return failf(inconclusive, "%s", strings.Join(lines, "\n  "))
}

// partial reports an interrupt after done of total things, and keeps the command alive to print those.
func (a *app) partial(done, total int, what string) {
	a.attention.hold()
	a.fail(failf(inconclusive, "interrupted; only %d of %d %s are shown", done, total, what))
}
