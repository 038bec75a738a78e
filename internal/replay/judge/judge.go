// Package judge replays the runs of a script on a real lock, and judges them by what the clients saw. Its results have the types of a
// simulation, so the reports are shared.
package judge

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime"
	"runtime/debug"
	"sync"

	"dlock/engine"
	"dlock/internal/replay"
	"dlock/internal/replay/adapter"
	"dlock/internal/study"
)

// Replayer runs programs on a lock. *replay.Lock implements it.
type Replayer interface {
	Check(p *engine.Program, o replay.Options) []replay.Refusal
	Run(ctx context.Context, p *engine.Program, o replay.Options) (*replay.Result, error)
}

// Options applies to all replays of a Judge.
type Options struct {
	Replay replay.Options
	Jobs   int  // replays at a time; 0 is two for each core, since they mostly sleep
	Strict bool // a broken safety law is a failure too, and needs confirming
}

// Judge judges scripts on one lock.
type Judge struct {
	Name, Library string

	lock               Replayer
	profile            string
	settings           map[string]string
	tokens, serverless bool
	options            Options
}

// Open builds and probes the adapter in dir.
func Open(ctx context.Context, dir string, o Options) (*Judge, error) {
	l, err := replay.Open(ctx, dir)
	if err != nil {
		return nil, err
	}
	j := &Judge{Name: l.Name, Library: cmp.Or(l.Library, l.Name), lock: l, profile: l.Profile, settings: l.Settings, tokens: l.Tokens, options: o}
	manifest, err := adapter.Load(dir)
	if err != nil {
		return nil, err
	}
	j.serverless = manifest.Server == nil
	if _, err := j.defaults(true); err != nil {
		return nil, fmt.Errorf("%s: %w", dir, err)
	}
	return j, nil
}

// Replay runs the plans side by side and calls each with their results, in order, until it returns false. An error is the adapter's
// misbehaviour. Replay returns only when every process has ended, with ctx's error. Nil plans are left out.
func (j *Judge) Replay(ctx context.Context, plans []*Plan, each func(i int, file *study.File, err error) bool) error {
	var workers sync.WaitGroup
	defer workers.Wait()
	work, cancel := context.WithCancel(ctx)
	defer cancel()
	queue := pending(plans)
	for range min(len(queue), cmp.Or(j.options.Jobs, min(2*runtime.GOMAXPROCS(0), maxDefaultJobs))) {
		workers.Go(func() {
			for b := range queue {
				j.finish(work, b)
			}
		})
	}
	for i, p := range plans {
		if p == nil {
			continue
		}
		file, err := p.wait()
		if ctx.Err() != nil || !each(i, file, err) {
			break
		}
	}
	return ctx.Err()
}

// maxDefaultJobs bounds the memory of the servers on a machine with many cores.
const maxDefaultJobs = 16

// pending returns a closed channel with the blocks to replay.
func pending(plans []*Plan) <-chan *block {
	var blocks []*block
	for _, p := range plans {
		if p == nil {
			continue
		}
		for _, b := range p.blocks {
			if b.result.NotRun == nil {
				b.running.Add(1)
				blocks = append(blocks, b)
			}
		}
	}
	queue := make(chan *block, len(blocks))
	for _, b := range blocks {
		queue <- b
	}
	close(queue)
	return queue
}

// finish replays a block and stores its result.
func (j *Judge) finish(ctx context.Context, b *block) {
	defer b.running.Done()
	defer func() {
		if fault := recover(); fault != nil {
			b.err = &study.FaultError{Value: fault, Stack: debug.Stack()}
		}
	}()
	r, err := j.confirmed(ctx, b.Prepared)
	var refused *replay.RefusedError
	var misbehaved *adapter.Error
	switch {
	case err == nil:
		b.result.Run = r
	case errors.As(err, &refused):
		b.refuse(refused.Refusals)
	case errors.As(err, &misbehaved):
		b.err = err
	default:
		b.skip(err.Error())
		b.result.NotRun.Inconclusive = true
	}
}

// confirmed replays a run, and a second time if it fails. Only what fails twice is a failure.
func (j *Judge) confirmed(ctx context.Context, p *study.Prepared) (*study.Run, error) {
	first, err := j.once(ctx, p)
	if err != nil || !first.Failed() && !j.unsafe(first) {
		return first, err
	}
	second, err := j.once(ctx, p)
	if err != nil {
		return nil, fmt.Errorf("the replay that was to confirm a failure did not finish: %w", err)
	}
	doubt := "a safety law was broken"
	first.Real.Confirmed = j.unsafe(first) && j.unsafe(second)
	for i := range first.Claims {
		switch c, again := &first.Claims[i], &second.Claims[i]; {
		case c.Failed() && again.Failed():
			first.Real.Confirmed = true
		case c.Failed() || again.Failed():
			doubt = fmt.Sprintf("`%s` on line %d failed (%s)", c.Expect.Source, c.Expect.Span.Start.Line, cmp.Or(c.Got, c.Vacuous, again.Got, again.Vacuous))
			*c = study.Claim{Expect: c.Expect, Event: engine.None, Unjudged: "it failed in only one of two replays"}
		}
	}
	if !first.Real.Confirmed {
		return nil, errors.New(doubt + " in only one of two replays")
	}
	return first, nil
}

func (j *Judge) unsafe(r *study.Run) bool { return j.options.Strict && !r.Audit.Clean() }

func (j *Judge) optionsFor(p *study.Prepared) replay.Options {
	o := j.options.Replay
	o.Until = p.Until
	return o
}

func (j *Judge) once(ctx context.Context, p *study.Prepared) (*study.Run, error) {
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	res, err := j.lock.Run(ctx, p.Program, j.optionsFor(p))
	if err != nil {
		return nil, err
	}
	if res.Record.Limit != engine.NoLimit {
		return nil, errors.New("a limit was reached; what comes after is not known")
	}
	tolerance := engine.Tick(res.Tolerance.Milliseconds())
	rep, laws := observe(res.Record, j.tokens, tolerance)
	on := &study.Real{Adapter: j.Name, Library: j.Library, TickMillis: res.Tick.Milliseconds(), Tolerance: tolerance,
		Tokens: j.tokens, Serverless: j.serverless, Laws: laws, Notes: res.Notes}
	if model := engine.Run(p.Program); model.Limit == engine.NoLimit {
		on.Model, on.Difference = "the simulation", firstDifference(model, res.Record, res.End, tolerance)
		on.OutcomeDifference = firstDifference(model, res.Record, res.End, engine.Forever)
		if p.Profile != "" {
			on.Model = "profile " + p.Profile
		}
	}
	return p.Judge(res.Record, rep, on), nil
}
