package why_test

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"testing"

	"dlock/audit"
	"dlock/dsl"
	"dlock/engine"
	"dlock/internal/analysis/why"
	"dlock/internal/study"
	"dlock/internal/testutil/effort"
	"dlock/internal/testutil/randprog"
)

func explain(ctx context.Context, run *study.Run, only ...audit.Law) ([]why.Answer, error) {
	r, err := (&why.Search{Only: only, At: why.Anywhen}).Explain(ctx, run)
	return r.Answers, err
}

func runOf(t *testing.T, file, name string) *study.Run {
	t.Helper()
	path := filepath.Join("..", "..", "..", "scenarios", file)
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	script, ds := dsl.Parse(path, text)
	if ds.HasErrors() {
		t.Fatalf("%s: %+v", file, ds)
	}
	st, ds := study.New(script, nil)
	if ds.HasErrors() {
		t.Fatalf("%s: %+v", file, ds)
	}
	got, err := st.Do(t.Context(), study.Options{Runs: []string{name}})
	if err != nil {
		t.Fatal(err)
	}
	return got.Items[0].Run
}

// What keeps a law in a schedule that is known, and the ticks of the chain that led to the breach.
func TestKnownCauses(t *testing.T) {
	for _, tc := range []struct {
		file, run string
		law       audit.Law
		ticks     []engine.Tick
		helps     []why.ChangeKind // and breaks no other law
	}{
		{"pause.dlk", "unfenced", audit.StaleWrite, []engine.Tick{0, 1, 2, 10, 12, 13, 14, 16}, []why.ChangeKind{
			"fencing", "leases", "lock-delay", "guard version", "guard lock", "guard before", why.IfValid,
			"fence-at", "fence-at", "guard version", why.LongerTTL}},
		{"incidents/two-active-nodes.dlk", "fencing on, tokens compared on writes", audit.LostUpdate, []engine.Tick{0, 9, 10, 10, 11, 12, 13},
			[]why.ChangeKind{"fence-at", "fence-at", "leases", "lock-delay", "guard version", "guard version", why.LongerTTL, why.Watchdog}},
		{"incidents/clock-jump.dlk", "as described", audit.Overlap, []engine.Tick{0, 2, 3},
			[]why.ChangeKind{"leases", "judge", "lock-delay", why.LongerTTL, why.RightClock}},
		{"incidents/callers-clock.dlk", "the caller's clock", audit.DoubleHold, []engine.Tick{0, 0, 1, 1},
			[]why.ChangeKind{"leases", "judge", "judge", "lock-delay", why.LongerTTL, why.RightClock}},
		{"incidents/forgetful-server.dlk", "the restart forgets", audit.Overlap, []engine.Tick{0, 1, 2, 2},
			[]why.ChangeKind{"quorum", "servers", why.KeepState}},
		{"incidents/unchecked-release.dlk", "the owner is not checked", audit.Overlap, []engine.Tick{10, 12, 12, 13},
			[]why.ChangeKind{"leases", "lock-delay", "owner-check", why.Drop, why.LongerTTL, why.Watchdog}},
		{"drift.dlk", "the clock is slow", audit.UnlockedWrite, []engine.Tick{0, 1, 2, 21, 22},
			[]why.ChangeKind{"fencing", "leases", "guard version", "guard lock", "guard before", why.RightClock,
				"fence-at", "fence-at", "guard version", why.LongerTTL, why.Watchdog, "loss-notice", "renew-deadline"}},
		{"amnesia.dlk", "it forgets", audit.LostUpdate, []engine.Tick{0, 1, 2, 2, 3, 4, 5, 6, 6},
			[]why.ChangeKind{"fence-at", "fence-at", why.KeepState, "guard version", "guard version"}},
		{"incidents/partial-hand-back.dlk", "hand back what was confirmed", audit.Orphan, []engine.Tick{0},
			[]why.ChangeKind{"handback", "quorum"}},
		{"incidents/slow-grant.dlk", "no validity test", audit.DoubleBelief, []engine.Tick{10, 11, 12}, []why.ChangeKind{"validity", "loss-notice"}},
		{"incidents/shared-identity.dlk", "the name of the host", audit.Overlap, []engine.Tick{0, 2}, []why.ChangeKind{"reentrant", why.OwnID}},
		{"incidents/reset-fence.dlk", "the counter goes with the lock", audit.RefusedHolder, []engine.Tick{3, 4, 6, 7, 8},
			[]why.ChangeKind{"tokens", why.KeepState}},
		{"incidents/orphan-node.dlk", "nothing is heard, nothing is given back", audit.Deadlock, []engine.Tick{0, 2, 202}, []why.ChangeKind{"handback", why.Ends, why.Ends, why.AddRelease}},
		{"incidents/crash-before-ttl.dlk", "two steps", audit.Deadlock, []engine.Tick{0, 0, 3, 78}, []why.ChangeKind{why.Ends, "crash-closes", why.ExitRelease}},
	} {
		t.Run(tc.file+" "+tc.law.String(), func(t *testing.T) {
			answers, err := explain(t.Context(), runOf(t, tc.file, tc.run), tc.law)
			if err != nil || len(answers) != 1 {
				t.Fatalf("%d answers, %v", len(answers), err)
			}
			var ticks []engine.Tick
			for _, l := range answers[0].Chain {
				ticks = append(ticks, l.At.Tick)
			}
			if !slices.Equal(ticks, tc.ticks) {
				t.Errorf("the chain has ticks %v, want %v", ticks, tc.ticks)
			}
			var helps []why.ChangeKind
			for _, r := range answers[0].Reruns {
				if r.Helps() && !r.Harms() {
					helps = append(helps, r.Change.Kind)
				}
			}
			slices.Sort(helps)
			slices.Sort(tc.helps)
			if !slices.Equal(helps, tc.helps) {
				t.Errorf("helps: %v, want %v", helps, tc.helps)
			}
		})
	}
}

