package run

import (
	"math"
	"slices"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/report/words"
	"dlock/internal/study"
	"dlock/internal/trace/facts"
)

// because says in a clause what led to a finding, "" where the finding says so itself or where it is not known. It looks one
// step back; `dlock why` goes back further.
func (t *Teller) because(f *audit.Finding) string {
	clause, aside := t.cause(f)
	if aside != "" {
		return " (" + aside + ")"
	}
	return clause
}

// cause returns either a clause that continues the finding's sentence, or an aside to put in parentheses.
func (t *Teller) cause(f *audit.Finding) (clause, aside string) {
	if t.Real != nil && f.Law != audit.LostUpdate {
		return "", "" // the cause lies in the servers' state
	}
	switch f.Law {
	case audit.Overlap:
		return "", t.ofOverlap(f)
	case audit.DoubleHold:
		if o := t.OverlapOf(f); o != nil {
			return "", t.ofOverlap(o)
		}
		return words.Prefixed(", because ", t.tooFewVotes(f)), ""
	case audit.DoubleBelief:
		for _, c := range [...]int32{f.Client, f.Other} {
			if b := t.Assumed(c, engine.Moment{Tick: f.T + 1}); b != nil {
				return "; " + t.Client(c) + " believes it without a grant since " + t.Tick(b.Start.Tick), ""
			}
		}
		for _, c := range [...]int32{f.Other, f.Client} {
			if c >= 0 && int(c) < len(t.Record.Program.Clients) && !t.Audit.Holds(c, f.T) {
				return words.Prefixed(", though ", t.ofClient(c, f.T, math.MaxInt64)) + words.Prefixed("; ", t.forgotRelease(c, f.T)), ""
			}
		}
		if o := t.OverlapOf(f); o != nil {
			return "", t.ofOverlap(o)
		}
	case audit.StaleWrite:
		if w := t.UnlockedWrite(f.Index); w != nil {
			return words.Prefixed(", though ", t.ofClient(w.Client, w.Applied.Tick, w.Token)), ""
		}
	case audit.DoneTwice:
		return t.whyAgain(f), ""
	case audit.LostUpdate:
		w := facts.At(t.Record.Writes, f.By)
		if w == nil {
			return "", ""
		}
		if r := t.LastRead(w); r != nil {
			return ", read at " + t.Tick(r.Applied.Tick), ""
		}
		if w.Base == 0 {
			return ", since it had read nothing", ""
		}
		return ", its own write", ""
	case audit.TokenRegress:
		return t.wiped(f), ""
	case audit.RefusedHolder:
		if facts.At(t.Record.Writes, f.Index) == nil || f.Applied <= f.Token {
			return "", ""
		}
		if when, ok := t.Applied(f.Index, f.Applied); ok {
			return ", applied at " + t.Tick(when), ""
		}
	case audit.Starvation, audit.Deadlock:
		return t.lastRefusal(f) + t.takenSince(f), ""
	case audit.Orphan:
		return t.neverHeard(f), ""
	}
	return "", ""
}

// ofDoubleHold says how the lock came to let two clients in.
func (t *Teller) ofDoubleHold(f *audit.Finding) string {
	if o := t.OverlapOf(f); o != nil {
		return t.ofOverlap(o)
	}
	return t.tooFewVotes(f)
}

// tooFewVotes explains a double hold by quorums that need not share a server, or returns "".
func (t *Teller) tooFewVotes(f *audit.Finding) string {
	for i := range t.Record.Attempts {
		a := &t.Record.Attempts[i]
		if a.Need > 0 && int(a.Need) < t.Settings().Quorum && a.Cast.Tick <= f.T && (a.Client == f.Client || a.Client == f.Other) {
			return t.Client(a.Client) + " counted to " + words.Number(a.Need) + " of " + words.Number(t.Settings().Servers) + " votes"
		}
	}
	if set := t.Settings(); set.Permits > 1 && set.Quorum*(set.Permits+1) <= set.Servers*set.Permits {
		return words.Number(set.Quorum) + " of " + words.Number(set.Servers) + " votes are too few for " + words.Count(set.Permits, "permit")
	}
	if 2*t.Settings().Quorum > t.Settings().Servers {
		return "" // any two quorums share a server; its overlap is beyond those that are listed
	}
	return words.Number(t.Settings().Quorum) + " of " + words.Number(t.Settings().Servers) + " votes are no majority"
}

