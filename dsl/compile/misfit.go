package compile

import (
	"slices"

	"dlock/dsl"
)

// Misfit is an override that gives a hole a value that is not one of its choices.
type Misfit struct {
	Override
	Block string    // that the hole stands in, "" for the top level
	Hole  *dsl.Hole // a number, or a line that may be there
}

// FindMisfit finds the first override that misfits a hole of the named blocks, or of all blocks if there are no names; nil if
// there is none. It is about what a person sets: a search, and a sweep over values from outside, may leave the choices of the file.
// A value that is no choice of any number or word is not for this check: Compile reports it.
func FindMisfit(s *dsl.Script, over []Override, blocks []string) *Misfit {
	quiet := &faultList{quiet: true}
	values := overrides(s, over, quiet)
	u := Unit{Script: s, room: fullRoom()}
	if len(s.Blocks) == 0 {
		return misfit(s, nil, over, values)
	}
	for _, b := range s.Blocks {
		if !u.roomForLines(b, quiet) {
			return nil // Compile reports it
		}
		if len(blocks) > 0 && !slices.Contains(blocks, b.Name) {
			continue
		}
		if m := misfit(s, b, over, values); m != nil {
			return m
		}
	}
	return nil
}

// misfit looks at one block; nil is the top level of a file without blocks.
func misfit(s *dsl.Script, b *dsl.Block, over []Override, values []setValue) *Misfit {
	for _, o := range over {
		h, block := closes(s, b, o.Name)
		if h == nil {
			continue
		}
		m := &Misfit{o, block, h}
		if h.Kind == dsl.MaybeHole {
			if o.Value != "0" && o.Value != "1" {
				return m
			}
			continue
		}
		i := slices.IndexFunc(values, func(v setValue) bool { return v.name == o.Name })
		if i < 0 {
			continue // no number at all
		}
		if choices, ok := choices(s, b, h, o.Name, values); ok && !slices.Contains(choices, values[i].value) {
			return m
		}
	}
	return nil
}

// closes finds the hole that an override of a name closes, and the block that it stands in: nil if the name is a plain let or
// setting there, or one that the block sweeps.
func closes(s *dsl.Script, b *dsl.Block, name string) (h *dsl.Hole, block string) {
	look := func(body *dsl.Body, in string) {
		take := func(e dsl.Expr) {
			h, block = nil, in
			if a, ok := e.(*dsl.Any); ok {
				h = a.Hole
			}
		}
		for _, set := range body.Settings {
			if set.Name == name {
				take(set.Value.Expr)
			}
		}
		for _, l := range body.Lets {
			if l.Name == name {
				take(l.Expr)
			}
		}
		for _, st := range body.Steps {
			if st.Maybe != nil && st.Maybe.Name == name {
				h, block = st.Maybe.Hole, in
			}
		}
	}
	look(&s.Body, "")
	if b == nil {
		return h, block
	}
	look(&b.Body, b.Name)
	if slices.ContainsFunc(b.Axes, func(a *dsl.Axis) bool { return a.Name == name }) {
		return nil, ""
	}
	return h, block
}

// choices computes the values of a hole as if the command line did not close it. The bounds may use what else it sets; if they
// use what the block sweeps, or make no sense, there are none.
func choices(s *dsl.Script, b *dsl.Block, h *dsl.Hole, name string, over []setValue) ([]int64, bool) {
	bodies := []*dsl.Body{&s.Body}
	var axes []Axis
	if b != nil {
		bodies = append(bodies, &b.Body)
		for _, a := range b.Axes {
			axes = append(axes, Axis{Name: a.Name, Span: a.Span, setting: a.Setting})
		}
	}
	others := slices.DeleteFunc(slices.Clone(over), func(v setValue) bool { return v.name == name })
	quiet := &faultList{quiet: true}
	ev := newEvaluator(newScope(bodies, axes, others), quiet)
	return numberValues(h, ev, axisRoom{MaxCells, new(bool)}, quiet)
}