// The smallest lock-delay that helps is named: with lease 10, stall 14 and a write of B's two ticks after its grant, B must not
// be let in before 14.
func TestSmallestLockDelay(t *testing.T) {
	answers, err := explain(t.Context(), runOf(t, "pause.dlk", "unfenced"), audit.StaleWrite)
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range answers[0].Reruns {
		if r.Change.Kind == "lock-delay" && r.Change.Settings.LockDelay != 4 {
			t.Errorf("lock-delay %d is said to help", r.Change.Settings.LockDelay)
		}
	}
}

// What kept the client from hearing of its votes is part of the chain, and a request that ends at another tick is shown with its
// new end.
func TestUnheardVotes(t *testing.T) {
	for _, tc := range []struct {
		source string
		ticks  []engine.Tick
	}{
		{"servers 3\nat 0 A acquire ttl 12 reply +3\nat 2 A crash\n", []engine.Tick{0, 2}},
		{"servers 3\nat 0 A acquire ttl 10 arrives +2 reply +3\nat 1 cut A from s1..s3\n", []engine.Tick{0, 1, 2}},
	} {
		script, ds := dsl.Parse("x", []byte(tc.source))
		if ds.HasErrors() {
			t.Fatalf("%+v", ds)
		}
		st, ds := study.New(script, nil)
		if ds.HasErrors() {
			t.Fatalf("%+v", ds)
		}
		got, err := st.Do(t.Context(), study.Options{})
		if err != nil {
			t.Fatal(err)
		}
		answers, err := explain(t.Context(), got.Items[0].Run, audit.Orphan)
		if err != nil || len(answers) != 1 {
			t.Fatalf("%d answers, %v", len(answers), err)
		}
		var ticks []engine.Tick
		for _, l := range answers[0].Chain {
			ticks = append(ticks, l.At.Tick)
		}
		if !slices.Equal(ticks, tc.ticks) {
			t.Errorf("%s: the chain has ticks %v, want %v", tc.source, ticks, tc.ticks)
		}
		for _, r := range answers[0].Reruns {
			if r.Helps() && !r.Same() && r.Shown.B == engine.None {
				t.Errorf("%s: a rerun without the finding shows no event of its own", tc.source)
			}
		}
	}
}

