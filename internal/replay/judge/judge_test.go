package judge

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/replay"
	"dlock/internal/replay/adapter"
	"dlock/internal/report/run"
	"dlock/internal/report/words"
	"dlock/internal/study"
)

// clientSide simulates a program and removes what a replay cannot see.
func clientSide(p *engine.Program, tokens bool) *engine.Record {
	rec := engine.Run(p)
	rec.Votes, rec.Leases, rec.Promises, rec.Replies, rec.Places, rec.Sessions, rec.Editions, rec.Sights = nil, nil, nil, nil, nil, nil, nil, nil
	rec.Events = slices.DeleteFunc(rec.Events, func(e engine.Event) bool { return e.Background && e.Outcome == engine.Renewed })
	if !tokens {
		clear(rec.Tokens)
		for i := range rec.Writes {
			rec.Writes[i].Token = 0
		}
	}
	return rec
}

// fake is a lock that behaves like the simulation of a program, after change.
type fake struct {
	change    func(p *engine.Program) error
	refusals  []replay.Refusal
	tolerance time.Duration
}

func (f *fake) Check(*engine.Program, replay.Options) []replay.Refusal { return f.refusals }

func (f *fake) Run(_ context.Context, p *engine.Program, _ replay.Options) (*replay.Result, error) {
	changed := *p
	changed.Steps = slices.Clone(p.Steps)
	if f.change != nil {
		if err := f.change(&changed); err != nil {
			return nil, err
		}
	}
	rec := clientSide(&changed, true)
	rec.Program = p
	return &replay.Result{Record: rec, Tolerance: f.tolerance}, nil
}

func expiresEarly(p *engine.Program) error {
	p.Steps[0].TTL = 1
	return nil
}

func planOf(t *testing.T, j *Judge, text string) *Plan {
	t.Helper()
	s, ds := compile.Parse("x.dlk", []byte(text))
	if ds.HasErrors() {
		t.Fatal(ds)
	}
	plan, ds := j.Plan(s, nil, nil)
	if plan == nil {
		t.Fatal(ds)
	}
	return plan
}

func itemsOf(t *testing.T, j *Judge, text string) (items []study.Item) {
	t.Helper()
	err := j.Replay(t.Context(), []*Plan{planOf(t, j, text)}, func(_ int, f *study.File, err error) bool {
		if err != nil {
			t.Fatal(err)
		}
		items = f.Items
		return true
	})
	if err != nil {
		t.Fatal(err)
	}
	return items
}

const (
	contended = "at 0 A acquire ttl 10\nat 3 B acquire ttl 10\n"
	lateWrite = "at 0 A acquire ttl 3\nat 1 A read\nat 5 B acquire ttl 9\nat 6 B append \"B\"\nat 7 A append \"A\"\nat 8 A release\n"
)

func TestClaims(t *testing.T) {
	plain, tokens, faulty := &Judge{lock: &fake{}}, &Judge{lock: &fake{}, tokens: true}, &Judge{lock: &fake{change: expiresEarly}}
	timed := &Judge{lock: &fake{tolerance: 50 * time.Millisecond}}
	const wiped = "servers 1\nat 0 A acquire ttl 2\nat 3 s1 crash\nat 4 s1 restart wiped\nat 5 B acquire ttl 2\n"
	for _, tt := range []struct {
		judge        *Judge
		script, want string
		claims       []string
	}{
		{plain, contended, "ok", []string{"at 3 B denied", "no double-belief", "at 4 A believes", "grants 1"}},
		{plain, contended, "not judged", []string{"no double-hold", "double-hold", "clean", "no overlap", "no orphan", "no deadlock", "at 1 A holds", "at 20 nobody holds", "idle 0", "A token 1"}},
		{plain, contended, "VACUOUS", []string{"no lost-update"}},
		{faulty, contended, "FAILS", []string{"no double-hold", "clean", "at 3 B denied"}},
		{plain, lateWrite, "ok", []string{"lost-update 1", "unlocked-write", "unlocked-write >= 1"}},
		{plain, lateWrite, "not judged", []string{"no stale-write", "no token-regress", "unlocked-write 1", "unlocked-write <= 1", "unlocked-write > 1"}},
		{plain, lateWrite, "FAILS", []string{"no unlocked-write", "unlocked-write < 1", "unlocked-write 0"}},
		{tokens, lateWrite, "ok", []string{"stale-write 1", "no token-regress", "B token 2"}},
		{tokens, wiped, "FAILS", []string{"no token-regress"}},
		{plain, "at 0 A acquire ttl 9 watchdog every 3\n", "not judged", []string{"at 3 A renewed", "A never renewed"}},
		{timed, "at 1s A acquire ttl 9s\n", "ok", []string{"at 980ms A granted"}},
		{timed, "at 1s A acquire ttl 9s\n", "not judged", []string{"at 980ms A believes"}},
		{timed, "at 1s A acquire ttl 9s\n", "FAILS", []string{"at 900ms A granted", "at 900ms A believes"}},
	} {
		for _, claim := range tt.claims {
			t.Run(claim, func(t *testing.T) {
				r := itemsOf(t, tt.judge, tt.script+"expect "+claim+"\n")[0].Run
				if got, _, why := run.Judged(&r.Claims[0], words.CellName); got != tt.want {
					t.Errorf("%s (%s), want %s", got, why, tt.want)
				}
			})
		}
	}
}

