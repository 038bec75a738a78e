package study

import (
	"fmt"
	"slices"

	"dlock/engine"
	"dlock/internal/study/search"
)

// previewSlices is how many slices are inspected before a search. A later one that has to be enumerated is announced when it is reached.
const previewSlices = 256

// previewEnumeration says before the search starts if members will be enumerated, which can take far longer than merging states.
func (e *explorer) previewEnumeration() {
	for i := range e.claims {
		if c := &e.claims[i]; !countable(c) {
			e.announce("`"+c.expect.Source+"`", c.expect.Span.Start.Line)
			return
		}
	}
	s := newSlicer(e.plan, nil, false, anyNumber)
	for _, slice := range e.mine[:min(len(e.mine), previewSlices)] {
		if e.announceObstacle(s, slice) {
			return
		}
	}
}

// explainEnumeration announces why the search refused a slice. One cause shows only during the search.
func (e *explorer) explainEnumeration(s *slicer, slice int64) {
	if !e.announceObstacle(s, slice) {
		p := s.program(slice)
		waits := slices.IndexFunc(p.Steps, func(s engine.Step) bool { return s.Retry > 0 || s.Wait })
		e.announce("a wait that the horizon leaves undecided", int(p.Source(p.Steps[waits].Line).Line))
	}
}

// announceObstacle reports whether a slice uses something that prevents merging, and announces it.
func (e *explorer) announceObstacle(s *slicer, slice int64) bool {
	prog := s.program(slice)
	if prog == nil {
		return false // the search reports the error
	}
	o := search.ObstacleOf(prog)
	if o.What == "" {
		return false
	}
	e.announce(o.What, int(o.Line))
	return true
}

// announce gives the first reason for enumerating a block.
func (e *explorer) announce(what string, line int) {
	e.announced.Do(func() {
		where := e.st.unit.Script.File
		if line > 0 {
			where += fmt.Sprintf(":%d", line)
		}
		members := "members"
		if e.plan.Name != "" {
			members = fmt.Sprintf("the members of %q", e.plan.Name)
		}
		e.notice(fmt.Sprintf("%s: %s prevents state merging, so %s are run one by one", where, what, members))
	})
}
