package show_test

import (
	"fmt"
	"slices"
	"testing"

	"dlock/internal/report/show"
	"dlock/internal/testutil/reporttest"
)

func TestAFilePinsItsQuestions(t *testing.T) {
	const text = `let late = 16
at 0 A acquire ttl 10
at 8 B acquire ttl 10 retry every 1
at 14 B write "B"
at late A read
at late A write "A"
at late A release
ask at late A "? write"
ask at late A "? release"
ask at late A "? one too many"
ask at 3 A "? nothing"
ask at 10 A "? a lease ends by itself"
run "off" {
  ask at 8 B "? while it waits"
  ask at 9 B "? a try that has no row"
}
run "on" {
  fencing on
  let late = 30
}
`
	s := show.Of(reporttest.Studied(t, text), []byte(text))
	var got []string
	for _, r := range s.Runs {
		for _, step := range r.Steps {
			if q := step.Ask; q != nil && q.Text[0] == '?' {
				got = append(got, fmt.Sprintf("%s %d %s %v: %s", r.Name, step.T, q.Text, q.Choices, q.Choices[q.Right]))
			}
		}
	}
	for _, q := range s.Unasked() {
		got = append(got, q.Text)
	}
	want := []string{
		"off 8 ? while it waits [granted denied]: denied",
		"off 16 ? write [accepted rejected]: accepted",
		"off 16 ? release [released expired taken]: taken",
		"on 30 ? write [accepted rejected]: rejected",
		"on 30 ? release [released expired taken]: expired",
		"? one too many", "? nothing", "? a lease ends by itself", "? a try that has no row",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got  %q\nwant %q", got, want)
	}
}

func TestAQuestionGoesToALineBeforeAWatchdog(t *testing.T) {
	for _, tick := range []int{3, 6, 7} {
		text := fmt.Sprintf("at 0 A acquire ttl 10 watchdog every 3\nat %d A write \"x\"\nat 14 A release\nask at %[1]d A \"?\"\n", tick)
		steps := show.Of(reporttest.Studied(t, text), []byte(text)).Runs[0].Steps
		if i := slices.IndexFunc(steps, func(s show.Step) bool { return s.Ask != nil && s.Ask.Text == "?" }); i < 0 || steps[i].Line != 2 {
			t.Errorf("the question about tick %d is at step %d of %+v", tick, i, steps)
		}
	}
}
