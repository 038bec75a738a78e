package study

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"dlock/audit"
	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/internal/testutil/effort"
)

// bordered is a sweep in which unlocked-write is broken exactly where a formula over x, y and the let z is 0 or more.
func bordered(formula, axes, claim string) string {
	return fmt.Sprintf(`let x = 1
let y = 1
let z = 6
at 0 A acquire ttl 100
at 100 + %s A append "a"
sweep "cells" over %s {
  expect %s
}
`, formula, axes, claim)
}

const twoAxes = "x in 0..12 by y in 0..9"

// pasted checks a proposed claim the slow way: in place of the file's own, the file's study finds it true and not vacuous.
func pasted(t *testing.T, src, claim, proposed string) {
	t.Helper()
	text := strings.Replace(src, "expect "+claim, "expect "+proposed, 1)
	c := &finished(t, text).Items[0].Sweep.Claims[0]
	if !c.OK || c.Failed() || c.Vacuous != "" {
		t.Errorf("%q does not hold or is vacuous (%s %s) in\n%s", proposed, c.Got, c.Vacuous, text)
	}
}

func TestProposedConditions(t *testing.T) {
	for formula, want := range map[string]string{
		"x - 4":                       "x > 3",
		"(7 - x)":                     "x < 8",
		"(x - y)":                     "x >= y",
		"(x - y - 1)":                 "x > y",
		"(y - x)":                     "x <= y",
		"(y - x - 1)":                 "x < y",
		"(x - y - 4)":                 "x > y + 3",
		"(x - y + 4)":                 "x > y - 5",
		"(0 - max(x - y, y - x))":     "x == y",
		"(max(x - y, y - x) - 1)":     "x != y",
		"(0 - max(x - 5, 5 - x))":     "x == 5",
		"(max(x - 5, 5 - x) - 1)":     "x != 5",
		"(x - max(y, z) - 1)":         "x > max(y, z)",
		"(x - max(y, z))":             "x >= max(y, z)",
		"(x - max(y, 4) - 1)":         "x > max(y, 4)",
		"(x - max(y, z) - 3)":         "x > max(y, z) + 2",
		"(x + y - 9)":                 "x + y > 8",
		"min(x - 3, 8 - x)":           "x >= 3 and x <= 8",
		"max(2 - x, x - 9)":           "x > 8 or x < 3",
		"min(x - y - 1, 6 - x)":       "x <= 6 and x > y",
		"max(y - x - 1, x - 10)":      "x > 9 or x < y",
		"min(x + y - 9, 10 - x)":      "x <= 10 and x + y >= 9",
		"(x * y - 30)":                "",
		"(x % 3 - 1)":                 "",
		"(1 - (x + y) % 3)":           "",
		"(x - 100)":                   "", // the claim is so in no cell
		"x":                           "", // and in every cell
		"max(0 - x, min(x - 5, 5-x))": "x == 0 or x == 5",
	} {
		const claim = "unlocked-write iff x > 5 and y > 5"
		src := bordered(formula, twoAxes, claim)
		got := finished(t, src).Items[0].Sweep.Claims[0].Proposed
		if want != "" {
			want = "unlocked-write iff " + want
		}
		if got != want {
			t.Errorf("%s: proposed %q, want %q", formula, got, want)
		}
		if got != "" {
			pasted(t, src, claim, got)
		}
	}
}

// TestProposedSettings checks that settings stand in conditions by their names, and lets that differ between cells too.
func TestProposedSettings(t *testing.T) {
	const claim = "stale-write iff servers > 100"
	for axes, want := range map[string]string{
		"servers in 1, 3, 5":                        "",
		"lock-delay in 0..20":                       "stale-write iff lock-delay < 4",
		"lock-delay in 0..20 by fencing in off, on": "",
	} {
		src := pauseSweep + "sweep \"s\" over " + axes + " {\n  expect " + claim + "\n}\n"
		got := finished(t, src).Items[0].Sweep.Claims[0].Proposed
		if got != want {
			t.Errorf("%s: proposed %q, want %q", axes, got, want)
		}
		if got != "" {
			pasted(t, src, claim, got)
		}
	}
	src := strings.ReplaceAll(bordered("(x - y - 1)", twoAxes, "unlocked-write iff x > 100"), "x ", "A ")
	src = strings.ReplaceAll(src, "(x", "(A")
	if got := finished(t, src).Items[0].Sweep.Claims[0].Proposed; got != "unlocked-write iff A > y" {
		t.Errorf("proposed %q where a let has the name of a client", got)
	}
	src = strings.Replace(bordered("(x - w - 1)", "x in 0..40 by y in 0..9", "unlocked-write iff x > 100"), "at 0 ", "let w = y * y\nat 0 ", 1)
	if got := finished(t, src).Items[0].Sweep.Claims[0].Proposed; got != "unlocked-write iff x > w" {
		t.Errorf("proposed %q", got)
	}
}

