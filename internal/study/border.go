package study

import (
	"context"
	"fmt"
	"math/big"
	"slices"

	"dlock/audit"
	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/study/search"
)

// Border shows for every value of one or two open numbers what is broken there.
type Border struct {
	Axes  []Axis       // their Broken is not filled in
	Cells []BorderCell // the first axis varying slowest
}

// BorderCell is the members with one value of each open number: one, or all its orders; none where "where" lets it not pass.
type BorderCell struct {
	Members *big.Int
	Broken  [audit.NumLaws]*big.Int // members that break each law; nil for none
}

// maxBorder is how many cells the drawn region of a family may have.
const maxBorder = 2500

// border computes the region of a family of one or two open numbers, cell by cell. It is nil where there is nothing to draw,
// and where it was interrupted.
func (w *witnesses) border(ctx context.Context) (*Border, error) {
	holes := w.plan.Family().Holes()
	if len(holes) == 0 || len(holes) > 2 || len(holes) == 2 && w.brief {
		return nil, nil //nolint:nilnil // there is nothing to draw
	}
	cells := 1
	b := &Border{}
	for i := range holes {
		if holes[i].Kind != dsl.NumberHole || len(holes[i].Values) > maxBorder/cells {
			return nil, nil //nolint:nilnil // there is nothing to draw
		}
		cells *= len(holes[i].Values)
		a := Axis{Name: holes[i].Name}
		for _, v := range holes[i].Values {
			a.Values = append(a.Values, Value{Name: a.Name, N: v, Millis: holes[i].Millis})
		}
		b.Axes = append(b.Axes, a)
	}
	passes := w.passing()
	binder := w.plan.Binder()
	choice := make([]int64, len(holes))
	for i := range cells {
		rest := i
		for h := len(holes) - 1; h >= 0; h-- {
			choice[h] = int64(rest % len(holes[h].Values))
			rest /= len(holes[h].Values)
		}
		cell := BorderCell{Members: new(big.Int)}
		if passes(choice) {
			if err := w.cell(ctx, binder, choice, &cell); err != nil {
				return nil, err
			}
		}
		b.Cells = append(b.Cells, cell)
	}
	return b, nil
}

// passing tells which members of a family without maybes "where" lets pass.
func (w *witnesses) passing() func(choice []int64) bool {
	fam := w.plan.Family()
	known := map[string]bool{}
	slice := make([]int64, len(fam.Holes()))
	for i := range fam.Slices() {
		fam.Slice(i, slice)
		known[fmt.Sprint(slice)] = true
	}
	return func(choice []int64) bool {
		c := slices.Clone(choice)
		for h, hole := range fam.Holes() {
			if hole.Late {
				c[h] = -1
			}
		}
		return known[fmt.Sprint(c)]
	}
}

// cell counts, for one value of each hole, the members that break each law: one member, or all its orders.
func (w *witnesses) cell(ctx context.Context, b *compile.Binder, choice []int64, cell *BorderCell) error {
	prog, ds := b.BindMember(choice)
	if prog == nil {
		return &ScriptError{ds}
	}
	var r *search.Result
	var err error
	if w.cells == nil {
		w.cells, err = search.New(prog, anyNumber)
	} else {
		err = w.cells.Reset(prog)
	}
	if err == nil {
		r, err = w.cells.Run(ctx)
	}
	if err == nil {
		for _, c := range r.Classes {
			cell.add(c.Broken, c.Members)
		}
		return nil
	}
	one := big.NewInt(1)
	return search.Orders(ctx, prog, func(rec *engine.Record, _ []int32) error {
		cell.add(lawsOf(audit.Judge(rec)), one)
		return nil
	})
}

func (c *BorderCell) add(broken search.Laws, members *big.Int) {
	c.Members.Add(c.Members, members)
	for l := range audit.NumLaws {
		if broken.Has(l) {
			if c.Broken[l] == nil {
				c.Broken[l] = new(big.Int)
			}
			c.Broken[l].Add(c.Broken[l], members)
		}
	}
}
