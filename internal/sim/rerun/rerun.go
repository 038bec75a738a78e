// Package rerun has what the commands that run many variants of one schedule share: a runner that reuses its memory, a measure of
// work that is the same on every machine, and a way to abandon a long step on an interrupt.
package rerun

import (
	"dlock/audit"
	"dlock/engine"
	"dlock/internal/sim/horizon"
	"dlock/internal/source/numbers"
)

// Runner runs and audits one program after another in the same memory. The zero value is ready; one Runner serves one goroutine.
type Runner struct {
	machine engine.Machine
	auditor audit.Auditor
	record  engine.Record
	report  audit.Report
}

// Run returns a record and its audit, which are valid until the next call. The record has no replies, so it is not fit for rendering.
func (r *Runner) Run(p *engine.Program) (*engine.Record, *audit.Report) {
	r.machine.Run(p, &r.record)
	r.auditor.Judge(&r.record, &r.report)
	return &r.record, &r.report
}

// Cost returns the work that a run and its audit took, in entries of a record. Time and memory are roughly proportional to it.
func Cost(rec *engine.Record, rep *audit.Report) int64 {
	const cellsPerEntry = 16 // a table by client and server is only cleared
	p := rec.Program
	entries := len(p.Steps) + len(rec.Events) + len(rec.Votes) + len(rec.Leases) + len(rec.Promises) + len(rep.Findings)
	servers := int64(p.Settings.Servers)
	return int64(entries) + servers*int64(len(rec.Asks)) + servers*int64(len(p.Clients)*p.ResourceCount())/cellsPerEntry
}

// MaxCost is about the cost of a run that reaches a limit of the engine.
const MaxCost = engine.MaxRequests + engine.MaxWork

// HorizonCost estimates the work of finding the default horizon of a run. That takes a simulation, which goes on for two leases after the
// story has ended and so can be much longer than the run.
func HorizonCost(rec *engine.Record, rep *audit.Report) int64 {
	if !horizon.Reached(rec) {
		return 0
	}
	lengths := min(2*int64(numbers.Extent(rec))/int64(rec.Program.Settings.Horizon+1), MaxCost)
	return min(Cost(rec, rep)*lengths, MaxCost)
}

// Cover plays a changed program. Unless its horizon is fixed, it plays it again if the story may need a later one. The record is nil if
// the story does not end within the engine's limits. cost is the work besides that of play.
func Cover(p *engine.Program, fixed bool, play func(*engine.Program) (*engine.Record, *audit.Report)) (rec *engine.Record, rep *audit.Report, cost int64) {
	rec, rep = play(p)
	if !fixed && rec.Limit == engine.NoLimit && horizon.Reached(rec) {
		// The first record is dropped even if the horizon stays, since the simulation for the horizon needs as much memory.
		h, covered := horizon.Default(p, 0)
		if !covered {
			return nil, nil, MaxCost
		}
		rec, rep = play(horizon.With(p, max(h, p.Settings.Horizon)))
		cost = HorizonCost(rec, rep)
	}
	if rec.Limit != engine.NoLimit {
		return nil, nil, cost
	}
	return rec, rep, cost
}
