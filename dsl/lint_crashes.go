package dsl

import (
	"fmt"
	"math"
	"slices"

	"dlock/internal/source/duration"
)

// crash is a client's own crash, at a tick of the steps that it is compared with: those of the schedule, or of a block.
type crash struct {
	t    int64
	said int64 // the tick that its line gives
	step *Step
}

// afterCrash suspects steps of a client that surely come after its own crash, in every run that they belong to.
func (c *checker) afterCrash(runs []*scope) {
	if len(runs) == 0 || len(c.scopes) > 1 && len(runs) < len(c.scopes)-1 {
		return // a sweep or a family may move the crash
	}
	w := &afterlife{dropped: map[*Step]int{}, by: map[*Step]crash{}}
	for _, sc := range runs {
		w.ev = &guess{c: c, scope: sc, lets: map[string]int64{}}
		of := map[string][]*Step{}
		for _, s := range c.roots(sc) {
			if who := s.Actor.Client; who != "" && !c.mentioned[who] && s.Verb != Cut && s.Verb != Heal {
				of[who] = append(of[who], s)
			}
		}
		for _, steps := range of {
			w.walk(steps, crash{t: math.MaxInt64})
		}
	}
	top := map[*Step]bool{}
	for s := range WalkSteps(c.script.Steps...) {
		top[s] = true
	}
	for s := range c.script.AllSteps() {
		in := 1
		if top[s] {
			in = len(runs)
		}
		if w.dropped[s] == 0 || w.dropped[s] < in {
			continue
		}
		by, sign := w.by[s], ""
		if by.step.When.Kind == After {
			sign = "+"
		}
		why, hint := "does not restart before this line", "delete the line, or let it come back with `restart` after the crash"
		if s.When.Kind == After {
			why, hint = "a block does not go on after a restart", "delete the line, or write it with `at` after a `restart`"
		}
		c.fault(CodeAfterCrash, s.Span, quote(s.Actor.Client)+" has crashed by then, so this line does nothing",
			fmt.Sprintf("It crashes at %s%s (line %d), and %s.", sign, duration.Format(by.said, c.script.Millis), by.step.Span.Start.Line, why), hint)
	}
}

// afterlife finds the steps that are dropped since their client has crashed. It only counts on what is sure: an outcome comes
// at the tick of its step or later, and may never come.
type afterlife struct {
	ev      *guess
	dropped map[*Step]int // in how many runs
	by      map[*Step]crash
}

// walk looks at steps of one client that count from the same tick. The crash before comes from outside of their block.
func (w *afterlife) walk(steps []*Step, before crash) {
	var crashes []crash
	var ups []revival
	for _, s := range steps {
		if s.When.Kind != After { // the lines of a block do not go on after a restart
			ups = append(ups, w.restarts(s)...)
		}
		if t := w.ev.earliest(s); s.Verb == Crash && s.Maybe == nil && s.When.K == nil && t != unknown {
			crashes = append(crashes, crash{t: t, said: t, step: s})
		}
	}
	for _, s := range steps {
		t := w.ev.earliest(s)
		if t == unknown || s.Verb == Restart {
			continue
		}
		last := t
		if s.When.K != nil {
			last = w.ev.value(s.When.To)
		}
		down, next := crash{t: math.MaxInt64}, before
		if before.t < t {
			down, next = before, crash{t: math.MaxInt64}
		}
		for _, c := range crashes {
			switch earlier := c.t < t || c.t == t && c.step.Row < s.Row; {
			case !earlier && c.t < next.t:
				next = c
			case earlier && c.t < down.t && last != unknown && !slices.ContainsFunc(ups, func(u revival) bool { return u.between(&c, last, s.Row) }):
				down = c
			}
		}
		if down.step != nil {
			w.dropped[s]++
			w.by[s] = down
			continue
		}
		if next.step != nil {
			next.t -= t // a block counts from the outcome
		}
		for _, o := range s.Outcomes {
			w.walk(o.Steps, next)
		}
	}
}

// revival is a restart of a client that may come in the ticks from lo to hi.
type revival struct {
	lo, hi int64
	row    int // of a line that is taken at one tick, else 0
}

// between tells whether the restart may come after a crash and before a line of a row that is taken at a tick.
func (u *revival) between(c *crash, t int64, row int) bool {
	afterCrash := u.hi > c.t || u.hi == c.t && (u.row == 0 || u.row > c.step.Row)
	return afterCrash && (u.lo < t || u.lo == t && (u.row == 0 || u.row < row))
}

// restarts lists the restarts that a line and its blocks may bring.
func (w *afterlife) restarts(s *Step) []revival {
	lo := w.restart(s)
	switch {
	case lo == math.MaxInt64:
		return nil
	case s.Verb == Restart && s.When.Kind == At && w.ev.earliest(s) != unknown:
		return []revival{{lo, lo, s.Row}}
	}
	return []revival{{lo, math.MaxInt64, 0}}
}

// restart is the first tick at which a step or one in its blocks may restart the client, math.MaxInt64 if none does. A step
// whose tick is not known may come at any.
func (w *afterlife) restart(s *Step) int64 {
	first := int64(math.MaxInt64)
	if s.Verb == Restart {
		first = 0
	}
	for _, o := range s.Outcomes {
		for _, in := range o.Steps {
			first = min(first, w.restart(in))
		}
	}
	t := max(w.ev.earliest(s), 0)
	return t + min(first, math.MaxInt64-t)
}
