package run

import (
	"cmp"
	"slices"

	"dlock/engine"
	"dlock/internal/report/page"
	"dlock/internal/report/words"
	"dlock/internal/trace/facts"
)

// A Happening is one line of a transcript: who did what when, what came of it, and why.
type Happening struct {
	From, To engine.Tick // the same, unless several are told as one
	Who      string
	What     string
	Outcome  string
	Why      string
	Tone     page.Tone     // of the outcome
	Line     int32         // where its step was read, 0 for what ends by itself
	At       engine.Moment // of the first of several
	Event    *engine.Event // the first of them; nil for what ends by itself
	By       *Teller       // who tells it: of several resources each has its own
	Calm     bool          // beside the point: waiting
	place    int32         // of its event among all of the run; -1 for a lease that ends

	// repeatedWhy is Why for a row of repetitions: without a final "sent at", which differs from poll to poll.
	repeatedWhy string
	// gist is the main reason in Why, for Brief.
	gist string
	// reason renders Why again. It is set in a row without an event whose reason has a time that varies.
	reason func(*Teller) string
}

// maxBrief is how many columns a reason may take beside a line of source.
const maxBrief = 40

// Brief is the outcome with the first of its reasons, for a place beside the line itself.
func (h *Happening) Brief() string {
	if h.gist == "" || page.Width(h.gist) > maxBrief {
		return h.Outcome
	}
	return h.Outcome + ", " + h.gist
}

// Story tells the whole run: its events, and between them the leases that end without anybody's doing. Refused polls
// with the same reason are one line, and so are renewals by a watchdog or an every line with the same outcome, up to a pause that holds them up. After
// so many lines it stops, and says how many events are left.
func (t *Teller) Story(most int) (lines []Happening, left int) {
	if len(t.parts) > 0 {
		return t.together(most)
	}
	open := map[foldKey]int{} // the line that a repetition is told in
	ends := inTime(t.leaseEnds(), t.placeEnds())
	if t.part == nil && len(t.Record.Sessions) > 0 {
		ends = inTime(ends, t.sessionEnds())
	}
	for i := range t.Record.Events {
		e := &t.Record.Events[i]
		for len(ends) > 0 && (ends[0].at.Before(e.At) || ends[0].first && !e.At.Before(ends[0].at)) {
			lines = append(lines, ends[0].line)
			ends = ends[1:]
		}
		if t.Untold(e) && !t.Step(e.Step).Wait || t.leaves(e) { // who waits in a queue has its place from the send on
			continue
		}
		if len(lines) >= most {
			return lines, len(t.Record.Events) - i
		}
		h := t.Happened(e)
		if h.At = e.At; t.part != nil {
			h.place = t.part.From.Events[i]
		}
		key, folds := t.fold(e, &h)
		if !folds {
			lines = append(lines, h)
			continue
		}
		if first, ok := open[key]; ok && lines[first].repeatedWhy == h.repeatedWhy && lines[first].Outcome == h.Outcome && !t.interrupted(e, lines[first].To) {
			lines[first].To, lines[first].Why = e.At.Tick, h.repeatedWhy
			continue
		}
		open[key] = len(lines)
		lines = append(lines, h)
	}
	for _, e := range ends {
		lines = append(lines, e.line)
	}
	return lines, 0
}

// MaxLines is how many lines a transcript has: more than anybody reads, and little enough to print at once.
const MaxLines = 5_000

// foldKey says which repetitions belong together: the polls of a trial, the renewals of a watchdog, the requests of an every line.
type foldKey struct {
	trial, step, client int32
	sent                bool // the answer is under way
}

func (t *Teller) fold(e *engine.Event, h *Happening) (foldKey, bool) {
	switch {
	case e.Outcome == engine.Waiting && e.Index >= 0:
		return foldKey{trial: t.Record.Attempts[e.Index].Trial, step: engine.None, client: engine.None}, true
	case e.Background && h.Outcome != "":
		return foldKey{trial: engine.None, step: e.Step, client: e.Client}, true
	case t.Regular(e):
		return foldKey{trial: engine.None, step: e.Step, client: e.Client, sent: e.Outcome == engine.Sent}, true
	}
	return foldKey{}, false
}

