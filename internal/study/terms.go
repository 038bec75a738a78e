package study

import (
	"fmt"
	"math"
	"slices"

	"dlock/internal/source/duration"
)

// term is an axis or a let, with its number in each cell.
type term struct {
	text   string
	n      []int64
	millis bool // a duration, which compares only with durations
}

// difference is what a comparison looks at: its left side less what stands on the right beside a constant.
type difference struct {
	left, right string // right is "" if nothing does
	at          func(cell int) int64
	millis      bool
	ofMax       bool // right is the larger of two terms
}

// readTerms computes the numeric axes and the lets of all cells.
func (p *proposer) readTerms() bool {
	p.terms = []term{}
	b := p.plan.Binder()
	cell := make([]int64, len(p.plan.Axes))
	var lets []term
	axes := make([]term, len(p.plan.Axes))
	numeric := make([]bool, len(axes))
	for a := range axes {
		name := p.plan.Axes[a].Name
		axes[a] = term{text: name, n: make([]int64, p.plan.Cells)}
		numeric[a] = true
	}
	for i := range p.plan.Cells {
		p.plan.Cell(i, cell)
		if prog, _ := b.Bind(cell); prog == nil {
			return false
		}
		for a := range axes {
			v := p.plan.Axes[a].Of(cell[a])
			axes[a].n[i], axes[a].millis = v.N, v.Millis
			numeric[a] = numeric[a] && v.Word == "" && small(v.N)
		}
		at := 0
		for _, v := range b.Lets() {
			if i == 0 {
				p.names = append(p.names, v.Name)
			}
			if slices.ContainsFunc(axes, func(t term) bool { return t.text == v.Name }) {
				continue
			}
			if i == 0 && len(lets) < maxTerms {
				lets = append(lets, term{text: v.Name, millis: v.Millis, n: make([]int64, p.plan.Cells)})
			}
			if at < len(lets) && lets[at].text == v.Name {
				lets[at].n[i] = v.N
				at++
			}
		}
	}
	for a := range axes {
		if numeric[a] && len(p.terms) < maxTerms && p.read(axes[a].text+" == 0") != nil {
			p.terms = append(p.terms, axes[a])
		}
	}
	p.axes = len(p.terms)
	for _, l := range lets {
		if len(p.terms) < maxTerms && !slices.ContainsFunc(l.n, func(n int64) bool { return !small(n) }) {
			p.terms = append(p.terms, l)
		}
	}
	return p.axes > 0
}

func small(n int64) bool { return -maxTermValue <= n && n <= maxTermValue }

// candidates offers conditions that seem to fit, simplest first, until one is taken.
func (p *proposer) candidates(said []bool, take func(text string) bool) {
	var ones, pairs, tops, cuts, sums []difference
	axes := p.terms[:p.axes]
	for i := range axes {
		a := &axes[i]
		own := values(a.n)
		ones = append(ones, difference{left: a.text, millis: a.millis, at: func(c int) int64 { return a.n[c] }})
		for j := range p.terms {
			if j == i || p.terms[j].millis != a.millis {
				continue
			}
			b := &p.terms[j]
			pairs = append(pairs, difference{a.text, b.text, func(c int) int64 { return a.n[c] - b.n[c] }, a.millis, false})
			if i < j && j < p.axes {
				sums = append(sums, difference{left: a.text + " + " + b.text, millis: a.millis, at: func(c int) int64 { return a.n[c] + b.n[c] }})
			}
			for k := j + 1; k < len(p.terms); k++ {
				if d := &p.terms[k]; k != i && d.millis == a.millis {
					tops = append(tops, difference{a.text, "max(" + b.text + ", " + d.text + ")", func(c int) int64 { return a.n[c] - max(b.n[c], d.n[c]) }, a.millis, true})
				}
			}
			if j < p.axes {
				for _, n := range own {
					cuts = append(cuts, difference{a.text, fmt.Sprintf("max(%s, %s)", b.text, duration.Format(n, a.millis)), func(c int) int64 { return a.n[c] - max(b.n[c], n) }, a.millis, true})
				}
			}
		}
	}
	for _, step := range []struct {
		of   []difference
		bare bool // without a constant beside the right side
	}{{ones, false}, {pairs, true}, {pairs, false}, {tops, true}, {cuts, true}, {tops, false}, {sums, false}} {
		for _, d := range step.of {
			if text := p.split(d.at, said).text(d, step.bare); text != "" && take(text) {
				return
			}
		}
	}
	p.joined(slices.Concat(ones, pairs, sums, tops), said, take)
}

