package picture

import (
	"fmt"
	"html"
	"io"
	"slices"
	"strconv"
	"strings"

	"dlock/internal/report/page"
)

// The parts of an image, in tenths of a pixel. It is 720 pixels wide, so that its text can still be read at 600.
const (
	imageWidth = 720 * pixel
	margin     = 16 * pixel
	lineHeight = 18 * pixel
	letter     = 68 // tenths of a pixel: about what a letter of the text takes
	laneHeight = 50 * pixel
	thinLane   = 34 * pixel // of servers and resources
	barTop     = 16 * pixel // of a lane
	barHeight  = 16 * pixel
	markRadius = 8 * pixel
	maxLabel   = 16 // letters of a lane's name
)

// palette has a class for each meaning, in the light scheme and in the dark one. Each pair of colours differs in brightness, and a
// shape or a word says the same as its colour.
// As in nested CSS, & stands for the scope of a rule.
const palette = `
&text{font:13px system-ui,-apple-system,"Segoe UI",sans-serif;fill:#222}
&.bg{fill:#fff}&.title{font-weight:600;font-size:16px}&.name{font-weight:600}&.dim{fill:#6b6b6b}&.on{fill:#fff}&.mid{text-anchor:middle}&.small{font-size:11.5px}
&.guide{stroke:#ddd}&.flow{stroke:#6b6b6b;fill:none}&.flow.bad{stroke:#792317}
&.hold{fill:#3e5ff1}&.belief{stroke:#3e5ff1;stroke-width:3}&.wrong{stroke:#792317;stroke-width:3;stroke-dasharray:6 3}
&.sleep{stroke:#906302;stroke-width:4;stroke-dasharray:8 2}&.asks{stroke:#6b6b6b;stroke-width:3;stroke-dasharray:2 4}
&.lease{fill:#dde3fd;stroke:#3e5ff1}&.value{fill:#fff;stroke:#6b6b6b}
&.plain{fill:#fff;stroke:#222}&.good{fill:#3e5ff1}&.bad{fill:#792317}&.fault{fill:#580264}&.calm{fill:#906302}
@media(prefers-color-scheme:dark){
&text{fill:#e8e8e8}&.bg{fill:#1e1e1e}&.dim{fill:#a0a0a0}&.on{fill:#1e1e1e}
&.guide{stroke:#3a3a3a}&.flow{stroke:#a0a0a0}&.flow.bad{stroke:#fe4d39}
&.hold{fill:#cce6fa}&.belief{stroke:#cce6fa}&.wrong{stroke:#fe4d39}&.sleep{stroke:#f2d692}&.asks{stroke:#a0a0a0}
&.lease{fill:#26323b;stroke:#cce6fa}&.value{fill:#1e1e1e;stroke:#a0a0a0}
&.plain{fill:#1e1e1e;stroke:#e8e8e8}&.good{fill:#cce6fa}&.bad{fill:#fe4d39}&.fault{fill:#d851cb}&.calm{fill:#f2d692}}
`

// styleSheet returns the palette with scope before each selector.
func styleSheet(scope string) string { return strings.ReplaceAll(palette, "&", scope) }

// Begins is how every image begins: it tells one from other people's files.
const Begins = `<svg class="dlock"`

// image is an SVG on its way.
type image struct {
	body strings.Builder
	y    length // the top of what comes next
	// inPage leaves out what is wrong at the numbered places, which the page around it says, and the keys of the single scenes.
	inPage bool
}

// SVG draws scenes one below the other into one image, in the colours that the reader's screen prefers.
func SVG(w io.Writer, title string, scenes []*Scene) error {
	im := &image{y: margin}
	if title != "" {
		im.paragraph(title, "title", 80)
	}
	said := title
	for _, s := range scenes {
		im.scene(s, newScale(s, im.begin(s), imageWidth-margin))
		said += " " + strings.Join(append([]string{s.Title}, s.Says...), " ")
	}
	head := "\n<title>" + clean(strings.TrimSpace(said)) + "</title>\n<style>" + styleSheet("") + "</style>\n<rect class=\"bg\" width=\"100%\" height=\"100%\"/>\n"
	_, err := fmt.Fprintln(w, im.document(`xmlns="http://www.w3.org/2000/svg" `, head))
	return err
}

// document returns the svg element, with head before the first mark.
func (im *image) document(namespace, head string) string {
	high := im.y + margin
	return fmt.Sprintf(Begins+` %sviewBox="0 0 %s %s" width="%s" height="%s" role="img">%s%s</svg>`,
		namespace, imageWidth, high, imageWidth, high, head, im.body.String())
}

// String writes a length in pixels.
func (l length) String() string {
	s := strconv.FormatInt(int64(l/pixel), 10)
	if l%pixel != 0 {
		s += "." + strconv.FormatInt(int64(l%pixel), 10)
	}
	return s
}

