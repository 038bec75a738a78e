package compile

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"dlock/internal/testutil/effort"
)

// A schedule is refused exactly if a client that is up has a step in its pause, as found by going through it tick by tick. Of
// the tick at which a crash or a restart ends the pause nothing is said.
func TestPausesEndWithCrashes(t *testing.T) {
	rng := rand.New(rand.NewPCG(3, 4))
	refused := 0
	for range effort.Of(20000) {
		const ticks = 12
		var text strings.Builder
		var at [ticks][]string
		for range 3 + rng.IntN(5) {
			tick, verb := rng.IntN(ticks), []string{"pause", "pause", "crash", "restart", "read", "read"}[rng.IntN(6)]
			at[tick] = append(at[tick], verb)
			if verb == "pause" {
				verb = "pause for 4"
			}
			fmt.Fprintf(&text, "at %d A %s\n", tick, verb)
		}
		until, down, want := 0, false, false
		for tick, verbs := range at {
			for i, verb := range verbs {
				rest := strings.Join(verbs[i:], " ")
				switch {
				case verb == "crash":
					until, down = 0, true
				case verb == "restart":
					until, down = 0, false
				case down:
				case tick < until:
					want = want || !strings.Contains(rest, "crash") && !strings.Contains(rest, "restart")
				case verb == "pause":
					until = tick + 4
				}
			}
		}
		_, ds := Compile(parse(t, text.String()), nil)
		if ds.HasErrors() != want {
			t.Fatalf("%srefused: %v, want %v: %v", text.String(), !want, want, ds)
		}
		if want {
			refused++
		}
	}
	if refused == 0 {
		t.Error("no schedule was refused")
	}
}

// A family is refused if a member is: the ticks of a pause and of a step may be open.
func TestPausesOfFamiliesEndWithCrashes(t *testing.T) {
	for _, tt := range []struct{ src, want string }{
		{"at 1 A pause for 10\nat any 3..6 A crash\nat 5 A read\n", "D205 3: is paused at tick 5"},
		{"at 1 A pause for 10\nat any 2..3 A crash\nat 4 A restart\nat 6 A read\n", ""},
		{"at 1 A pause for 10\nat any 2..7 A restart\nat 6 A read\n", "D205 3: is paused at tick 6"},
		{"at 1 A pause for 10\nat any 2..7 A restart\nat 8 A read\n", ""},
		{"at 1 A crash\nat any 2..3 A restart\nat 4 A pause for 9\nat 5 A read\n", "D205 4: is paused at tick 5"},
		{"at any 1..2 A pause for 10\nat 4 A crash\nat 5 A restart\nat 8 A read\n", ""},
		{"at any 1..2 A pause for 10\nat 4 A restart\nat 3 A read\n", "D205 3: is paused at tick 3"},
		{"at 1 A pause for 10\nat 4 A restart\nat any 5..8 A read\n", ""},
		{"at 1 A pause for 10\nmaybe at 4 A restart\nat 8 A read\n", "D205 3: is paused at tick 8"},
	} {
		_, ds := Compile(parse(t, tt.src+"explore \"all\" {\n}\n"), nil)
		checkFaults(t, tt.src, ds, tt.want)
	}
}
