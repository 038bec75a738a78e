package picture

import (
	"cmp"
	"slices"

	"dlock/internal/report/page"
)

// drawing draws the lanes of a scene into an image.
type drawing struct {
	*image
	scale *scale
	scene *Scene
	tops  []length // of the lanes
}

func (d *drawing) lanes() {
	y := d.y
	for i := range d.scene.Lanes {
		d.tops = append(d.tops, y)
		y += d.scene.height(i)
	}
	for i := range d.scene.Lanes {
		d.lane(i)
	}
	for i := range d.scene.Lanes {
		d.flows(i)
	}
	for i := range d.scene.Lanes {
		d.marks(i)
	}
	d.flagged()
	d.y = y
}

func (d *drawing) lane(i int) {
	l, top := &d.scene.Lanes[i], d.tops[i]
	d.text(margin, top+barTop+12*pixel, "name", page.Shorten(page.Safe(l.Name), maxLabel))
	below := top + barTop + barHeight + 5*pixel
	rows := l.rows()
	for i, b := range l.Bars {
		if b.From >= d.scene.Hi {
			continue
		}
		switch b.Kind {
		case Holds:
			d.bar(l, b, top+barTop, "hold", " on")
		case Lease:
			d.bar(l, b, top+barTop-2*pixel+rows[i], "lease", "")
		case Value:
			d.bar(l, b, top+barTop-2*pixel, "value", "")
		case Believes:
			right, wrong := l.split(b)
			for _, b := range right {
				d.stretch(b, below, "belief")
			}
			for _, b := range wrong {
				d.stretch(b, below, "wrong")
			}
		case Asks, Waits:
			d.stretch(b, below, "asks")
		case Sleeps:
			d.stretch(b, top+6*pixel, "sleep")
		}
	}
}

const (
	rowHeight = barHeight + 2*pixel
	maxRows   = 6 // of leases; the others lie over the last one
)

// rows says how far below the first row each bar of a lane stands: leases that a server gives at the same time are below one another.
func (l *Lane) rows() []length {
	rows, ends := make([]length, len(l.Bars)), [maxRows]int64{}
	for i, b := range l.Bars {
		if b.Kind != Lease {
			continue
		}
		row := 0
		for row < maxRows-1 && ends[row] > b.From {
			row++
		}
		rows[i], ends[row] = length(row)*rowHeight, max(ends[row], b.To)
	}
	return rows
}

// stacked is the height of the rows below the first one.
func (l *Lane) stacked() length { return slices.Max(append(l.rows(), 0)) }

// split parts a belief into what is true, since the client holds the lock, and what is not.
func (l *Lane) split(belief Bar) (right, wrong []Bar) {
	if l.HoldsUnknown {
		return []Bar{belief}, nil
	}
	err := func(from, to int64) {
		if from < to {
			wrong = append(wrong, Bar{Believes, from, to, belief.Text + ", wrongly"})
		}
	}
	at := belief.From
	for _, h := range l.Bars {
		if h.Kind != Holds || h.To <= at || h.From >= belief.To {
			continue
		}
		err(at, h.From)
		at = min(h.To, belief.To)
		right = append(right, Bar{Believes, max(h.From, belief.From), at, belief.Text})
	}
	err(at, belief.To)
	return right, wrong
}

func (d *drawing) ends(b Bar) (from, to length) {
	return d.scale.at(b.From), d.scale.at(min(b.To, d.scene.Hi))
}

// bar draws a stretch. Its text stands where marks leave most room, if that is enough.
func (d *drawing) bar(l *Lane, b Bar, top length, class, on string) {
	from, to := d.ends(b)
	d.rect(from, top, to-from, barHeight, class, b.Text)
	edges := []length{from, to}
	for _, m := range l.Marks {
		if b.From <= m.At && m.At < b.To {
			x := d.scale.mid(m.At)
			edges = append(edges, x-markRadius, x+markRadius)
		}
	}
	slices.Sort(edges)
	free := 0
	for i := 2; i < len(edges); i += 2 {
		if edges[i+1]-edges[i] > edges[free+1]-edges[free] {
			free = i
		}
	}
	if text := page.Safe(b.Text); widthOf(text) < edges[free+1]-edges[free] {
		x := (edges[free] + edges[free+1]) / 2
		if b.Kind == Value { // at the tick of its write, so that a page shows it whole when it stops there
			x = min(x, max(d.scale.mid(b.From), edges[free]+widthOf(text)/2+3*pixel))
		}
		write := func() { d.text(x, top+12*pixel, "mid small"+on, text) }
		if b.Kind == Holds { // its text names the end
			d.since(b.To, write)
		} else {
			write()
		}
	}
}

