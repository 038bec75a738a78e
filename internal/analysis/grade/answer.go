package grade

import (
	"context"
	"errors"
	"slices"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/study"
)

// Mark is what came of a claim of the key in an answer. Where it fails it tells of the first run, and there of the first cell, in which it
// does.
type Mark struct {
	Holds   bool
	Got     string          // what was there instead, or why the claim could not have failed
	Vacuous bool            // it is true, but could not have failed
	Wrong   dsl.Diagnostics // what is wrong with the answer under the values that a sweep of the key sets
	Run     *study.Run      // the run that decided; nil without one
	At      []study.Value   // what a sweep of the key has set in it
	Event   int32           // of that run, which decides; engine.None if no single one does
}

const reachedLimit = "the run reached a limit, and what comes after is not known"

// exam is one answer on its way.
type exam struct {
	*Key
	answer *dsl.Script
	marks  []*Mark // by claim; nil until it has been put
}

// Grade puts the claims of the key to an answer. What an answer claims itself, sweeps and explores does not count. The error is a
// *study.ScriptError if the answer's values are wrong, or the context's.
func (k *Key) Grade(ctx context.Context, answer *dsl.Script) ([]*Mark, error) {
	x := &exam{k, answer, make([]*Mark, len(k.Claims))}
	runs := []*dsl.Block{nil} // a file without runs is one
	if has := slices.DeleteFunc(slices.Clone(answer.Blocks), func(b *dsl.Block) bool { return b.Kind != dsl.RunBlock }); len(has) > 0 {
		runs = has
	}
	for _, run := range runs {
		var of *dsl.Block
		if run != nil {
			of = block(k.Script, dsl.RunBlock, run.Name)
		}
		if err := x.put(ctx, run, of); err != nil {
			return nil, err
		}
	}
	for _, b := range k.Script.Blocks {
		if b.Kind != dsl.SweepBlock {
			continue
		}
		if err := x.put(ctx, block(answer, dsl.SweepBlock, b.Name), b); err != nil { // without such a block it is about the top level
			return nil, err
		}
	}
	for i := range x.marks {
		if x.marks[i] == nil {
			x.marks[i] = &Mark{Got: "the answer has no run " + compile.Quote(k.Claims[i].Block.Name), Event: engine.None}
		}
	}
	return x.marks, nil
}

// put asks a run of the answer, or a sweep as far as its lines go, what a block of the key claims. Nil stands for the top level alone.
func (x *exam) put(ctx context.Context, run, of *dsl.Block) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	var places []int
	for _, i := range x.claims(of) {
		if got := x.missing(&x.Claims[i], run, of); got != "" {
			x.mark(i, &Mark{Got: got, Event: engine.None})
			continue
		}
		places = append(places, i)
	}
	if len(places) == 0 {
		return nil
	}
	script := x.script(run, of, places)
	file, err := x.study(ctx, script, nil)
	var wrong *study.ScriptError
	if errors.As(err, &wrong) && of != nil && of.Kind == dsl.SweepBlock { // by itself the answer may well run
		for _, i := range places {
			x.mark(i, &Mark{Wrong: wrong.Diagnostics, Event: engine.None})
		}
		return nil
	}
	if err != nil {
		return err
	}
	if r := file.Items[0].Run; r != nil {
		for n, i := range places {
			x.judge(i, r, n, nil)
		}
		return nil
	}
	sweep := file.Items[0].Sweep
	for n, i := range places {
		c := &sweep.Claims[n]
		if len(c.Cells) == 0 {
			m := &Mark{Holds: !c.Failed() && !c.Inconclusive, Got: c.Vacuous, Vacuous: c.Vacuous != "", Event: engine.None}
			if c.Inconclusive {
				m.Got = reachedLimit
			}
			x.mark(i, m)
			continue
		}
		at := c.Cells[0].At
		cell, err := x.study(ctx, script, at)
		if err != nil {
			return err
		}
		x.judge(i, cell.Items[0].Run, n, at)
	}
	return nil
}

