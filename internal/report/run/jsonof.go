package run

import (
	"dlock/audit"
	"dlock/engine"
	"dlock/internal/report/words"
	"dlock/internal/study"
	"dlock/internal/trace/facts"
)

// Object gives a run as JSON has it.
func Object(r *study.Run) any {
	t := Tell(r)
	out := t.object()
	out.Name, out.Line, out.Settings, out.Lets, out.Expects = r.Name, r.Line, words.SettingsJSON(r.Settings), words.ValuesJSON(r.Lets), ExpectsJSON(r.Claims)
	out.Sessions, out.Parts, out.Real = t.sessionsJSON(), t.partsJSON(), RealObject(r.Real)
	return out
}

// object gives what a teller knows.
func (t *Teller) object() jsonRun {
	rec := t.Record
	out := jsonRun{
		Kind: "run", Horizon: rec.Program.Settings.Horizon, Final: t.Final(),
		Settings: words.ValuesJSON(nil), Lets: words.ValuesJSON(nil), Expects: []Expect{},
		Verdict: t.Verdict(), Cutoff: t.cutoff, Numbers: t.Numbers(),
	}
	out.Limit = words.LimitWord(rec.Limit)
	if len(t.parts) > 0 { // the lists are those of the parts
		return t.sum(out)
	}
	out.Findings = t.findingsJSON()
	out.Leases, out.Holders, out.Beliefs, out.Pauses = t.stretchesJSON()
	out.Faults, out.Places = t.faultsJSON(), t.placesJSON()
	out.Votes, out.Replies = t.votesJSON(), t.repliesJSON()
	out.Reads, out.Writes = t.operationsJSON()
	out.Clients, out.Events = t.clientsJSON(), t.eventsJSON()
	return out
}

// Final gives the last value of the resource; of several each part has its own.
func (t *Teller) Final() string {
	if len(t.parts) > 0 {
		return ""
	}
	return t.Record.Value(t.Record.Final)
}

// Numbers gives what is counted of the run.
func (t *Teller) Numbers() Numbers {
	n := Numbers{
		Fault: words.FaultWord(t.Audit.Fault), Counts: words.CountsJSON(&t.Audit.Counts, audit.Beside(t.Record.Program)),
		Measures: jsonMeasures{t.Audit.Grants, t.Audit.Writes, t.Audit.Effects, t.Audit.Wasted, new(int64(t.Audit.Idle))},
	}
	if t.Real != nil {
		t.hideUnjudged(&n)
	}
	return n
}

// someone names a client or server of a finding, "" where the law has no use for one.
func (t *Teller) someone(i int32) string {
	if i < 0 {
		return ""
	}
	return t.Client(i)
}

func someServer(i int32) string {
	if i < 0 {
		return ""
	}
	return words.Server(i)
}

func (t *Teller) findingsJSON() []Finding {
	out := make([]Finding, len(t.Audit.Findings))
	for i := range t.Audit.Findings {
		out[i] = t.FindingJSON(&t.Audit.Findings[i])
	}
	return out
}

// FindingJSON gives a finding as JSON has it.
func (t *Teller) FindingJSON(f *audit.Finding) Finding {
	lines := []int32{}
	for _, l := range t.LinesOf(f) {
		lines = append(lines, t.Record.Program.Source(l).Line)
	}
	out := Finding{
		Law: f.Law.String(), T: f.T, Client: t.someone(f.Client), Other: t.someone(f.Other), Server: someServer(f.Server),
		Place: words.PlaceOf(t.Record.Program, f.Line), Lines: lines, Token: f.Token, Applied: f.Applied, Says: t.whole(f),
	}
	switch f.Law {
	case audit.Overlap, audit.DoubleHold, audit.DoubleBelief:
		out.End = words.Finite(f.End)
	}
	return out
}

func (t *Teller) stretchesJSON() (leases []jsonLease, holders []jsonHold, beliefs []jsonBelief, pauses []jsonHold) {
	rec := t.Record
	leases, holders = make([]jsonLease, len(rec.Leases)), make([]jsonHold, len(t.Audit.Holders))
	beliefs, pauses = make([]jsonBelief, len(rec.Beliefs)), make([]jsonHold, len(rec.Pauses))
	for i := range rec.Leases {
		l := &rec.Leases[i]
		end, ended := t.Ended(l)
		leases[i] = jsonLease{Server: words.Server(l.Server), Client: t.Client(l.Client), Token: l.Token, Shared: l.Shared, Start: l.Start.Tick,
			End: words.Finite(end), Ended: ended.String(), Place: words.PlaceOf(t.Record.Program, l.Line)}
		if p := facts.At(rec.Promises, l.Promise); p != nil {
			leases[i].Promised = words.Finite(p.End.Tick)
		}
	}
	for i, h := range t.Audit.Holders {
		holders[i] = jsonHold{t.Client(h.Client), h.Start, words.Finite(t.Known(h.End))}
	}
	for i := range rec.Beliefs {
		b := &rec.Beliefs[i]
		beliefs[i] = jsonBelief{jsonHold{t.Client(b.Client), b.Start.Tick, words.Finite(b.End.Tick)}, b.Shared, b.By.String(), b.Ended.String()}
	}
	for i := range rec.Pauses {
		p := &rec.Pauses[i]
		pauses[i] = jsonHold{t.Client(p.Client), p.Start.Tick, words.Finite(t.Known(p.End))}
	}
	return leases, holders, beliefs, pauses
}

