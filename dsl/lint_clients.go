package dsl

import (
	"slices"
	"strconv"
	"strings"
)

// unlockedWriters suspects clients that write and never ask for the lock.
func (c *checker) unlockedWriters() {
	acquires := map[string]bool{}
	first := map[string]*Step{}
	var order []string
	for s := range c.script.AllSteps() {
		switch s.Verb {
		case Acquire, Assume: // who assumes is meant to be wrong
			acquires[s.Actor.Client] = true
		case Renew:
			acquires[s.Actor.Client] = acquires[s.Actor.Client] || s.Recreate
		case Append, Write, Do:
			if first[s.Actor.Client] == nil {
				first[s.Actor.Client] = s
				order = append(order, s.Actor.Client)
			}
		}
	}
	for _, name := range order {
		carry := "Its writes carry token 0."
		if first[name].Verb == Do {
			carry = "What it does carries token 0."
		}
		if !acquires[name] && !c.mentioned[name] {
			c.fault(CodeUnlockedWriter, first[name].Span, quote(name)+" "+writes(first[name])+" and never asks for the lock", carry, "add `at T "+name+" acquire ttl N`, or leave it as it is if "+name+" is the adversary")
		}
	}
}

// neverChecks suspects clients that send something only after a `check` that said yes, and never check.
func (c *checker) neverChecks() {
	checks := map[string]bool{}
	first := map[string]*Step{}
	var order []string
	for s := range c.script.AllSteps() {
		who := s.Actor.Client
		checks[who] = checks[who] || s.Verb == Check
		if s.IfCheck && first[who] == nil {
			first[who] = s
			order = append(order, who)
		}
	}
	for _, name := range order {
		if s := first[name]; !checks[name] && !c.mentioned[name] {
			c.fault(CodeNeverChecks, s.Span, quote(name)+" never does a `check`, so this is never sent", "`if checked` holds it back until the client's last `check` said yes.",
				"add `check` before it, or write `if valid`, which needs none")
		}
	}
}

// writes says what a client does at a step that the resource decides on.
func writes(s *Step) string {
	if s.Verb == Do {
		return "does " + quote(s.Text)
	}
	return "writes"
}

// idleClients suspects clients that only crash, pause or have a clock: nobody would notice them. Mostly a server was meant,
// and written with a capital or spelled out.
func (c *checker) idleClients() {
	acts := map[string]bool{}
	first := map[string]*Step{}
	verbs := map[string][]string{}
	for s := range c.script.AllSteps() {
		who := s.Actor.Client
		switch s.Verb {
		case "", Cut, Heal: // a cut does nothing to a client that sends nothing
		case Crash, Restart, Clock, Pause, Notice, WatchdogStop:
			if who != "" && !slices.Contains(verbs[who], string(s.Verb)) {
				verbs[who] = append(verbs[who], string(s.Verb))
			}
		default:
			acts[who] = true
		}
		if who != "" && first[who] == nil && s.Verb != Cut && s.Verb != Heal {
			first[who] = s
		}
	}
	servers, known := literalServers(c.scopes[0], c.scopes[0], c.lostServers)
	for _, name := range c.script.Clients {
		s := first[name]
		if s == nil || acts[name] || len(verbs[name]) == 0 || c.mentioned[name] {
			continue
		}
		all := "s1, s2, …"
		if known && servers > 1 {
			all = "s1 to s" + strconv.FormatInt(servers, 10)
		}
		hint := "servers are " + all + "; a client acts with `acquire`, `read`, `append` and so on"
		if n := serverMeant(name); n != "" {
			hint = "did you mean `" + n + "`? Servers are " + all
		}
		c.fault(CodeIdleClient, s.Actor.Span, quote(name)+" is a client here, and all that it does is "+strings.Join(verbs[name], ", "),
			"It never asks for the lock, and it never reads or writes, so nobody notices.", hint)
	}
}

// serverMeant gives the server that a client's name looks like: S1, server1, node_1.
func serverMeant(name string) string {
	word := strings.TrimRight(strings.ToLower(name), "0123456789")
	number := strings.TrimLeft(name[len(word):], "0")
	switch strings.TrimRight(word, "_-.") {
	case "s", "sv", "srv", "server", "node", "host", "replica", "machine", "lockserver", "lock_server", "redis", "zk", "etcd":
	default:
		return ""
	}
	if number == "" {
		return "s1"
	}
	return "s" + number
}

// missingSteps suspects a file in which nothing happens, and runs in which nothing happens.
func (c *checker) missingSteps() {
	if c.faulty() || c.f.emptySteps {
		return // the step may be on a line with a fault
	}
	some := slices.ContainsFunc(c.scopes, func(sc *scope) bool { return len(sc.body.Steps) > 0 })
	const hint = "add one, such as `at 0 A acquire ttl 10`"
	if !some {
		at := Span{File: c.f.name, Start: Pos{Line: 1, Col: 1}, End: Pos{Line: 1, Col: 1}}
		for _, r := range c.f.rows {
			if len(r.tokens) > 0 {
				at = c.f.rowSpan(r)
				break
			}
		}
		c.fault(CodeNoStep, at, "this file has no step", "A step says who does what, and when. Without one there is nothing to run.", hint)
		return
	}
	for _, sc := range c.scopes[1:] {
		if len(c.script.Steps)+len(sc.body.Steps) == 0 {
			c.fault(CodeNoStep, sc.block.Span, "this "+sc.block.Kind.String()+" has no step", "Steps of another block are not part of it; those of the top level are, and there is none.", hint)
		}
	}
}
