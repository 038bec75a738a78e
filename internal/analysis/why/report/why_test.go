package report

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"dlock/audit"
	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/analysis/why"
	"dlock/internal/report/page"
	"dlock/internal/report/run"
	"dlock/internal/report/words"
	"dlock/internal/study"
	"dlock/internal/testutil/effort"
	"dlock/internal/testutil/randprog"
	"dlock/internal/testutil/reporttest"
)

func explain(t *testing.T, r *study.Run) Explained {
	t.Helper()
	e := Explained{Run: r}
	var err error
	if e.Result, err = (&why.Search{At: why.Anywhen, Observe: e.Observe}).Explain(t.Context(), r); err != nil {
		t.Fatal(err)
	}
	return e
}

// explained gives the answers about the broken laws of a file's runs.
func explained(t *testing.T, f *study.File) []Explained {
	t.Helper()
	var runs []Explained
	for _, it := range f.Items {
		runs = append(runs, explain(t, it.Run))
	}
	return runs
}

// whyOf gives what is told of the broken laws of a script's runs, its lines joined.
func whyOf(t *testing.T, source string, full bool) string {
	t.Helper()
	f := reporttest.Studied(t, source)
	runs := explained(t, f)
	return strings.Join(strings.Fields(reporttest.Text(t, func(w io.Writer) error {
		return Print(w, f.Script, runs, words.Options{Terminal: page.Terminal{Width: 1000}, Full: full})
	})), " ")
}

const twoNames = `
at 0  a acquire ttl 5
at 6  A acquire ttl 5
at 8  A append "A"
at 12 a append "a"
`

