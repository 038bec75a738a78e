package show_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io/fs"
	"reflect"
	"slices"
	"strings"
	"testing"

	"dlock/dsl"
	"dlock/engine"
	"dlock/internal/report"
	"dlock/internal/report/page"
	"dlock/internal/report/show"
	"dlock/internal/study"
	"dlock/internal/testutil/reporttest"
	"dlock/scenarios"
)

// scripts calls f with the runs of every scenario that has some.
func scripts(t *testing.T, f func(t *testing.T, file *study.File, source []byte)) {
	t.Helper()
	n := 0
	err := fs.WalkDir(scenarios.Files, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		source, err := scenarios.Files.ReadFile(name)
		if err != nil {
			return err
		}
		n++
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			script, ds := dsl.Parse(name, source)
			if ds.HasErrors() {
				t.Fatal(ds)
			}
			st, ds := study.New(script, nil)
			if st == nil {
				t.Fatal(ds)
			}
			var runs []string
			for _, b := range script.Blocks {
				if b.Kind == dsl.RunBlock {
					runs = append(runs, b.Name)
				}
			}
			if len(runs) == 0 && len(script.Blocks) > 0 {
				return
			}
			file, err := st.Do(t.Context(), study.Options{Runs: runs})
			if err != nil {
				t.Fatal(err)
			}
			f(t, file, source)
		})
		return nil
	})
	if err != nil || n < 50 {
		t.Fatalf("%d scenarios: %v", n, err)
	}
}

// The numbers of a page are those of `dlock run --format json`, its steps tell the same events, and its laws and claims are as many.
func TestNumbersAreThoseOfJSON(t *testing.T) {
	t.Parallel()
	scripts(t, func(t *testing.T, file *study.File, source []byte) {
		t.Helper()
		var b bytes.Buffer
		if err := report.JSON(&b, []*study.File{file}); err != nil {
			t.Fatal(err)
		}
		type numbers struct {
			Final    string           `json:"final"`
			Fault    string           `json:"fault"`
			Counts   map[string]int64 `json:"counts"`
			Measures map[string]int64 `json:"measures"`
		}
		type told struct {
			Runs []struct {
				Kind string `json:"kind"`
				numbers
				Events  []struct{}              `json:"events"`
				Expects []struct{ Text string } `json:"expects"`
			} `json:"runs"`
		}
		want := reporttest.Decode[told](t, b.String())
		s := show.Of(file, source)
		text, err := json.Marshal(s)
		if err != nil {
			t.Fatal(err)
		}
		got := reporttest.Decode[struct{ Runs []struct{ Numbers numbers } }](t, string(text))
		i := 0
		for _, w := range want.Runs {
			if w.Kind != "run" {
				continue
			}
			if i >= len(s.Runs) {
				t.Fatalf("%d runs are shown", len(s.Runs))
			}
			r := &s.Runs[i]
			if !reflect.DeepEqual(got.Runs[i].Numbers, w.numbers) {
				t.Errorf("%s: %+v, not %+v", r.Title, got.Runs[i].Numbers, w.numbers)
			}
			broken := 0
			for _, n := range w.Counts {
				if n > 0 {
					broken++
				}
			}
			if len(r.Laws) != broken || len(r.Claims) != len(w.Expects) || len(w.Events) > 0 && len(r.Steps) == 0 {
				t.Errorf("%s has %d laws, %d claims and %d steps", r.Title, len(r.Laws), len(r.Claims), len(r.Steps))
			}
			checkQuestions(t, r, len(file.Script.Resources) > 0)
			i++
		}
		if i != len(s.Runs) || s.Source != string(source) {
			t.Errorf("%d of %d runs have numbers", i, len(s.Runs))
		}
	})
}

// Every question has one right answer among different ones. After a write it is what the table of the state shows then.
func checkQuestions(t *testing.T, r *show.Run, severalResources bool) {
	t.Helper()
	for i, s := range r.Steps {
		if s.Ask == nil {
			continue
		}
		different := slices.Compact(slices.Sorted(slices.Values(s.Ask.Choices)))
		if len(different) < 2 || len(different) != len(s.Ask.Choices) || s.Ask.Right < 0 || s.Ask.Right >= len(different) {
			t.Fatalf("%s, step %d: %+v", r.Title, i, s.Ask)
		}
		if severalResources || !strings.HasSuffix(s.Ask.Text, "what is the value after that?") {
			continue
		}
		at, value := slices.IndexFunc(r.Cells, func(c show.Cell) bool { return c.Column == "value" }), ""
		for _, c := range r.Cells[at].Changes {
			if c.Step <= i {
				value = c.Text
			}
		}
		if right, _, _ := strings.Cut(s.Ask.Choices[s.Ask.Right], " as before"); right != value {
			t.Errorf("%s, step %d: the answer is %s, and the value is %s", r.Title, i, right, value)
		}
	}
}

