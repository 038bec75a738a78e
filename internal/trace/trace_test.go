package trace

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"dlock/audit"
	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/study"
	"dlock/internal/testutil/effort"
	"dlock/internal/testutil/randprog"
)

func ofScript(tb testing.TB, text string) *Trace {
	tb.Helper()
	script, ds := compile.Parse("a.dlk", []byte(text))
	if ds.HasErrors() {
		tb.Fatal(ds)
	}
	st, ds := study.Open(script, nil)
	if st == nil {
		tb.Fatal(ds)
	}
	file, err := st.Do(tb.Context(), study.Options{})
	if err != nil {
		tb.Fatal(err)
	}
	t := Of(file)
	t.Wording, t.Transcript = 1, "0"
	return t
}

func ofRecord(rec *engine.Record) *Trace {
	return &Trace{Transcript: "0", Blocks: []Block{runBlock(&study.Run{Record: rec, Audit: audit.Judge(rec)})}}
}

func randomProgram(seed uint64) *engine.Program {
	extra := []randprog.Features{0, randprog.Locks, randprog.Effects | randprog.Walked, randprog.Sessions, randprog.Shares, randprog.Queues,
		randprog.Policies | randprog.Queues}
	return randprog.New(seed, randprog.All|extra[seed%uint64(len(extra))])
}

const sampleScript = `fencing on
at 0 A acquire ttl 10
at 1 B acquire ttl 5 retry every 1
at 11 B write "b c"
expect final "b c"
`

const sample = `dlock-trace 1 wording=1 transcript=0

run
  with setting fencing value=on
  at 0 A acquire ttl=10 -> granted token=1 yes=s1..s5
  at 1 B acquire ttl=5 retry=1 -> waiting no=s1..s5
  repeat last=1 times=8 every=1
  at 10 A lease -> expired on=s1..s5
  at 10 B acquire ttl=5 retry=1 -> granted token=2 yes=s1..s5
  at 11 B write text="b c" -> accepted token=2 value="b c" version=1
  at 15 B lease -> expired on=s1..s5
  final value="b c"
  laws double-belief=1
  holds A in=[0,10)
  holds B in=[10,15)
  believes A in=[0,none)
  believes B in=[10,none)
  claim "expect final \"b c\""

end
`

func TestCommentsAndDefaultsLeaveNoTrace(t *testing.T) {
	for _, before := range []string{"", "# a comment\n\n", "servers 5\nreentrant off\n"} {
		if got := string(ofScript(t, before+sampleScript).Encode()); got != sample {
			t.Errorf("after %q:\n%s", before, got)
		}
	}
}

func TestDecodeErrors(t *testing.T) {
	for _, c := range [][3]string{
		{sample, "", "line 1: expected `dlock-trace`"},
		{"\nend\n", "", "incomplete"},
		{"\nend\n", "\nend\nrun", "text after `end`"},
		{"\nrun\n", "\n", "line 3: expected run"},
		{"at 0", "at x", "line 5: expected a number"},
		{"  laws", "=======\n  laws", "line 13: expected a word"},
		{"last=1", "last=3", "not there"},
		{"times=8", "times=9000000000000", "too many events"},
		{"every=1", "every=9223372036854775807", "too large"},
	} {
		if _, err := Decode([]byte(strings.Replace(sample, c[0], c[1], 1))); err == nil || !strings.Contains(err.Error(), c[2]) {
			t.Errorf("%q: got %v, want %s", c[1], err, c[2])
		}
	}
	if _, err := Decode([]byte("dlock-trace 2 {another syntax}")); !errors.Is(err, ErrNewer) {
		t.Errorf("a newer format: %v", err)
	}
}

func FuzzDecode(f *testing.F) {
	f.Add(sample)
	f.Add(strings.ReplaceAll(sample, "\n", "\r\n"))
	f.Add(strings.ReplaceAll(sample, "A", `"\x1b"`))
	other := ofScript(f, sampleScript)
	f.Fuzz(func(t *testing.T, text string) {
		first, err := decode(text, 1000)
		if err != nil {
			return
		}
		if second, err := Decode(first.Encode()); err != nil || !reflect.DeepEqual(first, second) {
			t.Fatalf("no round trip (%v):\n%s", err, first.Encode())
		}
		for _, d := range Diff(first, other) {
			if d.Want == d.Got || strings.ContainsAny(d.What+d.Want, "\x1b\r\n") {
				t.Errorf("%+v", d)
			}
		}
	})
}

