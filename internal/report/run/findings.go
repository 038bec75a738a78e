package run

import (
	"slices"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/report/words"
	"dlock/internal/trace/facts"
)

// Finding says in one sentence how a law was broken: when, by whom, and what was there before. Of two clients the one
// that was there first comes first. It has no full stop.
func (t *Teller) Finding(f *audit.Finding) string {
	if s := t.realFinding(f); s != "" {
		return s
	}
	who, other := t.Client(f.Client), t.Client(f.Other)
	switch f.Law {
	case audit.Overlap:
		p, q := facts.At(t.Record.Promises, f.By), facts.At(t.Record.Promises, f.Index)
		if p == nil || q == nil {
			return words.Server(f.Server) + " promises itself to two clients " + t.During(f.T, f.End)
		}
		return words.Server(f.Server) + " promises itself to " + t.Client(p.Client) + " " + t.During(p.Start.Tick, p.End.Tick) +
			" and to " + t.Client(q.Client) + " " + t.During(q.Start.Tick, q.End.Tick) + t.beyond(f)
	case audit.DoubleHold:
		return "a quorum is promised to " + other + " and to " + who + " at once, " + t.During(f.T, f.End) + t.beyond(f)
	case audit.DoubleBelief:
		return other + " and " + who + " both believe that they hold the lock, " + t.During(f.T, f.End) + t.beyond(f)
	case audit.StaleWrite:
		return "at " + t.Tick(f.T) + " " + who + "'s token " + words.Number(f.Token) + " is accepted after " + t.earlier(f)
	case audit.LostUpdate:
		return t.vanished(f)
	case audit.DoneTwice:
		return t.doneAgain(f)
	case audit.UnlockedWrite:
		why := t.lostHold(f.Client, f.T, f.Token)
		if why == "" {
			why = who + " is not the holder"
		}
		if w := facts.At(t.Record.Writes, f.Index); w != nil && w.Verb == engine.Do {
			return t.deed(w) + " is done at " + t.Tick(f.T) + ", though " + why
		}
		return who + "'s write at " + t.Tick(f.T) + " is accepted, though " + why
	case audit.TokenRegress:
		return who + "'s grant at " + t.Tick(f.T) + " has token " + words.Number(f.Token) + ", which is not higher than token " +
			words.Number(f.Applied) + " granted before"
	case audit.RefusedHolder:
		s := who + "'s write"
		if w := facts.At(t.Record.Writes, f.Index); w != nil {
			s = t.deed(w)
		}
		s += " at " + t.Tick(f.T) + " is refused, though " + who + " is the holder: its token " + words.Number(f.Token)
		if f.Applied == f.Token {
			return s + " was already used"
		}
		return s + " is lower than " + words.Number(f.Applied)
	case audit.Unfair:
		return who + " is granted the lock at " + t.Tick(f.T) + ", though " + other + ", which came earlier, still waits"
	case audit.Starvation, audit.Deadlock:
		return t.stillAsking(f)
	case audit.Orphan:
		return t.orphaned(f)
	}
	if e := facts.At(t.Record.Events, f.Index); e != nil {
		return who + "'s " + e.Verb.String() + " at " + t.Tick(f.T) + ": " + words.Meaning(f.Law)
	}
	return words.Meaning(f.Law)
}

// beyond says of a lock with permits who has it, or believes so, beside the pair of a finding: together they are too many.
func (t *Teller) beyond(f *audit.Finding) string {
	n := t.Settings().Permits
	if n <= 1 {
		return ""
	}
	var with []string
	for c := range int32(len(t.Record.Program.Clients)) {
		if c == f.Client || c == f.Other {
			continue
		}
		there := slices.ContainsFunc(t.Record.Promises, func(p engine.Promise) bool {
			return p.Client == c && (f.Law == audit.DoubleHold || p.Server == f.Server) && p.Start.Tick <= f.T && f.T < p.End.Tick
		})
		if f.Law == audit.DoubleBelief {
			there = slices.ContainsFunc(t.Record.Beliefs, func(b engine.Belief) bool {
				return b.Client == c && b.Start.Tick <= f.T && f.T < b.End.Tick
			})
		}
		if there {
			with = append(with, t.Client(c))
		}
	}
	if len(with) == 0 || len(with) > 5 {
		return ", beyond " + words.Count(n, "permit")
	}
	return ", with " + words.List(with, "and") + " beyond " + words.Count(n, "permit")
}

// earlier names the write that had the higher token.
func (t *Teller) earlier(f *audit.Finding) string {
	w, token := facts.At(t.Record.Writes, f.By), "token "+words.Number(f.Applied)
	if w == nil {
		return token
	}
	who := t.Client(w.Client) + "'s "
	if w.Client == f.Client {
		who = "its own "
	}
	return who + token + ", applied at " + t.Tick(w.Applied.Tick)
}