// Regular tells whether an event is one of many that an every line asks for, and that change nothing where they come out alike.
func (t *Teller) Regular(e *engine.Event) bool {
	if e.Background || !t.Step(e.Step).Repeats() {
		return false
	}
	switch e.Verb {
	case engine.Renew, engine.Keepalive, engine.Check, engine.Read:
		return true
	}
	return e.Outcome == engine.Denied
}

// interrupted tells whether a repetition is not the next one after a tick: a pause held it up, or the watchdog had stopped.
func (t *Teller) interrupted(e *engine.Event, last engine.Tick) bool {
	switch s := t.Step(e.Step); {
	case t.Regular(e):
		return e.Sent > last+s.K
	case e.Verb == engine.Renew, e.Verb == engine.Keepalive:
		return e.Sent > last+s.Watchdog
	case e.Verb == engine.Acquire:
		i, ok := facts.Cover(facts.Places(t.Pauses, e.Client), last, func(i int32) engine.Tick { return t.Record.Pauses[i].End })
		return ok && e.Sent > last+s.Retry && t.Record.Pauses[i].Start.Tick < e.Sent
	}
	return false
}

// ending is a line about leases that end, and its place in the run: after the event that ends them, or before the grant
// that they are taken over for.
type ending struct {
	at    engine.Moment
	first bool
	line  Happening
}

// leaseEnds gives a line for every client's leases that end at a moment by running out or by somebody else's doing.
func (t *Teller) leaseEnds() []ending {
	if !t.speaks() {
		return nil
	}
	type group struct {
		at      engine.Moment
		client  int32
		ended   engine.Ending
		servers []int32
	}
	var groups []group
	for i := range t.Record.Leases {
		l := &t.Record.Leases[i]
		switch l.Ended {
		case engine.RanOut, engine.ByTakeover, engine.BySteal, engine.ByOther:
			if l.End.Tick <= l.Start.Tick && l.Ended == engine.RanOut {
				continue // a lease of ttl 0 held at no tick
			}
			if l.Session != 0 && l.Ended == engine.RanOut {
				continue // its session's end is told
			}
			if t.Known(l.End.Tick) == engine.Forever {
				continue // the run was stopped before
			}
			groups = append(groups, group{l.End, l.Client, l.Ended, []int32{l.Server}})
		}
	}
	slices.SortStableFunc(groups, func(a, b group) int {
		return cmp.Or(facts.Order(a.at, b.at), cmp.Compare(a.client, b.client),
			cmp.Compare(a.ended, b.ended), cmp.Compare(a.servers[0], b.servers[0]))
	})
	var ends []ending
	unattended := t.Unattended()
	for i := 0; i < len(groups); {
		g := groups[i]
		for i++; i < len(groups) && groups[i].client == g.client && groups[i].ended == g.ended && groups[i].at.Tick == g.at.Tick &&
			(g.ended == engine.RanOut || groups[i].at == g.at); i++ {
			g.servers, g.at = append(g.servers, groups[i].servers...), groups[i].at
		}
		slices.Sort(g.servers)
		h := Happening{From: g.at.Tick, To: g.at.Tick, Who: words.ServerList(g.servers), What: t.ofLock("lease of " + t.Client(g.client)), At: g.at, place: -1}
		switch g.ended {
		case engine.RanOut:
			h.Outcome = "runs out"
			if len(ends) < MaxLines {
				h.Why = cmp.Or(t.untended(facts.Upkeep{Client: g.client}, "watchdog stopped", g.at, unattended), t.unaware(g.client, g.at))
			}
		case engine.ByTakeover:
			h.reason = func(t *Teller) string { return cmp.Or(t.Watched(g.servers, g.at), "the asker judges that it is over") }
			h.Outcome, h.Why, h.By = "taken", h.reason(t), t
		case engine.BySteal:
			h.Outcome, h.Why = "stolen", "although it lived"
		case engine.ByOther:
			h.Outcome, h.Why = "freed", "by another client: the server does not check the owner"
		}
		ends = append(ends, ending{g.at, g.ended == engine.ByTakeover || g.ended == engine.BySteal, h})
	}
	return ends
}

// Watched says, with judge observed, why somebody could take over the leases of some servers; "" with any other.
func (t *Teller) Watched(servers []int32, m engine.Moment) string {
	if client, since, known := t.Outwaited(servers, m); known {
		return t.Client(client) + " has seen it unchanged since " + t.Tick(since)
	}
	return ""
}
