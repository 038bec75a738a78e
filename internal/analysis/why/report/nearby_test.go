package report

import (
	"io"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"dlock/dsl"
	"dlock/internal/analysis/why"
	"dlock/internal/study"
	"dlock/internal/testutil/effort"
	"dlock/internal/testutil/randprog"
	"dlock/internal/testutil/randtext"
	"dlock/internal/testutil/reporttest"
)

type repair struct {
	Change, Fails, Counterexample string
	Undoes, Held                  []string
	Robust                        *bool
}

// repairsOf returns the changes that help in a file's first run. It runs each counterexample, whose claims have to hold and to name the harm.
func repairsOf(t *testing.T, source string) []repair {
	t.Helper()
	f := reporttest.Studied(t, source)
	e := explain(t, f.Items[0].Run)
	new(why.Search).Stress(t.Context(), e.Run, &e.Result)
	doc := reporttest.Decode[struct{ Runs []struct{ Changes []repair } }](t, reporttest.Text(t, func(w io.Writer) error {
		return JSON(w, f.Script, []Explained{e})
	}))
	helping := slices.DeleteFunc(doc.Runs[0].Changes, func(r repair) bool { return len(r.Undoes) == 0 })
	for _, r := range helping {
		if (r.Robust != nil && !*r.Robust) != (r.Counterexample != "") {
			t.Errorf("%s\n%+v", source, r)
		}
		if r.Counterexample == "" {
			continue
		}
		harm, _, _ := strings.Cut(r.Fails, " ")
		pinned := dsl.LawMeaning(harm) == "" || strings.Contains(r.Counterexample, "\nexpect "+harm+" ")
		if x := reporttest.Studied(t, r.Counterexample); x.Failed() || len(x.Items[0].Run.Claims) == 0 || !pinned {
			t.Errorf("%s is not pinned by\n%s", harm, r.Counterexample)
		}
	}
	return helping
}

func TestFalseCuresOfAPause(t *testing.T) {
	source, err := os.ReadFile("../../../../scenarios/pause.dlk")
	if err != nil {
		t.Fatal(err)
	}
	got := repairsOf(t, string(source))
	for change, fails := range map[string]string{
		"if valid on line 15":           "append is delayed",
		"lock-delay 7 (the smallest)":   "A pauses for",
		"ttl 20 (longer)":               "A pauses for",
		"leases off":                    "deadlock if A crashes",
		"fencing on":                    "lost-update if A pauses for 12",
		"fencing on with fence-at read": "",
		"guard version everywhere":      "",
	} {
		i := slices.IndexFunc(got, func(r repair) bool { return r.Change == change })
		if i < 0 || got[i].Robust == nil {
			t.Fatalf("%s is not tested", change)
		}
		if r := got[i]; *r.Robust != (fails == "") || !strings.Contains(r.Fails, fails) || change == "fencing on" && !slices.Contains(r.Held, "stale-write") {
			t.Errorf("want %q: %+v", fails, r)
		}
	}
}

func TestTheRealRepairIsOffered(t *testing.T) {
	incidents, err := txtar.ParseFile("testdata/incidents.txtar")
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range incidents.Files {
		want, _, _ := strings.Cut(strings.TrimPrefix(string(f.Data), "# "), "\n")
		if !slices.ContainsFunc(repairsOf(t, string(f.Data)), func(r repair) bool { return strings.Contains(r.Change, want) && r.Robust != nil }) {
			t.Errorf("%s: %q is not offered", f.Name, want)
		}
	}
}

func TestLockingEverybodyOutIsNoCure(t *testing.T) {
	got := repairsOf(t, "servers 3\nat 0 s3 crash\nat 0 A acquire ttl 5\nat 6 B acquire ttl 5 retry every 1\n")
	if len(got) == 0 || slices.ContainsFunc(got, func(r repair) bool { return r.Change == "quorum 3" || r.Change == "leases off" }) {
		t.Errorf("%+v", got)
	}
}

func TestCounterexamplesOfRandomPrograms(t *testing.T) {
	t.Parallel()
	refuted, untested := 0, 0
	for seed := range uint64(max(8, effort.Of(40))) {
		extra := [...]randprog.Features{0, randprog.Locks, randprog.Sessions, randprog.Walked}[seed%4]
		source := randtext.Write(randprog.New(seed, randprog.Mixed(seed)|extra), false)
		script, ds := dsl.Parse("", []byte(source))
		if !ds.HasErrors() {
			_, ds = study.New(script, nil)
		}
		if ds.HasErrors() { // such as a step inside a pause
			continue
		}
		for _, r := range repairsOf(t, source) {
			if r.Robust == nil {
				untested++
				t.Logf("seed %d: %s is not tested", seed, r.Change)
			} else if !*r.Robust {
				refuted++
			}
		}
	}
	if refuted <= 10*untested {
		t.Errorf("%d counterexamples, %d repairs not tested", refuted, untested)
	}
}
