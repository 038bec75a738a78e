package trace

import (
	"dlock/engine"
	"dlock/internal/source/duration"
	"dlock/internal/source/stepfield"
	"dlock/internal/source/steptext"
)

// stepArgs returns the arguments of a step. Its lock or resource is left to the event, since one step can take several locks.
func stepArgs(p *engine.Program, s *engine.Step) Fields {
	var f Fields
	switch s.Verb {
	case engine.Acquire:
		f = acquireArgs(p, s)
	case engine.Connect:
		f.text("ttl", ticks(p, s.TTL))
		f.time("keepalive", s.Watchdog, p.Millis)
	case engine.Renew:
		f.text("ttl", ticks(p, s.TTL))
	case engine.Append, engine.Write, engine.Do:
		f.text("text", abbreviate(p.TextOf(s)))
		f.text("if", [...]string{"", "checked", "valid"}[s.If])
		if v := s.IfValue; v.Set {
			f.text(v.Keyword()+"-value", "="+abbreviate(p.Texts[v.Text])) // the sign keeps an empty text from being omitted
		}
		for _, guard := range s.Guards.Words() {
			if guard == engine.GuardBefore.String() {
				guard += " " + when(p, s.Before, s.BeforePlus)
			}
			f.text("guard", guard)
		}
	case engine.Pause:
		if s.PauseFor >= 0 {
			f.text("for", ticks(p, s.PauseFor))
		} else {
			f.text("until", when(p, s.PauseUntil, s.UntilPlus))
		}
	case engine.ClientClock, engine.ServerClock:
		f.time("by", s.ClockBy, p.Millis)
		f.flag("stop", s.ClockStop)
		if s.ClockRate != (engine.Rate{}) {
			f.text("rate", s.ClockRate.String())
		}
	case engine.Cut, engine.Heal:
		f.text("from", serversOf(p, s.Servers))
		f.flag("resource", s.Resource)
	}
	if s.Verb != engine.Acquire { // stored traces have those of an acquire before its retry
		f.options(p, s)
	}
	f.flag("recreate", s.Recreate)
	f.flag("frozen", s.Frozen)
	f.text("state", [...]string{"", "empty", "wiped"}[s.Restart])
	if s.As || (s.Verb == engine.Acquire || s.Verb == engine.Connect) && s.Owner != s.Client {
		f.text("as", abbreviate(p.Owners[s.Owner]))
	}
	for _, m := range p.Messages[s.Messages.Lo:s.Messages.Hi] {
		f = append(f, messageArg(p, m))
	}
	if s.Repeats() {
		f.time("every", s.K, p.Millis)
	}
	return f
}

func acquireArgs(p *engine.Program, s *engine.Step) Fields {
	var f Fields
	for _, lock := range p.LockIDs[s.Also.Lo:s.Also.Hi] {
		f.text("also", p.Locks[lock].Name)
	}
	if !s.InSession {
		f.text("ttl", ticks(p, s.TTL))
	}
	f.text("on", serversOf(p, s.Servers))
	if s.Quorum == engine.Answered {
		f.text("quorum", "answered")
	} else {
		f.number("quorum", int64(s.Quorum))
	}
	f.flag("shared", s.Shared)
	f.flag("steal", s.Steal)
	f.flag("afresh", s.Afresh)
	f.options(p, s)
	f.time("retry", s.Retry, p.Millis)
	f.flag("wait", s.Wait)
	if (s.Wait || s.Retry > 0) && s.RetryUntil != engine.Forever {
		f.text("until", when(p, s.RetryUntil, s.RetryPlus))
	}
	f.time("look", s.Look, p.Millis)
	f.time("watchdog", s.Watchdog, p.Millis)
	return f
}

func (f *Fields) options(p *engine.Program, s *engine.Step) {
	for k := range stepfield.Options(s) {
		f.time(k.Field().Option, k.Get(s), p.Millis && k.IsTime())
	}
}

func messageArg(p *engine.Program, m engine.Message) Field {
	key, lost, preposition := "arrives", "never", " at "
	if m.Reply {
		key, lost, preposition = "reply", "lost", " from "
	}
	value := when(p, m.At, m.Plus)
	if m.Lost {
		value = lost
	}
	if m.Servers.Len() > 0 {
		value += preposition + serversOf(p, m.Servers)
	}
	return Field{key, value}
}

func ticks(p *engine.Program, t engine.Tick) string {
	if t == engine.Forever {
		return "none"
	}
	return duration.Format(t, p.Millis)
}

func when(p *engine.Program, t engine.Tick, relative bool) string {
	if relative {
		return "+" + ticks(p, t)
	}
	return ticks(p, t)
}

func serversOf(p *engine.Program, s engine.Span) string { return serverList(p.ServerIDs[s.Lo:s.Hi]) }

// serverList formats server indices as in "s1..s3,s5".
func serverList(servers []int32) string { return steptext.Servers(servers, ",") }
