package study

import (
	"slices"

	"dlock/dsl"
	"dlock/internal/source/edit"
)

// Guarded gives a script that differs in one thing: the resource looks at every write and effect when it lands,
// for those of some guards without a value that fit it. The script itself stays as it is.
func Guarded(s *dsl.Script, guards ...string) *dsl.Script {
	return edit.Steps(s, func(step *dsl.Step) {
		for _, g := range guards {
			if step.Verb.Guards(g) {
				step.Guards = append(slices.Clone(step.Guards), g)
			}
		}
	})
}
