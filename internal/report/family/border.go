package family

import (
	"slices"
	"strings"

	"dlock/audit"
	"dlock/internal/report/page"
	"dlock/internal/report/words"
	"dlock/internal/study"
)

// border shows where one open number changes what is broken; for two open numbers it is a map, with --full.
func border(p *page.Page, e *study.Explore, o words.Options) {
	b := e.Border
	switch {
	case b == nil || len(b.Cells) == 0:
		return
	case len(b.Axes) == 1:
		stretches(p, e, o)
		return
	case !o.Full:
		return
	}
	p.Section(page.Bold.Say("Border"), page.Say("  the sign of the gravest law that is broken"+borderKey(e)))
	drawMap(p, &b.Axes[0], &b.Axes[1], o, func(y, x int) (string, bool) { return borderSign(&b.Cells[y*len(b.Axes[1].Values)+x]) })
}

// borderSign gives the sign of a cell of a border, and whether it is a bad one.
func borderSign(c *study.BorderCell) (sign string, harm bool) {
	if c.Members.Sign() == 0 {
		return " ", false
	}
	for _, l := range words.Gravest() {
		if n := c.Broken[l]; n != nil {
			if sign = l.Sign(); n.Cmp(c.Members) != 0 {
				sign = "~" + sign
			}
			return sign, harms(l)
		}
	}
	return noLaw, false
}

// borderKey explains what else than signs a map shows.
func borderKey(e *study.Explore) string {
	some, left := false, false
	for i := range e.Border.Cells {
		c := &e.Border.Cells[i]
		left = left || c.Members.Sign() == 0
		for _, l := range words.Gravest() {
			if n := c.Broken[l]; n != nil {
				some = some || n.Cmp(c.Members) != 0
				break
			}
		}
	}
	s := ", . for none"
	if some {
		s += "; ~ means in some orders within a " + tickWord(e)
	}
	if left {
		s += "; blank where there is no member"
	}
	return s
}

// neighbours writes neighbouring values of a hole: those of a range by its ends, those of a list one by one.
func neighbours(values []study.Value) string {
	n := make([]int64, len(values))
	texts := make([]string, len(values))
	for i, v := range values {
		n[i], texts[i] = v.N, v.Text()
	}
	last := len(n) - 1
	if last >= maxListedValues || last > 0 && rises(n) && (last > 1 || n[1] == n[0]+1) {
		return texts[0] + ".." + texts[last]
	}
	return strings.Join(texts, ", ")
}

// stretches tells the border of one open number: the values between which nothing changes.
func stretches(p *page.Page, e *study.Explore, o words.Options) {
	b := e.Border
	p.Section(page.Bold.Say("Border"), page.Say("  where "+b.Axes[0].Name+" changes what is broken"))
	g := p.Table(b.Axes[0].Name, "", "")
	says := func(c *study.BorderCell) (always, some []audit.Law) {
		for _, l := range words.Gravest() {
			switch n := c.Broken[l]; {
			case n == nil:
			case n.Cmp(c.Members) == 0:
				always = append(always, l)
			default:
				some = append(some, l)
			}
		}
		return always, some
	}
	values := b.Axes[0].Values
	for i := 0; i < len(b.Cells); {
		c := &b.Cells[i]
		always, some := says(c)
		j := i + 1
		for ; j < len(b.Cells) && (b.Cells[j].Members.Sign() == 0) == (c.Members.Sign() == 0); j++ {
			if a, s := says(&b.Cells[j]); !slices.Equal(a, always) || !slices.Equal(s, some) {
				break
			}
		}
		switch {
		case g.Len() == words.MaxRows:
			p.Para(page.Dim.Say("and more; --format json has all"))
			return
		case g.Len() == shortRows && !o.Full && j < len(b.Cells):
			p.Para(page.Dim.Say("and more; --full shows them"))
			return
		}
		row := []page.Span{page.Say(neighbours(values[i:j])), page.Good.Say("no law is broken"), page.Say("")}
		switch {
		case c.Members.Sign() == 0:
			row[1] = page.Dim.Say("no member")
		case len(always) > 0:
			row[1] = page.Bad.Say("BROKEN")
			if len(always) == 1 && always[0] == audit.DoubleBelief {
				row[1] = page.Say("noted") // by itself it does no harm
			}
			row[2] = page.Say(words.LawList(always) + words.Prefixed("; in some orders also ", words.LawList(some)))
		case len(some) > 0:
			row[1] = page.Bad.Say("BROKEN in some orders")
			row[2] = page.Say(words.LawList(some))
		}
		g.Row(row...)
		i = j
	}
}
