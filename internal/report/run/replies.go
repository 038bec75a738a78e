package run

import (
	"cmp"
	"slices"
	"strings"

	"dlock/engine"
	"dlock/internal/report/words"
	"dlock/internal/trace/facts"
)

func (t *Teller) explainAsk(e *engine.Event, h *Happening) {
	a := facts.At(t.Record.Asks, e.Index)
	if a == nil {
		return
	}
	all, done, heard, mute := t.Asked(e.Index)
	who, silent := t.Client(e.Client), ""
	if len(mute) > 0 {
		slices.Sort(mute)
		silent = "; no answer from " + words.ServerList(mute)
	}
	part := words.Number(heard) + " of " + words.Number(all) + " servers"
	unheard := done > heard // some did as asked and their answers came later or never
	if unheard {
		part += ", as far as it hears (" + words.Number(done) + " did it)"
		if e.Outcome == engine.Yes || e.Outcome == engine.No {
			part = words.Number(heard) + " of " + words.Number(all) + " servers, as far as it hears (it has " + words.Number(done) + ")"
		}
	}
	only := "only on " + part
	if heard == 0 && !unheard {
		only = "no server that answered had its lease"
	}
	switch e.Outcome {
	case engine.Renewed:
		h.Why = "on " + part
		if a.Token > 0 {
			h.Why += ", with the new token " + t.Counter(a.Token)
		}
		h.Why += t.news(e)
	case engine.Released:
		h.Why = "on " + part
	case engine.Lost, engine.Expired:
		switch {
		case unheard:
			h.Why = "only on " + part
		case silent != "":
			h.Why = only + silent
		case heard > 0:
			h.Why = "only " + part + " still had its lease"
		case e.Outcome == engine.Lost:
			h.Why = "no server has its lease"
		default:
			h.gist = t.nothingLeft(e)
			h.Why = h.gist + ": nothing to give back"
		}
	case engine.Taken:
		h.gist = t.takers(e.Index)
		h.Why = h.gist + "; nothing is given back"
		if heard > 0 || unheard {
			h.Why = h.gist + "; only " + part + " still had its lease"
		}
	case engine.Yes:
		h.Why = who + " has " + part + t.news(e)
	case engine.No:
		h.Why = who + " has " + part
		if silent != "" && !unheard {
			h.Why = who + " hears of " + part + silent
		} else if heard == 0 && !unheard {
			h.Why = who + " has no server"
		}
	}
}

// takers says who has what a client wanted to release, and keeps it.
func (t *Teller) takers(ask int32) string {
	by := map[string][]int32{}
	var names []string
	for _, i := range facts.Places(t.Replies, ask) {
		r := &t.Record.Replies[i]
		l := t.LivingAt(r.Server, engine.None, r.Applied)
		if r.Outcome != engine.Taken || l == nil {
			continue
		}
		name := t.Client(l.Client) + " has "
		switch {
		case l.Client != t.Record.Asks[ask].Client:
		case l.Session > 0:
			name = t.theSession(l.Session, l.Client) + " has "
		default: // it asks under another owner id by now
			name = "its owner id " + words.Value(t.Record.Program.Owners[l.Owner]) + " has "
		}
		if by[name] == nil {
			names = append(names, name)
		}
		by[name] = append(by[name], r.Server)
	}
	if len(names) == 0 {
		return "by its own clock another owner has it"
	}
	for i, name := range names {
		slices.Sort(by[name])
		names[i] = name + words.ServerList(by[name])
	}
	return strings.Join(names, ", ")
}

// nothingLeft says why a client that releases has no lease.
func (t *Teller) nothingLeft(e *engine.Event) string {
	l := cmp.Or(t.LetInto(e.Client, e.At), t.LastBegun(facts.Places(t.LeasesBy, e.Client), e.At))
	if l == nil {
		return "it has had no lease"
	}
	switch l.Ended {
	case engine.ByRelease:
		who := t.Releaser(l)
		if who == engine.None {
			who = l.Client
		}
		if who == e.Client {
			return "it had released its leases at " + t.Tick(l.End.Tick)
		}
		return t.Client(who) + "'s release at " + t.Tick(l.End.Tick) + " had freed it"
	case engine.ByHandback:
		return "it had handed its votes back at " + t.Tick(l.End.Tick)
	}
	return "its leases were over"
}

// underway says when a request that takes time lands.
func (t *Teller) underway(e *engine.Event) string {
	first, last := engine.Forever, engine.Tick(-1)
	see := func(lands engine.Tick) {
		if lands != engine.Forever {
			first, last = min(first, lands), max(last, lands)
		}
	}
	switch e.Verb {
	case engine.Append, engine.Write, engine.Do:
		if w := facts.At(t.Record.Writes, e.Index); w != nil {
			see(w.Applied.Tick)
		}
	case engine.Read:
		if r := facts.At(t.Record.Reads, e.Index); r != nil {
			see(r.Applied.Tick)
		}
	case engine.Acquire:
		if a := facts.At(t.Votes, e.Index); a != nil {
			for _, v := range *a {
				see(t.Record.Votes[v].Applied.Tick)
			}
		}
	default:
		for _, r := range facts.Places(t.Replies, e.Index) {
			see(t.Record.Replies[r].Applied.Tick)
		}
	}
	switch {
	case t.Record.Limit != engine.NoLimit && e.Sent == t.Record.Last:
		return "the run stopped here; its end is not known"
	case t.Record.Limit != engine.NoLimit && last < 0:
		return "under way when the run stopped; its end is not known"
	case last < 0:
		return "lost on the way: it never lands"
	case last <= e.Sent:
		return "lands at once; the answer is under way"
	}
	return "under way, lands at " + t.Stretch(first, last)
}
