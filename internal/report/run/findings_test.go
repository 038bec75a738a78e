package run

import (
	"strings"
	"testing"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/report/words"
	"dlock/internal/study"
	"dlock/internal/testutil/reporttest"
)

// blame makes a run with one finding about a small record in which every list has something.
func blame(f audit.Finding, fault audit.Fault) *study.Run {
	w := reporttest.PauseWorld(engine.FencingOff)
	r := w.Run("")
	r.Record.Trials[1].Last, r.Record.Trials[1].Polls = 40, 15
	r.Audit = &audit.Report{Findings: []audit.Finding{f}, Fault: fault, Writes: 2}
	r.Audit.Counts[f.Law] = 1
	return r
}

func TestEveryLawIsWorded(t *testing.T) {
	findings := map[audit.Law]audit.Finding{
		audit.Overlap:       {T: 12, End: 15, Client: 1, Other: 0, Server: 2, Index: 5, By: 0},
		audit.DoubleHold:    {T: 12, End: 15, Client: 1, Other: 0},
		audit.DoubleBelief:  {T: 12, End: 15, Client: 1, Other: 0},
		audit.StaleWrite:    {T: 16, Client: 0, Token: 1, Applied: 2, Index: 1, By: 0},
		audit.LostUpdate:    {T: 16, Client: 0, Other: 1, Index: 0, By: 1},
		audit.UnlockedWrite: {T: 16, Client: 0, Token: 1, Index: 1},
		audit.DoneTwice:     {T: 16, Client: 0, Other: 1, Index: 1, By: 0},
		audit.TokenRegress:  {T: 12, Client: 1, Token: 1, Applied: 2, Index: 1},
		audit.RefusedHolder: {T: 14, Client: 1, Token: 2, Applied: 3, Index: 0},
		audit.Unfair:        {T: 12, Client: 1, Other: 0, Index: 1},
		audit.Starvation:    {T: 40, Client: 1, Index: 1},
		audit.Deadlock:      {T: 40, Client: 1, Index: 1},
		audit.Orphan:        {T: 12, Client: 1, Index: 1},
	}
	wants := map[audit.Law]string{
		audit.Overlap:       "s3 promises itself to A in [0, 10) and to B in [12, 15)",
		audit.DoubleHold:    "a quorum is promised to A and to B at once, in [12, 15)",
		audit.DoubleBelief:  "A and B both believe that they hold the lock, in [12, 15)",
		audit.StaleWrite:    "at 16 A's token 1 is accepted after B's token 2, applied at 14",
		audit.LostUpdate:    "B's write of 14 vanishes under A's of 16, which is based on version 0",
		audit.UnlockedWrite: "A's write at 16 is accepted, though its lease ran out at 10",
		audit.DoneTwice:     "A does an effect at 16, which B did at 14",
		audit.TokenRegress:  "B's grant at 12 has token 1, which is not higher than token 2 granted before",
		audit.RefusedHolder: "B's write at 14 is refused, though B is the holder: its token 2 is lower than 3",
		audit.Unfair:        "B is granted the lock at 12, though A, which came earlier, still waits",
		audit.Starvation:    "B asks from 12 to 40 (15 times) and is never granted the lock",
		audit.Deadlock:      "B asks from 12 to 40 (15 times) and nothing that still happens would free a quorum",
		audit.Orphan:        "a quorum voted for B at 12, B never hears of it, and nobody gives it back",
	}
	signs := ""
	for _, l := range words.Laws() {
		f := findings[l]
		f.Law = l
		if want, own := wants[l]; !own {
			t.Errorf("%s has no sentence", l)
		} else if got := Tell(blame(f, audit.FaultNone)).Finding(&f); own && got != want {
			t.Errorf("%s: %s", l, got)
		}
		if words.Meaning(l) == "" {
			t.Errorf("%s has no meaning", l)
		}
		if strings.Contains(signs, l.Sign()) || len(l.Sign()) != 1 {
			t.Errorf("the sign of %s is %q", l, l.Sign())
		}
		signs += l.Sign()
		if safety := l.Kind() == audit.Safety; safety != (strings.ToUpper(l.Sign()) == l.Sign()) {
			t.Errorf("the sign %q of %s says the wrong kind", l.Sign(), l)
		}
	}
	if len(words.Gravest()) != len(words.Laws()) {
		t.Errorf("%d laws have a rank", len(words.Gravest()))
	}
}

