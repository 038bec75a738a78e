package picture

import (
	"slices"

	"dlock/internal/source/duration"
)

// length is a place or a distance in an image, in tenths of a pixel: whole numbers are the same on every machine.
type length int64

const pixel length = 10

// scale gives ticks their places. A long stretch in which nothing begins, ends or happens is cut short.
type scale struct {
	pieces []piece // ascending, without gaps
	x0     length
	room   length // all ticks outside of cuts together
	ticks  int64  // how many those are
	millis bool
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
	few := int64(fewTicks)
	if s.Millis {
		news = withoutSlivers(news)
		few *= medianGap(news)
	}
	// What is long depends on the rest, which a cut makes smaller: the longest stretch goes first.
	sc := &scale{x0: x0, millis: s.Millis}
	cut := map[int]bool{}
	left := s.Hi - s.Lo
	for {
		longest := -1
		for i := range len(news) - 1 {
			if !cut[i] && (longest < 0 || news[i+1]-news[i] > news[longest+1]-news[longest]) {
				longest = i
			}
		}
		if longest < 0 || left <= few || news[longest+1]-news[longest] <= max(left/maxIdle, few/maxIdle) || length(len(cut)+1)*cutWidth > (x1-x0)/2 {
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

// withoutSlivers drops each inner time that is one tick after the one before, so that a cut is 10s long and not 9.999s.
func withoutSlivers(times []int64) []int64 {
	var kept []int64
	for i, t := range times {
		if i == 0 || i == len(times)-1 || t > kept[len(kept)-1]+1 {
			kept = append(kept, t)
		}
	}
	return kept
}

// medianGap returns the typical distance between ascending times. Measured in milliseconds, every gap would count as long.
func medianGap(times []int64) int64 {
	if len(times) < 2 {
		return 1
	}
	gaps := make([]int64, len(times)-1)
	for i := range gaps {
		gaps[i] = times[i+1] - times[i]
	}
	slices.Sort(gaps)
	return gaps[(len(gaps)-1)/2]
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
	step := int64(1)
	for s.wide(step) < s.labelRoom(step) {
		step = duration.RoundAbove(step, s.millis)
	}
	var out []int64
	for _, p := range s.pieces {
		if p.cut {
			continue
		}
		for t := (p.from + step - 1) / step * step; t < p.to; t += step {
			if !s.millis || !s.hitsCutLabel(t) {
				out = append(out, t)
			}
		}
	}
	return out
}

// labelRoom returns the width that a label needs on an axis with this step. A duration such as 1h20m30.5s is wider than a number.
func (s *scale) labelRoom(step int64) length {
	room := 40 * pixel
	if !s.millis {
		return room
	}
	for _, p := range s.pieces {
		last := p.to / step * step
		room = max(room, widthOf(duration.Format(last, true))+letter, widthOf(duration.Format(last+step, true))+letter)
	}
	return room
}

// hitsCutLabel reports whether the label of a duration would overlap that of a cut.
func (s *scale) hitsCutLabel(t int64) bool {
	return slices.ContainsFunc(s.pieces, func(p piece) bool {
		apart := s.mid(t) - p.x - cutWidth/2
		return p.cut && 2*max(apart, -apart) < widthOf(duration.Format(t, true)+duration.Format(p.to-p.from, true))+3*letter
	})
}