// missing says what a claim or a sweep of the key needs and the answer does not have.
func (x *exam) missing(c *Claim, run, of *dsl.Block) string {
	timed := c.At != nil || c.Kind == dsl.ClaimBlocked || c.Kind == dsl.ClaimIdle
	if of != nil {
		for _, a := range of.Axes {
			has := func(b *dsl.Body) bool {
				return slices.ContainsFunc(b.Lets, func(l *dsl.Let) bool { return l.Name == a.Name })
			}
			if !a.Setting && !has(&x.answer.Body) && (run == nil || !has(&run.Body)) {
				return "the answer has no let " + a.Name + ", which the key sets"
			}
			timed = timed || x.Script.IsTime(a.Name) || x.answer.IsTime(a.Name)
		}
	}
	switch {
	case timed && x.Script.Millis && !x.answer.Millis:
		return "the key's times have units, and the answer's do not"
	case timed && !x.Script.Millis && x.answer.Millis:
		return "the answer's times have units, and the key's do not"
	case c.Client != "" && !slices.Contains(x.answer.Clients, c.Client):
		return "the answer has no client " + c.Client
	case c.Of != "" && !slices.ContainsFunc(x.answer.Resources, func(r *dsl.Resource) bool { return r.Name == c.Of }):
		return "the answer has no resource " + c.Of
	}
	return ""
}

// script is a run of the answer that claims what the key does.
func (x *exam) script(run, of *dsl.Block, places []int) *dsl.Script {
	s := *x.answer
	s.Expects, s.Asks, s.Blocks = nil, nil, nil
	var block dsl.Block
	if run != nil {
		block = *run
	}
	n := &names{}
	lets := [][]*dsl.Let{x.Script.Lets}
	if of != nil {
		for _, a := range of.Axes {
			n.swept = append(n.swept, a.Name)
		}
		lets = append(lets, of.Lets)
	}
	block.Lets = slices.Concat(block.Lets, n.lets(lets...))
	block.Expects, block.Asks = nil, nil
	for _, i := range places {
		block.Expects = append(block.Expects, n.expect(x.Claims[i].Expect))
	}
	switch {
	case of != nil && of.Kind == dsl.SweepBlock:
		block.Kind, block.Name, block.Axes = dsl.SweepBlock, of.Name, n.axes(of.Axes)
	case run == nil:
		s.Lets, s.Expects = slices.Concat(s.Lets, block.Lets), block.Expects
		return &s
	}
	s.Blocks = []*dsl.Block{&block}
	return &s
}

// study runs a script, or one cell of its sweep.
func (*exam) study(ctx context.Context, s *dsl.Script, cell []study.Value) (*study.File, error) {
	var over []compile.Override
	for _, v := range cell {
		over = append(over, compile.Override{Name: v.Name, Value: v.Text()})
	}
	st, ds := study.New(s, over)
	if st == nil || ds.HasErrors() {
		return nil, &study.ScriptError{Diagnostics: ds}
	}
	return st.Do(ctx, study.Options{RunsOnly: true, Decide: true})
}

// judge marks a claim by a run, whose n-th it is.
func (x *exam) judge(claim int, r *study.Run, n int, at []study.Value) {
	c := &r.Claims[n]
	m := &Mark{Holds: c.OK && c.Vacuous == "", Got: c.Got, Run: r, At: at, Event: c.Event}
	switch {
	case c.Inconclusive:
		m.Got = reachedLimit
	case c.Vacuous != "":
		m.Got, m.Vacuous, m.Event = c.Vacuous, true, engine.None
	}
	x.mark(claim, m)
}

// mark keeps the first failure. A claim that could fail in one run need not be able to in another.
func (x *exam) mark(claim int, m *Mark) {
	old := x.marks[claim]
	if old == nil || old.Holds && !m.Holds && !m.Vacuous || old.Vacuous {
		x.marks[claim] = m
	}
}
