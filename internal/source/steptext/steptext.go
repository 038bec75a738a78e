// Package steptext prints compiled steps in the syntax of the language, for transcripts, emitted schedules and generated tests.
package steptext

import (
	"slices"
	"strconv"
	"strings"

	"dlock/engine"
	"dlock/internal/source/stepfield"
)

// Printer prints the steps of one program.
type Printer struct {
	Program *engine.Program
	Quote   func(string) string                      // formats a text or an owner id
	Number  func(stepfield.Kind, engine.Tick) string // optional; replaces Kind.Format
}

// Request returns the step that makes only the request of an event: without retries, and without a watchdog.
func Request(s *engine.Step, e *engine.Event) engine.Step {
	r := *s
	r.Verb, r.Watchdog = e.Verb, 0
	stepfield.SetRetry(&r, 0)
	if e.Verb != s.Verb {
		for k := range stepfield.Options(s) {
			k.Set(&r, 0)
		}
	}
	if e.Background {
		r.Messages, r.Recreate, r.As = engine.Span{}, false, s.As && e.Verb == engine.Acquire
	}
	return r
}

// Line returns a step without its blocks. subject names its locks or its resource, if they have names.
func (p Printer) Line(s *engine.Step, subject string) string {
	var when string
	switch s.Repeat {
	case engine.AfterOutcome:
		if s.K > 0 {
			return p.number("every ", stepfield.Interval, s) + p.number(" from +", stepfield.From, s) + p.number(" to +", stepfield.To, s) + " " + p.Action(s, subject)
		}
		return p.number("+", stepfield.Offset, s) + " " + p.Action(s, subject)
	case engine.Every:
		when = p.number("every ", stepfield.Interval, s) + p.number(" from ", stepfield.From, s) + p.number(" to ", stepfield.To, s)
	default:
		when = p.number("at ", stepfield.Tick, s)
	}
	actor := " resource"
	switch {
	case s.Verb == engine.Cut || s.Verb == engine.Heal:
		actor, subject = "", p.Program.Clients[s.Client]
	case s.Client != engine.None:
		actor = " " + p.Program.Clients[s.Client]
	case s.Servers.Len() > 0:
		actor = p.servers(" ", s.Servers)
	case s.Verb != engine.ResourceForget:
		actor = " s1..s" + strconv.Itoa(p.Program.Settings.Servers)
	}
	return when + actor + " " + p.Action(s, subject)
}

// Action returns the part of Line that starts at the verb.
func (p Printer) Action(s *engine.Step, subject string) string {
	text := s.Verb.String()
	if s.Verb.Writes() {
		text += " " + p.Quote(p.Program.TextOf(s)) + word(subject != "", " to")
	}
	if subject != "" {
		text += " " + subject
	}
	text += p.arguments(s) + p.options(s, false)
	if s.Verb == engine.Acquire {
		text += p.persistence(s)
	}
	if s.Verb != engine.Connect {
		text += p.owner(s)
	}
	for _, m := range p.Program.Messages[s.Messages.Lo:s.Messages.Hi] {
		kind, when, where := stepfield.Arrives, "never", " at "
		if m.Reply {
			kind, when, where = stepfield.Reply, "lost", " from "
		}
		if !m.Lost {
			when = word(m.Plus, "+") + p.format(kind, m.At)
		}
		text += " " + kind.String() + " " + when + p.servers(where, m.Servers)
	}
	return text
}

// options returns the plain numeric suffixes: those that follow `retry`, or the others.
func (p Printer) options(s *engine.Step, ofRetry bool) (text string) {
	for k := range stepfield.Options(s) {
		if f := k.Field(); f.OfRetry == ofRetry {
			text += p.number(" "+f.Words+" "+word(f.Plus, "+"), k, s)
		}
	}
	return text
}

