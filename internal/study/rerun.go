package study

import (
	"dlock/audit"
	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/sim/horizon"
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
	play := func(p *engine.Program) *Run {
		rec := engine.Run(p)
		out := &Run{Name: r.Name, Line: r.Line, Record: rec, Audit: audit.Judge(rec)}
		cost += rerun.Cost(rec, out.Audit)
		return out
	}
	again = play(p)
	fixed := r.SetsHorizon || r.familySetsHorizon || r.Cutoff != nil
	if !fixed && !again.Inconclusive() && horizon.Reached(again.Record) {
		// The first record is dropped even if the horizon stays, since the simulation for the horizon needs as much memory.
		h, covered := horizon.Default(p, 0)
		if !covered {
			return nil, cost + rerun.MaxCost
		}
		again = play(horizon.With(p, max(h, p.Settings.Horizon)))
		cost += rerun.HorizonCost(again.Record, again.Audit)
	}
	if again.Inconclusive() {
		return nil, cost
	}
	return again, cost
}