// values lists the different ones of some numbers, smallest first.
func values(n []int64) []int64 {
	out := slices.Clone(n)
	slices.Sort(out)
	out = slices.Compact(out)
	return out[:min(len(out), maxCuts)]
}

// ends is where the values of a difference lie, in the cells in which a claim is so and in the others.
type ends struct {
	minT, maxT, minF, maxF int64
	eqT, eqF               bool // one value has all cells of that kind, and no other cell
}

// split looks at the cells in order, and stops where no single comparison can part them.
func (p *proposer) split(at func(int) int64, said []bool) ends {
	e := ends{minT: math.MaxInt64, maxT: math.MinInt64, minF: math.MaxInt64, maxF: math.MinInt64}
	for i, t := range said {
		p.looks++
		n := at(i)
		if t {
			e.minT, e.maxT = min(e.minT, n), max(e.maxT, n)
		} else {
			e.minF, e.maxF = min(e.minF, n), max(e.maxF, n)
		}
		if e.maxT >= e.minF && e.minT <= e.maxF && e.minT < e.maxT && e.minF < e.maxF || p.looks > maxLooks {
			return ends{}
		}
	}
	e.eqT, e.eqF = e.minT == e.maxT, e.minF == e.maxF
	for i, t := range said {
		if !e.eqT && !e.eqF {
			break
		}
		p.looks++
		n := at(i)
		e.eqT = e.eqT && (t || n != e.minT)
		e.eqF = e.eqF && (!t || n != e.minF)
	}
	return e
}

// text writes the comparison that parts the cells; "" if there is none, or if a bare one would need a constant.
func (e ends) text(d difference, bare bool) string {
	if e == (ends{}) {
		return ""
	}
	write := func(op string, c int64) string {
		if bare && c != 0 {
			return ""
		}
		return d.write(op, c)
	}
	named := d.right != ""
	switch {
	case d.millis && named && e.minT > e.maxF && e.minT <= 0: // `>= lease`, not `> lease - 1ms`
		return write(">=", e.minT)
	case d.millis && named && e.maxT < e.minF && e.maxT >= 0:
		return write("<=", e.maxT)
	case e.minT > e.maxF && named && e.maxF == -1 && e.minT == 0:
		return write(">=", 0)
	case e.minT > e.maxF && named:
		return write(">", min(max(e.maxF, 0), e.minT-1))
	case e.minT > e.maxF:
		return write(">", e.maxF)
	case e.maxT < e.minF && named && e.maxT == 0 && e.minF == 1:
		return write("<=", 0)
	case e.maxT < e.minF && named:
		return write("<", max(min(e.minF, 0), e.maxT+1))
	case e.maxT < e.minF:
		return write("<", e.minF)
	case e.eqT:
		return write("==", e.minT)
	case e.eqF:
		return write("!=", e.minF)
	}
	return ""
}

// write gives the text of a comparison with the right side plus a constant.
func (d difference) write(op string, c int64) string {
	switch {
	case d.right == "":
		return fmt.Sprintf("%s %s %s", d.left, op, duration.Format(c, d.millis))
	case c > 0:
		return fmt.Sprintf("%s %s %s + %s", d.left, op, d.right, duration.Format(c, d.millis))
	case c < 0:
		return fmt.Sprintf("%s %s %s - %s", d.left, op, d.right, duration.Format(-c, d.millis))
	}
	return fmt.Sprintf("%s %s %s", d.left, op, d.right)
}
