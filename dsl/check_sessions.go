package dsl

import (
	"cmp"
	"slices"

	"github.com/alecthomas/participle/v2/lexer"
)

// sessionUse is a step that needs a session which its client has opened, or which it names.
type sessionUse struct {
	step *Step
	row  *row
}

// sessions tells whether a line of the file opens one.
func (c *checker) sessions() bool {
	if !c.connectsKnown {
		c.connectsKnown = true
		c.connects = slices.ContainsFunc(c.f.rows, func(r *row) bool {
			if r.bad {
				return slices.ContainsFunc(r.tokens, func(t lexer.Token) bool { return t.Value == string(Connect) })
			}
			d := r.doing()
			return d != nil && d.Verb != nil && d.Verb.Text == string(Connect)
		})
	}
	return c.connects
}

// sessionsOpened looks for steps about sessions that no line opens.
func (c *checker) sessionsOpened() {
	if len(c.inSession) == 0 || c.profiled {
		return
	}
	opened := map[string]bool{} // clients
	var ids []string
	for s := range c.script.AllSteps() {
		if s.Verb != Connect {
			continue
		}
		opened[s.Actor.Client] = true
		if id := cmp.Or(s.As, s.Actor.Client); !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	for _, u := range c.inSession {
		who, as := u.step.Actor.Client, u.step.As
		switch {
		case c.mentioned[who] || as == "" && opened[who] || slices.Contains(ids, as):
		case as != "" && len(ids) > 0:
			hint := openHint(u.step, as)
			if near := Nearest(as, ids); near != "" { // not "did you mean", which --fix would put in place of the whole line
				hint = "write `as \"" + near + "\"`"
			}
			c.fault(CodeNoSession, c.f.rowSpan(u.row), "no session is called "+quote(as), "", hint)
		default:
			c.fault(CodeNoSession, c.f.rowSpan(u.row), quote(who)+" has opened no session", "", openHint(u.step, as))
		}
	}
}

// uselessRenewals suspects renewals by clients whose acquires all belong to a session: only keepalives move its end. A renewal with
// `as` may be about the lease of another client, and one with `recreate` takes a lease of its own where none is left.
func (c *checker) uselessRenewals() {
	if !c.sessions() || c.profiled {
		return
	}
	leased, inSession := map[string]bool{}, map[string]bool{} // clients
	for s := range c.script.AllSteps() {
		if s.Verb == Acquire {
			leased[s.Actor.Client] = leased[s.Actor.Client] || s.TTL != nil
			inSession[s.Actor.Client] = true
		}
	}
	for s := range c.script.AllSteps() {
		who := s.Actor.Client
		if s.Verb == Renew && s.As == "" && !s.Recreate && inSession[who] && !leased[who] && !c.mentioned[who] {
			c.fault(CodeNoEffect, s.Span, "this `renew` moves no end: the lock lives as long as its session", quote(who)+" acquires without a ttl.", "write `keepalive`, or give the acquire a ttl")
		}
	}
}

func openHint(s *Step, as string) string {
	connect := "`at T " + s.Actor.Client + " connect ttl 10`"
	if as != "" {
		connect = "`at T " + s.Actor.Client + " connect as \"" + as + "\" ttl 10`"
	}
	if s.Verb == Acquire {
		return "open one first, " + connect + ", or write `acquire ttl N` for a lease of its own"
	}
	if s.Verb == Disconnect {
		return "open one first: " + connect + "; a broken network is `at T cut " + s.Actor.Client + "`"
	}
	return "open one first: " + connect
}
