package edit

import "dlock/dsl"

// Steps returns a copy of a parsed script with change applied to every step. Unlike a text edit it keeps all positions. The copy
// shares expressions and suffixes with the original, so change must replace them and not write through them.
func Steps(script *dsl.Script, change func(*dsl.Step)) *dsl.Script {
	out := *script
	out.Blocks = copies(out.Blocks)
	for _, b := range out.Bodies() {
		b.Steps = copies(b.Steps)
	}
	for s := range out.AllSteps() { // the walk goes on into the copied blocks
		s.Outcomes = copies(s.Outcomes)
		for _, o := range s.Outcomes {
			o.Steps = copies(o.Steps)
		}
		change(s)
	}
	return &out
}

func copies[T any](list []*T) []*T {
	out := make([]*T, len(list))
	for i, p := range list {
		c := *p
		out[i] = &c
	}
	return out
}
