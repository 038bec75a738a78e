// Package progtext prints a compiled program as a file of the language.
package progtext

import (
	"fmt"
	"strings"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/source/stepfield"
	"dlock/internal/source/steptext"
)

// Printer prints one program.
type Printer struct {
	Program        *engine.Program
	Number         func(stepfield.Kind, engine.Tick) string // optional, as in steptext.Printer
	DefaultHorizon bool                                     // leave the horizon out
}

// File returns a file without claims that compiles to a program of the same meaning.
func (w Printer) File() string { return w.Head() + "\n" + w.Steps() }

// Head returns the settings, locks and resources.
func (w Printer) Head() string {
	var b strings.Builder
	w.settings(&b)
	w.locks(&b)
	return b.String()
}

// Steps returns the steps with their blocks.
func (w Printer) Steps() string {
	var b strings.Builder
	for _, i := range w.Program.Roots {
		w.step(&b, i, "")
	}
	return b.String()
}

func (w Printer) settings(b *strings.Builder) {
	s := &w.Program.Settings
	for _, v := range compile.SettingsOf(s) {
		if v.Name == "horizon" && w.DefaultHorizon {
			continue
		}
		if v.Name == "servers" || !v.AtDefault(int64(s.Servers)) {
			fmt.Fprintf(b, "%s %s\n", v.Name, v.InUnits(w.Program.Millis).Text())
		}
	}
}

// locks writes the locks and resources that have names.
func (w Printer) locks(b *strings.Builder) {
	all := compile.SettingsOf(&w.Program.Settings)
	for i := range w.Program.Locks {
		fmt.Fprintf(b, "lock %s {", dsl.QuoteName(w.Program.Locks[i].Name))
		for s, v := range compile.SettingsOf(&w.Program.Locks[i].Settings) {
			if v != all[s] {
				fmt.Fprintf(b, " %s %s", v.Name, v.InUnits(w.Program.Millis).Text())
			}
		}
		b.WriteString(" }\n")
	}
	for _, r := range w.Program.Resources {
		if lock := w.Program.Locks[r.Lock].Name; lock != r.Name {
			fmt.Fprintf(b, "resource %s guarded by %s\n", dsl.QuoteName(r.Name), dsl.QuoteName(lock))
		}
	}
}

// about names the locks or the resource of a step.
func (w Printer) about(s *engine.Step) string {
	if len(w.Program.Locks) == 0 {
		return ""
	}
	switch s.Verb {
	case engine.Acquire, engine.Renew, engine.Release, engine.Check, engine.Notice, engine.Assume, engine.WatchdogStop, engine.ServerRevoke:
		names := ""
		for lock := range w.Program.LocksOf(s) {
			names += " " + dsl.QuoteName(w.Program.Locks[lock].Name)
		}
		return names
	case engine.Read, engine.Append, engine.Write, engine.Do, engine.ResourceForget:
		return " " + dsl.QuoteName(w.Program.Resources[s.Of].Name)
	}
	return ""
}

func (w Printer) step(b *strings.Builder, i int32, indent string) {
	s := &w.Program.Steps[i]
	b.WriteString(indent + steptext.Printer{Program: w.Program, Quote: compile.Quote, Number: w.Number}.Line(s, strings.TrimSpace(w.about(s))))
	for k := s.Blocks.Lo; k < s.Blocks.Hi; k++ {
		if k > s.Blocks.Lo {
			b.WriteString(indent + "}")
		}
		block := &w.Program.Blocks[k]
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
