package walk

import (
	"cmp"
	"slices"

	"dlock/engine"
)

// The engine compares a past moment only with the sends of the same client's pending requests. So a snapshot lists those sends, and gives
// every past moment of the client its rank among them: odd at a send, even between two.

type send struct {
	client int32
	at     engine.Moment
	timed  bool // its tick matters. That of a waiter does not, or states would differ in how long it has waited
}

func (c *codec) timelines() {
	for _, id := range c.live.ops {
		o := &c.world.Ops[id]
		s := send{client: c.alike.client(o.Client), at: o.Sent}
		i, found := slices.BinarySearchFunc(c.sends, s, func(a, b send) int {
			return cmp.Or(cmp.Compare(a.client, b.client), cmp.Compare(a.at.Tick, b.at.Tick), cmp.Compare(a.at.Seq, b.at.Seq))
		})
		if !found {
			c.sends = slices.Insert(c.sends, i, s)
		}
		c.sends[i].timed = c.sends[i].timed || !o.Wait
	}
	later := send{client: engine.None}
	for i := list(c, &c.sends) - 1; i >= 0; i-- {
		s := &c.sends[i]
		c.int32(&s.client)
		switch c.flag(&s.timed); {
		case s.timed:
			c.tick(&s.at.Tick)
		case !c.load:
		case s.client == later.client:
			s.at.Tick = later.at.Tick
		default:
			s.at.Tick = c.now
		}
		later = *s
	}
}

// moment encodes a past moment of a client.
func (c *codec) moment(client int32, p *engine.Moment) {
	first, rank := -1, int64(0)
	client = c.alike.client(client)
	for i := range c.sends {
		if s := &c.sends[i]; s.client == client {
			if first < 0 {
				first = i
			}
			rank += flag(s.at.Before(*p), 2) + flag(s.at == *p, 1)
		}
	}
	if first < 0 {
		return
	}
	if rank = c.num(rank); c.load {
		*p = engine.Moment{Tick: c.sends[first+int(max(rank-1, 0)/2)].at.Tick, Seq: int32(rank)}
	}
}
