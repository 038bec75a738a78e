package facts

import (
	"slices"

	"dlock/audit"
)

// LinesOf lists the lines of the steps that a finding is about, in the order of the file.
func (t *Trace) LinesOf(f *audit.Finding) []int32 {
	var lines []int32
	add := func(l int32) {
		if l > 0 {
			lines = append(lines, l)
		}
	}
	add(f.Line)
	switch f.Law {
	case audit.Overlap:
		if p := At(t.Record.Promises, f.By); p != nil {
			add(p.Line)
		}
	case audit.DoubleHold:
		if o := t.OverlapOf(f); o != nil {
			if p := At(t.Record.Promises, o.By); p != nil {
				add(p.Line)
			}
		} else {
			add(t.grantLine(f.Other, f.T))
		}
	case audit.DoubleBelief:
		for i := range t.Record.Beliefs {
			if b := &t.Record.Beliefs[i]; b.Client == f.Other && b.Start.Tick <= f.T && (f.T < b.End.Tick || b.End.Tick == f.T) {
				add(b.Line)
			}
		}
	case audit.StaleWrite, audit.DoneTwice:
		if w := At(t.Record.Writes, f.By); w != nil {
			add(w.Line)
		}
	case audit.LostUpdate:
		if w := At(t.Record.Writes, f.Index); w != nil {
			add(w.Line)
		}
	case audit.UnlockedWrite, audit.RefusedHolder:
		add(t.grantLine(f.Client, f.T))
	case audit.Unfair:
		for i := range t.Record.Trials {
			if tr := &t.Record.Trials[i]; tr.Client == f.Other && tr.First <= f.T {
				add(tr.Line)
				break
			}
		}
	case audit.TokenRegress:
		for i := range t.Record.Grants {
			if g := &t.Record.Grants[i]; g.Client == f.Other && g.Token == f.Applied && int32(i) != f.Index {
				add(g.Line)
				break
			}
		}
	}
	slices.Sort(lines)
	return slices.Compact(lines)
}
