package run

import (
	"slices"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/report/page"
	"dlock/internal/report/words"
)

// leases lists what the servers' records say, the evidence for or against the lock.
func (t *Teller) leases(p *page.Page) {
	if len(t.Record.Leases) == 0 {
		return
	}
	said := words.Count(len(t.Record.Leases), "lease") + " on " + words.Count(t.Settings().Servers, "server") + ", "
	verdict := page.Good.Say("no pair overlaps")
	if n := t.Audit.Counts[audit.Overlap]; n > 0 {
		verdict = page.Bad.Say(words.Count(n, "pair") + words.Plural(int(min(n, 2)), " overlaps", " overlap"))
	}
	p.Section(page.Bold.Say("Leases"), page.Say("  "+said), verdict)
	type kind struct {
		client     int32
		token      int64
		start, end engine.Tick
		ended      engine.Ending
	}
	type group struct {
		kind
		servers []int32
	}
	var groups []group
	places := map[kind]int{}
	for i := range t.Record.Leases {
		l := &t.Record.Leases[i]
		end, ended := t.Ended(l)
		k := kind{l.Client, l.Token, l.Start.Tick, end, ended}
		at, ok := places[k]
		if !ok {
			at = len(groups)
			places[k] = at
			groups = append(groups, group{kind: k})
		}
		groups[at].servers = append(groups[at].servers, l.Server)
	}
	g := p.Table("who", ">token", "lives in", "ends by", "on")
	for _, r := range groups[:min(len(groups), words.MaxRows)] {
		slices.Sort(r.servers)
		ended := r.ended.String()
		switch {
		case r.ended == engine.Open && t.Record.Limit != engine.NoLimit:
			ended = "not known"
		case r.ended == engine.Open:
			ended = "never"
		case r.ended == engine.RanOut:
			ended = "running out"
		}
		g.Row(page.Say(t.Client(r.client)), page.Say(words.Number(r.token)), page.Say(t.Interval(r.start, r.end)),
			page.Say(ended), page.Say(words.ServerList(slices.Compact(r.servers))))
	}
	words.More(p, len(groups), "row")
}

// writes lists every write that was sent.
func (t *Teller) writes(p *page.Page) {
	if len(t.Record.Writes) == 0 {
		return
	}
	p.Section(page.Bold.Say("Writes"), page.Say("  the final value is "+words.Value(t.Record.Value(t.Record.Final))))
	g := p.Table(">sent", ">applied", "who", "writes", ">base", ">token", "", "")
	for i := range min(len(t.Record.Writes), words.MaxRows) {
		w := &t.Record.Writes[i]
		applied := t.Tick(w.Applied.Tick)
		if w.Applied.Tick == engine.Forever {
			applied = words.Blank
		}
		token := words.Blank
		if t.HasTokens() {
			token = words.Number(w.Token)
		}
		base := words.Number(w.Base)
		written := words.Value(t.Record.Value(w.Value))
		switch w.Verb {
		case engine.Write:
			base = words.Blank // it does not look at what was there
		case engine.Do:
			base, written = words.Blank, "do "+t.effect(w)
		}
		g.Row(page.Say(t.Tick(w.Sent.Tick)), page.Say(applied), page.Say(t.Client(w.Client)), page.Say(written), page.Say(base),
			page.Say(token), t.WriteTone(int32(i)).Say(t.verdictWord(int32(i))), page.Say(t.remark(int32(i))))
	}
	words.More(p, len(t.Record.Writes), "write")
}

// remark names the laws that a write broke, or why it was refused, and says if it vanished.
func (t *Teller) remark(i int32) string {
	w, b := &t.Record.Writes[i], t.Writers[i]
	var parts []string
	if !w.Accepted {
		parts = append(parts, w.Reason.String())
	}
	if b.Vanished {
		parts = append(parts, "vanishes")
	}
	for _, f := range slices.Concat([]*audit.Finding{b.Stale}, b.Lost[:min(len(b.Lost), 1)], []*audit.Finding{b.Unlocked, b.Again, b.Refused}) {
		if f != nil {
			parts = append(parts, f.Law.String())
		}
	}
	return words.Join(parts, ", ")
}
