package picture

import (
	"strings"
)

// Drawing is an image that a page has in itself, below one time axis. The page has its style sheet, which is Sheet.
type Drawing struct {
	SVG string
	// Scale has the ticks between which the place of a tick is linear, each with its x in the image.
	Scale [][2]float64
	// Top and Bottom are the y between which the lanes lie.
	Top, Bottom float64
}

// Draw draws what happens at the same time: scenes one below the other, with the same axis.
func Draw(scenes []*Scene) Drawing {
	all := &Scene{Lo: Never}
	for _, s := range scenes {
		all.Lo, all.Hi, all.Tail, all.Lanes = min(all.Lo, s.Lo), max(all.Hi, s.Hi), max(all.Tail, s.Tail), append(all.Lanes, s.Lanes...)
		all.Millis = s.Millis
	}
	im := &image{inPage: true}
	sc := newScale(all, im.begin(all), imageWidth-margin)
	var d Drawing
	for i, s := range scenes {
		shown := *s
		shown.Lo, shown.Hi = all.Lo, all.Hi
		top, bottom := im.scene(&shown, sc)
		if i == 0 {
			d.Top = top.pixels()
		}
		d.Bottom = bottom.pixels()
	}
	im.key(all) // one for all, since a page covers what lies between the lanes
	im.tail(all)
	// Only attributes have plain quotes. In JSON the double ones take twice the room.
	d.SVG, d.Scale = strings.ReplaceAll(im.document("", ""), `"`, `'`), sc.points()
	return d
}

func (l length) pixels() float64 { return float64(l) / float64(pixel) }

// points gives the ends of the pieces in which the place of a tick is linear.
func (s *scale) points() [][2]float64 {
	var out [][2]float64
	for i, p := range s.pieces {
		if i == 0 || p.cut || s.pieces[i-1].cut {
			out = append(out, [2]float64{float64(p.from), p.x.pixels()})
		}
	}
	last := s.pieces[len(s.pieces)-1].to
	return append(out, [2]float64{float64(last), s.at(last).pixels()})
}

// Sheet gives the style of all drawings, for a page that has some: none of it is about anything else on the page.
func Sheet() string { return strings.TrimSpace(styleSheet(".dlock ")) }
