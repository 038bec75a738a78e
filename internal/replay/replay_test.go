package replay

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/replay/adapter"
	"dlock/internal/replay/proxy"
)

const everything = "renew check valid watchdog wait retry sessions tokens"

func openFake(t *testing.T, capabilities, quirk string) *Lock {
	t.Helper()
	if runtime.GOOS == "windows" {
		t.Skip("replays need Unix signals")
	}
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	manifest := fmt.Sprintf(`{"protocol": 1, "name": "fake", "client": [%q, "fake-client", %q, %q],
		"server": {"start": [%[1]q, "fake-server", "{port}"], "replies": true}}`, self, cmp.Or(capabilities, everything), cmp.Or(quirk, "none"))
	if err := os.WriteFile(filepath.Join(dir, "adapter.json"), []byte(manifest), 0o600); err != nil {
		t.Fatal(err)
	}
	l, err := Open(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}
	return l
}

// program compiles a schedule in which ";" ends a line. It has one server unless it says otherwise.
func program(t *testing.T, text string) *engine.Program {
	t.Helper()
	if !strings.Contains(text, "servers") {
		text += ";servers 1"
	}
	script, problems := dsl.Parse("test", []byte(strings.ReplaceAll(text, ";", "\n")+"\n"))
	if problems.HasErrors() {
		t.Fatal(text, problems)
	}
	unit, problems := compile.Compile(script, nil)
	if problems.HasErrors() {
		t.Fatal(text, problems)
	}
	p, _ := unit.Plans[0].Binder().Bind(nil)
	return p
}

// history lists the outcomes that the application sees, client by client, and the final value.
func history(rec *engine.Record) string {
	var out []string
	for client, name := range rec.Program.Clients {
		for _, e := range rec.Events {
			if int(e.Client) == client && !e.Background && e.Outcome > engine.Waiting {
				out = append(out, strings.ReplaceAll(fmt.Sprint(e.At.Tick, " ", name, " ", e.Outcome), "taken", "expired"))
			}
		}
	}
	return strings.Join(out, ", ") + " = " + rec.FinalText()
}

var stories = []struct {
	name, text, capabilities, quirk string
	options                         Options
	want, note                      string // without want, the simulation's history
	end                             engine.Tick
}{
	{name: "expiry", text: `at 0 A acquire ttl 3; at 2 B acquire ttl 3; at 3 B acquire ttl 3; at 4 A renew ttl 3; at 4 B check; at 4 A release`, end: 4},
	{name: "fenced pause", text: `fencing on; at 0 A acquire ttl 2 {; +0 read; +1 pause for 3; +2 append "A"; }; at 2 B acquire ttl 5 {; +1 append "B"; }`, end: 4},
	{name: "library retries", text: `at 0 A acquire ttl 4; at 1 B acquire ttl 2 retry every 1 {; +1 write "B"; }; at 1 C acquire ttl 2 retry every 1 tries 2`, end: 5},
	{name: "drifting retries", text: `at 0 A acquire ttl 5; at 1 B acquire ttl 2 retry every 2`, quirk: "drift", end: 5},
	{name: "engine retries", text: `at 0 A acquire ttl 4; at 1 B acquire ttl 2 retry every 1 {; +1 write "B"; }`, capabilities: "check", end: 5},
	{name: "waits", text: `waiting queue; at 0 A acquire ttl 9; at 1 B acquire ttl 9 wait until 2; at 1 C acquire ttl 9 wait; at 4 A release`, end: 4},
	{name: "chain of expiries", text: `waiting queue; at 0 A acquire ttl 2; at 1 B acquire ttl 3 wait; at 3 C acquire ttl 2 wait`, end: 5},
	{name: "library renews", text: `at 0 A acquire ttl 3 watchdog every 1; at 5 B acquire ttl 3`, end: 5},
	{name: "engine renews", text: `at 0 A acquire ttl 3 watchdog every 1; at 5 B acquire ttl 3`, capabilities: "renew", note: "dlock sends the renewals", end: 5},
	{name: "lost lock", text: `at 0 A acquire ttl 3 watchdog every 2 {; +1 pause until 4; } when lost {; +1 write "lost"; }`, end: 5},
	{name: "lost session", text: `at 0 A connect ttl 3 keepalive every 2 when lost {; +1 write "lost"; }; at 0 A acquire; at 1 A pause until 4`, end: 5},
	{name: "valid", text: `at 0 A acquire ttl 2; at 1 A write "1" if valid; at 2 A write "2" if valid`, end: 2},
	{name: "client restart", text: `at 0 A acquire ttl 3 watchdog every 2; at 1 A restart; at 2 A acquire ttl 3; at 3 A acquire ttl 3`, end: 3},
	{name: "server restart", text: `at 0 A acquire ttl 20; at 1 s1 crash; at 1 A check; at 2 s1 restart empty; at 6 B acquire ttl 3`, end: 6},
	{name: "late reply", text: `at 0 A acquire ttl 2 reply +3; at 2 B acquire ttl 5`, note: "`reply` at s1 hit the reply \"1\" to \"acquire lock", end: 3},
	{name: "late request", text: `at 0 A acquire ttl 5 arrives +2; at 1 B acquire ttl 5`, end: 2},
	{name: "reply in a pause", text: `at 0 A acquire ttl 9 reply +2; at 1 A pause until 4`, end: 4},
	{name: "lost reply", text: `at 0 A acquire ttl 9; at 1 A release reply lost; at 2 A acquire ttl 9`, end: 2},
	{name: "closing cut", text: `at 0 cut A; at 1 A acquire ttl 9; at 2 heal A; at 3 A acquire ttl 9`, options: Options{Cut: proxy.Close}, end: 3},
	{name: "two locks", text: `lock a; lock b; at 0 A acquire b ttl 9; at 1 B acquire a b ttl 9; at 2 A acquire a ttl 9`, end: 2},
	{name: "late start and claim", text: `at 90000 A acquire ttl 9`, options: Options{Until: 90002}, end: 90002},
	{name: "units", text: `at 0s A acquire ttl 333ms; at 7ms B acquire ttl 1s; at 333ms B acquire ttl 1s {; +1ms write "B"; }`, end: 334},
	{name: "waiting with units", text: `waiting queue; at 0s A acquire ttl 333ms; at 7ms B acquire ttl 1s wait`, end: 333},
	{name: "horizon", text: `horizon 3; at 0 A acquire ttl 9; at 1 B acquire ttl 2 retry every 1`, end: 3},
	{name: "overrun", text: `at 0 A acquire ttl 9`, quirk: "slow at first", note: "repeated with --tick 200ms"},

	{name: "holding cut", text: `at 0 cut A; at 1 A acquire ttl 9; at 3 heal A`, want: "3 A granted = ", end: 3},
	{name: "no answer", text: `at 0 A acquire ttl 2 arrives never; at 1 B acquire ttl 2; at 1 cut A`, want: "4 A unheard, 1 B granted = ", note: "no answer by the end", end: 4},
	{name: "starvation", text: `at 0 A acquire ttl 3 watchdog every 1; at 1 B acquire ttl 3 retry every 1`, want: "0 A granted, 6 B denied = ", note: "still waiting", end: 6},
	{name: "acquire behind its connect", text: `at 0 cut A; at 0 heal A; at 1 A connect ttl 9; at 1 A acquire`, quirk: "slow connect", want: "3 A connected, 3 A granted = ", end: 3},
	{name: "wrong belief", text: `at 0 A acquire ttl 1; at 2 A write "A" if valid`, quirk: "always valid", want: "0 A granted, 2 A accepted = A", end: 2},
	{name: "grant in a lost session", text: `waiting queue; at 0 A connect ttl 9; at 1 A acquire wait`, quirk: "grant after loss", want: "0 A connected, 1 A granted = ", end: 1},
}

