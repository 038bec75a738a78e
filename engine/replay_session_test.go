package engine_test

import (
	"cmp"
	"slices"
	"testing"

	"dlock/engine"
	"dlock/internal/testutil/randprog"
)

// TestTheRecordExplainsSessions follows the sessions a second time, by what landed at each server: a session lives for its ttl after
// the last keepalive there, and the leases that were taken in it end with it. Clocks are left out, since the record has no readings.
func TestTheRecordExplainsSessions(t *testing.T) {
	seen := map[string]int{}
	for seed := range uint64(replayed) {
		features := randprog.Sessions | randprog.Settings
		if seed%2 == 0 {
			features |= randprog.Messages | randprog.Faults | randprog.Renewals | randprog.Guards
		}
		if seed%3 == 0 {
			features |= randprog.Walked
		}
		if seed%5 == 4 {
			features |= randprog.Queues
		}
		if seed%7 > 4 {
			features |= randprog.Shares
		}
		many := seed%4 == 3
		if many {
			features |= randprog.Locks
		}
		r := replay{t: t, seed: seed, rec: engine.Run(randprog.New(seed, features)), seen: seen}
		r.sessions()
		if !many {
			r.values()
			r.fence()
			r.tokens()
			r.told()
			r.counters()
			r.votes()
		}
		if t.Failed() {
			return
		}
	}
	for _, what := range []string{"session", "in session", "session vote", "session over", "told", "lock", "taken by another session", "place"} {
		if seen[what] < replayed/200 {
			t.Errorf("only %d cases of %q in %d programs", seen[what], what, replayed)
		}
	}
}

// life is a stretch in which a session lives at a server.
type life struct {
	start, end engine.Moment
	ended      engine.Ending
}

// lives follows a session at a server.
func (r *replay) lives(session, server int32) []life {
	type landing struct {
		at    engine.Moment
		reply *engine.Reply // nil: the server forgets
	}
	var all []landing
	for i := range r.rec.Replies {
		x := &r.rec.Replies[i]
		if a := &r.rec.Asks[x.Ask]; a.Verb.OfSession() && a.Session == session && x.Server == server && x.Outcome != engine.Done {
			all = append(all, landing{x.Applied, x})
		}
	}
	for i := range r.rec.Faults {
		if f := &r.rec.Faults[i]; f.Kind == engine.FaultServerCrash && f.Server == server && f.Restart != engine.RestartKept {
			all = append(all, landing{f.End, nil})
		}
	}
	slices.SortStableFunc(all, func(a, b landing) int {
		return cmp.Or(cmp.Compare(a.at.Tick, b.at.Tick), cmp.Compare(a.at.Seq, b.at.Seq))
	})
	var out []life
	open, ttl, end := false, engine.Tick(0), engine.Tick(0)
	shut := func(at engine.Moment, why engine.Ending) {
		out[len(out)-1].end, out[len(out)-1].ended, open = at, why, false
	}
	prolong := func(at engine.Moment) {
		if end = at.Tick.Plus(ttl); end == at.Tick {
			shut(at, engine.RanOut)
		}
	}
	for _, x := range all {
		if open && end <= x.at.Tick {
			shut(engine.Moment{Tick: end}, engine.RanOut)
		}
		if x.reply == nil {
			if open {
				shut(x.at, engine.ByRestart)
			}
			continue
		}
		switch r.rec.Asks[x.reply.Ask].Verb {
		case engine.Connect:
			r.check(x.reply.Outcome == engine.Connected, "connect", "a connect at %d comes out as %v", x.at.Tick, x.reply.Outcome)
			ttl = r.rec.Program.Settings.TTL(r.stepOfAsk(x.reply.Ask).TTL)
			if !open {
				out, open = append(out, life{start: x.at}), true
			}
			prolong(x.at)
		case engine.Keepalive:
			r.check((x.reply.Outcome == engine.Renewed) == open, "keepalive", "a keepalive at %d comes out as %v, the session lives: %v", x.at.Tick, x.reply.Outcome, open)
			if open {
				prolong(x.at)
			}
		case engine.Disconnect:
			r.check((x.reply.Outcome == engine.Released) == open, "disconnect", "a disconnect at %d comes out as %v, the session lives: %v", x.at.Tick, x.reply.Outcome, open)
			if open {
				shut(x.at, engine.ByRelease)
			}
		}
	}
	if open && end == engine.Forever {
		shut(engine.Never(), engine.Open)
	} else if open {
		shut(engine.Moment{Tick: end}, engine.RanOut)
	}
	return out
}

func (r *replay) stepOfAsk(ask int32) *engine.Step {
	for i := range r.rec.Events {
		if e := &r.rec.Events[i]; e.Index == ask && (e.Verb.OfSession() || e.Verb == engine.Renew || e.Verb == engine.Release || e.Verb == engine.Check) {
			return &r.rec.Program.Steps[e.Step]
		}
	}
	r.t.Fatalf("seed %d: a request has no event", r.seed)
	return nil
}

