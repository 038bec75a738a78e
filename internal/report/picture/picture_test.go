package picture

import (
	"encoding/xml"
	"errors"
	"io"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

// random makes a scene with stretches and marks of very different lengths, some of which are never over.
func random(rng *rand.Rand) *Scene {
	s := &Scene{Title: "t", Lanes: make([]Lane, 1+rng.IntN(3)), Lo: rng.Int64N(5)}
	at := s.Lo
	for range rng.IntN(12) {
		l := &s.Lanes[rng.IntN(len(s.Lanes))]
		to := at + 1 + rng.Int64N([]int64{5, 50, 1_000_000_000}[rng.IntN(3)])
		if l.Marks = append(l.Marks, Mark{At: at, Sign: "R", Word: "reads"}); rng.IntN(4) == 0 {
			to = Never
		}
		l.Bars = append(l.Bars, Bar{Kind(rng.IntN(int(Value) + 1)), at, to, "held"})
		if at += rng.Int64N(40); to != Never && rng.IntN(2) == 0 {
			at = to
		}
	}
	s.Flags = []Flag{{At: at, Lane: 0, Name: "law"}, {At: at, Lane: 0, Name: "law"}}
	s.Hi = at + 1
	return s
}

// Later ticks stand further to the right, inside of the image, whatever is cut short.
func TestTicksKeepTheirOrder(t *testing.T) {
	t.Parallel()
	cuts := 0
	for seed := range uint64(2000) {
		s := random(rand.New(rand.NewPCG(seed, 1)))
		sc := newScale(s, 100*pixel, 700*pixel)
		if sc.at(s.Lo) != 100*pixel || sc.at(s.Hi) > 700*pixel || sc.at(s.Hi) < 690*pixel {
			t.Fatalf("seed %d: the scene lies between %v and %v", seed, sc.at(s.Lo), sc.at(s.Hi))
		}
		for i, p := range sc.pieces {
			if sc.at(p.from) > sc.at(p.to) || i > 0 && sc.pieces[i-1].to != p.from {
				t.Fatalf("seed %d: pieces %+v", seed, sc.pieces)
			}
			if p.cut {
				cuts++
			}
		}
		labels := sc.labels()
		for i := 1; i < len(labels); i++ {
			if sc.at(labels[i])-sc.at(labels[i-1]) < 30*pixel {
				t.Fatalf("seed %d: %d and %d stand on one another", seed, labels[i-1], labels[i])
			}
		}
	}
	if cuts == 0 {
		t.Error("nothing was cut short")
	}
}

// wellFormed reads an image as a strict reader does, and gives its text.
func wellFormed(t *testing.T, image string) string {
	t.Helper()
	var text strings.Builder
	for d := xml.NewDecoder(strings.NewReader(image)); ; {
		token, err := d.Token()
		if errors.Is(err, io.EOF) {
			return text.String()
		}
		if err != nil {
			t.Fatalf("%v\n%s", err, image)
		}
		switch x := token.(type) {
		case xml.CharData:
			text.Write(x)
		case xml.StartElement:
			if !slices.Contains([]string{"svg", "title", "style", "g", "rect", "text", "line", "circle", "path"}, x.Name.Local) {
				t.Fatalf("an element %q", x.Name.Local)
			}
			for _, a := range x.Attr {
				if strings.HasPrefix(a.Name.Local, "on") || a.Name.Local == "href" {
					t.Fatalf("an attribute %q", a.Name.Local)
				}
			}
		}
	}
}

func TestHostileTextStaysText(t *testing.T) {
	t.Parallel()
	const hostile = `"/><script>x</script><!-- ]]> &amp; ` + "\x00\x1b[2J\u202e\xff"
	s := &Scene{Title: hostile, Says: []string{hostile}, Hi: 9, Lanes: []Lane{{
		Name: hostile, Bars: []Bar{{Holds, 0, 9, hostile}, {Believes, 0, Never, hostile}}, Marks: []Mark{{1, "W", hostile, hostile, Bad}, {2, "X", hostile, hostile, Fault}},
	}}, Flags: []Flag{{At: 1, Name: hostile, Says: hostile}}}
	var b strings.Builder
	if err := SVG(&b, hostile, []*Scene{s}); err != nil {
		t.Fatal(err)
	}
	if text := wellFormed(t, b.String()); !strings.Contains(text, "<script>x</script>") {
		t.Errorf("the text is gone:\n%s", text)
	}
}

func TestImagesAreWellFormed(t *testing.T) {
	t.Parallel()
	for seed := range uint64(200) {
		var b strings.Builder
		if err := SVG(&b, "", []*Scene{random(rand.New(rand.NewPCG(seed, 2)))}); err != nil {
			t.Fatal(err)
		}
		wellFormed(t, b.String())
	}
}

// A scene up to a tick knows nothing later.
func TestUntil(t *testing.T) {
	t.Parallel()
	s := &Scene{Says: []string{"the end"}, Hi: 10, Lanes: []Lane{{
		Bars: []Bar{{Holds, 0, 9, ""}, {Holds, 6, 9, ""}}, Marks: []Mark{{At: 5}, {At: 6}}, Flows: []Flow{{Mark: 0, To: 6}},
	}}, Flags: []Flag{{At: 6}}}
	u := s.Until(5)
	if l := u.Lanes[0]; len(u.Says)+len(u.Flags)+len(l.Flows) != 0 || len(l.Bars) != 1 || l.Bars[0].To != 6 || len(l.Marks) != 1 {
		t.Errorf("%+v", u)
	}
	s.Tail = 20
	s.Lanes[0].Bars[0].Text, s.Flags[0] = "holds [0, 9)", Flag{At: 6, Says: "in [6, 9)", Means: "a law"}
	if u := s.Until(12); u.Tail != 0 || u.Flags[0].Says != "a law" {
		t.Errorf("the end is told: %+v", u)
	}
	if u := s.Until(8); u.Lanes[0].Bars[0].Text != "holds since 0" && u.Lanes[0].Bars[0].To == 9 {
		t.Errorf("the end of a hold is told: %+v", u)
	}
	s.Tail = 0
	if s.Until(10) != s || len(s.Lanes[0].Bars) != 2 || s.Lanes[0].Bars[0].To != 9 {
		t.Error("the scene itself has changed")
	}
}

// A page can put a mark at any tick: the scale that it gets is that of the image, whatever is cut short.
func TestDrawGivesItsScale(t *testing.T) {
	t.Parallel()
	for seed := range uint64(300) {
		rng := rand.New(rand.NewPCG(seed, 2))
		scenes := []*Scene{random(rng), random(rng)}
		all := &Scene{Lo: min(scenes[0].Lo, scenes[1].Lo), Hi: max(scenes[0].Hi, scenes[1].Hi), Lanes: append(slices.Clone(scenes[0].Lanes), scenes[1].Lanes...)}
		d := Draw(scenes)
		want := newScale(all, (&image{}).begin(all), imageWidth-margin)
		for tick := all.Lo; tick <= all.Hi && tick < all.Lo+500; tick++ {
			i := slices.IndexFunc(d.Scale[1:], func(p [2]float64) bool { return float64(tick) <= p[0] })
			from, to := d.Scale[i], d.Scale[i+1]
			x := from[1] + (to[1]-from[1])*(float64(tick)-from[0])/(to[0]-from[0])
			if at := want.at(tick).pixels(); x < at-1 || x > at+1 {
				t.Fatalf("seed %d: tick %d is at %v, not at %v: %v", seed, tick, x, at, d.Scale)
			}
		}
		if d.Top <= 0 || d.Bottom <= d.Top || strings.Contains(d.SVG, "<style") {
			t.Fatalf("seed %d: lanes in [%v, %v)", seed, d.Top, d.Bottom)
		}
	}
}

// No rule of the sheet is about anything but drawings.
func TestSheetStaysInItsDrawings(t *testing.T) {
	t.Parallel()
	for rule := range strings.SplitSeq(strings.NewReplacer("@media(prefers-color-scheme:dark){", "", "\n", "").Replace(Sheet()), "}") {
		if rule != "" && !strings.HasPrefix(rule, ".dlock ") {
			t.Errorf("%s} is about the whole page", rule)
		}
	}
}

// Leases that a server gives at the same time do not cover one another.
func TestLeasesOfOneTimeAreStacked(t *testing.T) {
	t.Parallel()
	l := Lane{Bars: []Bar{{Kind: Lease, From: 0, To: Never}, {Kind: Lease, From: 2, To: 5}, {Kind: Lease, From: 3, To: 9}, {Kind: Lease, From: 5, To: 8}}}
	if got := l.rows(); !slices.Equal(got, []length{0, rowHeight, 2 * rowHeight, rowHeight}) || l.stacked() != 2*rowHeight {
		t.Errorf("%v", got)
	}
}

// Flags stand in ascending order from left to right, inside of their tick if it has room for them, and never on one another.
func TestFlagsStandAtTheirTicks(t *testing.T) {
	t.Parallel()
	for _, hi := range []int64{17, 300} {
		s := &Scene{Hi: hi}
		d := &drawing{scale: newScale(s, 100*pixel, 700*pixel), scene: s}
		ticks := []int64{0, 0, 15, 16, 16, 16}
		places := d.fanned([]int{0, 1, 2, 3, 4, 5}, func(i int) int64 { return ticks[i] })
		for i := 1; i < len(places); i++ {
			if places[i]-places[i-1] < flagStep {
				t.Errorf("up to %d: flag %d is on the one before: %v", hi, i, places)
			}
		}
		if hi == 17 && (places[3] < d.scale.at(16) || places[5] > d.scale.at(17)) {
			t.Errorf("the flags of tick 16 are outside of [%v, %v): %v", d.scale.at(16), d.scale.at(17), places)
		}
	}
}
