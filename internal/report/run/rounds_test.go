package run

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"dlock/engine"
	"dlock/internal/report/words"
	"dlock/internal/testutil/reporttest"
)

// Two clients that give back what the other one wants do the same until the horizon.
func TestALivelockOverTwoLocksIsShort(t *testing.T) {
	got := runText(t, reporttest.Studied(t, `
servers 1
lock stock
lock orders
at 0 A acquire stock orders ttl 10 retry every 2 reply +1
at 0 B acquire orders stock ttl 10 retry every 2 reply +1
`), words.Options{})
	if want := "8..197 A, B the 4 lines above repeat 48 times, every 4 ticks"; !strings.Contains(reporttest.Narrowed(got), want) {
		t.Errorf("no %q in\n%s", want, got)
	}
	if n := strings.Count(got, "\n"); n > 70 {
		t.Errorf("%d lines", n)
	}
}

// Each letter is a line, and a number behind it one of its reason.
func TestRounds(t *testing.T) {
	for told, want := range map[string]string{
		"a b a b a b a b a b":             "a b (2,4)",
		"a b a b a b a b":                 "a b a b a b a b",
		strings.Repeat("a ", 6) + "b":     "a (1,5) b",
		"x a1 b a2 b a3 b a4 b a5 b c":    "x a1 b (2,4) c",
		"a1 a2 a3 a5 a6":                  "a1 a2 a3 a5 a6", // a number that does not grow evenly
		`a"1" a"2" a"3" a"4" a"5"`:        `a"1" a"2" a"3" a"4" a"5"`,
		"as1 as2 as3 as4 as5":             "as1 as2 as3 as4 as5", // another server each time
		"a b c a b c a b c a b c a b c a": "a b c (3,4) a",
	} {
		var lines []Happening
		for i, word := range strings.Fields(told) {
			h := Happening{From: engine.Tick(i), To: engine.Tick(i), Who: word[:1], Why: word[1:]}
			if n, err := strconv.ParseInt(h.Why, 10, 64); err == nil {
				h.By, h.reason = new(Teller), func(t *Teller) string { return t.Counter(n) }
			}
			lines = append(lines, h)
		}
		var got []string
		for _, h := range new(Teller).inRounds(lines) {
			if h.Calm {
				var n, every int
				if _, err := fmt.Sscanf(h.Why, "%d times, every %d", &n, &every); err != nil {
					t.Fatal(err)
				}
				got = append(got, fmt.Sprintf("(%d,%d)", every, n))
				continue
			}
			got = append(got, h.Who+h.Why)
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s is told as %s, want %s", told, strings.Join(got, " "), want)
		}
	}
}

func TestRoundsFoldGrowingTimesTokensAndVersions(t *testing.T) {
	source := "servers 1\nlock stock\nlock orders\n"
	for at := 0; at < 60; at += 10 {
		source += fmt.Sprintf("at %d A acquire stock ttl 5\nat %d A read stock\nat %d A write \"x\" to stock\n", at, at+1, at+2)
	}
	got := reporttest.Narrowed(runText(t, reporttest.Studied(t, source), words.Options{}))
	if want := "the 4 lines above repeat 4 times, every 10 ticks"; !strings.Contains(got, want) {
		t.Errorf("no %q in\n%s", want, got)
	}
}
