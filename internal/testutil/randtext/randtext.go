// Package randtext writes programs as files of the language, for tests that start from a text. It writes what
// randprog makes; a program that no file could say is none of its business.
package randtext

import (
	"fmt"
	"strconv"
	"strings"

	"dlock/dsl/compile"
	"dlock/engine"
)

// Write gives a file that compiles to a program of the same meaning. With lets, ttls, pauses and ticks that can be
// divided by three are lets that are shared by equal numbers.
func Write(p *engine.Program, lets bool) string {
	w := &writer{p: p, named: map[engine.Tick]bool{}, lets: lets}
	var body strings.Builder
	for _, i := range p.Roots {
		w.step(&body, i, "")
	}
	var head strings.Builder
	w.settings(&head)
	w.locks(&head)
	for v := range engine.Tick(100) {
		if w.named[v] {
			fmt.Fprintf(&head, "let n%d = %d\n", v, v)
		}
	}
	return head.String() + body.String()
}

type writer struct {
	p     *engine.Program
	lets  bool
	named map[engine.Tick]bool
}

// number writes a number that may be a let.
func (w *writer) number(t engine.Tick) string {
	if w.lets && t > 0 && t < 100 && t%3 == 0 {
		w.named[t] = true
		return "n" + strconv.Itoa(int(t))
	}
	return strconv.FormatInt(int64(t), 10)
}

func (w *writer) settings(b *strings.Builder) {
	s := &w.p.Settings
	for _, v := range compile.SettingsOf(s) {
		if v.Name == "servers" || !v.AtDefault(int64(s.Servers)) {
			fmt.Fprintf(b, "%s %s\n", v.Name, v.Text())
		}
	}
}

// locks writes the locks and resources that have names.
func (w *writer) locks(b *strings.Builder) {
	all := compile.SettingsOf(&w.p.Settings)
	for i := range w.p.Locks {
		fmt.Fprintf(b, "lock %s {", w.p.Locks[i].Name)
		for s, v := range compile.SettingsOf(&w.p.Locks[i].Settings) {
			if v != all[s] {
				fmt.Fprintf(b, " %s %s", v.Name, v.Text())
			}
		}
		b.WriteString(" }\n")
	}
	for _, r := range w.p.Resources {
		if lock := w.p.Locks[r.Lock].Name; lock != r.Name {
			fmt.Fprintf(b, "resource %s guarded by %s\n", r.Name, lock)
		}
	}
}

// about names the locks or the resource of a step.
func (w *writer) about(s *engine.Step) string {
	if len(w.p.Locks) == 0 {
		return ""
	}
	switch s.Verb {
	case engine.Acquire, engine.Renew, engine.Release, engine.Check, engine.Notice, engine.Assume, engine.WatchdogStop, engine.ServerRevoke:
		names := ""
		for lock := range w.p.LocksOf(s) {
			names += " " + w.p.Locks[lock].Name
		}
		return names
	case engine.Read, engine.Append, engine.Write, engine.Do, engine.ResourceForget:
		return " " + w.p.Resources[s.Of].Name
	}
	return ""
}

func (w *writer) servers(s engine.Span) string {
	var words []string
	for _, i := range w.p.ServerIDs[s.Lo:s.Hi] {
		words = append(words, "s"+strconv.Itoa(int(i)+1))
	}
	return strings.Join(words, " ")
}

func plus(yes bool) string {
	if yes {
		return "+"
	}
	return ""
}

func (w *writer) step(b *strings.Builder, i int32, indent string) {
	s := &w.p.Steps[i]
	var actor string
	switch {
	case s.Verb == engine.Cut || s.Verb == engine.Heal:
		actor = s.Verb.String() + " " + w.p.Clients[s.Client] + " from"
		if s.Servers.Len() > 0 {
			actor += " " + w.servers(s.Servers)
		}
		if s.Resource {
			actor += " resource"
		}
	case s.Client != engine.None:
		actor = w.p.Clients[s.Client] + " " + s.Verb.String()
	case s.Servers.Len() == 0:
		actor = "resource " + s.Verb.String()
	default:
		actor = w.servers(s.Servers) + " " + s.Verb.String()
	}
	switch s.Repeat {
	case engine.Every:
		fmt.Fprintf(b, "%severy %d from %s to %d %s", indent, s.K, w.number(s.At), s.Last, actor)
	case engine.AfterOutcome:
		fmt.Fprintf(b, "%s+%d %s", indent, s.At, s.Verb)
	default:
		fmt.Fprintf(b, "%sat %s %s", indent, w.number(s.At), actor)
	}
	b.WriteString(w.suffixes(s))
	for k := s.Blocks.Lo; k < s.Blocks.Hi; k++ {
		if k > s.Blocks.Lo {
			b.WriteString(indent + "}")
		}
		block := &w.p.Blocks[k]
		for o := range engine.NumOutcomes {
			if block.On&(1<<o) != 0 && (o != engine.Taken || block.On&(1<<engine.Expired) == 0) {
				fmt.Fprintf(b, " when %s {\n", o)
			}
		}
		for j := block.Steps.Lo; j < block.Steps.Hi; j++ {
			w.step(b, j, indent+"  ")
		}
	}
	if s.Blocks.Len() > 0 {
		b.WriteString(indent + "}")
	}
	b.WriteByte('\n')
}

