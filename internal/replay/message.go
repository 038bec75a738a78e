package replay

import (
	"cmp"
	"fmt"

	"dlock/engine"
	"dlock/internal/replay/proxy"
	"dlock/internal/source/steptext"
)

// messageFault is one `arrives` or `reply` of a request.
type messageFault struct {
	engine.Message
	request *request
	servers []int32
	rules   []*proxy.Fault // by the place in servers
}

func messageWord(m engine.Message) string {
	switch {
	case m.Reply && m.Lost:
		return "reply lost"
	case m.Reply:
		return "reply"
	case m.Lost:
		return "arrives never"
	}
	return "arrives"
}

// armFaults sets up the proxies for a request that is about to be sent.
func (d *driver) armFaults(pr *process, r *request) {
	for _, f := range d.faults {
		if f.request.op.Client == pr.client {
			f.disarm()
		}
	}
	type route struct {
		server int32
		reply  bool
	}
	taken := map[route]bool{}
	for i := r.step.Messages.Hi - 1; i >= r.step.Messages.Lo; i-- { // the last suffix for a server counts
		f := &messageFault{Message: d.p.Messages[i], request: r}
		if f.Plus && !f.Lost {
			f.At += d.now
		}
		for _, server := range serversIn(d.p, f.Servers) {
			if !taken[route{server, f.Reply}] && (f.Lost || f.At > d.now) {
				f.servers, f.rules = append(f.servers, server), append(f.rules, d.rule(pr.proxies[server], f.Message))
			}
			taken[route{server, f.Reply}] = true
		}
		if len(f.rules) == 0 {
			continue
		}
		pr.disturbed, d.faults = true, append(d.faults, f)
		if !f.Lost {
			d.schedule(timer{tick: f.At, line: r.step.Line, fire: func() { d.release(f) }, minor: d.isRetry(&r.op)})
		}
	}
}

func (d *driver) rule(px *proxy.Proxy, m engine.Message) *proxy.Fault {
	direction := proxy.Requests
	if m.Reply {
		direction = proxy.Replies
	}
	switch {
	case m.Lost && m.Reply:
		return px.Next(direction, proxy.Close)
	case m.Lost: // after a closed connection the library would send it again, and it would arrive
		return px.Span(direction, proxy.Silence)
	case d.lock.adapter.Server.Replies:
		return px.Next(direction, proxy.Hold)
	}
	return px.Span(direction, proxy.Hold)
}

// release delivers delayed messages, and lets them take effect before the next step.
func (d *driver) release(f *messageFault) {
	d.awaitExpiries()
	for _, rule := range f.rules {
		rule.End()
	}
	if !d.isRetry(&f.request.op) {
		d.news = d.now
	}
	if f.request.answer == nil {
		d.await(f.request, d.grace())
	} else {
		d.await(nil, d.grace())
	}
}

// disarm keeps a loss from hitting the messages of later requests.
func (f *messageFault) disarm() {
	if f.Lost {
		for _, rule := range f.rules {
			rule.End()
		}
	}
}

// disarmAfter ends the losses of a request a tick after its answer, since a library may answer before it has asked every server.
func (d *driver) disarmAfter(r *request) {
	for _, f := range d.faults {
		if f.request == r && f.Lost {
			d.schedule(timer{tick: d.now + d.clock.ticks(d.clock.tick), line: -1, fire: f.disarm, minor: true})
		}
	}
}

// noteHits says which message each fault hit, which may not be the one that the author had in mind.
func (d *driver) noteHits() {
	seen := map[string]bool{}
	for _, f := range d.faults {
		var hit, missed []int32
		what := ""
		for i, rule := range f.rules {
			if hits := rule.Hits(); len(hits) > 0 {
				hit, what = append(hit, f.servers[i]), cmp.Or(what, d.describe(&hits[0]))
			} else {
				missed = append(missed, f.servers[i])
			}
		}
		s, word := f.request.step, messageWord(f.Message)
		if key := fmt.Sprint(s.Line, word, hit); len(hit) > 0 && !seen[key] {
			seen[key] = true
			d.note(s, "`%s` at %s hit %s", word, steptext.Servers(hit, " "), what)
		}
		if len(missed) > 0 {
			d.note(s, "`%s` at %s hit no message", word, steptext.Servers(missed, " "))
		}
	}
}

func (d *driver) describe(h *proxy.Hit) string {
	if !d.lock.adapter.Server.Replies {
		return "all messages in that direction while it lasted"
	}
	if h.Direction == proxy.Replies {
		return fmt.Sprintf("the reply %.24q to %.40q", h.Text, h.Request)
	}
	return fmt.Sprintf("the request %.40q", h.Text)
}
