package compile

import (
	"cmp"
	"slices"
	"strconv"

	"dlock/dsl"
	"dlock/internal/source/profile"
)

// defaults completes steps from a profile. It visits them in file order.
type defaults struct {
	profile       *profile.Profile
	holds, waits  *dsl.Step // the profile's steps; waits may be nil
	lease         dsl.Expr
	millis, queue bool
	faults        *faultList

	connects map[string]bool     // clients and ids whose sessions the file opens itself
	lastTTL  map[string]*dsl.TTL // by client
	restarts map[string]int      // by client
}

func newDefaults(p *profile.Profile, script *dsl.Script, millis bool, bodies []*dsl.Body, f *faultList) *defaults {
	d := &defaults{profile: p, holds: script.Steps[0], millis: millis, faults: f,
		connects: map[string]bool{}, lastTTL: map[string]*dsl.TTL{}, restarts: map[string]int{}}
	if p.Waits != "" {
		d.waits = script.Steps[1]
	}
	if p.Lease != "" {
		d.lease = script.Lets[0].Expr
	}
	for _, b := range bodies {
		for s := range dsl.WalkSteps(b.Steps...) {
			if s.Verb == dsl.Connect {
				d.connects[s.Actor.Client], d.connects[cmp.Or(s.As, s.Actor.Client)] = true, true
			}
		}
	}
	return d
}

// steps returns completed copies. connected is set inside the block of a grant, where the client has a session already.
func (d *defaults) steps(list []*dsl.Step, connected bool) []*dsl.Step {
	out := make([]*dsl.Step, 0, len(list))
	for _, original := range list {
		s := *original
		connect := d.complete(&s, connected)
		s.Outcomes = nil
		for _, o := range original.Outcomes {
			block := &dsl.Outcome{Span: o.Span, Words: o.Words, Steps: d.steps(o.Steps, connected || slices.Equal(o.Words, []string{"granted"}))}
			if connect != nil && slices.Contains(o.Words, "lost") { // the lock is lost with the session
				connect.Outcomes = []*dsl.Outcome{{Span: o.Span, Words: []string{"lost"}, Steps: block.Steps}}
				if len(o.Words) == 1 {
					continue
				}
			}
			s.Outcomes = append(s.Outcomes, block)
		}
		if connect != nil {
			out = append(out, connect)
		}
		out = append(out, &s)
	}
	return out
}

// complete fills in a step, and returns the connect that has to precede it, if any.
func (d *defaults) complete(s *dsl.Step, connected bool) (connect *dsl.Step) {
	client := s.Actor.Client
	ownSession := d.connects[cmp.Or(s.As, client)]
	sessions := d.holds.Verb == dsl.Connect
	switch s.Verb {
	case dsl.Connect:
		d.keepAlive(s)
	case dsl.Acquire:
		d.wait(s)
		switch {
		case ownSession && s.TTL == nil:
			if s.Watchdog != nil || hasLostBlock(s) {
				d.faults.add(dsl.CodeMisfitSuffix, s.Span, "this lock is renewed and lost with its session", "", "put `keepalive every` and `when lost` on the `connect`")
			}
		case ownSession || !sessions:
			d.keepAlive(s)
			d.lastTTL[client] = s.TTL
		case !connected || s.As != "" || s.TTL != nil || s.Watchdog != nil || hasLostBlock(s):
			return d.connect(s)
		}
	case dsl.Renew:
		if sessions && d.lastTTL[client] == nil {
			s.Verb, s.TTL, s.Locks, s.Recreate = dsl.Keepalive, nil, nil, false
		} else if s.TTL = cmp.Or(s.TTL, d.lastTTL[client]); s.TTL == nil {
			s.TTL = d.ttl(s)
		}
	case dsl.WatchdogStop:
		if sessions && d.lastTTL[client] == nil {
			s.Verb, s.Stop, s.Locks = dsl.Keepalive, true, nil
		}
	case dsl.Restart:
		d.restarts[client]++
	}
	return nil
}

func hasLostBlock(s *dsl.Step) bool {
	return slices.ContainsFunc(s.Outcomes, func(o *dsl.Outcome) bool { return slices.Contains(o.Words, "lost") })
}

// connect moves the ttl and the renewals of an acquire to a session.
func (d *defaults) connect(s *dsl.Step) *dsl.Step {
	c := &dsl.Step{Span: s.Span, Row: s.Row, Maybe: s.Maybe, When: s.When, Actor: s.Actor, Verb: dsl.Connect, TTL: s.TTL, Watchdog: s.Watchdog, As: s.As}
	if n := d.restarts[s.Actor.Client]; n > 0 && c.As == "" { // a new process cannot rejoin the session of the old one
		c.As = s.Actor.Client + "/" + strconv.Itoa(n+1)
	}
	s.TTL, s.Watchdog = nil, nil
	d.keepAlive(c)
	return c
}

// keepAlive gives an acquire or a connect the ttl and the renewal period that it lacks.
func (d *defaults) keepAlive(s *dsl.Step) {
	if s.TTL == nil {
		s.TTL = d.ttl(s)
	} else if d.profile.Fixed {
		return
	}
	if s.Watchdog == nil && !s.TTL.None {
		s.Watchdog = d.instance(d.holds.Watchdog, s.TTL.N, s.Span)
	}
}

func (d *defaults) ttl(s *dsl.Step) *dsl.TTL {
	n := d.instance(d.lease, nil, s.Span)
	if n == nil && d.lease != nil {
		d.faults.add(dsl.CodeMissingPart, s.Span, "`"+string(s.Verb)+"` needs a ttl, because this file has no units",
			"The profile's ttl is "+d.profile.Lease+", and the length of a tick is unknown.", "add `ttl 10`, or write the times with units, as in `at 0s`")
	}
	return &dsl.TTL{Span: s.Span, None: n == nil, N: n}
}

// wait turns `wait` into the system's retries where the lock has no queue.
func (d *defaults) wait(s *dsl.Step) {
	if s.Wait == nil || d.waits == nil || d.queue {
		return
	}
	every := cmp.Or(s.Wait.Look, d.instance(d.waits.Retry.K, nil, s.Span), dsl.Expr(&dsl.Num{Value: 1, At: s.Span}))
	if s.Wait.Until.Expr == nil {
		s.Tries = d.instance(d.waits.Tries, nil, s.Span)
	}
	s.Retry, s.Wait = &dsl.Retry{Span: s.Wait.Span, K: every, Until: s.Wait.Until}, nil
}

// instance copies a formula of the profile to a position in the file, with lease in place of the let. It returns nil for a duration in a
// file without units.
func (d *defaults) instance(e, lease dsl.Expr, at dsl.Span) dsl.Expr {
	switch e := e.(type) {
	case *dsl.Ref:
		return lease
	case *dsl.Num:
		if e.Unit == 0 || d.millis {
			return &dsl.Num{Value: e.Value, Unit: e.Unit, At: at}
		}
	case *dsl.Binary: // a fraction of the lease, which must not round down to 0
		fraction := &dsl.Binary{Op: e.Op, X: d.instance(e.X, lease, at), Y: d.instance(e.Y, lease, at), At: at}
		return &dsl.Call{Fn: "max", Args: []dsl.Expr{fraction, &dsl.Num{Value: 1, At: at}}, At: at}
	}
	return nil
}