// sessions: what the record says of each session, of the votes and of the leases in it.
func (r *replay) sessions() {
	rec := r.rec
	n := int32(rec.Program.Settings.Servers)
	lives := map[[2]int32][]life{}
	for k := range int32(len(rec.Program.Sessions)) {
		for s := range n {
			lives[[2]int32{k + 1, s}] = r.lives(k+1, s)
		}
	}
	told := map[[2]int32]int{}
	for i := range rec.Sessions {
		x := &rec.Sessions[i]
		key := [2]int32{x.Session, x.Server}
		at := told[key]
		told[key]++
		r.check(at < len(lives[key]) && lives[key][at] == life{x.Start, x.End, x.Ended}, "session", "session %d lives on s%d in [%v, %v), %v; want %v",
			x.Session, x.Server+1, x.Start, x.End, x.Ended, lives[key])
	}
	for key, want := range lives {
		r.check(told[key] == len(want), "sessions", "session %d has %d lives on s%d, want %d", key[0], told[key], key[1]+1, len(want))
	}
	within := func(session, server int32, m engine.Moment) *life {
		for i, l := range lives[[2]int32{session, server % n}] {
			if l.start.Before(m) && m.Before(l.end) {
				return &lives[[2]int32{session, server % n}][i]
			}
		}
		return nil
	}
	for i := range rec.Votes {
		v := &rec.Votes[i]
		session := rec.Attempts[v.Attempt].Session
		if session == 0 || v.Applied == engine.Never() {
			continue
		}
		r.check(v.Stray == (within(session, v.Server, v.Applied) == nil), "session vote", "s%d votes at %d in session %d: %+v", v.Server+1, v.Applied.Tick, session, *v)
	}
	for i := range rec.Leases {
		l := &rec.Leases[i]
		if l.Session == 0 {
			continue
		}
		joined := l.Start // when its holder asked for it in the session, which may be later
		for j := range rec.Votes {
			if v := &rec.Votes[j]; v.Lease == int32(i) && v.Kind == engine.VoteAgain {
				joined = v.Applied
			}
		}
		in := within(l.Session, l.Server, joined)
		r.check(in != nil && !in.end.Before(l.End), "in session", "lease %d [%v, %v) outlives its session %v", i, l.Start, l.End, in)
		if in != nil && l.Ended == engine.RanOut {
			r.check(l.End == in.end, "session over", "lease %d ends at %v, its session at %v", i, l.End, in.end)
		}
	}
	for i := range rec.Places {
		p := &rec.Places[i]
		if session := rec.Attempts[p.Attempt].Session; session > 0 {
			over := engine.Never() // when the session lives at fewer servers than a quorum; that may be from the start
			changes := []engine.Moment{p.Joined}
			for sv := range n {
				for _, l := range lives[[2]int32{session, sv}] {
					changes = append(changes, l.end)
				}
			}
			for _, at := range changes {
				left := 0
				for sv := range n {
					if within(session, sv, at) != nil {
						left++
					}
				}
				if left < rec.Program.Settings.Quorum && !at.Before(p.Joined) && at.Before(over) {
					over = at
				}
			}
			r.check(p.End.Tick <= over.Tick && (p.Ended != engine.PlaceOver || p.End.Tick == over.Tick), "place",
				"a place in session %d from %d ends at %d (%v), the session at %d", session, p.Joined.Tick, p.End.Tick, p.Ended, over.Tick)
		}
	}
	for i := range rec.Events {
		if e := &rec.Events[i]; e.Verb == engine.Release && e.Outcome == engine.Taken && rec.Program.Steps[e.Step].As {
			r.check(true, "taken by another session", "")
		}
	}
}

// saidUnder gives the owner id under which a client sends at a moment, in a schedule with sessions: that of its last acquire, or of
// a connect that came later, unless that acquire asked for leases of their own.
func (r *replay) saidUnder(client int32, m, since engine.Moment) int32 {
	type said struct {
		at      engine.Moment
		owner   int32
		connect bool
		leased  bool
	}
	rec := r.rec
	var all []said
	for i := range rec.Asks {
		if a := &rec.Asks[i]; a.Client == client && a.Verb == engine.Connect {
			all = append(all, said{at: a.Sent, owner: rec.Program.Sessions[a.Session-1], connect: true})
		}
	}
	seen := map[int32]bool{}
	for i := range rec.Attempts {
		a := &rec.Attempts[i]
		if a.Client != client || seen[a.Trial] {
			continue
		}
		seen[a.Trial] = true
		s := said{at: a.Sent, owner: rec.Program.Steps[a.Step].Owner, leased: !rec.Program.Steps[a.Step].InSession}
		if a.Session > 0 {
			s.owner = rec.Program.Sessions[a.Session-1]
		}
		all = append(all, s)
	}
	slices.SortFunc(all, func(a, b said) int { return cmp.Or(cmp.Compare(a.at.Tick, b.at.Tick), cmp.Compare(a.at.Seq, b.at.Seq)) })
	owner, leased := client, false
	for _, s := range all {
		if m.Before(s.at) || s.at.Before(since) || s.connect && leased {
			continue
		}
		if owner = s.owner; !s.connect {
			leased = s.leased
		}
	}
	return owner
}

// askedUnder gives the owner id of an attempt: in a session that of the session, and in a queue that of its line, whatever its client sent
// meanwhile.
func (r *replay) askedUnder(attempt int32) int32 {
	a := &r.rec.Attempts[attempt]
	if a.Session > 0 {
		return r.rec.Program.Sessions[a.Session-1]
	}
	if s := &r.rec.Program.Steps[a.Step]; s.Wait {
		return s.Owner
	}
	return r.ownerAt(a.Client, a.Sent)
}
