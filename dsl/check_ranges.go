package dsl

import (
	"cmp"

	"dlock/internal/source/duration"
)

// rangeUnits sets AxisItem.Unit in the sweeps and holes that range over times.
func (c *checker) rangeUnits() {
	for _, sc := range c.scopes {
		w := unitWalk{sc, c.scopes[0], map[*Let]int64{}}
		for _, h := range sc.holes {
			if h.Millis {
				w.set(h.Items)
			}
		}
		if sc.block == nil {
			continue
		}
		for _, a := range sc.block.Axes {
			if c.script.IsTime(a.Name) {
				w.set(a.Items)
			}
		}
	}
}

// unitWalk finds the smallest unit in formulas, and in the lets that they name in one scope.
type unitWalk struct {
	scope, top *scope
	units      map[*Let]int64
}

func (w unitWalk) set(items []AxisItem) {
	for i := range items {
		items[i].Unit = duration.Finer(w.smallest(items[i].Lo), w.smallest(items[i].Hi))
	}
}

func (w unitWalk) smallest(e Expr) (unit int64) {
	WalkExpr(e, func(e Expr) bool {
		switch e := e.(type) {
		case *Num:
			unit = duration.Finer(unit, e.Unit)
		case *Ref:
			l := cmp.Or(w.scope.lets[e.Name], w.top.lets[e.Name])
			if _, seen := w.units[l]; !seen && l != nil {
				w.units[l] = 0 // ends a cycle
				w.units[l] = w.smallest(l.Expr)
			}
			unit = duration.Finer(unit, w.units[l])
		}
		return true
	})
	return unit
}