func TestAFailureNeedsTwoReplays(t *testing.T) {
	for faulty, want := range []struct {
		replays              int
		failed, inconclusive bool
	}{{1, false, false}, {2, false, true}, {2, true, false}} {
		replays := 0
		lock := &fake{change: func(p *engine.Program) error {
			if replays++; replays > faulty {
				return nil
			}
			return expiresEarly(p)
		}}
		s := itemsOf(t, &Judge{lock: lock}, contended+"expect at 3 B denied\n")[0].Status()
		if replays != want.replays || s.Failed != want.failed || s.Inconclusive != want.inconclusive {
			t.Errorf("%d faulty replays: %d in all, %+v", faulty, replays, s)
		}
	}
}

func TestErrorsOfAReplay(t *testing.T) {
	failing := func(err error) *Judge { return &Judge{lock: &fake{change: func(*engine.Program) error { return err }}} }
	if s := itemsOf(t, failing(&replay.InconclusiveError{}), contended)[0].Status(); !s.Inconclusive {
		t.Errorf("an overrun: %+v", s)
	}
	late := &replay.RefusedError{Refusals: []replay.Refusal{{Word: "acquire", Line: 2, Reason: "no"}}}
	if n := itemsOf(t, failing(late), contended)[0].NotRun; n.Inconclusive || n.Reason != "line 2: `acquire`: no" {
		t.Errorf("an unsupported request: %+v", n)
	}
	var got error
	j := failing(&adapter.Error{})
	err := j.Replay(t.Context(), []*Plan{planOf(t, j, contended)}, func(_ int, _ *study.File, err error) bool { got = err; return true })
	if err != nil || !errors.As(got, new(*adapter.Error)) {
		t.Errorf("a broken adapter: %v, %v", got, err)
	}
}

func TestFirstDifference(t *testing.T) {
	got := itemsOf(t, &Judge{lock: &fake{change: expiresEarly}, profile: "redsync"}, contended+"at 5 A release\n")[0].Run.Real
	want := study.Deviation{Tick: 3, Client: "B", Line: 2, Real: "B acquire granted at 3", Model: "B acquire denied at 3"}
	if got.Model != "profile redsync" || got.Difference == nil || *got.Difference != want {
		t.Errorf("%s: %+v", got.Model, got.Difference)
	}
	if d := itemsOf(t, &Judge{lock: &fake{}, profile: "etcd"}, contended)[0].Run.Real.Difference; d != nil {
		t.Errorf("unseen keepalives count as a difference: %+v", d)
	}
}

func TestALateAnswerDoesNotHideAWrongOne(t *testing.T) {
	lock := &fake{change: func(p *engine.Program) error {
		p.Steps[0].At++
		return expiresEarly(p)
	}}
	got := itemsOf(t, &Judge{lock: lock}, contended)[0].Run.Real
	if got.Difference.Real != "A acquire granted at 1" || got.OutcomeDifference.Real != "B acquire granted at 3" {
		t.Error(run.Comparison(got))
	}
}

func TestBlocksThatAreNotRun(t *testing.T) {
	j := &Judge{lock: &fake{}, settings: map[string]string{"servers": "1", "lock-delay": "1s"}}
	items := itemsOf(t, j, contended+"run \"a\" {\n}\nrun \"b\" {\nat 1 s3 crash\n}\nsweep \"c\" over servers in 1, 3 {\n}\n")
	if s := items[0].Run.Record.Program.Settings; s.Servers != 1 || s.LockDelay != 0 {
		t.Errorf("settings: %+v", s)
	}
	if !strings.HasPrefix(items[1].NotRun.Reason, "line 6: ") || !strings.Contains(items[2].NotRun.Reason, "only simulated") {
		t.Errorf("%+v, %+v", items[1].NotRun, items[2].NotRun)
	}
	j = &Judge{lock: &fake{refusals: []replay.Refusal{{Word: "fencing", Reason: "no tokens"}}}}
	if got := planOf(t, j, contended+"fencing on\n").Refused(); len(got) != 1 || got[0].Reason != "line 3: `fencing`: no tokens" {
		t.Errorf("refused: %+v", got)
	}
}

func TestReplaysRunSideBySideAndReportInOrder(t *testing.T) {
	var started sync.WaitGroup
	started.Add(3)
	j := &Judge{options: Options{Jobs: 3}, lock: &fake{change: func(*engine.Program) error {
		started.Done()
		started.Wait() // blocks unless all three run at once
		return nil
	}}}
	var order []int
	plans := []*Plan{planOf(t, j, contended), nil, planOf(t, j, contended), planOf(t, j, contended)}
	err := j.Replay(t.Context(), plans, func(i int, _ *study.File, _ error) bool { order = append(order, i); return true })
	if err != nil || !slices.Equal(order, []int{0, 2, 3}) {
		t.Errorf("%v, %v", order, err)
	}
}

func TestLossAfterTheEndIsNoDifference(t *testing.T) {
	record := func(settings string) *engine.Record {
		return engine.Run(planOf(t, &Judge{lock: &fake{}}, settings+"at 0 A acquire ttl 10\n").blocks[0].Program)
	}
	losesAt6, silent := record("profile kubernetes\n"), record("")
	for end, want := range map[engine.Tick]bool{5: false, 6: true} {
		if got := firstDifference(losesAt6, silent, end, 0); (got != nil) != want {
			t.Errorf("end %d: difference %+v", end, got)
		}
	}
}
