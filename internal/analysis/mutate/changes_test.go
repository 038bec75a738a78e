package mutate

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"dlock/dsl"
	"dlock/engine"
	"dlock/internal/source/edit"
)

// told gives the changes of a text in short.
func told(text string, ticks map[int]engine.Tick) []string {
	f := newFinder(text)
	f.ticks = []map[int]engine.Tick{ticks}
	f.lines(dsl.Outline([]byte(text)))
	var all []string
	for _, c := range f.all {
		all = append(all, fmt.Sprintf("%d %s %s|%s", c.Line, c.Kind, c.Was, c.Is))
	}
	return all
}

func TestChanges(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct {
		text string
		want []string
	}{
		{"let n = 010 # 5\n", []string{"1 moved n = 010|n = 11", "1 moved n = 010|n = 9", "1 dropped let n = 010|"}},
		{"quorum 0\n", []string{"1 moved quorum 0|quorum 1", "1 turned quorum 0|quorum majority", "1 dropped quorum 0|"}},
		{"fencing on\n", []string{"1 turned fencing on|fencing off", "1 turned fencing on|fencing strict", "1 dropped fencing on|"}},
		{"lock a { fencing on }\n", []string{"1 turned fencing on|fencing off", "1 turned fencing on|fencing strict", "1 dropped lock a { fencing on }|"}},
		{"let n = any -3..3, 7 step 2\n", []string{"1 dropped let n = any -3..3, 7 step 2|"}},
		{"maybe at any 1..9 any s1..s5 clock +2\n", []string{"1 moved +2|+3", "1 moved +2|+1", "1 dropped maybe at any 1..9 any s1..s5 clock +2|"}},
		{"scenario \"5\"\nexplore \"5\" {\n  where n > 5\n  ties any\n  expect grants 5\n}\nsweep \"n\" over n in 1..5 {\n}\n", nil},
		{"every 2 A write \"3\" {\n  expect 4\n}\n", []string{"1 moved every 2|every 3", "1 moved every 2|every 1", "1 dropped every 2 A write \"3\" { … }|"}},
	} {
		if got := told(tt.text, nil); !slices.Equal(got, tt.want) {
			t.Errorf("%s\ngot\n%s\nwant\n%s", tt.text, strings.Join(got, "\n"), strings.Join(tt.want, "\n"))
		}
	}
}

// Lines that come one after the other at one tick change places, wherever they stand.
func TestSwaps(t *testing.T) {
	t.Parallel()
	text := "at x A read\nat y A read\nat x B read\nrun \"r\" {\n  at x C read\n  at x D read # d\n}\n"
	f := newFinder(text)
	f.ticks = []map[int]engine.Tick{{1: 4, 2: 5, 3: 4, 5: 4, 6: 4}, {1: 4, 2: 4, 3: 4, 5: 4, 6: 4}}
	f.lines(dsl.Outline([]byte(text)))
	var got []string
	for _, c := range f.all {
		if c.Kind == Swapped {
			got = append(got, fmt.Sprintf("%d %d %d", c.block, c.Line, c.Other))
			if lines := strings.Split(edit.Apply(text, c.edits...), "\n"); c.Line == 5 && (lines[4] != "  at x D read # d" || lines[5] != "  at x C read") {
				t.Errorf("%q", lines)
			}
		}
	}
	if want := []string{"0 5 6", "-1 1 2", "-1 1 3", "-1 2 3"}; !slices.Equal(got, want) {
		t.Errorf("%q, want %q", got, want)
	}
}

func TestEvenly(t *testing.T) {
	t.Parallel()
	all := make([]Change, 3*MaxChanges)
	for i := range all {
		all[i].Line = i
	}
	if some := evenly(all, 1); len(some) != MaxChanges || some[1].Line != 3 || some[MaxChanges-1].Line != 3*MaxChanges-3 {
		t.Errorf("%d changes", len(some))
	}
	if some := evenly(all, sampleWork/10); len(some) != 10 {
		t.Errorf("%d changes, want 10", len(some))
	}
	if some := evenly(all[:10], MaxWork/10); len(some) != 10 {
		t.Errorf("%d changes, although all 10 fit", len(some))
	}
	if some := evenly(all, 2*MaxWork); len(some) != 1 {
		t.Errorf("%d changes, want 1", len(some))
	}
	if some := evenly(nil, 1); len(some) != 0 {
		t.Errorf("%d changes of none", len(some))
	}
}