func TestWordsOfWhy(t *testing.T) {
	for name, c := range map[string]struct {
		source string
		want   []string
		not    []string
	}{
		"renewals by an every line": {"servers 1\nat 0 A acquire ttl 10\nevery 2 from 2 to 40 A renew ttl 10\nat 60 B acquire ttl 10\nat 61 B write \"B\"\nat 62 A write \"A\"",
			[]string{"2..40 3 A's renew ttl 10 is renewed: on 1 of 1 servers. 50"}, nil},
		"a change that starves a client": {"servers 1\nat 0 A acquire ttl 10\nat 13 B acquire ttl 10 retry every 1 {\n+1 write \"B\"\n}\nat 16 A write \"A\"",
			[]string{"leases off (and it breaks starvation and deadlock)", "B's acquire at 13 is refused at first"}, nil},
		"clients that differ in a capital": {twoNames,
			[]string{"0 2 a is granted the lock", "6 3 b A is granted the lock", `12 5 SLU a's append "a" is accepted`}, []string{"0 2 A is"}},
		"a lower-case name begins a sentence": {strings.ReplaceAll(twoNames, "a ", "pay1 "),
			[]string{"pay1 is granted the lock", "pay1's leases end"}, []string{"Pay1"}},
		"a circle over two locks": {`
servers 1
lock x
lock y
at 0 A acquire x ttl none
at 0 B acquire y ttl none
at 1 A acquire y ttl 5 retry every 1
at 1 B acquire x ttl 5 retry every 1
`, []string{"d BROKEN deadlock A waits for y, which B has; B waits for x, which A has", "0 5 A is granted x (acquire x ttl none)",
			"1 8 B's acquire x ttl 5 is refused: A has s1"}, []string{"granted the lock ("}},
		"two locks, and one of them fails": {`
lock x
lock y { owner-check off }
resource z guarded by y
at 0 A acquire x y ttl 5
at 1 A read z
at 1 A check x
at 6 B acquire y ttl 5
at 7 B read z
at 8 B append "B" to z
at 9 A append "A" to z
`, []string{"S BROKEN stale-write z: at 9 A's token 1 is accepted", "0 5 A is granted y", "1 6 A reads z: \"\"", "A's leases end: it held y in [0, 5).",
			"fencing on for y", `final x "", y "", z "B"`}, []string{"granted x", "fencing on;", "the lock ("}},
		"a lock that is handed back": {`
servers 1
lock x
lock y
at 0 C acquire y ttl none
at 1 A acquire x y ttl 9
at 2 A write "A" to x
`, []string{"1 6 A is granted x", "1 6 A's acquire y ttl 9 is denied: C has s1.", "1 6 A hands back x"}, nil},
		"a restart of one server after another": {`
servers 3
at 0 A acquire ttl 20
at 1 s1 crash
at 2 s2 crash
at 3 s2 restart empty
at 5 A append "A"
`, []string{"1 4 s1 goes down", "2 5 s2 goes down", "3 6 s2 comes up"}, nil},
		"two servers at once": {`
servers 3
at 0 A acquire ttl 20
at 1 s1..s2 crash
at 2 s1..s2 restart empty
at 3 B acquire ttl 20
`, []string{"s1 s2 go down: answer nothing."}, []string{"answers nothing"}},
		"a belief does no harm": {`
at 0 A acquire ttl 2
at 3 B acquire ttl 2
at 9 B release
`, []string{"Laws b noted double-belief"}, []string{"BROKEN"}},
		"a change that breaks another law and no more": {`
servers 3
horizon 200
at 0  A acquire ttl 20
at 2  s2..s3 crash
at 3  s2..s3 restart empty
at 4  B acquire ttl 400
at 5  A append "a"
at 6  A crash
at 30 C acquire ttl 5 retry every 3
`, []string{"No effect, every event stays the same", "leases off (and it breaks deadlock)"}, nil},
		"the release of one that shares the owner id": {`
reentrant on
at 0 A acquire ttl 20 as "job"
at 1 B acquire ttl 20 as "job"
at 2 B release arrives +1 reply +1
at 4 A write "late"
`, []string{"1 4 OHb B is granted the lock", "2 5 B sends release"}, nil},
		"nobody helps the starving": {`
servers 7
at 0 s1..s7 crash
at 2 B acquire ttl 5 retry every 5
`, []string{"No single change that was tried undoes deadlock or starvation."}, nil},
		"a change that undoes three laws is said once": {twoNames,
			[]string{`fencing on; on line 5: guard SLU b a's append at 12 is rejected; final "A" version, guard lock or guard before 5`},
			[]string{"fencing strict", "12 is rejected; final \"A\" fencing"}},
	} {
		got, full := whyOf(t, c.source, false), whyOf(t, c.source, true)
		for _, want := range c.want {
			if !strings.Contains(got, want) && !strings.Contains(full, want) {
				t.Errorf("%s: %q is not said in\n%s\nnor in full\n%s", name, want, got, full)
			}
		}
		for _, not := range c.not {
			if strings.Contains(got, not) {
				t.Errorf("%s: %q is said in\n%s", name, not, got)
			}
		}
	}
}

