// Package numbers lists the numbers of a schedule and what each of them is: the tick of a step, a ttl, the length of a
// pause. It changes nothing and runs nothing; those who move numbers one at a time in one run start from it.
package numbers

import (
	"slices"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/source/stepfield"
)

// Place is one number of a schedule.
type Place struct {
	Kind    stepfield.Kind
	Step    *dsl.Step
	Expr    *dsl.Expr // where the formula hangs in the tree
	Plus    bool      // it counts from something that happened, and is no tick of the run
	Message int       // Arrives and Reply: which of the step's messages
}

// Absolute tells whether the number is a tick of the run.
func (p *Place) Absolute() bool { return p.Kind.Field().Measure == stepfield.Instant && !p.Plus }

// Of lists the numbers of steps and of what hangs on them, in the order of the file.
func Of(steps []*dsl.Step) []Place {
	var all []Place
	for s := range dsl.WalkSteps(steps...) {
		all = append(all, step(s)...)
	}
	return all
}

func step(s *dsl.Step) []Place {
	var all []Place
	for k := range stepfield.NumKinds {
		if e, plus := k.Formula(s); e != nil {
			all = append(all, Place{Kind: k, Step: s, Expr: e, Plus: plus})
		}
	}
	for i := range s.Messages {
		m := &s.Messages[i]
		if m.When.Expr == nil {
			continue
		}
		k := stepfield.Arrives
		if m.Reply {
			k = stepfield.Reply
		}
		all = append(all, Place{Kind: k, Step: s, Expr: &m.When.Expr, Plus: m.When.Plus, Message: i})
	}
	return all
}

// Blocks lists what of a file can be looked at as one run: the runs, or in a file without any its explore blocks, whose
// holes have to be closed from outside, or else nil for the top level alone. With a name, it is the block of that name.
func Blocks(script *dsl.Script, name string) []*dsl.Block {
	var runs, explores []*dsl.Block
	for _, b := range script.Blocks {
		switch {
		case name != "" && b.Name != name:
		case b.Kind == dsl.RunBlock, b.Kind == dsl.SweepBlock && name != "": // of a sweep, the cell that overrides choose
			runs = append(runs, b)
		case b.Kind == dsl.ExploreBlock:
			explores = append(explores, b)
		}
	}
	switch {
	case len(runs) > 0:
		return runs
	case len(explores) > 0:
		return explores
	}
	return []*dsl.Block{nil}
}

// Alone gives a file that is nothing but one of its blocks as a run, nil meaning the top level, without claims; and of
// some overrides those that it has a place for.
func Alone(script *dsl.Script, b *dsl.Block, over []compile.Override) (*dsl.Script, []compile.Override) {
	alone := *script
	alone.Expects, alone.Asks, alone.Blocks = nil, nil, nil
	if b != nil {
		run := *b
		run.Kind, run.Expects, run.Asks, run.Ties, run.Where = dsl.RunBlock, nil, nil, false, nil
		alone.Blocks = []*dsl.Block{&run}
	}
	others := map[string]bool{} // lets of other blocks
	for _, o := range script.Blocks {
		for _, l := range o.Lets {
			others[l.Name] = true
		}
	}
	for _, body := range alone.Bodies() {
		for _, l := range body.Lets {
			delete(others, l.Name)
		}
	}
	return &alone, slices.DeleteFunc(slices.Clone(over), func(o compile.Override) bool { return others[o.Name] })
}

// Refs calls f with every name in a formula.
func Refs(e dsl.Expr, f func(*dsl.Ref)) {
	dsl.WalkExpr(e, func(e dsl.Expr) bool {
		if r, ok := e.(*dsl.Ref); ok {
			f(r)
		}
		_, hole := e.(*dsl.Any)
		return !hole
	})
}

// Value gives what the number is in the step and the messages that the line was compiled to.
func (p *Place) Value(s *engine.Step, messages []engine.Message) engine.Tick {
	if !p.Kind.OfMessage() {
		return p.Kind.Get(s)
	}
	return messages[int(s.Messages.Lo)+p.Message].At
}

// Settings returns the settings that have a numeric value: those of the top level, of blocks and of named locks.
func Settings(script *dsl.Script) []*dsl.Setting {
	var all []*dsl.Setting
	for _, b := range script.Bodies() {
		all = append(all, b.Settings...)
	}
	for _, l := range script.Locks {
		all = append(all, l.Settings...)
	}
	return slices.DeleteFunc(all, func(s *dsl.Setting) bool { return s.Value.Expr == nil })
}
