package run

import (
	"strings"
	"testing"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/study"
	"dlock/internal/testutil/effort"
	"dlock/internal/testutil/randprog"
	"dlock/internal/testutil/reporttest"
)

// told gives the verdicts of a script's runs, one a line.
func told(t *testing.T, source string) string {
	t.Helper()
	var out []string
	for _, it := range reporttest.Studied(t, source).Items {
		it.Run.Remedies = it.Run.FindRemedies()
		out = append(out, Tell(it.Run).account())
	}
	return strings.Join(out, "\n")
}

// sameToken is a schedule in which two grants have the token 2, and the paused A writes after B.
const sameToken = `
at 0   X acquire ttl 10 on s1..s3
at 1   X release
at 2   A acquire ttl 10 on s3..s5
at 3   A read
at 4   A pause until 16
at 16  A append "A"
at 12  B acquire ttl 10 on s1 s2 s4
at 13  B read
at 14  B append "B"
at 15  B release
`

func TestVerdictsOfSchedules(t *testing.T) {
	for name, c := range map[string]struct {
		source string
		want   []string
		not    string
	}{
		"equal tokens and a fence": {"fencing on" + sameToken,
			[]string{"The fault is in the tokens", "The same schedule does no harm with tokens ordered."}, "fence-at"},
		"equal tokens and no fence": {sameToken,
			[]string{"it accepted the write of A, although B had been granted the lock since", "Its tokens do not rise"}, "The fault is in the tokens"},
		"a later grant with a lower token": {`
at 0   A acquire ttl 10 on s1..s3
at 2   A release
at 3   B acquire ttl 10 on s3..s5
at 6   B release
at 7   A acquire ttl 10 on s1..s3
at 10  A release
at 11  B acquire ttl 10 on s3..s5
at 13  B append "b"
at 14  B release
at 15  C acquire ttl 10 on s1 s2 s4
at 16  C read
at 17  C append "c"
`, []string{"At 17 C's write was accepted with token 3 after B's with token 4 of 13, although C was granted the lock later than B",
			"The fault is in the tokens", "no harm with tokens ordered"}, "wrote over"},
		"late, but with the other's work in it": {`
at 0  A acquire ttl 5
at 6  B acquire ttl 5
at 7  B append "B"
at 8  A read
at 9  A append "A"
`, []string{`The final value is "BA". A's lease ran out at 5.`, "its read at 8, which has B's work in it."}, "wrote over"},
		"a fast clock judges a lease": {`
servers 1
judge observed
at 0 B clock rate 3
at 0 A acquire ttl 9 watchdog every 6
at 1 B acquire ttl 9 retry every 1
horizon 20
`, []string{": at 4 B, whose clock runs at rate 3, judged A's lease to be over."}, "next asker"},
		"a slow clock is no reason": {`
servers 1
judge caller-ttl
at 0 C clock rate 1/2
at 0 A acquire ttl 9
at 1 C acquire ttl 3 retry every 1
horizon 20
`, []string{"the next asker judged A's lease to be over"}, "whose clock"},
		"a leaked permit": {`
servers 1
permits 2
at 0 A acquire ttl none
at 1 A crash
at 2 B acquire ttl none
at 3 C acquire ttl none retry every 1
at 5 B release
`, []string{"C waited 3 ticks for the lock, from 3 to 6. A crashed at 1 while it had a permit, which is never free again."}, "B waiting"},
		"a crash with a lease that ends": {`
at 0 A acquire ttl 9
at 1 A crash
at 9 C acquire ttl 9
`, []string{"A crashed at 1 while it had the lock, which was free again at 9."}, "waiting"},
		"a release that never arrives": {`
at 0 A acquire ttl 9
at 1 A release arrives never
at 4 C acquire ttl 9
`, []string{"C was refused the lock at 4. A's release at 1 did not free the lock, which was free again at 9."}, "crashed"},
		"a release that is under way": {`
at 0 A acquire ttl 9
at 1 A release arrives +3
at 2 C acquire ttl 9
`, []string{"A held it in [0, 4)."}, "did not free"},
		"a place that is lost with its session": {`
servers 1
waiting queue
at 0  A connect ttl 10 keepalive every 3
at 0  A acquire
at 1  B connect ttl 10 keepalive every 3
at 2  B acquire wait
at 4  B pause for 20
at 18 A release
`, []string{"B lost its place in the queue at 14, because its session was over, and never got the lock."}, ""},
		"an intruder writes while the holder works": {`
at 0  A acquire ttl 20
at 1  A read
at 2  B read
at 3  B append "B"
at 5  A append "A"
`, []string{"The fault is a write without the lock: B wrote at 3 while A held the lock (B was never granted the lock)."}, "read-modify-write"},
		"an append without a read": {`
at 0  A acquire ttl 5
at 1  A append "a"
at 2  A release
at 3  B acquire ttl 5
at 4  B append "b"
`, []string{"B never read after its grant at 3 and appended to an old copy", "read-modify-write: B never read after its grant at 3. Put a `read` between the grant and the append. The same schedule does no harm with"}, ""},
		"less than a majority": {`
quorum 2
at 0  A acquire ttl 5 on s1 s2
at 0  B acquire ttl 5 on s3 s4
`, []string{"from 0 on: 2 of 5 votes are no majority"}, "quorum is promised to A and to B at once, in [0, 5)."},
		"votes that a failed attempt kept": {`
handback off
at 0  A acquire ttl 10 on s1..s3
at 1  B acquire ttl 10
at 2  A release
at 3  C acquire ttl 10 on s3..s5
`, []string{"At 3 C was refused although nobody held the lock: B's failed attempt had not given back s4 s5."}, "The lock worked"},
		"votes of an attempt under way": {`
servers 2
at 0  A acquire ttl 10 arrives +1 at s2 reply +2
at 0  B acquire ttl 10 arrives +1 at s1 reply +2
`, []string{"At 2 A was refused although nobody held the lock: B's attempt, which failed too, was still under way and had s2."}, "had not given back"},
		"a shared owner id": {`
reentrant on
at 0  A acquire ttl 10 as "x"
at 1  B acquire ttl 10 as "x"
`, []string{"they share the owner id \"x\""}, "did not check the owner"},
		"refused while it holds the lock again": {`
at 0  A acquire ttl 5
at 5  B acquire ttl 5
at 6  B append "B"
at 10 A acquire ttl 5
at 11 A append "A" guard version
`, []string{`The final value is "B". At 11 the resource refused A's write, because the value had changed since A took its copy`}, "ran out"},
		"an orphan that keeps others waiting": {`
handback off
at 0  A acquire ttl none reply lost
at 1  B acquire ttl 5 retry every 5
`, []string{"Orphan: a quorum voted for A at 0", "Deadlock: B waits for the lock for ever, from 1 on"}, ""},
		"too few were asked": {`
at 0  A acquire ttl 10 on s1 s2
at 1  B acquire ttl 10
`, []string{"2 of 2 votes, 3 needed"}, "had not given back"},
		"values that replace each other": {`
at 0  A acquire ttl 10
at 1  A write "a"
at 2  A write "b"
`, []string{"The final value is \"b\", after 2 writes. A's `write` at 2 replaced what was there."}, "No write was lost"},
		"harmless, since the other was refused": {`
at 0  A acquire ttl 5
at 1  A read
at 6  B acquire ttl 10
at 7  B read
at 8  A append "A" guard version
at 9  B append "B" guard version
`, []string{"only because B's write at 9, which was computed without it, was refused (guard version)"}, "nobody"},
		"harmless, since the other had not begun": {`
at 0  A acquire ttl 5
at 6  B acquire ttl 10
at 8  A append "A"
at 9  B read
at 10 B append "B"
`, []string{"only because B, which was granted the lock at 6, had written nothing since"}, "nobody else"},
		"a fence that would be forgotten": {`
at 0  A acquire ttl 5
at 6  B acquire ttl 5
at 7  B append "B"
at 8  resource forget
at 9  A append "A"
`, []string{"and compares no tokens (fencing off)"}, "because it compares"},
		"one server of several forgets": {`
at 0  A acquire ttl 10 on s1..s3
at 2  s3 crash
at 3  s3 restart empty
at 4  A append "A"
`, []string{"at 4 A wrote without holding the lock: s3 forgot its lease at 3"}, "the servers forgot"},
		"a work that came back": {`
at 0 A write "x"
at 0 B write "y"
at 1 A append "z"
at 2 B append "w"
`, []string{`The final value is "yw". A's write at 1 is lost`}, "B's write at 0 is lost"},
		"the text of a write that vanished is there": {`
at 0 A acquire ttl 20
at 1 A append "a" reply lost
at 2 A append "a"
`, []string{`The final value is "a". A's write at 1 vanished, although its text is there`}, "is lost"},
		"overwritten and brought back": {`
at 0  A acquire ttl 5
at 6  B acquire ttl 9
at 8  B append "b"
at 10 A append "z"
at 11 B append "c"
`, []string{`The final value is "bc". A's lease ran out at 5.`, "A's write at 10 is lost, too: B's write at 11 replaced it."}, "stale, too"},
		"a token taken anew is of no grant": {`
servers 3
at 0  A acquire ttl 4
at 4  C acquire ttl 4
at 9  A renew ttl 10 recreate
at 10 A write "4"
at 30 C write "5"
`, []string{`The final value is "5". C's lease ran out at 8. A got the lock and wrote at 10.`}, "later than"},
		"let go by one that shares the owner id": {`
reentrant on
at 0 A acquire ttl 20 as "job"
at 1 B acquire ttl 20 as "job"
at 2 B release
at 3 C acquire ttl 20
at 4 A write "late"
at 5 A notice
`, nil, "it had released"},
		"renewed under a shared owner id": {`
at 0 A acquire ttl 9 as "job"
at 1 B acquire ttl 9 as "job"
at 2 B renew ttl 20
`, nil, "did not check the owner"},
		"held back before there was a check": {`
at 0 A acquire ttl 9
at 1 A append "a" if checked
at 9 A check
at 9 A append "b" if checked
`, []string{"At 9 A did not send its write, because its last check did not say yes. 1 earlier write was not sent either."}, ""},
		"taken by a renewal alone": {`
at 0 A acquire ttl 5 arrives never
at 1 A renew ttl 5 recreate
at 9 A append "a"
`, []string{"at 9 A wrote without holding the lock: its lease ran out at 6"}, "never granted"},
		"stale although its lease lives": {`
quorum 2
at 0 B acquire ttl 50 on s3 s4
at 1 B release
at 2 B acquire ttl 50 on s3 s4
at 3 A acquire ttl 50 on s1 s2
at 4 B write "b"
at 5 A write "a"
`, []string{"token 2", "2 of 5 votes are no majority"}, "later grant had"},
		"stale under a living lease of the earlier grant": {`
quorum 2
at 0 A acquire ttl 50 on s1 s2
at 0 B acquire ttl 50 on s3 s4
at 1 B release
at 2 B acquire ttl 50 on s3 s4
at 4 B write "b"
at 5 A write "a"
`, []string{"A wrote with token 1 although a higher token was in use"}, "later grant"},
		"harmless after others, who were there": {`
at 0  A acquire ttl 5
at 5  B acquire ttl 5
at 10 B append "b" if checked
at 11 B append "b"
at 12 A release
`, []string{"It did no harm: nobody else had been granted the lock since its own grant."}, "was there"},
		"a write past the lock that is written over": {`
at 0  A acquire ttl 5
at 5  B acquire ttl 5
at 6  A write "a"
at 7  B write "b"
`, []string{"at 6 A wrote without holding the lock", "B's `write` at 7 then replaced what it wrote."}, "no harm"},
		"held back without a check": {`
at 0 A acquire ttl 9
at 1 A append "a" if checked
`, []string{"because it had heard no answer to a check"}, "last check"},
	} {
		got := told(t, c.source)
		for _, want := range c.want {
			if !strings.Contains(got, want) {
				t.Errorf("%s: no %q in\n%s", name, want, got)
			}
		}
		if c.not != "" && strings.Contains(got, c.not) {
			t.Errorf("%s: %q in\n%s", name, c.not, got)
		}
	}
}

