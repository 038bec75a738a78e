package run

import (
	"slices"
	"strings"
	"testing"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/report/page"
	"dlock/internal/report/words"
	"dlock/internal/testutil/reporttest"
)

// A run's page answers first: its verdict, its claims, what happens, the chart, the broken laws.
func TestRunPageAnswersFirst(t *testing.T) {
	got := runText(t, reporttest.PauseFile(), words.Options{})
	page := got[strings.Index(got, `run "unfenced"`):strings.Index(got, `run "fenced"`)]
	from := 0
	for _, part := range []string{"The final value is", "Claims", "tick", "Who holds the lock", "Laws", "stale-write", "lost-update", "unlocked-write", "double-belief"} {
		i := strings.Index(page[from:], part)
		if i < 0 {
			t.Fatalf("%q does not come after the part before it in\n%s", part, page)
		}
		from += i
	}
	for _, only := range []string{"Leases", "Writes", "others"} {
		if strings.Contains(page, only) {
			t.Errorf("%q without --full", only)
		}
		if full := runText(t, reporttest.PauseFile(), words.Options{Full: true}); !strings.Contains(full, only) {
			t.Errorf("no %q with --full", only)
		}
	}
	if lines := strings.Count(page, "\n"); lines > 37 {
		t.Errorf("one run takes %d lines", lines)
	}
}

// A belief that did no harm is noted; laws that hold are one line.
func TestBeliefsAreNoted(t *testing.T) {
	got := runText(t, reporttest.FileOf(reporttest.PauseRun("", engine.FencingOn)), words.Options{Terminal: page.Terminal{Palette: page.NewPalette(true)}})
	i := strings.Index(got, "Laws")
	if laws := got[i:]; strings.Contains(laws, "BROKEN") || !strings.Contains(laws, "noted 1") {
		t.Errorf("got\n%s", laws)
	}
	quiet := reporttest.Narrowed(runText(t, reporttest.Studied(t, "at 0 A acquire ttl 5\nat 1 A append \"a\"\nat 2 A release\n"), words.Options{}))
	for _, want := range []string{"Laws ok all " + words.Number(len(words.Laws(audit.Beside(&engine.Program{})...))), "Claims none; `expect final \"a\"` would pin this result"} {
		if !strings.Contains(quiet, want) {
			t.Errorf("no %q in %s", want, quiet)
		}
	}
	if order := words.Gravest(); order[len(order)-1] != audit.DoubleBelief {
		t.Error("a belief is not the least grave")
	}
}

// A client that never releases is named where its belief breaks a law; one that crashes or learns of its loss is not.
func TestForgottenReleaseIsSaid(t *testing.T) {
	for source, want := range map[string]bool{
		"at 0 A acquire ttl 5\nat 6 B acquire ttl 5\nat 7 B release\n":                 true,
		"at 0 A acquire ttl 5\nat 6 B acquire ttl 5\nat 7 B release\nat 8 A release\n": false,
		"at 0 A acquire ttl 5\nat 6 B acquire ttl 5\nat 7 B release\nat 8 A crash\n":   false,
		"at 0 A acquire ttl 5\nat 6 B acquire ttl 5\nat 7 B release\nat 8 A check\n":   false,
	} {
		got := reporttest.Narrowed(runText(t, reporttest.Studied(t, source), words.Options{}))
		if strings.Contains(got, "A never releases, so it believes to the end") != want {
			t.Errorf("%s\n%s", source, got)
		}
	}
}

// The chart has room for what happens, whatever repeats behind it.
func TestChartScalesToTheStory(t *testing.T) {
	chart := func(source string) string {
		got := runText(t, reporttest.Studied(t, source), words.Options{})
		i := strings.Index(got, "Who holds")
		if i < 0 {
			t.Fatalf("no chart in\n%s", got)
		}
		got, _, _ = strings.Cut(got[i:], "\n\n")
		return got
	}
	for name, c := range map[string]struct{ source, want, not string }{
		"a watchdog to the horizon": {"at 0 A acquire ttl 9 watchdog every 3\nat 20 A append \"a\"\n",
			"The chart stops at 25. From there to 228 everything only repeats, waits or runs out.", "One column is"},
		"a retry to the horizon":         {"at 0 A acquire ttl none\nat 1 A crash\nat 2 B acquire ttl 5 retry every 1\n", "", "One column is"},
		"a long lease after all is done": {"at 0 A acquire ttl 5000\nat 3 A append \"a\"\n", "The chart stops at 8.", "One column is"},
		"nothing repeats":                {"at 0 A acquire ttl 9\nat 3 A append \"a\"\nat 4 A release\n", "", "The chart stops"},
	} {
		got := chart(c.source)
		if !strings.Contains(got, c.want) || strings.Contains(got, c.not) {
			t.Errorf("%s:\n%s", name, got)
		}
	}
	// Numbers of ten digits on the axis keep a blank between them.
	big := chart("at 1000000000 A acquire ttl 30\nat 1000000000 A pause for 40\n")
	axis := strings.Split(big, "\n")[1]
	if fields := strings.Fields(axis); len(fields) < 2 || slices.ContainsFunc(fields, func(f string) bool { return len(f) != 10 }) {
		t.Errorf("the axis is %q", axis)
	}
}

// A run that a limit stopped draws and tells nothing beyond its stop.
func TestStoppedRunEndsAtItsStop(t *testing.T) {
	r := reporttest.PauseRun("", engine.FencingOff)
	r.Record.Limit, r.Record.Last = engine.LimitEvents, 5
	tell := Tell(r)
	rows, _ := tell.rows()
	for _, row := range rows {
		for _, b := range row.bars {
			if b.end != engine.Forever && b.end > 5 {
				t.Errorf("%s: a stretch to %d", row.label, b.end)
			}
		}
	}
	for _, e := range tell.leaseEnds() {
		if e.at.Tick > 5 {
			t.Errorf("a lease ends at %d", e.at.Tick)
		}
	}
	if got := runText(t, reporttest.FileOf(r), words.Options{}); got == "" {
		t.Error("nothing is said")
	}
}

// A proposed claim can be copied: it has the whole value in the language's own spelling, or there is none.
func TestAProposedClaimHoldsWhenItIsCopied(t *testing.T) {
	for value, offered := range map[string]bool{
		"a value that is wider than a table shows": true, `a \"quote\", a \\ and a\nline`: true, "é 漢字": true,
		"a\u200djoiner": false, "a value that is much too long for one line of a narrow terminal": false,
	} {
		source := "at 0 A acquire ttl 5\nat 0 A write \"" + value + "\"\n"
		_, claim, found := strings.Cut(reporttest.Narrowed(runText(t, reporttest.Studied(t, source), words.Options{})), "Claims none; `")
		if found != offered {
			t.Errorf("%q: a claim is offered: %t", value, found)
		}
		if claim, _, _ = strings.Cut(claim, "` would pin"); found && !Holds(&reporttest.Studied(t, source+claim).Items[0].Run.Claims[0]) {
			t.Errorf("%s does not hold", claim)
		}
	}
}
