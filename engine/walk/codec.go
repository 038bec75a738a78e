package walk

import "dlock/engine"

// writer writes small numbers small: most states are a few dozen bytes.
type writer struct {
	b   []byte
	now engine.Tick
}

func (w *writer) byte(b byte) { w.b = append(w.b, b) }

func (w *writer) flag(f bool) {
	if f {
		w.b = append(w.b, 1)
	} else {
		w.b = append(w.b, 0)
	}
}

func (w *writer) flags(fs ...bool) {
	var b byte
	for i, f := range fs {
		if f {
			b |= 1 << i
		}
	}
	w.b = append(w.b, b)
}

func (w *writer) num(n int64) {
	u := uint64(n<<1) ^ uint64(n>>63)
	for u >= 0x80 {
		w.b = append(w.b, byte(u)|0x80)
		u >>= 7
	}
	w.b = append(w.b, byte(u))
}

// tick writes a tick's distance from the present, shifted so that Forever has a number of its own.
func (w *writer) tick(t engine.Tick) {
	if t == engine.Forever {
		w.b = append(w.b, 1)
		return
	}
	d := int64(t - w.now)
	if d < 0 {
		d--
	}
	w.num(d)
}

func (w *writer) optionalTick(t engine.Tick, present bool) {
	if w.flag(present); present {
		w.tick(t)
	}
}

func (w *writer) clock(c *engine.Clock) {
	ordinary := c.Rate == engine.Rate{}
	switch {
	case c.Stopped && ordinary:
		w.byte(1)
		w.tick(c.Reading)
	case !ordinary:
		now := c.From(w.now)
		w.byte(3)
		w.flag(c.Stopped)
		w.tick(now.Reading)
		w.num(int64(now.Rate.Ticks))
		w.num(int64(now.Rate.Per))
		w.num(int64(now.Part))
	case c.Reading == c.Since:
		w.byte(0)
	default:
		w.byte(2)
		w.num(int64(c.Reading - c.Since))
	}
}

type reader struct {
	b   []byte
	now engine.Tick
}

func (r *reader) byte() byte {
	b := r.b[0]
	r.b = r.b[1:]
	return b
}

func (r *reader) flag() bool { return r.byte() != 0 }

func (r *reader) num() int64 {
	var u uint64
	for shift := 0; ; shift += 7 {
		b := r.byte()
		u |= uint64(b&0x7f) << shift
		if b < 0x80 {
			break
		}
	}
	return int64(u>>1) ^ -int64(u&1)
}

func (r *reader) tick() engine.Tick {
	d := r.num()
	switch {
	case d == -1:
		return engine.Forever
	case d < 0:
		d++
	}
	return r.now + engine.Tick(d)
}

func (r *reader) clock() engine.Clock {
	switch r.byte() {
	case 1:
		return engine.Clock{Stopped: true, Reading: r.tick()}
	case 2:
		return engine.Clock{Reading: engine.Tick(r.num())}
	case 3:
		return engine.Clock{Since: r.now, Stopped: r.flag(), Reading: r.tick(), Rate: engine.Rate{Ticks: int32(r.num()), Per: int32(r.num())},
			Part: int32(r.num())}
	}
	return engine.Clock{}
}