func TestStories(t *testing.T) {
	t.Parallel()
	// Replays mostly sleep, so more of them run at once than t.Parallel would allow.
	var wg sync.WaitGroup
	slots := make(chan struct{}, 5)
	for _, s := range stories {
		slots <- struct{}{}
		wg.Go(func() {
			defer func() { <-slots }()
			t.Run(s.name, func(t *testing.T) {
				l, p, o := openFake(t, s.capabilities, s.quirk), program(t, s.text), s.options
				want := cmp.Or(s.want, history(engine.Run(p)))
				r, err := l.Run(t.Context(), p, o)
				if err != nil || history(r.Record) != want { // as in dlock itself, a second replay has to confirm a failure
					t.Log("replaying again", err)
					o.Tick = 3 * defaultTick
					if r, err = l.Run(t.Context(), p, o); err != nil {
						t.Fatal(err)
					}
				}
				if got := history(r.Record); got != want || r.End != s.end || !strings.Contains(strings.Join(r.Notes, "\n"), s.note) {
					t.Errorf("got  %s, end %d, notes %q\nwant %s, end %d, note %q", got, r.End, r.Notes, want, s.end, s.note)
				}
				if !l.Tokens && slices.Max(r.Record.Tokens) != 0 {
					t.Errorf("invented the tokens %v", r.Record.Tokens)
				}
			})
		})
	}
	wg.Wait()
}

func TestMisbehaviour(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		quirk, want string
		kind        any
	}{
		{"hang", "did not answer `acquire` (line 1)", new(*adapter.Error)},
		{"die", "last words", new(*adapter.Error)},
		{"slow", "--tick 400ms", new(*InconclusiveError)},
		{"unsupported", "line 1: `acquire`", new(*RefusedError)},
	} {
		l := openFake(t, "", c.quirk)
		if c.quirk == "hang" {
			l.hang = time.Millisecond
		}
		_, err := l.Run(t.Context(), program(t, "at 0 A acquire ttl 5"), Options{Cold: true})
		if !errors.As(err, c.kind) || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got %T %v, want %q", c.quirk, err, err, c.want)
		}
	}
}

func TestCancelDuringPause(t *testing.T) {
	t.Parallel()
	l := openFake(t, "", "")
	ctx, cancel := context.WithTimeout(t.Context(), 300*time.Millisecond)
	defer cancel()
	if _, err := l.Run(ctx, program(t, "at 0 A pause for 30000; at 30000 A read"), Options{}); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("got %v", err)
	}
}
