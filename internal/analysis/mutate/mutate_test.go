package mutate

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"strings"
	"testing"

	"dlock/internal/source/edit"
	"dlock/internal/testutil/effort"
	"dlock/internal/testutil/randprog"
	"dlock/internal/testutil/randtext"
)

const work = `at 0 A acquire ttl 10
at 1 A read
at 2 A append "A"
at 3 A release
at 4 B acquire ttl 10 {
  +1 read
  +2 append "B"
}
`

func mutated(t *testing.T, text string) *File {
	t.Helper()
	f, ds, err := Of(context.Background(), "x.dlk", []byte(text), Options{Jobs: 2})
	if f == nil || err != nil {
		t.Fatalf("%s\n%v %+v", text, err, ds)
	}
	return f
}

// short gives the claims that are missing.
func short(f *File) string {
	var all []string
	for _, p := range f.Missing {
		all = append(all, strings.TrimPrefix(f.Blocks[p.Block].Name+": "+p.Text, ": "))
	}
	return strings.Join(all, "; ")
}

func TestMissing(t *testing.T) {
	t.Parallel()
	const grid = "let late = 3\nat 0 A acquire ttl 5\nat late A append \"A\"\nat 6 B acquire ttl 9\nat 7 B write \"B\"\n"
	for _, tt := range []struct{ name, text, missing string }{
		{"no claims", work, `expect final "AB"`},
		{"all is noticed", work + `expect final "AB"` + "\nexpect grants 2\nexpect no unlocked-write\n", ""},
		{"a claim that says nothing about it", work + "expect grants 2\n", `expect final "AB"`},
		{"the last line has no end", work + "expect grants 2", `expect final "AB"`},
		{"runs", work + "run \"one\" {\nexpect final \"AB\"\n}\nrun \"two\" {\n  at 9 C write \"C\"\n}\n", `two: expect unlocked-write 1`},
		{"a sweep", grid + "sweep \"s\" over late in 0..20 {\n}\n", `s: expect unlocked-write iff late > 4; s: expect stale-write iff late > 7`},
		{"a family", work + "explore \"all\" {\n  at any 0..9 C write \"C\"\n}\n", `all: expect `},
		{"a family without a block", "let late = any 0..9\n" + work + "at late A check\n", `expect final "AB"`},
		{"a family that can become a run", "at any 0..3 A acquire ttl 5\nat 2 A append \"x\"\nat 3 B acquire ttl 9\nat 4 B write \"b\"\n", `expect final "b"`},
		{"locks", "lock a\nlock b\nresource x guarded by a\nresource y guarded by b\nat 0 A acquire a ttl 5\nat 1 A write \"1\" to x\nat 2 A write \"2\" to y\n", `expect unlocked-write 1; expect final "1" of x`},
		{"steps", "steps job(text) {\n  +1 read\n  +2 append text\n}\nat 0 A acquire ttl 5 {\n  +0 use job(\"A\")\n}\nat 9 B acquire ttl 5 {\n  +0 use job(\"B\")\n}\n", `expect final "AB"`},
	} {
		f := mutated(t, tt.text)
		if got := short(f); tt.missing != "" && !strings.HasPrefix(got, tt.missing) || tt.name == "all is noticed" && got != "" {
			t.Errorf("%s: %s, want %s", tt.name, got, tt.missing)
		}
		if noticed, of := f.Score(); of == 0 || (noticed == of) != (len(f.Missing) == 0) || f.Short() {
			t.Errorf("%s: %d of %d, missing %s", tt.name, noticed, of, short(f))
		}
	}
}

// A line that only makes more members of a kind has no consequence.
func TestMoreMembersAlone(t *testing.T) {
	t.Parallel()
	f := mutated(t, work+"explore \"all\" {\n  maybe at any 0..9 A check\n  expect final \"AB\"\n}\n")
	for i := range f.Mutants {
		if m := &f.Mutants[i]; m.Line == 10 && m.Fate != Harmless {
			t.Errorf("%+v", m)
		}
	}
}

// A claim that fails anyway notices nothing.
func TestFailingClaims(t *testing.T) {
	t.Parallel()
	f := mutated(t, work+"expect final \"BA\"\n")
	if noticed, of := f.Score(); f.Failing != 1 || noticed != 0 || of == 0 {
		t.Errorf("%d failing, %d of %d", f.Failing, noticed, of)
	}
}

