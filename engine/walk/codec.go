package walk

import (
	"encoding/binary"
	"slices"

	"dlock/engine"
)

// codec saves or restores a state. One function for each entity does both, so the two cannot disagree: it resets the entity if the codec
// loads, and then passes each field to the method for its kind. The kind decides the canonical form: ticks become distances, tokens
// and moments ranks, clients and steps their symmetric representatives, and references positions in the live set.
type codec struct {
	*Walk
	load    bool
	horizon bool // the snapshot includes it
	now     engine.Tick

	b       []byte
	at      int  // of the next byte to load
	flags   int  // the position of the byte that takes the next flag
	bit     byte // of that flag; 0 if the byte is full
	scratch []byte

	ranks  ranks
	values []*int32 // the fields that hold values
	sends  []send
	votes  []int32 // in the record, in the order in which they were encoded
}

func (w *Walk) startCodec(b []byte, load, horizon bool) *codec {
	c := &w.codec
	c.Walk, c.load, c.horizon, c.now, c.b, c.at, c.bit = w, load, horizon, w.world.Now.Tick, b, 0, 0
	c.ranks.values, c.ranks.next, c.values, c.sends, c.votes = c.ranks.values[:0], 0, c.values[:0], c.sends[:0], c.votes[:0]
	return c
}

// is encodes a condition and returns it. While loading, the argument is ignored.
func (c *codec) is(v bool) bool {
	if c.bit == 0 {
		if c.bit = 1; c.load {
			c.flags = c.at
			c.at++
		} else {
			c.flags = len(c.b)
			c.b = append(c.b, 0)
		}
	}
	bit := c.bit
	if c.bit <<= 1; c.load {
		return c.b[c.flags]&bit != 0
	}
	if v {
		c.b[c.flags] |= bit
	}
	return v
}

// num encodes a number and returns it. While loading, the argument is ignored.
func (c *codec) num(n int64) int64 {
	if !c.load {
		c.b = binary.AppendVarint(c.b, n)
		return n
	}
	if b := int64(c.b[c.at]); b < 0x80 {
		c.at++
		return b>>1 ^ -(b & 1)
	}
	n, size := binary.Varint(c.b[c.at:])
	c.at += size
	return n
}

func (c *codec) flag(p *bool) { *p = c.is(*p) }

func (c *codec) int32(p *int32) { *p = int32(c.num(int64(*p))) }

// as encodes a field by its canonical value, which is what a restore sets it to.
func (c *codec) as(p *int32, canonical int32) {
	if n := c.num(int64(canonical)); c.load {
		*p = int32(n)
	}
}

// list encodes the length of a slice and returns it. The elements of a restored slice are zero values.
func list[T any](c *codec, p *[]T) int {
	n := int(c.num(int64(len(*p))))
	if c.load {
		*p = resize(*p, n)
		clear(*p)
	}
	return n
}

// push appends an element and returns its index.
func push[T any](p *[]T, v T) int32 {
	*p = append(*p, v)
	return int32(len(*p) - 1)
}

// since encodes a tick, or Forever, by its distance from an origin.
func (c *codec) since(origin engine.Tick, p *engine.Tick) {
	const forever = -1
	d := int64(*p - origin)
	if *p == engine.Forever {
		d = forever
	} else if d < 0 {
		d--
	}
	switch d = c.num(d); {
	case d >= 0:
		*p = origin + engine.Tick(d)
	case d == forever:
		*p = engine.Forever
	default:
		*p = origin + engine.Tick(d+1)
	}
}

func (c *codec) tick(p *engine.Tick) { c.since(c.now, p) }

func (c *codec) duration(p *engine.Tick) { c.since(0, p) }

// expiry encodes a tick of which, once it has passed, only that matters.
func (c *codec) expiry(p *engine.Tick) {
	t := max(*p, c.now)
	if c.tick(&t); c.load {
		*p = t
	}
}

func (c *codec) clock(p *engine.Clock) {
	if !c.uses.clocks {
		return
	}
	*p = p.From(c.now)
	c.flag(&p.Stopped)
	c.tick(&p.Reading)
	if c.is(p.Rate != engine.Rate{}) {
		c.int32(&p.Rate.Ticks)
		c.int32(&p.Rate.Per)
		c.int32(&p.Part)
	}
}

// client encodes a client or an owner id.
func (c *codec) client(p *int32) { c.as(p, c.alike.client(*p)) }

func (c *codec) clientSet(p *uint64) {
	if set := c.num(int64(c.alike.clients(*p))); c.load {
		*p = uint64(set)
	}
}

func (c *codec) session(p *int32) {
	if c.uses.sessions {
		c.as(p, c.alike.moveSession(c.p, *p, c.alike.to))
	}
}

func (c *codec) step(p *int32) { c.as(p, c.alike.step(c.p, *p)) }

// ref encodes a reference to an entity of the live set. One to a dead entity becomes None.
func (c *codec) ref(live []int32, p *int32) { c.as(p, int32(slices.Index(live, *p))) }

// generation encodes whether a counter has its current value.
func (c *codec) generation(p *int32, current int32) {
	switch same := c.is(*p == current); {
	case !c.load:
	case same:
		*p = current
	default:
		*p = outdated
	}
}

// outdated is a generation that never becomes current. It is not None, which marks a step that belongs to every life.
const outdated = engine.None - 1

// running encodes whether a generation is under way.
func (c *codec) running(current, issued *int32) {
	if c.is(*current != 0) && c.load {
		*current, *issued = 1, 1
	}
}

func (c *codec) life(client int32, p *int32) {
	if c.uses.restarts {
		c.generation(p, c.world.Clients[client].Life)
	}
}

func (c *codec) value(p *int32) {
	if c.load {
		*p = c.slotValue(c.num(0))
		return
	}
	c.num(c.live.slot(*p))
	c.values = append(c.values, p)
}

// fault encodes whether a fault lasts.
func (c *codec) fault(p *int32, kind engine.FaultKind, client, server int32) {
	if c.is(*p != engine.None) && c.load {
		*p = push(&c.rec.Faults, engine.Fault{Kind: kind, Client: client, Server: server, Start: c.world.Now, End: engine.Never()})
	}
}
