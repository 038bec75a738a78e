// Package export writes a run for other people's tools: as a sequence diagram for Mermaid and PlantUML, as a log for ShiViz, and as a
// recording for asciinema. The sentences are those of the transcript.
package export

import (
	"slices"
	"strings"

	"dlock/engine"
	"dlock/internal/report/page"
	"dlock/internal/report/run"
	"dlock/internal/report/words"
	"dlock/internal/study"
)

// The servers are one host, as they are one lock to their clients.
const lockHost = "lock"

// talk is a run as hosts that send each other requests and answers.
type talk struct {
	title string
	hosts []string // clients, the lock, resources
	lines []line
	left  int // events that no line tells
}

// line is a line of the transcript between hosts.
type line struct {
	run.Happening
	unit  words.Unit
	from  string // who acts, or whom it befalls
	to    string // who is asked; "" if nobody is
	began int    // the line that tells the request of this answer; -1 if this one does
}

// talkOf gives a run in the order of its transcript.
func talkOf(title string, r *study.Run) *talk {
	t := run.Tell(r)
	told, left := t.Story(run.MaxLines)
	out := &talk{title: title, left: left}
	var clients, resources []string
	type request struct {
		client, step int32
		sent         engine.Tick
	}
	began := map[request]int{}
	for i, h := range told {
		l := line{Happening: h, unit: t.Unit, from: lockHost, began: -1}
		if e := h.Event; e != nil {
			resource := resourceHost(h.By)
			switch {
			case e.Client != engine.None:
				l.from = h.By.Client(e.Client)
				clients = add(clients, l.from)
			case e.Verb == engine.ResourceForget:
				l.from = resource
			}
			of := request{e.Client, e.Step, e.Sent}
			if at, is := began[of]; is {
				l.began = at
			} else if l.underway() {
				began[of] = i
			}
			switch e.Verb {
			case engine.Read, engine.Append, engine.Write, engine.Do:
				l.to = resource
			case engine.Acquire, engine.Renew, engine.Release, engine.Check, engine.Connect, engine.Keepalive, engine.Disconnect:
				l.to = lockHost
			}
			if l.to == resource || l.from == resource {
				resources = add(resources, resource)
			}
			if e.Outcome == engine.Skipped || e.Outcome == engine.Unheard { // nothing was sent, or nothing came back
				l.to = ""
			}
		}
		out.lines = append(out.lines, l)
	}
	slices.SortFunc(clients, func(a, b string) int { // in the order of the file
		return slices.Index(r.Record.Program.Clients, a) - slices.Index(r.Record.Program.Clients, b)
	})
	out.hosts = slices.Concat(clients, []string{lockHost}, resources)
	return out
}

// resourceHost has a hyphen in its name if the file names the resource: no client is called so.
func resourceHost(t *run.Teller) string {
	if name := t.Resource(); name != "" {
		return "resource-" + name
	}
	return "resource"
}

func add(list []string, s string) []string {
	if slices.Contains(list, s) {
		return list
	}
	return append(list, s)
}

// ask gives what a line says before its outcome, with its tick, and answer the rest.
func (l *line) ask() string {
	what := l.What
	if l.from == lockHost && l.Who != "" { // servers, of which not all may be meant
		what = l.Who + " " + what
	}
	return l.unit.Stretch(l.From, l.To) + ": " + what
}

func (l *line) answer() string { return words.Join([]string{l.Outcome, l.Why}, ": ") }

// underway tells whether only the request is told, and its answer in a later line.
func (l *line) underway() bool { return l.Event != nil && l.Event.Outcome == engine.Sent }

// unheard tells whether its client hears no answer.
func (l *line) unheard() bool { return l.Event.Heard == engine.Forever && l.Event.Verb.AtResource() }

// Title names a run in a picture of its own.
func Title(f *study.File, r *study.Run) string {
	title := words.ScriptTitle(f.Script)
	if r.Name != "" {
		title += ", " + words.RunName(r)
	}
	return page.Safe(title)
}

// spell writes every character that a format might read as its own in another way: all but letters, digits, and signs that mean nothing
// to any of them where they stand.
func spell(s string, as func(r rune) string) string {
	s = page.Safe(s)
	var b strings.Builder
	for i, r := range s {
		if r >= 0x80 || r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r >= '0' && r <= '9' || strings.ContainsRune(" ,.()", r) || strings.HasPrefix(s[i:], ": ") {
			b.WriteRune(r)
		} else {
			b.WriteString(as(r))
		}
	}
	return b.String()
}