// TestVerdictsAreTrue holds every sentence of a verdict that claims something against the record, or against a rerun, over
// many random runs.
func TestVerdictsAreTrue(t *testing.T) {
	seen := map[string]int{}
	seeds := []uint64{1842, 8266, 8270, 8410, 11537} // in these a remedy works only if the horizon grows
	for seed := range uint64(max(750, effort.Of(12_000))) {
		seeds = append(seeds, seed)
	}
	for _, seed := range seeds {
		f := randprog.Mixed(seed)
		if seed%2 == 0 {
			f = randprog.Messages
		}
		if seed%5 == 0 {
			f |= randprog.Sessions
		}
		p := randprog.New(seed, f)
		rec := engine.Run(p)
		r := &study.Run{Record: rec, Audit: audit.Judge(rec), SetsHorizon: true} // the generator picks the horizon
		r.Remedies = r.FindRemedies()
		v := Tell(r).account()
		n := &r.Audit.Counts
		rerun := func(change func(p *engine.Program)) *[audit.NumLaws]int64 {
			q := *p
			q.Steps = append([]engine.Step(nil), p.Steps...)
			change(&q)
			return &audit.Judge(engine.Run(&q)).Counts
		}
		harm := func(n *[audit.NumLaws]int64) int64 {
			return n[audit.Overlap] + n[audit.DoubleHold] + n[audit.StaleWrite] + n[audit.LostUpdate] + n[audit.RefusedHolder] + n[audit.DoneTwice]
		}
		fence := func(at engine.FenceAt) func(p *engine.Program) {
			return func(p *engine.Program) {
				p.Settings.Fencing, p.Settings.FenceAt = max(p.Settings.Fencing, engine.FencingOn), at
			}
		}
		for sentence, holds := range map[string]func() bool{
			"no server promised":       func() bool { return n[audit.Overlap] == 0 },
			"The lock is not at fault": func() bool { return n[audit.Overlap]+n[audit.DoubleHold] == 0 },
			"The fault is the lock's":  func() bool { return n[audit.Overlap]+n[audit.DoubleHold] > 0 },
			"The fault is in the tok":  func() bool { return n[audit.TokenRegress] > 0 && p.Settings.Tokens == engine.TokensCounters },
			"do not rise":              func() bool { return n[audit.TokenRegress] > 0 },
			"It did no harm":           func() bool { return n[audit.StaleWrite]+n[audit.LostUpdate] == 0 && n[audit.UnlockedWrite] > 0 },
			"The data is safe":         func() bool { return r.Audit.Clean() },
			"No write was stale":       func() bool { return n[audit.StaleWrite] == 0 },
			"No write was lost":        func() bool { return nothingLost(rec) },
			"never read after its gr":  func() bool { return copyFromBeforeGrant(rec) },
			"knew that it did not ho":  func() bool { return wroteUnbelieving(rec) },
			"Livelock":                 func() bool { return r.Audit.Writes+r.Audit.Effects == 0 && len(rec.Grants) >= 3 },
			"No finished work is lost": func() bool { return nothingLost(rec) },
			"compares no tokens":       func() bool { return p.Settings.Fencing == engine.FencingOff },
			"because it compares":      func() bool { return rerun(fence(p.Settings.FenceAt))[audit.StaleWrite] == 0 },
			"with fence-at read":       func() bool { return harm(rerun(fence(engine.FenceAtRead))) == 0 },
			"read or grant":            func() bool { return harm(rerun(fence(engine.FenceAtGrant))) == 0 },
			"with tokens ordered": func() bool {
				return harm(rerun(func(p *engine.Program) { p.Settings.Tokens = engine.TokensOrdered })) == 0
			},
			"had not given back": func() bool { return p.Settings.Handback != engine.HandbackAll || f&randprog.Messages != 0 },
			"with guard once on every": func() bool {
				return harm(rerun(func(p *engine.Program) {
					for i := range p.Steps {
						if p.Steps[i].Verb == engine.Do {
							p.Steps[i].Guards |= engine.GuardOnce
						}
					}
				})) == 0
			},
			"was done twice":            func() bool { return n[audit.DoneTwice] > 0 },
			"none of them twice":        func() bool { return n[audit.DoneTwice] == 0 && r.Audit.Effects > 1 },
			"was done once":             func() bool { return r.Audit.Effects == 1 },
			"heard no answer and asked": func() bool { return n[audit.DoneTwice] > 0 },
			"with guard version on ev": func() bool {
				return harm(rerun(func(p *engine.Program) {
					for i := range p.Steps {
						if p.Steps[i].Verb == engine.Append {
							p.Steps[i].Guards |= engine.GuardVersion
						}
					}
				})) == 0
			},
		} {
			if !strings.Contains(v, sentence) {
				continue
			}
			if seen[sentence]++; !holds() {
				t.Errorf("seed %d: %q is not true in\n%s", seed, sentence, v)
			}
		}
	}
	for _, sentence := range []string{"It did no harm", "The fault is in the tok", "because it compares", "with fence-at read", "with guard version on ev", "with guard once on every", "No write was lost", "never read after its gr", "knew that it did not ho"} {
		if seen[sentence] < 2 {
			t.Errorf("%q was tried %d times", sentence, seen[sentence])
		}
	}
}