// answersOf explains one law of a source's one run.
func answersOf(t *testing.T, source string, law audit.Law) []why.Answer {
	t.Helper()
	script, ds := dsl.Parse("x", []byte(source))
	if ds.HasErrors() {
		t.Fatalf("%+v", ds)
	}
	st, ds := study.New(script, nil)
	if st == nil {
		t.Fatalf("%+v", ds)
	}
	got, err := st.Do(t.Context(), study.Options{})
	if err != nil {
		t.Fatal(err)
	}
	answers, err := explain(t.Context(), got.Items[0].Run, law)
	if err != nil {
		t.Fatal(err)
	}
	return answers
}

// The lines of the chain, 0 for what no line did, in order of time. What a client knew, how it got its leases, and why a lease
// stayed or a message was lost are part of it; what happened besides is not.
func TestWhatLeadsToABreach(t *testing.T) {
	for _, tc := range []struct {
		name, source string
		law          audit.Law
		lines        []int32
	}{
		{"a release that a cut loses", "at 0 A acquire ttl none\nat 1 C read\nat 2 cut A from s1..s5\nat 3 A release\nat 4 B acquire ttl 9 retry every 5\n",
			audit.Deadlock, []int32{1, 3, 4, 5, 5}},
		{"a release that never arrives", "at 0 A acquire ttl none\nat 3 A release arrives never\nat 4 B acquire ttl 9 retry every 5\n",
			audit.Starvation, []int32{1, 2, 3, 3}},
		{"a cut before the release and a crash after it", "leases off\nat 0 A acquire ttl 9\nat 1 cut A\nat 2 heal B\nat 4 A release\nat 9 A crash\nat 14 B acquire ttl 9 retry every 5\n",
			audit.Deadlock, []int32{2, 3, 5, 6, 7, 7}},
		{"a cut after the release is not why", "at 0 A acquire ttl none\nat 1 A release arrives never\nat 3 cut A\nat 4 B acquire ttl 9 retry every 5\n",
			audit.Deadlock, []int32{1, 2, 4, 4}},
		{"answers to an acquire that a cut loses", "handback confirmed\nleases off\nat 0 A acquire ttl 9 arrives +2 reply +3\nat 1 cut A from s1..s5\nat 8 B acquire ttl 9 retry every 5\n",
			audit.Deadlock, []int32{3, 4, 3, 5, 5}},
		{"one who asks is cut off", "horizon 20\nat 0 cut B from s1..s5\nat 1 cut C from resource\nat 2 C read\nat 4 B acquire ttl 9 retry every 5\nat 30 heal B\n", audit.Starvation, []int32{2, 5, 5}},
		{"servers that are down for a while", "horizon 20\nat 0 s1..s5 crash\nat 4 B acquire ttl 9 retry every 5\nat 30 s1..s5 restart\n",
			audit.Starvation, []int32{2, 3, 3}},
		{"an answer that is lost, and a check that says yes", "handback off\nat 0 A acquire ttl 9 reply lost\nat 2 A check\nat 12 A append \"A\" if checked\n",
			audit.UnlockedWrite, []int32{2, 3, 0, 4}},
		{"a check that goes stale", "at 0 A acquire ttl 9\nat 2 A read\nat 3 A check\nat 8 A check\nat 10 A append \"A\"\n",
			audit.UnlockedWrite, []int32{1, 2, 4, 0, 5}},
		{"a notice, and a write all the same", "at 0 A acquire ttl 9\nat 1 A read\nat 10 A notice\nat 11 A notice\nat 12 A append \"A\"\n",
			audit.UnlockedWrite, []int32{1, 2, 0, 3, 5}},
		{"a check that says no, and a stale write all the same",
			"at 0 A acquire ttl 5\nat 6 B acquire ttl 9\nat 7 B write \"B\"\nat 8 A check\nat 9 A write \"A\"\n",
			audit.StaleWrite, []int32{1, 0, 2, 3, 4, 5}},
		{"news of an earlier grant is not why", "at 0 A acquire ttl 2\nat 3 A check\nat 4 A acquire ttl 2\nat 9 A write \"A\"\n",
			audit.UnlockedWrite, []int32{3, 0, 4}},
		{"a check that says no after a renewal told of the lock",
			"handback off\nservers 1\nat 0 A check\nat 1 A acquire ttl 9 reply lost\nat 2 A renew ttl 3\nat 6 A check\nat 7 A write \"A\"\n",
			audit.UnlockedWrite, []int32{4, 5, 0, 6, 7}},
		{"a release, and a write all the same", "at 0 A acquire ttl 9\nat 1 A release\nat 2 A write \"A\"\n", audit.UnlockedWrite, []int32{1, 2, 3}},
		{"a waiter that left its place behind", "servers 1\nwaiting queue\nat 0 A acquire ttl 5\nat 0 B connect ttl none\nat 1 B acquire wait give up +2\nat 2 C acquire ttl 5 wait\n",
			audit.Starvation, []int32{5, 5, 6}},
		{"a client that is refused and writes", "at 0 A acquire ttl 9\nat 1 B acquire ttl 9\nat 2 B write \"B\"\n", audit.UnlockedWrite, []int32{2, 3}},
		{"a client that never asks", "at 0 A acquire ttl 9\nat 2 B write \"B\"\n", audit.UnlockedWrite, []int32{2}},
		{"a denied acquire that moves one counter", "servers 3\nat 0 C acquire ttl 1 on s1\nat 1 A acquire ttl 1 on s1 s2\nat 2 B acquire ttl 1 on s2 s3\n",
			audit.TokenRegress, []int32{2, 3, 4}},
		{"permits that all leak",
			"servers 1\npermits 2\nat 0 A acquire ttl none\nat 1 A crash\nat 2 B acquire ttl none\nat 3 B crash\nat 4 C acquire ttl 9 retry every 5\n",
			audit.Deadlock, []int32{3, 4, 5, 6, 7, 7}},
		{"a circle of two locks",
			"lock a\nlock b\nat 0 A acquire a ttl none\nat 0 C read a\nat 0 B acquire b ttl none\nat 1 A acquire b ttl 5 retry every 9\nat 1 B acquire a ttl 5 retry every 9\n",
			audit.Deadlock, []int32{3, 5, 6, 7, 6, 7}},
		{"one who waits for the first of two locks",
			"lock a\nlock b\nat 0 A acquire b ttl none\nat 0 C acquire a ttl none\nat 1 B acquire b a ttl 5 retry every 9\n",
			audit.Starvation, []int32{3, 5, 5}},
		{"a lock that is handed back, and a write all the same",
			"lock a\nlock b\nat 0 C acquire b ttl none\nat 1 A acquire a b ttl 9\nat 1 B acquire b ttl 9\nat 2 A write \"A\" to a\n",
			audit.UnlockedWrite, []int32{4, 4, 4, 6}},
		{"another lock has nothing to do with it",
			"lock a\nlock b\nat 0 A acquire a ttl 2\nat 0 A acquire b ttl 9\nat 1 A release b\nat 3 A write \"A\" to a\n",
			audit.UnlockedWrite, []int32{3, 0, 6}},
	} {
		answers := answersOf(t, tc.source, tc.law)
		if len(answers) != 1 {
			t.Errorf("%s: %v is not broken", tc.name, tc.law)
			continue
		}
		var lines []int32
		for _, l := range answers[0].Chain {
			lines = append(lines, l.Line)
		}
		if !slices.Equal(lines, tc.lines) {
			t.Errorf("%s: the chain has lines %v, want %v", tc.name, lines, tc.lines)
		}
	}
}

