package dsl_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"dlock/dsl"
	"dlock/engine"
	"dlock/internal/testutil/effort"
)

// lintBait returns a small schedule that is likely to get warnings.
func lintBait(seed uint64) string {
	r := rand.New(rand.NewPCG(seed, 0))
	pick := func(choices string) string {
		all := strings.Split(choices, "|")
		s := all[r.IntN(len(all))]
		for strings.Contains(s, "N") {
			s = strings.Replace(s, "N", fmt.Sprint(1+r.IntN(7)), 1)
		}
		return s
	}
	var step func(depth int) string
	step = func(depth int) string {
		s := pick(`acquire ttl N|acquire ttl N|acquire ttl N|append "x"|append "x"|write "x"|release|` +
			pick(`read|renew ttl N|renew ttl N recreate|renew ttl N as "A"|pause for N|crash|restart|watchdog stop|notice|check|assume|write "x" if checked`))
		if strings.HasPrefix(s, "acquire") {
			s += pick(`|||||| watchdog every N| retry every N until +9| steal| as "A"| on s1| reply +N| arrives +N at s1 s2| quorum 1`)
		}
		if depth < 2 && r.IntN(3) == 0 && (s[0] == 'a' || s == "release") {
			s += " {\n"
			for range 1 + r.IntN(2) {
				s += pick("+0 |+N |+N ") + step(depth+1)
			}
			s += "}"
		}
		return s + "\n"
	}
	lines := []string{"servers 3\n", pick("||||owner-check off|reentrant on|lock-delay N|validity N|validity on|leases off|horizon N|quorum 1|fencing on") + "\n"}
	for range 4 + r.IntN(4) {
		lines = append(lines, fmt.Sprintf("at %d %s %s", r.IntN(10), pick("A|A|B|B|C"), step(0)))
	}
	return strings.Join(lines, "") + pick("|||||||at N s1..s3 revoke\n|at N s1..s3 crash frozen\nat 8 s1..s3 restart\n")
}

// contradicted reports whether a run shows that a warning is false, and whether the warning says anything about runs.
func contradicted(d dsl.Diagnostic, rec *engine.Record) (wrong, checked bool) {
	happens := func(line int, is func(e engine.Event) bool) bool {
		return slices.ContainsFunc(rec.Events, func(e engine.Event) bool { return int(e.Line) == line && is(e) })
	}
	before := func(a, b engine.Moment) bool { return a.Tick < b.Tick || a.Tick == b.Tick && a.Seq < b.Seq }
	line := d.Span.Start.Line
	switch d.Code {
	case dsl.CodeAssumesGrant:
		var acquire int
		if _, err := fmt.Sscanf(d.Summary, "this step assumes that the acquire on line %d", &acquire); err != nil {
			return true, true
		}
		return happens(line, func(step engine.Event) bool {
			return happens(acquire, func(e engine.Event) bool { return e.Outcome == engine.Granted && before(e.At, step.At) })
		}), true
	case dsl.CodeFewerThanQuorum:
		return happens(line, func(e engine.Event) bool { return e.Outcome == engine.Granted }), true
	case dsl.CodeNeverChecks, dsl.CodeAfterCrash:
		return happens(line, func(e engine.Event) bool {
			return slices.Contains([]engine.Outcome{engine.Accepted, engine.Granted, engine.Released, engine.Renewed}, e.Outcome)
		}), true
	case dsl.CodeUnlockedWriter:
		return happens(line, func(e engine.Event) bool { return e.Token != 0 }), true
	case dsl.CodeLateLine:
		return happens(line, func(e engine.Event) bool {
			live := 0
			for _, l := range rec.Leases {
				if l.Client == e.Client && before(l.Start, e.At) && before(e.At, l.End) {
					live++
				}
			}
			return live >= rec.Program.Settings.Quorum
		}), true
	case dsl.CodeOldCopy:
		return happens(line, func(step engine.Event) bool {
			granted, fresh := false, false
			for _, e := range rec.Events {
				if e.Client == step.Client && before(e.At, step.At) {
					granted = granted || e.Verb == engine.Acquire
					fresh = e.Verb != engine.Acquire && (fresh || e.Verb == engine.Read)
				}
			}
			return granted && fresh && step.Outcome == engine.Accepted
		}), true
	}
	return false, false
}

func TestWarningsAgreeWithTheRun(t *testing.T) {
	seen, failed := map[string]bool{}, map[string]int{}
	for seed := range uint64(effort.Of(20000)) {
		text := lintBait(seed)
		_, ds := dsl.Parse("", []byte(text))
		if len(ds) == 0 {
			continue
		}
		f, err := play(t, text)
		if err != nil {
			continue // such as a step inside a pause
		}
		for _, d := range ds {
			wrong, checked := contradicted(d, f.Items[0].Run.Record)
			if checked {
				seen[d.Code] = true
			}
			if wrong && failed[d.Code] < 2 {
				failed[d.Code]++
				t.Errorf("seed %d, line %d: %s %s. %s\n%s", seed, d.Span.Start.Line, d.Code, d.Summary, d.Detail, text)
			}
		}
	}
	if len(seen) < 7 {
		t.Errorf("only these warnings came up: %v", seen)
	}
}

func TestAStoppedWatchdogHoldsNoLock(t *testing.T) {
	for stop, warnings := range map[string]int{"pause for 8": 0, "crash": 0, "watchdog stop": 0, "read": 1} {
		text := "servers 1\nat 0 A acquire ttl 4 watchdog every 2\nat 1 A " + stop + "\nat 5 B acquire ttl 4\nat 5 B read\nat 6 B append \"B\"\n"
		if _, ds := dsl.Parse("", []byte(text)); len(ds) != warnings {
			t.Errorf("%s: %v", stop, ds)
		}
	}
}