// nothingLost tells, by the versions alone, whether every accepted write is still in the value.
func nothingLost(rec *engine.Record) bool {
	for i := range rec.Writes {
		w := &rec.Writes[i]
		if w.Accepted && (w.Verb == engine.Append && w.Base != w.Version-1 || w.Verb == engine.Write && w.Version > 1) {
			return false
		}
	}
	return true
}

// copyFromBeforeGrant tells whether an append was computed without a write that had landed before its client was granted the lock.
func copyFromBeforeGrant(rec *engine.Record) bool {
	for _, w := range rec.Writes {
		for _, g := range rec.Grants {
			for _, o := range rec.Writes {
				if w.Accepted && w.Verb == engine.Append && g.Client == w.Client && g.Heard.Before(w.Sent) && o.Accepted && w.Base < o.Version && o.Applied.Before(g.Heard) {
					return true
				}
			}
		}
	}
	return false
}

// wroteUnbelieving tells whether a write was sent by a client that had believed before, and does not at its send.
func wroteUnbelieving(rec *engine.Record) bool {
	for _, w := range rec.Writes {
		once, still := false, false
		for _, b := range rec.Beliefs {
			if b.Client == w.Client && b.Start.Before(w.Sent) {
				once, still = true, still || w.Sent.Before(b.End)
			}
		}
		if once && !still {
			return true
		}
	}
	return false
}

