// Package shrink makes a schedule that breaks a law as small as it can while the law stays broken: it takes statements,
// blocks and words out, writes lets out and makes numbers smaller. Every candidate is parsed, checked, run and judged
// like any other file; what a law means, and whether a candidate makes sense, is decided elsewhere.
package shrink

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"dlock/audit"
	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/sim/rerun"
	"dlock/internal/source/edit"
	"dlock/internal/source/numbers"
	"dlock/internal/study"
)

const (
	// MaxCandidates is how many different candidates are tried: a file of some hundred lines needs a few thousand.
	MaxCandidates = 20_000
	// maxBytes and maxWork bound what the candidates are together, since one can be as large as a file and run as long as
	// a run: about a minute each.
	maxBytes = 64 << 20
	maxWork  = 150_000_000
)

// Options says what of a file is shrunk and what must stay.
type Options struct {
	Keep []audit.Law        // the laws that stay broken; at least one
	Run  string             // the run to shrink; "" for the first that breaks the laws
	Over []compile.Override // what goes before the file's lets and settings, and is written into the result
	Bare bool               // also what makes a lock schedule of it may go
	// Progress, if set, is called with each candidate: how many were tried, of how many at most.
	Progress func(tried, most int64)

	most int // candidates; 0 is MaxCandidates
}

// Result is a smaller schedule.
type Result struct {
	Text   []byte // formatted, with claims that hold
	Run    string // the run that it was made from, "" for a file without runs
	Before int    // statements of that run, claims apart
	After  int    // statements that are left, claims apart
	Tried  int    // candidates
	Rule   Rule   // what the result keeps besides the laws
	// Short tells that the search ended early, by a limit or by the context: then a smaller schedule may exist. Otherwise the
	// result is 1-minimal: without any one statement or stretch of words, or with any one number lower by one, the file has
	// errors, keeps a law that it should break, or breaks the rule.
	Short bool
}

// UnbrokenError says that no run breaks all of the laws.
type UnbrokenError struct {
	Runs   []string    // the runs that were tried; one "" for a file without runs
	Missed []audit.Law // the laws that the last of them does not break
}

func (e *UnbrokenError) Error() string {
	return fmt.Sprintf("%d runs, and none breaks the laws", len(e.Runs))
}

// LimitError says that a run reaches a limit of the engine, so that its verdicts are not known.
type LimitError struct{ Run string }

func (e *LimitError) Error() string { return fmt.Sprintf("run %q reaches a limit", e.Run) }

// shrinker holds the smallest schedule so far.
type shrinker struct {
	ctx   context.Context //nolint:containedctx // it lives as long as one call of Shrink
	name  string
	keep  []audit.Law
	rule  Rule
	doc   *edit.Doc
	seen  map[string]bool
	most  int
	tried int
	bytes int
	work  int64
	short bool

	progress func(tried, most int64)
}

// Shrink finds the smallest schedule. The text must be a file without errors. The error is an *UnbrokenError, a
// *LimitError, or a *study.ScriptError if the chosen run makes no sense by itself.
func Shrink(ctx context.Context, name string, text []byte, o Options) (*Result, error) {
	script, ds := dsl.Parse(name, text)
	if ds.HasErrors() {
		return nil, &study.ScriptError{Diagnostics: ds}
	}
	if script.Written != "" { // so that each line can go by itself
		text = []byte(script.Written)
	}
	formatted, ds := dsl.Format(text, name)
	if ds.HasErrors() {
		return nil, &study.ScriptError{Diagnostics: ds}
	}
	doc, none := attachComments(edit.Read(string(formatted))), &UnbrokenError{}
	for _, b := range numbers.Blocks(script, o.Run) {
		run := ""
		if b != nil {
			run = b.Name
		}
		if u, ds := compile.Compile(numbers.Alone(script, b, o.Over)); u == nil {
			return nil, &study.ScriptError{Diagnostics: ds} // found here, the places of faults are those of the file
		}
		s := &shrinker{ctx: ctx, name: name, keep: o.Keep, seen: map[string]bool{}, most: cmp.Or(o.most, MaxCandidates), progress: o.Progress}
		s.doc = isolate(doc, slices.Index(script.Blocks, b))
		for _, over := range o.Over {
			s.doc = override(s.doc, over)
		}
		rec, rep, ds := judge(name, s.doc.Text)
		switch {
		case rec == nil:
			return nil, &study.ScriptError{Diagnostics: ds}
		case rec.Limit != engine.NoLimit:
			return nil, &LimitError{run}
		}
		none.Runs, none.Missed = append(none.Runs, run), missed(rep, o.Keep)
		if len(none.Missed) > 0 {
			continue
		}
		if !o.Bare {
			s.rule = ruleOf(rec, rep, o.Keep)
		}
		r := &Result{Run: run, Before: len(s.statements()), Rule: s.rule}
		s.minimise()
		r.Text, r.After, r.Tried, r.Short = s.finish(ctx), len(s.statements()), s.tried, s.short
		return r, nil
	}
	return nil, none
}

// judge runs a text that is one run. Without a record the text makes no sense, and the diagnostics say why.
func judge(name, text string) (*engine.Record, *audit.Report, dsl.Diagnostics) {
	script, ds := dsl.Parse(name, []byte(text))
	if ds.HasErrors() {
		return nil, nil, ds
	}
	u, ds := compile.Compile(script, nil)
	if u == nil || len(u.Plans) != 1 {
		return nil, nil, ds
	}
	prog, ds := u.Plans[0].Binder().Bind(nil)
	if prog == nil {
		return nil, nil, ds
	}
	rec := engine.Run(prog)
	return rec, audit.Judge(rec), nil
}

func missed(rep *audit.Report, keep []audit.Law) []audit.Law {
	return slices.DeleteFunc(slices.Clone(keep), func(l audit.Law) bool { return rep.Counts[l] > 0 })
}

// try makes edits if the laws stay broken.
func (s *shrinker) try(edits ...edit.Edit) bool {
	if s.short {
		return false
	}
	text := edit.Apply(s.doc.Text, edits...)
	if !s.breaks(text) {
		return false
	}
	s.doc = edit.Read(text)
	return true
}

// breaks reports whether a candidate still breaks the laws. None is run twice.
func (s *shrinker) breaks(text string) bool {
	if known, ok := s.seen[text]; ok {
		return known
	}
	if s.tried == s.most || s.bytes > maxBytes || s.work > maxWork || s.ctx.Err() != nil {
		s.short = true
		return false
	}
	s.tried++
	if s.progress != nil {
		s.progress(int64(s.tried), int64(s.most))
	}
	s.bytes += len(text)
	type verdict struct {
		breaks bool
		cost   int64
	}
	v, err := rerun.Await(s.ctx, func() verdict {
		rec, rep, _ := judge(s.name, text)
		if rec == nil {
			return verdict{}
		}
		cost := rerun.Cost(rec, rep) + rerun.HorizonCost(rec, rep)
		return verdict{rec.Limit == engine.NoLimit && len(missed(rep, s.keep)) == 0 && s.rule.allows(rec, rep), cost}
	})
	if err != nil {
		s.short = true
		return false
	}
	s.work += v.cost
	s.seen[text] = v.breaks
	return v.breaks
}

// minimise goes on until nothing can be made smaller by any of the passes.
func (s *shrinker) minimise() {
	s.seen[s.doc.Text] = true
	for again := true; again && !s.short; {
		again = false
		for _, pass := range [...]func() bool{s.dropStatements, s.dropWords, s.rescale, s.lowerNumbers, s.writeLetsOut, s.evaluate} {
			if !s.short && pass() {
				again = true
			}
		}
	}
}