// TestRandomBorders checks proposals against files that have them pasted in, and that a border of a known form is found.
func TestRandomBorders(t *testing.T) {
	r := rand.New(rand.NewPCG(3, 14))
	side := func() string {
		a, b := "x", "y"
		if r.IntN(2) == 0 {
			a, b = b, a
		}
		c := r.IntN(7)
		return [...]string{
			fmt.Sprintf("(%s - %d)", a, c),
			fmt.Sprintf("(%d - %s)", c, a),
			fmt.Sprintf("(%s - %s - %d)", a, b, c-3),
			fmt.Sprintf("(%s - max(%s, z) - %d)", a, b, c-3),
			fmt.Sprintf("(max(%s, z) - %s - %d)", b, a, c-3),
			fmt.Sprintf("(%s + %s - %d)", a, b, 2*c),
			fmt.Sprintf("(0 - max(%s - %d, %d - %s))", a, c, c, a),
		}[r.IntN(7)]
	}
	found := 0
	borders := effort.Of(400)
	for range borders {
		formula, odd := side(), r.IntN(4) == 0
		switch r.IntN(3) {
		case 0:
			formula = "min(" + formula + ", " + side() + ")"
		case 1:
			formula = "max(" + formula + ", " + side() + ")"
		}
		if odd {
			formula = "min(" + formula + ", max(" + side() + ", x % 3 - 1))"
		}
		law := [...]string{"unlocked-write", "no unlocked-write", "unlocked-write 1"}[r.IntN(3)]
		claim := law + " iff x == 3 and y > 7 or x * y == 35"
		src := bordered(formula, twoAxes, claim)
		s := finished(t, src).Items[0].Sweep
		c := &s.Claims[0]
		if c.Proposed != "" {
			found++
			pasted(t, src, claim, c.Proposed)
			continue
		}
		broken := s.Broken[lawNamed(t, "unlocked-write")]
		if !odd && broken > 0 && broken < s.Cells && c.Broken > 0 {
			t.Errorf("nothing is proposed for the border %s >= 0 and %s", formula, claim)
		}
	}
	if found < borders/2 {
		t.Errorf("only %d of %d borders have a proposal", found, borders)
	}
}

// TestProposedForThePause is the example of the documents.
func TestProposedForThePause(t *testing.T) {
	src := pauseSweep + "sweep \"s\" over lease in 1..25 by stall in 2..29 step 3 {\n  expect stale-write iff stall > lease\n}\n"
	if got := finished(t, src).Items[0].Sweep.Claims[0].Proposed; got != "stale-write iff stall > max(lease, arrival)" {
		t.Errorf("proposed %q", got)
	}
}

// Nothing is proposed where the claim holds, where it has no condition, and where the cells are not kept.
func TestNothingIsProposed(t *testing.T) {
	for name, src := range map[string]string{
		"the claim holds":  bordered("(x - y)", twoAxes, "unlocked-write iff x >= y"),
		"no condition":     bordered("(x - y)", twoAxes, "unlocked-write"),
		"cells not kept":   bordered("(x - 4)", "x in 0..100 by y in 0..100", "unlocked-write iff x > 5"),
		"no numeric axis":  bordered("(x - 4)", "fencing in off, on", "unlocked-write iff x > 5"),
		"a word as number": bordered("(x - 4)", "quorum in majority, 3", "unlocked-write iff quorum > 1"),
	} {
		if got := finished(t, src).Items[0].Sweep.Claims[0].Proposed; got != "" {
			t.Errorf("%s: proposed %q", name, got)
		}
	}
}

// TestProposalsAreBounded counts the looks at cells that the longest searches take: those that find nothing, in a border with
// noise, and in one that is spoilt by its last cells alone.
func TestProposalsAreBounded(t *testing.T) {
	effort.Slow(t, "it runs to the limit of proposals")
	lets := "let l1 = 1\nlet l2 = 5\nlet l3 = 9\nlet l4 = 14\nlet l5 = 20\n"
	for axes, most := range map[string]int{
		"x in 0..24 by y in 0..9":              1_000_000,
		"x in 0..99 by y in 0..99":             maxLooks,
		"x in 0..9 by y in 0..9 by z in 0..99": maxLooks,
		"x in 0..9999":                         maxLooks,
	} {
		script, ds := dsl.Parse("", []byte(lets+bordered("(x + y + z)", axes, "unlocked-write iff x > 5")))
		unit, more := compile.Compile(script, nil)
		if unit == nil {
			t.Fatalf("%v %v", ds, more)
		}
		plan := unit.Plans[0]
		n := int(plan.Cells)
		for name, says := range map[string]func(i int) bool{
			"noise":  func(i int) bool { return i*i%7 < 3 },
			"spoilt": func(i int) bool { return (i > n/2) != (i >= n-6 && i%2 == 0) },
		} {
			said := make([]bool, n)
			for i := range said {
				said[i] = says(i)
			}
			p := proposer{plan: plan}
			got := p.propose(0, plan.Claims[0], said)
			t.Logf("%s, %s: %d looks, %q", axes, name, p.looks, got)
			if slack := 20 * n; p.looks > most+slack { // one step of the search goes on to its end
				t.Errorf("%s, %s: %d looks", axes, name, p.looks)
			}
			if again := p.propose(0, plan.Claims[0], said); p.looks > most*2+20*n || p.looks <= maxLooks && again != got {
				t.Errorf("%s, %s: %d looks for two claims, %q and %q", axes, name, p.looks, got, again)
			}
		}
	}
}

func lawNamed(t *testing.T, name string) audit.Law {
	t.Helper()
	for l := range audit.NumLaws {
		if l.String() == name {
			return l
		}
	}
	t.Fatalf("no law %s", name)
	return 0
}