// A finding in a verdict has its own cause, whatever else is broken before it or beside it.
func TestVerdictsNameTheCauseOfTheirFinding(t *testing.T) {
	for name, c := range map[string]struct{ source, want, not string }{
		"a revoked lease after a server that forgot": {`
servers 3
at 0   A acquire ttl 5
at 1   s1 restart empty
at 2   B acquire ttl 5 reply +1
at 20  C acquire ttl 10
at 22  s1..s3 revoke
at 23  D acquire ttl 10
`, "C and D both acted as the holder from 23 on: C's lease was revoked by force at 22", "forgot"},
		"a stale write between two clients after two others were let in": {`
servers 3
at 0   A acquire ttl 10
at 5   s1..s3 revoke
at 6   B acquire ttl 4 {
  +1  release
}
at 40  C acquire ttl 10
at 41  C read
at 42  C pause for 15
at 57  C append "c"
at 51  D acquire ttl 10 {
  +1  read
  +2  append "d"
}
`, "The lock failed too, but not where this harm was done: a quorum is promised to A and to B at once", "fault is the lock's"},
		"no majority after a server that forgot": {`
servers 4
quorum 2
at 0   A acquire ttl 5 on s1 s2
at 1   s1 restart empty
at 2   B acquire ttl 5 on s1
at 20  C acquire ttl 10 on s1 s2
at 21  D acquire ttl 10 on s3 s4
`, "C and D both acted as the holder from 21 on: 2 of 4 votes are no majority", "forgot"},
		"a server that forgot after a revoked lease": {`
servers 3
at 0   A acquire ttl 5
at 1   s1 revoke
at 2   B acquire ttl 5 reply +1
at 20  C acquire ttl 10
at 22  s1..s3 restart empty
at 23  D acquire ttl 10
`, "C and D both acted as the holder from 23 on: s1 forgot C's lease when it came up at 22", "revoked"},
		"the token that did the harm, after one that did none": {`
servers 3
fencing on
at 0   A acquire ttl 2 on s1 s2
at 2   s1..s3 restart wiped
at 3   B acquire ttl 2 on s1 s2
at 10  C acquire ttl 2 on s1 s2
at 10  C write "c"
at 12  s1..s3 restart wiped
at 13  D acquire ttl 9 on s1 s2
at 13  D write "d"
`, "(D's grant at 13 has token 1", "(B's grant"},
	} {
		r := reporttest.Studied(t, c.source).Items[0].Run
		r.Remedies = r.FindRemedies()
		for kind, got := range map[string]string{"verdict": Tell(r).Verdict(), "account": Tell(r).account()} {
			if !strings.Contains(got, c.want) {
				t.Errorf("%s, %s: no %q in\n%s", name, kind, c.want, got)
			}
			if strings.Contains(got, c.not) {
				t.Errorf("%s, %s: %q in\n%s", name, kind, c.not, got)
			}
		}
	}
}