func TestWhatCannotRun(t *testing.T) {
	t.Parallel()
	if f, ds, err := Of(context.Background(), "x.dlk", []byte("at 0 A acquir ttl 1"), Options{}); f != nil || !ds.HasErrors() || err != nil {
		t.Error(f, ds, err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	_, _, err := Of(ctx, "x.dlk", []byte(work), Options{})
	if !errors.Is(err, context.Canceled) {
		t.Error(err)
	}
	if f := mutated(t, "# nothing\n"); len(f.Mutants) != 0 || f.Short() {
		t.Errorf("%d changes of nothing", len(f.Mutants))
	}
}

// pasted gives a text with the claims that were missing.
func pasted(text string, f *File) string {
	t := &tester{doc: edit.Read(text)}
	all := make([]probes, len(f.Blocks))
	for _, p := range f.Missing {
		all[p.Block] = append(all[p.Block], p.Text)
	}
	return edit.Apply(text, t.with(all)...)
}

// Whoever pastes the claims that are missing has claims that hold, and that notice what was said.
func TestProposalsAreTrue(t *testing.T) {
	effort.Slow(t, "it mutates random schedules twice")
	t.Parallel()
	proposed := 0
	for seed := range uint64(effort.Of(60)) {
		text := randtext.Write(randprog.New(seed, randprog.Mixed(seed)), seed%2 == 0)
		switch seed % 4 {
		case 1:
			text += fmt.Sprintf("run \"a\" {\n}\nrun \"b\" {\n  fencing on\n  at %d Z write \"z\"\n}\n", seed%20)
		case 2:
			text += "sweep \"all\" over fencing in off, on {\n}\n"
		}
		f, ds, err := Of(context.Background(), "x.dlk", []byte(text), Options{Jobs: 1 + int(seed%3)})
		if err != nil {
			t.Fatalf("seed %d: %v\n%s", seed, err, text)
		}
		if ds.HasErrors() {
			continue // the checker forbids more than the engine does
		}
		if seed%8 == 0 {
			if again := mutated(t, text); !reflect.DeepEqual(again.Mutants, f.Mutants) || !reflect.DeepEqual(again.Missing, f.Missing) {
				t.Errorf("seed %d: the number of jobs changes the result", seed)
			}
		}
		if len(f.Missing) == 0 {
			continue
		}
		proposed += len(f.Missing)
		better := pasted(text, f)
		g := mutated(t, better)
		if g.Failing > 0 {
			t.Errorf("seed %d: %d claims fail\n%s", seed, g.Failing, better)
		}
		for _, p := range f.Missing {
			for _, i := range p.Notices {
				if m := &g.Mutants[i]; m.Fate != Noticed {
					t.Errorf("seed %d: %q does not notice %+v\n%s", seed, p.Text, m, better)
				}
			}
		}
	}
	if proposed == 0 {
		t.Error("no claim was proposed")
	}
}

func TestInterruptKeepsFinishedChanges(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	f, _, err := Of(ctx, "x.dlk", []byte(work), Options{Progress: func(done, _ int64) {
		if done == 5 {
			cancel()
		}
	}})
	if err != nil || !f.Interrupted || !f.Short() || !reflect.DeepEqual(f.Mutants, mutated(t, work).Mutants[:5]) {
		t.Errorf("%+v, %v", f, err)
	}
}

func TestTimesMoveByTheUnitOfTheFile(t *testing.T) {
	f := mutated(t, "servers 3\nlet lease = 30000\nsteps job(after) {\n  +after write \"A\"\n}\nat 7 A acquire ttl lease {\n  +13 use job(29501)\n}\n")
	var altering []string
	for _, m := range f.Mutants {
		if m.Kind == Moved && m.Fate == Unnoticed {
			altering = append(altering, m.Is)
		}
		if m.Is == "servers 1003" {
			t.Error("a count moved as a time does")
		}
	}
	if want := []string{"lease = 29000", "+1013", "(30501"}; !reflect.DeepEqual(altering, want) {
		t.Errorf("got %q, want %q", altering, want)
	}
}
