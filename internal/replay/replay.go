// Package replay runs a schedule on a real lock, in real time. The engine keeps the clients' rules and the resources, and its lock
// requests go to an adapter's processes.
//
// Reading order: check.go (what can be replayed), clock.go (time), cluster.go (processes), driver.go (the event loop), request.go and
// answer.go (the protocol), expiry.go and drift.go (dating answers), fault.go and message.go (faults), end.go.
package replay

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"strings"
	"time"

	"dlock/engine"
	"dlock/internal/replay/adapter"
	"dlock/internal/replay/proxy"
)

// Lock is an adapter that is built and ready. It is safe for concurrent use.
type Lock struct {
	Name, Library, Profile string
	Settings               map[string]string // of the model, over those of the profile
	Tokens                 bool              // grants have fencing tokens

	adapter *adapter.Adapter
	info    adapter.Info
	hang    time.Duration // after which a request that has no reason to block is an error
}

// Options configures a replay.
type Options struct {
	Tick  time.Duration // 0 for the adapter's; in a file with units, twice the tolerance
	Cold  bool          // skip the warm-up
	Cut   proxy.Mode
	Until engine.Tick // the last tick that a claim looks at
}

// Result is a replay that kept to its schedule.
type Result struct {
	Record    *engine.Record // the clients' side only
	Tick      time.Duration
	Tolerance time.Duration // in a file with units, how much later than recorded an event may have happened; else 0
	End       engine.Tick   // nothing is known about later ticks
	Notes     []string
}

// InconclusiveError reports an overrun or a failure of the infrastructure. It says nothing about the lock.
type InconclusiveError struct {
	Reason string
	Tick   time.Duration // of the last try
}

// Error implements error.
func (e *InconclusiveError) Error() string {
	return fmt.Sprintf("%s (last tried with --tick %v)", e.Reason, e.Tick)
}

// RefusedError reports a schedule that the adapter cannot replay.
type RefusedError struct{ Refusals []Refusal }

// Error implements error.
func (e *RefusedError) Error() string {
	lines := make([]string, len(e.Refusals))
	for i, r := range e.Refusals {
		lines[i] = r.String()
	}
	return strings.Join(lines, "\n")
}

const (
	maxTries    = 3
	hangTimeout = 5 * time.Second
)

// Open loads and builds the adapter in a folder, and asks for its capabilities.
func Open(ctx context.Context, dir string) (*Lock, error) {
	if runtime.GOOS == "windows" {
		return nil, errors.New("replays on a real lock need Unix signals, which Windows lacks; use WSL")
	}
	a, err := adapter.Load(dir)
	if err != nil {
		return nil, err
	}
	l := &Lock{Name: a.Name, Profile: a.Profile, Settings: a.Settings, adapter: a, hang: hangTimeout}
	if err := a.Build(ctx); err != nil {
		return nil, err
	}
	if l.info, err = a.Probe(ctx); err != nil {
		return nil, err
	}
	l.Library, l.Tokens = l.info.Library, l.info.Has("tokens")
	return l, nil
}

// Run replays a program on fresh servers and clients. It repeats an overrun with a doubled tick. Its error is a *RefusedError, an
// *InconclusiveError, an *adapter.Error or that of the context.
func (l *Lock) Run(ctx context.Context, p *engine.Program, o Options) (*Result, error) {
	if refusals := l.Check(p, o); len(refusals) > 0 {
		return nil, &RefusedError{refusals}
	}
	var notes []string
	for try, c := 1, l.clockFor(p, o.Tick); ; try++ {
		result, err := newDriver(l, p, o, c, try == 1).replay(ctx)
		switch {
		case ctx.Err() != nil:
			return nil, ctx.Err()
		case err == nil:
			result.Notes = append(notes, result.Notes...)
			return result, nil
		case errors.As(err, new(*adapter.Error)), errors.As(err, new(*RefusedError)):
			return nil, err
		case try == maxTries:
			return nil, &InconclusiveError{Reason: err.Error(), Tick: c.tick}
		}
		c.tick *= 2
		notes = append(notes, fmt.Sprintf("repeated with --tick %v: %v", c.tick, err))
	}
}
