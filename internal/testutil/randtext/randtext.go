// Package randtext writes programs as files of the language, for tests that start from a text. It writes what
// randprog makes; a program that no file could say is none of its business.
package randtext

import (
	"fmt"
	"strconv"
	"strings"

	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/source/stepfield"
	"dlock/internal/source/steptext"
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
			fmt.Fprintf(&head, "let n%d = %s\n", v, stepfield.Tick.Format(v, p.Millis))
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
func (w *writer) number(k stepfield.Kind, t engine.Tick) string {
	nameable := k == stepfield.Tick || k == stepfield.From || k == stepfield.TTL || k == stepfield.PauseFor
	if w.lets && nameable && t > 0 && t < 100 && t%3 == 0 {
		w.named[t] = true
		return "n" + strconv.Itoa(int(t))
	}
	return k.Format(t, w.p.Millis)
}

func (w *writer) settings(b *strings.Builder) {
	s := &w.p.Settings
	for _, v := range compile.SettingsOf(s) {
		if v.Name == "servers" || !v.AtDefault(int64(s.Servers)) {
			fmt.Fprintf(b, "%s %s\n", v.Name, v.InUnits(w.p.Millis).Text())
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
				fmt.Fprintf(b, " %s %s", v.Name, v.InUnits(w.p.Millis).Text())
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

func (w *writer) step(b *strings.Builder, i int32, indent string) {
	s := &w.p.Steps[i]
	b.WriteString(indent + steptext.Printer{Program: w.p, Quote: compile.Quote, Number: w.number}.Line(s, strings.TrimSpace(w.about(s))))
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
