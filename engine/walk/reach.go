package walk

import "dlock/engine"

// needs is what some future work of a client reads. Whatever no pending work reads is dead, and snapshots leave it out.
type needs struct {
	holes   uint64 // whose values place steps that are not queued yet, as bits
	present bool   // there is any such work
	asks    bool   // for a lock
	token   bool
	copies  bool
}

func (n *needs) add(o *needs) {
	n.holes |= o.holes
	n.present, n.asks, n.token, n.copies = true, n.asks || o.asks, n.token || o.token, n.copies || o.copies
}

// reach is what a step needs with all that may follow from it.
type reach struct {
	all    needs
	blocks needs // once its request is sent
	lost   needs // once only its "when lost" block is left
}

func reachOf(p *engine.Program, list []reach) []reach {
	list = resize(list, len(p.Steps))
	var visit func(i int32)
	visit = func(i int32) {
		s, r := &p.Steps[i], reach{}
		for _, b := range p.Blocks[s.Blocks.Lo:s.Blocks.Hi] {
			for k := b.Steps.Lo; k < b.Steps.Hi; k++ {
				visit(k)
				inner := list[k].all
				if hole := p.Steps[k].Hole; hole != 0 {
					inner.holes |= 1 << (hole - 1)
				}
				if r.blocks.add(&inner); b.On&(1<<engine.Lost) != 0 {
					r.lost.add(&inner)
				}
			}
		}
		r.all = needs{asks: s.Verb == engine.Acquire, copies: s.Verb.Writes(),
			token: s.Verb.Writes() || s.Verb == engine.Read && p.SettingsOf(s.Lock).FenceAt >= engine.FenceAtRead}
		r.all.add(&r.blocks)
		list[i] = r
	}
	for _, root := range p.Roots {
		visit(root)
	}
	return list
}