// TestFindingsOfNothing words findings that point at nothing: a report must never be able to stop a transcript.
func TestFindingsOfNothing(t *testing.T) {
	for _, l := range words.Laws() {
		f := audit.Finding{Law: l, Client: engine.None, Other: 77, Server: engine.None, Index: 99, By: -5}
		for fault := audit.FaultNone; fault <= audit.FaultBypass; fault++ {
			r := blame(f, fault)
			if runText(t, reporttest.FileOf(r), words.Options{}) == "" || Tell(r).Verdict() == "" {
				t.Errorf("%s says nothing", l)
			}
		}
	}
}

func TestVerdict(t *testing.T) {
	onlyA := reporttest.NewWorld("A", "B")
	onlyA.Acquire(0, "A", 10, 0).At(1, "A", engine.Read, nil).Appends(2, "A", "A").At(3, "A", engine.Release, nil)
	alone := reporttest.PauseWorld(engine.FencingOff)
	alone.P.Roots = alone.P.Roots[:5] // A without B
	snapshot := reporttest.NewWorld("A", "B")
	snapshot.Acquire(0, "A", 14, 0).At(1, "A", engine.Read, nil).Pause(2, "A", 14)
	snapshot.Acquire(14, "B", 10, 0).At(15, "B", engine.Read, nil).Appends(16, "A", "A").Appends(16, "B", "B")
	forever := reporttest.NewWorld("A", "B")
	forever.P.Settings.Horizon = 20
	forever.Acquire(0, "A", engine.Forever, 0).At(1, "A", engine.Crash, nil).Acquire(2, "B", 10, 1)
	wiped := reporttest.NewWorld("A", "B")
	wiped.P.Settings.Servers, wiped.P.Settings.Quorum = 1, 1
	wiped.P.ServerIDs = []int32{0}
	one := func(s *engine.Step) {
		s.Client, s.Servers, s.Restart = engine.None, engine.Span{Lo: 0, Hi: 1}, engine.RestartEmpty
	}
	wiped.Acquire(0, "A", 10, 0).At(2, "", engine.ServerCrash, one).At(3, "", engine.ServerRestart, one).Acquire(4, "B", 10, 0)

	for name, c := range map[string]struct {
		world *reporttest.World
		want  []string
	}{
		"alone":    {onlyA, []string{`The final value is "A", from the one write that was accepted.`}},
		"unfenced": {reporttest.PauseWorld(engine.FencingOff), []string{`The final value is "A". A's lease ran out at 10 while A was paused. B got the lock and wrote at 14. At 16 A still believed that it held the lock and wrote over B's work: its value comes from its read at 1.`, "The lock is not at fault: no server promised itself to two clients at once.", "The fault is the resource's: it accepted token 1 after token 2"}},
		"fenced":   {reporttest.PauseWorld(engine.FencingOn), []string{`The final value is "B"`, "the resource refused A's write, because its token 1 is lower than token 2", "No finished work is lost.", "The lock is not at fault"}},
		"bypass":   {alone, []string{"at 16 A wrote without holding the lock: its lease ran out at 10", "nobody else had been granted the lock"}},
		"snapshot": {snapshot, []string{"A's write at 16 is lost: B appended to the copy of its read at 15", "No write was stale.", "guard version"}},
		"deadlock": {forever, []string{"Deadlock: B waits for the lock for ever, from 2 on", "A crashed at 1"}},
		"lock":     {wiped, []string{"The fault is the lock's", "s1 forgot A's lease when it came up at 3"}},
	} {
		r := c.world.Run("")
		r.Remedies = r.FindRemedies()
		got := Tell(r).account()
		for _, want := range c.want {
			if !strings.Contains(got, want) {
				t.Errorf("%s: no %q in\n%s", name, want, got)
			}
		}
	}
	limited := reporttest.PauseRun("", engine.FencingOff)
	for l, want := range map[engine.LimitKind]string{engine.LimitRequests: "requests", engine.LimitEvents: "work", engine.LimitTicks: "tick", engine.LimitValue: "size"} {
		limited.Record.Limit = l
		if got := Tell(limited).account(); !strings.Contains(got, "limit ") || !strings.Contains(got, want) {
			t.Errorf("limit %d: %s", l, got)
		}
	}
}

