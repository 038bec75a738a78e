package cli

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

// inSeconds has no time below a second and no count above 999, so any longer number in its output is in raw milliseconds.
const inSeconds = `let stall = 14s
lock-delay 1s

lock jobs { lock-delay 2s }

at 0s A acquire jobs ttl 10s
at 1s A read jobs
at 2s A pause for stall
at 2s + stall A append "A" to jobs arrives +1s
at 3s B acquire jobs ttl 9s retry every 3s watchdog every 4s {
  +1s read jobs
  +2s append "B" to jobs
  +9s release jobs
}
at 25s s1 clock +2s

run "one" {
  expect stale-write
}

sweep "line" over stall in 8s..16s {
  expect no overlap
}

sweep "plane" over stall in 8s..16s step 2s by fencing in off, on {
  expect no overlap
}

explore "all" {
  let stall = any 8s..16s step 2s
  ties any
  expect sometimes stale-write
}
`

const failingInSeconds = `at 0s A acquire ttl 10s
at 3s B acquire ttl 9s retry every 3s
expect at 5s B holds
expect at 5s B believes
expect at 6s B granted
expect at 7s B granted
expect B blocked 2s
expect idle 7s
`

var (
	rawTime = regexp.MustCompile(`(?i).*(\bticks?\b|\b\d{4,}\b|\d,\d{3}\b).*`)
	// notProse is where long numbers belong: markup, scripts, JSON numbers and checksums.
	notProse = regexp.MustCompile(`(?s:<(script|style)[^>]*>.*?</(script|style)>)|<[^<>\n]*>|(?m:(": |^ +)-?\d+,?$)|transcript=\w+`)
)

func showsUnits(t *testing.T, what, text, want string) {
	t.Helper()
	if raw := rawTime.FindAllString(notProse.ReplaceAllString(text, " "), 5); raw != nil {
		t.Errorf("%s has raw times:\n%s", what, strings.Join(raw, "\n"))
	}
	if !strings.Contains(strings.Join(strings.Fields(text), " "), want) {
		t.Errorf("%s lacks %q:\n%.3000s", what, want, text)
	}
}

func TestEveryCommandShowsUnits(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "u.dlk", inSeconds)
	put(t, "fails.dlk", failingInSeconds)
	for _, c := range []struct{ command, formats, want string }{
		{"run u.dlk --full", "markdown json", "[0s, 10s)"},
		{"run fails.dlk", "markdown json", "B was blocked for 9s"},
		{"sweep u.dlk --full", "markdown json", "16s"},
		{"explore u.dlk --full", "markdown json", "8s..16s step 2s"},
		{"compare u.dlk --run one stall=3s", "markdown json", "[2s, 5s)"},
		{"matrix u.dlk --over stall=3s,14s", "markdown", "14s"},
		{"why u.dlk --full", "markdown json", "17s"},
		{"margin u.dlk", "json", "stall 6.999s (now 14s)"},
		{"mutate u.dlk --full", "json", "The claims notice"},
		{"shrink u.dlk --keep stale-write", "", "acquire"},
		{"grade fails.dlk --against fails.dlk --full", "csv json", "at 12s B"},
		{"test --claims-only fails.dlk", "json", "at 5s A holds"},
		{"check u.dlk", "json", "1 file"},
		{"figure u.dlk -o -", "", "holds [0s, 10s)"},
		{"report u.dlk -o -", "", "paused until 16s"},
		{"export u.dlk --to mermaid", "", "2s: pause for 14s"},
		{"export u.dlk --to plantuml", "", "2s: pause for 14s"},
		{"export u.dlk --to shiviz", "", "2s: pause for 14s"},
		{"export u.dlk --to asciicast", "", `"m","17s"`},
	} {
		for _, format := range append([]string{""}, strings.Fields(c.formats)...) {
			line, want := c.command, c.want
			if format != "" {
				line += " --format " + format
			}
			if format == "json" {
				want = `"unit": "ms"`
			}
			_, out, errs := invoke(t, strings.Fields(line)...)
			showsUnits(t, line, out+errs, want)
		}
	}
	for format, want := range map[string]string{"csv": "u.dlk,line,8000,", "json": `"stall": 8000`} {
		if _, out, _ := invoke(t, "sweep", "u.dlk", "--format", format); !strings.Contains(out, want) {
			t.Errorf("the %s of a sweep lacks %s:\n%s", format, want, out)
		}
	}
}

func TestTracesAndTheirDifferencesShowUnits(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "u.dlk", inSeconds)
	if code, out, errs := invoke(t, "test", "--update", "u.dlk"); code != 0 {
		t.Fatal(out, errs)
	}
	recorded, err := os.ReadFile("golden/u.trace")
	if err != nil {
		t.Fatal(err)
	}
	showsUnits(t, "the trace", string(recorded), "unit=ms")

	put(t, "u.dlk", "at 0 A acquire ttl 10\n")
	_, out, _ := invoke(t, "test", "u.dlk")
	if !strings.Contains(out, "the golden has units") {
		t.Errorf("the change of unit is not named:\n%s", out)
	}

	put(t, "u.dlk", strings.Replace(inSeconds, "at 1s A", "at 1.5s A", 1))
	_, out, _ = invoke(t, "test", "u.dlk")
	showsUnits(t, "the difference", out, "A read is at 1s in the golden, at 1.5s now")

	if err := os.Remove("golden/u.trace"); err != nil {
		t.Fatal(err)
	}
	_, out, _ = invoke(t, "test", "u.dlk")
	showsUnits(t, "the difference without a trace", out, "the golden has no trace")
}
