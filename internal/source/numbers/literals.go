package numbers

import "dlock/dsl"

// TimeLiterals returns the literals of a script that are in ticks: those in the times of steps and settings, and in the lets that these
// refer to. Factors and divisors are left out, so scaling the literals scales the times.
func TimeLiterals(script *dsl.Script) []*dsl.Num {
	c := literals{script: script, lets: map[string][]dsl.Expr{}}
	for _, b := range script.Bodies() {
		for _, l := range b.Lets {
			c.lets[l.Name] = append(c.lets[l.Name], l.Expr)
		}
	}
	for _, b := range script.Bodies() {
		for _, p := range Of(b.Steps) {
			if p.Kind.IsTime() {
				c.visit(*p.Expr)
			}
		}
	}
	for _, set := range Settings(script) {
		if dsl.RuleOfSetting(set.Name).UpTo == 0 {
			c.visit(set.Value.Expr)
		}
	}
	return c.found
}

type literals struct {
	script *dsl.Script
	lets   map[string][]dsl.Expr // the definitions of the names that were not visited yet
	found  []*dsl.Num
}

func (c *literals) visit(exprs ...dsl.Expr) {
	for _, e := range exprs {
		switch e := e.(type) {
		case *dsl.Num:
			if !c.script.Millis || e.Unit > 0 || e.Value == 0 {
				c.found = append(c.found, e)
			}
		case *dsl.Ref:
			if c.script.Millis && !c.script.IsTime(e.Name) {
				continue
			}
			definitions := c.lets[e.Name]
			delete(c.lets, e.Name)
			c.visit(definitions...)
		case *dsl.Unary:
			c.visit(e.X)
		case *dsl.Call:
			c.visit(e.Args...)
		case *dsl.Binary:
			if c.script.Millis {
				c.visit(e.X, e.Y)
			} else {
				c.visit(timeOperands(e)...)
			}
		}
	}
}

// timeOperands returns the operands of a time that are times themselves. Without units, for a product it is a guess: a
// large literal, or else what a small one multiplies.
func timeOperands(e *dsl.Binary) []dsl.Expr {
	size := func(e dsl.Expr) int64 {
		if n, literal := e.(*dsl.Num); literal {
			return n.Value
		}
		return int64(Small)
	}
	switch {
	case e.Op == "/", e.Op == "*" && size(e.X) > size(e.Y):
		return []dsl.Expr{e.X}
	case e.Op == "*":
		return []dsl.Expr{e.Y}
	}
	return []dsl.Expr{e.X, e.Y}
}
