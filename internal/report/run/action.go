package run

import (
	"dlock/engine"
	"dlock/internal/report/words"
	"dlock/internal/source/steptext"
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
	name := t.Record.NameOf(e)
	switch {
	case e.Background && e.Verb == engine.Renew:
		return "renew" + words.Prefixed(" ", name) + " by watchdog"
	case e.Background && e.Verb == engine.Release:
		return "hand back" + words.Prefixed(" ", name) // a lock of several, since another one was refused
	}
	request := steptext.Request(s, e)
	return steptext.Printer{Program: t.Record.Program, Quote: words.Value}.Action(&request, name)
}