// features are those of Mixed, for some seeds with several locks, for some with words that an acquire can do without, and for some with sessions.
func features(seed uint64) randprog.Features {
	f := randprog.Mixed(seed)
	if seed%5 == 4 {
		f |= randprog.Locks
	}
	if seed%7 == 3 {
		f |= randprog.Walked
	}
	if seed%3 == 1 {
		f |= randprog.Sessions
	}
	return f
}

// Of any program: a write that its client sent knowing that it has no lock has in its chain what the client knew it from.
func TestTheChainHasWhatTheClientKnew(t *testing.T) {
	t.Parallel()
	knew := 0
	for seed := range uint64(effort.Of(600)) {
		rec := engine.Run(randprog.New(seed, features(seed)))
		run := &study.Run{Record: rec, Audit: audit.Judge(rec), SetsHorizon: true}
		answers, err := explain(t.Context(), run, audit.UnlockedWrite)
		if err != nil {
			t.Fatal(err)
		}
		for _, a := range answers {
			w := &rec.Writes[a.Finding.Index]
			var ended *engine.Belief // the last belief before the write
			for i := range rec.Beliefs {
				if b := &rec.Beliefs[i]; b.Client == w.Client && b.Lock == rec.Program.GuardOf(w.Of) && b.Start.Before(w.Sent) {
					ended = b
				}
			}
			if ended == nil || !ended.End.Before(w.Sent) || ended.Ended != engine.ByNotice && ended.Ended != engine.ByNo && ended.Ended != engine.ByLost &&
				ended.Ended != engine.BySession {
				continue
			}
			knew++
			if !slices.ContainsFunc(a.Chain, func(l why.Link) bool { return l.Kind == why.LinkEvent && l.At == ended.End }) {
				t.Errorf("seed %d: %s wrote at %d after it knew by %v at %d, which is not in the chain", seed, rec.Program.Clients[w.Client], w.Sent.Tick, ended.Ended, ended.End.Tick)
			}
		}
	}
	if knew == 0 {
		t.Error("no client knew")
	}
}

