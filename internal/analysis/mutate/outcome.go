package mutate

import (
	"cmp"
	"math/big"
	"strconv"

	"dlock/audit"
	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/study"
)

// Block is a run, a sweep or a family of the file.
type Block struct {
	Kind    dsl.BlockKind
	Name    string // "" for a file without blocks
	Limited bool   // it reached a limit as it is, so no change is seen in it
}

// Difference is what a change alters in a block: the first final value or count of a law that is another one.
type Difference struct {
	Block   int  // into File.Blocks
	Final   bool // the final value; else Law
	Law     audit.Law
	Was, Is string // a value in quotes, or a count: of breaches in a run or a cell, of members in a family
	At      string // of a sweep: the first cell that ends in another way; of the final value of a family: which one
	Cells   int    // of a sweep: how many such cells there are
	Members bool   // it is about a family
}

// outcome is what matters of a block.
type outcome struct {
	limited bool
	cells   []cell // one for a run; those of a sweep, in order
	family  *study.Explore
}

// cell is what matters of a run.
type cell struct {
	at     string
	final  string
	counts [audit.NumLaws]int64
}

func outcomeOf(it *study.Item) outcome {
	limited := it.Status().Inconclusive
	switch {
	case it.Run != nil:
		r := it.Run
		return outcome{limited: limited, cells: []cell{{final: r.Record.FinalText(), counts: r.Audit.Counts}}}
	case it.Sweep != nil:
		s := it.Sweep
		o := outcome{limited: limited || s.Kept == nil, cells: make([]cell, len(s.Kept))}
		for i := range s.Kept {
			c := &s.Kept[i]
			o.cells[i] = cell{final: c.Final, counts: c.Counts}
			for k, v := range c.At {
				if k > 0 {
					o.cells[i].at += ", "
				}
				o.cells[i].at += v.String()
			}
		}
		return o
	case it.Explore != nil:
		return outcome{limited: limited, family: it.Explore}
	}
	return outcome{limited: true}
}

// differs finds what another schedule alters, nil if nothing that matters. Of two sweeps it compares the cells that both have.
func (o *outcome) differs(other *outcome) *Difference {
	if o.family != nil {
		if other.family == nil { // without the line that leaves something open it is a run
			return familyDiffers(o.family, oneMember(&other.cells[0]))
		}
		return familyDiffers(o.family, other.family)
	}
	if len(o.cells) != len(other.cells) || len(o.cells) > 0 && o.cells[0].at != other.cells[0].at {
		return o.commonDiffers(other)
	}
	return cellsDiffer(o.cells, other.cells)
}

func (o *outcome) commonDiffers(other *outcome) *Difference {
	by := make(map[string]int, len(other.cells))
	for i := range other.cells {
		by[other.cells[i].at] = i
	}
	var a, b []cell
	for _, c := range o.cells {
		if i, is := by[c.at]; is {
			a, b = append(a, c), append(b, other.cells[i])
		}
	}
	return cellsDiffer(a, b)
}

func cellsDiffer(was, is []cell) *Difference {
	var d *Difference
	for i := range was {
		a, b := &was[i], &is[i]
		if a.final == b.final && a.counts == b.counts {
			continue
		}
		if d == nil {
			d = &Difference{At: a.at, Final: a.final != b.final, Was: valueText(a.final), Is: valueText(b.final)}
			if !d.Final {
				for d.Law = 0; a.counts[d.Law] == b.counts[d.Law]; d.Law++ {
				}
				d.Was, d.Is = strconv.FormatInt(a.counts[d.Law], 10), strconv.FormatInt(b.counts[d.Law], 10)
			}
		}
		d.Cells++
	}
	return d
}

// oneMember gives a run as a family of one.
func oneMember(c *cell) *study.Explore {
	e := &study.Explore{Members: big.NewInt(1), Classes: []study.Class{{Final: c.final, Members: big.NewInt(1)}}}
	for l, n := range c.counts {
		e.Broken[l] = big.NewInt(min(n, 1))
	}
	return e
}

// familyDiffers compares how many members break each law, and how many end with each value. Where that is all members of both, it is the
// same, however many there are.
func familyDiffers(was, is *study.Explore) *Difference {
	differ := func(a, b *big.Int) bool {
		return a.Cmp(b) != 0 && (a.Cmp(was.Members) != 0 || b.Cmp(is.Members) != 0)
	}
	for l := range audit.NumLaws {
		if a, b := was.Broken[l], is.Broken[l]; differ(a, b) {
			return &Difference{Members: true, Law: l, Was: a.String(), Is: b.String()}
		}
	}
	a, b := finals(was), finals(is)
	for _, list := range [...]*study.Explore{was, is} {
		for i := range list.Classes {
			final := list.Classes[i].Final
			if x, y := cmp.Or(a[final], new(big.Int)), cmp.Or(b[final], new(big.Int)); differ(x, y) {
				return &Difference{Members: true, At: valueText(final), Final: true, Was: x.String(), Is: y.String()}
			}
		}
	}
	return nil
}

// finals counts the members that end with each value.
func finals(e *study.Explore) map[string]*big.Int {
	n := map[string]*big.Int{}
	for i := range e.Classes {
		c := &e.Classes[i]
		if n[c.Final] == nil {
			n[c.Final] = new(big.Int)
		}
		n[c.Final].Add(n[c.Final], c.Members)
	}
	return n
}

// valueText shows a final value; one of named resources has a part for each.
func valueText(final string) string {
	named := engine.NamedValues(final)
	if len(named) == 0 {
		return compile.Quote(final)
	}
	s := ""
	for i, v := range named {
		if i > 0 {
			s += ", "
		}
		s += v.Name + " " + compile.Quote(v.Value)
	}
	return s
}
