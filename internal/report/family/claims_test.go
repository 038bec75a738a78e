package family

import (
	"io"
	"math/big"
	"strings"
	"testing"

	"dlock/internal/report/page"
	"dlock/internal/report/words"
	"dlock/internal/study"
	"dlock/internal/testutil/reporttest"
)

// Slices are counted as members are.
func TestSlicesAreGrouped(t *testing.T) {
	e := &study.Explore{Slices: 6480, Done: 5000, Stopped: "interrupted", Members: big.NewInt(10368)}
	p := &page.Page{}
	incomplete(p, e)
	p.Para(page.Say(checkedMembers(e) + " " + slicesOf(e)))
	e.Done = 0
	incomplete(p, e)
	got := reporttest.Narrowed(reporttest.Text(t, func(w io.Writer) error { return p.Print(w, page.Terminal{}) }))
	for _, want := range []string{"after 5,000 of 6,480 slices", "10,368 members", "so far", " 6,480 slices: one", "before any of 6,480 slices"} {
		if !strings.Contains(got, want) {
			t.Errorf("no %q in %s", want, got)
		}
	}
}

func TestWordsOfClaims(t *testing.T) {
	for name, c := range map[string]struct{ source, want, not string }{
		"in how many members": {`let d = any 0..3
at 0 A acquire ttl 10
at d A append "a"
explore "x" {
  expect always at 1 A accepted
}
`, "fails in 3 of 4 members; for example d 0", "got: in"},
		"a line that is not there": {`maybe early at 0 A acquire ttl 10
at 1 A append "a"
explore "x" {
  expect always at 0 A granted
}
`, "fails in 1 of 2 members; for example no early", "early 0"},
		"nothing open": {`at 0 A acquire ttl 10
explore "x" {
  expect always at 0 A granted
}
`, "1 member, checked. Nothing is open.", "nothing there"},
		"counts are grouped": {`let d = 0
at 0 A acquire ttl 10
at d A append "a"
sweep "x" over d in 0..1999 {
  expect no unlocked-write
}
`, "fails in 1,990 of 2,000 cells: d 10;", "1990 of"},
		"what was there instead, in many cells": {`let d = 0
at 0 A acquire ttl 10
at d A append "a"
sweep "x" over d in 0..9 {
  expect unlocked-write iff d < 2
}
`, "got: d < 2 is true, but unlocked-write is 0; fails in 2 of 10 cells: d 0; d 1", " gives "},
		"who never releases, in a sweep": {`let n = 3
at 0  A acquire ttl 5
at 10 B acquire ttl n
expect no double-belief
sweep "x" over n in 3..9 {
}
`, "fails in 7 of 7 cells: n 3; n 4; n 5; n 6; n 7; and 2 more; in the first, A never releases, so it believes to the end; line 4", "forgets"},
		"who never releases, in a family": {`at 0  A acquire ttl 5
at 10 B acquire ttl any 3..9
explore "x" {
  expect no double-belief
}
`, "the smallest is line 2 3, in which A never releases, so it believes to the end", "forgets"},
		"who never releases, with the law": {`at 0  A acquire ttl 5
at 10 B acquire ttl any 3..9
explore "x" {
}
`, "that they hold the lock; in the smallest member A never releases, so it believes to the end", "forgets"},
		"a release that is late": {`let n = 3
at 0  A acquire ttl 5
at 10 B acquire ttl n
at 11 A release
expect no double-belief
sweep "x" over n in 3..4 {
}
`, "fails in 2 of 2 cells: n 3; n 4; line 5", "never releases"},
		"another thing instead": {`let d = 0
at 0 A acquire ttl 10
at d A append "a"
sweep "x" over d in 0..30 {
  expect unlocked-write iff d < 2
}
`, "unlocked-write is 0; fails in 23 of 31 cells: d 0; d 1; unlocked-write is broken, although", " gives "},
		"a condition that would be true": {`let d = 0
at 0 A acquire ttl 10
at d A append "a"
sweep "x" over d in 0..30 {
  expect unlocked-write iff d < 2
}
`, "true in every cell: unlocked-write iff d > 9", "iff d >= 10"},
		"more cells than are listed": {`let d = 0
at 0 A acquire ttl 10
at d A append "a"
sweep "x" over d in 0..30 {
  expect unlocked-write
}
`, "and 5 more", "…"},
		"at another tick": {`let d = 0
at 0 A acquire ttl 10
at d A append "a"
sweep "x" over d in 1..2 {
  expect at 1 A accepted
}
`, "got: A is accepted at 2", "that is"},
	} {
		got := reporttest.Narrowed(familyText(t, reporttest.Studied(t, c.source), words.Options{Full: true}))
		if !strings.Contains(got, c.want) {
			t.Errorf("%s: no %q in\n%s", name, c.want, got)
		}
		if strings.Contains(got, c.not) {
			t.Errorf("%s: %q in\n%s", name, c.not, got)
		}
	}
}