// One chain for all laws has each link once, in order of time, and each law's links are those of its own chain.
func TestTogetherIsTheSumOfTheAnswers(t *testing.T) {
	merged := 0
	for seed := range uint64(effort.Of(80)) {
		rec := engine.Run(randprog.New(seed, features(seed)))
		run := &study.Run{Record: rec, Audit: audit.Judge(rec), SetsHorizon: true}
		answers, err := explain(t.Context(), run)
		if err != nil {
			t.Fatal(err)
		}
		w := why.Together(answers)
		for _, a := range answers {
			var own []why.Link
			broken := 0
			for i, c := range w.Chain {
				if slices.Contains(c.Leads, a.Harm) {
					own = append(own, c.Link)
				}
				if slices.Contains(c.Breaks, a.Harm) && (len(own) == 0 || c.At.Tick > a.Finding.T && own[0].At.Tick <= a.Finding.T) {
					t.Errorf("seed %d: link %d at %d breaks %v, which is broken at %d", seed, i, c.At.Tick, a.Harm, a.Finding.T)
				}
				if slices.Contains(c.Breaks, a.Harm) {
					broken++
				}
			}
			if !slices.Equal(own, a.Chain) || broken != 1 {
				t.Errorf("seed %d: the chain of %v differs, or breaks it %d times", seed, a.Harm, broken)
			}
			for _, r := range a.Reruns {
				k := slices.IndexFunc(w.Changes, func(c why.Tried) bool { return c.Change == r.Change })
				if k < 0 && (r.Change.Kind != "lock-delay" || r.Helps()) {
					t.Errorf("seed %d: a change for %v is missing", seed, a.Harm)
				}
				if k >= 0 && slices.Contains(w.Changes[k].Undoes, a.Harm) != r.Helps() {
					t.Errorf("seed %d: %v: undone %v, the rerun says %d", seed, a.Harm, w.Changes[k].Undoes, r.Count)
				}
			}
		}
		for i := range w.Changes {
			c := &w.Changes[i]
			merged++
			// What is left out of the short table must be in it under a milder change.
			if c.Spare && !slices.ContainsFunc(w.Changes, func(o why.Tried) bool {
				return !o.Spare && !slices.ContainsFunc(c.Undoes, func(l why.Harm) bool { return !slices.Contains(o.Undoes, l) })
			}) {
				t.Errorf("seed %d: change %d is left out, and no other one undoes %v", seed, i, c.Undoes)
			}
		}
	}
	if merged == 0 {
		t.Error("no changes")
	}
}