// The short verdict tells the telling thing.
func TestShortVerdicts(t *testing.T) {
	for name, c := range map[string]struct{ source, want, not string }{
		"late": {`
at 0  A acquire ttl 5
at 1  A read
at 6  B acquire ttl 5
at 7  B append "B"
at 9  A append "A"
`, `The final value is "A": A wrote late at 9 and replaced B's write of 7. The fault is the resource's: it accepted token 1 after token 2`, ""},
		"it knew": {`
at 0  A acquire ttl 5
at 1  A read
at 6  B acquire ttl 5
at 7  B append "B"
at 8  A notice
at 9  A append "A"
`, "A knew that it did not hold the lock (notice at 8), but wrote at 9 and replaced B's write of 7", "late"},
		"told by a check": {`
at 0  A acquire ttl 5
at 6  A check
at 9  A append "A"
`, "But A knew that it did not hold the lock (its check said no at 6) and wrote at 9", ""},
		"never granted": {`
at 0  B acquire ttl 9
at 1  B append "B"
at 2  A append "A"
`, "A wrote at 2 without ever being granted the lock and replaced B's write of 1", "late"},
		"never granted, and a lost update of another write": {`
at 0  B acquire ttl 9
at 1  B write "B"
at 2  A read
at 3  A append "A"
at 4  B append "b"
`, "A's write at 3 is lost, too: B's write at 4 replaced it.", "late"},
		"the same refusal nine times": {`
fencing on
at 0  A acquire ttl 2
at 3  B acquire ttl 40
at 4  B write "B"
every 1 from 5 to 13 A write "A"
`, "the resource refused A's writes 9 times, the last at 13, because its token 1 is lower than token 2, applied at 4", ""},
		"refused for different reasons": {`
at 0  A acquire ttl 10
at 1  A read
at 2  B write "B"
every 1 from 3 to 11  A write "A" guard version
every 1 from 12 to 15 A write "A" guard lock
`, "the resource refused A's writes 13 times for different reasons; the last was refused at 15, because A did not hold the lock", ""},
		"a missing read": {`
at 0  A acquire ttl 5
at 1  A append "a"
at 2  A release
at 3  B acquire ttl 5
at 4  B append "b"
`, "B never read after its grant at 3. Put a `read` between the grant and the append.", ""},
		"a read would not have helped": {`
at 0  B acquire ttl 2
at 3  A acquire ttl 9
at 4  B append "b"
at 5  A append "a"
fence-at write
`, "A worked on an old copy", "Put a `read`"},
		"granted again and again": {`
fencing on
at 0  X acquire ttl 1 on s1 s2 s3
at 1  X acquire ttl 1 on s1 s2 s3
at 2  A acquire ttl 2 {
  +0 append "a" guard before 1
}
at 6  B acquire ttl 2 {
  +0 append "b" guard before 1
}
at 9  A acquire ttl 2 {
  +0 append "a" guard before 1
}
`, "Livelock: 3 grants were wasted, and no write was accepted.", ""},
		"refused again and again under one grant": {`
at 0  A acquire ttl 2
at 3  A acquire ttl 2
at 6  A acquire ttl 2
at 7  A append "a" guard before 1
at 7  A append "a" guard before 1
at 7  A append "a" guard before 1
`, "the resource refused A's writes 3 times", "Livelock"},
		"wasted and not wasted": {`
every 4 from 0 to 8  A acquire ttl 2 {
  +0 append "a" guard before 1
}
at 12  B acquire ttl 2 {
  +0 append "b"
}
`, "The final value is \"b\"", "Livelock"},
		"no work for the lock": {`
at 0  A acquire ttl 5
at 1  A append "a"
`, `The final value is "a", from the one write that was accepted.`, "The lock"},
		"lost on the way": {`
at 0  A acquire ttl 5
at 1  A append "a" arrives never
`, `No write landed. The final value is "", as at the start.`, "Nothing"},
	} {
		got := Tell(reporttest.Studied(t, c.source).Items[0].Run).Verdict()
		if !strings.Contains(got, c.want) {
			t.Errorf("%s: no %q in\n%s", name, c.want, got)
		}
		if c.not != "" && strings.Contains(got, c.not) {
			t.Errorf("%s: %q in\n%s", name, c.not, got)
		}
	}
}
