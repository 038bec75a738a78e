package replay

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"dlock/internal/replay/adapter"
	"dlock/internal/source/profile"
)

func TestRefusals(t *testing.T) {
	l := &Lock{adapter: &adapter.Adapter{Server: &adapter.ServerSpec{Max: 3}}}
	for text, want := range map[string]string{
		`at 0 A acquire ttl 5 retry every 1 reply +1; at 1 A write "x" guard version reply lost`: "",

		`at 0 A acquire ttl 5 steal; at 1 s1 revoke; at 2 A clock +1`: "1 steal, 2 revoke, 3 clock",
		`at 0 A acquire ttl 5 watchdog every 1; at 1 A renew ttl 5`:   "1 watchdog, 2 renew",
		`at 0 A acquire ttl 5 {; +1 write "x" if valid guard lock; }`: "2 guard lock, 2 if valid",
		`waiting queue; at 0 A acquire ttl 5 shared wait`:             "2 wait, 2 shared",
		`at 0 A acquire ttl 5 reply lost; at 1 B acquire ttl 0`:       "1 reply lost, 2 ttl 0",
		`at 0 A connect ttl 5 as "s"; at 1 B acquire as "s"`:          "1 connect, 2 as",
		`servers 3; quorum 1; at 0 A acquire ttl 5 on s1`:             "0 quorum, 3 on",
		`servers 5; fencing on; lock-delay 2; at 0 A acquire ttl 5`:   "0 servers, 0 fencing, 0 lock-delay",
		`at 0 A acquire ttl 5 as "x"; at 1 B release as "x"`:          "1 as, 2 as",
		`at 0 A connect ttl 5 as "s"; at 1 B connect ttl 5 as "s"`:    "1 connect, 1 as, 2 connect, 2 as",
		`at 0 A acquire ttl 5; at 100000 A release`:                   "0 run",
	} {
		var got []string
		for _, r := range l.Check(program(t, text), Options{}) {
			got = append(got, fmt.Sprint(r.Line, " ", r.Word))
		}
		if strings.Join(got, ", ") != want {
			t.Errorf("%s: got %q, want %s", text, got, want)
		}
	}
}

func TestOwnProfileIsAccepted(t *testing.T) {
	for _, system := range profile.All {
		l := &Lock{Profile: system.Name, adapter: &adapter.Adapter{}, info: adapter.Info{Capabilities: strings.Fields(everything)}}
		for _, steps := range []string{"at 0 A acquire ttl 9; at 1 A restart; at 2 A acquire ttl 9", "at 1s A acquire"} {
			if refusals := l.Check(program(t, "profile "+system.Name+";"+steps), Options{}); len(refusals) > 0 {
				t.Errorf("%s, %s: %v", system.Name, steps, refusals)
			}
		}
	}
}

func TestCoarseTTL(t *testing.T) {
	l := &Lock{adapter: &adapter.Adapter{Tick: 500 * time.Millisecond, MinTTL: 2 * time.Second, TTLStep: time.Second}}
	for ttl, want := range map[string]string{"10": "500ms 5s", "5": "600ms 3s", "2": "1s 2s", "3s": "500ms 3s"} {
		p := program(t, "at 0 A acquire ttl "+ttl)
		c := l.clockFor(p, 0)
		if got := fmt.Sprint(c.tick, c.ttl(p.Steps[0].TTL)); got != want {
			t.Errorf("ttl %s: tick and ttl are %s, want %s", ttl, got, want)
		}
	}
	for ttl, want := range map[string]string{"5": "use --tick 600ms", "2500ms": "supports is 3s"} {
		if got := fmt.Sprint(l.Check(program(t, "at 0 A acquire ttl "+ttl), Options{Tick: l.adapter.Tick})); !strings.Contains(got, want) {
			t.Errorf("ttl %s: got %s, want %q", ttl, got, want)
		}
	}
}
