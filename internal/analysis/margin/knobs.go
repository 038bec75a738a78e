package margin

import (
	"slices"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/source/numbers"
	"dlock/internal/source/stepfield"
)

// findKnobs lists the numbers that can be moved, in the order of the file. A place that is nothing but a let's name moves
// with its let; every other place also moves by itself, whatever formula it holds.
func (s *scan) findKnobs(prog *engine.Program) {
	steps := map[int]*engine.Step{}
	for i := range prog.Steps {
		steps[int(prog.Steps[i].Line)] = &prog.Steps[i]
	}
	ticks, counts := map[string]bool{}, map[string]bool{} // lets that times are made of, and numbers of servers and rates
	var all []numbers.Place
	for _, b := range s.script.Bodies() {
		for _, p := range numbers.Of(b.Steps) {
			if !p.Kind.IsTime() {
				s.reach(*p.Expr, counts)
			} else {
				all = append(all, p)
			}
		}
	}
	for _, set := range numbers.Settings(s.script) {
		if dsl.RuleOfSetting(set.Name).UpTo > 0 {
			s.reach(set.Value.Expr, counts)
		} else {
			s.reach(set.Value.Expr, ticks)
		}
	}
	for i := range all {
		s.reach(*all[i].Expr, ticks)
	}
	for _, v := range s.out.Lets {
		if v.Millis != s.script.Millis {
			continue // a factor: its shift is no duration
		}
		if l := s.lets[v.Name]; l != nil && ticks[v.Name] && !counts[v.Name] {
			s.knobs = append(s.knobs, &Knob{Name: v.Name, Line: l.Span.Start.Line, Value: engine.Tick(v.N)})
		}
	}
	s.settingKnobs()
	s.lockKnobs(prog)
	for i := range all {
		s.placeKnob(all[i], steps, prog)
	}
	slices.SortStableFunc(s.knobs, func(a, b *Knob) int { return a.Line - b.Line })
}

// reach notes every let that a formula leads to.
func (s *scan) reach(e dsl.Expr, into map[string]bool) {
	numbers.Refs(e, func(r *dsl.Ref) {
		if into[r.Name] {
			return
		}
		into[r.Name] = true
		if l := s.lets[r.Name]; l != nil && !slices.ContainsFunc(s.over, func(o compile.Override) bool { return o.Name == r.Name }) {
			s.reach(l.Expr, into)
		}
	})
}

// settingKnobs adds the settings that are ticks and stand in the file as a number.
func (s *scan) settingKnobs() {
	for _, name := range dsl.SettingNames() {
		if dsl.RuleOfSetting(name).UpTo > 0 || name == "horizon" { // the horizon is where one stops looking, not a time of the world
			continue
		}
		var set *dsl.Setting
		for _, b := range s.script.Bodies() {
			for _, one := range b.Settings {
				if one.Name == name {
					set = one
				}
			}
		}
		if set == nil || set.Value.Expr == nil {
			continue
		}
		if _, bare := set.Value.Expr.(*dsl.Ref); bare {
			continue
		}
		for _, v := range s.out.Settings {
			if v.Name == name && v.Word == "" {
				k := &Knob{Name: name, Setting: true, Line: set.Span.Start.Line, Value: engine.Tick(v.N)}
				if s.lets[name] != nil { // an override would move the let
					k.exprs = []*dsl.Expr{&set.Value.Expr}
				}
				s.knobs = append(s.knobs, k)
			}
		}
	}
}

// lockKnobs adds the times that a named lock sets for itself.
func (s *scan) lockKnobs(prog *engine.Program) {
	for i, lock := range s.script.Locks {
		for _, set := range lock.Settings {
			if _, bare := set.Value.Expr.(*dsl.Ref); bare || set.Value.Expr == nil || dsl.RuleOfSetting(set.Name).UpTo > 0 {
				continue
			}
			for _, v := range compile.SettingsOf(prog.SettingsOf(int32(i))) {
				if v.Name == set.Name {
					s.knobs = append(s.knobs, &Knob{Name: v.Name, Setting: true, Lock: lock.Name, Line: set.Span.Start.Line,
						Value: engine.Tick(v.N), exprs: []*dsl.Expr{&set.Value.Expr}})
				}
			}
		}
	}
}

// placeKnob adds a number of a line. An "every" is moved as a whole by its first tick. A line that is used may have the time
// of its use added to its own; then each of the two is a number.
func (s *scan) placeKnob(p numbers.Place, steps map[int]*engine.Step, prog *engine.Program) {
	step := steps[p.Step.Row]
	if step == nil {
		return
	}
	parts := summands(p.Expr)
	if _, use := s.script.Line(p.Step.Row); use == 0 || len(parts) == 1 {
		s.addKnob(p, p.Value(step, prog.Messages))
		return
	}
	if p.Kind == stepfield.To {
		parts = parts[:1] // the others belong to the first tick too
	}
	for _, part := range parts {
		if n, plain := (*part).(*dsl.Num); plain {
			one := p
			one.Expr = part
			if n.At.Start.Line == p.Step.Span.Start.Line {
				one.Kind, one.Plus = stepfield.Offset, true
			}
			s.addKnob(one, engine.Tick(n.Value))
		}
	}
}

// summands lists what a formula adds up.
func summands(e *dsl.Expr) []*dsl.Expr {
	if b, ok := (*e).(*dsl.Binary); ok && b.Op == "+" {
		return append(summands(&b.X), summands(&b.Y)...)
	}
	return []*dsl.Expr{e}
}

// addKnob adds a number, unless it stands at a place of the file that has been added: then the two are moved together.
func (s *scan) addKnob(p numbers.Place, value engine.Tick) {
	if _, bare := (*p.Expr).(*dsl.Ref); bare {
		return
	}
	at := (*p.Expr).Span().Start
	exprs := []*dsl.Expr{p.Expr}
	if p.Kind == stepfield.From || p.Step.When.K != nil && p.Kind == stepfield.Offset {
		exprs = append(exprs, &p.Step.When.To)
	}
	key := origin{p.Kind, value, at.Line, at.Col}
	if k := s.byOrigin[key]; k != nil {
		k.exprs, k.Also = append(k.exprs, exprs...), append(k.Also, p.Step)
		return
	}
	s.byOrigin[key] = &Knob{Place: p, Line: at.Line, Value: value, exprs: exprs}
	s.knobs = append(s.knobs, s.byOrigin[key])
}

// origin identifies a number of the source text, which several expanded steps may share.
type origin struct {
	kind      stepfield.Kind
	value     engine.Tick
	line, col int
}
