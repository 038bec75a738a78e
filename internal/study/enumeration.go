package study

import (
	"fmt"
	"slices"
	"strings"

	"dlock/dsl"
	"dlock/internal/study/search"
)

// previewSlices is how many slices are inspected before a search. A later one that has to be enumerated is announced when it is reached.
const previewSlices = 256

// previewEnumeration says before the search starts if members will be enumerated, which can take far longer than merging states.
func (e *explorer) previewEnumeration() {
	for i := range e.claims {
		if c := &e.claims[i]; !countable(c) || c.expect.Law == "unfair" {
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
		e.announce("a client that waits while its own watchdog runs", 0)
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
	line := int(o.Line)
	if name, _, _ := strings.Cut(o.Setting, " "); name != "" {
		line = e.settingLine(name)
	}
	e.announce(o.What, line)
	return true
}

// settingLine returns the line of a setting, or else of the profile that implies it; 0 if the command line sets it.
func (e *explorer) settingLine(setting string) int {
	script := e.st.unit.Script
	settings := slices.Clone(script.Settings)
	for _, b := range script.Blocks {
		if b.Span.Start.Line == e.plan.Line {
			settings = append(settings, b.Settings...)
		}
	}
	for _, l := range script.Locks {
		settings = append(settings, l.Settings...)
	}
	slices.Reverse(settings)
	for _, name := range []string{setting, "profile"} {
		if slices.ContainsFunc(e.st.overrides, func(o string) bool { return strings.HasPrefix(o, name+"=") }) {
			return 0
		}
		if i := slices.IndexFunc(settings, func(s *dsl.Setting) bool { return s.Name == name }); i >= 0 {
			return settings[i].Span.Start.Line
		}
	}
	return 0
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