func (w *writer) as(b *strings.Builder, s *engine.Step, named bool) {
	if named {
		fmt.Fprintf(b, " as %q", w.p.Owners[s.Owner])
	}
}

func (w *writer) suffixes(s *engine.Step) string {
	var b strings.Builder
	if !s.Verb.Writes() {
		b.WriteString(w.about(s))
	}
	switch s.Verb {
	case engine.Release, engine.Check, engine.Keepalive, engine.KeepaliveStop, engine.Disconnect:
		w.as(&b, s, s.As)
	case engine.Acquire, engine.Renew, engine.Connect:
		switch {
		case s.InSession:
		case s.TTL == engine.Forever:
			b.WriteString(" ttl none")
		default:
			b.WriteString(" ttl " + w.number(s.TTL))
		}
		if s.Verb == engine.Acquire && s.Servers.Len() > 0 {
			b.WriteString(" on " + w.servers(s.Servers))
		}
		switch {
		case s.Quorum == engine.Answered:
			b.WriteString(" quorum answered")
		case s.Quorum > 0:
			fmt.Fprintf(&b, " quorum %d", s.Quorum)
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
			fmt.Fprintf(&b, " give up +%d", s.GiveUp)
		}
		if s.Retry > 0 {
			fmt.Fprintf(&b, " retry every %d", s.Retry)
			if s.RetryUntil != engine.Forever {
				fmt.Fprintf(&b, " until %s%d", plus(s.RetryPlus), s.RetryUntil)
			}
		}
		if s.Wait {
			b.WriteString(" wait")
			if s.RetryUntil != engine.Forever {
				fmt.Fprintf(&b, " until %s%d", plus(s.RetryPlus), s.RetryUntil)
			}
			if s.Look > 0 {
				fmt.Fprintf(&b, " every %d", s.Look)
			}
		}
		if s.Watchdog > 0 {
			fmt.Fprintf(&b, " %s every %d", map[bool]string{false: "watchdog", true: "keepalive"}[s.Verb == engine.Connect], s.Watchdog)
		}
		w.as(&b, s, s.As || s.Owner != s.Client)
		if s.Recreate {
			b.WriteString(" recreate")
		}
	case engine.Append, engine.Write, engine.Do:
		fmt.Fprintf(&b, " %q", w.p.TextOf(s))
		if of := w.about(s); of != "" {
			b.WriteString(" to" + of)
		}
	case engine.Pause:
		if s.PauseFor >= 0 {
			b.WriteString(" for " + w.number(s.PauseFor))
		} else {
			fmt.Fprintf(&b, " until %s%d", plus(s.UntilPlus), s.PauseUntil)
		}
	case engine.ClientClock, engine.ServerClock:
		switch {
		case s.ClockStop:
			b.WriteString(" stop")
		case s.ClockRate != engine.Rate{}:
			b.WriteString(" rate " + s.ClockRate.String())
		default:
			fmt.Fprintf(&b, " %+d", s.ClockBy)
		}
	case engine.ServerCrash:
		if s.Frozen {
			b.WriteString(" frozen")
		}
	case engine.ServerRestart:
		b.WriteString([...]string{"", " empty", " wiped"}[s.Restart])
	}
	switch s.If {
	case engine.CondChecked:
		b.WriteString(" if checked")
	case engine.CondValid:
		b.WriteString(" if valid")
	}
	for _, g := range s.Guards.Words() {
		if b.WriteString(" guard " + g); g == "before" {
			fmt.Fprintf(&b, " %s%d", plus(s.BeforePlus), s.Before)
		}
	}
	for k := s.Messages.Lo; k < s.Messages.Hi; k++ {
		m := &w.p.Messages[k]
		words, end, at := " arrives", " never", " at "
		if m.Reply {
			words, end, at = " reply", " lost", " from "
		}
		if !m.Lost {
			end = fmt.Sprintf(" %s%d", plus(m.Plus), m.At)
		}
		b.WriteString(words + end)
		if m.Servers.Len() > 0 {
			b.WriteString(at + w.servers(m.Servers))
		}
	}
	return b.String()
}