// clean makes text from outside harmless: control characters are spelled out, and markup is text.
func clean(s string) string { return html.EscapeString(page.Safe(s)) }

func (im *image) add(format string, args ...any) {
	fmt.Fprintf(&im.body, format, args...)
	if !im.inPage {
		im.body.WriteByte('\n')
	}
}

// shape adds an element with a tooltip. In a page the steps beside the image say the same, so the tooltip is left out.
func (im *image) shape(tag, tooltip, format string, args ...any) {
	attributes := fmt.Sprintf(format, args...)
	if im.inPage {
		im.add("<%s %s/>", tag, attributes)
		return
	}
	im.add("<%s %s><title>%s</title></%s>", tag, attributes, clean(tooltip), tag)
}

// text writes one line whose baseline is at y.
func (im *image) text(x, y length, class, s string) {
	im.add(`<text x="%s" y="%s" class="%s">%s</text>`, x, y, class, clean(s))
}

func (im *image) paragraph(s, class string, columns int) {
	for _, line := range page.Fold(page.Safe(s), columns) {
		im.y += lineHeight
		im.text(margin, im.y-4*pixel, class, line)
	}
}

func (im *image) line(x1, y1, x2, y2 length, class string) {
	im.add(`<line x1="%s" y1="%s" x2="%s" y2="%s" class="%s"/>`, x1, y1, x2, y2, class)
}

func (im *image) rect(x, y, width, height length, class, says string) {
	im.shape("rect", says, `x="%s" y="%s" width="%s" height="%s" rx="2" class="%s"`, x, y, max(width, pixel), height, class)
}

func widthOf(s string) length { return length(page.Width(s)) * letter }

// begin gives the place behind the names of a scene's lanes.
func (*image) begin(s *Scene) length {
	names := length(0)
	for _, l := range s.Lanes {
		names = max(names, widthOf(page.Shorten(page.Safe(l.Name), maxLabel)))
	}
	return margin + names + names/8 + 12*pixel
}

// scene draws one scene: what it says, its axis and lanes, the key, and what is wrong. It gives the place of the lanes.
func (im *image) scene(s *Scene, sc *scale) (top, bottom length) {
	im.y += 8 * pixel
	if s.Title != "" {
		im.paragraph(s.Title, "name", 90)
	}
	for _, says := range s.Says {
		im.paragraph(says, "", 106)
	}
	im.axis(s, sc)
	d := &drawing{image: im, scale: sc, scene: s}
	top = im.y
	d.lanes()
	bottom = im.y
	if !im.inPage {
		im.key(s)
		im.flags(s)
	}
	if s.Left > 0 {
		im.paragraph(fmt.Sprintf("Clients that have no room here: %d", s.Left), "dim small", 100)
	}
	if s.More {
		im.paragraph(fmt.Sprintf("The picture ends at %s, and the run does not.", s.time(s.Hi)), "dim small", 100)
	}
	if !im.inPage {
		im.tail(s)
	}
	return top, bottom
}

func (im *image) tail(s *Scene) {
	if s.Tail > 0 {
		im.since(s.Tail, func() {
			im.paragraph(fmt.Sprintf("From %s to %s everything only repeats, waits or runs out.", s.time(s.Hi), s.time(s.Tail)), "dim small", 100)
		})
	}
}

// since draws what is known from a tick on. A page that asks what will happen hides it until then.
func (im *image) since(t int64, draw func()) {
	if !im.inPage {
		draw()
		return
	}
	im.add(`<g data-t="%d">`, t)
	draw()
	im.add("</g>")
}

// axis names round ticks, and says where the picture leaves ticks out.
func (im *image) axis(s *Scene, sc *scale) {
	im.y += lineHeight + 4*pixel
	guides := ""
	for _, t := range sc.labels() {
		im.text(sc.mid(t), im.y-5*pixel, "mid dim small", s.time(t))
		guides += fmt.Sprintf("M%s %sv%s", sc.mid(t), im.y, heightOf(s))
	}
	if guides != "" {
		im.add(`<path d="%s" class="guide"/>`, guides)
	}
	for _, p := range sc.pieces {
		if p.cut {
			im.text(p.x+cutWidth/2, im.y-5*pixel, "mid dim small", s.cutLabel(p))
		}
	}
}

// cutLabel says how much time a cut leaves out. A bare duration would look like a mark of the axis.
func (s *Scene) cutLabel(p piece) string {
	if s.Millis {
		return "‹" + s.time(p.to-p.from) + "›"
	}
	return s.time(p.to-p.from) + " ticks"
}

