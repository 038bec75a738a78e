package family

import (
	"strings"
	"testing"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/internal/report/words"
	"dlock/internal/study"
	"dlock/internal/testutil/reporttest"
)

// comparedUnder compares a schedule under configurations of one setting each.
func comparedUnder(t *testing.T, source string, over ...compile.Override) string {
	t.Helper()
	var runs []*study.Run
	var labels []string
	for _, o := range over {
		script, ds := dsl.Parse("x.dlk", []byte(source))
		if script == nil || ds.HasErrors() {
			t.Fatal(ds)
		}
		st, ds := study.New(script, []compile.Override{o})
		if st == nil {
			t.Fatal(ds)
		}
		f, err := st.Do(t.Context(), study.Options{})
		if err != nil {
			t.Fatal(err)
		}
		runs, labels = append(runs, f.Items[0].Run), append(labels, o.Name+"="+o.Value)
	}
	var b strings.Builder
	if err := Compare(&b, runs, labels, words.Options{}); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// If the lock's history differs, something differs, even if every event is the same.
func TestCompareNamesWhatNoLineTells(t *testing.T) {
	const source = `servers 3
horizon 60
at 0 A acquire ttl none on s1 s2
at 1 B acquire ttl 5 retry every 3
`
	got := comparedUnder(t, source, compile.Override{Name: "tokens", Value: "counters"}, compile.Override{Name: "tokens", Value: "ordered"})
	flat := reporttest.Narrowed(got)
	for _, want := range []string{"Compared with tokens=counters, the lock's history differs in tokens=ordered.", "The events are the same, but the lock's leases or votes differ (10 more not listed):",
		"1 B lease token 1, [1, 1) on s3 token 0, [1, 1) on s3"} {
		if !strings.Contains(flat, want) {
			t.Errorf("no %q in\n%s", want, got)
		}
	}
	same := comparedUnder(t, source, compile.Override{Name: "leases", Value: "on"}, compile.Override{Name: "leases", Value: "on"})
	if !strings.Contains(same, "Nothing: the runs are the same, line by line.") {
		t.Errorf("got\n%s", same)
	}
}

// A line that lasts longer in one run than in another has its own stretch in each.
func TestCompareTellsEachStretch(t *testing.T) {
	const source = `let d = 5
at 0 A acquire ttl 20
at d A release
at 0 B acquire ttl 5 retry every 1
`
	got := reporttest.Narrowed(comparedUnder(t, source, compile.Override{Name: "d", Value: "3"}, compile.Override{Name: "d", Value: "8"}))
	if want := "0 B acquire ttl 5 0..2 waiting A has s1..s5; it 0..7 waiting A has s1..s5; it"; !strings.Contains(got, want) {
		t.Errorf("no %q in\n%s", want, got)
	}
}
