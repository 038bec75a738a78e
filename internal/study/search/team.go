package search

import (
	"context"
	"sync"
	"sync/atomic"
)

// Helpers search the same family as the main worker, in other orders, and share its table. Nobody waits or hands out work: two workers
// that meet in a state take its branches from opposite ends, and each finds the other's results. The answer is always the main
// worker's, so it does not depend on timing.

// maxWorkers is how many workers a node can name.
const maxWorkers = 8

// soloStates is how many states a search visits before helpers are worth starting.
const soloStates = 32

type team struct {
	sync.WaitGroup
	dismissed atomic.Bool
}

func (t *team) err() error {
	if t.dismissed.Load() {
		return context.Canceled
	}
	return nil
}

// Jobs lets the next runs use up to n goroutines.
func (s *Search) Jobs(n int) { s.jobs = min(n, maxWorkers) }

func (s *Search) startHelpers() {
	if s.helpers <= 0 {
		return
	}
	s.team = &team{}
	for i := range s.helpers {
		h := newWorker(s.table, s.limit)
		h.worker, h.team, h.p, h.bound, h.apart, h.deepest, h.seen, h.stop = i+1, s.team, s.p, s.bound, s.apart, s.deepest, s.seen, s.team.err
		s.team.Go(func() {
			// A helper leaves the state of an error or a panic unfinished, so the main worker gets there too and reports it.
			defer func() { _ = recover() }()
			h.begin()
			h.start()
			h.walk(h.root, 0)
		})
	}
}

func (s *Search) stopHelpers() {
	if s.helpers = 0; s.team != nil {
		s.team.dismissed.Store(true)
		s.team.Wait()
	}
}

// reversed reports whether the worker takes the branches of its present state from the last to the first. The first helper always does,
// and each other one at depths of its own.
func (s *Search) reversed() bool { return s.worker > 0 && (s.worker-1)>>(s.depth%3)&1 == 0 }