// A finding in a transcript and in JSON names its ticks, its cause and the lines of the steps that it is about.
func TestFindingsNameCauseAndLines(t *testing.T) {
	for _, c := range []struct {
		law          audit.Law
		source, want string
	}{
		{audit.Overlap, "servers 1\nat 0 A acquire ttl 9\nat 1 s1 restart empty\nat 2 B acquire ttl 9\n",
			"s1 promises itself to A in [0, 9) and to B in [2, 11) (s1 forgot A's lease when it came up at 1; lines 2 and 4)"},
		{audit.DoubleHold, "servers 1\nat 0 A acquire ttl 9\nat 1 s1 revoke\nat 2 B acquire ttl 9\n",
			"a quorum is promised to A and to B at once, in [2, 9) (A's lease was revoked by force at 1; lines 2 and 4)"},
		{audit.DoubleHold, "servers 3\nquorum 1\nat 0 A acquire ttl 9 on s1\nat 2 B acquire ttl 9 on s2\n",
			"a quorum is promised to A and to B at once, in [2, 9), because 1 of 3 votes are no majority (lines 3 and 4)"},
		{audit.DoubleBelief, "at 0 A acquire ttl 9\nat 9 B acquire ttl 9\n",
			"A and B both believe that they hold the lock, in [9, …), though A's lease ran out at 9; A never releases, so it believes to the end (lines 1 and 2)"},
		{audit.StaleWrite, "at 0 A acquire ttl 9\nat 9 B acquire ttl 9\nat 10 B write \"b\"\nat 11 A write \"a\"\n",
			"at 11 A's token 1 is accepted after B's token 2, applied at 10, though A's lease ran out at 9 (lines 3 and 4)"},
		{audit.LostUpdate, "at 0 A acquire ttl 9\nat 1 A read\nat 2 A append \"x\" reply lost\nat 3 A append \"y\"\n",
			"A's write of 2 vanishes under A's of 3, which is based on version 0, read at 1 (lines 3 and 4)"},
		{audit.UnlockedWrite, "at 0 A acquire ttl 9\nat 9 A write \"a\"\n",
			"A's write at 9 is accepted, though its lease ran out at 9 (lines 1 and 2)"},
		{audit.TokenRegress, "servers 1\nat 0 A acquire ttl 1\nat 1 s1 restart wiped\nat 2 B acquire ttl 1\n",
			"B's grant at 2 has token 1, which is not higher than token 1 granted before, since s1 came up at 1 without its token counter (lines 2 and 4)"},
		{audit.RefusedHolder, "servers 1\nfencing on\nat 0 A acquire ttl 1\nat 1 A acquire ttl 1\nat 1 A write \"a\"\nat 2 s1 restart wiped\nat 3 B acquire ttl 1\nat 3 B write \"b\"\n",
			"B's write at 3 is refused, though B is the holder: its token 1 is lower than 2, applied at 1 (lines 7 and 8)"},
		{audit.Starvation, "horizon 4\nat 0 A acquire ttl 9\nat 2 B acquire ttl 9 retry every 1\n",
			"B asks from 2 to 4 (3 times) and is never granted the lock: A has s1..s5 (line 3)"},
		{audit.Deadlock, "horizon 4\nat 0 A acquire ttl none\nat 2 B acquire ttl 9 retry every 1\n",
			"B asks from 2 to 4 (3 times) and nothing that still happens would free a quorum: A has s1..s5 (line 3)"},
		{audit.Orphan, "at 0 A acquire ttl 9 reply +2\nat 1 A crash\n",
			"a quorum voted for A at 0, A never hears of it, and nobody gives it back: it crashes at 1 (line 1)"},
		{audit.Orphan, "handback off\nat 0 A acquire ttl 9 reply lost from s1..s4\n",
			"a quorum voted for A at 0, A never hears of it, and nobody gives it back: the answers of s1..s4 are lost (line 2)"},
	} {
		r := reporttest.Studied(t, c.source).Items[0].Run
		tell := Tell(r)
		f := tell.First(c.law)
		if f == nil {
			t.Errorf("%s is not broken", c.law)
			continue
		}
		if got := tell.whole(f); got != c.want {
			t.Errorf("%s: %s", c.law, got)
		}
	}
}
