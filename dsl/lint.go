package dsl

import (
	"cmp"
	"math"
	"slices"
)

// suspicions finds what runs and may not mean what its writer thinks.
func (c *checker) suspicions() {
	if !c.faulty() && !c.profiled { // or the word that gives them their effect may be in the profile, or on a line with a fault
		c.settingsWithoutEffect()
		c.uselessAfresh()
		c.nobodyWaits()
	}
	c.neverChecks()
	c.uselessRenewals()
	if len(c.script.Locks) > 0 {
		return // the others follow one lock and one resource
	}
	c.unlockedWriters()
	c.idleClients()
	runs := c.runScopes()
	if !c.sessions() && !c.profiled { // whose locks have no end that a line says
		for _, sc := range runs[:min(len(runs), maxSuspectRuns)] {
			c.assumedGrants(sc)
		}
	}
	c.afterCrash(runs[:min(len(runs), maxSuspectRuns)])
	c.oldCopies()
	if !c.profiled {
		c.lateLines()
		c.outvoted()
	}
	c.missingSteps()
}

// faulty tells whether a line of the file has an error, so that not all that it says is known.
func (c *checker) faulty() bool {
	return c.f.broken || slices.ContainsFunc(c.f.faults, func(d Diagnostic) bool { return d.Severity == Error })
}

// maxSuspectRuns bounds the search for assumed grants, which looks at every step once for each run.
const maxSuspectRuns = 100

// runScopes lists the scopes whose lines are executed as they stand: the runs, or the top level if there is no block.
func (c *checker) runScopes() []*scope {
	var out []*scope
	for _, sc := range c.scopes[1:] {
		if sc.block.Kind == RunBlock {
			out = append(out, sc)
		}
	}
	if len(c.scopes) == 1 {
		return c.scopes
	}
	return out
}

// lintedScopes lists the first blocks of any kind, or the top level if there is no block.
func (c *checker) lintedScopes() []*scope {
	if len(c.scopes) == 1 {
		return c.scopes
	}
	return c.scopes[1:min(len(c.scopes), 1+maxSuspectRuns)]
}

// roots returns the steps that a scope runs: those of the top level, then its own.
func (c *checker) roots(sc *scope) []*Step {
	if sc.block == nil {
		return c.script.Steps
	}
	return slices.Concat(c.script.Steps, sc.body.Steps)
}

// word gives the word that a setting has in a scope, and whether a sweep changes it there.
func (c *checker) word(sc *scope, setting string) (word string, swept bool) {
	if sc.block != nil && slices.ContainsFunc(sc.block.Axes, func(a *Axis) bool { return a.Setting && a.Name == setting }) {
		return "", true
	}
	if s := cmp.Or(sc.settings[setting], c.scopes[0].settings[setting]); s != nil {
		return s.Value.Word, false
	}
	return SettingWords(setting)[0], false
}

// settingsWithoutEffect suspects settings that another one makes void wherever they hold.
func (c *checker) settingsWithoutEffect() {
	for _, rule := range settingRules {
		for i, sc := range c.scopes {
			s := sc.settings[rule.Name]
			if s == nil || rule.Needs == "" {
				continue
			}
			off, where := offWord(rule.Needs), c.scopes[i:i+1]
			if i == 0 && len(c.scopes) > 1 {
				where = c.scopes[1:]
			}
			void := !slices.ContainsFunc(where, func(at *scope) bool {
				word, swept := c.word(at, rule.Needs)
				return swept || word != off
			}) && !c.ownWord(rule.Needs)
			if void {
				on := SettingWords(rule.Needs)
				on = slices.DeleteFunc(on, func(w string) bool { return w == off })
				c.fault(CodeNoEffect, s.Span, quote(rule.Name)+" has no effect with `"+rule.Needs+" "+off+"`", "", "write `"+rule.Needs+" "+on[0]+"`, or delete the line")
			}
		}
	}
}

// ownWord tells whether a lock sets a setting for itself to something else than that it is not there.
func (c *checker) ownWord(setting string) bool {
	return slices.ContainsFunc(c.script.Locks, func(l *Lock) bool {
		return slices.ContainsFunc(l.Settings, func(s *Setting) bool { return s.Name == setting && s.Value.Word != offWord(setting) })
	})
}

// nobodyWaits suspects a queue in which nobody stands.
func (c *checker) nobodyWaits() {
	for _, sc := range c.scopes {
		s := sc.settings["waiting"]
		if s == nil || s.Value.Word != "queue" {
			continue
		}
		waits := func(b *Body) bool { return anyStep(b.Steps, func(s *Step) bool { return s.Wait != nil }) }
		if !slices.ContainsFunc(c.script.Bodies(), waits) {
			c.fault(CodeNoEffect, s.Span, "`waiting queue` has no effect: nobody waits in the queue", "", "let a client stand there: `acquire ttl 10 wait`")
		}
	}
}

// timed is a step at a known absolute time.
type timed struct {
	t    int64
	step *Step
}

const unknown = math.MinInt64

// guess computes what the formulas of a scope come to without any override. Whatever is not plain stays unknown: the
// exact evaluation, with its errors, is the compiler's.
type guess struct {
	c     *checker
	scope *scope
	lets  map[string]int64
}

func (g *guess) value(e Expr) int64 {
	const largest = 1 << 31 // products of two stay in range
	v := int64(unknown)
	switch e := e.(type) {
	case *Num:
		v = e.Value
	case *Ref:
		v = g.let(e)
	case *Unary:
		if x := g.value(e.X); x != unknown && e.Op == "-" {
			v = -x
		}
	case *Binary:
		x, y := g.value(e.X), g.value(e.Y)
		switch {
		case x == unknown || y == unknown:
		case e.Op == "+":
			v = x + y
		case e.Op == "-":
			v = x - y
		case e.Op == "*":
			v = x * y
		}
	case *Call:
		for i, a := range e.Args {
			x := g.value(a)
			switch {
			case x == unknown:
				return unknown
			case i == 0, e.Fn == "min" && x < v, e.Fn == "max" && x > v:
				v = x
			}
		}
	}
	if v > largest || v < -largest {
		return unknown
	}
	return v
}

// earliest returns the first tick or offset of a step, or unknown.
func (g *guess) earliest(s *Step) int64 { return g.value(cmp.Or(s.When.At, s.When.From)) }

func (g *guess) let(r *Ref) int64 {
	if v, ok := g.lets[r.Name]; ok {
		return v
	}
	g.lets[r.Name] = unknown // for a circle
	if g.scope.block != nil && slices.ContainsFunc(g.scope.block.Axes, func(a *Axis) bool { return a.Name == r.Name }) {
		return unknown
	}
	if l := cmp.Or(g.scope.lets[r.Name], g.c.scopes[0].lets[r.Name]); l != nil && !r.Setting {
		g.lets[r.Name] = g.value(l.Expr)
	}
	return g.lets[r.Name]
}
