package walk

import "dlock/engine"

// repeated tells, for each resource and name of an effect, whether a schedule may carry it out more than once. Of the others no state has to
// tell what became of them.
func repeated(p *engine.Program, again []bool) []bool {
	again = resize(again, p.ResourceCount()*len(p.Effects))
	if len(again) == 0 {
		return again
	}
	clear(again)
	seen, every := make([]bool, len(again)), false
	for i := range p.Steps {
		s := &p.Steps[i]
		every = every || s.Repeats()
		if s.Verb == engine.Do {
			e := int(s.Of)*len(p.Effects) + int(s.Text)
			again[e], seen[e] = seen[e], true
		}
	}
	for e := range again {
		again[e] = again[e] || every
	}
	return again
}

// effects encodes which effects were carried out, and which of them the resource still knows.
func (c *codec) effects() {
	for i := range c.world.Effects {
		e := &c.world.Effects[i]
		if c.load {
			*e = engine.Effect{}
		}
		if !c.again[i] {
			continue
		}
		if c.flag(&e.Done); c.uses.once {
			c.flag(&e.Known)
		}
	}
}
