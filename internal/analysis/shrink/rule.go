package shrink

import (
	"slices"

	"dlock/audit"
	"dlock/engine"
)

// standing is what a client's write has behind it when it is sent.
type standing uint8

const (
	nothing standing = iota
	asked            // an acquire of its client
	told             // its client was told that it has the lock
)

// Rule keeps a lock schedule a lock schedule. A schedule that breaks a law can nearly always lose its lock: a write without
// an acquire is stale and unlocked too, and shows nothing about locks. The zero Rule asks for nothing.
type Rule struct {
	// writes gives for each client the least that any of its writes has behind it in the schedule that is shrunk.
	writes map[string]standing
	leases bool // every ttl is at least 1
	// parties says for each law who broke it first: a smaller schedule in which others break it shows another fault.
	parties map[audit.Law]party
}

// party is who breaks a law, against whom and where, by name.
type party struct{ client, other, lock, resource string }

// partyOf gives the party of a finding. Of a pair that did the same, the first name stands first.
func partyOf(rec *engine.Record, f *audit.Finding) party {
	p := rec.Program
	name := func(client int32) string {
		if client < 0 {
			return ""
		}
		return p.Clients[client]
	}
	who := party{client: name(f.Client), other: name(f.Other)}
	if f.Law == audit.UnlockedWrite {
		who.other = "" // who has the lock then does not matter
	}
	if f.Law == audit.Overlap || f.Law == audit.DoubleHold || f.Law == audit.DoubleBelief {
		who.client, who.other = min(who.client, who.other), max(who.client, who.other)
	}
	if f.Lock >= 0 && int(f.Lock) < len(p.Locks) {
		who.lock = p.Locks[f.Lock].Name
	}
	if f.Of >= 0 && int(f.Of) < len(p.Resources) {
		who.resource = p.Resources[f.Of].Name
	}
	return who
}

// ruleOf gives what a run already keeps, so that the run itself is allowed.
func ruleOf(rec *engine.Record, rep *audit.Report, keep []audit.Law) Rule {
	r := Rule{writes: standings(rec), leases: !zeroTTL(rec.Program), parties: map[audit.Law]party{}}
	for _, law := range keep {
		if i := slices.IndexFunc(rep.Findings, func(f audit.Finding) bool { return f.Law == law }); i >= 0 {
			r.parties[law] = partyOf(rec, &rep.Findings[i])
		}
	}
	return r
}

// Writes tells whether the rule asks anything of a write.
func (r Rule) Writes() bool {
	for _, s := range r.writes {
		if s > nothing {
			return true
		}
	}
	return false
}

// Leases tells whether the rule asks for a ttl of at least 1.
func (r Rule) Leases() bool { return r.leases }

// allows tells whether a candidate's run keeps the rule.
func (r Rule) allows(rec *engine.Record, rep *audit.Report) bool {
	for law, who := range r.parties {
		if !slices.ContainsFunc(rep.Findings, func(f audit.Finding) bool { return f.Law == law && partyOf(rec, &f) == who }) {
			return false
		}
	}
	if r.leases && zeroTTL(rec.Program) {
		return false
	}
	for client, s := range standings(rec) {
		if s < r.writes[client] {
			return false
		}
	}
	return true
}

// standings gives for each client that writes the least that any of its writes has behind it.
func standings(rec *engine.Record) map[string]standing {
	first := func(n int, of func(i int) (int32, engine.Moment)) []engine.Moment {
		all := slices.Repeat([]engine.Moment{engine.Never()}, len(rec.Program.Clients))
		for i := range n {
			if c, m := of(i); m.Before(all[c]) {
				all[c] = m
			}
		}
		return all
	}
	asks := first(len(rec.Attempts), func(i int) (int32, engine.Moment) { return rec.Attempts[i].Client, rec.Attempts[i].Sent })
	beliefs := first(len(rec.Beliefs), func(i int) (int32, engine.Moment) { return rec.Beliefs[i].Client, rec.Beliefs[i].Start })
	all := map[string]standing{}
	for i := range rec.Writes {
		w := &rec.Writes[i]
		s := nothing
		switch {
		case !w.Sent.Before(beliefs[w.Client]):
			s = told
		case !w.Sent.Before(asks[w.Client]):
			s = asked
		}
		name := rec.Program.Clients[w.Client]
		if least, ok := all[name]; !ok || s < least {
			all[name] = s
		}
	}
	return all
}

func zeroTTL(p *engine.Program) bool {
	for i := range p.Steps {
		if s := &p.Steps[i]; (s.Verb == engine.Acquire || s.Verb == engine.Renew) && s.TTL < 1 {
			return true
		}
	}
	return false
}
