package search

import (
	"bytes"
	"context"
	"errors"
	"reflect"
	"testing"

	"dlock/audit"
	"dlock/engine"
)

func withJobs(t *testing.T, p *engine.Program, limit, jobs int) *Search {
	t.Helper()
	s, err := New(p, limit)
	if err != nil {
		t.Fatal(err)
	}
	s.Jobs(jobs)
	return s
}

func TestJobsChangeNoAnswer(t *testing.T) {
	p := yardstick(3, 30, 30, engine.FencingOff)
	states := run(t, p).States
	for _, limit := range []int{0, states / 2, states - 1, states} {
		var want []any
		for _, jobs := range []int{1, 2, 9} {
			s := withJobs(t, p, limit, jobs)
			r, stop := s.Run(context.Background())
			m, err := s.Smallest(audit.StaleWrite)
			if err != nil || errors.Is(stop, ErrLimit) != (0 < limit && limit < states) {
				t.Fatal(limit, jobs, stop, err)
			}
			if got := []any{r.Classes, r.Smallest, r.States, m}; want == nil {
				want = got
			} else if !reflect.DeepEqual(got, want) {
				t.Errorf("limit %d: %d jobs give another answer than one", limit, jobs)
			}
		}
	}
}

func TestStatesOfInterruptedJobsResume(t *testing.T) {
	p := yardstick(3, 200, 200, engine.FencingOff)
	want := run(t, p)
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	var during, after bytes.Buffer
	s := withJobs(t, p, 0, 2)
	s.alone = seenEvery / 2
	s.Keep(func() {
		if err := s.SaveStates(&during); err != nil {
			t.Error(err)
		}
		cancel()
	})
	partial, err := s.Run(ctx)
	if err := s.SaveStates(&after); err != nil {
		t.Fatal(err)
	}
	if err != nil && !errors.Is(err, context.Canceled) || partial.Members.Cmp(want.Members) > 0 {
		t.Fatal(partial, err)
	}
	for _, c := range partial.Classes {
		checkMember(t, 0, p, c, func() (Member, error) { return s.Class(c) })
	}
	for _, saved := range [][]byte{during.Bytes(), after.Bytes()} {
		s := withJobs(t, p, 0, 2)
		s.LoadStates(saved)
		if got, err := s.Run(context.Background()); err != nil || !reflect.DeepEqual(got.Classes, want.Classes) {
			t.Errorf("the resumed search gives another answer: %v", err)
		}
	}
}
