package trace

import (
	"cmp"
	"maps"
	"slices"

	"dlock/engine"
	"dlock/internal/source/duration"
)

// The verbs of events that no step causes directly.
const (
	LeaseEnd   = "lease"
	SessionEnd = "session"
	QueueEnd   = "queue-entry"
)

// Events returns everything that happened in a run, in order.
func Events(rec *engine.Record) []Event {
	r := newRecorder(rec)
	ends := r.ends()
	all := make([]Event, 0, len(rec.Events)+len(ends))
	for i := range rec.Events {
		e := &rec.Events[i]
		for len(ends) > 0 && ends[0].Moment.Before(e.At) {
			all, ends = append(all, ends[0]), ends[1:]
		}
		all = append(all, r.event(e))
	}
	return append(all, ends...)
}

type recorder struct {
	*engine.Record
	votes   [][]*engine.Vote  // by attempt
	replies [][]*engine.Reply // by ask
	args    map[int32]Fields  // by step
	values  map[int32]string  // abbreviated, since one long value can be read many times
}

func newRecorder(rec *engine.Record) *recorder {
	r := &recorder{
		Record: rec, votes: make([][]*engine.Vote, len(rec.Attempts)), replies: make([][]*engine.Reply, len(rec.Asks)),
		args: map[int32]Fields{}, values: map[int32]string{},
	}
	for i, v := range rec.Votes {
		if v.Attempt != engine.None {
			r.votes[v.Attempt] = append(r.votes[v.Attempt], &rec.Votes[i])
		}
	}
	for i, reply := range rec.Replies {
		r.replies[reply.Ask] = append(r.replies[reply.Ask], &rec.Replies[i])
	}
	return r
}

func (r *recorder) event(e *engine.Event) Event {
	out := Event{
		Tick: int64(e.At.Tick), Actor: r.actor(e), Verb: e.Verb.String(), Args: r.eventArgs(e), Outcome: e.Outcome.String(),
		Line: int(r.Program.Source(e.Line).Line), Moment: e.At, Millis: r.Program.Millis,
	}
	f := &out.Details
	if e.Verb != engine.Acquire || e.Outcome == engine.Granted { // otherwise it is that of an earlier grant
		f.number("token", e.Token)
	}
	f.text("reason", e.Reason.String())
	f.text("cause", e.Cause.String())
	if e.Outcome == engine.Sent {
		return out // a later event has the answer
	}
	f.text("sent", r.offset(e.Sent, e.At.Tick))
	f.text("heard", r.offset(e.Heard, e.At.Tick))
	if e.Index != engine.None {
		r.answer(f, e)
	}
	return out
}

func (r *recorder) actor(e *engine.Event) string {
	p := r.Program
	switch s := &p.Steps[e.Step]; {
	case e.Verb == engine.ResourceForget:
		return "resource"
	case e.Verb == engine.Cut || e.Verb == engine.Heal:
		return p.Clients[s.Client]
	case e.Client != engine.None:
		return p.Clients[e.Client]
	case s.Servers.Len() > 0:
		return serversOf(p, s.Servers)
	}
	all := make([]int32, p.Settings.Servers)
	for i := range all {
		all[i] = int32(i)
	}
	return serverList(all)
}

func (r *recorder) eventArgs(e *engine.Event) Fields {
	var f Fields
	f.text("of", r.NameOf(e))
	if f.flag("background", e.Background); e.Background {
		return f // the step's arguments belong to its own request
	}
	args, known := r.args[e.Step]
	if !known {
		args = stepArgs(r.Program, &r.Program.Steps[e.Step])
		r.args[e.Step] = args
	}
	if f == nil {
		return args
	}
	return append(f, args...)
}

// answer adds what the resource or each server did with a request.
func (r *recorder) answer(f *Fields, e *engine.Event) {
	servers := map[string][]int32{}
	note := func(answer string, server int32, heard engine.Tick) {
		server %= int32(r.Program.Settings.Servers)
		servers[answer] = append(servers[answer], server)
		if answer != "silent" && heard > e.At.Tick {
			servers["unheard"] = append(servers["unheard"], server)
		}
	}
	switch e.Verb {
	case engine.Read:
		if read := &r.Reads[e.Index]; e.Outcome == engine.HeardRead {
			f.text("value", r.value(read.Value))
			f.number("version", read.Version)
		}
	case engine.Append, engine.Write, engine.Do:
		w := &r.Writes[e.Index]
		f.text("value", r.value(w.Value))
		f.number("base", w.Base)
		f.number("version", w.Version)
		f.flag("again", w.Again)
	case engine.Acquire:
		a := &r.Attempts[e.Index]
		f.flag("reentrant", a.Again)
		f.flag("gave-up", a.GaveUp)
		f.flag("invalid", a.Invalid)
		f.flag("upgrade", a.Upgrade)
		f.flag("deadlock", a.Victim)
		f.flag("session-abandoned", a.Abandoned)
		for _, v := range r.votes[e.Index] {
			note([...]string{"no", "yes", "yes", "silent"}[v.Kind], v.Server, v.Heard)
		}
	case engine.Renew, engine.Release, engine.Check, engine.Connect, engine.Keepalive, engine.Disconnect:
		a := &r.Asks[e.Index]
		f.number("new-token", a.Token)
		f.flag("nested", a.Nested)
		f.flag("kept", a.Kept)
		f.flag("ignored", a.Ignored)
		f.flag("invalid", a.Invalid)
		for _, reply := range r.replies[e.Index] {
			answer := cmp.Or(reply.Outcome.String(), "silent")
			if reply.Yes() {
				answer = "yes"
			}
			note(answer, reply.Server, reply.Heard)
		}
	}
	for _, answer := range slices.Sorted(maps.Keys(servers)) {
		f.text(answer, serverList(servers[answer]))
	}
}

func (r *recorder) value(v int32) string {
	text, known := r.values[v]
	if !known {
		text = abbreviate(r.Value(v))
		r.values[v] = text
	}
	return text
}

// offset formats t relative to now, so that the repetitions of an event are equal.
func (r *recorder) offset(t, now engine.Tick) string {
	switch t {
	case now:
		return ""
	case engine.Forever:
		return "never"
	}
	text := duration.Format(t-now, r.Program.Millis)
	if t > now {
		return "+" + text
	}
	return text
}
