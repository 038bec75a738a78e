package walk

import "dlock/engine"

func (c *codec) items() {
	for i := range c.num(int64(len(c.live.order))) {
		if c.load {
			it := engine.Item{Server: engine.None}
			c.item(&it, 0)
			c.world.Push(it)
		} else {
			c.item(&c.world.Queue[c.live.order[i].index], c.live.order[i].line)
		}
	}
}

func (c *codec) item(it *engine.Item, placedLine int32) {
	it.Kind = engine.ItemKind(c.num(int64(it.Kind)))
	c.tick(&it.Tick)
	switch {
	case ofOp(it):
		c.ref(c.live.ops, &it.Of)
		c.int32(&it.Server)
	case ofTrial(it):
		c.ref(c.live.trials, &it.Of)
	default:
		c.step(&it.Of)
	}
	s := &c.p.Steps[c.stepOf(it)]
	if c.is(it.Line == s.Line && it.Client == s.Client) {
		it.Line, it.Client = s.Line, s.Client
	} else {
		c.as(&it.Line, placedLine)
		c.client(&it.Client)
	}
	c.argument(it, s)
}

// argument encodes the fields whose meaning depends on the item's kind.
func (c *codec) argument(it *engine.Item, s *engine.Step) {
	switch it.Kind {
	case engine.ItemStep, engine.ItemEvery:
		if s.Hole != 0 && c.is(it.Hole != 0) {
			it.Hole = s.Hole
		}
		if !c.uses.restarts {
			return
		}
		if c.is(it.Arg == engine.None) {
			it.Arg = engine.None
		} else {
			c.life(s.Client, &it.Arg)
		}
	case engine.ItemRenew:
		it.Lock = uint16(c.num(int64(it.Lock)))
		it.Arg = c.world.Standing(s.Client, int32(it.Lock)).Watchdog
	case engine.ItemKeep:
		c.generation(&it.Arg, c.link(s.Client, c.p.SessionOf(s.Owner)).Beat)
	case engine.ItemLand:
		if c.uses.observed {
			c.carried(it)
		}
	case engine.ItemReply:
		if c.world.Ops[it.Of].Verb.AtResource() {
			c.int32(&it.Arg)
		} else {
			c.answer(it)
		}
	}
}

func (c *codec) answer(it *engine.Item) {
	if c.load {
		it.Arg = push(&c.world.Answers, engine.Answer{})
	}
	a := &c.world.Answers[it.Arg]
	c.flag(&a.Yes)
	c.flag(&a.Taken)
	c.flag(&a.Gone)
	c.token(c.world.Ops[it.Of].Lock, &a.Token)
	c.ref(c.votes, &a.Vote)
	if c.uses.observed {
		c.shown(a)
	}
}
