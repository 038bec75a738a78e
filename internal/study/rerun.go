package study

import (
	"dlock/audit"
	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/sim/rerun"
)

// falseClaim is what it takes to judge a claim of a run again.
type falseClaim struct {
	index     int
	statement statement
	values    compile.ClaimValues
}

// FalseClaims returns the indices of the claims that are false in r and also in a rerun of it. It leaves out claims about laws, and
// those that the command line has made unchecked.
func (r *Run) FalseClaims(again *Run) []int {
	var out []int
	j := judge{rec: again.Record, rep: again.Audit}
	for i := range r.falseClaims {
		c := &r.falseClaims[i]
		kind := c.statement.expect.Kind
		if kind != dsl.ClaimLaw && kind != dsl.ClaimClean && !r.Claims[c.index].Unchecked && !j.holds(&c.statement, c.values) {
			out = append(out, c.index)
		}
	}
	return out
}

// Rerun runs p, a changed copy of r's program, and returns the cost too. A default horizon grows as it would if the file had the change.
// The run is nil if it does not end within the engine's limits.
func (r *Run) Rerun(p *engine.Program) (again *Run, cost int64) {
	fixed := r.SetsHorizon || r.familySetsHorizon || r.Cutoff != nil
	rec, rep, extra := rerun.Cover(p, fixed, func(p *engine.Program) (*engine.Record, *audit.Report) {
		rec := engine.Run(p)
		rep := audit.Judge(rec)
		cost += rerun.Cost(rec, rep)
		return rec, rep
	})
	if rec != nil {
		again = &Run{Name: r.Name, Line: r.Line, Record: rec, Audit: rep}
	}
	return again, cost + extra
}