func (t *Teller) vanished(f *audit.Finding) string {
	lost, by := facts.At(t.Record.Writes, f.Index), facts.At(t.Record.Writes, f.By)
	if lost == nil || by == nil {
		return t.Client(f.Other) + "'s write vanishes"
	}
	return t.Client(lost.Client) + "'s write of " + t.Tick(lost.Applied.Tick) + " vanishes under " + t.Client(by.Client) + "'s of " +
		t.Tick(by.Applied.Tick) + ", which is based on version " + words.Number(by.Base)
}

func (t *Teller) stillAsking(f *audit.Finding) string {
	who := t.Client(f.Client)
	tr := facts.At(t.Record.Trials, f.Index)
	if tr == nil {
		return who + " still asks at " + t.Tick(f.T)
	}
	if other := t.inTheWay(f.Index); other != "" {
		if slices.ContainsFunc(t.Record.Attempts, func(a engine.Attempt) bool { return a.Trial == f.Index }) {
			return who + " waits for " + other + " and so never keeps " + t.Lock()
		}
		return who + " waits for " + other + " and so never asks for " + t.Lock()
	}
	s := who + " asks from " + t.Tick(tr.First) + " to " + t.Tick(tr.Last) + " (" + words.Count(tr.Polls, "time") + ") "
	if tr.Polls == 1 {
		s = who + " asks at " + t.Tick(tr.First) + " "
	}
	if t.Step(tr.Step).Wait {
		s = who + " waits from " + t.Tick(tr.First) + " "
	}
	if f.Law == audit.Deadlock {
		return s + "and nothing that still happens would free a quorum"
	}
	return s + "and is never granted the lock"
}

// lostHold says why a client that writes at a tick no longer holds the lock, or never did.
func (t *Teller) lostHold(client int32, when engine.Tick, token int64) string {
	why, _ := t.holdEnd(pronoun, client, when, token)
	return why
}

// holdEnd says how the hold ended that a write at a tick leans on, and when; the tick is Forever if nothing is known.
func (t *Teller) holdEnd(who mention, client int32, when engine.Tick, token int64) (string, engine.Tick) {
	if t.Real != nil {
		return "", engine.Forever
	}
	if t.Shares(client, when) {
		return who.it + " only shares the lock", engine.Forever
	}
	l := t.LossOf(client, when, token)
	switch {
	case !l.Granted && t.GrantedLater(client, when):
		if l.Voted {
			return who.it + " had not yet heard that it was granted the lock", engine.Forever
		}
		return who.it + " was not yet granted the lock", engine.Forever
	case l.Voted:
		return who.it + " never heard that it was granted the lock", engine.Forever
	case !l.Granted:
		return who.it + " was never granted the lock", engine.Forever
	case l.Lease == nil:
		return "", engine.Forever
	}
	var why string
	where := words.ServerList(l.Servers)
	on := words.Prefixed(" on ", where)
	switch l.Lease.Ended {
	case engine.RanOut:
		if l.Lease.Session != 0 {
			return t.sessionRanOut(who, l.Lease), l.Lease.End.Tick
		}
		why = who.its + " lease" + on + " ran out"
	case engine.ByRelease:
		why = who.it + " had released the lock"
		if a := t.EndedBy(l.Lease); a != nil && a.Verb == engine.Disconnect && a.Client != client {
			why = t.Client(a.Client) + " closed " + who.its + " session"
		} else if l.Releaser != engine.None {
			why = t.Client(l.Releaser) + ", which shares " + who.its + " owner id, released the lock"
		}
	case engine.ByCrash:
		why = "a crash closed " + who.its + " connection"
	case engine.ByRevoke:
		why = who.its + " lease" + on + " was revoked"
	case engine.ByRestart:
		if where == "" {
			where = "the servers"
		}
		why = where + " forgot " + who.its + " lease"
	case engine.BySteal:
		why = who.its + " lease" + on + " was stolen"
	case engine.ByTakeover:
		why = who.its + " lease" + on + " was taken over"
	case engine.ByOther:
		why = t.freer(l.Lease) + " freed " + who.its + " lease" + on
	default:
		return "", engine.Forever
	}
	return why + " at " + t.Tick(l.Lease.End.Tick), l.Lease.End.Tick
}

// neverRead says that the client of a write had not read, with "never" only if it does not read later either.
func (t *Teller) neverRead(w *engine.WriteOp) string {
	if slices.ContainsFunc(t.Record.Reads, func(r engine.ReadOp) bool {
		return r.Client == w.Client && r.Heard != engine.Forever && (w.Sent.Before(r.Sent) || w.Sent.Tick < r.Heard)
	}) {
		return "had not yet read"
	}
	return "never read"
}

// takenSince names who took the lock after the last poll of a deadlocked client, since the last refusal names an earlier holder.
func (t *Teller) takenSince(f *audit.Finding) string {
	tr := facts.At(t.Record.Trials, f.Index)
	if f.Law != audit.Deadlock || tr == nil {
		return ""
	}
	for _, g := range slices.Backward(t.Record.Grants) {
		if !g.Again && tr.Ended.Before(g.Cast) {
			return "; after that, " + t.Client(g.Client) + " takes the lock at " + t.Tick(g.Cast.Tick)
		}
	}
	return ""
}
