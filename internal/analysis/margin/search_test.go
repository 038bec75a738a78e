package margin

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/testutil/effort"
)

func firstRun(t *testing.T, text string, o Options) *Run {
	t.Helper()
	f, ds := Of(t.Context(), "t.dlk", []byte(text), o)
	if f == nil {
		t.Fatal(ds)
	}
	return f.Runs[0]
}

// flipsOf returns the flips of a law as "line number shift".
func flipsOf(r *Run, law audit.Law) []string {
	var all []string
	for _, v := range r.Verdicts {
		for _, f := range v.Flips {
			name := f.Knob.Name
			if name == "" {
				name = f.Knob.Place.Kind.String()
			}
			if v.Subject == OfLaw && v.Law == law {
				all = append(all, fmt.Sprintf("%d %s %+d", f.Knob.Line, name, f.Shift))
			}
		}
	}
	return all
}

func TestExactBoundaries(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct {
		name, text string
		law        audit.Law
		want       string
	}{
		{"a later write", "at 0 A acquire ttl 30000\nat 15000 A write \"A\"\n", audit.UnlockedWrite, "2 at +15000"},
		{"untidy times", "at 0 A acquire ttl 30000\nat 45001 A write \"A\"\n", audit.UnlockedWrite, "1 ttl +15002"},
		{"a window of three ticks", "at 20011 A acquire ttl 3\nat 45001 A write \"A\"\n", audit.UnlockedWrite, "2 at -24988"},
		{"a let", "let lease = 86400000\nat 7 A acquire ttl lease\nat 1234567 A write \"A\"\n", audit.UnlockedWrite, "1 lease -85165440"},
		{"give up", "servers 1\nat 0 A acquire ttl 100 give up +29 reply +30 {\n+90 write \"A\"\n}\n", audit.UnlockedWrite, "2 give up +2"},
		{"a lock's own setting", "lock a { lock-delay 5 }\nat 0 A acquire a ttl 10\nat 12 B acquire a ttl 9\nat 13 B write \"B\" to a\n",
			audit.UnlockedWrite, "1 lock-delay -3"},
	} {
		r := firstRun(t, tt.text, Options{})
		if got := flipsOf(r, tt.law); r.Short() || !slices.Contains(got, tt.want) {
			t.Errorf("%s: stopped early: %v, flips %q, want %q", tt.name, r.Short(), got, tt.want)
		}
	}
}

// On a schedule that is still small enough to try every shift, sampling finds the closest flip of each number and verdict.
func TestSamplingAgreesWithEveryShift(t *testing.T) {
	effort.Slow(t, "it tries 50,000 shifts")
	t.Parallel()
	const text = "servers 1\nat 3 A acquire ttl 503\nat 41 A read\nat 1201 A append \"A\"\n" +
		"at 811 B acquire ttl 499 retry every 50 {\n+2 read\n+9 append \"B\"\n+14 release\n}\n"
	f, _ := Of(t.Context(), "t.dlk", []byte(text), Options{})
	s := newScan(f.Script, nil, Options{})
	r, _ := s.run(t.Context())
	for _, k := range s.knobs {
		got, want := map[int]engine.Tick{}, map[int]engine.Tick{}
		for distance := r.Range; distance > 0; distance-- {
			for _, by := range []engine.Tick{distance, -distance} {
				w := s.moved(k, by)
				for i := 0; w != nil && i < len(r.Verdicts); i++ {
					if then := w.state(&r.Verdicts[i]); r.Verdicts[i].flipped(&then) {
						want[i] = by
					}
				}
			}
		}
		for i, v := range r.Verdicts {
			if j := slices.IndexFunc(v.Flips, func(f Flip) bool { return f.Knob == k }); j >= 0 {
				got[i] = v.Flips[j].Shift
			}
		}
		if !reflect.DeepEqual(got, want) {
			t.Errorf("line %d, %v: got %v, want %v", k.Line, k.Place.Kind, got, want)
		}
	}
}

// At the work limit the numbers of the client at fault have been tried, wherever they stand in the file.
func TestPartialResultIsAboutTheBreach(t *testing.T) {
	text := strings.Repeat("at 1 B read\n", 100) + "at 0 A acquire ttl 30000\nat 45001 A write \"A\"\n"
	r := firstRun(t, text, Options{maxWork: 300_000})
	if got := flipsOf(r, audit.UnlockedWrite); !r.Short() || r.Exhaustive() || r.Moved >= r.Knobs || !slices.Contains(got, "101 ttl +15002") {
		t.Errorf("%d of %d numbers moved, reach %d, flips %q", r.Moved, r.Knobs, r.Reach, got)
	}
}
