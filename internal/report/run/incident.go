package run

import (
	"cmp"
	"slices"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/report/words"
	"dlock/internal/trace/facts"
)

// rank orders the passages of a verdict, so that its first sentence is the gravest incident.
type rank uint8

const (
	rankHarm  rank = iota // a job done twice, a lost update, a stale write
	rankCycle             // a detected deadlock, which can leave another client waiting for ever
	rankDeadlock
	rankTwoHolders
	rankFault // a fault that did no harm
	rankWait
	rankRoutine
	rankDetail // said only if the schedule has no result to report
)

// passage is one or more sentences: an incident and its cause.
type passage struct {
	rank rank
	text string
}

// merge joins passages by rank. The result has the rank of the first.
func merge(passages ...passage) passage {
	passages = slices.DeleteFunc(passages, func(p passage) bool { return p.text == "" })
	slices.SortStableFunc(passages, func(a, b passage) int { return cmp.Compare(a.rank, b.rank) })
	all := passage{rank: rankDetail}
	for _, p := range passages {
		all = passage{min(all.rank, p.rank), words.Join([]string{all.text, p.text}, " ")}
	}
	return all
}

// compose builds a verdict around the sentences about the data and the fault, which have a short and a long form.
func (t *Teller) compose(data, fault string) passage {
	result := passage{rankRoutine, words.Join([]string{t.effects(), data}, " ")}
	holders, pair := t.twoHolders()
	waiting := slices.DeleteFunc(t.waiting(), func(p passage) bool {
		return p.rank == rankDetail && (result.text != "" || holders.text != "") || p.text == fault
	})
	lock := t.LockFailure()
	// Whether the sentences about the two holders and about the lock would give the same cause.
	repeats := t.Audit.Fault == audit.FaultLock && facts.SamePair(pair, lock) && lock.T <= pair.T && fault != ""
	switch harm := t.Harm(); {
	case harm != nil:
		if harm.Law != audit.DoneTwice {
			result.text = words.Join([]string{data, t.effects()}, " ")
		}
		if repeats && harm.Law == audit.DoneTwice {
			fault = lockIsAtFault
		} else if repeats || t.ungranted() != "" {
			holders.text = ""
		}
		result = passage{rankHarm, words.Join([]string{result.text, holders.text, t.handedOver(harm, pair)}, " ")}
		holders.text = ""
	case repeats:
		holders.text, fault = holders.text+" "+lockIsAtFault, ""
	case t.Audit.Fault != audit.FaultNone && t.Audit.Fault != audit.FaultBypass && fault != "":
		result.rank = rankFault
	}
	result.text = words.Join([]string{result.text, fault}, " ")
	all := merge(append(waiting, holders, result)...)
	if all.text == "" && t.speaks() && (t.part == nil || !t.part.circle) {
		all.text = t.uneventful()
	}
	all.text = words.Join([]string{all.text, t.cutoff}, " ")
	return all
}

// speaks reports whether this teller describes the lock. Of several resources with one lock only the first does.
func (t *Teller) speaks() bool { return t.part == nil || t.part.speaks }

// hasStep reports whether the schedule has one of the verbs for this teller's resource.
func (t *Teller) hasStep(verbs ...engine.Verb) bool {
	steps, of := t.Record.Program.Steps, int32(0)
	if t.part != nil {
		steps, of = t.part.whole.Program.Steps, t.part.Resource
	}
	return facts.Find(steps, func(s *engine.Step) bool { return s.Of == of && slices.Contains(verbs, s.Verb) }) != nil
}

// writesValue reports whether the value is worth mentioning.
func (t *Teller) writesValue() bool {
	return t.Audit.Writes > 0 || t.hasStep(engine.Append, engine.Write)
}

// uneventful says who held the lock in a run without an incident or a result.
func (t *Teller) uneventful() string {
	if t.part != nil && (t.LetIn() != nil || t.First(audit.DoubleBelief) != nil) { // told with a resource of this lock
		return ""
	}
	var clients []int32
	for c, holds := range t.Holds {
		if len(holds) > 0 || len(t.Beliefs[c]) > 0 && t.Record.Beliefs[t.Beliefs[c][0]].By != engine.Assume {
			clients = append(clients, int32(c))
		}
	}
	if len(clients) == 0 {
		return "Nobody held " + t.Lock() + "."
	}
	if s := t.unnoticedLoss(); s != "" {
		return s
	}
	if len(clients) == 1 {
		if own := t.LeasesBy[clients[0]]; len(own) > 0 && t.RenewedForEver(&t.Record.Leases[own[len(own)-1]]) {
			return t.some(clients) + " never releases " + t.Lock() + ", and its lease is renewed for ever. Nobody else held it."
		}
		return "Only " + t.some(clients) + " held " + t.Lock() + "."
	}
	return t.some(clients) + " held " + t.Lock() + " without conflict."
}

// handedOver says how the lock passed between two clients that did one job one after the other.
func (t *Teller) handedOver(harm, pair *audit.Finding) string {
	w := facts.At(t.Record.Writes, harm.Index)
	if w == nil || harm.Law != audit.DoneTwice || harm.Client == harm.Other || facts.SamePair(harm, pair) || t.UnlockedWrite(harm.Index) != nil {
		return ""
	}
	g := t.GrantOf(w)
	if g == nil {
		return ""
	}
	b := t.LastBelief(harm.Other, g.Heard.Tick)
	if b == nil || g.Heard.Before(b.End) {
		return ""
	}
	return t.Client(harm.Client) + " got " + t.Lock() + " at " + t.Tick(g.Heard.Tick) + ", after " + t.steppedDown(b) + "."
}

// steppedDown says how and when a belief ended.
func (t *Teller) steppedDown(b *engine.Belief) string {
	how := " had stepped down at "
	switch b.Ended {
	case engine.ByRelease:
		how = " had released it at "
	case engine.ByCrash:
		how = " had crashed at "
	}
	return t.Client(b.Client) + how + t.Tick(b.End.Tick)
}

// span formats an interval that may have no end.
func (t *Teller) span(from, to engine.Tick) string {
	if to == engine.Forever {
		return "from " + t.Tick(from) + " on"
	}
	return t.During(from, to)
}