// arguments returns the suffixes that are particular to a verb.
func (p Printer) arguments(s *engine.Step) string {
	switch s.Verb {
	case engine.Acquire:
		return word(!s.InSession, p.ttl(s)) + p.servers(" on ", s.Servers) +
			word(s.Quorum == engine.Answered, " quorum answered") + p.positive(" quorum ", stepfield.Quorum, s) +
			word(s.Shared, " shared") + word(s.Steal, " steal") + word(s.Afresh, " afresh")
	case engine.Connect:
		return p.owner(s) + p.ttl(s) + p.positive(" keepalive every ", stepfield.Keepalive, s)
	case engine.Renew:
		return p.ttl(s) + word(s.Recreate, " recreate")
	case engine.Append, engine.Write, engine.Do:
		text := [...]string{"", " if checked", " if valid"}[s.If]
		if v := s.IfValue; v.Set {
			text += " " + v.Keyword() + " value " + p.Quote(p.Program.Texts[v.Text])
		}
		for _, guard := range s.Guards.Words() {
			if text += " guard " + guard; guard == engine.GuardBefore.String() {
				text += p.number(" "+word(s.BeforePlus, "+"), stepfield.Before, s)
			}
		}
		return text
	case engine.Pause:
		if s.PauseFor >= 0 {
			return p.number(" for ", stepfield.PauseFor, s)
		}
		return p.number(" until "+word(s.UntilPlus, "+"), stepfield.PauseUntil, s)
	case engine.ClientClock, engine.ServerClock:
		switch {
		case s.ClockStop:
			return " stop"
		case s.ClockRate != engine.Rate{}:
			return " rate " + s.ClockRate.String()
		}
		return p.number(" "+word(s.ClockBy >= 0, "+"), stepfield.Jump, s)
	case engine.ServerCrash:
		return word(s.Frozen, " frozen")
	case engine.ServerRestart:
		return [...]string{"", " empty", " wiped"}[s.Restart]
	case engine.Cut, engine.Heal:
		return word(s.Servers.Len() > 0 || s.Resource, " from") + p.servers(" ", s.Servers) + word(s.Resource, " resource")
	}
	return ""
}

// persistence returns how an acquire keeps asking for its lock, and how it keeps the lock.
func (p Printer) persistence(s *engine.Step) string {
	text := p.positive(" retry every ", stepfield.Retry, s) + word(s.Wait, " wait")
	if text != "" && s.RetryUntil != engine.Forever {
		text += p.number(" until "+word(s.RetryPlus, "+"), stepfield.RetryUntil, s)
	}
	text += p.options(s, true)
	return text + word(s.Wait, p.positive(" every ", stepfield.Look, s)) + p.positive(" watchdog every ", stepfield.Watchdog, s)
}

func (p Printer) owner(s *engine.Step) string {
	if s.As || (s.Verb == engine.Acquire || s.Verb == engine.Connect) && s.Owner != s.Client && s.Owner >= 0 && int(s.Owner) < len(p.Program.Owners) {
		return " as " + p.Quote(p.Program.Owners[s.Owner])
	}
	return ""
}

func (p Printer) ttl(s *engine.Step) string {
	if s.TTL == engine.Forever {
		return " ttl none"
	}
	return p.number(" ttl ", stepfield.TTL, s)
}

func (p Printer) positive(prefix string, k stepfield.Kind, s *engine.Step) string {
	if k.Get(s) <= 0 {
		return ""
	}
	return p.number(prefix, k, s)
}

func (p Printer) number(prefix string, k stepfield.Kind, s *engine.Step) string {
	return prefix + p.format(k, k.Get(s))
}

func (p Printer) format(k stepfield.Kind, n engine.Tick) string {
	if p.Number != nil {
		return p.Number(k, n)
	}
	return k.Format(n, p.Program.Millis)
}

func (p Printer) servers(prefix string, s engine.Span) string {
	if s.Len() == 0 {
		return ""
	}
	return prefix + Servers(p.Program.ServerIDs[s.Lo:s.Hi], " ")
}

func word(present bool, text string) string {
	if present {
		return text
	}
	return ""
}

// Servers formats server indices in ascending order, with three or more neighbours as a range: "s1 s3..s5".
func Servers(ids []int32, separator string) string {
	if !slices.IsSorted(ids) {
		ids = slices.Sorted(slices.Values(ids))
	}
	var b strings.Builder
	for len(ids) > 0 {
		n := 1
		for n < len(ids) && ids[n] == ids[n-1]+1 {
			n++
		}
		b.WriteString(word(b.Len() > 0, separator) + "s" + strconv.Itoa(int(ids[0])+1))
		if n > 2 {
			b.WriteString("..s" + strconv.Itoa(int(ids[n-1])+1))
		} else {
			n = 1
		}
		ids = ids[n:]
	}
	return b.String()
}
