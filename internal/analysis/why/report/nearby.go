package report

import (
	"slices"
	"strings"

	"dlock/engine"
	"dlock/internal/analysis/why"
	"dlock/internal/report/page"
	"dlock/internal/report/words"
)

// The groups of changes that help.
const (
	held = iota
	refuted
	untested
)

// row is the changes that have the same result.
type row struct {
	with           changes
	group          int
	undoes, leaves string
	shows          page.Cell
	harms          bool
	partly         bool // a lesser harm comes back nearby
}

func (t *explainer) row(c *why.Tried) row {
	r := row{group: untested, undoes: signs(c.Undoes), leaves: signs(c.Leaves), shows: t.outcome(c.Rerun), harms: c.Harms()}
	switch {
	case c.Robust():
		back := slices.DeleteFunc(slices.Clone(c.Undoes), func(h why.Harm) bool { return slices.Contains(c.Nearby.Held, h) })
		if r.group, r.partly = held, len(back) > 0; r.partly {
			r.undoes = signs(c.Nearby.Held) + "(" + signs(back) + ")"
		}
	case c.Nearby != nil:
		text := t.failure(c.Nearby.Counterexample)
		if len(c.Nearby.Held) > 0 && slices.Contains(c.Undoes, c.Nearby.Counterexample.Harm) {
			text += "; never " + signs(c.Nearby.Held)
		}
		r.group, r.shows = refuted, page.Cell{page.Say(text)}
	}
	return r
}

// groups adds a table for each group that has rows, and the bounds of the test.
func (t *explainer) groups(p *page.Page, rows []row, severalHarms bool) {
	slices.SortStableFunc(rows, func(a, b row) int { return boolOrder(a.harms) - boolOrder(b.harms) })
	for group, head := range [...][]string{
		held:     {"held in all " + words.Count(len(t.explained.Nearby), "nearby schedule"), "what then happens"},
		refuted:  {"only helps this schedule", "counterexample"},
		untested: {"helps, not tested nearby", "what then happens"},
	} {
		if !slices.ContainsFunc(rows, func(r row) bool { return r.group == group }) {
			continue
		}
		if severalHarms {
			head = slices.Insert(head, 1, "undoes", "leaves")
		}
		head[0] += ":"
		g := p.Table(head...)
		g.Most = widestChange
		for _, r := range rows {
			cells := []page.Cell{{page.Say(r.with.list("or"))}, r.shows}
			if severalHarms {
				cells = slices.Insert(cells, 1, page.Cell{page.Good.Say(r.undoes)}, page.Cell{page.Bad.Say(r.leaves)})
			}
			if r.group == group {
				g.Cells(cells...)
			}
		}
	}
	if slices.ContainsFunc(rows, func(r row) bool { return r.group == held }) {
		text := "Nearby: " + t.bounds() + "."
		if slices.ContainsFunc(rows, func(r row) bool { return r.partly }) {
			text += " (): not in all."
		}
		p.Para(page.Say(text))
	}
}

// bounds lists what the nearby schedules vary, and how far.
func (t *explainer) bounds() string {
	var parts []string
	most := map[string]engine.Tick{}
	for _, v := range t.explained.Nearby[1:] {
		name := [...]string{why.PauseLength: "pauses", why.NewPause: "pauses", why.HolderCrash: "holder crashes", why.DelayedWrite: "delays",
			why.LaterStep: "delays", why.Arrival: "arrival shifts", why.ClockJump: "clock jumps"}[v.Kind]
		if !slices.Contains(parts, name) {
			parts = append(parts, name)
		}
		most[name] = max(most[name], v.Ticks, -v.Ticks)
	}
	for i, name := range parts {
		if most[name] > 0 {
			parts[i] += " up to " + t.Tick(most[name])
		}
	}
	return strings.Join(parts, ", ")
}

// failure describes a counterexample in one line.
func (t *explainer) failure(x *why.Counterexample) string {
	v := &x.Variation
	if v.Kind == why.Unvaried {
		return x.Harm.String() + " in this very schedule"
	}
	text := x.Harm.String() + " if " + t.variation(v)
	if v.Others > 0 {
		text += " and the others come " + t.Tick(v.Others) + " later"
	}
	return text
}

func (t *explainer) variation(v *why.Variation) string {
	s := t.Step(v.Step)
	if v.Kind == why.ClockJump {
		return "the clock on line " + words.StepOn(t.Record.Program, s.Line) + " jumps by " + t.Tick(v.Ticks)
	}
	who, ticks := t.Client(s.Client), t.Tick(max(v.Ticks, -v.Ticks))
	switch v.Kind {
	case why.PauseLength, why.NewPause:
		return who + " pauses for " + ticks
	case why.HolderCrash:
		return who + " crashes with the lock"
	case why.DelayedWrite:
		return who + "'s " + s.Verb.String() + " is delayed by " + ticks
	case why.LaterStep:
		return who + "'s " + s.Verb.String() + " comes " + ticks + " later"
	}
	if v.Ticks < 0 {
		return who + " arrives " + ticks + " earlier"
	}
	return who + " arrives " + ticks + " later"
}
