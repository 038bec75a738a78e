package study

import (
	"fmt"
	"math/bits"
	"slices"
	"strings"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/study/search"
)

// oldestPartVersion is what the releases cff75b5 and 7c90bd4 both wrote. Such a part does not say which of them made it.
const oldestPartVersion = 2

// oldHorizonSlack is how far their default horizon lay after the last tick that a top-level line names.
const oldHorizonSlack = 200

// currentSettings replaces the former names of split holes, so that parts match under either name.
func (st *Study) currentSettings(settings []string) []string {
	var out []string
	for _, s := range settings {
		if name, ok := strings.CutPrefix(s, "split "); ok {
			if holes := st.holesNamed(name); len(holes) > 0 {
				out = append(out, holes...)
				continue
			}
		}
		out = append(out, s)
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// holesNamed identifies, by block and position, the holes that a name refers to.
func (st *Study) holesNamed(name string) []string {
	var ids []string
	for block, p := range st.unit.Plans {
		if p.Family() == nil {
			continue
		}
		for i := range p.Family().Holes() {
			if p.Family().HasName(i, name) {
				ids = append(ids, fmt.Sprintf("hole %d.%d", block, i))
			}
		}
	}
	return ids
}

// HasHole reports whether an explore block has a hole with this current or former name.
func (st *Study) HasHole(block, name string) bool {
	for _, p := range st.unit.Plans {
		if p.Family() == nil || p.Name != block {
			continue
		}
		for i := range p.Family().Holes() {
			if p.Family().HasName(i, name) {
				return true
			}
		}
	}
	return false
}

// withCurrentLaws returns a copy whose classes use today's law numbers. Releases numbered the laws differently but in the same
// order, and Smallest names every broken law, so the k-th bit in use is the k-th of those names.
func (p *Part) withCurrentLaws() *Part {
	var used search.Laws
	q := *p
	q.Classes = slices.Clone(p.Classes)
	for i := range q.Classes {
		used |= q.Classes[i].Broken
		q.Classes[i].Broken = 0
	}
	for l := range audit.NumLaws {
		if !p.Smallest[l.String()].Found {
			continue
		}
		old := audit.Law(bits.TrailingZeros32(uint32(used)))
		used &= used - 1
		for i := range q.Classes {
			if p.Classes[i].Broken.Has(old) {
				q.Classes[i].Broken |= 1 << l
			}
		}
	}
	return &q
}

// recompute announces that the work in an old part is done again.
func (e *explorer) recompute(p *Part, reason string) {
	where := p.From
	if p.Block != "" {
		where += fmt.Sprintf(", %q", p.Block)
	}
	e.notice(fmt.Sprintf("%s: an older dlock wrote it, and %s; its slices are searched again", where, reason))
}

// outdated returns why the results of an old part may differ from today's, or "" if they can be kept.
func (e *explorer) outdated(p *Part) string {
	s := newSlicer(e.plan, nil, false, anyNumber)
	starves := p.Smallest[audit.Starvation.String()].Found
	for i := range p.finished { // the states of an unfinished slice have a version of their own
		prog := s.program(i)
		if prog == nil {
			continue // compiling has checked every slice
		}
		t := traitsOf(prog)
		if what := t.corrected(starves); what != "" {
			return "its counts may predate a correction to " + what
		}
		if horizon := prog.Settings.Horizon; t.reachesHorizon(starves) && !s.binder.SetsHorizon() && horizon != e.oldHorizon() {
			return fmt.Sprintf("the default horizon was %d then and is %d now", e.oldHorizon(), horizon)
		}
	}
	if !e.replays(p, s) {
		return "a member that it lists has another result today"
	}
	return ""
}

// program returns the program of a slice, valid until the next call.
func (s *slicer) program(slice int64) *engine.Program {
	s.fam.Slice(slice, s.choice)
	prog, _ := s.binder.BindSlice(s.choice)
	return prog
}

// oldHorizon returns the default horizon that the family had when the oldest parts were written.
func (e *explorer) oldHorizon() engine.Tick {
	if e.formerHorizon > 0 {
		return e.formerHorizon
	}
	s := newSlicer(e.plan, nil, false, anyNumber)
	var last engine.Tick
	for i := range s.fam.Slices() {
		if prog := s.program(i); prog != nil {
			last = max(last, lastRootTick(prog))
		}
	}
	e.formerHorizon = last + oldHorizonSlack
	return e.formerHorizon
}

func lastRootTick(p *engine.Program) (last engine.Tick) {
	for _, root := range p.Roots {
		s := &p.Steps[root]
		at := s.At
		if s.Repeat == engine.Every {
			at += (s.Last - s.At) / s.K * s.K
		} else if s.Hole > 0 {
			at += engine.Tick(p.Holes[s.Hole-1].N-1) * p.Holes[s.Hole-1].By
		}
		last = max(last, at)
	}
	return last
}

// replays reports whether every member that a part lists still does what the part says.
func (e *explorer) replays(p *Part, s *slicer) bool {
	w := witnesses{st: e.st, plan: e.plan}
	agrees := func(b best, fits func(*Run) bool) bool {
		if b.At == nil {
			return true
		}
		if !s.has(b.Slice, b.At) {
			return false
		}
		wit, err := w.member(b.At, b.Cost, audit.NumLaws)
		return err == nil && int32(len(wit.Run.Record.Events)) == b.Cost.Events && fits(wit.Run)
	}
	for _, c := range p.Classes {
		if !agrees(c.Best, func(r *Run) bool { return lawsOf(r.Audit) == c.Broken && r.Record.FinalText() == c.Final }) {
			return false
		}
	}
	for l := range audit.NumLaws {
		b := p.Smallest[l.String()]
		if !agrees(b, func(r *Run) bool { return firstHarm(r.Audit, l, r.Record.Program.Settings.Horizon) == b.Cost.Harm }) {
			return false
		}
	}
	return true
}