// freer names the client whose release freed another's lease.
func (t *Teller) freer(l *engine.Lease) string {
	if a := t.EndedBy(l); a != nil {
		return t.Client(a.Client) + "'s release"
	}
	return "another client"
}

// ofOverlap says how the first lease of an overlap came to an end too early for its client.
func (t *Teller) ofOverlap(f *audit.Finding) string {
	if q := facts.At(t.Record.Promises, f.Index); q != nil && !slices.ContainsFunc(t.Record.Leases, func(l engine.Lease) bool { return l.Promise == f.Index }) {
		if t.LetInAgain(q) {
			return "at " + t.Tick(q.Start.Tick) + " " + t.Client(q.Client) + ", which asks under the owner id of that lease, was let into it"
		}
		if t.Settings().OwnerCheck {
			return t.Client(q.Client) + " asks under the owner id of that lease"
		}
		return "at " + t.Tick(q.Start.Tick) + " " + t.Client(q.Client) + " renewed a lease that was not its own, and " + words.Server(f.Server) +
			" did not check the owner"
	}
	for i := range t.Record.Leases {
		l := &t.Record.Leases[i]
		if l.Promise != f.By {
			continue
		}
		where, when, lease := words.Server(l.Server), t.Tick(l.End.Tick), t.Client(l.Client)+"'s lease"
		switch l.Ended {
		case engine.ByRestart:
			return where + " forgot " + lease + " when it came up at " + when
		case engine.ByRevoke:
			return lease + " was revoked by force at " + when
		case engine.BySteal:
			return lease + " was stolen at " + when
		case engine.ByTakeover:
			return "at " + when + " " + t.taker(l) + " judged " + lease + " to be over"
		case engine.ByRelease:
			if a := t.EndedBy(l); a != nil && a.Verb == engine.Disconnect {
				return "at " + when + " " + t.Client(a.Client) + " closed the session of " + lease
			}
			if other := t.Releaser(l); other != engine.None {
				return "at " + when + " " + t.Client(other) + ", which shares the owner id of " + lease + ", released it"
			}
		case engine.ByOther:
			return "at " + when + " " + t.freer(l) + " freed " + lease + ", and " + where + " did not check the owner"
		case engine.RanOut:
			if p := facts.At(t.Record.Promises, f.By); p != nil && l.End.Before(p.End) {
				return "by " + where + "'s own clock " + lease + " was over at " + when
			}
		}
	}
	return ""
}

// taker names who took over a lease, with its clock if that ran ahead: so it judged too early.
func (t *Teller) taker(l *engine.Lease) string {
	for i := range t.Record.Leases {
		n := &t.Record.Leases[i]
		if n.Server != l.Server || n.Start != l.End || n.Attempt == engine.None {
			continue
		}
		if clock := t.ranAhead(n.Client, l); clock != "" {
			return t.Client(n.Client) + ", " + clock + ","
		}
	}
	return "the next asker"
}

// ranAhead says how the clock of a client got ahead of the world before a lease was taken over, "" if it did not. With judge observed only
// what happened during the lease counts, since the client measures a stretch.
func (t *Teller) ranAhead(client int32, l *engine.Lease) string {
	rate, ahead := engine.Rate{}, ""
	for i := range t.Record.Faults {
		f := &t.Record.Faults[i]
		if f.Kind != engine.FaultClock || f.Client != client || f.Server != engine.None || !f.Start.Before(l.End) {
			continue
		}
		if f.Rate != (engine.Rate{}) {
			rate = f.Rate
		} else if f.By > 0 && (t.Settings().Judge != engine.JudgeObserved || l.Start.Before(f.Start)) {
			ahead = "whose clock had jumped ahead by " + t.Tick(f.By) + " at " + t.Tick(f.Start.Tick)
		}
	}
	if rate.Ticks > rate.Per {
		return "whose clock runs at rate " + rate.String()
	}
	return ahead
}

