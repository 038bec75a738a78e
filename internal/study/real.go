package study

import (
	"slices"

	"dlock/audit"
	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
)

// Visibility says how much of a law can be judged from outside a real lock.
type Visibility uint8

// The visibilities.
const (
	Hidden  Visibility = iota // nothing is known
	Partial                   // a finding is true, but some are missed
	Visible
)

// Real describes a run whose record comes from a real lock, and so has only what the clients saw.
type Real struct {
	Adapter, Library string
	TickMillis       int64       // the length of a tick
	Tolerance        engine.Tick // in a file with units, how far apart two times may be and count as the same
	Tokens           bool        // the library has fencing tokens
	Serverless       bool
	Laws             [audit.NumLaws]Visibility
	Notes            []string
	Confirmed        bool   // a second replay failed in the same way
	Model            string // what it was compared with: "profile etcd" or "the simulation"; "" if that reached a limit
	Difference       *Deviation
	// OutcomeDifference ignores times, since a slightly late answer would hide a wrong one after it.
	OutcomeDifference *Deviation
}

// Deviation is the first event at which a real lock departs from its model.
type Deviation struct {
	Tick   engine.Tick `json:"t"`
	Client string      `json:"client"`
	Line   int         `json:"line"`
	Real   string      `json:"real"`
	Model  string      `json:"model"`
}

// NotRun is a block that has no result on a real lock.
type NotRun struct {
	Kind         dsl.BlockKind
	Name         string
	Line         int
	Inconclusive bool // it was replayed, without a reliable result; otherwise it was skipped
	Reason       string
}

// Prepared is a block whose record the caller supplies.
type Prepared struct {
	Kind    dsl.BlockKind
	Name    string
	Line    int
	Program *engine.Program // nil for a sweep or a family
	Until   engine.Tick     // the last tick that a claim names
	Profile string          // "" for none

	plan   *compile.Plan
	binder *compile.Binder
}

// Prepare binds every block that is a single run.
func (st *Study) Prepare() ([]*Prepared, dsl.Diagnostics) {
	var all []*Prepared
	for _, p := range st.unit.Plans {
		out := &Prepared{Kind: p.Kind, Name: p.Name, Line: p.Line, plan: p}
		all = append(all, out)
		if p.Kind == dsl.ExploreBlock || p.Kind == dsl.SweepBlock && !alone(p) {
			continue
		}
		b, cell := p.Binder(), make([]int64, len(p.Axes))
		p.Cell(0, cell)
		prog, ds := b.BindShort(cell)
		if prog == nil {
			return nil, ds
		}
		b.ExtendHorizon()
		out.Kind, out.Program, out.binder = dsl.RunBlock, prog, b
		for i, e := range p.Claims {
			if e.At != nil && e.Kind != dsl.ClaimHolds {
				out.Until = max(out.Until, b.Claim(i).At)
			}
		}
		for _, v := range b.Settings() {
			if v.Name == "profile" && !v.AtDefault(0) {
				out.Profile = v.Word
			}
		}
	}
	return all, nil
}

// Judge evaluates the claims on the record of a real lock. rep must have only the findings that on.Laws allows.
func (p *Prepared) Judge(rec *engine.Record, rep *audit.Report, on *Real) *Run {
	b := p.binder
	r := &Run{Name: p.Name, Line: p.Line, Settings: b.Settings(), SetsHorizon: b.SetsHorizon(), Lets: b.Lets(), Record: rec, Audit: rep, Real: on}
	r.evaluate(p.plan, b)
	decide(p.plan, r)
	return r
}

const (
	needsServers = "it needs the servers' state"
	needsTokens  = "the library has no fencing tokens"
	mayBeMissed  = "some violations cannot be seen from outside"
)

// near reports whether an event's time is the claimed one, as far as a replay in real time can tell.
func (j *judge) near(t, claimed engine.Tick) bool {
	return t == claimed || j.real != nil && max(t-claimed, claimed-t) <= j.real.Tolerance
}

// unobservable returns why a claim cannot be decided on a real lock, or "" if it can.
func (j *judge) unobservable(c *statement, v compile.ClaimValues) string {
	if j.real == nil {
		return ""
	}
	j = j.of(c)
	switch c.expect.Kind {
	case dsl.ClaimValue, dsl.ClaimBelieves, dsl.ClaimBlocked:
		if j.failsNarrowly(c, v) {
			return "it misses by less than the replay's precision of " + j.time(j.real.Tolerance)
		}
	case dsl.ClaimFinal, dsl.ClaimGrants, dsl.ClaimWrites, dsl.ClaimEffects, dsl.ClaimWasted:
	case dsl.ClaimToken:
		if !j.real.Tokens {
			return needsTokens
		}
	case dsl.ClaimClean:
		if j.rep.Clean() {
			return mayBeMissed
		}
	case dsl.ClaimLaw:
		return j.unobservableLaw(c, v.N)
	case dsl.ClaimOutcome:
		return j.unobservableOutcome(c, v.At)
	case dsl.ClaimEver, dsl.ClaimNever:
		return j.unobservableOutcome(c, anyTick)
	default:
		return needsServers
	}
	return ""
}

// failsNarrowly reports whether a claim about a time is false, but would be true of a time within the tolerance.
func (j *judge) failsNarrowly(c *statement, v compile.ClaimValues) bool {
	if j.holds(c, v) {
		return false
	}
	for by := -j.real.Tolerance; by <= j.real.Tolerance; by++ {
		moved := v
		if moved.At, moved.N = max(v.At+by, 0), v.N+int64(by); j.holds(c, moved) {
			return true
		}
	}
	return false
}

func (j *judge) unobservableLaw(c *statement, bound int64) string {
	switch visibility := j.real.Laws[c.law]; {
	case visibility == Visible:
		return ""
	case visibility == Hidden && (c.law == audit.StaleWrite || c.law == audit.TokenRegress):
		return needsTokens
	case visibility == Hidden:
		return needsServers
	}
	// The count is a lower bound, so the claim is decided only if no higher count would change the answer.
	e, n := c.expect, j.rep.Counts[c.law]
	decided := n > 0
	if !e.None && e.N != nil {
		decided = n > bound || n == bound && compares(n, e.Op, bound) == compares(n+1, e.Op, bound)
	}
	if decided {
		return ""
	}
	return mayBeMissed
}

func (j *judge) unobservableOutcome(c *statement, at engine.Tick) string {
	switch {
	case j.first(c.client, c.outcome, at) != engine.None:
	case c.outcome == engine.Taken:
		return needsServers
	case (c.outcome == engine.Renewed || c.outcome == engine.Unheard) &&
		slices.ContainsFunc(j.rec.Program.Steps, func(s engine.Step) bool { return s.Client == c.client && s.Watchdog > 0 }):
		return "the library does not report its own renewals"
	}
	return ""
}