func heightOf(s *Scene) length {
	sum := length(0)
	for i := range s.Lanes {
		sum += s.height(i)
	}
	return sum
}

// height depends on whether a lane has something below its bars: beliefs or flags.
func (s *Scene) height(lane int) length {
	l := &s.Lanes[lane]
	if len(l.Marks) > 0 || slices.ContainsFunc(l.Bars, func(b Bar) bool { return b.Kind != Lease && b.Kind != Value }) ||
		slices.ContainsFunc(s.Flags, func(f Flag) bool { return f.Lane == lane }) {
		return laneHeight + l.stacked()
	}
	return thinLane + l.stacked()
}

// key explains the signs that the lanes have.
func (im *image) key(s *Scene) {
	im.y += lineHeight
	x := margin
	entry := func(since int64, words string, draw func(x length)) {
		wide := 26*pixel + widthOf(words) + 12*pixel
		if x+wide > imageWidth-margin && x > margin {
			x, im.y = margin, im.y+lineHeight
		}
		im.since(since, func() {
			draw(x)
			im.text(x+24*pixel, im.y, "small", words)
		})
		x += wide
	}
	kinds := slices.Repeat([]int64{Never}, int(Value)+1) // since when there are some
	marks, wrong := map[string]int64{}, int64(Never)
	believes, asks := "believes so", "asks in vain"
	for _, l := range s.Lanes {
		if l.HoldsUnknown {
			believes, asks = "believes that it holds the lock", "asks for it"
		}
		for _, b := range l.Bars {
			kinds[b.Kind] = min(kinds[b.Kind], b.From)
			if _, w := l.split(b); b.Kind == Believes && len(w) > 0 && w[0].From < s.Hi {
				wrong = min(wrong, w[0].From)
			}
		}
		for _, m := range l.Marks {
			if first, is := marks[m.Sign+m.Word]; !is || m.At < first {
				marks[m.Sign+m.Word] = m.At
			}
		}
	}
	mid := func() length { return im.y - 4*pixel }
	if since := kinds[Holds]; since < Never {
		entry(since, "holds the lock", func(x length) { im.rect(x, mid()-5*pixel, 18*pixel, 10*pixel, "hold", "") })
	}
	for _, k := range []struct {
		since       int64
		class, says string
	}{{kinds[Believes], "belief", believes}, {wrong, "wrong", "believes so, wrongly"}, {kinds[Asks], "asks", asks}, {kinds[Waits], "asks", "waits in the queue"}, {kinds[Sleeps], "sleep", "is paused"}} {
		if k.since < Never {
			entry(k.since, k.says, func(x length) { im.line(x, mid(), x+18*pixel, mid(), k.class) })
		}
	}
	for _, l := range s.Lanes {
		for _, m := range l.Marks {
			if since, left := marks[m.Sign+m.Word]; m.Word != "" && left {
				delete(marks, m.Sign+m.Word)
				if m.Tone != Fault {
					m.Tone = Plain
				}
				entry(since, m.Word, func(x length) { im.mark(x+9*pixel, mid(), m) })
			}
		}
	}
	im.y += 4 * pixel
}

// mark draws a letter in a disc; what befalls a lane has a square.
func (im *image) mark(x, y length, m Mark) {
	class, on := "plain", ""
	switch m.Tone {
	case Good:
		class, on = "good", " on"
	case Bad:
		class, on = "bad", " on"
	case Fault:
		im.rect(x-markRadius, y-markRadius, 2*markRadius, 2*markRadius, "fault", m.Says)
		im.text(x, y+4*pixel, "mid small on", m.Sign)
		return
	}
	im.shape("circle", m.Says, `cx="%s" cy="%s" r="%s" class="%s"`, x, y, markRadius, class)
	im.text(x, y+4*pixel, "mid small"+on, m.Sign)
}

// flags says what is wrong at the numbered places.
func (im *image) flags(s *Scene) {
	for i, f := range s.Flags {
		im.y += 4 * pixel
		for n, line := range page.Fold(page.Safe(f.Name+": "+f.Says), 102) {
			im.y += lineHeight
			if n == 0 {
				im.flag(margin+markRadius, im.y-8*pixel, i+1, f)
			}
			im.text(margin+24*pixel, im.y-4*pixel, "", line)
		}
	}
}

func (im *image) flag(x, y length, n int, f Flag) {
	class := "bad"
	if f.Calm {
		class = "calm"
	}
	r := markRadius
	im.shape("path", f.Name+": "+f.Says, `d="M%s %sl%s %sl%s %sl%s %sz" class="%s"`, x, y-r-pixel, r+pixel, r+pixel, -r-pixel, r+pixel, -r-pixel, -r-pixel,
		class)
	im.text(x, y+4*pixel, "mid small on", strconv.Itoa(n))
}