// TestWhyJSON: a link is an entry of a list that the JSON of the run has, and what a rerun sets gives the same rerun.
func TestWhyJSON(t *testing.T) {
	kinds, sets := map[string]bool{}, map[string]bool{}
	for name, source := range map[string]string{
		"a pause": "scenario \"two of them\"\n" + strings.ReplaceAll(twoNames, "ttl 5", "ttl 5 retry every 1"),
		"another client's release": `
owner-check off
at 0 A acquire ttl 20
at 1 A read
at 2 B acquire ttl 20 retry every 1
at 5 C release
at 7 B append "B"
at 9 A append "A"
`,
		"a late answer": `
servers 3
fencing on
validity 2
at 0 A acquire ttl 5 reply +4
at 5 B acquire ttl 400 on s1..s3
at 6 A append "A"
at 7 C acquire ttl 5 retry every 5
`,
	} {
		f := reporttest.Studied(t, source)
		write := func(w io.Writer) error { return JSON(w, f.Script, explained(t, f)) }
		doc := reporttest.Text(t, write)
		file := reporttest.Decode[struct {
			Dlock          int
			Scenario, File string
			Runs           []struct {
				Kind, Verdict string
				Counts        map[string]int64
				Chain         []struct {
					Of, Says      string
					Index         int32
					Leads, Breaks []string
				}
				Changes []struct {
					Change              string
					Set                 map[string]any
					Undoes, Leaves, New []string
				}
				Answers []struct {
					Law     string
					Count   int64
					Finding run.Finding
					Chain   []jsonLink
					Reruns  []struct {
						Change, Final, Says string
						Set                 map[string]any
						Line                int32
						Count               int64
						Gone, New           []string
					}
				}
			}
		}](t, doc)
		if file.Dlock != 1 || file.Scenario != f.Script.Title || file.File != "x.dlk" || len(file.Runs) != 1 || file.Runs[0].Kind != "why" {
			t.Fatalf("%s: %+v", name, file)
		}
		r, of := f.Items[0].Run, file.Runs[0]
		broken := 0
		for _, l := range words.Laws() {
			if r.Audit.Counts[l] > 0 {
				broken++
			}
		}
		if len(of.Answers) != broken || broken == 0 {
			t.Errorf("%s: %d answers about %d laws", name, len(of.Answers), broken)
		}
		ends, leads := map[string]int{}, map[string]int{}
		for _, c := range of.Chain {
			for _, l := range c.Breaks {
				ends[l]++
			}
			for _, l := range c.Leads {
				leads[l]++
			}
		}
		for _, a := range of.Answers {
			if ends[a.Law] != 1 || leads[a.Law] != len(a.Chain) {
				t.Errorf("%s: the one chain breaks %s %d times, and has %d of its %d links", name, a.Law, ends[a.Law], leads[a.Law], len(a.Chain))
			}
		}
		if len(of.Changes) == 0 {
			t.Errorf("%s: no changes", name)
		}
		for _, c := range of.Changes {
			if len(c.Undoes)+len(c.Leaves) != broken {
				t.Errorf("%s: %s undoes %v and leaves %v of %d laws", name, c.Change, c.Undoes, c.Leaves, broken)
			}
		}
		lists := map[string]int{"events": len(r.Record.Events), "leases": len(r.Record.Leases), "holders": len(r.Audit.Holders)}
		for _, a := range of.Answers {
			if a.Count != of.Counts[a.Law] || a.Finding.Law != a.Law || len(a.Reruns) == 0 {
				t.Errorf("%s: %s: %+v", name, a.Law, a)
			}
			for _, l := range a.Chain {
				kinds[l.Of] = true
				if int(l.Index) >= lists[l.Of] || l.Actor == "" || l.Says == "" {
					t.Errorf("%s: %s: link %+v", name, a.Law, l)
				}
			}
			for _, again := range a.Reruns {
				if again.Change == "" || again.Says == "" || again.Gone == nil || again.New == nil {
					t.Errorf("%s: %s: rerun %+v", name, a.Law, again)
				}
				if len(again.Set) == 0 {
					continue
				}
				var over []compile.Override
				for key, v := range again.Set {
					sets[key] = true
					over = append(over, compile.Override{Name: key, Value: fmt.Sprint(v)})
				}
				st, ds := study.New(f.Script, over)
				if st == nil {
					t.Fatalf("%s: %v: %v", name, over, ds)
				}
				got, err := st.Do(t.Context(), study.Options{})
				if err != nil {
					t.Fatal(err)
				}
				counts := got.Items[0].Run.Audit.Counts
				for _, l := range words.Laws() {
					if n := counts[l]; l.String() == a.Law && n != again.Count || slices.Contains(again.New, l.String()) && n == 0 ||
						slices.Contains(again.Gone, l.String()) && n > 0 {
						t.Errorf("%s: %s with %v: %s is broken %d times, not %+v", name, a.Law, over, l, n, again)
					}
				}
				if final := got.Items[0].Run.Record; final.Value(final.Final) != again.Final {
					t.Errorf("%s: %s with %v: %q is left", name, a.Law, over, again.Final)
				}
			}
		}
	}
	for _, k := range []string{"events", "leases", "holders"} {
		if !kinds[k] {
			t.Errorf("no link is one of %s", k)
		}
	}
	for _, k := range dsl.SettingNames() {
		// Of a number of ticks only the default is tried, which most scripts have.
		if ticks := dsl.SettingWords(k)[0] == "number" && k != "servers" && k != "lock-delay"; !sets[k] && !ticks && k != "initial" && !dsl.RuleOfSetting(k).Rare {
			t.Errorf("no rerun sets %s", k)
		}
	}
}

