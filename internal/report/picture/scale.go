package picture

import "slices"

// length is a place or a distance in an image, in tenths of a pixel: whole numbers are the same on every machine.
type length int64

const pixel length = 10

// scale gives ticks their places. A long stretch in which nothing begins, ends or happens is cut short.
type scale struct {
	pieces []piece // ascending, without gaps
	x0     length
	room   length // all ticks outside of cuts together
	ticks  int64  // how many those are
}

type piece struct {
	from, to int64
	x        length
	cut      bool
}

const (
	cutWidth = 64 * pixel // of a stretch that is cut short
	// maxIdle is how many ticks without anything new are drawn in full, as a share of the picture; a shorter picture has none to spare.
	maxIdle  = 4 // a quarter
	fewTicks = 40
)

// newScale lays the ticks of a scene out between two places.
func newScale(s *Scene, x0, x1 length) *scale {
	news := []int64{s.Lo, s.Hi}
	see := func(t int64) {
		if s.Lo < t && t < s.Hi {
			news = append(news, t)
		}
	}
	for _, l := range s.Lanes {
		for _, b := range l.Bars {
			see(b.From)
			see(b.To)
		}
		for _, m := range l.Marks {
			see(m.At)
			see(m.At + 1)
		}
		for _, f := range l.Flows {
			see(f.To)
			see(f.To + 1)
		}
	}
	slices.Sort(news)
	news = slices.Compact(news)
	// What is long depends on the rest, which a cut makes smaller: the longest stretch goes first.
	sc := &scale{x0: x0}
	cut := map[int]bool{}
	left := s.Hi - s.Lo
	for {
		longest := -1
		for i := range len(news) - 1 {
			if !cut[i] && (longest < 0 || news[i+1]-news[i] > news[longest+1]-news[longest]) {
				longest = i
			}
		}
		if longest < 0 || left <= fewTicks || news[longest+1]-news[longest] <= max(left/maxIdle, fewTicks/maxIdle) || length(len(cut)+1)*cutWidth > (x1-x0)/2 {
			break
		}
		cut[longest] = true
		left -= news[longest+1] - news[longest]
	}
	sc.room, sc.ticks = x1-x0-length(len(cut))*cutWidth, max(left, 1)
	x := x0
	for i := range len(news) - 1 {
		sc.pieces = append(sc.pieces, piece{news[i], news[i+1], x, cut[i]})
		if cut[i] {
			x += cutWidth
		} else {
			x += sc.wide(news[i+1] - news[i])
		}
	}
	return sc
}

// wide is the width of so many ticks outside of cuts.
func (s *scale) wide(ticks int64) length { return length(ticks) * s.room / length(s.ticks) }

// at is where a tick begins; ticks outside of the scene are at its edges.
func (s *scale) at(t int64) length {
	for i := range s.pieces {
		p := &s.pieces[i]
		if t >= p.to && i < len(s.pieces)-1 {
			continue
		}
		t = max(p.from, min(t, p.to))
		if p.cut {
			return p.x + cutWidth*length(t-p.from)/length(p.to-p.from)
		}
		return p.x + s.wide(t-p.from)
	}
	return s.x0
}

// mid is the middle of a tick.
func (s *scale) mid(t int64) length { return (s.at(t) + s.at(t+1)) / 2 }

// labels gives the ticks that the axis names: round ones with room between them.
func (s *scale) labels() []int64 {
	const room = 40 * pixel // for a number
	step, i := int64(1), 0
	for ; s.wide(step) < room; i++ { // 1, 2, 5, 10, 20, …
		if i%3 == 1 {
			step = step / 2 * 5
		} else {
			step *= 2
		}
	}
	var out []int64
	for _, p := range s.pieces {
		if p.cut {
			continue
		}
		for t := (p.from + step - 1) / step * step; t < p.to; t += step {
			out = append(out, t)
		}
	}
	return out
}