func TestDiffNamesTheChange(t *testing.T) {
	const base = "at 0 A acquire ttl 10 on s1..s3\nat 1 A read\nat 1 B read\nat 3 A release\nexpect grants 1\n"
	for _, c := range []struct {
		old, now string
		kind     Kind
		line     int
		what     string
	}{
		{"s1..s3", "s3..s5", Value, 1, "on=s1..s3 in the golden, on=s3..s5 now"},
		{"s1..s3", "s1", Outcome, 1, "granted in the golden, denied now"},
		{"at 1 A", "at 2 A", Timing, 2, "A read is at tick 1 in the golden, at tick 2 now"},
		{"A read\nat 1 B", "B read\nat 1 A", Order, 2, "B read now comes before A read"},
		{"at 1 B read\n", "", Extra, 3, "B read at tick 1 no longer happens"},
		{"at 3", "at 2 A check\nat 3", Extra, 4, "A check at tick 2 was added"},
		{"expect", "fencing on\nexpect", Value, 5, "setting fencing value=on was added"},
		{"grants 1", "A token 1", Claims, 5, `claim "expect A token 1" was added`},
		{"expect grants 1", "run \"r\" {\n}", Extra, 0, "run is only in the golden"},
	} {
		all := Diff(ofScript(t, base), ofScript(t, strings.Replace(base, c.old, c.now, 1)))
		if len(all) == 0 || all[0].Kind != c.kind || all[0].Line != c.line || all[0].What != c.what {
			t.Errorf("%q: got %+v, want %s at line %d", c.now, all, c.what, c.line)
		}
	}
}

// visible lists the events and writes of a record without the trace's code.
func visible(rec *engine.Record) (all []string) {
	for _, e := range rec.Events {
		all = append(all, fmt.Sprint(e.At.Tick, e.Client, e.Verb, e.Outcome, e.Sent, e.Heard, e.Reason))
	}
	for _, w := range rec.Writes {
		if w.Accepted {
			all = append(all, fmt.Sprint(w.Token, rec.Value(w.Value)))
		}
	}
	return append(all, fmt.Sprint(audit.Judge(rec).Counts))
}

func mutate(p *engine.Program, rng *rand.Rand) {
	i, k := rng.IntN(len(p.Roots)), rng.IntN(len(p.Roots))
	switch s := &p.Steps[p.Roots[i]]; rng.IntN(5) {
	case 0:
		s.At++
	case 1:
		s.TTL = s.TTL.Plus(3)
	case 2:
		p.Roots = slices.Delete(p.Roots, i, i+1)
	case 3:
		p.Roots[i], p.Roots[k] = p.Roots[k], p.Roots[i]
	default:
		p.Settings.Fencing = (p.Settings.Fencing + 1) % 3
	}
}

// occurrences counts the events and facts that are written as line.
func occurrences(t *Trace, line string) (n int) {
	b := &t.Blocks[0]
	for _, e := range b.Events {
		if e.String() == line {
			n++
		}
	}
	for _, f := range slices.Concat(b.Setup, b.Results) {
		if f.String() == line {
			n++
		}
	}
	return n
}

func TestRandomMutationsAreExplainedTruly(t *testing.T) {
	kinds := map[Kind]bool{}
	for seed := range uint64(max(effort.Of(2000), 400)) {
		p := randomProgram(seed)
		mutate(p, rand.New(rand.NewPCG(seed, 1)))
		before, after := engine.Run(randomProgram(seed)), engine.Run(p)
		if seed%4 == 0 {
			before, after = after, before
		}
		original, got := ofRecord(before), ofRecord(after)
		want, err := Decode(original.Encode())
		if err != nil || Diff(want, original) != nil {
			t.Fatalf("seed %d: no round trip (%v)", seed, err)
		}
		all := Diff(want, got)
		if (all == nil) != bytes.Equal(want.Encode(), got.Encode()) || all == nil && !slices.Equal(visible(before), visible(after)) {
			t.Fatalf("seed %d: Diff returns %+v", seed, all)
		}
		for _, d := range all {
			kinds[d.Kind] = true
			lost, gained := occurrences(want, d.Want)-occurrences(got, d.Want), occurrences(got, d.Got)-occurrences(want, d.Got)
			truthful := (d.Want == "" || lost > 0) && (d.Got == "" || gained > 0)
			if d.Kind == Order {
				truthful = lost == 0 && gained == 0 && strings.Fields(d.Want)[1] == strings.Fields(d.Got)[1]
			}
			if !truthful || d.Want == d.Got {
				t.Fatalf("seed %d: %s: %s\n%s\n%s", seed, d.Kind, d.What, d.Want, d.Got)
			}
		}
	}
	if len(kinds) < 5 {
		t.Errorf("the mutations found only %v", kinds)
	}
}

func BenchmarkTrace(b *testing.B) {
	for _, steps := range []int{100, 1000, 10_000} {
		t := ofScript(b, fmt.Sprintf("every 1 from 1 to %d A write \"x\"\n", steps))
		b.Run(fmt.Sprint(steps), func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				if back, err := Decode(t.Encode()); err != nil || Diff(back, t) != nil {
					b.Fatal("no round trip:", err)
				}
			}
		})
	}
}
