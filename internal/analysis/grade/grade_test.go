package grade

import (
	"context"
	"errors"
	"io/fs"
	"slices"
	"strings"
	"testing"

	"dlock/dsl"
	"dlock/engine"
	"dlock/internal/study"
	"dlock/internal/testutil/effort"
	"dlock/scenarios"
)

func script(t *testing.T, text string) *dsl.Script {
	t.Helper()
	s, ds := dsl.Parse("x.dlk", []byte(text))
	if ds.HasErrors() {
		t.Fatalf("%s\n%+v", text, ds)
	}
	return s
}

// marks gives a letter for each claim of a key: + holds, - fails, 0 could not have failed. What fails has the line that decides behind it.
func marks(t *testing.T, key, answer string) (signs string, all []*Mark) {
	t.Helper()
	k, err := NewKey(script(t, key))
	if err != nil {
		t.Fatal(err)
	}
	all, err = k.Grade(context.Background(), script(t, answer))
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range all {
		switch {
		case m.Holds:
			signs += "+"
		case m.Vacuous:
			signs += "0"
		default:
			signs += "-"
		}
		if !m.Holds && m.Event != engine.None {
			signs += string('0' + byte(m.Run.Record.Events[m.Event].Line%10))
		}
	}
	return signs, all
}

func TestGrade(t *testing.T) {
	t.Parallel()
	const good, bad = "at 0 A acquire ttl 9\nat 1 A read\nat 2 A append \"A\"\n", "at 0 A acquire ttl 9\nat 2 A write \"B\"\n"
	for _, tt := range []struct{ name, key, answer, want string }{
		{"one run", good + `expect final "A"` + "\nexpect at 2 A accepted\nexpect no overlap", good, "++0"},
		{"the event that decides", good + `expect final "A"`, bad, "-2"},
		{"a claim of the answer does not count", good + `expect final "A"`, good + `expect final "B"`, "+"},
		{"the key's names are its own", "let end = 2\n" + good + "expect at end A accepted", "let end = 0\n" + good + "expect at end A granted", "+"},
		{"the top level is put to each run", good + `expect final "A"`, "at 0 A acquire ttl 9\nat 1 A read\nrun \"a\" {\nat 2 A append \"A\"\n}\nrun \"b\" {\nat 3 A write \"B\"\n}", "-7"},
		{"a run's claims are put to that run", good + "run \"a\" {\nexpect final \"A\"\n}\nrun \"b\" {\nexpect final \"A\"\n}", good + "run \"b\" {\n}", "-+"},
		{"a run's own value counts", "let n = 1\n" + good + "expect writes n\nrun \"two\" {\nlet n = 2\nat 3 A append \"A\"\n}", good + "run \"one\" {\n}\nrun \"two\" {\nat 3 A append \"B\"\n}", "+"},
		{"a sweep sets its values", "let wait = 1\nat 0 A acquire ttl 9\nat wait A append \"A\"\nsweep \"s\" over wait in 1..5 {\nexpect at wait A accepted\nexpect final \"A\" iff wait < 9\nexpect unlocked-write iff wait > 4\n}",
			"let wait = 2\nat 0 A acquire ttl 4\nat wait A append \"A\"", "+0-3"},
		{"a sweep pins a setting", "fencing on\n" + good + "sweep \"s\" over fencing in off {\nexpect stale-write\n}",
			"fencing on\nat 0 A acquire ttl 1\nat 2 B acquire ttl 1\nat 2 B append \"B\"\nat 3 A append \"A\"", "+"},
		{"a value that the answer cannot have", "let wait = 1\nat 0 A acquire ttl 9\nat wait A append \"A\"\nexpect final \"A\"\nsweep \"s\" over wait in 1..5 {\nexpect writes 1\n}",
			"let wait = 1\nat 0 A acquire ttl 9\nat wait A append \"A\"\nat 4 A pause for 3", "--"},
		{"what the answer lacks", "let wait = 1\nat 0 A acquire ttl 9\nat wait B append \"A\"\nexpect B never granted\nsweep \"s\" over wait in 1..5 {\nexpect writes 1\n}", good, "--"},
		{"a value that goes with nothing in the answer", strings.Repeat("\n", 50) + "servers 5\nat 0 A acquire ttl 9\nsweep \"s\" over quorum in 3..5 {\nexpect grants 1\n}",
			"servers 3\nsteps look {\n+1 read\n}\nat 0 A, B acquire ttl 9 {\nuse look\n}", "-"},
		{"families and sweeps of the answer", good + `expect final "A"`, good + "explore \"e\" {\nat any 0..999999 B read\n}\nsweep \"s\" over servers in 1..1000 {\n}", "+"},
	} {
		if got, _ := marks(t, tt.key, tt.answer); got != tt.want {
			t.Errorf("%s: %s, want %s", tt.name, got, tt.want)
		}
	}
}

