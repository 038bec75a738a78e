// Package randtext writes programs as files of the language, for tests that start from a text. It writes what
// randprog makes; a program that no file could say is none of its business.
package randtext

import (
	"fmt"
	"strconv"
	"strings"

	"dlock/engine"
	"dlock/internal/source/progtext"
	"dlock/internal/source/stepfield"
)

// Write gives a file that compiles to a program of the same meaning. With lets, ttls, pauses and ticks that can be
// divided by three are lets that are shared by equal numbers.
func Write(p *engine.Program, lets bool) string {
	w := &writer{p: p, named: map[engine.Tick]bool{}, lets: lets}
	printer := progtext.Printer{Program: p, Number: w.number}
	body := printer.Steps()
	var head strings.Builder
	head.WriteString(printer.Head())
	for v := range engine.Tick(100) {
		if w.named[v] {
			fmt.Fprintf(&head, "let n%d = %s\n", v, stepfield.Tick.Format(v, p.Millis))
		}
	}
	return head.String() + body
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
