package audit

import "dlock/engine"

// orphan: a quorum voted for an attempt whose client never heard of it, and nobody gave it back. Counted in attempts.
//
// An acquire can succeed at the server while the client never hears the reply.
// Nobody works under such a grant and nobody releases it: only its lease ends it. It is one if the votes cast were a
// quorum, those heard were not, and those that were neither handed back nor freed by a release still are.
//
// A lock in a session is one too, if its client is down and somebody else's keepalives go on: not even time ends it.
func (a *Auditor) orphan(rec *engine.Record, into *Report) {
	quorum := int32(rec.Program.Settings.Quorum)
	a.votes = cleared(a.votes, len(rec.Attempts))
	a.heard = cleared(a.heard, len(rec.Attempts))
	for i := range rec.Votes {
		v := &rec.Votes[i]
		if v.Attempt == engine.None || v.Kind != engine.VoteYes && v.Kind != engine.VoteAgain {
			continue
		}
		if v.Heard != engine.Forever {
			a.heard[v.Attempt]++
		}
		if !givenBack(v) {
			a.votes[v.Attempt]++
		}
	}
	for i := range rec.Attempts {
		t := &rec.Attempts[i]
		quorum := quorum
		if t.Need > 0 {
			quorum = t.Need
		}
		since := t.Cast
		if since.Tick == engine.Forever || a.votes[i] < quorum {
			continue
		}
		if a.heard[i] >= quorum {
			if t.Session == 0 {
				continue
			}
			if since = a.outlived(rec, int32(i), quorum); since.Tick == engine.Forever {
				continue
			}
		}
		if into.found(Orphan) {
			f := breach(Orphan, since.Tick)
			f.Line, f.Client, f.Token, f.Index = t.Line, t.Client, t.Token, int32(i)
			into.Findings = append(into.Findings, f)
		}
	}
	into.inTime(Orphan)
}

// givenBack tells whether a hand-back or a release ended the lease of a vote.
func givenBack(v *engine.Vote) bool { return v.Returned && !v.Late || v.Freed }