func TestNothingToExplain(t *testing.T) {
	run := runOf(t, "incidents/stalled-watchdog.dlk", "the watchdog is healthy")
	if answers, err := explain(t.Context(), run); err != nil || len(answers) != 0 {
		t.Errorf("%d answers, %v", len(answers), err)
	}
}

func TestInterrupted(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := explain(ctx, runOf(t, "pause.dlk", "unfenced")); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v", err)
	}
}

// Of any program: every broken law is explained, by a chain of things that are in the record, in order; and a rerun is the
// program with that change and no other, whose answer can be had again.
func TestAnswersOfRandomPrograms(t *testing.T) {
	t.Parallel()
	programs := effort.Of(150)
	explained, helped := 0, 0
	for seed := range uint64(programs) {
		p := randprog.New(seed, features(seed))
		before := *p
		before.Steps, before.Roots = slices.Clone(p.Steps), slices.Clone(p.Roots)
		rec := engine.Run(p)
		run := &study.Run{Record: rec, Audit: audit.Judge(rec), SetsHorizon: true}
		changed := map[why.Change]*engine.Program{}
		search := why.Search{At: why.Anywhen, Observe: func(again *study.Run, reruns []why.Rerun) {
			if changed[reruns[0].Change] != nil {
				t.Errorf("seed %d: a change is compared twice", seed)
			}
			changed[reruns[0].Change] = again.Record.Program
		}}
		result, err := search.Explain(t.Context(), run)
		if err != nil {
			t.Fatal(err)
		}
		answers := slices.DeleteFunc(result.Answers, func(a why.Answer) bool { return a.Harm >= why.RejectedWrite })
		if !reflect.DeepEqual(before, *p) {
			t.Fatalf("seed %d: explaining changes the program", seed)
		}
		broken := 0
		for _, n := range run.Audit.Counts {
			if n > 0 {
				broken++
			}
		}
		if broken != len(answers) {
			t.Fatalf("seed %d: %d laws are broken, %d explained", seed, broken, len(answers))
		}
		for _, a := range answers {
			explained++
			if len(a.Chain) == 0 {
				t.Errorf("seed %d: %v has no chain", seed, a.Harm)
			}
			for i, l := range a.Chain {
				if i > 0 && l.At.Before(a.Chain[i-1].At) {
					t.Errorf("seed %d: the chain of %v goes back in time", seed, a.Harm)
				}
			}
			for _, r := range a.Reruns {
				if r.Helps() {
					helped++
				}
				if got := audit.Judge(engine.Run(changed[r.Change])).Counts[a.Harm]; got != r.Count {
					t.Errorf("seed %d: a rerun says %d, run again %d", seed, r.Count, got)
				}
			}
		}
	}
	if explained < programs || helped < programs {
		t.Errorf("only %d laws explained, %d changes that help", explained, helped)
	}
}
