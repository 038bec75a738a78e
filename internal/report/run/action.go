package run

import (
	"dlock/engine"
	"dlock/internal/report/words"
	"dlock/internal/trace/facts"
	"strings"
)

// actor says who acts.
func (t *Teller) actor(e *engine.Event, s *engine.Step) string {
	switch e.Verb {
	case engine.Cut, engine.Heal:
		return t.Client(s.Client)
	case engine.ResourceForget:
		return "resource"
	}
	if e.Client >= 0 {
		return t.Client(e.Client)
	}
	return words.ServerList(t.Servers(s))
}

// action writes what was done as the language does, with every value computed.
func (t *Teller) action(e *engine.Event, s *engine.Step) string {
	var b strings.Builder
	b.WriteString(e.Verb.String())
	name := words.Prefixed(" ", t.Record.NameOf(e))
	write := e.Verb.Writes()
	if !write {
		b.WriteString(name)
	}
	ttl := func(n engine.Tick) {
		if n == engine.Forever {
			b.WriteString(" ttl none")
		} else {
			b.WriteString(" ttl " + words.Number(n))
		}
	}
	switch e.Verb {
	case engine.Acquire:
		if !s.InSession {
			ttl(s.TTL)
		}
		if s.Servers.Len() > 0 {
			b.WriteString(" on " + words.ServerList(t.Servers(s)))
		}
		switch {
		case s.Quorum == engine.Answered:
			b.WriteString(" quorum answered")
		case s.Quorum > 0:
			b.WriteString(" quorum " + words.Number(s.Quorum))
		}
		if s.Shared {
			b.WriteString(" shared")
		}
		if s.Steal {
			b.WriteString(" steal")
		}
		if s.Afresh {
			b.WriteString(" afresh")
		}
		if s.GiveUp > 0 {
			b.WriteString(" give up +" + words.Number(s.GiveUp))
		}
		if s.Wait {
			b.WriteString(" wait")
			if s.RetryUntil != engine.Forever {
				b.WriteString(" until " + plus(s.RetryPlus) + words.Number(s.RetryUntil))
			}
			if s.Look > 0 {
				b.WriteString(" every " + words.Number(s.Look))
			}
		}
		b.WriteString(t.as(s))
	case engine.Connect:
		b.WriteString(t.as(s))
		ttl(s.TTL)
	case engine.Release, engine.Check, engine.Keepalive, engine.KeepaliveStop, engine.Disconnect:
		if s.As && !e.Background {
			b.WriteString(t.as(s))
		}
	case engine.Renew:
		ttl(s.TTL)
		if s.Recreate {
			b.WriteString(" recreate")
		}
		if e.Background {
			return "renew" + name + " by watchdog"
		}
		if s.As {
			b.WriteString(t.as(s))
		}
	case engine.Append, engine.Write:
		if s.Text >= 0 && int(s.Text) < len(t.Record.Program.Texts) {
			b.WriteString(" " + words.Value(t.Record.Program.Texts[s.Text]))
		}
		b.WriteString(words.Prefixed(" to", name))
		b.WriteString(conditions(s))
	case engine.Do:
		b.WriteString(" " + t.effect(&engine.WriteOp{Effect: s.Text}) + words.Prefixed(" to", name) + conditions(s))
	case engine.Pause:
		if s.PauseFor >= 0 {
			b.WriteString(" for " + words.Number(s.PauseFor))
		} else {
			b.WriteString(" until " + plus(s.UntilPlus) + words.Number(s.PauseUntil))
		}
	case engine.ClientClock, engine.ServerClock:
		switch {
		case s.ClockStop:
			b.WriteString(" stop")
		case s.ClockRate != engine.Rate{}:
			b.WriteString(" rate " + s.ClockRate.String())
		case s.ClockBy < 0:
			b.WriteString(" " + words.Number(s.ClockBy))
		default:
			b.WriteString(" +" + words.Number(s.ClockBy))
		}
	case engine.ServerCrash:
		if s.Frozen {
			b.WriteString(" frozen")
		}
	case engine.ServerRestart:
		b.WriteString([...]string{"", " empty", " wiped"}[s.Restart])
	case engine.Cut, engine.Heal:
		if s.Servers.Len() > 0 || s.Resource {
			b.WriteString(" from")
		}
		if s.Servers.Len() > 0 {
			b.WriteString(" " + words.ServerList(t.Servers(s)))
		}
		if s.Resource {
			b.WriteString(" resource")
		}
	}
	if e.Verb == engine.Release && e.Background {
		return "hand back" + name // a lock of several, since another one was refused
	}
	if !e.Background {
		b.WriteString(t.messages(s))
	}
	return b.String()
}

// messages writes what a line says about when its requests land and its answers are heard.
func (t *Teller) messages(s *engine.Step) string {
	var b strings.Builder
	for i := s.Messages.Lo; i < s.Messages.Hi; i++ {
		m := facts.At(t.Record.Program.Messages, i)
		if m == nil {
			continue
		}
		verb, where, lost := " arrives ", " at ", "never"
		if m.Reply {
			verb, where, lost = " reply ", " from ", "lost"
		}
		when := plus(m.Plus) + words.Number(m.At)
		if m.Lost {
			when = lost
		}
		b.WriteString(verb + when)
		if m.Servers.Len() > 0 {
			b.WriteString(where + words.ServerList(t.Servers(&engine.Step{Servers: m.Servers})))
		}
	}
	return b.String()
}

func plus(is bool) string {
	if is {
		return "+"
	}
	return ""
}

// conditions writes the suffixes of a write that decide about it.
func conditions(s *engine.Step) string {
	var b strings.Builder
	switch s.If {
	case engine.CondChecked:
		b.WriteString(" if checked")
	case engine.CondValid:
		b.WriteString(" if valid")
	}
	for _, g := range s.Guards.Words() {
		if b.WriteString(" guard " + g); g == "before" {
			b.WriteString(" " + plus(s.BeforePlus) + words.Number(s.Before))
		}
	}
	return b.String()
}