func (t *Teller) faultsJSON() []jsonFault {
	out := make([]jsonFault, len(t.Record.Faults))
	for i := range t.Record.Faults {
		f := &t.Record.Faults[i]
		out[i] = jsonFault{Kind: f.Kind.String(), By: f.By, Start: f.Start.Tick, End: words.Finite(f.End.Tick), Place: words.PlaceOf(t.Record.Program, f.Line)}
		if f.Rate != (engine.Rate{}) {
			out[i].Rate = f.Rate.String()
		}
		switch {
		case f.Kind == engine.FaultCut && f.Server < 0:
			out[i].Who, out[i].From = t.Client(f.Client), "resource"
		case f.Kind == engine.FaultCut:
			out[i].Who, out[i].From = t.Client(f.Client), words.Server(f.Server)
		case f.Server >= 0:
			out[i].Who = words.Server(f.Server)
		case f.Client >= 0:
			out[i].Who = t.Client(f.Client)
		default:
			out[i].Who = "resource"
		}
	}
	return out
}

func (t *Teller) votesJSON() []jsonVote {
	out := []jsonVote{}
	for i := range t.Record.Votes {
		v := &t.Record.Votes[i]
		a := facts.At(t.Record.Attempts, v.Attempt)
		if a == nil || v.Applied.Tick == a.Sent.Tick && v.Heard == a.Sent.Tick {
			continue
		}
		out = append(out, jsonVote{Sent: int64(a.Sent.Tick), T: words.Finite(v.Applied.Tick), Heard: words.Finite(v.Heard), Client: t.Client(a.Client),
			Server: words.Server(v.Server), Vote: [...]string{"no", "yes", "again", ""}[v.Kind], Token: v.Token, Returned: v.Returned, Place: words.PlaceOf(t.Record.Program, a.Line)})
	}
	return out
}

func (t *Teller) repliesJSON() []jsonReply {
	out := []jsonReply{}
	for i := range t.Record.Replies {
		r := &t.Record.Replies[i]
		a := &t.Record.Asks[r.Ask]
		if r.Applied.Tick == a.Sent.Tick && r.Heard == a.Sent.Tick {
			continue
		}
		out = append(out, jsonReply{Sent: int64(a.Sent.Tick), T: words.Finite(r.Applied.Tick), Heard: words.Finite(r.Heard), Client: t.Client(a.Client),
			Server: words.Server(r.Server), Verb: a.Verb.String(), Did: r.Outcome.String(), Place: words.PlaceOf(t.Record.Program, a.Line)})
	}
	return out
}

func (t *Teller) operationsJSON() ([]jsonRead, []jsonWrite) {
	rec := t.Record
	reads, writes := make([]jsonRead, len(rec.Reads)), make([]jsonWrite, len(rec.Writes))
	for i := range rec.Reads {
		r := &rec.Reads[i]
		reads[i] = jsonRead{T: words.Finite(r.Applied.Tick), Sent: int64(r.Sent.Tick), Heard: words.Finite(r.Heard), Client: t.Client(r.Client),
			Value: rec.Value(r.Value), Version: r.Version, Place: words.PlaceOf(t.Record.Program, r.Line)}
	}
	for i := range rec.Writes {
		w := &rec.Writes[i]
		writes[i] = jsonWrite{Sent: int64(w.Sent.Tick), T: words.Finite(w.Applied.Tick), Heard: words.Finite(w.Heard), Client: t.Client(w.Client),
			Value: rec.Value(w.Value), Base: w.Base, Version: w.Version, Token: w.Token, Accepted: w.Accepted,
			Reason: w.Reason.String(), Place: words.PlaceOf(t.Record.Program, w.Line)}
		if w.Verb == engine.Do {
			writes[i].Does = rec.Program.Effects[w.Effect]
		}
	}
	return reads, writes
}

func (t *Teller) clientsJSON() []jsonClient {
	out := make([]jsonClient, len(t.Record.Program.Clients))
	for c := range out {
		out[c] = jsonClient{Client: t.Record.Program.Clients[c], Granted: []engine.Tick{}}
		if c < len(t.Record.Tokens) {
			out[c].Token = t.Record.Tokens[c]
		}
		if c < len(t.Audit.Blocked) && t.Audit.Blocked[c] >= 0 {
			out[c].Blocked = words.Finite(t.Audit.Blocked[c])
		}
	}
	for i := range t.Record.Grants {
		g := &t.Record.Grants[i]
		if g.Client >= 0 && int(g.Client) < len(out) {
			out[g.Client].Granted = append(out[g.Client].Granted, g.Heard.Tick)
		}
	}
	return out
}

// eventsJSON tells every event of the record; nothing is folded.
func (t *Teller) eventsJSON() []Event {
	out := make([]Event, len(t.Record.Events))
	for i := range t.Record.Events {
		p, e := t.Teller(int32(i))
		out[i] = p.EventJSON(e)
	}
	return out
}

// EventJSON gives an event as JSON has it.
func (t *Teller) EventJSON(e *engine.Event) Event {
	h := t.Happened(e)
	says := h.Who + " " + h.What + words.Prefixed(": ", words.Join([]string{h.Outcome, h.Why}, ", "))
	return Event{T: e.At.Tick, Actor: h.Who, Verb: e.Verb.String(), Outcome: e.Outcome.String(), Sent: e.Sent,
		Heard: words.Finite(e.Heard), Token: e.Token, Place: words.PlaceOf(t.Record.Program, e.Line), Says: says}
}