func (d *drawing) stretch(b Bar, y length, class string) {
	from, to := d.ends(b)
	if from >= to {
		return
	}
	d.shape("line", b.Text, `x1="%s" y1="%s" x2="%s" y2="%s" class="%s"`, from, y, to, y, class)
}

// flows draws what goes from a lane to another one: straight down if it takes no time.
func (d *drawing) flows(i int) {
	l := &d.scene.Lanes[i]
	places := d.places(l)
	for _, f := range l.Flows {
		if f.Mark >= len(places) {
			continue // beyond the edge
		}
		class := "flow"
		if f.Bad || f.Lost {
			class = "flow bad"
		}
		x1, y1 := places[f.Mark], d.tops[i]+barTop+barHeight/2
		x2, y2 := x1, d.tops[f.Lane]+barTop-2*pixel
		if f.To > l.Marks[f.Mark].At {
			x2 = max(x1, d.scale.mid(f.To))
		}
		if f.Lost {
			x2, y2 = (x1+x2)/2, (y1+y2)/2
		}
		d.line(x1, y1, x2, y2, class)
		if f.Bad || f.Lost {
			r := 5 * pixel
			d.add(`<path d="M%s %sl%s %sm%s 0l%s %s" class="%s"/>`, x2-r, y2-r, 2*r, 2*r, -2*r, 2*r, -2*r, class)
			continue
		}
		d.add(`<path d="M%s %sl%s %sl%s %s" class="%s"/>`, x2-4*pixel, y2-5*pixel, 4*pixel, 5*pixel, 4*pixel, -5*pixel, class)
	}
}

// places says where the marks of a lane stand: side by side where they happen in one tick, and none beyond the edge.
func (d *drawing) places(l *Lane) []length {
	const apart = 2*markRadius + pixel
	var places []length
	for n, m := range l.Marks {
		if m.At >= d.scene.Hi {
			break
		}
		x := d.scale.mid(m.At)
		if n > 0 {
			x = max(x, places[n-1]+apart)
		}
		places = append(places, x)
	}
	edge := imageWidth - margin
	for n := len(places) - 1; n >= 0 && places[n] > edge; n-- {
		places[n], edge = edge, edge-apart
	}
	return places
}

func (d *drawing) marks(i int) {
	l := &d.scene.Lanes[i]
	for n, x := range d.places(l) {
		d.mark(x, d.tops[i]+barTop+barHeight/2, l.Marks[n])
	}
}

// flagStep lets flags of one tick lie over one another like cards: their numbers can still be read.
const flagStep = 13 * pixel

// flagged puts the flags below the bars of their lanes, in ascending order from left to right, each in its tick as long as there is room.
// A line leads from one that stands elsewhere to its tick.
func (d *drawing) flagged() {
	lanes := make([][]int, len(d.scene.Lanes))
	for i, f := range d.scene.Flags {
		if !f.Away {
			lanes[f.Lane] = append(lanes[f.Lane], i)
		}
	}
	for lane, flags := range lanes {
		tick := func(i int) int64 { return min(d.scene.Flags[i].At, d.scene.Hi-1) }
		slices.SortStableFunc(flags, func(a, b int) int {
			return cmp.Or(cmp.Compare(tick(a), tick(b)), cmp.Compare(d.scene.Flags[a].Number, d.scene.Flags[b].Number))
		})
		below := d.tops[lane] + barTop + barHeight + d.scene.Lanes[lane].stacked()
		places := d.fanned(flags, tick)
		for k, i := range flags {
			if at := tick(i); places[k] < d.scale.at(at) || places[k] > d.scale.at(at+1) {
				d.line(d.scale.mid(at), below, places[k], below+6*pixel, "flow")
			}
		}
		for k, i := range flags {
			f := d.scene.Flags[i]
			put := func() { d.flag(places[k], below+6*pixel, cmp.Or(f.Number, i+1), f) }
			if f.At >= d.scene.Hi { // it stands before its tick
				d.since(f.At, put)
			} else {
				put()
			}
		}
	}
}

// fanned gives the places of flags that are in the order of their ticks. Where a tick has no room they go on to the left, where what
// happened before is: a page covers what is later.
func (d *drawing) fanned(flags []int, tick func(int) int64) []length {
	places := make([]length, len(flags))
	next := imageWidth
	for last := len(flags) - 1; last >= 0; {
		at, first := tick(flags[last]), last
		for first > 0 && tick(flags[first-1]) == at {
			first--
		}
		mid := d.scale.mid(at)
		x := min(mid+length(last-first)*flagStep/2, max(mid, d.scale.at(at+1)-markRadius), next-flagStep)
		for ; last >= first; last-- {
			places[last], next, x = x, x, x-flagStep
		}
	}
	for k := range places { // and to the right where the picture begins
		places[k] = max(places[k], d.scale.x0+length(k)*flagStep)
	}
	return places
}