func TestWhatIsNoKey(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"at 0 A acquire ttl 1": "claims nothing",
		"at 0 A acquire ttl 1\nexplore \"e\" {\nat any 0..3 A read\nexpect grants 1\n}": "make it a sweep",
	} {
		if _, err := NewKey(script(t, text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v", text, err)
		}
	}
}

func TestGradingStops(t *testing.T) {
	t.Parallel()
	k, err := NewKey(script(t, "at 0 A acquire ttl 1\nexpect grants 1"))
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	if _, err := k.Grade(ctx, k.Script); !errors.Is(err, context.Canceled) {
		t.Error(err)
	}
	var wrong *study.ScriptError
	if _, err := k.Grade(context.Background(), script(t, "at any 0..3 A acquire ttl 1")); !errors.As(err, &wrong) {
		t.Error(err)
	}
}

// examples are those that a test can run often: large grids take long, and are judged like small ones.
func examples(t *testing.T) []*dsl.Script {
	t.Helper()
	var all []*dsl.Script
	err := fs.WalkDir(scenarios.Files, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		text, err := scenarios.Files.ReadFile(name)
		if s, _ := dsl.Parse(name, text); s != nil && !slices.ContainsFunc(s.Blocks, func(b *dsl.Block) bool { return len(b.Axes) > 1 }) {
			all = append(all, s)
		}
		return err
	})
	if err != nil || len(all) < 60 {
		t.Fatalf("%d examples, %v", len(all), err)
	}
	return all
}

// Every example fulfils its own claims, whoever puts them.
func TestAnAnswerThatIsTheKey(t *testing.T) {
	t.Parallel()
	for _, s := range examples(t) {
		k, _ := NewKey(s)
		if k == nil {
			continue // it explores
		}
		all, err := k.Grade(context.Background(), s)
		if err != nil {
			t.Errorf("%s: %v", s.File, err)
		}
		for i, m := range all {
			if !m.Holds {
				t.Errorf("%s: %s: %s", s.File, k.Claims[i].Source, m.Got)
			}
		}
	}
}

// namesOwn tells whether a text has the name that a let of a key has in an answer.
func namesOwn(key *dsl.Script, said string) bool {
	lets := slices.Clone(key.Lets)
	for _, b := range key.Blocks {
		lets = append(lets, b.Lets...)
	}
	return slices.ContainsFunc(lets, func(l *dsl.Let) bool { return strings.Contains(said, own(l.Name)) })
}

// Keys and answers that have nothing to do with each other: every claim that fails has a reason, in the words of a file.
func TestAnswersToOtherQuestions(t *testing.T) {
	t.Parallel()
	all := examples(t)
	failed := 0
	for i, key := range all {
		k, _ := NewKey(key)
		if k == nil {
			continue
		}
		for n := range effort.Of(10) {
			answer := all[(i+1+7*n)%len(all)]
			marks, err := k.Grade(context.Background(), answer)
			var wrong *study.ScriptError
			if err != nil && !errors.As(err, &wrong) {
				t.Errorf("%s against %s: %v", answer.File, key.File, err)
			}
			for c, m := range marks {
				if m.Holds {
					continue
				}
				failed++
				said := m.Got
				for _, d := range m.Wrong {
					said += d.Summary + d.Detail
				}
				if said == "" || namesOwn(key, said) {
					t.Errorf("%s against %s: %s fails: %q", answer.File, key.File, k.Claims[c].Source, said)
				}
			}
		}
	}
	if failed == 0 {
		t.Error("nothing fails")
	}
}
