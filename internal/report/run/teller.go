package run

import (
	"dlock/engine"
	"dlock/internal/report/words"
	"dlock/internal/study"
	"dlock/internal/trace/facts"
)

// unaware says that a client goes on believing beyond a tick at which it ceases to hold the lock.
func (t *Teller) unaware(client int32, m engine.Moment) string {
	who, at := t.Client(client), m.Tick
	if t.Audit.Holds(client, at) && t.KeepsQuorum(client, m) {
		return who + " still holds the lock on the others"
	}
	i, ok := facts.Cover(facts.Places(t.Beliefs, client), at, func(i int32) engine.Tick { return t.Record.Beliefs[i].End.Tick })
	switch {
	case !ok || t.Record.Beliefs[i].Start.Tick >= at:
		return ""
	case t.Paused(client, at):
		return who + " is paused and still believes that it holds the lock"
	default:
		return who + " is not told and still believes that it holds the lock"
	}
}

// untended says that a lease or a session ended only because the horizon had stopped its renewals, "" if that is not why.
func (t *Teller) untended(of facts.Upkeep, renewals string, m engine.Moment, unattended map[facts.Upkeep]engine.Moment) string {
	last, ok := unattended[of]
	if !ok || m.Before(last) || m.Tick <= t.Settings().Horizon {
		return ""
	}
	return t.Client(of.Client) + "'s " + renewals + " at the horizon (" + t.Tick(t.Settings().Horizon) + ")"
}

// Teller tells one run in sentences.
type Teller struct {
	*facts.Trace
	words.Unit
	Real     *study.Real // nil for a simulation
	parts    []*Teller   // for each resource, where there are several
	part     *part       // of one of these
	cutoff   string
	remedies []study.Remedy
}

// Tell gives the teller of a run.
func Tell(r *study.Run) *Teller {
	return &Teller{Trace: facts.New(r.Record, r.Audit), Unit: words.UnitOf(r.Record.Program), Real: r.Real, parts: tellParts(r),
		cutoff: Cutoff(r.Cutoff, r.Record.Program.Clients, words.UnitOf(r.Record.Program)), remedies: r.Remedies}
}