// ofClient says how a client lost the lock, with its name in the sentence.
func (t *Teller) ofClient(client int32, when engine.Tick, token int64) string {
	why, end := t.holdEnd(t.named(client), client, when, token)
	if why == "" || end == engine.Forever {
		return ""
	}
	return why
}

// mention is how a clause refers to a client: as its subject, and as a possessive.
type mention struct{ it, its string }

var pronoun = mention{"it", "its"}

func (t *Teller) named(client int32) mention {
	return mention{t.Client(client), t.Client(client) + "'s"}
}

// forgotRelease says of a client that believes to the end, although it lives, that it never released.
func (t *Teller) forgotRelease(client int32, when engine.Tick) string {
	for _, i := range facts.Places(t.Beliefs, client) {
		if b := &t.Record.Beliefs[i]; b.Start.Tick <= when && b.End.Tick == engine.Forever {
			return t.Client(client) + " never releases, so it believes to the end"
		}
	}
	return ""
}

// Forgotten says who never releases, of a run in which two clients believe at once; "" if that is not why, or without a run.
func Forgotten(r *study.Run) string {
	if r == nil {
		return ""
	}
	t := Tell(r)
	f := t.First(audit.DoubleBelief)
	if f == nil {
		return ""
	}
	for _, c := range [...]int32{f.Other, f.Client} {
		if c >= 0 && !t.Audit.Holds(c, f.T) {
			if why := t.forgotRelease(c, f.T); why != "" {
				return why
			}
		}
	}
	return ""
}

// wiped names the last restart before a grant at which a server forgot its counter.
func (t *Teller) wiped(f *audit.Finding) string {
	g := facts.At(t.Record.Grants, f.Index)
	if g == nil || t.Settings().Tokens != engine.TokensCounters {
		return ""
	}
	for i := len(t.Record.Faults) - 1; i >= 0; i-- {
		x := &t.Record.Faults[i]
		if x.Kind == engine.FaultServerCrash && x.Restart == engine.RestartWiped && x.End.Before(g.Cast) {
			return ", since " + words.Server(x.Server) + " came up at " + t.Tick(x.End.Tick) + " without its token counter"
		}
	}
	return ""
}

// lastRefusal says who had which servers when a client was refused for the last time.
func (t *Teller) lastRefusal(f *audit.Finding) string {
	for i := len(t.Record.Attempts) - 1; i >= 0; i-- {
		a := &t.Record.Attempts[i]
		if a.Trial == f.Index && facts.Failed(a) {
			return words.Prefixed(": ", t.refusal(a, int32(i)))
		}
	}
	return ""
}

// neverHeard says why the client of an orphaned attempt never heard of it.
func (t *Teller) neverHeard(f *audit.Finding) string {
	a := facts.At(t.Record.Attempts, f.Index)
	if a == nil || a.Outcome == engine.Granted {
		return ""
	}
	for i := range t.Record.Faults {
		if x := &t.Record.Faults[i]; x.Kind == engine.FaultClientCrash && x.Client == a.Client && x.Start.Before(a.Decided) {
			return ": it crashes at " + t.Tick(x.Start.Tick)
		}
	}
	var lost []int32
	for _, v := range t.Votes[f.Index] {
		if v := &t.Record.Votes[v]; v.Kind != engine.VoteNo && v.Kind != engine.VoteNothing && v.Lost {
			lost = append(lost, v.Server)
		}
	}
	if len(lost) == 0 {
		return ""
	}
	slices.Sort(lost)
	return ": the answers of " + words.ServerList(lost) + " are lost"
}

// whole is a finding with its cause and the lines of the file that it is about.
func (t *Teller) whole(f *audit.Finding) string {
	var named []string
	for _, l := range t.LinesOf(f) {
		if name := words.PlaceOf(t.Record.Program, l).String(); !slices.Contains(named, name) {
			named = append(named, name)
		}
	}
	if len(named) == 0 {
		return t.Finding(f) + t.because(f)
	}
	clause, aside := t.cause(f)
	where := words.Plural(len(named), "line ", "lines ") + words.List(named, "and")
	return t.Finding(f) + clause + " (" + words.Join([]string{aside, where}, "; ") + ")"
}
