package judge

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"sync"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/internal/study"
)

// Plan is a script that has been checked against the adapter. It can be replayed once.
type Plan struct {
	script *dsl.Script
	blocks []*block
}

type block struct {
	*study.Prepared
	script  *dsl.Script
	over    []compile.Override
	running sync.WaitGroup
	result  study.Item
	err     error
}

func (b *block) skip(reason string) {
	b.result.NotRun = &study.NotRun{Kind: b.Kind, Name: b.Name, Line: b.Line, Reason: reason}
}

// Refused returns the runs that the adapter cannot replay. It must not be called while the plan's replays are under way.
func (p *Plan) Refused() []*study.NotRun {
	var out []*study.NotRun
	for _, b := range p.blocks {
		if n := b.result.NotRun; n != nil && !n.Inconclusive && n.Kind == dsl.RunBlock {
			out = append(out, n)
		}
	}
	return out
}

func (p *Plan) wait() (*study.File, error) {
	file := &study.File{Script: p.script}
	var err error
	for _, b := range p.blocks {
		b.running.Wait()
		file.Items, err = append(file.Items, b.result), cmp.Or(err, b.err)
	}
	if err != nil {
		return nil, err
	}
	return file, nil
}

// Plan compiles the chosen blocks of a script for the lock, and starts nothing. A nil chosen means all. If the script has errors of
// its own, it returns these instead.
func (j *Judge) Plan(s *dsl.Script, over []compile.Override, chosen func(name string) bool) (*Plan, dsl.Diagnostics) {
	adapted := *s
	defaults, _ := j.defaults(s.Millis) // Open has checked them
	adapted.Settings = slices.Concat(defaults, s.Settings)
	all, misfit := prepare(&adapted, over)
	if misfit != nil {
		var ds dsl.Diagnostics
		if all, ds = prepare(s, over); ds != nil {
			return nil, ds
		}
	}
	plan := &Plan{script: s}
	for i, p := range all {
		if chosen != nil && !chosen(p.Name) {
			continue
		}
		b := &block{Prepared: p, script: s, over: over}
		plan.blocks = append(plan.blocks, b)
		switch {
		case p.Program == nil:
			b.skip("sweeps and families are only simulated")
		case misfit == nil || j.fitAlone(b, adapted, i, over):
			b.refuse(j.lock.Check(b.Program, j.optionsFor(b.Prepared)))
		}
	}
	return plan, nil
}

// fitAlone compiles the i-th block without the others, since only some of them may clash with the adapter's settings.
func (j *Judge) fitAlone(b *block, adapted dsl.Script, i int, over []compile.Override) bool {
	if len(adapted.Blocks) > 0 {
		adapted.Blocks = adapted.Blocks[i : i+1]
	}
	alone, ds := prepare(&adapted, over)
	if ds == nil {
		b.Prepared = alone[0]
		return true
	}
	d := &ds[slices.IndexFunc(ds, func(d dsl.Diagnostic) bool { return d.Severity == dsl.Error })]
	j.refuseConflict(b, d)
	return false
}

// prepare returns either the blocks or diagnostics with an error.
func prepare(s *dsl.Script, over []compile.Override) ([]*study.Prepared, dsl.Diagnostics) {
	st, ds := study.Open(s, over)
	if st == nil {
		return nil, ds
	}
	return st.Prepare()
}

// defaults returns the adapter's profile and settings as lines that precede the file's own. Durations apply only to files with units.
func (j *Judge) defaults(millis bool) ([]*dsl.Setting, error) {
	values := map[string]string{}
	if j.profile != "" {
		values["profile"] = j.profile
	}
	maps.Copy(values, j.settings)
	var out []*dsl.Setting
	for _, name := range slices.Sorted(maps.Keys(values)) {
		s, ds := dsl.Parse("adapter.json", []byte(name+" "+values[name]+"\nat 0 A read\n"))
		if ds.HasErrors() || len(s.Settings) != 1 {
			return nil, errors.New("adapter.json: `" + name + " " + values[name] + "` is not a valid setting")
		}
		if set := s.Settings[0]; millis || !s.Millis {
			set.Span, set.Value.Span = dsl.Span{}, dsl.Span{}
			out = append(out, set)
		}
	}
	return out, nil
}