func TestQuestionsOfPause(t *testing.T) {
	t.Parallel()
	s := show.Of(reporttest.PauseFile(), nil)
	var got []string
	for _, step := range s.Runs[0].Steps {
		if q := step.Ask; q != nil {
			got = append(got, fmt.Sprint(q.Text, " ", strings.Join(q.Choices, " | "), " -> ", q.Choices[q.Right], ", because ", step.Why))
		}
	}
	want := []string{
		"A acquire ttl 10: what is the answer? granted | denied -> granted, because token 1, 5 of 5 votes; leases [0, 10)",
		"B acquire ttl 10: what is the answer? granted | denied -> granted, because token 2, 5 of 5 votes; leases [12, 22)",
		`B append "B": what is the value after that? "" as before (rejected) | "B" -> "B", because token 2; the value is now "B"`,
		`A append "A": what is the value after that? "A" | "B" as before (rejected) | "BA" -> "A", because token 1, although token 2 was applied at 14: a stale write`,
	}
	if !slices.Equal(got, want) {
		t.Errorf("the questions are\n%s", strings.Join(got, "\n"))
	}
}

// A page without a broken law opens at the step that decides the first failed claim with one. A broken law comes first.
func TestFailedClaimsAreFound(t *testing.T) {
	t.Parallel()
	const waits = "servers 1\nat 0 A acquire ttl 5\nat 1 B acquire ttl 5 retry every 1\n"
	for _, c := range []struct{ text, wrong, at string }{
		{waits + "expect B blocked 4\n", "", "A acquire ttl 5"},
		{waits + "expect writes 3\nexpect B blocked 0\nexpect final \"\"\n", "2 of 3 fail", "B acquire ttl 5"},
		{waits + "at 7 A append \"A\"\nexpect B blocked 0\n", "1 of 1 fail", "A append \"A\""},
	} {
		r := show.Of(reporttest.Studied(t, c.text), nil).Runs[0]
		if s := r.Steps[r.Open]; r.Wrong != c.wrong || s.Who+" "+s.What != c.at {
			t.Errorf("%s%q, opened at %s %s: %+v", c.text, r.Wrong, s.Who, s.What, r.Claims)
		}
	}
}

// The first step changes only what it is about: the rest was there before.
func TestTheFirstStepChangesLittle(t *testing.T) {
	t.Parallel()
	var got []string
	for _, c := range show.Of(reporttest.PauseFile(), nil).Runs[0].Cells {
		if slices.ContainsFunc(c.Changes, func(x show.Change) bool { return x.Step == 0 }) {
			got = append(got, c.Name+" "+c.Column)
		}
	}
	if want := []string{"s1..s5 lease", "A believes", "A holds", "A token"}; !slices.Equal(got, want) {
		t.Errorf("%q", got)
	}
}

// Whatever names and texts a file has, the data is text that a browser shows as it is, and that ends no script.
func TestHostileTextsStaySafe(t *testing.T) {
	t.Parallel()
	const hostile = "x\x1b[2J\u202e\r\n</script><!--<script>&amp; \u2028\"\\"
	w := reporttest.NewWorld("A", "B")
	w.At(0, "A", engine.Acquire, func(s *engine.Step) { s.TTL = 5 }).At(1, "A", engine.Read, nil).Appends(2, "A", hostile)
	r := w.Run(hostile)
	r.Claims = []study.Claim{{Expect: &dsl.Expect{Source: hostile}, Got: hostile}}
	f := reporttest.FileOf(r)
	f.Script.File, f.Script.Title, f.Script.About = hostile, hostile, hostile
	s := show.Of(f, []byte(hostile))
	text, err := json.Marshal(s)
	if err != nil {
		t.Fatal(err)
	}
	if strings.ContainsAny(string(text), "<>&\u2028\x1b") {
		t.Errorf("markup in %s", text)
	}
	if back := reporttest.Decode[struct{ Source string }](t, string(text)); back.Source != hostile {
		t.Errorf("the source is %q", back.Source)
	}
	s.Source, s.Runs[0].Numbers.Final = "", ""
	var see func(v reflect.Value)
	see = func(v reflect.Value) {
		switch v.Kind() {
		case reflect.String:
			for line := range strings.SplitSeq(v.String(), "\n") {
				if page.Safe(line) != line {
					t.Errorf("%q is not safe", v.String())
				}
			}
		case reflect.Slice, reflect.Array:
			for i := range v.Len() {
				see(v.Index(i))
			}
		case reflect.Struct:
			for i := range v.NumField() {
				see(v.Field(i))
			}
		default:
		}
	}
	see(reflect.ValueOf(s).Elem())
}
