package why

import (
	"slices"

	"dlock/engine"
)

// draft is an editable copy of a program. Its steps form a tree, so that they can be added, moved and removed.
type draft struct {
	engine.Program
	top block
}

type block struct {
	on    uint32
	steps []*node
}

type node struct {
	engine.Step
	in     *block
	blocks []*block
}

func newDraft(p *engine.Program) *draft {
	d := &draft{Program: *p}
	d.Messages, d.Sessions = slices.Clone(p.Messages), slices.Clone(p.Sessions)
	var add func(to *block, i int32)
	add = func(to *block, i int32) {
		n := &node{Step: p.Steps[i], in: to}
		to.steps = append(to.steps, n)
		for _, b := range p.Blocks[n.Blocks.Lo:n.Blocks.Hi] {
			inner := &block{on: b.On}
			n.blocks = append(n.blocks, inner)
			for j := b.Steps.Lo; j < b.Steps.Hi; j++ {
				add(inner, j)
			}
		}
	}
	for _, i := range p.Roots {
		add(&d.top, i)
	}
	return d
}

// program lays the steps out as the compiler does: each root, then its blocks level by level.
func (d *draft) program() *engine.Program {
	p := d.Program
	p.Steps, p.Roots, p.Blocks = nil, nil, nil
	var nodes []*node
	for _, root := range d.top.steps {
		p.Roots, nodes = append(p.Roots, int32(len(nodes))), append(nodes, root)
		for len(p.Steps) < len(nodes) {
			n := nodes[len(p.Steps)]
			n.Blocks = engine.Span{Lo: int32(len(p.Blocks)), Hi: int32(len(p.Blocks) + len(n.blocks))}
			for _, b := range n.blocks {
				p.Blocks = append(p.Blocks, engine.Block{On: b.on, Steps: engine.Span{Lo: int32(len(nodes)), Hi: int32(len(nodes) + len(b.steps))}})
				nodes = append(nodes, b.steps...)
			}
			p.Steps = append(p.Steps, n.Step)
		}
	}
	return &p
}

// renumber gives the steps the order within a tick that they have when the draft is printed.
func (d *draft) renumber() {
	d.Lines = nil
	for i, n := range d.all() {
		n.Line = int32(i) + 1
	}
}

// all lists every step in file order.
func (d *draft) all() []*node { return descend(nil, d.top.steps...) }

func descend(out []*node, steps ...*node) []*node {
	for _, n := range steps {
		out = append(out, n)
		for _, b := range n.blocks {
			out = descend(out, b.steps...)
		}
	}
	return out
}

// find returns the node of a step of the original program; nil if an edit removed it.
func (d *draft) find(s *engine.Step) *node {
	for _, n := range d.all() {
		if n.Line == s.Line && n.Verb == s.Verb && n.Client == s.Client {
			return n
		}
	}
	return nil
}

// derive returns a new step without suffixes, of the same client, line and lock.
func (n *node) derive(verb engine.Verb) *node {
	return &node{Step: engine.Step{Line: n.Line, Verb: verb, Client: n.Client, Lock: n.Lock, Owner: n.Client, Text: engine.None,
		TTL: engine.Forever, RetryUntil: engine.Forever, PauseFor: engine.Tick(engine.None)}}
}

func (n *node) index() int { return slices.Index(n.in.steps, n) }

func (n *node) remove() {
	if n.in != nil {
		i := n.index()
		n.in.steps, n.in = slices.Delete(n.in.steps, i, i+1), nil
	}
}

// when returns the block for an outcome, and adds it if there is none.
func (n *node) when(o engine.Outcome) *block {
	for _, b := range n.blocks {
		if b.on&(1<<o) != 0 {
			return b
		}
	}
	n.blocks = append(n.blocks, &block{on: 1 << o})
	return n.blocks[len(n.blocks)-1]
}

// insert moves a step from elsewhere to position i of a block, with at as its tick or offset.
func (b *block) insert(i int, n *node, at engine.Tick) {
	n.remove()
	if n.K > 0 {
		n.Last += at - n.At
	} else if n.Repeat = engine.AfterOutcome; b.on == 0 {
		n.Repeat = engine.Once
	}
	n.in, n.At, b.steps = b, at, slices.Insert(b.steps, i, n)
}

func (b *block) push(n *node, at engine.Tick) { b.insert(len(b.steps), n, at) }

// own reports whether the client executes a step, rather than suffers it.
func (n *node) own() bool {
	return n.Client != engine.None && !slices.Contains([]engine.Verb{engine.Crash, engine.ClientRestart, engine.ClientClock, engine.Cut, engine.Heal}, n.Verb)
}

// following lists the later steps of the same client and block.
func (n *node) following() []*node {
	var out []*node
	place := n.index()
	for i, o := range n.in.steps {
		if o.Client == n.Client && (o.At > n.At || o.At == n.At && i > place) {
			out = append(out, o)
		}
	}
	return out
}

// shift moves steps in time, with the absolute times in their suffixes. A deadline on a write stays.
func (d *draft) shift(by engine.Tick, steps ...*node) {
	for _, n := range steps {
		if n.At += by; n.K > 0 {
			n.Last += by
		}
	}
	for _, n := range descend(nil, steps...) {
		if n.Verb == engine.Pause && n.PauseFor < 0 && !n.UntilPlus {
			n.PauseUntil += by
		}
		if !n.RetryPlus {
			n.RetryUntil = n.RetryUntil.Plus(by)
		}
		for i := n.Messages.Lo; i < n.Messages.Hi; i++ {
			if m := &d.Messages[i]; !m.Plus && !m.Lost {
				m.At += by
			}
		}
	}
}

// gate moves the work that follows an acquire into its block, so that it depends on the grant. waited is how long the grant took when the
// times of that work were chosen.
func (n *node) gate(waited engine.Tick) {
	later, end := n.following(), engine.Forever
	for _, o := range later {
		if o.Verb == engine.Acquire || o.Verb == engine.ClientRestart {
			end = min(end, o.At)
		}
	}
	for _, o := range later {
		work := o.Verb.AtResource() || o.Verb == engine.Release || o.Verb == engine.Renew || o.Verb == engine.Check
		if work && n.K == 0 && o.K == 0 && n.At+waited <= o.At && o.At < end {
			n.when(engine.Granted).push(o, o.At-n.At-waited)
		}
	}
}

// gateGranted gates the acquires that were granted in a run. Their author relied on the grant, which an edit may delay or deny.
func (d *draft) gateGranted(rec *engine.Record) {
	waited := map[int32]engine.Tick{}
	for i := range rec.Trials {
		if t := &rec.Trials[i]; t.End == engine.TrialGranted && len(waited) < mostLines {
			waited[t.Line] = t.Ended.Tick - t.First
		}
	}
	for _, n := range slices.Clone(d.top.steps) {
		if ticks, ok := waited[n.Line]; ok && n.Verb == engine.Acquire {
			n.gate(ticks)
		}
	}
}
