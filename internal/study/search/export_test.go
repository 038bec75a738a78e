package search

import (
	"context"

	"dlock/engine"
	"dlock/internal/sim/walkhook"
)

// Classes counts a family with jobs workers, with or without the reductions by symmetry and by independence.
func Classes(p *engine.Program, reduced bool, jobs int) ([]Class, error) {
	s, err := New(p, 20_000)
	if err != nil {
		return nil, err
	}
	if s.jobs, s.alone, s.apart = jobs, 1, !reduced; !reduced {
		s.mon.laws.Reduce(walkhook.ReduceNone)
	}
	r, err := s.Run(context.Background())
	if err != nil {
		return nil, err
	}
	return r.Classes, nil
}