// A run in which nothing is broken, and one that a limit stopped, have no answers.
func TestWhyJSONWithoutAnswers(t *testing.T) {
	f := reporttest.Studied(t, "at 0 A acquire ttl 5\n")
	stopped := *f.Items[0].Run
	rec := *stopped.Record
	rec.Limit = engine.LimitEvents
	stopped.Record = &rec
	got := reporttest.Text(t, func(w io.Writer) error {
		return JSON(w, f.Script, []Explained{{Run: f.Items[0].Run}, {Run: &stopped}})
	})
	if strings.Count(got, `"answers": []`) != 2 || strings.Count(got, `"limit": "pieces of work"`) != 1 {
		t.Error(got)
	}
}

// An event that a rerun lacks is told as one that does not happen.
func TestEventsThatDoNotHappen(t *testing.T) {
	told := 0
	for seed := range uint64(effort.Of(300)) {
		if seed == 0 {
			seed = 4075 // whose rerun lacks one
		}
		rec := engine.Run(randprog.New(seed, randprog.All))
		run := &study.Run{Record: rec, Audit: audit.Judge(rec), SetsHorizon: true}
		write := func(w io.Writer) error {
			return Print(w, &dsl.Script{File: "x.dlk"}, []Explained{explain(t, run)}, words.Options{Terminal: page.Terminal{Width: 1000}, Full: true})
		}
		got := reporttest.Narrowed(reporttest.Text(t, write))
		if strings.Contains(got, "come to pass") {
			t.Errorf("seed %d: %s", seed, got)
		}
		told += strings.Count(got, "it does not happen that")
	}
	if told == 0 {
		t.Error("no rerun lacks an event")
	}
}

// Of any program with several locks: who asks for, has or gives back a lock is told with the lock's name, and the JSON names the list
// that each link is in.
func TestEachLockHasItsName(t *testing.T) {
	named := 0
	for seed := range uint64(max(3, effort.Of(60))) {
		rec := engine.Run(randprog.New(seed, randprog.All|randprog.Walked|randprog.Locks))
		run := &study.Run{Record: rec, Audit: audit.Judge(rec), SetsHorizon: true}
		explained := []Explained{explain(t, run)}
		got := reporttest.Narrowed(reporttest.Text(t, func(w io.Writer) error {
			return Print(w, &dsl.Script{File: "x.dlk"}, explained, words.Options{Terminal: page.Terminal{Width: 1000}, Full: true})
		}))
		for _, unnamed := range []string{"granted the lock (", "releases the lock", "it held the lock in [", "'s lease on"} {
			if strings.Contains(got, unnamed) {
				t.Errorf("seed %d: %q is said in\n%s", seed, unnamed, got)
			}
		}
		doc := reporttest.Decode[struct {
			Runs []struct{ Chain []jsonLink }
		}](t, reporttest.Text(t, func(w io.Writer) error { return JSON(w, &dsl.Script{File: "x.dlk"}, explained) }))
		for _, l := range doc.Runs[0].Chain {
			if l.Says == "" || l.Actor == "" || (l.Lock == "") != (l.Of == "events") {
				t.Errorf("seed %d: a link of the chain is %+v", seed, l)
			}
			if l.Lock != "" {
				named++
			}
		}
	}
	if named == 0 {
		t.Error("no lease ended")
	}
}
